/** The support bundle behind `nyxctl report`: collects a part from every node, and packs the parts into one archive. */
export { packReport, savedStateIn } from './archive.ts';
export { collectPart } from './collect-part.ts';
export { lowerPriority } from './collector.ts';
export { COLLECTION_MS_MAX } from './contract.ts';
export type { NodePart, NodePaths, TimeRange } from './part.ts';
export { requestParts } from './request-parts.ts';
export { type CollectedReport, gapsOf } from './timeline.ts';

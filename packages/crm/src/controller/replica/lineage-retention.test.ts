import { expect, it } from 'vitest';
import { emptyState, LINEAGE_MAX } from '../state/cluster-state.ts';
import { noteStoredVersion, trimLineage } from './lineage-retention.ts';
import { nodeRecord } from './presence.ts';

it('derives the same state as an older release while a node runs one', () => {
  const state = emptyState();
  Object.assign(nodeRecord(state, 'upgraded', 1), { featureLevel: 4, storedVersion: 1 });
  nodeRecord(state, 'older', 2).featureLevel = 3;
  const nodes = structuredClone(state.nodes);
  const lineage = Array.from({ length: 300 }, (_, sequence) => ({ sequence, digest: String(sequence) }));
  state.committed.lineage = lineage;
  noteStoredVersion(state, ['upgraded', 'older']);
  trimLineage(state);
  expect([state.nodes, state.committed.lineage]).toEqual([nodes, lineage.slice(-LINEAGE_MAX)]);
});

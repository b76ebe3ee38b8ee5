/** Which resources are disks that DRBD replicates, and what they are called there. */
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { placedPrimitives } from './effective-meta.ts';

const DRBD_AGENT = 'ocf:linbit:drbd';

export interface ReplicatedDisk {
  /** The id that people know: of the clone, where it is one. */
  readonly resource: string;
  /** The id of what the agent runs. */
  readonly primitive: string;
  /** What DRBD calls it. */
  readonly name: string;
}

export const replicatedDisks = (configuration: ClusterConfiguration): readonly ReplicatedDisk[] =>
  placedPrimitives(configuration).flatMap(({ primitive: { id, agent, parameters }, clone }) => {
    const name = parameters.drbd_resource;
    return agent === DRBD_AGENT && typeof name === 'string' ? [{ resource: clone?.id ?? id, primitive: id, name }] : [];
  });

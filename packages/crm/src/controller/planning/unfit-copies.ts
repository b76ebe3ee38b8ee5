/**
 * Which copies of replicated disks must not be promoted, because they lack data.
 *
 * The agent's score does not say so: it gives such a copy a low one, since DRBD could read from the peer. That ends with the peer, so just when the
 * copy is needed. A copy that is promoted already is left to the agent's score: its service works, and may have no other place.
 */
import { type ClusterConfiguration, replicatedDisks } from '../../configuration/index.ts';
import { isPromoted, recordsOf } from '../replica/records.ts';
import { type ClusterState, counts } from '../state/cluster-state.ts';

/** By DRBD's states of a disk. */
const FLAWS: ReadonlyMap<string, string> = new Map([
  ['Inconsistent', 'is not complete yet'],
  ['Outdated', 'lacks the latest data'],
  ['Failed', 'has no disk'],
  ['Diskless', 'has no disk'],
]);

export interface UnfitCopy {
  readonly resource: string;
  readonly primitive: string;
  readonly node: string;
  readonly why: string;
}

export const unfitCopies = (state: ClusterState, configuration: ClusterConfiguration): readonly UnfitCopy[] =>
  state.nodes.filter(counts).flatMap(({ name: node }) =>
    (state.copies[node] ?? []).flatMap(({ name, disk }) => {
      const flaw = FLAWS.get(disk);
      if (flaw === undefined) return [];
      return replicatedDisks(configuration)
        .filter((each) => each.name === name && !isPromoted(recordsOf(state, each.primitive, node)))
        .map(({ resource, primitive }) => ({
          resource,
          primitive,
          node,
          why: `the copy of ${resource} on ${node} ${flaw}`,
        }));
    }),
  );

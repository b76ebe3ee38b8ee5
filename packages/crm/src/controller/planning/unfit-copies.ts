/**
 * Which copies of replicated disks must not be promoted, because they lack data, and which are frozen.
 *
 * The agent's score does not say so: it gives such a copy a low one, since DRBD could read from the peer. That ends with the peer, so just when the
 * copy is needed. A copy that is promoted already is left to the agent's score: its service works, and may have no other place.
 */
import { type ClusterConfiguration, replicatedDisks } from '../../configuration/index.ts';
import { isPromoted, stateOf } from '../instances/queries.ts';
import { type ClusterState, counts } from '../state/cluster-state.ts';

/** By DRBD's states of a disk. */
const FLAWS: ReadonlyMap<string, string> = new Map([
  ['Inconsistent', 'is not fully synchronized'],
  ['Outdated', 'is outdated'],
  ['Failed', 'has no backing disk'],
  ['Diskless', 'has no backing disk'],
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
        .filter((each) => each.name === name && !isPromoted(stateOf(state, each.primitive, node)))
        .map(({ resource, primitive }) => ({
          resource,
          primitive,
          node,
          why: `the replica of ${resource} on ${node} ${flaw}`,
        }));
    }),
  );

/** Why programs wait for the replicated disk `resource`, and on which node; `null` where they do not. */
export function frozenCopy(
  state: ClusterState,
  configuration: ClusterConfiguration,
  resource: string,
): { readonly node: string; readonly why: string; readonly remedy: string } | null {
  for (const { name: node } of state.nodes.filter(counts)) {
    const copy = state.copies[node]?.find(
      ({ name, frozen }) =>
        frozen && replicatedDisks(configuration).some((disk) => disk.name === name && disk.resource === resource),
    );
    if (!copy) continue;
    const lost = state.nodes.find(({ condition }) => condition === 'lost')?.name;
    const awaited = lost ? `${lost} is fenced` : `the cluster has recorded that ${node} has the up-to-date data`;
    return {
      node,
      why: `I/O on ${resource} is suspended on ${node} until ${awaited}`,
      remedy: lost
        ? `If ${lost} is powered off, run: nyxctl recover`
        : `Check the log on ${node} for the cause, such as a full disk: journalctl -u nyxd -n 20`,
    };
  }
  return null;
}

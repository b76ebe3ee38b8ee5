/**
 * Finds the DRBD writes that only a returning member's own state knows of, before that state is replaced. A node acknowledges a
 * write alone only under its claim, so its state disk is the evidence. See `state/lone-writes.ts`.
 */
import { type ClusterConfiguration, replicatedDisks } from '@nyx/config';
import type { Summary } from '../../messages/messages.ts';
import { type ClusterState, findNode, withCommitted } from '../../state/cluster-state.ts';
import { forgetLoneWrites, LONE_WRITES_LEVEL, loneWritesOf, recordLoneWrites } from '../../state/lone-writes.ts';
import { claimantOf } from '../../state/overrides.ts';
import { markAhead, standingOf } from '../../state/volume-standing.ts';
import { featureLevelRefusal } from '../feature-level.ts';

const isSupported = (state: ClusterState): boolean => featureLevelRefusal(state, LONE_WRITES_LEVEL) === null;

/** Returns the part of the summary that lists the volumes on which `self` may have written alone. */
export function summarizeLoneWrites(
  state: ClusterState,
  configuration: ClusterConfiguration | null,
  self: string,
): Pick<Summary, 'wroteAlone'> {
  const node = findNode(state, self);
  if (!configuration || !node?.boot || !isSupported(state)) return {};
  // A claim is acknowledged once its proposal is on disk, which may be before the commit is.
  const latest = withCommitted(state, { overrides: (state.proposals.at(-1) ?? state.committed).overrides });
  const volumes = replicatedDisks(configuration)
    .filter(({ resource, name }) => claimantOf(latest, resource) === self || standingOf(node, name) === 'ahead')
    .map(({ name }) => name);
  return volumes.length > 0 ? { wroteAlone: { volumes, boot: node.boot } } : {};
}

/** Whether the two histories have continued without each other, which takes an operator's `recover`. */
const wereForcedApart = ({ component: one }: Summary, { component: other }: Summary): boolean =>
  one.recoveries + other.recoveries > 0 && !one.members.some((name) => other.members.includes(name));

/** Records the lone writes of a member that is about to copy the state of `source`. */
export function noteReturningWriter(state: ClusterState, source: Summary, member: Summary): void {
  const { name, wroteAlone, cameFrom } = member;
  const node = findNode(state, name);
  if (!node || !isSupported(state)) return;
  // The node was off when its writes were given up. If it has taken part in a later boot, it may have newer ones.
  const isGivenUp = (volume: string): boolean =>
    cameFrom === null && loneWritesOf(state, { volume, node: name })?.givenUpBoot === wroteAlone?.boot;
  const volumes = wereForcedApart(member, source) ? (wroteAlone?.volumes.filter((each) => !isGivenUp(each)) ?? []) : [];
  forgetLoneWrites(state, (each) => each.node === name && each.givenUpBoot !== undefined);
  for (const volume of volumes) {
    recordLoneWrites(state, { volume, node: name });
    // Unless another node has the claim already, this disk gets it, and no operator is needed.
    markAhead(node, volume);
  }
}

/** Records that an operator has given up what the nodes have written alone on the volume so far. */
export function giveUpLoneWrites(state: ClusterState, volume: string, nodes: readonly string[]): void {
  if (!isSupported(state)) return;
  for (const { name, boot } of state.nodes)
    if (boot !== null && nodes.includes(name)) recordLoneWrites(state, { volume, node: name, givenUpBoot: boot });
}

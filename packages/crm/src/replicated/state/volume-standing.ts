/**
 * Remembers what the nodes' reports have proved about the data on each DRBD disk (decision 0108).
 *
 * A disk's own state can mislead in both directions. A disconnected secondary stays `UpToDate` while its peer writes, and
 * a restarted disk is only `Consistent` although no node has written. So each disk has a *standing*, or none:
 *
 * - `current`: it reports `UpToDate`.
 * - `ahead`: it may have writes that no peer has, so no other node is promoted.
 * - `restarted`: it was current until DRBD went down, and has missed no write, so it gets a promotion score.
 *
 * In each part of the table, the first matching row applies. Without one, the standing stays. "By report" is `current` for
 * an `UpToDate` disk on an online node, and otherwise none.
 *
 * | when                  | from               | condition                                      | to        |
 * |-----------------------|--------------------|------------------------------------------------|-----------|
 * | the node reports      | ahead              | the peer's disk is not reported as `UpToDate`  | ahead     |
 * | (`noteStandings`)     | none, current      | `isAhead`                                      | ahead     |
 * |                       | restarted          | `UpToDate`                                     | restarted |
 * |                       | any                | `UpToDate`                                     | current   |
 * |                       | any                | `Outdated`, `Inconsistent` or `hasLostDisk`    | none      |
 * |                       | current, ahead     | any other disk state, or DRBD is down          | restarted |
 * |-----------------------|--------------------|------------------------------------------------|-----------|
 * | the state changes     | ahead, restarted   | the volume is no longer configured             | none      |
 * | (`followStandings`)   | ahead              | any node has the claim                         | by report |
 * |                       | restarted          | `isAhead`, and no node has the claim           | ahead     |
 * |                       | restarted          | unmanaged anywhere, or a peer may be promoted  | by report |
 * |                       | restarted          | `UpToDate`, and the agent has set its score    | current   |
 * |                       | restarted          | the node is not online                         | none      |
 * |-----------------------|--------------------|------------------------------------------------|-----------|
 * | a join or a `recover` | current, restarted | always                                         | none      |
 * | (`doubtStandings`)    |                    |                                                |           |
 */
import { placedPrimitive, type ReplicatedDisk, replicatedDisks } from '@nyx/config';
import { isOnline } from '../machines/node-machine.ts';
import type { ReplicatedCopy } from '../messages/agent-messages.ts';
import { plannedValues } from './agent-attributes.ts';
import type { ClusterState, ConfiguredState, NodeRecord } from './cluster-state.ts';
import { mayBePromotedAt } from './instance-queries.ts';
import { claimantOf, unmanagedBy } from './overrides.ts';

type Standing = NodeRecord['standings'][number]['standing'];

export const UNFIT_DISK_STATES = ['Inconsistent', 'Outdated', 'Failed', 'Diskless'] as const;

/** The promotion score that DRBD's agent gives a disk which should be promoted only as a last resort. */
const LAST_RESORT_SCORE = '5';

/**
 * Whether a DRBD volume has lost its disk. It is also diskless while DRBD starts or stops, but is then not connected.
 */
export const hasLostDisk = ({ disk, connection }: Pick<ReplicatedCopy, 'disk' | 'connection'>): boolean =>
  ['Diskless', 'Failed'].includes(disk) && connection === 'Connected';

export const isInSync = ({ connection, disk }: ReplicatedCopy): boolean =>
  connection === 'Connected' && disk === 'UpToDate';

/** Whether the disk has, or may at any moment get, acknowledged writes that no peer has. */
export const isAhead = ({ disk, peerDisk, primary, frozen }: ReplicatedCopy): boolean =>
  disk === 'UpToDate' &&
  peerDisk !== 'UpToDate' &&
  ((primary === true && !frozen) || UNFIT_DISK_STATES.some((each) => each === peerDisk));

export function isVolumeManaged(
  { state, configuration }: ConfiguredState,
  disk: ReplicatedDisk,
  node: string,
): boolean {
  const placed = placedPrimitive(configuration, disk.primitive);
  return placed !== undefined && unmanagedBy(state, configuration, placed, node) === null;
}

export const standingOf = ({ standings }: NodeRecord, name: string): Standing | null =>
  standings.find((each) => each.name === name)?.standing ?? null;

const copyOn = ({ replicas }: NodeRecord, name: string) => replicas.find((each) => each.name === name);

/** Returns another node that is ahead of `node` without a claim, or `null`. */
export const nodeAheadOf = (state: ClusterState, { name }: ReplicatedDisk, node: string): string | null =>
  state.nodes.find((each) => each.name !== node && standingOf(each, name) === 'ahead')?.name ?? null;

/** Updates the node's standings from the report that is now in `node.replicas`. */
export function noteStandings(node: NodeRecord): void {
  const names = new Set([...node.standings, ...node.replicas].map(({ name }) => name));
  node.standings = [...names].flatMap((name) => {
    const standing = afterReport(standingOf(node, name), copyOn(node, name));
    return standing === null ? [] : { name, standing };
  });
}

function afterReport(before: Standing | null, copy: ReplicatedCopy | undefined): Standing | null {
  if (before === 'ahead' && copy?.peerDisk !== 'UpToDate') return 'ahead';
  if (copy && isAhead(copy) && before !== 'restarted') return 'ahead';
  if (copy?.disk === 'UpToDate') return before === 'restarted' ? before : 'current';
  if (copy && (copy.disk === 'Outdated' || copy.disk === 'Inconsistent' || hasLostDisk(copy))) return null;
  return before === null ? null : 'restarted';
}

/** Ends the standings that a claim, a promotion elsewhere or the agent's own score has overtaken. */
export function followStandings(cluster: ConfiguredState): void {
  for (const node of cluster.state.nodes) {
    if (node.standings.every(({ standing }) => standing === 'current')) continue;
    node.standings = node.standings.flatMap(({ name }) => {
      const disk = replicatedDisks(cluster.configuration).find((each) => each.name === name);
      const standing = disk && standingNow(cluster, node, disk);
      return standing ? { name, standing } : [];
    });
  }
}

function standingNow(cluster: ConfiguredState, node: NodeRecord, disk: ReplicatedDisk): Standing | null {
  const { state } = cluster;
  const [standing, copy] = [standingOf(node, disk.name), copyOn(node, disk.name)];
  const byReport = copy?.disk === 'UpToDate' && isOnline(node) ? 'current' : null;
  const isClaimed = claimantOf(state, disk.resource) !== null;
  // From here on the claim protects the data, and an operator can release it.
  if (standing === 'ahead' && isClaimed) return byReport;
  if (standing !== 'restarted') return standing;
  if (copy && isAhead(copy) && !isClaimed) return 'ahead';
  const mayMissWrites = state.nodes.some(
    ({ name }) =>
      !isVolumeManaged(cluster, disk, name) || (name !== node.name && mayBePromotedAt(state, disk.primitive, name)),
  );
  const isScored = byReport !== null && scoreName(disk) in plannedValues(state.agentAttributes, 'transient', node.name);
  return mayMissWrites || isScored || !isOnline(node) ? byReport : standing;
}

/** Records that the node's disk is ahead, by other evidence than its report. */
export function markAhead(node: NodeRecord, name: string): void {
  node.standings = [...node.standings.filter((each) => each.name !== name), { name, standing: 'ahead' }];
}

/** Forgets that the node's disks are current, because this state may have missed a promotion or a change of a disk. */
export function doubtStandings(node: NodeRecord): void {
  node.standings = node.standings.filter(({ standing }) => standing === 'ahead');
}

/** The node attribute that holds the promotion score. */
export const scoreName = ({ primitive }: ReplicatedDisk): string => `master-${primitive}`;

/**
 * Returns the promotion scores, by attribute name, of the node's restarted disks. Such a score outlasts the promotion,
 * because the agent sets its own only in the next notification or monitor.
 */
export function restartedScores({ state, configuration }: ConfiguredState, node: NodeRecord): Record<string, string> {
  if (node.standings.every(({ standing }) => standing !== 'restarted')) return {};
  const disks = replicatedDisks(configuration).filter(({ name, resource }) => {
    const isUsable = copyOn(node, name)?.disk === 'Consistent' || claimantOf(state, resource) === node.name;
    return standingOf(node, name) === 'restarted' && copyOn(node, name) !== undefined && isUsable;
  });
  return Object.fromEntries(disks.map((disk) => [scoreName(disk), LAST_RESORT_SCORE]));
}

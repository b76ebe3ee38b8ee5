/** Advises on DRBD volumes that cannot be promoted until their absent peer returns, or an operator gives up its data. */

import { type ReplicatedDisk, replicatedDisks, serviceLayout } from '@nyx/config';
import type { WhyAnswer } from '@nyx/contract';
import { listedInFull, t, withoutPeriod } from '@nyx/foundation';
import { localDiskRefusal, replicaPeers } from '../replicated/apply/commands/local-data.ts';
import { primitivesNamed } from '../replicated/apply/names.ts';
import { isOnline } from '../replicated/machines/node-machine.ts';
import { type ConfiguredState, isGone, type NodeRecord } from '../replicated/state/cluster-state.ts';
import { mayBePromotedAt } from '../replicated/state/instance-queries.ts';
import { claimantOf } from '../replicated/state/overrides.ts';
import { isVolumeManaged, nodeAheadOf } from '../replicated/state/volume-standing.ts';
import { strandedDatabases } from './database-status.ts';
import { connectionAdvice } from './replica-status.ts';
import type { StatusInput } from './view-input.ts';

type Cluster = Pick<StatusInput, 'state' | 'configuration'>;

/** Returns the volume's peers if they are all gone or disconnected, and the replica on `node` waits for them. Otherwise returns `null`. */
function waitOf(cluster: ConfiguredState, disk: ReplicatedDisk, { name: node, replicas }: NodeRecord) {
  const { state, configuration } = cluster;
  const copy = replicas.find(({ name }) => name === disk.name);
  if (!copy || copy.connection === 'Connected' || mayBePromotedAt(state, disk.primitive, node)) return null;
  if (copy.disk === 'UpToDate' && (claimantOf(state, disk.resource) ?? node) === node) return null;
  const peers = replicaPeers(cluster, disk, node);
  // Without fencing, a dead peer stays lost.
  const isAbsent = (peer: NodeRecord) => isGone(peer) || (peer.condition === 'lost' && !configuration.fencing.enabled);
  const isConnecting = (each: typeof copy) =>
    each.name === disk.name && each.connection === 'Connecting' && !each.primary;
  const isDisconnected =
    isConnecting(copy) && peers.every((peer) => isOnline(peer) && peer.replicas.some(isConnecting));
  if (peers.length === 0 || !(isDisconnected || peers.every(isAbsent)) || !isVolumeManaged(cluster, disk, node))
    return null;
  return {
    disk,
    node,
    isDisconnected,
    peers: peers.map(({ name }) => name),
    isUsable: localDiskRefusal(disk.resource, node, copy) === null,
  };
}

/** Returns the primitive together with all primitives that need it. */
function withDependents({ configuration }: ConfiguredState, primitive: string): ReadonlySet<string> {
  const found = new Set([primitive]);
  for (const id of found)
    for (const { dependent } of serviceLayout(configuration).neededBy.get(id) ?? []) found.add(dependent);
  return found;
}

/** Returns a function that gives the advice for a resource that is, or needs, such a volume, and `null` for any other. */
export function recoveryAdviceIn(
  { state, configuration }: Cluster,
  adviceIfRunning: (peers: readonly string[]) => string | null = () => null,
): (resource: string) => string | null {
  // Until the cluster has settled, it may still promote a disk that is only `Consistent`.
  if (configuration === null || !state.settled) return () => null;
  const cluster = { state, configuration };
  const waits = replicatedDisks(configuration)
    .flatMap((disk) => state.nodes.filter(isOnline).flatMap((node) => waitOf(cluster, disk, node) ?? []))
    .map((wait) => ({ ...wait, blocked: withDependents(cluster, wait.disk.primitive) }));
  const databases = strandedDatabases(cluster).map((each) => ({
    ...each,
    blocked: withDependents(cluster, each.primitive),
  }));
  return (resource) => {
    const isBlocked = ({ blocked }: { readonly blocked: ReadonlySet<string> }): boolean =>
      primitivesNamed(configuration, resource).some(({ primitive }) => blocked.has(primitive.id));
    const own = waits.filter(isBlocked);
    const [first] = own;
    if (!first) return databases.find(isBlocked)?.advice ?? null;
    const { node, peers } = first;
    if (first.isDisconnected) return connectionAdvice([node, ...peers]);
    const ifRunning = adviceIfRunning(peers);
    if (ifRunning !== null) return ifRunning;
    if (own.some(({ isUsable }) => !isUsable))
      return t`Start ${listedInFull(peers)}, because ${node} has no complete copy of the data.`;
    const volumes = own.filter((each) => each.node === node).map(({ disk }) => disk.resource);
    return t`Start ${listedInFull(peers)}, which may have newer data. As a last resort, if it is permanently lost and powered off, give up those writes with \`nyxctl recover --confirm=${peers.join(',')} --use-local-data=${volumes.join(',')}\` on ${node}.`;
  };
}

/** Announces the volumes that may still wait after an operator has confirmed that the `absent` nodes are off. */
export function describeRemainingWait(input: StatusInput, absent: readonly NodeRecord[]): readonly string[] {
  const { state, configuration, self, isCurrent } = input;
  if (configuration === null) return [];
  const volumes = replicatedDisks(configuration).flatMap((disk) => {
    const holder = claimantOf(state, disk.resource) ?? nodeAheadOf(state, disk, self.name);
    // Without a witness, a disk that boots alone cannot tell whether its peer has continued.
    const mayWait = holder ? absent.some(({ name }) => name === holder) : !isCurrent && !configuration.witness;
    return mayWait ? disk.resource : [];
  });
  if (volumes.length === 0) return [];
  return [
    t`Even after the confirmation, ${listedInFull(volumes)} may wait for newer data on an absent node. The status then shows how to give up that data with --use-local-data.`,
  ];
}

/** Replaces the suggestion in an explanation of `resource`, because the scheduler does not know the states of the disks. */
export function withRecoveryAdvice<Answer extends Pick<WhyAnswer, 'suggestion'>>(
  cluster: Cluster,
  resource: string,
  answer: Answer,
): Answer {
  const advice = recoveryAdviceIn(cluster)(resource);
  if (advice === null) return answer;
  return { ...answer, suggestion: { instructions: withoutPeriod(advice), command: null, assumption: null } };
}

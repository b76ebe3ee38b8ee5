/** Applies what nodes report about themselves and their ring, such as links, quorum, absent nodes and local errors. */

import { primitiveOf } from '@nyx/config';
import type { ClusterEvent } from '../../../reporting/catalog.ts';
import { renderPhrase } from '../../../reporting/phrases.ts';
import type { ReplicatedCopy } from '../../messages/agent-messages.ts';
import type { MessageOf, Observed } from '../../messages/messages.ts';
import { recordLinks, writeEntry, writeTrigger } from '../../reporting/record.ts';
import { cleanUpInPassing, holdersOfStaleReplicas } from '../../rules/stale-replicas.ts';
import { findNode, type NodeRecord, unsettle } from '../../state/cluster-state.ts';
import { failedStopsOn } from '../../state/failures.ts';
import { isUnderFencingOrder } from '../../state/fencing-operation.ts';
import { unfitReason } from '../../state/fitness.ts';
import { clearFailures, findInstance, instancesOn } from '../../state/instance.ts';
import { instanceHistory } from '../../state/instance-queries.ts';
import { forgetLoneWrites } from '../../state/lone-writes.ts';
import { retireKeys } from '../../state/retired-keys.ts';
import { hasLostDisk, isInSync, noteStandings } from '../../state/volume-standing.ts';
import type { ApplyContext } from '../context.ts';
import { applyDatabaseReport } from './database-reports.ts';
import { announceConditions, applyAbsence } from './presence.ts';

export function applyObserved(context: ApplyContext, observed: Observed): void {
  const { state, configuration, writer, sender } = context;
  recordLinks(context, observed.links);
  if (observed.quorum) {
    unsettle(state);
    writeTrigger(state, writer, {
      code: 'quorum-changed',
      parameters: observed.quorum,
      node: sender,
      data: { quorate: observed.quorum.quorate },
    });
  }
  if (observed.uncleanExit !== undefined) {
    const parameters = { node: sender, reason: observed.uncleanExit };
    writeEntry(state, writer, { code: 'shutdown-failed', parameters, node: sender });
  }
  const node = findNode(state, sender);
  if (node) noteFitness(context, node, observed);
  if (observed.recoveredAfterMs !== undefined) repeatFailedStops(context, state.clusterMs - observed.recoveredAfterMs);
  if (node && observed.networkFailure !== undefined) noteNetworkState(context, node, observed.networkFailure);
  if (node && observed.copies !== undefined) applyVolumeStates(context, node, observed.copies);
  if (node && observed.database && configuration)
    applyDatabaseReport({ state, configuration }, node, observed.database);
  if (node && observed.pacemakerHandlers !== undefined) node.pacemakerHandlers = observed.pacemakerHandlers;
  if (node && observed.ringVotes !== undefined) node.ringVotes = observed.ringVotes;
  if (node && observed.keys !== undefined) node.keys = observed.keys;
  if (observed.retiredKeys !== undefined) retireKeys(state, observed.retiredKeys);
  const { fileDigest } = observed;
  if (node?.file && fileDigest !== undefined) node.file = { path: node.file.path, digest: fileDigest };
  if (applyAbsence(state, observed.absent, context.members)) announceConditions(state, writer, observed.silentMs);
}

function noteFitness({ state, writer }: ApplyContext, node: NodeRecord, observed: Observed): void {
  const wasUnfit = unfitReason(node) !== null;
  if (observed.disk !== undefined) node.diskError = observed.disk;
  if (observed.launchError !== undefined) node.launchError = observed.launchError;
  if (observed.exitedResources !== undefined) node.exitedResources = observed.exitedResources;
  const reason = unfitReason(node);
  if (wasUnfit === (reason !== null)) return;
  const event: ClusterEvent =
    reason === null
      ? { code: 'node-fit', parameters: { node: node.name } }
      : { code: 'node-unfit', parameters: { reason } };
  unsettle(state);
  writeTrigger(state, writer, { ...event, node: node.name });
}

/** A stop that failed on a sick host says little about the recovered one, so a probe decides again. */
function repeatFailedStops({ state, configuration, writer, sender: node }: ApplyContext, sinceMs: number): void {
  if (!configuration || isUnderFencingOrder(state, node)) return;
  const resources = failedStopsOn(state, node).filter((resource) => {
    const stop = instanceHistory(state, resource, node).findLast(({ operation }) => operation === 'stop');
    return (
      (stop?.lastChangeMs ?? 0) >= sinceMs &&
      primitiveOf(configuration, resource)?.primitive.operations.stop.onFail === null
    );
  });
  if (resources.length === 0) return;
  const instances = resources.flatMap((resource) => findInstance(state, resource, node) ?? []);
  cleanUpInPassing(state, instances, holdersOfStaleReplicas({ state, configuration }));
  unsettle(state);
  writeTrigger(state, writer, { code: 'failed-stops-cleared', parameters: { node, resources }, node });
}

/** A resource can fail this long before its network failure is detected: the kernel reports a lost address at once. */
const FAILED_BEFORE_MS = 5000;

/** Records a network failure or recovery. A recovery clears the node's resource failures from during the outage. */
function noteNetworkState(
  { state, writer, configuration }: ApplyContext,
  node: NodeRecord,
  failure: string | null,
): void {
  const sinceMs = node.networkFailure?.sinceMs ?? state.clusterMs;
  const wasBroken = node.networkFailure !== null;
  node.networkFailure = failure === null ? null : { reason: failure, sinceMs };
  if (wasBroken === (failure !== null)) return;
  unsettle(state);
  const log = (event: ClusterEvent): void => writeTrigger(state, writer, { ...event, node: node.name });
  if (failure !== null) return log({ code: 'network-failed', parameters: { node: node.name, reason: failure } });
  const holders = configuration && holdersOfStaleReplicas({ state, configuration });
  const failed = instancesOn(state, node.name).filter(
    (each) =>
      !holders?.has(each) &&
      each.failures.some(({ latest }) => (latest.lastChangeMs ?? 0) >= sinceMs - FAILED_BEFORE_MS),
  );
  for (const instance of failed) clearFailures(instance);
  const resources = failed.map(({ resource }) => resource);
  log({ code: 'network-recovered', parameters: { node: node.name, resources } });
}

/** Stores the state of the sender's replicated volumes, and logs the significant changes. */
function applyVolumeStates(
  { state, writer, sender }: ApplyContext,
  node: NodeRecord,
  copies: readonly ReplicatedCopy[],
): void {
  const before = node.replicas;
  node.replicas = copies;
  noteStandings(node);
  const synchronized = copies.filter((copy) => isInSync(copy) && copy.peerDisk === 'UpToDate');
  forgetLoneWrites(state, (each) => each.node === sender && synchronized.some(({ name }) => name === each.volume));
  for (const copy of copies) {
    const known = before.find(({ name }) => name === copy.name);
    const code = known === undefined ? null : replicaEventCode(known, copy);
    if (code === null) continue;
    const parameters = { node: sender, volume: copy.name };
    writeEntry(state, writer, { code, parameters, node: sender, data: { disk: copy.disk } });
  }
}

/** Returns the code of the event for a change of a replica, or `null` if the change is not logged. */
function replicaEventCode(before: ReplicatedCopy, copy: ReplicatedCopy) {
  const { disk, connection } = copy;
  if (connection === 'StandAlone' && before.connection !== connection) return 'replica-disconnected';
  if (disk === before.disk) return null;
  // A disk that has written alone attaches as `UpToDate`, even after a split brain. Only the handshake with its peer proves it.
  if (disk === 'UpToDate')
    return connection === 'Connected' && copy.peerDisk === 'UpToDate' ? 'replica-up-to-date' : null;
  if (disk === 'Inconsistent') return 'replica-synchronizing';
  if (disk === 'Outdated') return 'replica-outdated';
  return before.disk === 'UpToDate' && hasLostDisk(copy) ? 'replica-diskless' : null;
}

/** Records that a member has saved a diverged history. All members warn about it until a configuration is applied. */
export function applyDiverged(context: ApplyContext, diverged: MessageOf<'diverged'>): void {
  const { state, sender } = context;
  writeEntry(state, context.writer, () => ({
    code: 'configuration-diverged',
    parameters: { node: sender, versions: diverged.versions, file: diverged.file },
    node: sender,
    data: { file: diverged.file, versions: renderPhrase(diverged.versions) },
  }));
  state.divergences.push({ node: sender, versions: diverged.versions, file: diverged.file });
}

/** Logs the fault of a member. `member/freeze.ts` acts on it, outside the replicated state. */
export function applyFault({ state, sender, writer }: ApplyContext, { reason, stack }: MessageOf<'fault'>): void {
  const data = { code: 'NYX_CLUSTER_STATE_INCONSISTENT', stack };
  unsettle(state);
  writeTrigger(state, writer, { code: 'state-inconsistent', parameters: { node: sender, reason }, node: sender, data });
}

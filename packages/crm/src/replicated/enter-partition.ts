import { type Agreed, isMajority, nextComponent, votersOf } from './agreement/primary-component.ts';
import { commitProposals, decideProposals } from './apply/commands/changes.ts';
import { forgetFencingSpeedOf } from './apply/commands/obsolete-records.ts';
import type { ApplyContext } from './apply/context.ts';
import { endInstancesOn, noteReboot } from './apply/instances/node-events.ts';
import { confirmVote, enterArbitration } from './apply/nodes/arbitration.ts';
import { doubtDatabases } from './apply/nodes/database-reports.ts';
import { applyArrival, beginFromDisk } from './apply/nodes/manager-restart.ts';
import {
  announceConditions,
  applyAbsence,
  determineDc,
  invalidateDepartures,
  markConfirmedOff,
  nodeRecord,
  type Presence,
} from './apply/nodes/presence.ts';
import { noteReturningWriter } from './apply/nodes/returning-writers.ts';
import { carryOverUnknownAccess, sendAccessEvent } from './apply/nodes/unfencing.ts';
import { isMember, isOnline } from './machines/node-machine.ts';
import { mergeRevocations } from './merge-revocations.ts';
import type { Summary } from './messages/messages.ts';
import {
  recordAlertsOfOthers,
  recordAlertsShared,
  recordBookmark,
  recordMissedTime,
  recordUsedNumbers,
  recordUsesChecked,
  writeEntry,
  writeTrigger,
} from './reporting/record.ts';
import { canBeFabricFenced } from './rules/access.ts';
import { isMembershipDurable } from './rules/durability.ts';
import { expireOwnership } from './rules/ownership.ts';
import { mergeNotifications } from './rules/post-notifications.ts';
import { type ClusterState, findNode, isNodeFabricFenced, unsettle } from './state/cluster-state.ts';
import { doubtStandings } from './state/volume-standing.ts';

export interface PartitionEntry {
  readonly agreement: Agreed;
  readonly source: Summary;
  readonly summaries: readonly Summary[];
  readonly present: readonly Presence[];
  /** 1 if an operator has confirmed that the absent nodes are off, otherwise 0. */
  readonly recoveries: number;
  /** Whether an operator or the fence devices have confirmed that the absent nodes are off. */
  readonly areOthersOff: boolean;
}

export function enterPartition(context: ApplyContext, entry: PartitionEntry): void {
  const { state, writer } = context;
  const { agreement, source, summaries, present, recoveries } = entry;
  for (const node of source.nodes) nodeRecord(state, node.name, node.id);
  if (!agreement.live) {
    dropUnacknowledged(state, source, summaries);
    beginFromDisk(state, bootedMembers(state, entry).length > 0);
  }
  const sole = summaries.find(
    ({ cameFrom, name, component: { members } }) => cameFrom === null && members.length === 1 && members[0] === name,
  );
  if (sole) state.primary.survivorOnDisk = sole.name;
  recordUsedNumbers(state, summaries);
  // The witness's record may rely on a member having stored a generation that the source has not seen.
  if (state.arbitration) state.arbitration.generation = Math.max(...summaries.map(({ generation }) => generation));
  markDivergedUncertain(context, agreement);
  for (const summary of summaries.filter(({ name }) => agreement.behind.includes(name))) {
    mergeNotifications(state, summary);
    mergeRevocations(context, agreement, summary);
  }
  for (const member of present) {
    // After a fault the records of resources may be wrong, and a member without quorum must find all that it has to stop.
    if (!agreement.live || source.hasFault || agreement.behind.includes(member.name))
      applyArrival(context, member, summaries.find(({ name }) => name === member.name)?.boot);
  }
  const names = present.map((member) => member.name);
  if (!agreement.live) logClusterRestart(context, entry);
  forgetReplacedHosts(context, summaries);
  noteHosts(context, entry);
  for (const each of summaries) if (agreement.behind.includes(each.name)) noteReturningWriter(state, source, each);
  // This peer may have run the cluster while the source's host was down. Although it is a member now, treat its
  // resources as unknown until it has caught up and been probed.
  for (const node of state.nodes)
    if (names.includes(node.name) && source.unobservedPeers.includes(node.name)) node.uncertain = true;
  // In a two-node cluster, a node gets here only after its unobserved peer was confirmed to be off.
  if (!source.twoNode && recoveries === 0) invalidateDepartures(state, source.unobservedPeers);
  const others = state.nodes.map(({ name }) => name).filter((name) => !names.includes(name));
  // A rejoining peer waits only for the disk of a last survivor, so any other disk may have missed the peer's return.
  if (source.witness && !agreement.live && !sole && recoveries === 0) invalidateDepartures(state, others);
  applyAbsence(state, absentNodes(source, summaries, names), names);
  if (entry.areOthersOff) markConfirmedOff(state, others);
  dropStaleInstances(state, entry);
  expireOwnership(state);
  announceConditions(state, writer, source.silentMs);
  recordUsesChecked(state);
  if (!agreement.live) recordMissedTime(context);
  recordAlertsOfOthers(context, summaries, agreement.live);
  if (recoveries > 0 && context.configuration)
    doubtDatabases({ state, configuration: context.configuration }, names, agreement.live);
  if (agreement.partitionRole === 'primary') becomePrimary(context, names, recoveries);
  // Commit the stored proposals without waiting for disks. They may have been acknowledged, so a member that cannot
  // write must not reject them now. The partition's role was determined above, from the node list before them.
  // A contender keeps them pending, because its peer may still reject them.
  if (!agreement.live && agreement.partitionRole === 'primary') commitProposals(context);
  state.revision += 1;
  state.settled = false;
  determineDc(state, writer);
  decideProposals(context);
}

/**
 * A partition can heal before this side has recorded the peer as lost. That peer may still have started resources on messages that never
 * arrived here, and its own records of them are about to be replaced.
 */
function markDivergedUncertain({ state, ringSeq }: ApplyContext, { inSync }: Agreed): void {
  if (ringSeq === state.primary.component.ringSeq) return;
  for (const node of state.nodes) if (isOnline(node) && !inSync.includes(node.name)) node.uncertain = true;
}

/** Returns the members whose hosts have booted since the state last recorded them. */
const bootedMembers = (state: ClusterState, { present, summaries }: PartitionEntry): string[] =>
  present
    .map(({ name }) => name)
    .filter((name) => {
      const boot = findNode(state, name)?.boot ?? null;
      return boot !== null && summaries.some((summary) => summary.name === name && summary.boot !== boot);
    });

/**
 * Logs that the cluster has restarted. No member was left to log the loss of the last member, so this event represents
 * the gap and is the cause of the first actions.
 */
function logClusterRestart({ state, writer }: ApplyContext, entry: PartitionEntry): void {
  if (state.committed.bootstrap === null) return;
  const { present: members, areOthersOff } = entry;
  const booted = bootedMembers(state, entry);
  writeEntry(state, writer, () => ({
    code: booted.length > 0 ? 'cluster-rebooted' : 'cluster-restarted',
    parameters: { nodes: booted.length > 0 ? booted : members.map(({ name }) => name), areOthersOff },
    data: { fromDisk: true },
    bookmark: 'origin',
  }));
  for (const { name } of members) recordBookmark(state, `node ${name}`, 'origin');
}

/** A node that has been a member, and now has no stored state, may have a new host. */
function forgetReplacedHosts({ state, configuration }: ApplyContext, summaries: readonly Summary[]): void {
  for (const { name, bootstrap } of summaries) {
    if (configuration && bootstrap === null && findNode(state, name)?.boot)
      forgetFencingSpeedOf(state, configuration, name);
  }
}

function noteHosts({ state, environment, ring }: ApplyContext, { present, summaries, source }: PartitionEntry): void {
  if (source.shared['self-fencing'] === 'true') state.startedWithSelfFencing = true;
  else delete state.startedWithSelfFencing;
  for (const { name, id, incarnation } of present) {
    const node = nodeRecord(state, name, id);
    const {
      boot = null,
      featureLevel = null,
      file,
      installation,
    } = summaries.find((summary) => summary.name === name) ?? {};
    node.featureLevel = featureLevel;
    node.file = file?.digest ? { path: file.path, digest: file.digest } : null;
    carryOverUnknownAccess(node, incarnation, node.boot !== boot);
    if (node.boot !== boot) noteReboot(state, name);
    node.boot = boot;
    // Any disk but the known one gets a new identity, so that no two disks ever share one.
    if (!installation || installation !== node.installation)
      node.installation = environment.digest(`${ring} ${name} ${boot}`).slice(0, 16);
  }
}

/**
 * Handles a member that was forced to continue by a recovery that the source does not know of. All other nodes were
 * confirmed off then, so their instance records are stale. Keeping the records would make the scheduler stop the
 * instance that now serves clients. Those nodes stay uncertain, so nothing starts until they are probed or fenced.
 */
function dropStaleInstances(state: ClusterState, { agreement, source, summaries }: PartitionEntry): void {
  if (agreement.live) return;
  for (const { component, cameFrom } of summaries) {
    if (cameFrom === null || component.recoveries <= source.component.recoveries) continue;
    for (const { name, uncertain } of state.nodes) {
      if (!uncertain || component.members.includes(name)) continue;
      endInstancesOn(state, name, isNodeFabricFenced(state, name));
    }
  }
}

/**
 * Drops the stored proposals that cannot have been acknowledged. An acknowledgment requires that every member of that
 * time wrote the proposal to disk. If one disk lacks it, the requester may even have received a refusal.
 */
function dropUnacknowledged(state: ClusterState, source: Summary, summaries: readonly Summary[]): void {
  const disks = summaries.filter((summary) => source.component.members.includes(summary.name));
  state.proposals = state.proposals.filter(({ commandId }) =>
    disks.every((summary) => summary.proposals.includes(commandId) || hasLaterVersion(summary, source)),
  );
}

/** Whether the member has committed a later version than the source. */
const hasLaterVersion = (summary: Summary, source: Summary): boolean =>
  (summary.lineage.at(-1)?.sequence ?? 0) > (source.lineage.at(-1)?.sequence ?? 0);

/**
 * Returns the absent nodes. A rejected member is reachable but makes no decisions, so it counts as having no manager.
 */
function absentNodes(source: Summary, summaries: readonly Summary[], present: readonly string[]): Summary['absent'] {
  const leftOut = summaries.filter((summary) => !present.includes(summary.name));
  return [
    ...source.absent,
    ...leftOut.map(({ name, incarnation }) => ({ name, state: 'without-manager' as const, incarnation })),
  ];
}

/** Makes `members` the primary partition, with a record that is later than all previous records. */
export function becomePrimary(context: ApplyContext, members: readonly string[], recoveries: number): void {
  const { state, ringSeq, configuration, groupChange: change } = context;
  // A two-node cluster has no real majority. There, operator recoveries are compared first, and then the latest record
  // wins.
  const isOfMajority =
    configuration !== null && !configuration.quorum.twoNode && isMajority(votersOf(configuration), members);
  state.primary.component = nextComponent(
    state.primary.component,
    { recoveries, ringSeq, change, members },
    isOfMajority,
  );
  state.primary.recordedOn = [];
  enterArbitration(context, members, recoveries > 0);
  recordAlertsShared(state);
  // Pending proposals must be written again, together with the new record. After a crash, a disk without that record
  // would still count toward the previous primary partition.
  for (const proposal of state.proposals) proposal.durableOn.length = 0;
  context.consequences.push({ type: 'component-changed' });
  if (recoveries > 0) {
    for (const node of state.nodes) doubtStandings(node);
    // The peer may have replaced the witness's record since this node wrote it.
    if (state.arbitration) {
      state.arbitration.recorded = [];
      state.arbitration.isRecoveryUnrecorded = true;
    }
    // The nodes that are off now may have fabric-fenced these members earlier, and written to the shared disks since.
    for (const name of members)
      if (canBeFabricFenced(configuration, name)) sendAccessEvent(findNode(state, name), 'FABRIC_FENCED');
    const event = { code: 'partition-allowed', parameters: { nodes: [...members] } } as const;
    unsettle(state);
    writeTrigger(state, context.writer, { ...event, data: { recovered: true } });
  }
  decideProposals(context);
}

/** Notes that the sender has written the primary partition record to disk. */
export function noteRecorded({ state, sender, configuration }: ApplyContext): void {
  if (!state.primary.recordedOn.includes(sender)) state.primary.recordedOn.push(sender);
  confirmVote(state, sender);
  if (state.primary.component.members.length === 1) state.primary.survivorOnDisk = sender;
  else if (state.primary.survivorOnDisk === sender) state.primary.survivorOnDisk = null;
  if (configuration === null || !isMembershipDurable(state, configuration)) return;
  for (const node of state.nodes) if (isMember(node)) node.isOnRecord = true;
}

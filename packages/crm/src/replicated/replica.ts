/**
 * This member's replica of the cluster state, and its synchronization with the other members.
 *
 * The replica takes the group's events in agreed order. After a membership change it applies no message until the
 * members have agreed. Until then it is unknown whether they are the primary partition (`agreement/primary-component.ts`),
 * and a permission check from before the message was ordered may be outdated. `apply-message.ts` then applies
 * the messages.
 */

import type { ClusterConfiguration } from '@nyx/config';
import type { GroupConfiguration, GroupLeaveReason, GroupMember } from '@nyx/membership/client';
import { phraseText } from '../reporting/phrases.ts';
import { refusalFor } from '../reporting/refusals.ts';
import { divergenceOf } from './agreement/divergence.ts';
import { type Agreed, forceAgreement, isMajority, type PartitionRole } from './agreement/primary-component.ts';
import {
  orderedSummaries,
  type SyncRound,
  splitSnapshot,
  startRound,
  takePart,
  takeSummary,
} from './agreement/round.ts';
import { adoptConfiguration, followRemoval, proposedVoters } from './apply/commands/changes.ts';
import { locationsBeforeCommand } from './apply/commands/locations.ts';
import { recoveryRefusal } from './apply/commands/requests.ts';
import {
  type ApplyContext,
  type Consequence,
  type Environment,
  type ResourceLocations,
  refuseCommand,
} from './apply/context.ts';
import { requiredFeatureLevel } from './apply/feature-level.ts';
import { probeAfterSenders, sendersIn } from './apply/instances/migrations.ts';
import { nameOfId } from './apply/names.ts';
import { isAlone, type Presence } from './apply/nodes/presence.ts';
import { summarizeLoneWrites } from './apply/nodes/returning-writers.ts';
import { applyMessage, isAdmitted } from './apply-message.ts';
import { becomePrimary, enterPartition } from './enter-partition.ts';
import { Integrity } from './integrity.ts';
import { summarizeAccess } from './merge-revocations.ts';
import type { Envelope, MessageOf, OrderedBody, Snapshot, Summary } from './messages/messages.ts';
import { isNote } from './messages/messages.ts';
import type { Moment } from './messages/moment.ts';
import { recordDueAlerts, replySeq, writeEntry } from './reporting/record.ts';
import { summarizeReporting } from './reporting/summary.ts';
import { canBeFabricFenced } from './rules/access.ts';
import { isMembershipDurable } from './rules/durability.ts';
import { openNotificationsOf } from './rules/post-notifications.ts';
import { type ClusterState, emptyState, findNode, isNodeOnline, versionOf } from './state/cluster-state.ts';
import { withLatestEvents } from './state/reporting-data.ts';
import { dependsOnWitness, hasCastingVote } from './state/witness-terms.ts';
import type { WallClock, Writer } from './state/writer.ts';

/** A member's identity and local settings, mostly from its own configuration file. */
export interface Membership {
  readonly name: string;
  readonly id: number;
  /** Identifies the current boot of the host. */
  readonly boot: string;
  /** All nodes in the local file. */
  readonly roster: readonly { readonly name: string; readonly id: number; readonly votes: number }[];
  readonly file: { readonly path: string; readonly digest: string | null; readonly document: string | null };
  readonly shared: Readonly<Record<string, string>>;
  readonly twoNode: boolean;
  readonly waitForAll: boolean;
  /** The UDP port of link 0. */
  readonly ringPort: number;
  /** The identity at the witness that `nyxctl restore` has left on this host. Only the bootstrap uses it. */
  readonly witnessIdentity?: string | undefined;
}

/** This member's view of the ring at the time of a membership change. */
export type LocalRingView = Pick<Summary, 'incarnation' | 'absent' | 'silentMs'>;

/** The conditions that prevent this member from starting with its stored state. See `member/former-nodes.ts`. */
type StartupBlockers = Pick<Summary, 'isListening' | 'nodeListConflict'>;

/** The decision by which the members of an epoch stopped waiting for the absent nodes. */
interface ContinueDecision extends Pick<MessageOf<'continue'>, 'recovery'> {
  readonly areOthersOff: boolean;
  readonly writer: Writer;
  readonly priorLocations: ResourceLocations | null;
}

const isAcceptedRecovery = (context: ApplyContext, body: OrderedBody): boolean =>
  body.type === 'command' && body.command.type === 'recover' && recoveryRefusal(context, body.command.confirm) === null;

export class Replica {
  state: ClusterState;
  configuration: ClusterConfiguration | null = null;
  epoch = '';
  members: readonly GroupMember[] = [];
  /** The role of this partition. Valid only while this member is in sync; until then it acts as `non-primary`. */
  partitionRole: PartitionRole = 'non-primary';
  /** Whether an operator's confirmation replaces quorum. That ends when a member leaves, or the members have a majority. */
  isRecovered = false;
  round: SyncRound | null = null;
  /** The digest of this node's file, if it was written after startup. Bootstrap uses the file as it was at startup. */
  fileDigest: string | null = null;
  /** The pending work for this member, in the order in which it was decided. */
  readonly consequences: Consequence[] = [];
  readonly integrity: Integrity;
  /** The last epoch in which this replica was in sync. */
  #agreedIn: string | null = null;
  /**
   * Identifies the history of this live replica: replicas with the same value are equal. `null` if the replica is not
   * live, for example because it was just loaded from disk.
   */
  #historyId: string | null = null;
  /** A transitional configuration was delivered. Until the next regular one, the order may have gaps: messages of departed members. */
  #isTransitional = false;
  #continueDecision: ContinueDecision | null = null;
  #startupBlockers: StartupBlockers = { isListening: false, nodeListConflict: null };
  /** The summary that this member sent in the current epoch. */
  #summary: Summary | null = null;
  /** The state from the disk, while the previous manager's state replaces it for an agreement that is still pending. */
  #stored: ClusterState | null = null;
  /** The JSON of `state` without its reporting part, until the next change. */
  #safetyText: string | null = null;
  #ring = '';
  #ringSeq = 0;
  #groupChange = 0;
  /** The reason why each member has left the group since the last agreement, by node name. */
  readonly departures = new Map<string, GroupLeaveReason>();
  readonly #summaryTimes = new Map<number, Moment>();
  readonly #self: Membership;
  readonly #environment: Environment;

  constructor(self: Membership, environment: Environment, recovered: ClusterState | null) {
    this.#self = self;
    this.#environment = environment;
    this.integrity = new Integrity(environment.digest);
    this.state = recovered ?? emptyState();
    this.#load(this.state);
  }

  /** The configurations that are proposed but not committed, in their order. */
  proposedConfigurations(): readonly ClusterConfiguration[] {
    return this.state.proposals.flatMap(({ kind, document }) => {
      if (kind !== 'configuration') return [];
      const reading = this.#environment.readDocument(document, phraseText('proposed-document'));
      return reading.ok ? reading.configuration : [];
    });
  }

  /** Takes a state that an earlier manager has stored. Its consequences are in the past. */
  #load(state: ClusterState): void {
    const pending = this.consequences.length;
    this.state = state;
    this.#adoptState('loading the stored state');
    this.consequences.length = pending;
  }

  /** Derives the configuration from a state that this member did not build itself. */
  #adoptState(activity: string): void {
    this.configuration = null;
    this.#safetyText = null;
    const context = this.context({ name: this.#self.name, epochMs: 0 });
    if (this.state.committed.version) this.#change(activity, () => adoptConfiguration(context));
  }

  /** Runs `work`, which changes the state. An exception or a violated invariant becomes a fault. */
  #change(activity: string, work: () => void): void {
    this.#safetyText = null;
    this.integrity.guard(activity, () => {
      work();
      this.integrity.checkInvariants(this.state);
    });
  }

  /**
   * Returns the state as JSON, with at most `eventCount` events. The disk and the checkpoint often store the same state, and
   * serializing a large one takes as long as a plan, so that is done only once for its safety data.
   */
  stateText(eventCount: number): string {
    const { reporting, ...safety } = withLatestEvents(this.state, eventCount);
    this.#safetyText ??= JSON.stringify(safety);
    return `${this.#safetyText.slice(0, -1)},"reporting":${JSON.stringify(reporting)}}`;
  }

  /** Whether this member's state is the group's, in the present epoch. */
  get inSync(): boolean {
    return this.#agreedIn !== null && this.#agreedIn === this.epoch;
  }

  /** Whether this member is in sync and belongs to the primary partition. */
  get isPrimary(): boolean {
    return this.inSync && this.partitionRole === 'primary';
  }

  /** Whether the members are changing, so that those who leave may not get the messages that are delivered now. */
  get isTransitional(): boolean {
    return this.#isTransitional;
  }

  /** The nodes of the current configuration, or of the local file if there is no configuration yet. */
  get roster(): Summary['nodes'] {
    const nodes = this.configuration?.nodes ?? this.#self.roster;
    return nodes.map((node) => ({ name: node.name, id: node.id, votes: node.votes }));
  }

  get selfId(): number {
    return this.#self.id;
  }

  nameOf(id: number): string {
    return nameOfId(id, this.configuration, this.#self.roster);
  }

  get memberNames(): string[] {
    return this.members.map(({ node }) => this.nameOf(node));
  }

  context(sender: { readonly name: string } & WallClock): ApplyContext {
    const replica = this;
    return {
      state: this.state,
      environment: this.#environment,
      get configuration() {
        return replica.configuration;
      },
      set configuration(configuration) {
        replica.configuration = configuration;
      },
      partitionRole: this.inSync ? this.partitionRole : 'non-primary',
      // The decisions of an epoch take effect only after its members have agreed, and only while each sees the same messages.
      epoch: this.inSync && !this.#isTransitional ? this.epoch : '',
      ring: this.#ring,
      ringSeq: this.#ringSeq,
      groupChange: this.#groupChange,
      members: this.memberNames,
      sender: sender.name,
      writer: { by: sender.name, epochMs: sender.epochMs, utcOffsetMs: sender.utcOffsetMs },
      consequences: this.consequences,
    };
  }

  /** Takes every configuration of the group, transitional or regular. */
  noteConfiguration(configuration: GroupConfiguration): void {
    this.#isTransitional = configuration.kind === 'transitional';
    for (const departed of configuration.left) this.departures.set(this.nameOf(departed.node), departed.reason);
    for (const member of configuration.members) this.departures.delete(this.nameOf(member.node));
  }

  /** Begins a new epoch after a membership change, and sends this member's summary. */
  takeMembers(configuration: GroupConfiguration, ringView: LocalRingView): void {
    this.#leaveEpoch();
    if (this.#stored) this.#load(this.#stored);
    this.#stored = null;
    this.#continueDecision = null;
    this.members = configuration.members;
    // One of two nodes continues by its own records.
    this.isRecovered &&=
      !this.configuration?.quorum.twoNode &&
      this.state.primary.component.members.every((name) => this.memberNames.includes(name));
    this.#ring = ringText(configuration.ring);
    this.#ringSeq = configuration.ring.seq;
    this.#groupChange = configuration.change;
    this.epoch = epochOf(configuration);
    this.#summaryTimes.clear();
    this.round = startRound(
      this.epoch,
      this.members.map((member) => member.node),
    );
    this.#summary = this.#summarize(ringView);
    this.consequences.push({ type: 'send', body: this.#summary });
  }

  /**
   * Repeats the agreement of a lone waiting member with the state of its previous manager. The caller has checked that
   * the peer cannot have continued alone (`member/checkpoint/checkpoint.ts`).
   */
  resume(state: ClusterState, ringView: LocalRingView): void {
    this.#stored = this.state;
    this.#load(state);
    this.#summary = { ...this.#summarize(ringView), isResumed: true };
    this.consequences.push({ type: 'send', body: this.#summary });
  }

  /**
   * Updates the conditions that prevent a start from disk. If the members have not started yet, this member sends its
   * summary again, and they repeat the agreement.
   */
  setStartupBlockers(blockers: StartupBlockers): void {
    this.#startupBlockers = blockers;
    if (this.#summary?.cameFrom !== null || this.round?.agreement?.kind === 'agreed') return;
    this.consequences.push({ type: 'send', body: { ...this.#summary, ...blockers } });
  }

  /**
   * Applies the messages that were queued in an epoch that ended without an agreement. They are part of this replica's
   * history.
   */
  #leaveEpoch(): void {
    const { round } = this;
    if (this.#historyId === null || !round || this.inSync) return;
    this.#historyId = this.#environment.digest(`${this.#historyId} ${this.epoch}`);
    for (const held of round.held.splice(0)) this.#apply(held);
  }

  #summarize(ringView: LocalRingView): Summary {
    const { name, boot, file, shared } = this.#self;
    const { state, configuration } = this;
    const digest = (state.committed.bootstrap && this.fileDigest) ?? file.digest;
    const fencing = configuration?.fencing.enabled ?? true;
    const isOnRecord = configuration === null || isMembershipDurable(state, configuration);
    const canBeOverruled =
      this.#historyId !== null && !(isOnRecord && isMajority(this.roster, state.primary.component.members));
    return {
      type: 'summary',
      epoch: this.epoch,
      name,
      ...ringView,
      cameFrom: this.#historyId,
      ...(this.isRecovered && { isRecovered: true }),
      component: state.primary.component,
      survivorOnDisk: state.primary.survivorOnDisk,
      revision: state.revision,
      primaryRevision: state.primary.lastRevision,
      ...summarizeReporting(state, canBeOverruled),
      proposals: state.proposals.map((proposal) => proposal.commandId),
      bootstrap: state.committed.bootstrap,
      lineage: state.committed.lineage,
      ...summarizeAccess(state),
      ...summarizeLoneWrites(state, configuration, name),
      file: { ...file, digest, document: null },
      shared: { ...shared },
      nodes: this.roster,
      proposedNodes: configuration ? proposedVoters(state, configuration, this.#environment) : [],
      twoNode: configuration?.quorum.twoNode ?? this.#self.twoNode,
      waitForAll: this.#self.waitForAll,
      fencing,
      boot,
      installation: findNode(state, name)?.installation ?? null,
      unobservedPeers: fencing && this.#historyId === null ? unobservedPeersOf(state, this.#self) : [],
      mayBeFabricFenced: this.#mayBeFabricFenced,
      ...this.#startupBlockers,
      nyxVersion: this.#environment.nyxVersion,
      featureLevel: this.#environment.featureLevel,
      hasFault: this.integrity.fault !== null,
      ...(dependsOnWitness(state, [name]) && { witness: { hasCastingVote: hasCastingVote(state, name) } }),
      generation: state.arbitration?.generation ?? 0,
      requiredLevel: requiredFeatureLevel(state, this.#environment),
      notifications: this.#historyId === null ? [] : openNotificationsOf(state, name),
    };
  }

  /** Whether a node that this member lost contact with may have fabric-fenced this member. */
  get #mayBeFabricFenced(): boolean {
    const { name } = this.#self;
    return (
      canBeFabricFenced(this.configuration, name) &&
      this.state.nodes.some((node) => node.name !== name && node.uncertain)
    );
  }

  /** Takes the next message of the agreed order. */
  takeMessage(envelope: Envelope): void {
    const { body, sender } = envelope;
    if (isNote(body)) return;
    if (body.type === 'summary') this.#takeSummaryOf(sender.node, envelope, body);
    else if (body.type === 'snapshot') this.#takeSnapshotPart(body);
    else if (body.type === 'continue') this.#stopWaiting(body, envelope);
    else if (this.inSync) this.#apply({ ...envelope, body });
    else if (this.round?.agreement?.kind !== 'waiting') this.round?.held.push({ ...envelope, body });
  }

  #apply(envelope: Envelope<OrderedBody>): void {
    const { body } = envelope;
    const utcOffsetMs = body.type === 'command' ? body.utcOffsetMs : undefined;
    const sender = { name: this.nameOf(envelope.sender.node), epochMs: envelope.epochMs, utcOffsetMs };
    const context = this.context(sender);
    if (body.type !== 'digest') {
      this.integrity.noteApplied();
      this.#advanceTime(sender.name, envelope);
      this.#change(`applying a ${body.type} message`, () => this.#applyBody(context, sender, body));
    } else if (isAdmitted(context, body)) this.integrity.compare(this.state, sender.name, body);
  }

  #advanceTime(sender: string, { body, clusterMs }: Envelope<OrderedBody>): void {
    // These may not count as a revision, and replicas with the same revision must be equal.
    if (body.type === 'attributes' || body.type === 'resync') return;
    // A member that is catching up may have stamped the message by the state that it had before.
    if (isNodeOnline(this.state, sender)) this.state.clusterMs = Math.max(this.state.clusterMs, clusterMs);
  }

  #applyBody(context: ApplyContext, sender: Parameters<Replica['context']>[0], body: OrderedBody): void {
    const recoveries = isAcceptedRecovery(context, body) ? 1 : 0;
    applyMessage(context, body);
    if (this.inSync && this.partitionRole === 'primary') this.state.primary.lastRevision = this.state.revision;
    if (!this.inSync || this.partitionRole === 'primary') return;
    const needsWin = recoveries === 0 && dependsOnWitness(this.state, context.members);
    const isWin = body.type === 'witness' && body.step.kind === 'written' && isAdmitted(context, body);
    // Become primary with a win, if the peer can no longer act, or if an operator has confirmed that all other nodes are off.
    if (this.partitionRole === 'non-primary' && recoveries === 0) return;
    if (needsWin ? !isWin : !isAlone(this.state, context.members)) return;
    if (recoveries === 0 && !needsWin && this.#mayBeFabricFenced) return;
    this.partitionRole = 'primary';
    this.isRecovered ||= recoveries > 0;
    becomePrimary(this.context(sender), needsWin ? [sender.name] : context.members, recoveries);
  }

  #takeSummaryOf(node: number, sent: Moment, summary: Summary): void {
    const { round } = this;
    if (!round) return;
    this.#summaryTimes.set(node, sent);
    if (!takeSummary(round, node, summary) || !round.agreement) return;
    this.#follow(round);
  }

  /** Acts on an agreement, depending on whether this member is in sync, is behind, or cannot take part yet. */
  #follow(round: SyncRound): void {
    const { agreement } = round;
    if (!agreement) return;
    const { name } = this.#self;
    const commandId = this.#continueDecision?.recovery?.commandId ?? null;
    this.consequences.push({ type: 'agreement', agreement, commandId });
    this.isRecovered = false;
    if (agreement.kind === 'agreed' && agreement.inSync.includes(name)) {
      this.#enter(round, agreement, commandId === null ? 0 : 1);
    } else if (agreement.kind === 'agreed' && agreement.behind.includes(name)) {
      this.#fallBehind(round, agreement);
    } else {
      this.#historyId = null;
      round.held.length = 0;
    }
  }

  /** Applies the membership change. All members in sync do this at the sync point, so their replicas stay equal. */
  #enter(round: SyncRound, agreement: Agreed, recoveries: number): void {
    const entry = [...round.summaries.entries()].find(([, summary]) => summary.name === agreement.source);
    if (!entry) return;
    const [sourceId, source] = entry;
    this.#takeRole(agreement);
    const wasLastSurvivor = source.twoNode && this.state.primary.component.members.length === 1;
    const { epochMs = 0, clusterMs = 0 } = this.#summaryTimes.get(sourceId) ?? {};
    this.state.clusterMs = Math.max(this.state.clusterMs, clusterMs);
    const context = this.context({ name: agreement.source, epochMs });
    this.#change('applying a membership change', () => {
      const senders = sendersIn(this.state);
      enterPartition(context, {
        agreement,
        source,
        summaries: [...round.summaries.values()],
        present: this.#presentMembers(agreement),
        recoveries,
        areOthersOff: this.#continueDecision?.areOthersOff ?? false,
      });
      probeAfterSenders(context, senders);
      followRemoval(context);
      recordDueAlerts(context);
    });
    if (!agreement.live || source.hasFault) this.consequences.push({ type: 'adopted' });
    if (agreement.source === this.#self.name && agreement.behind.length > 0) {
      const parts = splitSnapshot(this.epoch, JSON.stringify(this.state));
      // The source's disk must no longer record it as the last survivor by the time another member comes online.
      this.consequences.push({ type: 'snapshot', epoch: this.epoch, parts, afterWrite: wasLastSurvivor });
    }
    this.#finishSync(round);
  }

  #takeRole({ partitionRole, isRecovered }: Agreed): void {
    this.#agreedIn = this.epoch;
    this.#historyId = this.epoch;
    this.partitionRole = partitionRole;
    this.isRecovered = isRecovered ?? false;
  }

  #presentMembers(agreement: Agreed): readonly Presence[] {
    const accepted = [...agreement.inSync, ...agreement.behind];
    return this.members
      .map((member) => ({ name: this.nameOf(member.node), id: member.node, incarnation: member.incarnation }))
      .filter((member) => accepted.includes(member.name));
  }

  #fallBehind(round: SyncRound, agreement: Agreed): void {
    const source = [...round.summaries.values()].find((summary) => summary.name === agreement.source);
    const own = this.state.primary.component;
    // Unless the source has a later record, keep this replica live in case the source fails before sending its state.
    const isOutdated =
      source?.component.ringSeq !== own.ringSeq ||
      source.component.change !== own.change ||
      source.component.lastDataChoiceMs !== own.lastDataChoiceMs ||
      source.component.recoveries !== own.recoveries;
    const replica = { state: this.state, isLive: this.#historyId !== null };
    const diverged = source && divergenceOf(replica, source, this.#environment.digest);
    if (diverged) this.consequences.push({ type: 'diverged', ...diverged });
    if (isOutdated) this.#historyId = null;
  }

  #takeSnapshotPart(part: Snapshot): void {
    const { round } = this;
    const agreement = round?.agreement;
    const isBehind = agreement?.kind === 'agreed' && agreement.behind.includes(this.#self.name) && !this.inSync;
    if (!round || !isBehind || !takePart(round, part) || round.snapshot === null) return;
    const { snapshot } = round;
    const state = this.integrity.guard(`reading the state of ${agreement.source}`, () =>
      this.#environment.readSnapshot(snapshot),
    );
    if (state === null) return;
    this.state = state;
    this.integrity.fault = null;
    if ([...round.summaries.values()].some(({ name, hasFault }) => name === agreement.source && hasFault))
      this.integrity.raise(`it is a copy of the inconsistent state on ${agreement.source}`);
    this.#takeRole(agreement);
    this.#adoptState(`adopting the state of ${agreement.source}`);
    this.consequences.push({ type: 'adopted' });
    this.#finishSync(round);
  }

  /** Applies a `continue` message: the members stop waiting for the absent nodes. */
  #stopWaiting(message: MessageOf<'continue'>, { sender, epochMs, clusterMs }: Envelope): void {
    const { round } = this;
    if (!round || message.epoch !== this.epoch || round.agreement?.kind !== 'waiting') {
      if (message.recovery) refuseCommand(this, message.recovery.commandId, refusalFor('confirmation-outdated', {}));
      return;
    }
    const { lastSurvivor, needsWin } = round.agreement;
    if (message.recovery === null && (needsWin ?? lastSurvivor) !== this.nameOf(sender.node)) return;
    const areOthersOff = message.recovery !== null || round.agreement.unobservedPeer !== undefined;
    round.agreement = forceAgreement(orderedSummaries(round));
    this.#summaryTimes.set(sender.node, { epochMs, clusterMs });
    const context = this.context({ name: this.nameOf(sender.node), epochMs });
    this.#continueDecision = {
      recovery: message.recovery,
      areOthersOff,
      writer: context.writer,
      priorLocations: locationsBeforeCommand(context),
    };
    this.#follow(round);
  }

  /**
   * Finishes the synchronization: this replica now equals the group's state at the sync point. From here on, all
   * members apply the same messages, whether they had the state or copied it.
   */
  #finishSync(round: SyncRound): void {
    this.departures.clear();
    this.#stored = null;
    this.integrity.noteSyncPoint();
    this.consequences.push({ type: 'in-sync' });
    if (this.#continueDecision !== null && this.isPrimary) this.#endWait(this.#continueDecision);
    for (const held of round.held.splice(0)) this.#apply(held);
  }

  #endWait({ recovery, writer, priorLocations }: ContinueDecision): void {
    this.consequences.push({ type: 'wait-ended' });
    if (recovery === null) return;
    this.isRecovered = true;
    const { state } = this;
    const summary = { code: 'recovery-confirmed', parameters: {} } as const;
    writeEntry(state, writer, { ...summary, data: { command: 'recover' } });
    const acceptance = { seq: replySeq(state), version: versionOf(state), summary };
    const { commandId } = recovery;
    this.consequences.push(
      { type: 'accepted', commandId, acceptance, priorLocations, answer: 'written' },
      { type: 'write', commandId },
    );
  }

  /** Whether this member still has to send `caught-up`. */
  get mustCatchUp(): boolean {
    return this.inSync && !isNodeOnline(this.state, this.#self.name);
  }
}

/**
 * Returns the peers that may have run the cluster while this host was off. There are none unless the host has rebooted
 * since it was last a member. A peer that never joined has no state to continue with.
 */
function unobservedPeersOf(state: ClusterState, self: { readonly name: string; readonly boot: string }): string[] {
  if (findNode(state, self.name)?.boot === self.boot) return [];
  return state.nodes.flatMap(({ name, condition }) => (name === self.name || condition === 'never-seen' ? [] : name));
}

const ringText = (ring: GroupConfiguration['ring']): string => `${ring.seq}.${ring.representative}`;

const memberText = (member: GroupMember): string => `${member.node}:${member.incarnation}:${member.client}`;

export /**
 * An epoch identifies a group change, and is the same on every member. It consists of the ring, the number of the
 * change in that ring, and every member with its connection. The number distinguishes the same members before and after
 * another member joined and left. The members distinguish the partitions of a ring that is breaking up, each of which
 * counts changes separately. So no epoch is used twice.
 */
const epochOf = ({ ring, change, members }: Pick<GroupConfiguration, 'ring' | 'change' | 'members'>): string =>
  `${ringText(ring)}/${change}/${members.map(memberText).join(',')}`;

/**
 * Applies changes to the versioned state: the configuration document, node attributes, overrides, users and grants.
 *
 * A change is proposed in agreed order, and is committed once every present member has reported that it is on disk. So
 * a single crash cannot undo an acknowledged change. If a member cannot write the change, the change fails with that
 * member's error.
 */

import {
  type ClusterConfiguration,
  changedNodeIds,
  keepsLinks,
  localDifferences,
  replicatedDisks,
  setsRingPort,
} from '@nyx/config';
import type { Requester } from '@nyx/contract';
import { attributed, type CommandSummary } from '../../../reporting/command-events.ts';
import { phraseText } from '../../../reporting/phrases.ts';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';
import { votersOf } from '../../agreement/primary-component.ts';
import { isMember } from '../../machines/node-machine.ts';
import type { MessageOf, Summary } from '../../messages/messages.ts';
import { activityOf, primitivesActiveOn } from '../../model/activity.ts';
import { recordCredentialUse, replySeq, writeTrigger } from '../../reporting/record.ts';
import { commitRefusal, may, wouldHaveQuorum } from '../../rules/authority.ts';
import { effectiveConfiguration } from '../../rules/effective-configuration.ts';
import { observingEditRefusal } from '../../rules/observing.ts';
import { removalRefusal, removalTowards } from '../../rules/removal.ts';
import { recordChange } from '../../state/access-history.ts';
import {
  type AttributesByNode,
  type ClusterState,
  goneNames,
  LINEAGE_MAX,
  type Proposal,
  unsettle,
  versionOf,
  withCommitted,
} from '../../state/cluster-state.ts';
import { storeRecord } from '../../state/databases.ts';
import { mayRunOn } from '../../state/instance-queries.ts';
import { commitVersion } from '../../state/lineage.ts';
import { effectiveOverrides, mayTakeOver } from '../../state/overrides.ts';
import { retireKeysOnReplacement } from '../../state/retired-keys.ts';
import { usesWitness } from '../../state/witness-terms.ts';
import { isoTime } from '../../state/writer.ts';
import {
  type ApplyContext,
  type CommandContext,
  type CommandMessage,
  type CommandOf,
  type Environment,
  refuseCommand,
} from '../context.ts';
import { featureLevelRefusal } from '../feature-level.ts';
import { applyToInstances, retryRetired } from '../instances/configuration-changes.ts';
import { migrationRefusal } from '../instances/migrations.ts';
import { endStoppedMonitors } from '../instances/observer-monitors.ts';
import { passOnRecords } from '../instances/retirement.ts';
import { unknownNode } from '../names.ts';
import { configureArbitration } from '../nodes/arbitration.ts';
import { giveUpLoneWrites } from '../nodes/returning-writers.ts';
import { inheritAccess } from '../nodes/unfencing.ts';
import { type DatabaseCommand, recordAfter } from './databases.ts';
import { lastNodeRefusal } from './last-node.ts';
import { localDataRefusal } from './local-data.ts';
import { locationsBeforeCommand } from './locations.ts';
import { dropUnconfiguredAttributes, updateDeviceRecords, updateNodeRecords } from './obsolete-records.ts';
import { configuredOverrides, lostClaimRefusal, type OverrideCommand, overridesAfter } from './overrides.ts';
import { type AccessCommand, accessAfter, accessAfterConfiguration } from './users.ts';

/** Returns the nodes that a `standby` or `unstandby` command names, or a refusal if one of them does not exist. */
export function namedNodes(
  configuration: ClusterConfiguration,
  nodes: readonly string[] | 'all',
): readonly string[] | Refusal {
  const known = configuration.nodes.map((node) => node.name as string);
  if (nodes === 'all') return known;
  const unknown = nodes.find((name) => !known.includes(name));
  if (unknown === undefined) return nodes;
  return unknownNode(unknown, known);
}

/** Proposes the next version of the versioned state, as `draftOf` derives it from the command, or refuses the command. */
export function applyChange<Command>(
  context: ApplyContext,
  message: CommandMessage<Command>,
  draftOf: (context: CommandContext, command: Command) => Draft | Refusal,
): void {
  const { configuration } = context;
  const { commandId, command, requester } = message;
  const refuse = (refusal: Refusal): void => refuseCommand(context, commandId, refusal);
  if (!configuration) return refuse(NOT_BOOTSTRAPPED);
  const refusal = commitRefusal(context);
  if (refusal && !may(context, 'fence')) return refuse(refusal);
  const draft = draftOf({ ...context, configuration, requester }, command);
  if (refusal && !endsMaintenance(context, configuration, draft)) return refuse(refusal);
  if ('code' in draft) return refuse(draft);
  // A proposal would outlive the fencing of that node. The node's own claim would then be committed after its death.
  const unwritable = context.state.nodes.find((node) => isMember(node) && node.diskError !== null);
  if (unwritable?.diskError)
    return refuse(refusalFor('change-not-written', { node: unwritable.name, reason: unwritable.diskError }));
  recordCredentialUse(context, message);
  propose(context, { ...draft, commandId, requester, fencesFirst: refusal !== null });
  if (refusal) announceFencing(context, draft, requester);
}

/**
 * Whether the change ends a state in which Nyx manages no resources, such as cluster-wide maintenance. Fencing is
 * suspended in that state, so rejecting the change because of an unfenced peer would deadlock. Instead the change is
 * proposed, the peer is fenced, and then the change is committed.
 */
function endsMaintenance(
  { state, environment }: ApplyContext,
  configuration: ClusterConfiguration,
  draft: Draft | Refusal,
): boolean {
  if ('code' in draft || configuration.observing || mayTakeOver(state, configuration)) return false;
  const reading = environment.readDocument(draft.document, phraseText('proposed-document'));
  return reading.ok && mayTakeOver(withCommitted(state, { overrides: draft.overrides }), reading.configuration);
}

function announceFencing({ state, writer }: ApplyContext, { summary }: Draft, requester: Requester): void {
  const node = state.nodes.find(({ condition }) => condition === 'lost')?.name ?? null;
  const parameters = { node, change: summary, requester };
  unsettle(state);
  writeTrigger(state, writer, { code: 'change-awaits-fencing', parameters, node, data: { ...requester } });
}

export const NOT_BOOTSTRAPPED: Refusal = refusalFor('cluster-not-created', {});

export type Draft = Pick<
  Proposal,
  | 'kind'
  | 'summary'
  | 'origin'
  | 'document'
  | 'documentDigest'
  | 'attributes'
  | 'overrides'
  | 'users'
  | 'grants'
  | 'database'
>;

/** The version on which the next proposal builds. */
const basisOf = (state: ClusterState) => state.proposals.at(-1) ?? state.committed;

/** The parts of a draft that changes nothing. */
function unchangedDraft(state: ClusterState): Omit<Draft, 'summary'> {
  const { document, documentDigest, attributes, overrides } = basisOf(state);
  return { kind: 'attributes', origin: null, document, documentDigest, attributes, overrides };
}

export function draftConfiguration(context: CommandContext, command: CommandOf<'configure'>): Draft | Refusal {
  const { state, configuration, environment } = context;
  const basis = basisOf(state);
  // A client that missed the reply sends the same document again. That cannot undo another change.
  const outdated = command.document === basis.document ? null : outdatedBaseRefusal(state, command.base);
  if (outdated) return outdated;
  const reading = environment.readDocument(command.document, command.origin);
  if (!reading.ok) return reading.refusal;
  const after = reading.configuration;
  const refusal =
    featureLevelRefusal(state, reading.featureLevel) ??
    (command.isHandover ? null : observingEditRefusal(readStored(environment, basis.document), after)) ??
    nodeIdRefusal(configuration, after) ??
    ringPortRefusal(configuration, reading) ??
    membersRefusal(context, after) ??
    lostClaimRefusal(after, basis.overrides) ??
    removalRefusal(context, after) ??
    migrationRefusal(state, configuration, after);
  if (refusal) return refusal;
  const attributes: AttributesByNode = {};
  for (const node of after.nodes) attributes[node.name] = basis.attributes[node.name] ?? { standby: false };
  const summary = configurationSummary(state, configuration, after, command.origin);
  const { document, digest: documentDigest } = reading;
  const overrides = configuredOverrides(after, basis.overrides);
  const access = accessAfterConfiguration(state, Object.keys(attributes), environment.digest);
  const { origin } = command;
  return { kind: 'configuration', summary, origin, document, documentDigest, attributes, overrides, ...access };
}

export function draftOverrides(context: CommandContext, command: OverrideCommand): Draft | Refusal {
  const { state, configuration, requester, writer } = context;
  const request = { ...requester, at: isoTime(writer.epochMs) };
  const { overrides } = basisOf(state);
  const held = overridesAfter(configuration, withCommitted(state, { overrides }), command, request);
  return 'code' in held ? held : { ...unchangedDraft(state), ...held };
}

/**
 * Proposes the new claims, and makes this history win when the old host returns. That host's history has its own claim, and
 * would promote the data that was given up. With more than two nodes, the majority already decides between histories.
 *
 * If both hosts have chosen, each while the other was off, only their wall clocks can tell which choice came last.
 */
export function applyLocalData(context: ApplyContext, message: CommandMessage<CommandOf<'use-local-data'>>): void {
  applyChange(context, message, draftLocalData);
  if (!isProposed(context, message) || !context.configuration) return;
  const { resources, confirm } = message.command;
  for (const { resource, name } of replicatedDisks(context.configuration))
    if (resources.includes(resource)) giveUpLoneWrites(context.state, name, confirm);
  noteDataChoice(context);
}

/** Makes a copy of a database the primary. As with DRBD, the history with the later choice wins. */
export function applyDatabasePromotion(
  context: ApplyContext,
  message: CommandMessage<CommandOf<'promote-database'>>,
): void {
  applyChange(context, message, draftDatabase);
  if (isProposed(context, message)) noteDataChoice(context);
}

export function draftDatabase(context: CommandContext, command: DatabaseCommand): Draft | Refusal {
  const after = recordAfter(context, context.sender, command);
  return 'code' in after ? after : { ...unchangedDraft(context.state), ...after };
}

function isProposed({ state }: ApplyContext, message: { readonly commandId: string }): boolean {
  return state.proposals.some(({ commandId }) => commandId === message.commandId);
}

function noteDataChoice(context: ApplyContext): void {
  if (!context.configuration?.quorum.twoNode) return;
  const { primary } = context.state;
  const lastDataChoiceMs = Math.max(primary.component.lastDataChoiceMs + 1, Math.floor(context.writer.epochMs));
  primary.component = { ...primary.component, lastDataChoiceMs };
}

/** The claims change hands in one step, so an old host that returns is never promoted before it has resynchronized. */
function draftLocalData(context: CommandContext, command: CommandOf<'use-local-data'>): Draft | Refusal {
  const { state, requester, writer, sender: node } = context;
  const basis = basisOf(state).overrides;
  const refusal = localDataRefusal({ ...context, state: withCommitted(state, { overrides: basis }) }, command);
  if (refusal) return refusal;
  const resources = [...new Set(command.resources)];
  const claim = { kind: 'promotion', node, ...requester, at: isoTime(writer.epochMs) } as const;
  const overrides = [
    ...basis.filter(({ kind, resource }) => kind !== 'promotion' || !resources.includes(resource ?? '')),
    ...resources.map((resource) => ({ ...claim, resource })),
  ];
  return {
    ...unchangedDraft(state),
    overrides,
    summary: { code: 'local-data-chosen', parameters: { resources, node } },
  };
}

export function draftAccess({ state }: CommandContext, command: AccessCommand): Draft | Refusal {
  const changed = accessAfter(state, command);
  return 'code' in changed ? changed : { ...unchangedDraft(state), ...changed };
}

export function draftStandby(context: CommandContext, command: CommandOf<'standby' | 'unstandby'>): Draft | Refusal {
  const { state, configuration } = context;
  const names = namedNodes(configuration, command.nodes);
  if ('code' in names) return names;
  const standby = command.type === 'standby';
  if (standby && !command.stopServices) {
    const last = lastNodeRefusal(context, configuration, names, 'standby');
    if (last) return last;
  }
  const attributes: AttributesByNode = { ...basisOf(state).attributes };
  const inStandby = names.filter((name) => attributes[name]?.standby);
  const { by, reason } = context.requester;
  const request = { by, reason, at: isoTime(context.writer.epochMs) };
  for (const name of names) attributes[name] = standby ? { standby, request } : { standby };
  // Unmanaged resources stay on a node in standby, because Nyx does not stop them.
  const unmanaged = () => primitivesActiveOn(activityOf(state, configuration, context.writer), names, 'unmanaged');
  const summary: CommandSummary = standby
    ? { code: 'standby-started', parameters: { nodes: names, unmanaged: unmanaged() } }
    : { code: 'standby-ended', parameters: { nodes: inStandby.length > 0 ? inStandby : names } };
  return { ...unchangedDraft(state), summary, attributes };
}

/** Refuses a document that is based on version `base` if it would undo later changes. Otherwise returns `null`. */
function outdatedBaseRefusal(
  { committed: { documentRevision }, proposals }: ClusterState,
  base: number | undefined,
): Refusal | null {
  if (base === undefined) return null;
  if (proposals.some(({ origin }) => origin !== null)) return refusalFor('change-in-progress', {});
  if (documentRevision === null || documentRevision.version <= base) return null;
  const { version, by, reason } = documentRevision;
  return refusalFor('change-overtaken', { base, version, by, reason });
}

/** Refuses a new ID for an existing node: the rings would reject that node while it runs, and then fence it. */
function nodeIdRefusal(before: ClusterConfiguration, after: ClusterConfiguration): Refusal | null {
  const [changed] = changedNodeIds(before, after);
  return changed ? refusalFor('node-id-changed', changed) : null;
}

/** Refuses a document that would move the ring to other ports only because it omits `ring-port`. */
function ringPortRefusal(
  before: ClusterConfiguration,
  after: { readonly configuration: ClusterConfiguration; readonly document: string },
): Refusal | null {
  const [from, to] = [before.ports.ring, after.configuration.ports.ring];
  return from === to || setsRingPort(after.document) ? null : refusalFor('ring-port-omitted', { from, to });
}

/**
 * Refuses an unsafe change to the node list, or returns `null`. A node can be removed only if it is absent and runs no
 * resources. The members, which have a quorum of the old list, must also have a quorum of the new list.
 */
function membersRefusal({ state, members }: ApplyContext, after: ClusterConfiguration): Refusal | null {
  const names = after.nodes.map((node) => node.name as string);
  for (const node of state.nodes) {
    if (names.includes(node.name) || node.condition === 'never-seen' || node.condition === 'fenced') continue;
    const running = mayRunOn(state, node.name);
    if (node.condition === 'left' && running.length === 0) continue;
    return refusalFor('node-in-use', { node: node.name, mayRun: running });
  }
  if (usesWitness(state) && members.length > 1 && !after.quorum.twoNode) return refusalFor('witness-in-use', {});
  const present = members.filter((name) => names.includes(name));
  if (wouldHaveQuorum(after, { voters: present })) return null;
  return refusalFor('no-majority-after-change', { present });
}

/** Summarizes a configuration change, including the steps for settings that each node reads from its own file. */
function configurationSummary(
  state: ClusterState,
  before: ClusterConfiguration,
  after: ClusterConfiguration,
  origin: string,
): CommandSummary {
  const { restart, allAtOnce, ring } = localDifferences(before, after);
  if (restart.length > 0) {
    const code =
      allAtOnce.length === 0 && !ring ? 'configuration-needs-rolling-restart' : 'configuration-needs-full-restart';
    return { code, parameters: { origin, settings: restart } };
  }
  return {
    code: keepsLinks(before, after, goneNames(state)) ? 'configuration-changed' : 'configuration-needs-reload',
    parameters: { origin },
  };
}

/** Applies the bootstrap message: proposes the sender's file as version 1, unless another bootstrap came first. */
export function applyBootstrap(context: ApplyContext, message: MessageOf<'bootstrap'>): void {
  const { state } = context;
  if (state.committed.version !== null || state.proposals.some((proposal) => proposal.kind === 'bootstrap')) return;
  const reading = context.environment.readDocument(message.document, phraseText('initial-document'));
  if (!reading.ok || featureLevelRefusal(state, reading.featureLevel) !== null) return;
  const attributes: AttributesByNode = {};
  for (const node of reading.configuration.nodes) attributes[node.name] = { standby: false };
  propose(context, {
    kind: 'bootstrap',
    summary: { code: 'cluster-created', parameters: { node: context.sender } },
    commandId: message.commandId,
    requester: { by: context.sender, reason: phraseText('cluster-creation') },
    origin: phraseText('initial-document'),
    document: message.document,
    documentDigest: message.documentDigest,
    attributes,
    overrides: [],
    fencesFirst: false,
    ...(message.witnessIdentity !== undefined && { witnessIdentity: message.witnessIdentity }),
  });
}

function propose(
  context: ApplyContext,
  draft: Draft & Pick<Proposal, 'commandId' | 'requester' | 'fencesFirst' | 'witnessIdentity'>,
): void {
  const { state, sender } = context;
  const changesAccess = draft.users !== undefined || draft.grants !== undefined;
  const proposal: Proposal = {
    ...draft,
    ...(changesAccess && recordChange(state, draft, sender)),
    author: sender,
    at: isoTime(context.writer.epochMs),
    ring: context.ring,
    revision: state.revision,
    durableOn: [],
  };
  state.proposals.push(proposal);
  context.consequences.push({ type: 'write', commandId: proposal.commandId });
}

/** The voters of each proposed configuration in which a primary partition needs a majority too. */
export function proposedVoters(
  { proposals }: ClusterState,
  current: ClusterConfiguration,
  environment: Environment,
): Summary['proposedNodes'] {
  return proposals.flatMap(({ document }) => {
    const reading = environment.readDocument(document, phraseText('proposed-document'));
    // Between two `two-node` configurations, fencing decides which node continues.
    if (!reading.ok || (current.quorum.twoNode && reading.configuration.quorum.twoNode)) return [];
    return [votersOf(reading.configuration)];
  });
}

export function applyDurable(context: ApplyContext, message: MessageOf<'durable'>): void {
  const proposal = context.state.proposals.find((candidate) => candidate.commandId === message.commandId);
  if (!proposal) return noteWritten(context, message.commandId, true);
  if (proposal.durableOn.includes(context.sender)) return;
  proposal.durableOn.push(context.sender);
  decideProposals(context);
}

/** A request takes effect on delivery, so a member that cannot write it cannot reject it (decision 0025). */
const noteWritten = (context: ApplyContext, commandId: string, isDurable: boolean): void => {
  context.consequences.push({ type: 'written', commandId, node: context.sender, isDurable });
};

export function applyNotDurable(context: ApplyContext, message: MessageOf<'not-durable'>): void {
  const { state } = context;
  const proposal = state.proposals.find((candidate) => candidate.commandId === message.commandId);
  if (!proposal) return noteWritten(context, message.commandId, false);
  abandonProposal(context, proposal, notDurable(context, message.reason));
}

const notDurable = ({ sender }: ApplyContext, reason: string): Refusal =>
  refusalFor('change-not-written', { node: sender, reason });

export function applySecretUnreadable(context: ApplyContext, message: MessageOf<'secret-unreadable'>): void {
  const proposal = context.state.proposals.find((candidate) => candidate.commandId === message.commandId);
  if (proposal)
    abandonProposal(context, proposal, refusalFor('secret-unreadable', { ...message, node: context.sender }));
}

/**
 * Abandons a proposal and all later ones, which build on it. Some disks may already have them, so the refusal is sent
 * only after the members have written the state without them.
 */
function abandonProposal(context: ApplyContext, proposal: Proposal, refusal: Refusal): void {
  const { proposals } = context.state;
  for (const { commandId } of proposals.splice(proposals.indexOf(proposal))) {
    context.consequences.push({ type: 'refused', commandId, refusal, answer: 'written' }, { type: 'write', commandId });
  }
}

/**
 * Records that the sender has written the state at `revision`, including all proposals up to then. If the write failed,
 * the pending proposals are abandoned, but the sender remains a member.
 */
export function noteStateWritten(context: ApplyContext, revision: number, diskError: string | null): void {
  const { sender: node, state } = context;
  const [first] = state.proposals;
  if (diskError !== null && first) abandonProposal(context, first, notDurable(context, diskError));
  if (diskError === null) noteStoredVersion(state, [node]);
  for (const proposal of state.proposals) {
    if (proposal.revision <= revision && !proposal.durableOn.includes(node)) proposal.durableOn.push(node);
  }
  context.consequences.push({ type: 'state-written', node, revision, isDurable: diskError === null });
}

/**
 * Commits, in order, the proposals that every present member has on disk. This includes members that are still catching
 * up, because without them the disks might not form a majority.
 *
 * Each disk must also have the record of this primary partition, since a report may be about an earlier write. Such a
 * disk still names the previous members, and after a power loss the proposal is dropped if one of them lacks it.
 */
export function decideProposals(context: ApplyContext): void {
  const { state } = context;
  if (!may(context, 'commit')) return;
  const present = state.nodes.filter(isMember).map((node) => node.name);
  if (!present.every((name) => state.primary.recordedOn.includes(name))) return;
  for (;;) {
    const proposal = state.proposals[0];
    if (!proposal || !present.every((name) => proposal.durableOn.includes(name))) return;
    state.proposals.shift();
    commit(context, proposal);
  }
}

/** Commits all pending proposals in order. For proposals that may have been acknowledged and so cannot be refused. */
export function commitProposals(context: ApplyContext): void {
  // A commit can rename the overrides of the later proposals, so those stay in the state until their turn.
  for (let next = context.state.proposals.shift(); next; next = context.state.proposals.shift()) commit(context, next);
}

/**
 * Accepts a user's change of their own credentials, without an event or a new plan. Every viewer can request such
 * changes, and could otherwise displace the whole event log.
 */
function acceptSelfService({ consequences }: ApplyContext, { commandId, summary }: Proposal, version: number): void {
  const acceptance = { seq: 0, version, summary };
  consequences.push(
    { type: 'configuration-changed' },
    { type: 'accepted', commandId, acceptance, priorLocations: null, answer: 'now' },
  );
}

function commit(context: ApplyContext, proposal: Proposal): void {
  const { state } = context;
  const priorLocations = locationsBeforeCommand(context);
  const held = context.configuration ? effectiveOverrides(state, context.configuration) : state.committed.overrides;
  const { document } = state.committed;
  retireKeysOnReplacement(state, proposal);
  const version = commitVersion(state, proposal, context.environment.digest);
  if (proposal.database) storeRecord(state, proposal.database);
  noteStoredVersion(state, proposal.durableOn);
  trimLineage(state);
  if (proposal.requester.isSelfService) return acceptSelfService(context, proposal, version.sequence);
  if (proposal.kind === 'configuration') state.divergences = [];
  const before = context.configuration;
  if (proposal.kind === 'configuration') updateRemoval(context, document);
  const after = adoptConfiguration(context);
  updateNodeRecords(state, after);
  configureArbitration(context, after, proposal);
  if (before && proposal.kind === 'configuration') {
    passOnRecords(context, before, after);
    dropUnconfiguredAttributes(state, after);
    updateDeviceRecords(state, before, after);
  }
  if (before?.observing && !after.observing) {
    inheritAccess(context, after);
    endStoppedMonitors(context);
  }
  if (before) applyToInstances(state, before, after, held);
  unsettle(state);
  writeTrigger(state, context.writer, () => ({
    ...attributed(proposal.summary, { version: version.sequence, requester: proposal.requester }),
    data: { version: version.sequence, digest: version.digest, author: proposal.author, ...proposal.requester },
  }));
  const acceptance = { seq: replySeq(state), version: version.sequence, summary: proposal.summary };
  const { commandId } = proposal;
  context.consequences.push({ type: 'accepted', commandId, acceptance, priorLocations, answer: 'now' });
}

/** Puts the deferred part of the committed configuration into effect, as far as the retired resources have stopped. */
export function followRemoval(context: ApplyContext): void {
  const { state, configuration: before } = context;
  if (!before || state.removal === null || !updateRemoval(context, state.committed.document)) return;
  const after = adoptConfiguration(context);
  passOnRecords(context, before, after);
  dropUnconfiguredAttributes(state, after);
  applyToInstances(state, before, after, effectiveOverrides(state, before));
}

/** Returns whether the removal has changed. `document` was the committed one when the configuration was last adopted. */
function updateRemoval({ state, configuration, environment }: ApplyContext, document: string): boolean {
  const before = state.removal;
  const committed = readStored(environment, state.committed.document);
  const removal = configuration && removalTowards({ state, configuration }, document, committed);
  if (JSON.stringify(removal) === JSON.stringify(before)) return false;
  state.removal = removal;
  retryRetired(state, before);
  return true;
}

/**
 * Derives the effective configuration. It must not change the state: a member that has received a snapshot calls it
 * alone.
 */
export function adoptConfiguration(
  context: Pick<ApplyContext, 'state' | 'environment' | 'consequences' | 'configuration'>,
): ClusterConfiguration {
  const configuration = configurationOf(context.state, context.environment);
  context.configuration = configuration;
  context.consequences.push({ type: 'configuration-changed' });
  return configuration;
}

type Reader = Pick<Environment, 'readDocument'>;

/** Returns the effective configuration of a bootstrapped state. Throws if this release cannot read its documents. */
export const configurationOf = (state: ClusterState, reader: Reader): ClusterConfiguration =>
  effectiveConfiguration(state, (document) => readStored(reader, document));

function readStored(reader: Reader, document: string): ClusterConfiguration {
  const reading = reader.readDocument(document, phraseText('current-document'));
  if (!reading.ok) throw new Error(`this release cannot read the current configuration: ${reading.refusal.message}`);
  return reading.configuration;
}

/** A node's own head differs from its `storedVersion` by the proposals that were pending when it left. */
const PENDING_MARGIN = 16;

/** Records that these nodes have the current version on disk. A node without such a record starts with this version too. */
function noteStoredVersion(state: ClusterState, names: readonly string[]): void {
  for (const node of state.nodes) {
    if (node.storedVersion === undefined || names.includes(node.name)) node.storedVersion = versionOf(state);
  }
}

/** Drops old versions, except those that prove that a returning node is only behind. */
function trimLineage(state: ClusterState): void {
  const stored = state.nodes.flatMap((node) => node.storedVersion ?? []);
  state.committed.lineage = state.committed.lineage.filter(
    ({ sequence }, index, all) =>
      index >= all.length - LINEAGE_MAX || stored.some((version) => Math.abs(version - sequence) <= PENDING_MARGIN),
  );
}

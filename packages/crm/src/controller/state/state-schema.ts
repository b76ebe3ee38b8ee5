/**
 * The schema of the replicated state, which validates snapshots and the stored state.
 *
 * To add or change a field of `ClusterState`, change it here too. The compiler names each field that differs.
 */

import { type Static, type TSchema, Type } from 'typebox';
import { JournalKind } from '../../contract/journal.ts';
import { Override } from '../../contract/overrides.ts';
import { UserCredentials } from '../../contract/users.ts';
import { Described } from '../agent-messages.ts';
import { INSTANCE_STATES } from '../instances/instance-machine.ts';
import { Nullable, OneOf } from '../message-parts.ts';
import { Dispatch, MESSAGE_SCHEMAS, Observed, Summary } from '../messages.ts';
import { ACCESS_PHASES } from '../nodes/access-region.ts';
import { FENCING_PHASES } from '../nodes/fencing-region.ts';
import { NODE_CONDITIONS } from '../nodes/node-machine.ts';
import type { CommandSummary } from '../reporting/command-events.ts';
import { Phrase } from '../reporting/phrases.ts';
import { RecordedGap } from '../reporting/service-events.ts';
import type { ClusterState } from './cluster-state.ts';

const { Array: List, Object: Fields, Optional } = Type;
const [Text, Num, Flag] = [Type.String(), Type.Number(), Type.Boolean()];
const [TextOrNull, NumOrNull, TextList] = [Nullable(Text), Nullable(Num), List(Text)];
const Table = <Value extends TSchema>(value: Value) => Type.Record(Type.String(), value);

const DOCUMENT_REVISION = { version: Num, at: Text, by: Text, reason: Text, origin: Text };
const OPERATION = Dispatch.properties.operations.items.properties;
const NodeAttributes = Table(Fields({ standby: Flag }));

/** Codes and parameters are not checked against the catalog, because a newer release may have written them. */
const EVENT = { code: Text, parameters: Table(Type.Unknown()) };

const Proposal = Fields({
  commandId: Text,
  author: Text,
  requester: Fields({ by: Text, reason: Text }),
  at: Text,
  ring: Text,
  kind: OneOf('bootstrap', 'configuration', 'attributes'),
  summary: Type.Unsafe<CommandSummary>(Fields(EVENT)),
  origin: TextOrNull,
  document: Text,
  documentDigest: Text,
  attributes: NodeAttributes,
  overrides: List(Override),
  users: Optional(List(UserCredentials)),
  fencesFirst: Flag,
  revision: Num,
  durableOn: TextList,
});

const AgentAttribute = Fields({
  scope: MESSAGE_SCHEMAS.attributes.properties.changes.items.properties.scope,
  owner: Text,
  name: Text,
  value: TextOrNull,
  planned: TextOrNull,
  delayMs: Num,
});

const OperationRecord = Fields({
  id: Text,
  operation: Text,
  intervalMs: Num,
  callId: Num,
  status: OneOf(
    ...(['pending', 'done', 'cancelled', 'timed-out', 'not-supported', 'error', 'hard-error', 'fatal-error'] as const),
    ...(['not-installed', 'not-connected', 'invalid'] as const),
  ),
  exitCode: Num,
  expectedExitCode: Num,
  exitReason: Optional(Text),
  lastChangeMs: Optional(Num),
  lastRunMs: Optional(Num),
  digests: Optional(
    Fields({
      all: Optional(Text),
      restart: Optional(Text),
      restartParameters: Optional(TextList),
      secure: Optional(Text),
      secureParameters: Optional(TextList),
    }),
  ),
  migrateSource: Optional(Text),
  migrateTarget: Optional(Text),
  transition: Optional(Fields({ uuid: Text, transition: Num, action: Num })),
});

const Ownership = OneOf('none', 'active', 'released');

const StartedWith = Nullable(
  Fields({
    agent: Text,
    parameters: Table(Text),
    secrets: Table(Text),
    meta: Table(Text),
    digest: TextOrNull,
    clone: OPERATION.clone,
    isAssumed: Flag,
    removal: Nullable(Fields({ stopTimeoutMs: NumOrNull, stopsAfter: TextList })),
  }),
);

const OperationInFlight = Fields({ ...OPERATION, startedSeq: Num });

const Instance = Fields({
  resource: Text,
  node: Text,
  state: OneOf(...INSTANCE_STATES),
  isConfirmedUnpromoted: Flag,
  startedWith: StartedWith,
  pending: List(OperationInFlight),
  history: List(OperationRecord),
  failures: List(Fields({ latest: OperationRecord, count: Num, predatesProbe: Flag })),
  launchFailure: Nullable(Fields({ reason: Text, probe: Nullable(OperationInFlight) })),
  beforeOperation: Nullable(
    Fields({ state: OneOf(...INSTANCE_STATES), isConfirmedUnpromoted: Flag, startedWith: StartedWith }),
  ),
  ownership: Fields({ start: Ownership, promote: Ownership }),
  needsStopNotification: Flag,
  detection: TextOrNull,
  implementation: TextOrNull,
});

const FencingOperation = Fields({
  target: Text,
  incarnation: NumOrNull,
  id: Num,
  steps: Num,
  phase: OneOf(...FENCING_PHASES),
  switchesPower: Flag,
  lateResponseMs: Num,
  unsettled: Nullable(Fields({ action: OneOf('off', 'on'), device: TextOrNull, hasAgentEnded: Flag, revision: Num })),
  attempt: Num,
  device: TextOrNull,
  agent: TextOrNull,
  action: Text,
  by: TextOrNull,
  reason: Phrase,
  causeSeq: NumOrNull,
  sinceMs: Num,
  delayMs: Num,
  lastError: Nullable(Phrase),
  startedSeq: NumOrNull,
});

const AccessRecord = Fields({
  incarnation: NumOrNull,
  phase: OneOf(...ACCESS_PHASES),
  attempt: Num,
  definition: TextOrNull,
  unfencedMs: NumOrNull,
  failure: TextOrNull,
});

const NodeRecord = Fields({
  name: Text,
  id: Num,
  condition: OneOf(...NODE_CONDITIONS),
  incarnation: NumOrNull,
  memberSince: Num,
  conditionSeq: NumOrNull,
  diskError: TextOrNull,
  networkFailure: Nullable(Fields({ reason: Text, sinceMs: Num })),
  alertError: TextOrNull,
  ringVotes: NumOrNull,
  replicas: List(Observed.properties.copies.items),
  file: Nullable(Fields({ path: Text, digest: Text })),
  boot: TextOrNull,
  featureLevel: NumOrNull,
  isOnRecord: Flag,
  hasMissedDeadline: Flag,
  fencing: Nullable(FencingOperation),
  fenceRequests: List(Fields({ seq: Num, reason: Phrase, isFailoverTest: Flag })),
  access: AccessRecord,
  lastFenced: Nullable(Fields({ incarnation: NumOrNull, device: TextOrNull })),
  lateFencingMs: Num,
  probation: Optional(Fields({ joinedMs: NumOrNull, failedStops: TextList })),
  backByMs: Num,
  uncertain: Flag,
  heldAtLoss: Fields({ selfHeld: Num, peerHeld: Num }),
});

const DeviceRecord = Fields({
  state: OneOf('unknown', 'working', 'failing'),
  failure: Nullable(Phrase),
  offDurationsMs: List(Num),
  checkDurationsMs: Optional(List(Num)),
  distrustReason: Nullable(Phrase),
  misreportedNodes: Optional(TextList),
  failedTestFor: Optional(TextList),
  failsDespiteChecks: Optional(Flag),
});

const ENTRY = {
  seq: Num,
  at: Text,
  by: Text,
  kind: JournalKind,
  node: TextOrNull,
  resource: TextOrNull,
  cause: NumOrNull,
  data: Table(Type.Union([Text, Num, Flag, Type.Null()])),
};
const JournalEntry = Type.Union([Fields({ ...ENTRY, ...EVENT }), Fields({ ...ENTRY, message: Text })]);

const Schema = Fields({
  revision: Num,
  minorRevisions: Fields({ private: Num, transient: Num, alerts: Num }),
  committed: Fields({
    bootstrap: Summary.properties.bootstrap,
    version: Nullable(
      Fields({ sequence: Num, digest: Text, predecessor: Text, ring: Text, author: Text, by: Text, at: Text }),
    ),
    lineage: Summary.properties.lineage,
    document: Text,
    documentDigest: Text,
    documentRevision: Nullable(Fields(DOCUMENT_REVISION)),
    earlierRevisions: List(Fields({ ...DOCUMENT_REVISION, start: Num, end: Num, text: Text })),
    attributes: NodeAttributes,
    overrides: List(Override),
    users: List(UserCredentials),
  }),
  primary: Fields({
    component: Summary.properties.component,
    lastRevision: Num,
    recordedOn: TextList,
    survivorOnDisk: TextOrNull,
  }),
  transition: Fields({
    triggerSeq: NumOrNull,
    announcedTriggerSeq: NumOrNull,
    transitionSeq: NumOrNull,
    followUps: Dispatch.properties.followUps.anyOf[0],
    notifications: Dispatch.properties.notifications,
    moves: List(Fields({ resource: Text, to: TextOrNull, from: Text, seq: Num })),
    restarts: List(Fields({ resource: Text, top: Text, from: TextOrNull, seq: Num })),
    ranBefore: TextList,
  }),
  alerting: Fields({
    incidents: List(
      Fields({ ...MESSAGE_SCHEMAS.incidents.properties.incidents.items.properties, isAlertedOutsidePrimary: Flag }),
    ),
    takeoverGaps: Nullable(List(RecordedGap)),
    pendingAlerts: List(Fields({ alert: Text, seq: Num, atMs: Num })),
    alertedSeq: Num,
  }),
  agentAttributes: List(AgentAttribute),
  proposals: List(Proposal),
  divergences: List(Fields({ node: Text, versions: Phrase, file: Text, seq: Num })),
  nodes: List(NodeRecord),
  formerNodes: List(Fields({ name: Text, id: Num, isFabricFenced: Flag })),
  instances: List(Instance),
  callId: Num,
  abortedAt: Num,
  lastNode: Table(Text),
  lastPromoted: Table(Text),
  devices: Table(DeviceRecord),
  agents: Described.properties.agents,
  settled: Flag,
  blocked: List(Fields({ resource: Text, why: Phrase })),
  lastFailoverTest: Nullable(
    Fields({ node: Text, at: Text, awayMs: NumOrNull, isBack: Flag, failure: Optional(Phrase) }),
  ),
  dc: TextOrNull,
  journal: List(JournalEntry),
  lastSeq: Num,
});

/** `Value` without `readonly`, and with optional keys made required, so that one missing on either side is noticed. */
type Plain<Value> = Value extends readonly (infer Item)[]
  ? Plain<Item>[]
  : Value extends object
    ? { -readonly [Key in keyof Value]-?: Plain<Value[Key]> | (undefined extends Value[Key] ? 'optional' : never) }
    : Value;

type DifferingKeys<Left, Right> =
  | Exclude<keyof Left, keyof Right>
  | {
      [Key in keyof Right]: Key extends keyof Left ? (Right[Key] extends Left[Key] ? never : Key) : never;
    }[keyof Right];

type Accepted = Plain<Static<typeof Schema>>;
type Differing = DifferingKeys<Accepted, Plain<ClusterState>> | DifferingKeys<Plain<ClusterState>, Accepted>;

/** Accepts exactly the values of the type `ClusterState`. Does not compile if the two differ. */
export const ClusterStateSchema: [Differing] extends [never]
  ? TSchema
  : { [Field in Differing as `${Field} differs from ClusterState`]: never } = Schema;

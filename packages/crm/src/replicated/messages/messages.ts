/**
 * The messages of the manager's process group. All replication uses these messages, which are delivered to all members
 * in one agreed order.
 *
 * `io/codec.ts` validates incoming messages against these schemas. A message that does not match is dropped and
 * reported, and never reaches the core.
 */

import type { OperationOptions } from '@nyx/config';
import { AgentImplementation, ClusterCommand, RemoteCredential, Requester } from '@nyx/contract';
import { type Static, Type } from 'typebox';
import { Phrase } from '../../reporting/phrases.ts';
import { ChangedAttributes, PlanAnnouncement } from '../../reporting/plan-events.ts';
import {
  Count,
  Epoch,
  Informational,
  Name,
  Nullable,
  OneOf,
  OpenChoice,
  ReadonlyFields,
  ReadonlyList,
  Text,
  Texts,
} from '../../schema-parts.ts';
import { AccessSummary, CredentialUses } from './access-summary.ts';
import { Described, LaunchCheck, PacemakerHandler, ReplicatedCopy, SecretUnreadable } from './agent-messages.ts';
import { AlertsDelivered, IncidentUpdate, ProbeDetails, Probed, Problems } from './alert-messages.ts';
import { DatabaseReport } from './database-messages.ts';
import {
  Contact,
  DeviceChecked,
  DeviceTested,
  Fencing,
  FitnessQuery,
  FitnessReply,
  HolderSeen,
  OrderTimesReport,
  OrderTimesSeen,
  PowerChecked,
} from './fencing-messages.ts';
import type { Moment } from './moment.ts';
import { FallbackUpdate, RetryUpdate } from './retry-messages.ts';
import { WitnessMessage } from './witness-messages.ts';

/**
 * A node that is not in the group, as the sender's ring sees it. `without-manager` means that the node is in the ring
 * but its manager is not in the group.
 */
const AbsentNode = Type.Object({
  name: Name,
  state: OneOf('never-seen', 'lost', 'fenced', 'left', 'without-manager'),
  incarnation: Nullable(Count),
});
export type AbsentNode = Static<typeof AbsentNode>;

/** One configuration version in the lineage. */
export const LineageEntry = ReadonlyFields({ sequence: Count, digest: Text });
export type LineageEntry = Static<typeof LineageEntry>;

/** The first version's digest and author. Two clusters that were created separately never merge. */
export const BootstrapRecord = ReadonlyFields({ digest: Text, author: Text, documentDigest: Text });

/**
 * Identifies a primary partition: the one set of members that may make decisions for the cluster at a time.
 * `compareComponents` in `agreement/primary-component.ts` defines the order of these records.
 */
export const ComponentRecord = ReadonlyFields({
  /**
   * When an operator last gave up the DRBD data of the absent peer, by the wall clock of the host that continued, or 0.
   * It rises with each choice, even if that clock was set back. Set only with two nodes.
   */
  lastDataChoiceMs: Count,
  /** How often an operator has forced the cluster to continue without nodes that may have a newer state. */
  recoveries: Count,
  /** The ring in which the partition formed. A node never joins a ring with a lower number than its previous one. */
  ringSeq: Count,
  /**
   * The number of the group change in that ring. The ring supplies it, because a disk may have missed some partitions.
   */
  change: Count,
  /** The latest majority partition known to this one: itself, unless an operator forced it. Always 0 with two nodes. */
  majority: ReadonlyFields({ ringSeq: Count, change: Count }),
  members: ReadonlyList(Name),
});
export type ComponentRecord = Static<typeof ComponentRecord>;

const Voters = Type.Array(Type.Object({ name: Name, id: Count, votes: Count }));

const InstanceLocations = Type.Array(Type.Object({ resource: Name, node: Name }));

/** Where the instances of a clone run and will run. Agents receive these lists with clone notifications. */
const InstanceLists = Type.Object({
  start: InstanceLocations,
  stop: InstanceLocations,
  promote: InstanceLocations,
  demote: InstanceLocations,
  active: InstanceLocations,
  promoted: InstanceLocations,
  unpromoted: InstanceLocations,
  inactive: Type.Array(Name),
  availableNodes: Type.Array(Name),
  allNodes: Type.Array(Name),
});
export type InstanceLists = Static<typeof InstanceLists>;

const NotifiedOperation = OneOf('start', 'stop', 'promote', 'demote');
export type NotifiedOperation = Static<typeof NotifiedOperation>;

/** An operation on a clone instance, with the lists that its notifications carry. */
export const NotifiedEvent = Type.Object({ operation: NotifiedOperation, lists: InstanceLists });

/** The post-notifications that one instance causes or has yet to get; see `rules/post-notifications.ts`. */
const OpenNotifications = Type.Object({
  resource: Name,
  node: Name,
  unannounced: Nullable(NotifiedEvent),
  due: Type.Array(NotifiedEvent),
});

/**
 * Describes a member and its replica. Every member sends one after each group change, and again when its reason to wait
 * changes.
 */
export const Summary = Type.Object({
  type: Type.Literal('summary'),
  epoch: Epoch,
  name: Name,
  incarnation: Count,
  /** The epoch from which this member has live state, or null if it has only the state on its disk. */
  cameFrom: Nullable(Type.String()),
  /** Present if it has the previous manager's state, and its peer cannot have continued alone since (`member/checkpoint`). */
  isResumed: Type.Optional(Type.Literal(true)),
  /** Present if an operator has forced its last primary partition to continue, and no member of that has left since. */
  isRecovered: Type.Optional(Type.Literal(true)),
  /** The last primary partition that its replica belonged to. */
  component: ComponentRecord,
  /** The node whose disk records it as the last survivor. It may continue alone when it returns. */
  survivorOnDisk: Nullable(Name),
  /** The number of messages applied to its replica. */
  revision: Count,
  /** The revision that it reached in its last primary partition. Later messages were applied outside one. */
  primaryRevision: Count,
  /** The number of its newest event log entry. */
  lastSeq: Count,
  /** The time of that entry, by its writer's clock. */
  lastEventAt: Nullable(Type.String()),
  /** The command ids of the uncommitted changes in its replica. */
  proposals: Type.Array(Name),
  bootstrap: Nullable(BootstrapRecord),
  lineage: Type.Array(LineageEntry),
  /** Its committed users and grants, if it ever had any. Its revocations apply even if its replica is replaced. */
  access: Type.Optional(AccessSummary),
  /** The same after its uncommitted changes, if one of them concerns users or grants. */
  proposedAccess: Type.Optional(AccessSummary),
  /** Absent if it has never noted a use. */
  credentialUses: Type.Optional(CredentialUses),
  /** The node's own configuration file. The digest covers the cluster-wide part. */
  file: Type.Object({ path: Type.String(), digest: Nullable(Type.String()), document: Nullable(Type.String()) }),
  /** The settings that must be equal on all nodes, by name. */
  shared: Texts,
  /** The nodes and votes of the current configuration, or of the node's own file before bootstrap. */
  nodes: Voters,
  /** The nodes and votes of uncommitted configurations; see `proposedVoters`. */
  proposedNodes: Type.Array(Voters),
  twoNode: Type.Boolean(),
  waitForAll: Type.Boolean(),
  /** Whether lost nodes are fenced before their resources are taken over. */
  fencing: Type.Boolean(),
  /** Milliseconds since the last response of each newly lost peer, by name. */
  silentMs: Type.Record(Type.String(), Type.Number()),
  absent: Type.Array(AbsentNode),
  /**
   * The subjects of incidents that were alerted outside the primary partition. Other members may not know of those
   * alerts.
   */
  alertedOutsidePrimary: Type.Array(Name),
  /** The open post-notifications that concern its node. Another partition may not know of them. */
  notifications: Type.Array(OpenNotifications),
  /** Identifies the current boot of its host. */
  boot: Type.String(),
  /** The installation that its replica records for it, or null if its disk is empty. */
  installation: Nullable(Type.String()),
  /** Nodes that may have run the cluster while its host was off, regardless of what its disk records. */
  unobservedPeers: Type.Array(Name),
  /** A peer that it lost may have fabric-fenced it and continued alone. */
  mayBeFabricFenced: Type.Boolean(),
  /** It is still listening for former nodes; see `member/former-nodes.ts`. */
  isListening: Type.Boolean(),
  /** Describes a peer that has its own quorum because only one of the two nodes lists the other. */
  nodeListConflict: Nullable(Phrase),
  /** The member's Nyx version, for the status. */
  nyxVersion: Type.String(),
  /** The highest feature level that the member supports. */
  featureLevel: Count,
  /** The feature level that a node needs in order to read the configuration in this member's replica. */
  requiredLevel: Count,
  /** The member cannot trust its replica: see `replicated/integrity.ts`. */
  hasFault: Type.Boolean(),
  /** Present if the arbitration terms name a witness; see `state/witness-terms.ts`. */
  witness: Type.Optional(Type.Object({ hasCastingVote: Type.Boolean() })),
  /** The DRBD resources on which it may have acknowledged writes alone, and the boot in which it last took part. */
  wroteAlone: Type.Optional(Type.Object({ volumes: Type.Array(Text), boot: Text })),
  /** The highest generation of the witness's record that its replica knows. */
  generation: Count,
});
export type Summary = Static<typeof Summary>;

/** One part of the state as it was at the sync point of `epoch`. */
export const Snapshot = Type.Object({
  type: Type.Literal('snapshot'),
  epoch: Epoch,
  part: Count,
  parts: Type.Integer({ minimum: 1, maximum: 4096 }),
  text: Type.String(),
});
export type Snapshot = Static<typeof Snapshot>;

const STATE_WRITE = { epoch: Epoch, revision: Count, diskError: Nullable(Type.String()) };

/**
 * The sender has written the record of this epoch's primary partition to disk, with the state as of `revision`. If the
 * write failed, `diskError` is the error.
 */
export const Recorded = Type.Object({ type: Type.Literal('recorded'), ...STATE_WRITE });

/**
 * Ends the wait for absent nodes. The members continue from their disks, either because the sender is the last survivor
 * or because an operator has confirmed that the other nodes are off.
 */
export const ContinueMessage = Type.Object({
  type: Type.Literal('continue'),
  epoch: Epoch,
  /** The operator's `recover` command, or null for the last survivor. */
  recovery: Nullable(Type.Object({ commandId: Name })),
});

/** Sent by the DC when a node has not joined or returned in time. The node counts as lost from now on. */
export const Overdue = Type.Object({
  type: Type.Literal('overdue'),
  epoch: Epoch,
  node: Name,
  incarnation: Nullable(Count),
  waitedMs: Count,
});

/** A command that was submitted to a member. */
const Command = Type.Object({
  type: Type.Literal('command'),
  commandId: Name,
  command: ClusterCommand,
  requester: Requester,
  credential: Type.Optional(RemoteCredential),
  /** The offset of the configured `time-zone` according to the sender. Absent if there is none. */
  utcOffsetMs: Type.Optional(Type.Integer({ minimum: -86_400_000, maximum: 86_400_000 })),
});

/** Proposes the first configuration version of a new cluster. */
export const BootstrapMessage = Type.Object({
  type: Type.Literal('bootstrap'),
  commandId: Name,
  document: Type.String(),
  documentDigest: Type.String(),
  /** The identity at the witness of the cluster whose backup is restored. */
  witnessIdentity: Type.Optional(Type.String()),
});

/** The sender has the proposal on disk. */
export const Durable = Type.Object({ type: Type.Literal('durable'), commandId: Name });
/** The sender could not write the proposal to disk. */
export const NotDurable = Type.Object({ type: Type.Literal('not-durable'), commandId: Name, reason: Type.String() });

/** The progress of a clone's notifications; see `dc/planning/notifications.ts`. */
export const NotificationProgress = Type.Object({
  clone: Name,
  /**
   * The transition's `triggers` when the lists were built. They are rebuilt after a new trigger. `null` if the role of an
   * instance was not known then, so that they serve only one round.
   */
  triggers: Nullable(Count),
  lists: InstanceLists,
  round: Nullable(
    Type.Object({
      operation: NotifiedOperation,
      /** The `pre` notifications, the operation itself, or the `post` notifications. */
      phase: OneOf('before', 'meanwhile', 'after'),
      /** The instances on which the operation runs, named as in the replicated state. */
      instances: InstanceLocations,
    }),
  ),
});
export type NotificationProgress = Static<typeof NotificationProgress>;

/** The clone settings that are passed to an instance's agent. */
export const CloneFacts = Type.Object({
  instance: Count,
  max: Count,
  nodeMax: Count,
  globallyUnique: Type.Boolean(),
  notify: Type.Boolean(),
  promotable: Type.Boolean(),
  promotedMax: Count,
  promotedNodeMax: Count,
});
export type CloneFacts = Static<typeof CloneFacts>;

export const Operation = Type.Object({
  operationId: Name,
  kind: OneOf('probe', 'start', 'stop', 'monitor', 'promote', 'demote', 'notify', 'migrateTo', 'migrateFrom'),
  resource: Name,
  node: Name,
  agent: Name,
  operation: Name,
  intervalMs: Count,
  timeoutMs: Count,
  expectedExitCode: Count,
  parameters: Texts,
  secrets: Texts,
  meta: Texts,
  checkLevel: Nullable(Count),
  /** Present only if the configuration sets them. */
  options: Type.Optional(
    Type.Partial(
      Type.Object({ parameters: Texts, startDelayMs: Count, intervalOriginMs: Count } satisfies Record<
        keyof OperationOptions,
        unknown
      >),
    ),
  ),
  digest: Nullable(Type.String()),
  /** True for a probe that uses the resource's start parameters, because the configuration has changed since. */
  asStarted: Type.Boolean(),
  /** The source and target of a live migration, or null for other operations. */
  migration: Nullable(Type.Object({ source: Name, target: Name })),
  /** Null unless the resource is a clone. */
  clone: Nullable(CloneFacts),
  /** Null unless the clone uses notifications. `event` is the subject of a `notify` operation. */
  notify: Nullable(
    Type.Object({
      lists: InstanceLists,
      event: Nullable(Type.Object({ type: OneOf('pre', 'post'), operation: NotifiedOperation })),
    }),
  ),
});

/**
 * The sender has the state as of `revision`, and runs no agent of a previous manager but those of `operations`. In the
 * primary partition the state is also on its disk, unless `diskError` reports a write error.
 */
export const CaughtUp = Type.Object({
  type: Type.Literal('caught-up'),
  ...STATE_WRITE,
  /** The sender is shutting down, so no plan may see it as an ordinary member. */
  isLeaving: Type.Optional(Type.Literal(true)),
  /** The sender's operations whose results this state may lack. See `member/open-operations.ts`. */
  operations: Type.Array(Operation),
});

/** The DC's next actions. Ignored unless `epoch` is the current epoch and the sender is the DC. */
export const Dispatch = Type.Object({
  type: Type.Literal('dispatch'),
  epoch: Epoch,
  /** The changes of the plan, if they have not been logged yet. */
  announce: Nullable(PlanAnnouncement),
  /** The attribute changes that caused the plan, if any. */
  because: Nullable(ChangedAttributes),
  operations: Type.Array(Operation),
  cancels: Type.Array(Type.Object({ resource: Name, node: Name, operation: Name, intervalMs: Count })),
  clearFailCounts: InstanceLocations,
  /** The instances whose state becomes `unknown`. */
  reprobes: InstanceLocations,
  /** The nodes that may complete their graceful shutdown now. */
  shutdowns: Type.Array(Name),
  /** The new progress of clone notifications. */
  notifications: Type.Array(NotificationProgress),
});
export type Dispatch = Static<typeof Dispatch>;
export type DispatchedOperation = Dispatch['operations'][number];

/** How an agent ended, and how its node runs and watches the resource. */
const ENDING = {
  status: OneOf('done', 'timed-out', 'cancelled', 'not-installed', 'not-launched', 'error'),
  exitCode: Count,
  exitReason: Type.String(),
  durationMs: Type.Number({ minimum: 0 }),
  detection: Nullable(Type.String()),
  implementation: Type.Optional(AgentImplementation),
};

/** The result of an operation. Sent by the node that ran it, or by the DC if that node never responded. */
export const Result = Type.Object({
  type: Type.Literal('result'),
  operationId: Name,
  ...ENDING,
  /** The resource and target of a live migration. The state may have dropped them since the migration began. */
  sent: Type.Optional(Type.Object({ resource: Name, target: Name })),
  /** The operation began before its node last caught up. */
  isResumed: Type.Optional(Type.Literal(true)),
});
export type Result = Static<typeof Result>;

/** A recurring operation's result. */
export const Report = Type.Object({
  type: Type.Literal('report'),
  operationId: Name,
  resource: Name,
  operation: Name,
  intervalMs: Count,
  expectedExitCode: Count,
  ...ENDING,
  trigger: OneOf('interval', 'kernel event'),
  /** A package upgrade has left the resource stopped. */
  isPackageStop: Type.Optional(Type.Literal(true)),
  digest: Nullable(Type.String()),
});
export type Report = Static<typeof Report>;

/** A step of a node's unfencing. The DC sends `started`. The node runs the agents and sends the result. */
export const Unfencing = Type.Object({
  type: Type.Literal('unfencing'),
  epoch: Epoch,
  step: OneOf('started', 'succeeded', 'failed'),
  node: Name,
  incarnation: Nullable(Count),
  attempt: Count,
  /** The definition of the devices when the unfencing began. */
  definition: Type.String(),
  reason: Type.String(),
  /** How long the agents ran. */
  durationMs: Type.Number({ minimum: 0 }),
});
export type Unfencing = Static<typeof Unfencing>;

/** The sender's observations of its ring and its own node. An optional field is absent if it has not changed. */
export const Observed = Type.Object({
  type: Type.Literal('observed'),
  quorum: Nullable(Type.Object({ quorate: Type.Boolean(), reason: Type.String() })),
  links: Type.Array(
    Type.Object({
      peer: Name,
      link: Count,
      up: Type.Boolean(),
      localAddress: Type.String(),
      peerAddress: Type.String(),
      /** For how long a link that is down has had no reply. From feature level 2. */
      silentMs: Type.Optional(Type.Number()),
    }),
  ),
  absent: Type.Array(AbsentNode),
  silentMs: Type.Record(Type.String(), Type.Number()),
  /** Why the sender cannot write its state, or null if it can again. */
  disk: Type.Optional(Nullable(Type.String())),
  /** Why the sender cannot launch agents, or null if it can again. */
  launchError: Type.Optional(Nullable(Type.String())),
  /** Why the sender is about to exit without a graceful shutdown. */
  uncleanExit: Type.Optional(Type.String()),
  /** The sender has just recovered from a stall or from being unfit, which lasted at most this long. */
  recoveredAfterMs: Type.Optional(Count),
  /** All resources that the sender cannot monitor, and whose processes have exited. */
  exitedResources: Type.Optional(Type.Array(Name)),
  /** The sender's local network failure, or null if the failure has ended. */
  networkFailure: Type.Optional(Nullable(Type.String())),
  /** The digests of the keys in the sender's key file, and of those that its restore or join has retired. */
  keys: Type.Optional(Type.Array(Name)),
  retiredKeys: Type.Optional(Type.Array(Name)),
  /** The state of the sender's replicated disks. */
  copies: Type.Optional(Type.Array(ReplicatedCopy)),
  pacemakerHandlers: Type.Optional(Type.Array(PacemakerHandler)),
  /** The state of the sender's copy of one database. From feature level 2. */
  database: Type.Optional(DatabaseReport),
  /** The votes that the sender's ring expects, or null if the configuration has at least as many. */
  ringVotes: Type.Optional(Nullable(Count)),
  /** The current digest of the sender's own configuration file. */
  fileDigest: Type.Optional(Type.String()),
});
export type Observed = Static<typeof Observed>;

/** A resource that should run but does not. */
export const BlockedResource = Informational(
  ReadonlyFields({
    resource: Name,
    why: Phrase,
    /** Present if it waits for a lost node, with the event that will end the wait. */
    awaits: Type.Optional(ReadonlyFields({ node: Name, event: OpenChoice<'fencing' | 'watchdog' | 'witness'>() })),
  }),
);
export type BlockedResource = Static<typeof BlockedResource>;

/** The primaries that the DC's plan demotes or stops, in place of the previous list. */
const EndingPrimaries = Type.Object({
  type: Type.Literal('ending-primaries'),
  epoch: Epoch,
  version: Count,
  instances: InstanceLocations,
});

/** The DC has no work left, apart from the blocked resources. */
const Settled = Type.Object({
  type: Type.Literal('settled'),
  epoch: Epoch,
  revision: Count,
  blocked: Type.Array(BlockedResource),
});

/** One attribute that an agent writes, or deletes where the value is null; see `state/agent-attributes.ts`. */
export const AttributeChange = Type.Object({
  scope: OneOf('permanent', 'transient', 'private', 'capacity', 'utilization', 'ban', 'cluster'),
  owner: Name,
  name: Name,
  value: Nullable(Type.String()),
  /** Null keeps the attribute's current delay. */
  delayMs: Nullable(Count),
});
export type AttributeChange = Static<typeof AttributeChange>;

/** Attribute writes from the sender's node. */
const Attributes = Type.Object({
  type: Type.Literal('attributes'),
  /** The sender's id for this write, or null if no agent waits for an acknowledgment. */
  writeId: Nullable(Name),
  changes: Type.Array(AttributeChange, { minItems: 1 }),
});

/** A running operation of the resource is about to change the attributes. Without attributes, that operation has ended. */
const Writing = Type.Object({
  type: Type.Literal('writing'),
  resource: Name,
  timeoutMs: Count,
  attributes: Type.Array(
    Type.Object({ scope: AttributeChange.properties.scope, name: AttributeChange.properties.name }),
  ),
});

/** Sent by the DC when an attribute's dampening delay has expired. Plans use its new values from now on. */
const Dampened = Type.Object({ type: Type.Literal('dampened'), epoch: Epoch, name: Name });

/** The sender has saved a diverged configuration history to a file. */
export const Diverged = Type.Object({ type: Type.Literal('diverged'), versions: Phrase, file: Type.String() });

/** The digests of the DC's safety data and of its reporting part, after `position` messages of the epoch. */
const DigestMessage = Type.Object({
  type: Type.Literal('digest'),
  epoch: Epoch,
  position: Count,
  digest: Type.String(),
  reportingDigest: Type.String(),
});

/** The sender's reporting part differs from the DC's, and has used the event numbers up to `lastSeq`. */
const ReportingDiffers = Type.Object({ type: Type.Literal('reporting-differs'), epoch: Epoch, lastSeq: Count });

/** One piece of the DC's reporting part, as it was after `position` messages of the epoch. */
const ReportingCopy = Type.Object({ ...Snapshot.properties, type: Type.Literal('reporting-copy'), position: Count });

/** The sender cannot trust its replica. Sent once in each epoch. */
const FaultMessage = Type.Object({
  type: Type.Literal('fault'),
  epoch: Epoch,
  reason: Type.String(),
  stack: Type.String(),
});

/** An operator asks all members with a fault to restart their managers. */
const ResyncMessage = Type.Object({ type: Type.Literal('resync') });

export const MESSAGE_SCHEMAS = {
  summary: Summary,
  snapshot: Snapshot,
  'caught-up': CaughtUp,
  recorded: Recorded,
  continue: ContinueMessage,
  digest: DigestMessage,
  'reporting-differs': ReportingDiffers,
  'reporting-copy': ReportingCopy,
  fault: FaultMessage,
  resync: ResyncMessage,
  overdue: Overdue,
  retry: RetryUpdate,
  fallback: FallbackUpdate,
  'ending-primaries': EndingPrimaries,
  command: Command,
  bootstrap: BootstrapMessage,
  durable: Durable,
  'not-durable': NotDurable,
  'secret-unreadable': SecretUnreadable,
  dispatch: Dispatch,
  result: Result,
  report: Report,
  'launch-check': LaunchCheck,
  fencing: Fencing,
  'holder-seen': HolderSeen,
  contact: Contact,
  'fitness-query': FitnessQuery,
  'fitness-reply': FitnessReply,
  witness: WitnessMessage,
  unfencing: Unfencing,
  'device-checked': DeviceChecked,
  'device-tested': DeviceTested,
  'power-checked': PowerChecked,
  'order-times': OrderTimesReport,
  'order-times-seen': OrderTimesSeen,
  observed: Observed,
  described: Described,
  settled: Settled,
  diverged: Diverged,
  attributes: Attributes,
  dampened: Dampened,
  incidents: IncidentUpdate,
  'alerts-delivered': AlertsDelivered,
  probed: Probed,
  problems: Problems,
  'probe-details': ProbeDetails,
  writing: Writing,
} as const;

export type MessageType = keyof typeof MESSAGE_SCHEMAS;
export type MessageBody = { [Kind in MessageType]: Static<(typeof MESSAGE_SCHEMAS)[Kind]> }[MessageType];
export type MessageOf<Kind extends MessageType> = Extract<MessageBody, { readonly type: Kind }>;

const NOTES = ['holder-seen', 'contact', 'fitness-query', 'fitness-reply', 'reporting-copy', 'writing'] as const;

/** A message from member to member that no replica records. */
export type Note = MessageOf<(typeof NOTES)[number]>;

export const isNote = (body: MessageBody): body is Note => NOTES.some((type) => type === body.type);

/** The messages that a replica applies once the members have agreed. Three others form that agreement (`agreement/round.ts`). */
export type OrderedBody = Exclude<MessageBody, Note | MessageOf<'summary' | 'snapshot' | 'continue'>>;

/** Whether an attribute ends with its node's membership. Only that node knows its value. */
export const endsWithNode = ({ scope }: Pick<AttributeChange, 'scope'>): boolean =>
  scope === 'transient' || scope === 'private';

/**
 * How the ring delivers a message. It delivers a `safe` one only after every node of the ring has received it, or else in a
 * transitional configuration.
 */
export function deliveryOf(body: MessageBody): 'agreed' | 'safe' {
  const isLasting = body.type === 'attributes' && !body.changes.every(endsWithNode);
  return isLasting || body.type === 'contact' ? 'safe' : 'agreed';
}

/** A delivered message with its sender, and the time when it was sent. */
export interface Envelope<Body = MessageBody> extends Moment {
  readonly sender: { readonly node: number; readonly incarnation: number; readonly client: number };
  readonly body: Body;
}

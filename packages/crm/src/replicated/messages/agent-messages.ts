/** The messages in which a node reports on its resource agents and their secrets. `messages.ts` lists all messages. */

import { type Static, Type } from 'typebox';
import {
  Count,
  Flag,
  Name,
  Nullable,
  NumOrNull,
  ReadonlyFields,
  ReadonlyList,
  Table,
  Text,
  TextOrNull,
} from '../../schema-parts.ts';

/** The sender refuses the proposal, because it cannot read a secret that the resource needs there. */
export const SecretUnreadable = Type.Object({
  type: Type.Literal('secret-unreadable'),
  commandId: Name,
  resource: Name,
  secret: Name,
  reason: Type.String(),
});

/** After a launch failure, the sender can launch the resource's agent again, or `failure` is a new reason why it cannot. */
export const LaunchCheck = Type.Object({ type: Type.Literal('launch-check'), resource: Name, failure: TextOrNull });

/** One action from an agent's metadata. Durations are in milliseconds. */
const AdvertisedOperation = ReadonlyFields({
  name: Name,
  timeoutMs: Nullable(Count),
  intervalMs: Nullable(Count),
  /** `OCF_CHECK_LEVEL` of a monitor. */
  depth: Count,
  role: TextOrNull,
});
export type AdvertisedOperation = Static<typeof AdvertisedOperation>;

/** The timeouts and monitors that an agent's metadata recommends. */
const AgentRecommendations = ReadonlyFields({ agent: Name, operations: ReadonlyList(AdvertisedOperation) });
export type AgentRecommendations = Static<typeof AgentRecommendations>;

/** The metadata of agents on the sender's node. It is null for an agent that is missing or cannot be read. */
export const Described = Type.Object({
  type: Type.Literal('described'),
  agents: Table(Nullable(AgentRecommendations)),
});

/** The local state of a DRBD resource. The state names are DRBD's. */
export const ReplicatedCopy = ReadonlyFields({
  /** The DRBD resource name. */
  name: Text,
  /** The local disk state, such as `UpToDate`, `Inconsistent` (during a resync) or `Diskless`. */
  disk: Text,
  /** The best disk state among the peers, as this node sees it. Absent if that is unknown. */
  peerDisk: Type.Optional(Text),
  /** True if DRBD has the role Primary on this node. */
  primary: Type.Optional(Flag),
  /** The worst state among the peer connections. `Connected` if all are healthy. */
  connection: Text,
  /** The progress of a resync, or `null` if none is running. */
  donePercent: NumOrNull,
  /** True if the resync is paused. */
  paused: Type.Optional(Flag),
  /** True while DRBD compares the replicas (`drbdadm verify`). */
  verifying: Type.Optional(Flag),
  /** The amount of out-of-sync data known to this node. */
  differingKib: Type.Number({ minimum: 0 }),
  /** True if I/O is suspended because the peer was lost and this node has not yet claimed the up-to-date data. */
  frozen: Type.Optional(Flag),
});
export type ReplicatedCopy = Static<typeof ReplicatedCopy>;

/** The DRBD resource `volume` has a handler in the file `path` that needs Pacemaker. */
export const PacemakerHandler = ReadonlyFields({ volume: Text, path: Text });
export type PacemakerHandler = Static<typeof PacemakerHandler>;

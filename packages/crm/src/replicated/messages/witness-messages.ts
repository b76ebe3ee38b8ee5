/** The messages about the witness and the watchdogs. `apply/nodes/arbitration.ts` applies them. */
import { WITNESS_BACKENDS } from '@nyx/config';
import { type Static, Type } from 'typebox';
import { Phrase } from '../../reporting/phrases.ts';
import {
  Count,
  Epoch,
  Name,
  Nullable,
  Num,
  OneOf,
  ReadonlyFields,
  Table,
  Text,
  TextOrNull,
} from '../../schema-parts.ts';

const Location = ReadonlyFields({
  backend: OneOf(...WITNESS_BACKENDS),
  url: Text,
  secret: TextOrNull,
  fingerprint: TextOrNull,
  caFile: TextOrNull,
  region: TextOrNull,
  timeoutMs: Num,
});

/** A watchdog that a node's ring has armed. */
export const ArmedWatchdog = ReadonlyFields({
  /** The configured device and timeout. */
  settings: ReadonlyFields({ device: Text, timeoutMs: Num }),
  driver: Text,
  /** The timeout that the driver uses. */
  timeoutMs: Num,
  /** The longest time from the last heartbeat that the peer answered to the last feed. */
  lastFeedWithinMs: Num,
  /** The time from the last feed to the reset, if a failover test has measured it for this node, driver and timeout. */
  measuredResetMs: Type.Optional(Num),
});
export type ArmedWatchdog = Static<typeof ArmedWatchdog>;

export const Terms = ReadonlyFields({
  id: Text,
  /** The witness, or `null` if fencing decides. The configuration may already name another one, or none. */
  witness: Nullable(Location),
  /** The node that continues without asking the witness. Its peer never continues. */
  castingVote: TextOrNull,
  /** The watchdog promise of each node that has made one. */
  watchdogs: Table(ArmedWatchdog),
  /** The node whose shutdown or restart these terms prepare. It exits only once they have taken effect. */
  departing: TextOrNull,
});
export type Terms = Static<typeof Terms>;

/** The result of a node's latest use of the witness at `location`. */
export const WitnessHealth = ReadonlyFields({
  location: Location,
  problem: Nullable(Phrase),
  remedy: Type.Optional(Phrase),
});
export type WitnessHealth = Static<typeof WitnessHealth>;

/** What a node reports about its own equipment. */
export const NodeReport = ReadonlyFields({
  /** `null` until the node has tried the witness. */
  witness: Nullable(WitnessHealth),
  /** The generation of the record that the node's last check read, or `null` if that record would not let it win. */
  namedIn: Type.Optional(Nullable(Count)),
  /** Present if the node's disk may hold a confirmed casting vote. Only a write can end that vote. */
  mayHoldVote: Type.Optional(Type.Literal(true)),
  watchdog: Nullable(ArmedWatchdog),
  /** Present if the watchdog is armed only because of a promise, from which the node asks to be released. */
  isWithdrawn: Type.Optional(Type.Literal(true)),
  watchdogError: TextOrNull,
  /** Whether the node's `nyxd` is about to exit, for a shutdown or a restart. */
  isDeparting: Type.Boolean(),
});
export type NodeReport = Static<typeof NodeReport>;

export const WitnessMessage = Type.Object({
  type: Type.Literal('witness'),
  epoch: Epoch,
  step: Type.Union([
    Type.Object({ kind: Type.Literal('report'), report: NodeReport }),
    /** Both nodes write their state, and answer with `stored`. */
    Type.Object({ kind: Type.Literal('try-write'), id: Text }),
    /** Both nodes store the terms together with `generation`, which the DC has read at the witness. */
    Type.Object({ kind: Type.Literal('propose'), terms: Terms, generation: Count, resigning: Type.Optional(Name) }),
    /** Ends a proposal of this epoch. One from an earlier epoch may have taken effect on a disk. */
    Type.Object({ kind: Type.Literal('withdraw'), id: Text }),
    Type.Object({ kind: Type.Literal('stored'), id: Text }),
    /** The sender has written the record. If it names only the sender, the sender has won. */
    Type.Object({ kind: Type.Literal('written'), generation: Count, members: Type.Array(Name) }),
    /** The sender has written the record without a contest: it already continues alone, or it resigns. */
    Type.Object({ kind: Type.Literal('renewed'), generation: Count }),
    /** The record was not as this cluster had written it. It is repaired, unless it has `overruled` the sender. */
    Type.Object({ kind: Type.Literal('foreign-write'), how: OneOf('deleted', 'overwritten', 'overruled') }),
    /** The sender has not heard `target` for the time that `target` promised. */
    Type.Object({ kind: Type.Literal('self-fenced'), target: Name, silentMs: Count }),
  ]),
});
export type WitnessMessage = Static<typeof WitnessMessage>;

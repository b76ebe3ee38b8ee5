/**
 * The arbitration terms: what each of two nodes may do when it loses its peer. The rules that the comments in this
 * directory refer to are in `docs/internals/crm/witness.md`.
 */

import type { WitnessLocation } from '@nyx/config';
import { type Static, Type } from 'typebox';
import { Flag, Nullable, Num, ReadonlyFields, ReadonlyList, Table, Text, TextOrNull } from '../../schema-parts.ts';
import { type ArmedWatchdog, NodeReport, Terms } from '../messages/witness-messages.ts';

export const Arbitration = Type.Object({
  /** Identifies the cluster at the witness. It differs even between clusters that were created from the same file. */
  cluster: Text,
  terms: Terms,
  /** The proposed terms, and the nodes that have stored the proposal in this epoch. */
  change: Nullable(
    ReadonlyFields({
      terms: Terms,
      storedOn: ReadonlyList(Text),
      /** The node that confirms the proposal by removing itself from the record (rule 11). Valid only in this epoch. */
      resigning: Type.Optional(Text),
    }),
  ),
  /** The write that precedes a proposal, and the nodes that have completed it in this epoch. It changes no rights. */
  trialWrite: Type.Optional(ReadonlyFields({ id: Text, storedOn: ReadonlyList(Text) })),
  /** The boot in which the node with the casting vote has shown that it can write. See {@link hasConfirmedVote}. */
  voteConfirmedIn: Type.Optional(TextOrNull),
  /** The reports since the nodes last met. */
  reports: Table(NodeReport),
  /** The highest generation of the record that is known to have been written. */
  generation: Num,
  /** Since the last `nyxctl recover`, neither the record nor the peer's disk has changed, so the peer could still win. */
  isRecoveryUnrecorded: Type.Optional(Flag),
  /** The members in the record that was last written. Empty from a meeting until the next write. */
  recorded: ReadonlyList(Text),
});
export type Arbitration = Static<typeof Arbitration>;

/** The terms of a cluster without a witness. */
export const FENCING_TERMS: Terms = { id: '', witness: null, castingVote: null, watchdogs: {}, departing: null };

/** `arbitration` is absent until a witness is first configured. */
interface WithArbitration {
  readonly arbitration?: Arbitration;
}

/** Compares plain data whose keys were created in the same order. */
export const isSame = (left: unknown, right: unknown): boolean => JSON.stringify(left) === JSON.stringify(right);

/** The versions of the terms that the peer may be following (rule 6). */
export function possibleTerms({ arbitration }: WithArbitration): readonly Terms[] {
  if (!arbitration) return [FENCING_TERMS];
  return arbitration.change ? [arbitration.terms, arbitration.change.terms] : [arbitration.terms];
}

/** Whether a lone node needs a win or the casting vote. Otherwise it continues by fencing its peer. */
export const usesWitness = (state: WithArbitration): boolean =>
  possibleTerms(state).some(({ witness }) => witness !== null);

/** Whether the peer may continue by fencing this node. A lone node must then fence too, even if it has won. */
export const usesFenceRace = (state: WithArbitration): boolean =>
  possibleTerms(state).some(({ witness }) => witness === null);

/**
 * Whether the witness decides if the lone node in `members` continues. Between a witness and `fencing` terms, that ends with its
 * win or its casting vote. It then follows the rules of a cluster without a witness (rule 6).
 */
export const dependsOnWitness = (state: WithArbitration, members: readonly string[]): boolean =>
  !usesFenceRace(state) ||
  possibleTerms(state).some(({ witness, castingVote }) => witness !== null && !isSame([castingVote], members));

/** The stores that the peer may be using, each with its latest settings. There are two while the witness is replaced. */
export function possibleWitnesses(state: WithArbitration): readonly WitnessLocation[] {
  const all = possibleTerms(state).flatMap(({ witness }) => witness ?? []);
  return [...new Map(all.map((witness) => [`${witness.backend} ${witness.url}`, witness])).values()];
}

export const hasCastingVote = (state: WithArbitration, node: string): boolean =>
  possibleTerms(state).every(({ castingVote }) => castingVote === node);

/** Whether a manager that finds this state on its disk may continue without a win (rule 3). */
export const hasConfirmedVote = (
  state: WithArbitration,
  self: { readonly name: string; readonly boot: string },
): boolean => hasCastingVote(state, self.name) && state.arbitration?.voteConfirmedIn === self.boot;

/** The witness at which the node may win, or `null` if there is none. */
export function witnessFor(state: WithArbitration, node: string): WitnessLocation | null {
  const [witness = null, other] = possibleWitnesses(state);
  const isAllowed = possibleTerms(state).every(({ castingVote }) => !other && (castingVote ?? node) === node);
  return isAllowed ? witness : null;
}

/** Whether the node has read the latest record, and has found itself in it. */
export const hasSeenRecord = ({ reports, generation }: Arbitration, node: string): boolean =>
  (reports[node]?.namedIn ?? -1) >= generation;

/** Whether the node could continue if its peer, which is still a member, disappeared now. It may have to fence the peer first. */
export function couldContinue(state: WithArbitration, node: string): boolean {
  const { arbitration } = state;
  if (!arbitration || !dependsOnWitness(state, [node]) || hasCastingVote(state, node)) return true;
  const witness = witnessFor(state, node);
  if (!witness) return false;
  const report = arbitration.reports[node];
  const isRecorded = arbitration.recorded.length === 2;
  if (report?.witness?.location.url !== witness.url) return isRecorded;
  // After a meeting, an unwritable disk keeps the DC from writing the record, but the old record still counts.
  return isRecorded ? report.namedIn !== null : hasSeenRecord(arbitration, node);
}

/** The proposal or trial write that the node has yet to store, or `undefined`. */
export function unstoredId({ arbitration }: WithArbitration, node: string): string | undefined {
  const { change, trialWrite } = arbitration ?? {};
  return (change ?? trialWrite)?.storedOn.includes(node) ? undefined : (change?.terms.id ?? trialWrite?.id);
}

/** The watchdog promise that the node must keep, or `null`. */
export const promiseOf = (state: WithArbitration, node: string): ArmedWatchdog | null =>
  possibleTerms(state).flatMap(({ watchdogs }) => watchdogs[node] ?? [])[0] ?? null;

/** The watchdog promise on which the node's peer may rely, or `null` (rule 5). */
export function reliablePromiseOf(state: WithArbitration, node: string): ArmedWatchdog | null {
  const armed = state.arbitration?.reports[node]?.watchdog ?? null;
  return possibleTerms(state).every(({ watchdogs }) => isSame(watchdogs[node], armed)) ? armed : null;
}

/** Whether the node has a promise, but has not reported that watchdog armed. It then starts nothing new (rule 4). */
export const awaitsWatchdog = (state: WithArbitration, node: string): boolean =>
  possibleTerms(state).some(
    ({ watchdogs }) => node in watchdogs && !isSame(watchdogs[node], state.arbitration?.reports[node]?.watchdog),
  );

/** Some devices, such as Intel's `iTCO_wdt`, count down twice before they reset the host. */
const TIMEOUTS_PER_COUNTDOWN = 2;
/** Allows for clocks and watchdog timers that run at different rates. */
const RATE_MARGIN = 1.1;

/** How long after its last heartbeat the node has certainly fenced itself, or `null` if it has not promised to. */
export function selfFencingMs(state: WithArbitration, node: string): number | null {
  const watchdog = reliablePromiseOf(state, node);
  if (!watchdog) return null;
  const { lastFeedWithinMs, timeoutMs, measuredResetMs = TIMEOUTS_PER_COUNTDOWN * timeoutMs } = watchdog;
  return Math.ceil(RATE_MARGIN * (lastFeedWithinMs + Math.max(timeoutMs, measuredResetMs)));
}

/** This node, as the witness procedures see it, and the steps that they share. */
import { WITNESS_CHECK_INTERVAL_MS, type WitnessLocation } from '@nyx/config';
import type { PowerStatusHandler } from '../../dc/fencing/power-status-handler.ts';
import { servingWeights } from '../../dc/fencing/ranking.ts';
import type { Effects, WitnessAnswer } from '../../effects.ts';
import type { WitnessHealth, WitnessMessage } from '../../replicated/messages/witness-messages.ts';
import type { Replica } from '../../replicated/replica.ts';
import type { NodeRecord } from '../../replicated/state/cluster-state.ts';
import { type Phrase, phrase } from '../../reporting/phrases.ts';
import { pause, type Steps } from './procedure.ts';
import { type Reading, readRecord, recordKey, recordText } from './record.ts';

export interface MemberParts {
  readonly self: { readonly name: string; readonly boot: string };
  /** Unique to this run of the manager. */
  readonly startId: string;
  readonly replica: Replica;
  readonly power: PowerStatusHandler;
  /** What the state on this node's disk knows: the generation of the record, and perhaps a confirmed casting vote. */
  readonly disk: { readonly storedGeneration: number; readonly mayHoldVote: boolean };
  /** See `dc/fencing/ranking.ts`. */
  readonly isGivingUp: () => boolean;
  readonly isImpaired: () => boolean;
  /** The current step of the core. A procedure spans many steps, so it must not keep the result. */
  readonly step: () => { readonly nowMs: number; readonly clusterMs: number; readonly effects: Effects };
}

export interface Member extends MemberParts {
  readonly nextId: () => number;
  health: WitnessHealth | null;
  /** See `NodeReport`. `undefined` unless the last check of this epoch has read the record. */
  namedIn: number | null | undefined;
  /** Why this node, having lost its peer, cannot continue. `null` while it may still win in time. */
  defeat: Phrase | null;
  /** When this node began to wait for its peer's watchdog. It outlasts epochs, which a flapping link keeps ending. */
  waitingSinceMs: number | null;
  /** While this node lets its peer try first: the cluster time at which its own turn begins. */
  turnAtMs?: number | undefined;
  /** When the last write to this node's test record ended. */
  testedAtMs?: number;
}

/** Some hosted S3 stores allow one write a second to a key. Only the checks keep this distance, never a win. */
const S3_TEST_DISTANCE_MS = 1100;

export const uniqueId = ({ self, startId, nextId }: Member): string => `${self.name}-${startId}-${nextId()}`;

export function peerOf({ self, replica }: Member): NodeRecord | undefined {
  const name = replica.configuration?.nodes.find((node) => node.name !== self.name)?.name;
  return replica.state.nodes.find((node) => node.name === name);
}

/** The node that can run the most services next. A tie goes to `preferred`, or else to the lowest ID. */
export function busiestNode(
  { state, configuration }: Pick<Replica, 'state' | 'configuration'>,
  preferred: string | null = null,
): string | null {
  const held = configuration && servingWeights({ state, configuration });
  const rank = ({ name }: NodeRecord): number => 2 * (held?.get(name) ?? 0) + Number(name === preferred);
  return state.nodes.toSorted((left, right) => rank(right) - rank(left))[0]?.name ?? null;
}

export function sendStep(member: Member, step: WitnessMessage['step']): void {
  member.step().effects.send.push({ type: 'witness', epoch: member.replica.epoch, step });
}

type Failure = Pick<WitnessHealth, 'problem' | 'remedy'>;

const failureOf = ({ reason, remedy }: Extract<WitnessAnswer, { kind: 'failed' }>): Failure => ({
  problem: reason,
  ...(remedy && { remedy }),
});

/** Records a failed request in the node's health. Returns whether it failed. */
function hasFailed(member: Member, location: WitnessLocation, answer: WitnessAnswer): boolean {
  if (answer.kind === 'failed') member.health = { location, ...failureOf(answer) };
  return answer.kind === 'failed';
}

/** Reads the record, with one retry. Returns `null`, and records the reason, unless the record may be replaced. */
export function* read(member: Member, location: WitnessLocation): Steps<Reading | null> {
  const request = { kind: 'read', location, key: recordKey(member.replica.state) } as const;
  let answer = yield request;
  if (answer.kind === 'failed') answer = yield request;
  if (hasFailed(member, location, answer) || answer.kind !== 'record') return null;
  const reading = readRecord(member.replica.state, member.self.name, answer.stored);
  if (reading.isForeign) member.health = { location, problem: reading.problem };
  return reading.isForeign ? null : reading;
}

/**
 * Replaces the record that was read with one that names `members`, whose disks must have stored the generation `floor`.
 * Returns the new generation, or `null` unless the swap is known to have succeeded.
 */
export function* swap(
  member: Member,
  location: WitnessLocation,
  reading: Reading,
  { members, floor }: { readonly members: string[]; readonly floor: number },
): Steps<number | null> {
  const { state } = member.replica;
  const generation = reading.generation + 1;
  const text = recordText(state, { generation, floor, members, nonce: uniqueId(member) });
  const answer = yield { kind: 'swap', location, key: recordKey(state), version: reading.version, text };
  if (hasFailed(member, location, answer) || answer.kind !== 'done') return null;
  member.health = { location, problem: null };
  return generation;
}

/** Tells the cluster that a record which was not as it had written it has been repaired. */
export const reportRepair = (member: Member, { version }: Reading): void =>
  sendStep(member, { kind: 'foreign-write', how: version === null ? 'deleted' : 'overwritten' });

/** The key of this node's test record. */
const testKey = ({ replica, self }: Member): string => `${recordKey(replica.state)}-test-${self.name}`;

/** Reads and swaps the test record in the time that a win has for both. Returns the problem, or `null`. */
function* testWin(member: Member, location: WitnessLocation): Steps<Failure | null> {
  const { timeoutMs, backend } = location;
  const restMs = (member.testedAtMs ?? Number.NEGATIVE_INFINITY) + S3_TEST_DISTANCE_MS - member.step().nowMs;
  if (backend === 's3' && restMs > 0) yield pause(restMs);
  const deadlineMs = member.step().nowMs + timeoutMs;
  const key = testKey(member);
  let answer = yield { kind: 'read', location, key };
  if (answer.kind === 'record') {
    const write = { version: answer.stored?.version ?? null, text: JSON.stringify({ test: uniqueId(member) }) };
    answer = yield { kind: 'swap', location, key, ...write, ms: deadlineMs - member.step().nowMs };
    member.testedAtMs = member.step().nowMs;
  }
  if (answer.kind === 'done') return null;
  return answer.kind === 'failed' ? failureOf(answer) : { problem: phrase('witness-slow', { timeoutMs }) };
}

/**
 * Returns whether this node could win now, and records the reason if not. It tries twice, because a stall of this
 * process also misses the deadline, and a false alarm would end the protection of the witness for a while.
 */
export function* couldWin(member: Member, location: WitnessLocation): Steps<boolean> {
  const failure = (yield* testWin(member, location)) && (yield* testWin(member, location));
  if (failure) member.health = { location, ...failure };
  return !failure;
}

/** Returns whether the store still passes the compare-and-swap test, and records the reason if not. */
export function* passesProof(member: Member, location: WitnessLocation): Steps<boolean> {
  const answer = yield { kind: 'prove', location, key: testKey(member) };
  member.testedAtMs = member.step().nowMs;
  return !hasFailed(member, location, answer);
}

/** The time that is left until the next check, after one that began at `beganMs`. */
export const untilNextCheckMs = ({ replica, step }: Member, beganMs: number): number =>
  beganMs + (replica.configuration?.witness?.checkIntervalMs ?? WITNESS_CHECK_INTERVAL_MS) - step().nowMs;

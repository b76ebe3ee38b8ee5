/** The procedures of two nodes that are in contact: both check the witness, and the DC keeps the terms and the record current. */
import { type ClusterConfiguration, devicesFor, type WitnessLocation } from '@nyx/config';
import { isMember } from '../../replicated/machines/node-machine.ts';
import type { Terms } from '../../replicated/messages/witness-messages.ts';
import { type ClusterState, onlineNames } from '../../replicated/state/cluster-state.ts';
import { type Arbitration, FENCING_TERMS, hasSeenRecord, isSame } from '../../replicated/state/witness-terms.ts';
import { phrase } from '../../reporting/phrases.ts';
import {
  busiestNode,
  couldWin,
  type Member,
  passesProof,
  peerOf,
  read,
  reportRepair,
  sendStep,
  swap,
  uniqueId,
  untilNextCheckMs,
} from './member.ts';
import { pause, type Steps, until } from './procedure.ts';
import type { Reading } from './record.ts';
import { dueResignation, type Resignation } from './resignation.ts';

const RETRY_MS = { read: 2000, swap: 200 } as const;
/** Some checks also prove that the store still refuses a stale write. */
const CHECKS_PER_PROOF = 150;
/** Keeps the terms from changing constantly while a witness fails intermittently. */
const HOLD_OFF_MS = 5000;
/** How long the DC waits for a disk. The time doubles after each withdrawal, so that a slow disk succeeds in the end. */
const STORE_TIMEOUT_MS = 5000;
/** During this many checks the peer makes one too, so a record that is damaged for both nodes does not count as different. */
const CHECKS_TO_DIFFER = 3;

/** Set by the checks when the record no longer names both nodes, for example because it was deleted. */
export interface Repair {
  isNeeded: boolean;
}

/** Whether the record is unusable only for this node, for example because its credentials select other records than its peer's. */
function differsFromPeer(member: Member, reading: Reading | null): boolean {
  const { arbitration } = member.replica.state;
  return Boolean(reading?.problem && arbitration && hasSeenRecord(arbitration, peerOf(member)?.name ?? ''));
}

/** Reads the record, and notes which nodes it names. A reading that overlaps a write by the DC is repeated. */
function* checkRecord(member: Member, location: WitnessLocation, repair: Repair): Steps<Reading | null> {
  const generation = knownGeneration(member);
  const reading = yield* read(member, location);
  if (!reading) return null;
  if (generation !== knownGeneration(member)) return yield* checkRecord(member, location, repair);
  repair.isNeeded = reading.members.length < 2;
  member.namedIn = reading.members.includes(member.self.name) ? reading.generation : null;
  return reading;
}

const knownGeneration = ({ replica }: Member): number => replica.state.arbitration?.generation ?? 0;

/** Keeps this node's health of the configured witness up to date. A healthy witness is one at which the node could win now. */
export function* checkWitness(member: Member, repair: Repair): Steps {
  const { replica } = member;
  const configured = () => replica.configuration?.witness?.location;
  let differences = 0;
  for (let count = 1; ; count++) {
    yield until(() => configured() !== undefined);
    const location = configured();
    if (!location) continue;
    const beganMs = member.step().nowMs;
    const needsProof = count % CHECKS_PER_PROOF === 0 || !isSame(member.health, { location, problem: null });
    const reading = (yield* couldWin(member, location)) ? yield* checkRecord(member, location, repair) : null;
    const generation = knownGeneration(member);
    if (!reading) member.namedIn = undefined;
    differences = differsFromPeer(member, reading) ? differences + 1 : 0;
    const differs = differences >= CHECKS_TO_DIFFER;
    if (differs) member.health = { location, problem: phrase('record-differs', { peer: peerOf(member)?.name ?? '' }) };
    const works = reading !== null && !differs && (!needsProof || (yield* passesProof(member, location)));
    if (works && needsProof) member.health = { location, problem: null };
    // A long interval saves requests, but must not delay the return to a witness that has recovered.
    const restMs = works ? untilNextCheckMs(member, beganMs) : HOLD_OFF_MS;
    yield pause(restMs, () => configured() !== location || (works && knownGeneration(member) !== generation));
  }
}

/** Whether fencing can decide in place of an unusable witness. */
export const canFenceEachOther = (configuration: ClusterConfiguration): boolean =>
  configuration.fencing.enabled && configuration.nodes.every(({ name }) => devicesFor(configuration, name).length > 0);

/** Returns the terms that suit the configuration and the nodes' reports, or `null` if they cannot be changed now. */
function wantedTerms(state: ClusterState, configuration: ClusterConfiguration): Terms | null {
  const { arbitration } = state;
  const reports = state.nodes
    .filter(isMember)
    .flatMap(({ name }) => (arbitration?.reports[name] ? [{ name, ...arbitration.reports[name] }] : []));
  if (!arbitration || arbitration.change || reports.length !== 2) return null;
  const terms = { ...arbitration.terms, departing: null };
  if (!configuration.witness) return { ...FENCING_TERMS, id: terms.id };
  // If both nodes depart, the one that asked first goes first.
  const leavers = reports.filter(({ isDeparting }) => isDeparting);
  const leaver = leavers.find(({ name }) => name === arbitration.terms.departing) ?? leavers[0];
  if (leaver) {
    const castingVote = terms.witness && (reports.find((report) => report !== leaver)?.name ?? null);
    return { ...terms, castingVote, watchdogs: {}, departing: leaver.name };
  }
  const { location, isDisarmed } = configuration.witness;
  const watchdogs = Object.fromEntries(
    reports.flatMap(({ name, watchdog, isWithdrawn }) => (watchdog && !isWithdrawn ? [[name, watchdog]] : [])),
  );
  const results = reports.flatMap(({ witness }) => (witness && isSame(witness.location, location) ? [witness] : []));
  if (!isDisarmed && results.every(({ problem }) => problem === null)) {
    if (results.length === 2) return { ...terms, witness: location, castingVote: null, watchdogs };
    return terms.witness ? { ...terms, watchdogs } : terms;
  }
  if (!isDisarmed && canFenceEachOther(configuration)) return { ...FENCING_TERMS, id: terms.id };
  return {
    ...terms,
    witness: terms.witness ?? location,
    castingVote: busiestNode({ state, configuration }, terms.castingVote),
    watchdogs,
  };
}

/**
 * Makes both nodes write their state, so that no proposal leaves them between two terms because of a disk that is already
 * unwritable. Returns `null` once both have written and are online, or else a resignation as soon as one is due.
 */
function* awaitDisks(member: Member, arbitration: Arbitration): Steps<Resignation | null> {
  const id = uniqueId(member);
  sendStep(member, { kind: 'try-write', id });
  yield until(() => arbitration.trialWrite?.id === id);
  const areReady = (): boolean =>
    arbitration.trialWrite?.storedOn.length === 2 && onlineNames(member.replica.state).length === 2;
  yield pause(STORE_TIMEOUT_MS, areReady);
  yield until(() => areReady() || dueResignation(member) !== null);
  return dueResignation(member);
}

/** On the DC, changes the terms whenever they are outdated (rule 6), and makes the record name both nodes (rule 7). */
export function* maintainTerms(member: Member, repair: Repair): Steps {
  const { replica, self } = member;
  const { state } = replica;
  const { arbitration } = state;
  if (!arbitration) return;
  const needsRecord = ({ witness, castingVote }: Terms): boolean =>
    witness !== null &&
    castingVote === null &&
    (repair.isNeeded || arbitration.recorded.length < 2 || !isSame(witness, arbitration.terms.witness));
  const due = (): Terms | null => {
    const terms = state.dc === self.name && replica.configuration && wantedTerms(state, replica.configuration);
    return terms && (needsRecord(terms) || !isSame(terms, arbitration.terms)) ? terms : null;
  };
  let timeoutMs = STORE_TIMEOUT_MS;
  /** Returns whether the terms have taken effect in time. Otherwise withdraws them. */
  const propose = function* (proposal: { terms: Terms; generation: number; resigning?: string }): Steps<boolean> {
    const id = uniqueId(member);
    sendStep(member, { kind: 'propose', ...proposal, terms: { ...proposal.terms, id } });
    const isInEffect = (): boolean => arbitration.terms.id === id;
    yield pause(timeoutMs, isInEffect);
    timeoutMs = isInEffect() ? STORE_TIMEOUT_MS : 2 * timeoutMs;
    if (!isInEffect()) sendStep(member, { kind: 'withdraw', id });
    return isInEffect();
  };
  for (;;) {
    yield until(() => due() !== null);
    const resignation = yield* awaitDisks(member, arbitration);
    if (resignation && due()) yield* propose({ ...resignation, generation: 0 });
    const terms = !resignation && due();
    if (!terms) continue;
    const location = needsRecord(terms) ? terms.witness : null;
    const reading = location && (yield* read(member, location));
    if (location && !reading) yield pause(RETRY_MS.read, () => !isSame(due(), terms));
    if ((location && !reading) || !isSame(due(), terms)) continue;
    const wasIntact = arbitration.recorded.length === 2 && isSame(location, arbitration.terms.witness);
    const isAgreed = yield* propose({ terms, generation: reading?.generation ?? 0 });
    if (!isAgreed || !location || !reading) continue;
    const members = replica.memberNames;
    const generation = yield* swap(member, location, reading, { members, floor: reading.generation });
    if (generation !== null) {
      // The peer has stored the terms since the reading, so it cannot have been the writer.
      if (wasIntact && reading.members.length < 2) reportRepair(member, reading);
      sendStep(member, { kind: 'written', generation, members });
      yield until(() => arbitration.generation >= generation);
      repair.isNeeded = false;
    } else yield pause(RETRY_MS.swap);
  }
}

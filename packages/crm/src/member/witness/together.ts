/** The procedures of two nodes that are in contact: both check the witness, and the DC keeps the terms and the record current. */
import { type ClusterConfiguration, devicesFor } from '@nyx/config';
import { isOnline } from '../../replicated/machines/node-machine.ts';
import type { Terms } from '../../replicated/messages/witness-messages.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { FENCING_TERMS, isSame } from '../../replicated/state/witness-terms.ts';
import {
  busiestNode,
  couldWin,
  hasFailed,
  type Member,
  read,
  reportRepair,
  sendStep,
  swap,
  testKey,
  uniqueId,
  untilNextCheckMs,
} from './member.ts';
import { pause, type Steps, until } from './procedure.ts';

const RETRY_MS = { read: 2000, swap: 200 } as const;
/** Some checks also prove that the store still refuses a stale write. */
const CHECKS_PER_PROOF = 150;
/** Keeps the terms from changing constantly while a witness fails intermittently. */
const HOLD_OFF_MS = 5000;

/** Set by the checks when the record no longer names both nodes, for example because it was deleted. */
export interface Repair {
  isNeeded: boolean;
}

/** Keeps this node's health of the configured witness up to date. A healthy witness is one at which the node could win now. */
export function* checkWitness(member: Member, repair: Repair): Steps {
  const { replica } = member;
  const configured = () => replica.configuration?.witness?.location;
  for (let count = 1; ; count++) {
    yield until(() => configured() !== undefined);
    const location = configured();
    if (!location) continue;
    const beganMs = member.step().nowMs;
    const needsProof = count % CHECKS_PER_PROOF === 0 || !isSame(member.health, { location, problem: null });
    const proof = { kind: 'prove', location, key: testKey(member) } as const;
    const generation = replica.state.arbitration?.generation;
    const reading = (yield* couldWin(member, location)) ? yield* read(member, location) : null;
    if (reading && generation === replica.state.arbitration?.generation) repair.isNeeded = reading.members.length < 2;
    const works = reading !== null && !(needsProof && hasFailed(member, location, yield proof));
    if (works && needsProof) member.health = { location, problem: null };
    // A long interval saves requests, but must not delay the return to a witness that has recovered.
    const restMs = works ? untilNextCheckMs(member, beganMs) : HOLD_OFF_MS;
    yield pause(restMs, () => configured() !== location);
  }
}

/** Whether fencing can decide in place of an unusable witness. */
export const canFenceEachOther = (configuration: ClusterConfiguration): boolean =>
  configuration.fencing.enabled && configuration.nodes.every(({ name }) => devicesFor(configuration, name).length > 0);

/** Returns the terms that suit the configuration and the nodes' reports, or `null` if they cannot be changed now. */
function wantedTerms(state: ClusterState, configuration: ClusterConfiguration): Terms | null {
  const { arbitration } = state;
  const reports = state.nodes
    .filter((node) => isOnline(node) && node.diskError === null)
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
    castingVote: busiestNode(state, terms.castingVote),
    watchdogs,
  };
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
  for (;;) {
    yield until(() => due() !== null);
    const terms = due();
    if (!terms) continue;
    const location = needsRecord(terms) ? terms.witness : null;
    const reading = location && (yield* read(member, location));
    if (location && !reading) yield pause(RETRY_MS.read, () => !isSame(due(), terms));
    if ((location && !reading) || !isSame(due(), terms)) continue;
    const wasIntact = arbitration.recorded.length === 2 && isSame(location, arbitration.terms.witness);
    const id = uniqueId(member);
    sendStep(member, { kind: 'propose', terms: { ...terms, id }, generation: reading?.generation ?? 0 });
    yield until(() => arbitration.terms.id === id);
    if (!location || !reading) continue;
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

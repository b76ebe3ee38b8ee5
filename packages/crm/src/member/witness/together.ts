/** The procedures of two nodes that are in contact: both check the witness, and the DC keeps the terms and the record current. */
import { type ClusterConfiguration, devicesFor } from '@nyx/config';
import { isLeaving, isOnline } from '../../replicated/machines/node-machine.ts';
import type { Terms } from '../../replicated/messages/witness-messages.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { FENCING_TERMS, isSame } from '../../replicated/state/witness-terms.ts';
import { busiestNode, hasFailed, type Member, read, sendStep, swap, uniqueId } from './member.ts';
import { pause, type Steps, until } from './procedure.ts';
import { recordKey } from './record.ts';

const CHECK_INTERVAL_MS = 2000;
/** A read does not reveal a full or read-only store, so some checks also write. */
const CHECKS_PER_PROOF = 150;
/** Keeps the terms from changing constantly while a witness fails intermittently. */
const HOLD_OFF_MS = 5000;

/** Set by the checks when the record no longer names both nodes, for example because it was deleted. */
export interface Repair {
  isNeeded: boolean;
}

/** Keeps this node's health of the configured witness up to date. */
export function* checkWitness(member: Member, repair: Repair): Steps {
  const { replica, self } = member;
  const configured = () => replica.configuration?.witness?.location;
  for (let count = 1; ; count++) {
    yield until(() => configured() !== undefined);
    const location = configured();
    if (!location) continue;
    const needsProof = count % CHECKS_PER_PROOF === 0 || !isSame(member.health, { location, problem: null });
    const proof = { kind: 'prove', location, key: `${recordKey(replica.state)}-test-${self.name}` } as const;
    const generation = replica.state.arbitration?.generation;
    const reading = yield* read(member, location);
    if (reading && generation === replica.state.arbitration?.generation) repair.isNeeded = reading.members.length < 2;
    const works = reading !== null && !(needsProof && hasFailed(member, location, yield proof));
    if (works && needsProof) member.health = { location, problem: null };
    yield pause(works ? CHECK_INTERVAL_MS : HOLD_OFF_MS, () => configured() !== location);
  }
}

/** The node that stays online while its peer shuts down or restarts. */
export function remainingNode({ nodes }: ClusterState, epochMs: number): string | undefined {
  const departing = nodes.find(isLeaving) ?? nodes.find(({ backByMs }) => backByMs > epochMs);
  return departing && nodes.find((node) => node !== departing && node.condition === 'online')?.name;
}

/** Whether fencing can decide in place of an unusable witness. */
export const canFenceEachOther = (configuration: ClusterConfiguration): boolean =>
  configuration.fencing.enabled && configuration.nodes.every(({ name }) => devicesFor(configuration, name).length > 0);

/** Returns the terms that suit the configuration and the nodes' reports, or `null` if they cannot be changed now. */
function wantedTerms(state: ClusterState, configuration: ClusterConfiguration, epochMs: number): Terms | null {
  const { arbitration } = state;
  const names = state.nodes.filter((node) => isOnline(node) && node.diskError === null).map(({ name }) => name);
  const reports = names.flatMap((name) => arbitration?.reports[name] ?? []);
  if (!arbitration || arbitration.change || reports.length !== 2) return null;
  const { terms } = arbitration;
  if (!configuration.witness) return { ...FENCING_TERMS, id: terms.id };
  const { location, isDisarmed } = configuration.witness;
  const watchdogs = Object.fromEntries(
    names.flatMap((name, index) =>
      reports[index]?.watchdog && !reports[index].isWithdrawn ? [[name, reports[index].watchdog]] : [],
    ),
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
    castingVote: remainingNode(state, epochMs) ?? busiestNode(state, terms.castingVote),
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
    const terms =
      state.dc === self.name &&
      replica.configuration &&
      wantedTerms(state, replica.configuration, member.step().epochMs);
    return terms && (needsRecord(terms) || !isSame(terms, arbitration.terms)) ? terms : null;
  };
  for (;;) {
    yield until(() => due() !== null);
    const terms = due();
    if (!terms) continue;
    const location = needsRecord(terms) ? terms.witness : null;
    const reading = location && (yield* read(member, location));
    if (location && !reading) yield pause(CHECK_INTERVAL_MS, () => !isSame(due(), terms));
    if ((location && !reading) || !isSame(due(), terms)) continue;
    const id = uniqueId(member);
    sendStep(member, { kind: 'propose', terms: { ...terms, id } });
    yield until(() => arbitration.terms.id === id);
    if (!location || !reading) continue;
    const written = yield* swap(member, location, reading, replica.memberNames);
    if (written) {
      sendStep(member, written);
      yield until(() => arbitration.generation >= reading.nextGeneration);
      repair.isNeeded = false;
    } else yield pause(CHECK_INTERVAL_MS / 10);
  }
}

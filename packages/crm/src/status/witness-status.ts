/** The status of the witness: the replicated terms and reports, and what only this node knows while it is alone. */
import type { WitnessStatus } from '../contract/witness-status.ts';
import { witnessReadiness } from '../controller/alerts/readiness.ts';
import { findNode, isNodeOnline } from '../controller/state/cluster-state.ts';
import { type Arbitration, isSame, promiseOf, selfFencingMs, usesWitness } from '../controller/witness/terms.ts';
import { phraseText, renderPhrase } from '../reporting/phrases.ts';
import type { StatusInput } from './view-input.ts';

/** Returns `null` unless a witness is configured, or is still in the terms. */
export function witnessStatus(input: StatusInput): WitnessStatus | null {
  const { state, configuration } = input;
  if (!state.arbitration) return null;
  const { terms, change, generation, recorded } = state.arbitration;
  const location = configuration?.witness?.location ?? terms.witness ?? change?.terms.witness;
  if (!location) return null;
  return {
    backend: location.backend,
    url: location.url,
    ...conditionOf(input, state.arbitration),
    arbiter: terms.castingVote !== null ? 'casting-vote' : terms.witness ? 'witness' : 'fencing',
    castingVote: terms.castingVote,
    generation,
    recorded: [...recorded],
    nodes: (configuration?.nodes ?? input.roster).map(({ name }) => nodeOf(input, name)),
  };
}

function conditionOf(input: StatusInput, arbitration: Arbitration): Pick<WitnessStatus, 'state' | 'reason'> {
  const { state, configuration, witness, self } = input;
  if (!configuration || !witness || witness.situation === 'unagreed')
    return { state: 'changing', reason: `${self.name} does not have the current cluster state yet` };
  if (witness.situation === 'together') {
    const readiness = witnessReadiness({ state, configuration }, arbitration);
    return { state: readiness.state, reason: renderPhrase(readiness.reason) };
  }
  if (!usesWitness(state)) return { state: 'unusable', reason: 'the witness is not used until both nodes are online' };
  if (witness.situation === 'contending') {
    if (witness.defeat)
      return { state: 'lost', reason: `${self.name} cannot continue alone: ${renderPhrase(witness.defeat)}` };
    const peer = configuration.nodes.find(({ name }) => name !== self.name)?.name ?? '';
    return { state: 'contending', reason: phraseText('awaits-witness', { node: self.name, peer }) };
  }
  if (isSame(arbitration.recorded, [self.name]))
    return { state: 'won', reason: `the witness has recorded that ${self.name} continues alone` };
  const basis = input.isRecovered ? "on an operator's confirmation" : 'with its casting vote';
  return { state: 'alone', reason: `${self.name} continues alone ${basis}, but the witness has not recorded that yet` };
}

function nodeOf(input: StatusInput, name: string): WitnessStatus['nodes'][number] {
  const { state, configuration, witness, self, isCurrent } = input;
  const report = state.arbitration?.reports[name];
  const isSelf = name === self.name;
  const isOnline = isCurrent && isNodeOnline(state, name);
  const problem = isSelf ? witness?.health?.problem : isOnline && report?.witness?.problem;
  // A node sends no reports while it is alone, and the last report of a node that is down says nothing about it now.
  const isReportValid = isSelf ? !witness?.isWatchdogDisarmed : isOnline || findNode(state, name)?.condition === 'lost';
  const armed = isCurrent && isReportValid ? (report?.watchdog ?? null) : null;
  const watchdog = {
    armed: armed !== null,
    driver: armed?.driver ?? null,
    timeoutMs: armed?.timeoutMs ?? null,
    error: report?.watchdogError ?? null,
  };
  return {
    name,
    problem: problem ? renderPhrase(problem) : null,
    watchdog: configuration?.witness?.watchdog || promiseOf(state, name) ? watchdog : null,
    takeoverMs: selfFencingMs(state, name),
  };
}

/** The status of the witness: the replicated terms and reports, and what only this node knows while it is alone. */

import type { WitnessStatus } from '@nyx/contract';
import { formatDuration, t } from '@nyx/foundation';
import { isSpared } from '../dc/fencing/targets.ts';
import { witnessReadiness } from '../health/readiness.ts';
import { findEntry, seqAt } from '../replicated/reporting/journal.ts';
import { peerWaitOf } from '../replicated/rules/peer-wait.ts';
import { findNode, isNodeOnline, type NodeRecord, onlineNames } from '../replicated/state/cluster-state.ts';
import { pendingFencing } from '../replicated/state/fencing-operation.ts';
import {
  type Arbitration,
  dependsOnWitness,
  isSame,
  promiseOf,
  selfFencingMs,
  usesWitness,
} from '../replicated/state/witness-terms.ts';
import { hasCode, phraseText, renderPhrase } from '../reporting/phrases.ts';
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
    identity: state.arbitration.cluster,
    generation,
    recorded: [...recorded],
    nodes: (configuration?.nodes ?? input.roster).map(({ name }) => nodeOf(input, name)),
  };
}

function conditionOf(input: StatusInput, arbitration: Arbitration): Pick<WitnessStatus, 'state' | 'reason'> {
  const { state, configuration, witness, self } = input;
  if (!configuration || !witness || witness.situation === 'unagreed')
    return { state: 'changing', reason: t`${self.name} does not have the current cluster state yet` };
  if (witness.situation === 'together') {
    const readiness = witnessReadiness({ state, configuration }, arbitration);
    return {
      state: readiness.state === 'unusable' ? 'degraded' : readiness.state,
      reason: renderPhrase(readiness.reason),
    };
  }
  if (!witness.defeat && !dependsOnWitness(state, [self.name]))
    return { state: 'degraded', reason: t`the witness is not used until both nodes are online` };
  if (witness.defeat)
    return { state: 'blocked', reason: t`${self.name} cannot continue alone: ${renderPhrase(witness.defeat)}` };
  if (witness.situation === 'contending') {
    const peer = configuration.nodes.find(({ name }) => name !== self.name)?.name ?? '';
    return { state: 'changing', reason: describeContest(input, peer) };
  }
  const reason = isSame(arbitration.recorded, [self.name])
    ? t`the witness has recorded that ${self.name} continues alone`
    : t`${self.name} continues alone, but the witness has not recorded that yet`;
  return { state: 'alone', reason };
}

/** Says that this node has not won yet. Before its turn, it has not even asked the witness. */
const describeContest = ({ self, witness }: StatusInput, peer: string): string =>
  witness?.turnAtMs === undefined
    ? phraseText('awaits-witness', { node: self.name, peer })
    : t`${peer} is absent, and ${self.name} is waiting for its turn to ask the witness; no action is needed`;

/** Whether the witness is out of use or a node cannot use it. A degraded witness otherwise lacks a watchdog. */
export const isUnusable = ({ state, arbiter, nodes }: WitnessStatus): boolean =>
  state === 'degraded' && (arbiter !== 'witness' || nodes.some(({ problem }) => problem !== null));

/** Whether the record shows that the peer has continued alone. It probably runs the services, so nothing suggests `recover`. */
export const hasPeerWon = ({ witness }: StatusInput): boolean =>
  hasCode(witness?.defeat, ['record-names-peer', 'record-overruled', 'installation-replaced']);

function nodeOf(input: StatusInput, name: string): WitnessStatus['nodes'][number] {
  const { state, configuration, witness, self, isCurrent } = input;
  const report = state.arbitration?.reports[name];
  const isSelf = name === self.name;
  const isOnline = isCurrent && isNodeOnline(state, name);
  const problem = isSelf ? witness?.health?.problem : isOnline && report?.witness?.problem;
  // A node sends no reports while it is alone, and the last report of a peer that is down or has won says nothing about it now.
  const isAwaited =
    ['lost', 'manager-gone'].includes(findNode(state, name)?.condition ?? '') &&
    selfFencingMs(state, name) !== null &&
    !witness?.defeat;
  const isReportValid = isSelf ? !witness?.isWatchdogDisarmed : isOnline || isAwaited;
  const armed = isCurrent && isReportValid ? (report?.watchdog ?? null) : null;
  const watchdog = {
    armed: armed !== null,
    driver: armed?.driver ?? null,
    timeoutMs: armed?.timeoutMs ?? null,
    tested: armed?.measuredResetMs !== undefined,
    error: report?.watchdogError ?? null,
  };
  return {
    name,
    problem: problem ? renderPhrase(problem) : null,
    watchdog: configuration?.witness?.watchdog || promiseOf(state, name) ? watchdog : null,
    takeoverMs: armed && selfFencingMs(state, name),
  };
}

/** Whether this node is outside the primary partition of a cluster with a witness. Its peer may then have won. */
export const lacksWin = ({ state, partitionRole }: Pick<StatusInput, 'state' | 'partitionRole'>): boolean =>
  partitionRole !== 'primary' && dependsOnWitness(state, onlineNames(state));

/** Whether the node will count as fenced by its watchdog, even if no fence device works. */
export function awaitsWatchdogOf({ state, configuration, partitionRole }: StatusInput, name: string): boolean {
  const node = findNode(state, name);
  if (!node || !configuration || partitionRole !== 'primary') return false;
  return peerWaitOf({ state, configuration }, node) === 'watchdog';
}

/** Describes the wait for a node if the witness or a watchdog ends it, or makes it unnecessary. Otherwise returns `null`. */
export function describeWitnessWait(input: StatusInput, { name }: NodeRecord): string | null {
  const { state, configuration, self, members } = input;
  const isPresent = members.includes(name);
  if (lacksWin(input)) return isPresent ? null : describeContest(input, name);
  if (awaitsWatchdogOf(input, name)) {
    if (isPresent) return t`${name} is about to be reset by its watchdog`;
    const time = formatDuration(Math.ceil((selfFencingMs(state, name) ?? 0) / 1000) * 1000);
    return t`${name} counts as fenced after at most ${time} without contact, because of its watchdog; no action is needed`;
  }
  const isPending = pendingFencing(state).some(({ target }) => target === name);
  return configuration?.fencing.enabled && !isPending && isSpared({ state, configuration }, name)
    ? t`${name} is not fenced, because ${self.name} has nothing to take over from it that requires fencing`
    : null;
}

/** Qualifies the state `fenced` of a node that no device or operator is known to have confirmed. Otherwise returns `null`. */
export function describeSelfFenced(
  { state, configuration, isCurrent }: StatusInput,
  node: NodeRecord | undefined,
): string | null {
  if (!isCurrent || !usesWitness(state) || node?.condition !== 'fenced') return null;
  const entry = findEntry(state, seqAt(state, `node ${node.name}`));
  // The event may have left the journal. The text is true of any fenced node that has not rejoined.
  if (entry && entry.code !== 'self-fenced') return null;
  return configuration?.resources.some(({ kind }) => kind === 'clone')
    ? t`${node.name} is off or has stopped its services, except perhaps for clones that may run on both nodes`
    : t`${node.name} is off or has stopped its services`;
}

/** Applies changes to the arbitration terms, and the results of using the witness. See `state/witness-terms.ts`. */

import type { ClusterConfiguration } from '@nyx/config';
import { assertNever } from '@nyx/foundation';
import type { Terms, WitnessMessage } from '../../messages/witness-messages.ts';
import { writeEntry, writeTrigger } from '../../reporting/record.ts';
import { type ClusterState, findNode, type Proposal, unsettle } from '../../state/cluster-state.ts';
import {
  type Arbitration,
  FENCING_TERMS,
  hasCastingVote,
  possibleWitnesses,
  usesFenceRace,
  usesWitness,
} from '../../state/witness-terms.ts';
import type { ApplyContext } from '../context.ts';
import { noteAbsenceTriggered, sendNodeEvent } from './transitions.ts';

export function applyWitness(context: ApplyContext, { step }: WitnessMessage): void {
  const { state, sender, writer } = context;
  const { arbitration } = state;
  if (!arbitration) return;
  switch (step.kind) {
    case 'report': {
      const problem = step.report.witness?.problem;
      if (problem && !arbitration.reports[sender]?.witness?.problem)
        writeEntry(state, writer, { code: 'witness-unusable', parameters: { node: sender, problem }, node: sender });
      arbitration.reports = { ...arbitration.reports, [sender]: step.report };
      return;
    }
    case 'try-write':
      arbitration.trialWrite = { id: step.id, storedOn: [] };
      context.consequences.push({ type: 'terms-changed' });
      return;
    case 'withdraw':
      return withdrawChange(context, arbitration, step.id);
    case 'propose':
      arbitration.generation = Math.max(arbitration.generation, step.generation);
      return arbitration.change ? undefined : beginChange(context, arbitration, step);
    case 'stored':
      return applyStored(context, arbitration, step.id);
    case 'written': {
      arbitration.generation = Math.max(arbitration.generation, step.generation);
      arbitration.recorded = step.members;
      delete arbitration.isRecoveryUnrecorded;
      // The winner still has to fence its peer before it becomes primary.
      if (context.partitionRole === 'contender' && usesFenceRace(state)) giveCastingVote(arbitration, sender);
      if (step.members.length > 1) return writeEntry(state, writer, { code: 'witness-ready', parameters: {} });
      const cause = `node ${state.nodes.find(({ name }) => name !== sender)?.name}` as const;
      unsettle(state);
      writeTrigger(state, writer, { code: 'witness-won', parameters: { node: sender }, node: sender, cause });
      return;
    }
    case 'renewed':
      arbitration.generation = Math.max(arbitration.generation, step.generation);
      return;
    case 'foreign-write':
      writeEntry(state, writer, { code: `record-${step.how}`, parameters: { node: sender }, node: sender });
      return;
    case 'self-fenced':
      return applySelfFenced(context, step.target, step.silentMs);
    default:
      assertNever(step, 'unhandled witness step');
  }
}

function beginChange(
  { consequences }: ApplyContext,
  arbitration: Arbitration,
  { terms, resigning }: { readonly terms: Terms; readonly resigning?: string },
): void {
  arbitration.change = { terms, storedOn: [], ...(resigning && { resigning }) };
  delete arbitration.trialWrite;
  consequences.push({ type: 'terms-changed' });
}

function withdrawChange({ consequences }: ApplyContext, arbitration: Arbitration, id: string): void {
  if (arbitration.change?.terms.id !== id) return;
  arbitration.change = null;
  consequences.push({ type: 'terms-changed' });
}

function applyStored(
  { state, sender, writer, consequences }: ApplyContext,
  arbitration: Arbitration,
  id: string,
): void {
  const { change, trialWrite, terms: before } = arbitration;
  if (trialWrite?.id === id && !trialWrite.storedOn.includes(sender))
    arbitration.trialWrite = { id, storedOn: [...trialWrite.storedOn, sender] };
  if (change?.terms.id !== id || change.storedOn.includes(sender)) return;
  arbitration.change = { ...change, storedOn: [...change.storedOn, sender] };
  if (arbitration.change.storedOn.length < 2) return;
  arbitration.terms = change.terms;
  arbitration.change = null;
  delete arbitration.isRecoveryUnrecorded;
  consequences.push({ type: 'terms-changed' });
  const { witness, castingVote: node } = change.terms;
  arbitration.voteConfirmedIn = null;
  if (node !== null) confirmVote(state, node);
  if (node !== null || witness?.url !== before.witness?.url) arbitration.recorded = [];
  if (node !== null && node !== before.castingVote && change.terms.departing === null)
    writeEntry(state, writer, { code: 'casting-vote-given', parameters: { node }, node });
  if (!witness && before.witness) writeEntry(state, writer, { code: 'arbitration-by-fencing', parameters: {} });
}

/** Lets the node's casting vote, if it has one, outlast a restart of its manager. */
export function confirmVote(state: ClusterState, node: string): void {
  if (state.arbitration && hasCastingVote(state, node))
    state.arbitration.voteConfirmedIn = findNode(state, node)?.boot ?? null;
}

/** A pending change stays pending, because only the peer's disk can complete it. */
function adaptTerms(arbitration: Arbitration, adapted: (terms: Terms) => Terms): void {
  const { terms, change } = arbitration;
  arbitration.terms = adapted(terms);
  arbitration.change = change && { terms: adapted(change.terms), storedOn: [] };
}

/** `fencing` terms stay as they are. The peer may know only those, and its recovery would then leave the record unchanged. */
function giveCastingVote(arbitration: Arbitration, survivor: string): void {
  adaptTerms(arbitration, (terms) => {
    const { [survivor]: _own, ...watchdogs } = terms.watchdogs;
    return terms.witness ? { ...terms, castingVote: survivor, watchdogs } : terms;
  });
}

/** The target may only have stopped its resources, so unlike after power fencing, the same incarnation can rejoin. */
function applySelfFenced({ state, writer }: ApplyContext, target: string, silentMs: number): void {
  const node = findNode(state, target);
  if (node?.condition !== 'lost' && node?.condition !== 'pending') return;
  const event = {
    code: 'self-fenced',
    parameters: { target, silentMs },
    data: { device: 'watchdog', durationMs: silentMs },
  } as const;
  unsettle(state);
  writeTrigger(state, writer, { ...event, node: target, cause: `node ${node.name}` });
  sendNodeEvent(state, node, 'FENCED');
  node.fencedMs = state.clusterMs;
  noteAbsenceTriggered(state, node);
}

/** Applies a new primary partition. Two members report and store everything again. A lone one gets the casting vote. */
export function enterArbitration(
  { state, configuration }: ApplyContext,
  members: readonly string[],
  isRecovery: boolean,
): void {
  const { arbitration } = state;
  if (!arbitration || !(configuration?.witness || usesWitness(state))) return;
  const [survivor, other] = members;
  delete arbitration.trialWrite;
  adaptTerms(arbitration, (terms) => ({ ...terms, departing: null }));
  if (other !== undefined) Object.assign(arbitration, { reports: {}, recorded: [] });
  if (survivor === undefined || other !== undefined) return;
  const [witness = null] = possibleWitnesses(state);
  // Before a recovery the peer may have won, and stored terms without its own promise.
  if (isRecovery) adaptTerms(arbitration, (terms) => ({ ...terms, witness: terms.witness ?? witness, watchdogs: {} }));
  giveCastingVote(arbitration, survivor);
  if (isRecovery) confirmVote(state, survivor);
}

/** Applies a committed configuration. The terms end with the pair of nodes that agreed on them. */
export function configureArbitration(
  { state, environment }: ApplyContext,
  { witness, nodes }: ClusterConfiguration,
  { commandId, at, witnessIdentity }: Proposal,
): void {
  if (state.arbitration ? nodes.length === 2 : !witness) return;
  const generation = state.arbitration?.generation ?? 0;
  const cluster =
    state.arbitration?.cluster ??
    witnessIdentity ??
    environment.digest(`${state.committed.version?.digest} ${commandId} ${at}`);
  const initial = { cluster, terms: FENCING_TERMS, change: null, reports: {}, generation, recorded: [] };
  // The procedures of this epoch keep a reference to the object.
  state.arbitration = Object.assign(state.arbitration ?? {}, initial);
}

/** Summarizes a plan: one entry for each fencing, and for each slot that changes or should. */

import type { SummaryEntry, SummaryVerb } from '../plan/schedule.ts';
import type { SlotPlan } from './slot-plan.ts';
import type { ReachedCopy } from './slot-state.ts';
import { ofKind, onNode, type SlotStep, type Step } from './step.ts';

const BLANK = {
  resource: null,
  node: null,
  fenceOperation: null,
  fromRole: null,
  fromNode: null,
  toRole: null,
  toNode: null,
  blocked: false,
  reason: null,
} as const;

export function summaryOf(nodeSteps: readonly Step[], plans: Iterable<SlotPlan>): readonly SummaryEntry[] {
  const fencings = ofKind(nodeSteps, 'fence')
    .filter(({ reason }) => reason !== null)
    .map(({ node, operation = null, reason }) => ({
      ...BLANK,
      verb: 'Fence' as const,
      node,
      fenceOperation: operation,
      reason,
    }));
  return [...fencings, ...[...plans].flatMap(entriesOf)];
}

type Place = { readonly node: string | null; readonly role: string };

function entriesOf(plan: SlotPlan): readonly SummaryEntry[] {
  const { state, changes, migration, blocked, outcome } = plan;
  const { slot, target } = state;
  if (state.control !== 'managed' || state.isBlocked) return [];
  if (changes.length + migration.length + blocked.length === 0) return [];
  // A copy whose demotion has failed is not demoted again.
  const copies = state.copies.map(
    (copy): ReachedCopy => (copy.hasFailedDemotion ? { ...copy, role: 'Unpromoted' } : copy),
  );
  const entry = (verb: SummaryVerb, step: SlotStep, from?: Place, to?: Place): SummaryEntry => {
    // Roles are named only where there is a choice of them.
    const hasRoles =
      verb !== 'Start' && [from, to].some((each) => each?.role === 'Promoted' || each?.role === 'Unpromoted');
    return {
      ...BLANK,
      verb,
      resource: slot.id,
      fromRole: hasRoles ? (from?.role ?? 'Stopped') : null,
      fromNode: from?.node ?? null,
      toRole: hasRoles ? (to?.role ?? null) : null,
      toNode: to?.node ?? null,
      blocked: blocked.includes(step),
      reason: step.reason,
    };
  };
  const due: readonly SlotStep[] = [...changes, ...blocked];
  const stepOn = (kind: SlotStep['kind'], node: string | null, among = due) => ofKind(onNode(among, node), kind)[0];
  const [end] = onNode(outcome, target.node);
  const [arrival] = ofKind(migration, 'migrateFrom');
  if (arrival?.migration && changes.length + blocked.length === 0)
    return [entry('Migrate', arrival, { node: arrival.migration.source, role: 'Started' }, end)];

  const start = end && stepOn('start', target.node, changes);
  const stopping = copies.filter(({ node }) => stepOn('stop', node));
  if (start) {
    // Of several copies, the one that stays is named. But a live migration that is given up has never arrived.
    const from = stopping.find(({ node }) => (node === start.node) === (state.migration === null)) ?? stopping[0];
    if (!from) return [entry(end.role === 'Promoted' ? 'Promote' : 'Start', start, undefined, end)];
    return [entry(restartVerb(stopping, from, start), start, from, end)];
  }
  const blockedStart = stepOn('start', target.node, blocked);
  const stops = stopping.flatMap((copy) => {
    const stop = stepOn('stop', copy.node) as SlotStep;
    if (!blocked.includes(stop)) return entry('Stop', { ...stop, reason: blockedStart?.reason ?? stop.reason }, copy);
    const lacksQuorum = plan.demands.some(({ reason }) => reason?.code === 'no-quorum');
    const isRestart = copy.node === target.node && copy.recovery === null && !lacksQuorum;
    return isRestart ? entry('Restart', stop, copy, copy) : entry('Stop', stop, copy);
  });
  if (stops.length > 0) return stops;
  if (blockedStart) return [entry(target.role === 'Promoted' ? 'Promote' : 'Start', blockedStart, undefined, target)];

  const [from] = onNode(copies, target.node);
  if (!from) return [];
  const [demotion, promotion] = [stepOn('demote', from.node), stepOn('promote', from.node)];
  const demoted = { ...from, role: 'Unpromoted' };
  if (demotion && promotion && !blocked.includes(promotion)) return [entry('Re-promote', promotion, from, from)];
  if (demotion) return [entry('Demote', demotion, from, demoted)];
  return promotion ? [entry('Promote', promotion, demoted, { ...from, role: 'Promoted' })] : [];
}

const restartVerb = (stopping: readonly ReachedCopy[], { node }: ReachedCopy, start: SlotStep): SummaryVerb =>
  stopping.some(({ recovery }) => recovery !== null) ? 'Recover' : node === start.node ? 'Restart' : 'Move';

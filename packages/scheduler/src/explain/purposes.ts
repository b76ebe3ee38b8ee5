/**
 * Describes the purpose of each planned action: the change that it belongs to, or the condition that requires it.
 *
 * `diagnosis/changes.ts` finds the causes of the change itself.
 */

import { t } from '@nyx/foundation';
import type { GraphAction, Schedule } from '../plan/schedule.ts';
import { changeWords, intervalWords, operationWords, reasonWords } from './words.ts';

/** Returns the purpose of the action as a clause. */
export function purposeOf(plan: Schedule, action: GraphAction): string {
  const { reason, notify } = action;
  const [resource, node] = [action.resource ?? '', action.node ?? ''];
  switch (action.kind) {
    case 'probe':
      return t`the state of ${resource} on ${node} is unknown`;
    case 'monitor':
      return t`${resource} is monitored every ${intervalWords(action.intervalMs)} while it is active there`;
    case 'cancel':
      return t`the recurring monitor is no longer needed on that node`;
    case 'notify':
      return notify?.type === 'pre'
        ? t`the clone instances are notified before the ${operationWords(notify.operation)}`
        : t`the clone instances are notified after the ${operationWords(notify?.operation ?? '')}`;
    case 'fence':
      return fencingWords(plan, action);
    case 'shutdown':
      return t`${node} requested a shutdown, and nothing blocks it`;
    case 'clearFailCount':
      return reason === null
        ? t`the fail count of ${resource} is cleared`
        : t`the fail count of ${resource} is cleared: ${reasonWords(reason)}`;
    case 'deleteHistory':
      return t`the resource's operation history on that node is no longer needed`;
    case 'pseudo':
      return t`pseudo-action that only orders other actions`;
    default:
      return changeOf(plan, action);
  }
}

function fencingWords(plan: Schedule, { node, reason, operation }: GraphAction): string {
  if (operation === 'on') return t`${node ?? ''} must be unfenced before it may run resources`;
  const verdict = plan.nodes.find((each) => each.node === node);
  const recorded = verdict?.reason ?? reason;
  return recorded === null ? t`${node ?? ''} is unclean` : reasonWords(recorded);
}

function changeOf(plan: Schedule, { resource, node, reason }: GraphAction): string {
  const own = plan.summary.filter((entry) => entry.resource === resource);
  const entry = own.find(({ fromNode, toNode }) => fromNode === node || toNode === node) ?? own[0];
  const recorded = reason ?? entry?.reason ?? null;
  if (recorded === null) return entry ? changeWords(entry) : t`the plan requires this action`;
  return entry ? t`${changeWords(entry)}, because ${reasonWords(recorded)}` : reasonWords(recorded);
}

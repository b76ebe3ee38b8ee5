/**
 * Describes the purpose of each planned action: the change that it belongs to, or the condition that requires it.
 *
 * `decisive.ts` finds the causes of the change itself.
 */
import type { GraphAction, Schedule } from '../plan/schedule.ts';
import { changeWords, intervalWords, reasonWords } from './words.ts';

/** Returns the purpose of the action as a clause. */
export function purposeOf(plan: Schedule, action: GraphAction): string {
  const { resource, node, reason } = action;
  switch (action.kind) {
    case 'probe':
      return `the state of ${resource} on ${node} is unknown`;
    case 'monitor':
      return `${resource} is monitored every ${intervalWords(action.intervalMs)} while it is active there`;
    case 'cancel':
      return 'the recurring monitor is no longer needed on that node';
    case 'notify':
      return (
        `the clone instances are notified ${action.notify?.type === 'pre' ? 'before' : 'after'} ` +
        `the ${action.notify?.operation}`
      );
    case 'fence':
      return fencingWords(plan, action);
    case 'shutdown':
      return `${node} requested a shutdown, and nothing blocks it`;
    case 'clearFailCount':
      return reason === null
        ? `the fail count of ${resource} is cleared`
        : `the fail count of ${resource} is cleared: ${reasonWords(reason)}`;
    case 'deleteHistory':
      return "the resource's operation history on that node is no longer needed";
    case 'pseudo':
      return 'pseudo-action that only orders other actions';
    default:
      return changeOf(plan, action);
  }
}

function fencingWords(plan: Schedule, { node, reason, operation }: GraphAction): string {
  if (operation === 'on') return `${node} must be unfenced before it may run resources`;
  const verdict = plan.nodes.find((each) => each.node === node);
  return verdict?.reason ?? reason ?? `${node} is unclean`;
}

function changeOf(plan: Schedule, { resource, node, reason }: GraphAction): string {
  const own = plan.summary.filter((entry) => entry.resource === resource);
  const entry = own.find(({ fromNode, toNode }) => fromNode === node || toNode === node) ?? own[0];
  const words = reason ?? entry?.reason ?? null;
  const because = words === null ? '' : `, because ${reasonWords(words)}`;
  return entry
    ? `${changeWords(entry)}${because}`
    : words === null
      ? 'the plan requires this action'
      : reasonWords(words);
}

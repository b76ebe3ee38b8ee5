/**
 * Defines the questions that can be asked about a plan. Two plans make the same decision if their answers to a question
 * are equal.
 */
import type { Schedule } from '../plan/schedule.ts';
import { stripInstance } from '../state/names.ts';
import type { Members } from './members.ts';

/**
 * A question about a plan:
 * - `placement`: the node and role assigned to the resource and each of its members.
 * - `change`: the changes that the plan summary lists for the resource.
 * - `presence`: whether the resource is assigned to the node, in `role` if given.
 * - `blocked`: whether the resource is blocked or has a required action that is not runnable.
 * - `action`: whether the plan contains the action with this ID.
 */
export type Question =
  | { readonly about: 'placement'; readonly resource: string }
  | { readonly about: 'change'; readonly resource: string }
  | { readonly about: 'presence'; readonly resource: string; readonly node: string; readonly role?: 'Promoted' }
  | { readonly about: 'blocked'; readonly resource: string }
  | { readonly about: 'action'; readonly action: string };

/** Returns the plan's answer to the question as a string for comparison. */
export function answer(plan: Schedule, question: Question, members: Members): string {
  switch (question.about) {
    case 'placement':
      return places(plan, members(plan, question.resource));
    case 'change':
      return changes(plan, members(plan, question.resource));
    case 'presence':
      return String(isPresent(plan, question, members(plan, question.resource)));
    case 'blocked':
      return String(isBlocked(plan, members(plan, question.resource)));
    default:
      return String(plan.graph.actions.some((action) => action.id === question.action));
  }
}

function isPresent(
  plan: Schedule,
  { node, role }: { readonly node: string; readonly role?: 'Promoted' },
  ids: ReadonlySet<string>,
): boolean {
  return plan.assignment.resources.some(
    ({ resource, nextNode, nextRole }) =>
      ids.has(resource) && nextNode === node && nextRole !== 'Stopped' && (role === undefined || nextRole === role),
  );
}

const isBlocked = (plan: Schedule, ids: ReadonlySet<string>): boolean =>
  plan.blocked.some(({ resource }) => ids.has(resource)) ||
  plan.assignment.resources.some(({ resource, blocked }) => blocked && ids.has(resource));

// Clone instances are interchangeable, so ignore the instance numbers.
function places(plan: Schedule, ids: ReadonlySet<string>): string {
  return plan.assignment.resources
    .filter(({ resource }) => ids.has(resource))
    .map(({ resource, nextNode, nextRole }) =>
      nextNode === null || nextRole === 'Stopped'
        ? `${stripInstance(resource)} nowhere`
        : `${stripInstance(resource)} ${nextRole} on ${nextNode}`,
    )
    .toSorted()
    .join('; ');
}

function changes(plan: Schedule, ids: ReadonlySet<string>): string {
  return plan.summary
    .flatMap((entry) => {
      const { resource } = entry;
      if (resource === null || !ids.has(resource)) return [];
      const { verb, fromNode, toNode, fromRole, toRole, blocked } = entry;
      return [[verb, stripInstance(resource), fromRole, fromNode, toRole, toNode, blocked].join(' ')];
    })
    .toSorted()
    .join('; ');
}

/**
 * Implements `why` and `why-not`. The answer points the operator to the root cause, and gives no reasons if the
 * resource is healthy.
 *
 * Reasons are derived from the plan, which records every contribution to each score. Only if that yields no reason is
 * the scheduler run repeatedly to find the facts that change its decision (`decisive.ts`).
 */
import { NyxError, t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { ResourceAssignment } from '../plan/schedule.ts';
import { requireNode, unknownName } from '../simulate/model-names.ts';
import { stripInstance } from '../state/names.ts';
import { memberReasons, promotionReasons } from './candidates.ts';
import { causesToReasons, remedyOf } from './diagnosis/cause.ts';
import { type Diagnosis, diagnose, diagnoseAbsence } from './diagnosis/diagnose.ts';
import { ineffectiveConstraints } from './diagnosis/ineffective-constraints.ts';
import { orderWords, stepsOf } from './diagnosis/steps.ts';
import { Explainer } from './explainer.ts';
import { configuredTree } from './facts/fact.ts';
import { type Paused, runToCompletion } from './paused.ts';
import type { Question } from './question.ts';
import type { WhyAnswer, WhyNotAnswer } from './reasons.ts';

/**
 * Explains the placement and planned actions of a resource of any kind, or of an instance (`id:N`). Throws
 * `NYX_SCHEDULER_UNKNOWN_NAME` if the resource does not exist.
 */
export const why = (model: ClusterModel, resource: string): WhyAnswer => runToCompletion(askWhy(model, resource));

/** The pausable form of {@link why}. */
export function* askWhy(model: ClusterModel, resource: string): Paused<WhyAnswer> {
  const explainer = new Explainer(model);
  const members = requireResource(explainer, resource);
  const { lookup } = explainer;
  const question = { about: 'change', resource } as const;
  return {
    ...(yield* explained(explainer, resource, diagnose(lookup, resource), question)),
    actions: stepsOf(lookup, new Set(members.map((member) => member.resource))),
    orders: orderWords(lookup, resource),
  };
}

/**
 * Explains why the resource is not assigned to the node (in `role`, if given) or, if it is assigned there, why it is.
 * Throws `NYX_SCHEDULER_UNKNOWN_NAME` if the resource or node does not exist.
 */
export const whyNot = (
  model: ClusterModel,
  resource: string,
  node: string,
  role: 'Promoted' | null = null,
): WhyNotAnswer => runToCompletion(askWhyNot(model, resource, node, role));

/** The pausable form of {@link whyNot}. */
export function* askWhyNot(
  model: ClusterModel,
  resource: string,
  node: string,
  role: 'Promoted' | null,
): Paused<WhyNotAnswer> {
  requireNode(model, node);
  const explainer = new Explainer(model);
  const members = requireResource(explainer, resource);
  const isAssigned = members.some(
    ({ nextNode, nextRole }) => nextNode === node && nextRole !== 'Stopped' && (role === null || nextRole === role),
  );
  const { lookup } = explainer;
  const diagnosis = isAssigned ? diagnose(lookup, resource) : diagnoseAbsence(lookup, resource, node, role);
  const question = { about: 'presence', resource, node, ...(role === null ? {} : { role }) } as const;
  return { ...(yield* explained(explainer, resource, diagnosis, question)), node, role, isAssigned };
}

function* explained(
  explainer: Explainer,
  resource: string,
  { sentence, causes, isHealthy, isDecidedByScore }: Diagnosis,
  question: Question,
): Paused<Omit<WhyAnswer, 'actions' | 'orders'>> {
  const { lookup } = explainer;
  const members = lookup.members(resource);
  return {
    resource,
    sentence,
    reasons: causesToReasons(causes),
    because: isHealthy || causes.length > 0 ? null : yield* explainer.because(question, resource),
    remarks: ineffectiveConstraints(lookup)
      .filter(({ resources }) => resources.some((id) => members.some((member) => lookup.refersTo(id, member.resource))))
      .map((ineffective) => ineffective.sentence),
    suggestion: remedyOf(causes),
    isDecidedByScore,
    members: members.map(memberReasons),
    promotions: promotionReasons(lookup, members),
  };
}

/** Returns the members of the resource. If it does not exist, throws an error that suggests the closest name. */
function requireResource({ model, lookup }: Explainer, resource: string): readonly ResourceAssignment[] {
  const members = lookup.members(resource);
  if (members.length > 0) return members;
  if (lookup.node(resource)) {
    throw new NyxError('NYX_SCHEDULER_UNKNOWN_NAME', t`${resource} is a node, not a resource`, {
      data: { what: 'resource', name: resource },
      remedy: t`To see the state of the node, run: nyxctl status`,
    });
  }
  const known = new Set([
    ...model.resources.flatMap(configuredTree).map(({ id }) => id),
    ...lookup.plan.assignment.resources.map((each) => stripInstance(each.resource)),
  ]);
  throw unknownName('resource', resource, [...known]);
}

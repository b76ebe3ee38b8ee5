/** Implements `what-if`: compares the plan under a set of assumptions with the plan for the actual cluster state. */
import type { ClusterModel } from '../model/cluster-model.ts';
import type { Schedule } from '../plan/schedule.ts';
import { schedule } from '../schedule.ts';
import { withPresentSettings } from '../settings/present-settings.ts';
import { assume } from './assumption.ts';
import { membersOf } from './members.ts';
import { predictPlacements } from './predicted-placements.ts';
import type { WhatIfAnswer } from './reasons.ts';
import { changeWords, describeEntry, nextWords, reasonWords, runsAfterPlan } from './words.ts';

/**
 * Returns what the cluster would do under the assumptions. See `assumption.ts` for their syntax and the errors thrown.
 */
export function whatIf(written: ClusterModel, assumptions: readonly string[]): WhatIfAnswer {
  const model = withPresentSettings(written);
  const { model: assumed, sentences } = assume(model, assumptions);
  const before = schedule(model);
  const after = schedule(assumed);
  return {
    assumed: sentences,
    differences: topResources(before, after).flatMap((resource) => difference(resource, before, after, model)),
    placements: predictPlacements(model, assumed),
    lostNodes: assumed.nodes.filter(({ presence }) => presence === 'lost').map(({ name }) => name),
    services: null,
    obstacle: null,
    uncertain: false,
    witness: null,
    changes: after.summary.map(changeWords),
    summary: after.summary.map(describeEntry),
    blocked: after.blocked.map(({ resource, reason }) => ({ resource, sentence: reasonWords(reason) })),
  };
}

const topResources = (...plans: readonly Schedule[]): readonly string[] => [
  ...new Set(plans.flatMap((plan) => plan.assignment.resources.map(({ top }) => top))),
];

function difference(
  resource: string,
  before: Schedule,
  after: Schedule,
  model: ClusterModel,
): WhatIfAnswer['differences'] {
  const members = (plan: Schedule) => new Set(membersOf(model, plan, resource).map((each) => each.resource));
  const was = nextWords(before, members(before));
  const willBe = nextWords(after, members(after));
  if (was === willBe) return [];
  const runs = (plan: Schedule): boolean => runsAfterPlan(plan, members(plan));
  return [{ resource, before: was, after: willBe, runsBefore: runs(before), runsAfter: runs(after) }];
}

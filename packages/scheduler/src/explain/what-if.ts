/** Implements `what-if`: compares what the cluster would do under a set of assumptions with what it does without them. */
import type { ClusterModel } from '../model/cluster-model.ts';
import type { ActionKind, Schedule, SummaryEntry } from '../plan/schedule.ts';
import { schedule } from '../schedule.ts';
import type { Round, Settled } from '../simulate/settle.ts';
import { readAssumptions } from './assumption.ts';
import { membersOf } from './members.ts';
import { predictPlacements } from './predicted-placements.ts';
import type { Predictor } from './predictor.ts';
import type { WhatIfAnswer } from './reasons.ts';
import { changeWords, describeEntry, nextWords, reasonWords, runsAfterPlan } from './words.ts';

/** Follows all plans until the cluster is idle. See `assumption.ts` for the syntax of `texts`, and the errors thrown. */
export function whatIf(cluster: Predictor, texts: readonly string[]): WhatIfAnswer {
  const { sentences, ...assumptions } = readAssumptions(cluster.model, texts);
  const assumed = cluster.assume(assumptions);
  const [baseline, outcome] = [cluster.assume({ edits: [], events: [] }).run({}), assumed.run({})];
  const [before, after] = [lastChangeOf(baseline), lastChangeOf(outcome)];
  const idle = schedule(outcome.model);
  // An entry that only an earlier plan blocks has merely waited.
  const entries = [...outcome.rounds.flatMap(inOrderOfCompletion), ...idle.summary.filter(({ blocked }) => blocked)];
  const summary = [...new Map(entries.map((entry) => [changeWords(entry), entry])).values()];
  return {
    assumed: sentences,
    differences: topResources(before, after).flatMap((resource) => difference(resource, before, after, cluster.model)),
    placements: predictPlacements(baseline, outcome),
    lostNodes: assumed.model.nodes.filter(({ presence }) => presence === 'lost').map(({ name }) => name),
    services: null,
    obstacle: null,
    uncertain: false,
    witness: null,
    changes: summary.map(changeWords),
    summary: summary.map(describeEntry),
    blocked: idle.blocked.map(({ resource, reason }) => ({ resource, sentence: reasonWords(reason) })),
  };
}

const ROLE_CHANGES: readonly ActionKind[] = ['start', 'stop', 'promote', 'demote', 'migrateFrom'];

/** A summary is in the order of the configuration, where a promotion can precede the stop that it waits for. */
function inOrderOfCompletion({ plan, executions }: Round): readonly SummaryEntry[] {
  const ends = new Map(
    executions.flatMap(({ action: { kind, resource } }, index) =>
      ROLE_CHANGES.includes(kind) ? [[resource, index] as const] : [],
    ),
  );
  // The stop on a fenced node is no action of its own, and is complete with the fencing.
  const endOf = ({ verb, resource }: SummaryEntry): number => (verb === 'Fence' ? -2 : (ends.get(resource) ?? -1));
  return plan.summary.filter(({ blocked }) => !blocked).sort((one, other) => endOf(one) - endOf(other));
}

/** Returns the last plan that changes anything. It has the final placement, and the reasons for it. */
const lastChangeOf = ({ rounds, model }: Settled): Schedule =>
  rounds.findLast(({ plan }) => plan.summary.some(({ blocked }) => !blocked))?.plan ?? schedule(model);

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

/**
 * Runs a simulation: injects events, computes the plan and optionally executes plans until the cluster is stable. The
 * result is plain data and omits resource parameters, which may contain secrets.
 */

import type { ClusterModel } from '../model/cluster-model.ts';
import { uncleanNodes } from '../observe/observe.ts';
import { type ResourceActivity, resourceActivity } from '../observe/resource-activity.ts';
import type { AssignedRole, GraphAction, GraphEdge, Schedule } from '../plan/schedule.ts';
import { schedule } from '../schedule.ts';
import type { Execution } from '../simulate/apply-plan.ts';
import { requireNode, requirePrimitive } from '../simulate/model-names.ts';
import { readAssumptions } from './assumption.ts';
import { shownScore } from './candidates.ts';
import { ineffectiveConstraints } from './diagnosis/ineffective-constraints.ts';
import { PlanIndex } from './diagnosis/plan-index.ts';
import { readOperationResult } from './operation-result.ts';
import type { Predictor } from './predictor.ts';
import type { DescribedEntry } from './reasons.ts';
import { describeEntry, reasonWords } from './words.ts';

export interface SimulationInput {
  /** The assumptions to apply before scheduling, in order and in the syntax of `assumption.ts`. */
  readonly assume: readonly string[];
  /** Operations that fail once, the first time they run, each as `RESOURCE_OPERATION_INTERVAL@NODE=CODE`. */
  readonly failures: readonly string[];
  /** The nodes whose fencing fails. */
  readonly fencingFails: readonly string[];
  /** If true, plans are executed until no actions remain. If false, only the first plan is computed. */
  readonly run: boolean;
}

/** One action of a plan, without the parameters and meta attributes for its agent. */
export interface SimulatedAction
  extends Pick<GraphAction, 'id' | 'kind' | 'operation' | 'resource' | 'node' | 'intervalMs' | 'notify'> {
  readonly reason: string | null;
  /**
   * The action's simulated outcome. It is `planned` if the plan was only computed and not executed, or if the action
   * was already in flight.
   */
  readonly outcome: Execution['outcome'] | 'planned';
}

export interface SimulatedScore {
  readonly resource: string;
  readonly node: string;
  readonly score: number;
}

export interface SimulatedTransition {
  readonly summary: readonly DescribedEntry[];
  /** The plan's actions: in execution order if their execution was simulated, otherwise in graph order. */
  readonly actions: readonly SimulatedAction[];
  readonly edges: readonly GraphEdge[];
  /** The score of each node for each primitive. */
  readonly scores: readonly SimulatedScore[];
}

/** The state of a primitive or clone instance (`id:N`). */
export interface SimulatedResource {
  readonly resource: string;
  readonly role: AssignedRole;
  readonly nodes: readonly string[];
  /** `unclean` if its node is lost or must be fenced. `null` for a healthy, managed resource. */
  readonly condition: 'blocked' | 'failed' | 'unclean' | 'unmanaged' | null;
}

export interface Simulation {
  /** One sentence for each assumption. */
  readonly assumed: readonly string[];
  /** The resources under the assumptions, before any plan. */
  readonly before: readonly SimulatedResource[];
  /** One sentence for each constraint that has no effect, with the reason. */
  readonly remarks: readonly string[];
  /** The first plan or, if plans are executed, every non-empty plan. There is always at least one entry. */
  readonly transitions: readonly [SimulatedTransition, ...SimulatedTransition[]];
  /** True if the simulated cluster reached a stable state. `null` if the simulation only computed the first plan. */
  readonly settled: boolean | null;
  /** The resources at the end. `null` if the simulation only computed the first plan. */
  readonly after: readonly SimulatedResource[] | null;
}

/**
 * Runs a simulation. Throws `NYX_CLUSTER_UNKNOWN_*` if the request uses a name that is not in the
 * model, `NYX_SCHEDULER_ASSUMPTION` if it cannot be parsed, and any error that `schedule` throws.
 */
export function simulate(cluster: Predictor, request: SimulationInput): Simulation {
  const { model } = cluster;
  const failures = request.failures.map(readOperationResult);
  for (const { resource, node } of failures) {
    requirePrimitive(model, resource);
    requireNode(model, node);
  }
  for (const node of request.fencingFails) requireNode(model, node);
  const { sentences, ...assumptions } = readAssumptions(model, request.assume);
  const assumed = cluster.assume(assumptions);
  const first = schedule(assumed.model);
  const end = request.run ? assumed.run({ failures, fencingFails: request.fencingFails }) : null;
  const [round = transition(first, null), ...later] =
    end?.rounds.map(({ plan, executions }) => transition(plan, executions)) ?? [];
  return {
    assumed: sentences,
    before: resourcesIn(assumed.model),
    remarks: [...new Set(ineffectiveConstraints(new PlanIndex(assumed.model, first)).map(({ sentence }) => sentence))],
    transitions: [round, ...later],
    settled: end?.settled ?? null,
    after: end && resourcesIn(end.model),
  };
}

function resourcesIn(model: ClusterModel): readonly SimulatedResource[] {
  const unclean = uncleanNodes(model);
  const conditionOf = ({ activeOn, blocked, failure, managed }: ResourceActivity): SimulatedResource['condition'] => {
    if (blocked) return 'blocked';
    if (failure && !failure.ignored) return 'failed';
    if (activeOn.some((node) => unclean.includes(node))) return 'unclean';
    return managed ? null : 'unmanaged';
  };
  return resourceActivity(model).map((each) => ({
    resource: each.resource,
    role: each.role,
    nodes: each.activeOn,
    condition: conditionOf(each),
  }));
}

function transition(plan: Schedule, executions: readonly Execution[] | null): SimulatedTransition {
  return {
    summary: plan.summary.map(describeEntry),
    actions: executions
      ? executions.map(({ action, outcome }) => simulated(action, outcome))
      : plan.graph.actions.map((action) => simulated(action, 'planned')),
    edges: plan.graph.edges,
    scores: plan.assignment.resources.flatMap(({ resource, candidates }) =>
      candidates.map((candidate) => ({ resource, node: candidate.node, score: shownScore(candidate) })),
    ),
  };
}

const simulated = (
  { id, kind, operation, resource, node, intervalMs, notify, reason }: GraphAction,
  outcome: SimulatedAction['outcome'],
): SimulatedAction => ({
  id,
  kind,
  operation,
  resource,
  node,
  intervalMs,
  notify,
  reason: reason && reasonWords(reason),
  outcome,
});

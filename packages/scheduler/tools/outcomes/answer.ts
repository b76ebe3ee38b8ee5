/**
 * Asks one build of the scheduler about a CIB, through its public API. The answer is plain data, so that another build can
 * give it in a process of its own.
 */

import type * as Scheduler from '../../src/index.ts';
import { lackingSetting } from './lacking-settings.ts';
import { type Step, type StepGraph, stepOf } from './step.ts';

export interface Input {
  readonly cib: string;
  readonly nowMs: number;
}

export interface ActiveInstance {
  readonly resource: string;
  readonly node: string;
  readonly isPromoted: boolean;
}

/** What Nyx and Pacemaker can both tell about an input. */
export interface Decisions {
  readonly firstPlan: StepGraph;
  /** The steps of each plan, until the cluster has settled. */
  readonly rounds: readonly (readonly Step[])[];
  readonly activeAtEnd: readonly ActiveInstance[];
}

/** A primitive or clone instance in the first plan. */
export interface PlannedInstance
  extends Pick<Scheduler.ResourceAssignment, 'resource' | 'top' | 'currentRole' | 'currentNodes' | 'nextNode'> {
  readonly availableNodes: readonly string[];
  readonly isBlocked: boolean;
}

export interface Planned extends Decisions {
  readonly kind: 'planned';
  readonly hasSettled: boolean;
  readonly monitorsAtEnd: readonly Step[];
  readonly summary: readonly string[];
  readonly instances: readonly PlannedInstance[];
  /** The values that go with each step of the first plan, by its index. */
  readonly arguments: readonly Readonly<Record<string, unknown>>[];
}

/** `refused` means that the CIB has a feature that the build does not support. */
export type Answer = Planned | { readonly kind: 'refused' | 'failed'; readonly message: string };

type Build = Pick<typeof Scheduler, 'readCib' | 'schedule' | 'settle' | 'resourceActivity'>;

export function answerOf(build: Build, { cib, nowMs }: Input): Answer {
  try {
    const lacking = lackingSetting(cib);
    if (lacking !== null) return { kind: 'refused', message: `Nyx lacks ${lacking}` };
    return planned(build, build.readCib(cib, { nowMs }));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return 'code' in error && error.code === 'NYX_SCHEDULER_UNSUPPORTED'
      ? { kind: 'refused', message: error.message }
      : { kind: 'failed', message: error.stack ?? error.message };
  }
}

function planned(build: Build, model: Scheduler.ClusterModel): Planned {
  const { rounds, settled, model: end } = build.settle(model);
  const plan = rounds[0]?.plan ?? build.schedule(model);
  const { actions, edges } = plan.graph;
  const indexes = new Map(actions.map(({ id }, index) => [id, index]));
  const indexOf = (id: string): number => indexes.get(id) ?? -1;
  return {
    kind: 'planned',
    firstPlan: { steps: actions.map(stepOf), edges: edges.map(({ first, then }) => [indexOf(first), indexOf(then)]) },
    rounds: rounds.map(({ executions }) =>
      executions.flatMap(({ action, outcome }) => (outcome === 'skipped' ? [] : (stepOf(action) ?? []))),
    ),
    activeAtEnd: build
      .resourceActivity(end)
      .flatMap(({ resource, role, activeOn }) =>
        activeOn.map((node) => ({ resource, node, isPromoted: role === 'Promoted' })),
      ),
    hasSettled: settled,
    monitorsAtEnd: end.history.flatMap(runningMonitors),
    summary: plan.summary.map(summaryLine),
    instances: instancesOf(plan),
    arguments: actions.map((action) =>
      action.kind === 'pseudo' || action.kind === 'fence' ? {} : argumentsOf(action),
    ),
  };
}

/** A start or a stop ends the monitors that began before it. */
function runningMonitors({ resource, node, operations }: Scheduler.ResourceHistory): readonly Step[] {
  const ends = operations.filter(({ operation }) => operation === 'start' || operation === 'stop');
  return operations
    .filter(
      ({ id, intervalMs, status, callId }) =>
        // The record of the last failure outlasts its monitor.
        intervalMs > 0 &&
        status === 'done' &&
        !id.endsWith('_last_failure_0') &&
        ends.every((end) => end.callId < callId),
    )
    .map(({ intervalMs }) => ({ verb: 'monitor', detail: String(intervalMs), resource, node }));
}

function summaryLine(entry: Scheduler.SummaryEntry): string {
  const { verb, fenceOperation, node, resource, fromRole, fromNode, toRole, toNode, blocked, reason } = entry;
  const change = resource === null ? [fenceOperation, node] : [resource, fromRole, fromNode, '->', toRole, toNode];
  return [verb, ...change, blocked && 'blocked', reason && `(${reason.code})`].filter(Boolean).join(' ');
}

function instancesOf({ assignment, summary, blocked }: Scheduler.Schedule): readonly PlannedInstance[] {
  const held = new Set([...blocked, ...summary.filter((entry) => entry.blocked)].map(({ resource }) => resource));
  return assignment.resources.map(({ resource, top, currentRole, currentNodes, nextNode, candidates }) => ({
    resource,
    top,
    currentRole,
    currentNodes,
    nextNode,
    availableNodes: candidates.filter(({ available }) => available).map(({ node }) => node),
    isBlocked: held.has(resource),
  }));
}

function argumentsOf(action: Scheduler.GraphAction): Readonly<Record<string, unknown>> {
  const { operation, recordedAs, parameters, meta, timeoutMs, expectedExitCode, digests } = action;
  const { migrateSource, migrateTarget, failureIgnored, inFlight } = action;
  return {
    ...{ operation, recordedAs, parameters, meta, timeoutMs, expectedExitCode, digests },
    ...{ migrateSource, migrateTarget, failureIgnored, inFlight },
  };
}

/**
 * Chooses the node of each retry, by asking the scheduler what would happen if the failures there were waived.
 *
 * Everything else that keeps a resource off a node stays in the model: standby, constraints, promotion scores and
 * claims. So an attempt cannot override any of them. All services share the trials, because one fault can stop hundreds.
 */

import { type PlacedPrimitive, primitiveOf, topLevelOf, withoutNumber } from '@nyx/config';
import type { ClusterModel, GraphAction, Schedule } from '@nyx/scheduler';
import type { PartitionRole } from '../../replicated/agreement/primary-component.ts';
import { actionsFor } from '../../replicated/rules/safety.ts';
import { isHardError } from '../../replicated/rules/waivers.ts';
import { type ConfiguredState, onlineNames } from '../../replicated/state/cluster-state.ts';
import type { Instance, InstanceKey } from '../../replicated/state/instance.ts';
import { makesRun } from '../../replicated/state/instance-queries.ts';
import { workingResources } from './working-resources.ts';

export interface TrialView extends ConfiguredState {
  readonly epochMs: number;
  readonly partitionRole: PartitionRole;
  readonly model: ClusterModel;
  /** The plan for `model`. */
  readonly plan: Schedule;
  readonly schedule: (model: ClusterModel) => Schedule;
}

/** A service that lacks resources which the plan does not start. */
export interface StrandedService {
  readonly id: string;
  /** Its own primitives, and those that it needs. */
  readonly members: readonly PlacedPrimitive[];
  readonly attempts: number;
  /** The resources that it lacks, by their names in the state. */
  readonly missing: readonly string[];
  readonly waivable: readonly Instance[];
}

interface Attempt<Service extends StrandedService> {
  readonly service: Service;
  /** The instances whose failures are waived. */
  readonly instances: readonly Instance[];
  /** The primitives that it may start or move. */
  readonly resources: readonly string[];
  /** Whether prerequisites that run must move. Known after the trial. */
  readonly moves?: boolean;
}

/** So many attempts stay with the running prerequisites. After them, every second one may move those. */
const ATTEMPTS_IN_PLACE = 4;

const INTERRUPTIONS: readonly GraphAction['kind'][] = ['stop', 'demote', 'migrateTo'];

/** Returns at most one attempt for each service. Together, they interrupt no service that works. */
export function chooseAttempts<Service extends StrandedService>(
  view: TrialView,
  services: readonly Service[],
): readonly Attempt<Service>[] {
  if (services.length === 0) return [];
  const trial = { ...view, working: workingResources(view, view.model) };
  const possible = onlineNames(view.state).flatMap((node) =>
    usefulAttempts(
      trial,
      services.map((service) => attemptOn(trial, service, node)).filter(({ instances }) => instances.length > 0),
    ),
  );
  const chosen = [...Map.groupBy(possible, ({ service }) => service)].flatMap(([{ attempts }, own]) => {
    const inTurn = own.toSorted((one, other) => lastFailure(one) - lastFailure(other));
    const staysInPlace = attempts < ATTEMPTS_IN_PLACE || attempts % 2 === 1;
    return (staysInPlace && inTurn.find(({ moves }) => !moves)) || inTurn.slice(0, 1);
  });
  // Attempts that are harmless by themselves can together displace a service, for example by their utilization.
  return chosen.length > 1 && tryOut(trial, chosen).disturbed.size > 0 ? chosen.slice(0, 1) : chosen;
}

/**
 * A clone that serves nowhere is tried on all nodes at once, as in a cold start. Its agent can then compare the replicas,
 * and does not promote a stale one only because that started first.
 */
const attemptOn = <Service extends StrandedService>(
  { configuration, working }: Trial,
  service: Service,
  node: string,
) => ({
  service,
  resources: [
    ...new Set([
      ...service.missing.map(withoutNumber),
      ...service.members.flatMap((each) => (working.has(topLevelOf(each)) ? [] : each.primitive.id)),
    ]),
  ],
  instances: service.waivable.filter(
    (each) =>
      each.node === node ||
      (primitiveOf(configuration, each.resource)?.clone && service.missing.includes(each.resource)),
  ),
});

const lastFailure = ({ instances }: Attempt<StrandedService>): number =>
  Math.max(
    ...instances
      .flatMap(({ failures, history }) => [...failures.map(({ latest }) => latest), ...history.filter(isHardError)])
      .map(({ callId }) => callId),
  );

type Trial = TrialView & { readonly working: ReadonlySet<string> };

/** Returns the attempts that would bring their service closer to running, and disturb no other. */
function usefulAttempts<Service extends StrandedService>(
  trial: Trial,
  attempts: readonly Attempt<Service>[],
): readonly Attempt<Service>[] {
  if (attempts.length === 0) return [];
  const { actions, interrupted, disturbed } = tryOut(trial, attempts);
  if (disturbed.size === 0)
    return attempts
      .filter((attempt) => makesProgress(trial, attempt, actions))
      .map((attempt) => ({
        ...attempt,
        moves: attempt.service.members.some((each) => interrupted.has(topLevelOf(each))),
      }));
  if (attempts.length === 1) return [];
  // The plan does not say which waiver has caused a stop.
  const half = attempts.length >> 1;
  return [attempts.slice(0, half), attempts.slice(half)].flatMap((part) => usefulAttempts(trial, part));
}

function makesProgress(
  { configuration, working }: Trial,
  { service, instances }: Attempt<StrandedService>,
  actions: readonly GraphAction[],
): boolean {
  // A replica gets its promotion score only once it runs, so no plan shows that its dependents could follow it.
  const replicas = instances
    .map(({ resource }) => resource)
    .filter((name) => !working.has(service.id) && primitiveOf(configuration, name)?.clone?.promotion);
  return [...service.missing, ...replicas].some((name) => actionsFor(actions, name).some(({ kind }) => makesRun(kind)));
}

/** Plans with the waivers. Returns the top-level resources that only they interrupt, and the working ones among those. */
function tryOut(
  { configuration, model, plan, schedule, working }: Trial,
  attempts: readonly Attempt<StrandedService>[],
) {
  const keyOf = ({ resource, node }: InstanceKey): string => `${resource} ${node}`;
  const waived = new Set(attempts.flatMap(({ instances }) => instances.map(keyOf)));
  const { actions } = schedule({
    ...model,
    failCounts: model.failCounts.map((each) => (waived.has(keyOf(each)) ? { ...each, isWaived: true } : each)),
    history: model.history.map((each) =>
      waived.has(keyOf(each)) && each.operations.some(isHardError) ? { ...each, operations: [] } : each,
    ),
  }).graph;
  const interrupted = new Set(
    actions.flatMap(({ kind, recordedAs, node }) => {
      if (recordedAs === null || !INTERRUPTIONS.includes(kind)) return [];
      const isPlanned = actionsFor(plan.graph.actions, recordedAs).some(
        (each) => each.kind === kind && each.node === node,
      );
      const placed = primitiveOf(configuration, recordedAs);
      return placed && !isPlanned ? topLevelOf(placed) : [];
    }),
  );
  return { actions, interrupted, disturbed: new Set([...interrupted].filter((top) => working.has(top))) };
}

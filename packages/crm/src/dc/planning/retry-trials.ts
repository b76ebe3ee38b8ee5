/**
 * Chooses the node of each retry, by asking the scheduler what would happen if the failures there were waived.
 *
 * An attempt only starts and promotes. Clients may be using what still runs, and an administrator may be repairing it.
 * Everything else that keeps a resource off a node stays in the model: standby, constraints, promotion scores and
 * claims. So an attempt cannot override any of them. All services share the trials, because one fault can stop hundreds.
 */

import { allowsRetry, type PlacedPrimitive, primitiveOf } from '@nyx/config';
import type { ClusterModel, GraphAction, Schedule } from '@nyx/scheduler';
import type { PartitionRole } from '../../replicated/agreement/primary-component.ts';
import { actionsFor } from '../../replicated/rules/safety.ts';
import { isHardError } from '../../replicated/rules/waivers.ts';
import { type ConfiguredState, onlineNames } from '../../replicated/state/cluster-state.ts';
import type { Instance, InstanceKey } from '../../replicated/state/instance.ts';
import { makesRun } from '../../replicated/state/instance-queries.ts';

export interface TrialView extends ConfiguredState {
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
}

const INTERRUPTIONS: readonly GraphAction['kind'][] = ['stop', 'demote', 'migrateTo'];

/** Returns at most one attempt for each service. Together, they interrupt nothing that runs. */
export function chooseAttempts<Service extends StrandedService>(
  view: TrialView,
  services: readonly Service[],
): readonly Attempt<Service>[] {
  const possible = onlineNames(view.state).flatMap((node) =>
    usefulAttempts(
      view,
      services.map((service) => attemptOn(view, service, node)).filter(({ instances }) => instances.length > 0),
    ),
  );
  const chosen = [...Map.groupBy(possible, ({ service }) => service).values()].flatMap((own) =>
    own.toSorted((one, other) => lastFailure(one) - lastFailure(other)).slice(0, 1),
  );
  // Attempts that are harmless by themselves can together displace a service, for example by their utilization.
  return chosen.length > 1 && doesHarm(view, tryOut(view, chosen)) ? chosen.slice(0, 1) : chosen;
}

function attemptOn<Service extends StrandedService>(
  { configuration }: TrialView,
  service: Service,
  node: string,
): Attempt<Service> {
  const instances = service.waivable.filter((each) => {
    const clone = primitiveOf(configuration, each.resource)?.clone;
    // A clone that serves nowhere is tried on all nodes at once, as in a cold start, so its agent can compare the replicas.
    if (service.missing.includes(each.resource)) return each.node === node || clone;
    // A further replica gets its promotion score only once it runs, so no trial shows that the promoted role would move.
    return each.node === node && clone && !clone.promotion;
  });
  return { service, instances };
}

const lastFailure = ({ instances }: Attempt<StrandedService>): number =>
  Math.max(
    ...instances
      .flatMap(({ failures, history }) => [...failures.map(({ latest }) => latest), ...history.filter(isHardError)])
      .map(({ callId }) => callId),
  );

/** Returns the harmless attempts that would bring their service closer to running. */
function usefulAttempts<Service extends StrandedService>(
  view: TrialView,
  attempts: readonly Attempt<Service>[],
): readonly Attempt<Service>[] {
  if (attempts.length === 0) return [];
  const actions = tryOut(view, attempts);
  const comesUp = (name: string): boolean => actionsFor(actions, name).some(({ kind }) => makesRun(kind));
  if (!doesHarm(view, actions)) return attempts.filter(({ service }) => service.missing.some(comesUp));
  if (attempts.length === 1) return [];
  // The plan does not say which waiver has caused a stop.
  const half = attempts.length >> 1;
  return [attempts.slice(0, half), attempts.slice(half)].flatMap((part) => usefulAttempts(view, part));
}

/**
 * Whether the actions add an interruption to the ordinary plan, or the start of a replica that must not be retried. Such a
 * replica is just as stale if the failure of another resource has kept it stopped.
 */
const doesHarm = ({ configuration, plan }: TrialView, actions: readonly GraphAction[]): boolean =>
  actions.some(({ kind, recordedAs, node }) => {
    const placed = recordedAs !== null && primitiveOf(configuration, recordedAs);
    if (!placed) return false;
    const risksData = kind === 'start' && placed.clone?.promotion && !allowsRetry(configuration, placed);
    if (!risksData && !INTERRUPTIONS.includes(kind)) return false;
    return !actionsFor(plan.graph.actions, recordedAs).some((each) => each.kind === kind && each.node === node);
  });

/** Returns the actions of the plan with the waivers. */
function tryOut({ model, schedule }: TrialView, attempts: readonly Attempt<StrandedService>[]): readonly GraphAction[] {
  const keyOf = ({ resource, node }: InstanceKey): string => `${resource} ${node}`;
  const waived = new Set(attempts.flatMap(({ instances }) => instances.map(keyOf)));
  return schedule({
    ...model,
    isBalancingPaused: true,
    failCounts: model.failCounts.map((each) => (waived.has(keyOf(each)) ? { ...each, isWaived: true } : each)),
    history: model.history.map((each) =>
      waived.has(keyOf(each)) && each.operations.some(isHardError) ? { ...each, operations: [] } : each,
    ),
  }).graph.actions;
}

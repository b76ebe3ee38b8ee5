/**
 * Chooses the node of each retry, by asking the scheduler what would happen if the failures there were waived.
 *
 * An attempt only starts and promotes. Clients may be using what still runs, and an administrator may be repairing it.
 * Everything else that keeps a resource off a node stays in the model: standby, constraints, promotion scores and
 * claims. So an attempt cannot override any of them. All services share the trials, because one fault can stop hundreds.
 */

import { allowsRetry, type PlacedPrimitive, primitiveOf } from '@nyx/config';
import type { ClusterModel, GraphAction, Schedule } from '@nyx/scheduler';
import { isHardError } from '@nyx/scheduler/replay';
import { ASSUMED_SCORE } from '../../health/future-scores.ts';
import type { PartitionRole } from '../../replicated/agreement/primary-component.ts';
import { actionsFor } from '../../replicated/rules/safety.ts';
import { isBanned } from '../../replicated/rules/waivers.ts';
import { type ConfiguredState, isNodeOnline, onlineNames } from '../../replicated/state/cluster-state.ts';
import { type Instance, type InstanceKey, instancesOf } from '../../replicated/state/instance.ts';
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

/** An attempt that would bring its service closer to running, with the reason why it must not be made, if any. */
interface Trial<Service extends StrandedService> extends Attempt<Service> {
  readonly harm: Harm | null;
}

type Harm = 'interruption' | 'stale-data';

export const INTERRUPTIONS: readonly GraphAction['kind'][] = ['stop', 'demote', 'migrateTo'];
const CHANGES: readonly GraphAction['kind'][] = [...INTERRUPTIONS, 'start', 'promote', 'migrateFrom'];

/** Whether an operation other than a monitor is in flight for any of these resources, or the plan changes one. */
export const hasWork = ({ state, plan }: TrialView, names: readonly string[]): boolean =>
  instancesOf(state, names).some(
    ({ node, pending }) => isNodeOnline(state, node) && pending.some(({ kind }) => kind !== 'monitor'),
  ) || names.some((name) => actionsFor(plan.graph.actions, name).some(({ kind }) => CHANGES.includes(kind)));

/**
 * Returns at most one attempt for each service. Together, they interrupt nothing that runs. Its `untried` instances would
 * help too, but only at the cost of an interruption.
 */
export function chooseAttempts<Service extends StrandedService>(
  view: TrialView,
  services: readonly Service[],
): readonly (Attempt<Service> & { readonly untried: readonly Instance[] })[] {
  const trials = onlineNames(view.state).flatMap((node) => {
    const useful = usefulAttempts(
      view,
      services.map((service) => attemptOn(view, service, node)).filter(({ instances }) => instances.length > 0),
    );
    const tried = new Set(useful.map(({ service }) => service));
    return [
      ...useful,
      ...movesTo(
        view,
        services.filter((service) => !tried.has(service)),
        node,
      ),
    ];
  });
  const chosen = [...Map.groupBy(trials, ({ service }) => service).values()].flatMap((own) => {
    const untried = own.flatMap(({ harm, instances }) => (harm === 'interruption' ? instances : []));
    const [next] = own.filter(({ harm }) => harm === null).sort((one, other) => lastFailure(one) - lastFailure(other));
    return next ? { ...next, untried } : [];
  });
  // Attempts that are harmless by themselves can together displace a service, for example by their utilization.
  return chosen.length > 1 && harmOf(view, tryOut(view, chosen)) ? chosen.slice(0, 1) : chosen;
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

/** Returns the trials that would help by also lifting the bans of members that run elsewhere, and so by moving them. */
function movesTo<Service extends StrandedService>(
  view: TrialView,
  services: readonly Service[],
  node: string,
): readonly Trial<Service>[] {
  const attempts = services.flatMap((service) => {
    const instances = service.waivable.filter((each) => each.node === node && isBanned(view.configuration, each));
    return instances.some(({ resource }) => !service.missing.includes(resource)) ? { service, instances } : [];
  });
  return usefulAttempts(view, attempts).filter(({ harm }) => harm === 'interruption');
}

const lastFailure = ({ instances }: Attempt<StrandedService>): number =>
  Math.max(
    ...instances
      .flatMap(({ failures, history }) => [...failures.map(({ latest }) => latest), ...history.filter(isHardError)])
      .map(({ callId }) => callId),
  );

/** Returns the attempts that would bring their service closer to running. */
function usefulAttempts<Service extends StrandedService>(
  view: TrialView,
  attempts: readonly Attempt<Service>[],
): readonly Trial<Service>[] {
  if (attempts.length === 0) return [];
  const actions = tryOut(view, attempts);
  const comesUp = (name: string): boolean => actionsFor(actions, name).some(({ kind }) => makesRun(kind));
  const harm = harmOf(view, actions);
  if (harm === null || attempts.length === 1)
    return attempts.filter(({ service }) => service.missing.some(comesUp)).map((each) => ({ ...each, harm }));
  // The plan does not say which waiver has caused a stop.
  const half = attempts.length >> 1;
  return [attempts.slice(0, half), attempts.slice(half)].flatMap((part) => usefulAttempts(view, part));
}

/** Returns the starts, stops, changes of role and migrations among the actions that the ordinary plan does not have. */
export const addedChanges = ({ configuration, plan }: TrialView, actions: readonly GraphAction[]) =>
  actions.flatMap(({ kind, recordedAs, node }) => {
    const placed = recordedAs !== null && CHANGES.includes(kind) && primitiveOf(configuration, recordedAs);
    if (!placed) return [];
    const isPlanned = actionsFor(plan.graph.actions, recordedAs).some(
      (each) => each.kind === kind && each.node === node,
    );
    return isPlanned ? [] : { kind, placed };
  });

/** A replica that must not be retried is just as stale if the failure of another resource has kept it stopped. */
function harmOf(view: TrialView, actions: readonly GraphAction[]): Harm | null {
  const added = addedChanges(view, actions);
  const risksData = added.some(
    ({ kind, placed }) => kind === 'start' && placed.clone?.promotion && !allowsRetry(view.configuration, placed),
  );
  if (risksData) return 'stale-data';
  return added.some(({ kind }) => INTERRUPTIONS.includes(kind)) ? 'interruption' : null;
}

const tryOut = (view: TrialView, attempts: readonly Attempt<StrandedService>[]): readonly GraphAction[] =>
  planWithWaivers(
    view,
    attempts.flatMap(({ instances }) => instances),
  );

/** Returns the actions of the plan if the failures of these instances are waived, and their agents set promotion scores. */
export function planWithWaivers(
  { configuration, model, schedule }: TrialView,
  instances: readonly Instance[],
): readonly GraphAction[] {
  const keyOf = ({ resource, node }: InstanceKey): string => `${resource} ${node}`;
  const waived = new Set(instances.map(keyOf));
  // A replica gets its score only once it runs. Without one, the trial would hide what its promotion displaces.
  const replicas = instances.filter(({ resource }) => primitiveOf(configuration, resource)?.clone?.promotion);
  const nodes = model.nodes.map((node) => {
    const names = replicas.flatMap((each) => (each.node === node.name ? `master-${each.resource}` : []));
    const scores = Object.fromEntries(names.map((name) => [name, ASSUMED_SCORE]));
    return { ...node, attributes: { ...scores, ...node.attributes } };
  });
  return schedule({
    ...model,
    nodes,
    attempts: model.attempts?.filter((each) => !waived.has(keyOf(each))) ?? [],
    failCounts: model.failCounts.map((each) => (waived.has(keyOf(each)) ? { ...each, isWaived: true } : each)),
    history: model.history.map((each) =>
      waived.has(keyOf(each)) && each.operations.some(isHardError) ? { ...each, operations: [] } : each,
    ),
  }).graph.actions;
}

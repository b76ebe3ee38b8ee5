/**
 * Decides whether a failover that has failed is undone (decision 0094).
 *
 * Crashes ban a node on which the resource can at least run for a while. If it then starts nowhere else, that node is the best one left.
 * A retry cannot go there, because it moves nothing. But at the end of the failover, the service has only just been moved, so
 * no client relies on its new place, and no administrator has begun a repair there.
 */

import { allowsRetry, namesInState, primitiveOf, serviceLayout, topLevelOf } from '@nyx/config';
import { hasDeadline } from '../../replicated/machines/node-machine.ts';
import { type Moment, toEpochMs } from '../../replicated/messages/moment.ts';
import type { FallbackUpdate } from '../../replicated/messages/retry-messages.ts';
import { missingNames } from '../../replicated/rules/failure-expiry.ts';
import { isRelease, reachOfFallback } from '../../replicated/rules/fallbacks.ts';
import { actionsFor } from '../../replicated/rules/safety.ts';
import { isWaivable } from '../../replicated/rules/waivers.ts';
import { findNode, isNodeOnline } from '../../replicated/state/cluster-state.ts';
import { isFit } from '../../replicated/state/fitness.ts';
import { type Instance, instancesOf } from '../../replicated/state/instance.ts';
import { makesRun, mayRun } from '../../replicated/state/instance-queries.ts';
import { isKeptStopped } from '../../replicated/state/overrides.ts';
import { probeResultOf } from '../../replicated/state/probe-results.ts';
import { addedChanges, hasWork, INTERRUPTIONS, planWithWaivers, type TrialView } from './retry-trials.ts';

/** The time that client probes get to show whether a service works without the resource that has failed to start. */
const PROBING_MS = 2000;

type View = TrialView & Moment;

export interface FallbackReview {
  /** `null` if nothing changes. */
  readonly update: Pick<FallbackUpdate, 'begun' | 'ended'> | null;
  /** The wall-clock time at which a decision that waits for client probes is due. */
  readonly recheckAtMs: number | null;
}

/** Begins at most one fallback at a time, because its trial knows nothing of the others. */
export function reviewFallbacks(view: View): FallbackReview {
  const ended: Instance[] = [];
  let begun: Instance | undefined;
  let dueMs = Infinity;
  for (const instance of view.state.instances) {
    if (begun || (instance.fallback !== 'possible' && instance.fallback !== 'running')) continue;
    const step = nextStep(view, instance);
    if (step === 'begin') begun = instance;
    else if (step === 'end') ended.push(instance);
    else dueMs = Math.min(dueMs, step.waitUntilMs);
  }
  const keyOf = ({ resource, node }: Instance) => ({ resource, node });
  return {
    update: begun || ended.length > 0 ? { begun: begun ? keyOf(begun) : null, ended: ended.map(keyOf) } : null,
    recheckAtMs: dueMs < Infinity ? toEpochMs(view, dueMs) : null,
  };
}

function nextStep(view: View, home: Instance): 'begin' | 'end' | { readonly waitUntilMs: number } {
  const { state, configuration, clusterMs } = view;
  const reach = reachOfFallback(configuration, home.resource);
  const names = membersOf(view, [...reach]).flatMap((placed) => namesInState(configuration, placed));
  const instances = instancesOf(state, names);
  if (hasWork(view, names)) return { waitUntilMs: Infinity };
  if (home.fallback === 'running') {
    // A stop continues while its manager restarts, and its failure must still count as part of the fallback.
    const isProbing = instances.some((each) => each.state === 'unknown' && isNodeOnline(state, each.node));
    return isProbing || state.nodes.some(hasDeadline) ? { waitUntilMs: Infinity } : 'end';
  }
  const isStuck = instances.some(({ failures }) => failures.some(({ latest }) => isRelease(latest.operation)));
  const failedMs = failedStartMs(view, home);
  if (isStuck || failedMs === null || !isWaivable(view, home) || !isFit(findNode(state, home.node))) return 'end';
  const isProbed = configuration.clients.some(({ service }) => reach.has(service));
  if (isProbed && clusterMs < failedMs + PROBING_MS) return { waitUntilMs: failedMs + PROBING_MS };
  return helpsWithoutHarm(view, home, reach) ? 'begin' : 'end';
}

const membersOf = ({ configuration }: View, tops: readonly string[]) =>
  tops.flatMap((top) => serviceLayout(configuration).members.get(top) ?? []);

/** Returns the cluster time of the last failed start since the resource left `home`, or `null` if there was none. */
function failedStartMs({ state }: View, home: Instance): number | null {
  const leftAt = Math.max(...home.failures.map(({ latest }) => latest.callId));
  const times = instancesOf(state, [home.resource])
    .flatMap(({ failures }) => failures)
    .flatMap(({ latest }) =>
      latest.operation === 'start' && latest.callId > leftAt ? (latest.lastChangeMs ?? 0) : [],
    );
  return times.length > 0 ? Math.max(...times) : null;
}

/** Returns the names of the critical primitives that the service lacks. */
function lacking(view: View, service: string): readonly string[] {
  const { parts = [] } = serviceLayout(view.configuration).services.find(({ id }) => id === service) ?? {};
  return membersOf(view, parts).flatMap((placed) =>
    placed.meta.critical && !isKeptStopped(view.state, placed) ? missingNames(view, placed) : [],
  );
}

function isWorking(view: View, service: string): boolean {
  const { state, configuration } = view;
  const own = membersOf(view, [service]).flatMap((placed) => namesInState(configuration, placed));
  const isComplete = instancesOf(state, own).some(mayRun) && lacking(view, service).length === 0;
  return isComplete || probeResultOf(state, service) === 'answered';
}

/** Whether the plan without the ban brings a whole service back, and touches only what is down and allows retries. */
function helpsWithoutHarm(view: View, home: Instance, reach: ReadonlySet<string>): boolean {
  const { configuration } = view;
  const servicesOf = (resource: string): readonly string[] => {
    const placed = primitiveOf(configuration, resource);
    return (placed && serviceLayout(configuration).usersOf.get(topLevelOf(placed))) ?? [];
  };
  const actions = planWithWaivers(view, [home]);
  const comesUp = (name: string): boolean => actionsFor(actions, name).some(({ kind }) => makesRun(kind));
  if (!comesUp(home.resource) || !servicesOf(home.resource).some((id) => lacking(view, id).every(comesUp)))
    return false;
  return addedChanges(view, actions).every(({ kind, placed }) => {
    if (!allowsRetry(configuration, placed)) return false;
    if (!INTERRUPTIONS.includes(kind)) return true;
    return reach.has(topLevelOf(placed)) && !servicesOf(placed.primitive.id).some((id) => isWorking(view, id));
  });
}

/**
 * Decides when a service that failures have left without a node is tried again (decision 0094).
 *
 * Failures decide where a service runs, not whether. A fault that all nodes share, such as a switch that boots late,
 * says nothing about any of them, and Nyx learns of its end only by trying. `retry-trials.ts` chooses the node.
 */

import {
  type ClusterConfiguration,
  namesInState,
  type PlacedPrimitive,
  primitiveOf,
  type ServiceDefinition,
  serviceLayout,
  topLevelOf,
  withoutNumber,
} from '@nyx/config';
import { memoized } from '@nyx/foundation';
import { type Moment, toEpochMs } from '../../replicated/messages/moment.ts';
import type { RetryProgress, RetryUpdate } from '../../replicated/messages/retry-messages.ts';
import { missingNames } from '../../replicated/rules/failure-expiry.ts';
import { operationModels } from '../../replicated/rules/operation-settings.ts';
import { isWaivable } from '../../replicated/rules/waivers.ts';
import { type ConfiguredState, isNodeOnline } from '../../replicated/state/cluster-state.ts';
import { hasFailedStop } from '../../replicated/state/failures.ts';
import { instancesOf } from '../../replicated/state/instance.ts';
import { isKeptStopped } from '../../replicated/state/overrides.ts';
import { chooseAttempts, hasWork, type StrandedService, type TrialView } from './retry-trials.ts';

const FIRST_DELAY_MS = 5000;
const DELAY_MAX_MS = 30_000;
/** Some agents score a replica only at its next monitor. The former primary must not return during that failover. */
const PROMOTION_DELAY_MS = 20_000;
/** The shortest time that a service must run before its retries end. */
const STEADY_MIN_MS = 30_000;

export interface RetryReview {
  /** `null` if nothing changes. */
  readonly update: Pick<RetryUpdate, 'changed' | 'ended' | 'waived'> | null;
  /** The wall-clock time of the next review that no other change causes. */
  readonly recheckAtMs: number | null;
}

interface RetryView extends TrialView, Moment {
  /** Whether any operation is in flight, or has just been dispatched. */
  readonly isInProgress: boolean;
}

/** Reviews the retries of all services. Runs the scheduler only for those that are down with waivable failures. */
export function reviewRetries(view: RetryView): RetryReview {
  const { state, configuration, clusterMs } = view;
  if (state.retries.length === 0 && !state.instances.some((instance) => isWaivable(view, instance)))
    return { update: null, recheckAtMs: null };
  const known = new Map<string, RetryProgress>(state.retries.map((retry) => [retry.service, retry]));
  const next = new Map<string, RetryProgress>();
  const stranded: Facts[] = [];
  const waiting: { readonly facts: Facts; readonly progress: RetryProgress }[] = [];
  for (const service of serviceLayout(configuration).services) {
    const before = known.get(service.id);
    const facts = factsOf(view, service, before?.attempts ?? 0);
    const progress = before && withoutAttempt(view, before, facts);
    if (progress) next.set(service.id, progress);
    const isStranded = facts.missing.length > 0 && facts.waivable.length > 0 && !facts.isBusy;
    if (progress?.phase === 'waiting') waiting.push({ facts, progress });
    else if (isStranded) stranded.push(facts);
  }
  const waived = chooseAttempts(view, stranded).flatMap(({ service, instances, untried: others }) => {
    const { id, attempts, missing } = service;
    const resources = [...new Set([...missing, ...instances.map(({ resource }) => resource)].map(withoutNumber))];
    const nodes = [...new Set(instances.map(({ node }) => node))];
    const untried = others.map(({ resource, node }) => ({ resource: withoutNumber(resource), node }));
    const base = { service: id, resources, nodes, untried, sinceMs: clusterMs };
    if (known.get(id)?.phase !== 'waiting') {
      next.set(id, { ...base, attempts, phase: 'waiting', durationMs: delayMs(view, service) });
      return [];
    }
    next.set(id, { ...base, attempts: attempts + 1, phase: 'trying', durationMs: 0 });
    return instances.map(({ resource, node }) => ({ resource, node }));
  });
  // An attempt counts for each service that lacks the resource. Otherwise a shared one would be tried once for each of them.
  const tried = new Set(waived.map(({ resource }) => resource));
  for (const { facts, progress } of waiting) {
    if (!facts.missing.some((name) => tried.has(name))) continue;
    next.set(facts.id, {
      ...progress,
      attempts: facts.attempts + 1,
      phase: 'trying',
      sinceMs: clusterMs,
      durationMs: 0,
    });
  }
  const changed = [...next.values()].filter((each) => each !== known.get(each.service));
  const ended = [...known.keys()].filter((service) => !next.has(service));
  const ends = [...next.values()].flatMap((each) => (isOver(each, clusterMs) ? [] : each.sinceMs + each.durationMs));
  return {
    update: changed.length + ended.length > 0 ? { changed, ended, waived } : null,
    recheckAtMs: ends.length > 0 ? toEpochMs(view, Math.min(...ends)) : null,
  };
}

/** Returns the progress if no attempt is scheduled or made now: `before` itself if unchanged, `null` if the retries end. */
function withoutAttempt(view: TrialView & Moment, before: RetryProgress, facts: Facts): RetryProgress | null {
  const { service, resources, nodes, untried, attempts, phase } = before;
  const { missing, isBusy, isBlocked, members } = facts;
  const base = { service, resources, nodes, untried, attempts, sinceMs: view.clusterMs };
  if (phase === 'waiting' && missing.length > 0 && (isBusy || !isOver(before, view.clusterMs))) return before;
  if (attempts === 0) return null;
  // The record of a blocked service stays, because it may be what spares its node.
  if (isBlocked || (missing.length > 0 && isBusy))
    return phase === 'trying' ? before : { ...base, phase: 'trying', durationMs: 0 };
  if (phase !== 'watching') return { ...base, phase: 'watching', durationMs: steadyMs(view, members) };
  return isOver(before, view.clusterMs) ? null : before;
}

const isOver = ({ sinceMs, durationMs }: RetryProgress, clusterMs: number): boolean =>
  clusterMs >= sinceMs + durationMs;

interface Facts extends StrandedService {
  readonly isBlocked: boolean;
  /** The ordinary recovery or the last attempt has not ended, or a separated service is moving, which an attempt could turn back. */
  readonly isBusy: boolean;
}

/** For each service, the resources of the services that a constraint separates it from, by their names in the state. */
const separatedIn = memoized((configuration: ClusterConfiguration): ReadonlyMap<string, readonly string[]> => {
  const { services, members, usersOf } = serviceLayout(configuration);
  const partsOf = new Map(services.map(({ id, parts }) => [id, parts]));
  const servicesWith = (id: string): readonly string[] => {
    const placed = primitiveOf(configuration, id);
    return usersOf.get(placed ? topLevelOf(placed) : id) ?? [];
  };
  const separated = new Map<string, string[]>();
  const add = (own: string, other: string): void => {
    const placed = servicesWith(other)
      .flatMap((id) => partsOf.get(id) ?? [])
      .flatMap((part) => members.get(part) ?? []);
    const names = placed.flatMap((each) => namesInState(configuration, each));
    for (const service of servicesWith(own)) separated.getOrInsert(service, []).push(...names);
  };
  for (const each of configuration.constraints) {
    if (each.kind !== 'colocation' || each.score > 0) continue;
    add(each.dependent, each.primary);
    add(each.primary, each.dependent);
  }
  return separated;
});

function factsOf(view: RetryView, { id, parts }: ServiceDefinition, attempts: number): Facts {
  const { state, configuration } = view;
  const members = parts.flatMap((part) => serviceLayout(configuration).members.get(part) ?? []);
  const names = members.flatMap((placed) => namesInState(configuration, placed));
  const all = instancesOf(state, names);
  const online = all.filter(({ node }) => isNodeOnline(state, node));
  // A separated service that is blocked must not keep this one down.
  const separated = view.isInProgress ? (separatedIn(configuration).get(id) ?? []) : [];
  return {
    id,
    attempts,
    members,
    missing: members.flatMap((placed) => (isKeptStopped(state, placed) ? [] : missingNames(view, placed))),
    waivable: online.filter((instance) => isWaivable(view, instance)),
    isBlocked: all.some(hasFailedStop),
    isBusy: hasWork(view, [...names, ...separated]),
  };
}

function delayMs({ state }: ConfiguredState, { attempts, missing }: Facts): number {
  const hasReplica = instancesOf(state, missing).some((instance) => instance.state === 'started');
  return Math.min(DELAY_MAX_MS, (hasReplica ? PROMOTION_DELAY_MS : FIRST_DELAY_MS) * 2 ** attempts);
}

/** A start that succeeds proves little: each member's most frequent monitor must have had the time to fail. */
function steadyMs({ state, configuration }: ConfiguredState, members: readonly PlacedPrimitive[]): number {
  const detections = members.map((placed) => {
    const times = operationModels(configuration, placed, state.agents[placed.primitive.agent] ?? null).flatMap(
      ({ intervalMs, timeoutMs = 0 }) => (intervalMs > 0 ? intervalMs + timeoutMs : []),
    );
    return times.length > 0 ? Math.min(...times) : 0;
  });
  return Math.ceil(Math.max(STEADY_MIN_MS, ...detections));
}

/**
 * Postpones each optional move until the linked services are at rest, as "When a move waits" in `docs/reference/scheduling.md` states.
 *
 * The plan without any optional move shows what can start without one. A move waits only for actions of that plan, for its end,
 * or for an operation that is running, so each wait ends.
 */

import { stripInstance } from './model/names.ts';
import type { ConstrainedCluster, ObservedCluster } from './observe/observe.ts';
import type { OptionalMove, Site } from './place/optional-moves.ts';
import { type Placed, place } from './place/place.ts';
import type { GraphAction, PostponedMove, Schedule } from './plan/schedule.ts';
import { sequence } from './sequence/sequence.ts';

type Plan = Placed & Pick<Schedule, 'graph' | 'summary'>;
type Awaited = PostponedMove['awaited'];

/** Places and sequences the cluster. That takes one pass, or up to three if the placement has an optional move. */
export function planWithReadyMoves(cluster: ConstrainedCluster): Plan & Pick<Schedule, 'postponed'> {
  const planWith = (mayMove: (move: OptionalMove) => boolean): Plan => {
    const placed = place(cluster, mayMove);
    return { ...placed, ...sequence({ ...cluster, placement: placed.targets }) };
  };
  const eager = planWith(() => true);
  if (eager.optionalMoves.length === 0) return { ...eager, postponed: [] };
  const patient = planWith(() => false);
  const awaitedBy = waitsOf(cluster, eager, patient);
  const ready = new Set<string>();
  const postponed: PostponedMove[] = [];
  for (const move of eager.optionalMoves) {
    const { key, resource, node, arrivals } = move;
    const awaited = awaitedBy(move);
    if (awaited) postponed.push({ resource, node, affected: arrivals.map((each) => each.resource), awaited });
    else ready.add(key);
  }
  if (postponed.length === 0) return { ...eager, postponed };
  return { ...(ready.size === 0 ? patient : planWith(({ key }) => ready.has(key))), postponed };
}

const keyOf = ({ resource, node }: Site): string => `${resource} ${node}`;

/** Returns a function that gives the first thing for which a move of the plan `eager` waits, if any. */
function waitsOf(cluster: ObservedCluster, eager: Plan, patient: Plan): (move: OptionalMove) => Awaited | undefined {
  const tops = new Map(cluster.slots.map(({ id, top }) => [stripInstance(id), top]));
  const topOf = ({ resource }: Pick<Awaited, 'resource'>): string =>
    tops.get(stripInstance(resource ?? '')) ?? resource ?? '';
  const siteOf = (each: Pick<GraphAction, 'resource' | 'node'>): string =>
    keyOf({ resource: topOf(each), node: each.node ?? '' });

  const preparations = unaffectedBy(eager, preparationsIn(cluster, patient, eager));
  const promising = new Map([...preparations].filter(([, each]) => isPromising(cluster, each)));
  const onSite = Map.groupBy(preparations.values(), siteOf);
  const unrest = new Map<string, Awaited>([
    ...(cluster.model.unfinishedWrites ?? []).flatMap(({ concerns, ...writer }) =>
      concerns.map((resource) => [topOf({ resource }), { event: 'write', ...writer }] as const),
    ),
    ...[...promising.values(), ...attemptsInProgress(cluster)].map((each) => [topOf(each), each] as const).reverse(),
  ]);
  // Of a chain of starts, the last one says best how long the wait is.
  const delays = withFollowers(eager, new Map([...promising].reverse()));
  const delayed = Map.groupBy(
    eager.graph.actions.filter(({ id, kind }) => delays.has(id) && bringsUp(kind)),
    ({ resource, node, migrateTarget }) => siteOf({ resource, node: migrateTarget ?? node }),
  );
  const blockedAnyway = new Set(blockedIn(patient).map(({ resource }) => resource));
  const blocked = Map.groupBy(
    blockedIn(eager).filter(({ resource }) => !blockedAnyway.has(resource)),
    siteOf,
  );

  return ({ arrivals, prerequisites, linked, isInterrupted, isPartlyThere }) => {
    const obstacles = arrivals.flatMap((site) => blocked.get(keyOf(site)) ?? []);
    // To wait, that part would have to move to the old node and back, and the two plans could alternate forever.
    if (isPartlyThere) return isInterrupted ? undefined : obstacles[0];
    const there = prerequisites.flatMap((site) => onSite.get(keyOf(site)) ?? []);
    // Restarting in place is better than waiting for a slow start. Nothing else turns back a move or a recovery that has begun.
    if (isInterrupted) return there.find(({ event }) => event === 'start');
    return [
      ...there,
      ...arrivals.flatMap((site) => delayed.get(keyOf(site)) ?? []).map(({ id }) => delays.get(id)),
      ...[...linked].flatMap((resource) => unrest.get(resource) ?? []),
      ...obstacles,
    ][0];
  };
}

/** An attempt holds its service until its transition ends, which is later than its last start. */
const attemptsInProgress = ({ model: { attempts = [] } }: ObservedCluster): readonly Awaited[] =>
  attempts.flatMap(({ isInProgress, operation: event, resource, node }) =>
    isInProgress ? { event, resource, node } : [],
  );

/** Identifies an action in all plans. Its ID does not, because two plans can number the instances of a clone differently. */
const workOf = ({ kind, recordedAs, node, intervalMs }: GraphAction): string =>
  `${kind} ${recordedAs} ${node} ${intervalMs}`;

/** Returns the actions of `patient` that a move can wait for, by their IDs in `eager` if that plan has them too. */
function preparationsIn(
  { slots, observation }: ObservedCluster,
  patient: Plan,
  eager: Plan,
): ReadonlyMap<string, Awaited> {
  const ids = new Map(eager.graph.actions.map((action) => [workOf(action), action.id]));
  const scored = new Set(
    slots
      .filter(({ instance }) => instance?.clone.isPromotable && instance.clone.hasPromotionScores)
      .map(({ id }) => id),
  );
  const preparations = new Map<string, Awaited>();
  for (const action of patient.graph.actions) {
    const { kind, resource, node } = action;
    if (node === null || isUndone(patient, action)) continue;
    const id = ids.get(workOf(action)) ?? workOf(action);
    if (kind === 'probe' || kind === 'start' || kind === 'promote' || kind === 'fence')
      preparations.set(id, { event: kind, resource, node });
    // A recurring monitor is in the plan until its first result. An agent that has set no score by then may never do so.
    else if (
      kind === 'monitor' &&
      resource !== null &&
      scored.has(resource) &&
      !observation.slots.get(resource)?.promotionScores.has(node)
    )
      preparations.set(id, { event: 'score', resource, node });
  }
  return preparations;
}

/** True for a start or promotion in flight whose result the plan does not keep. It is a step of a move, not a preparation. */
function isUndone({ targets }: Plan, { kind, resource, node }: GraphAction): boolean {
  const target = targets.get(resource ?? '');
  return bringsUp(kind) && (target?.node !== node || (kind === 'promote' && target.role !== 'Promoted'));
}

/** False if the action may never succeed. A move waits for such an action only if it needs its result on the destination. */
function isPromising({ model, observation }: ObservedCluster, { resource, node }: Awaited): boolean {
  if (model.nodes.some(({ name, isUnfit }) => name === node && isUnfit)) return false;
  const isHere = (each: Site): boolean =>
    each.node === node && stripInstance(each.resource) === stripInstance(resource ?? '');
  return !model.unlaunchable?.some(isHere) && !observation.slots.get(resource ?? '')?.failedOn.start.has(node);
}

/** Leaves out the starts and promotions that the moves would undo or repeat: `eager` lacks them, or orders them after a move. */
function unaffectedBy(eager: Plan, preparations: ReadonlyMap<string, Awaited>): ReadonlyMap<string, Awaited> {
  const ofMoves = eager.graph.actions.filter(({ id, kind }) => bringsUp(kind) && !preparations.has(id));
  const later = withFollowers(eager, new Map(ofMoves.map(({ id }) => [id, id])));
  const kept = new Set(eager.graph.actions.flatMap(({ id }) => (later.has(id) ? [] : id)));
  return new Map([...preparations].filter(([id, { event }]) => !bringsUp(event) || kept.has(id)));
}

const bringsUp = (kind: string): boolean => kind === 'start' || kind === 'promote' || kind === 'migrateTo';

/** Takes values by the IDs of actions, and gives each action that directly or indirectly follows one of those the same value. */
function withFollowers<Value>({ graph }: Plan, values: ReadonlyMap<string, Value>): ReadonlyMap<string, Value> {
  const edgesFrom = Map.groupBy(graph.edges, ({ first }) => first);
  const all = new Map(values);
  for (const [id, value] of all)
    for (const { then } of edgesFrom.get(id) ?? []) if (!all.has(then)) all.set(then, value);
  return all;
}

/** Returns the slots that have a node, but that the plan cannot bring up there. */
const blockedIn = ({ summary, targets }: Plan): readonly Awaited[] =>
  summary.flatMap(({ verb, resource, blocked }) => {
    const node = targets.get(resource ?? '')?.node;
    return node && (blocked || verb === 'Stop') ? { event: 'blocked', resource, node } : [];
  });

/** Refuses a move that would miss its destination, leave a part of its service stopped, or be undone at once. */

import { type PlacedPrimitive, partsOfUsers, primitiveOf, serviceLayout, topLevelOf, withoutNumber } from '@nyx/config';
import { joinClauses, joinSentences, listed, nodeName, resourceId, t } from '@nyx/foundation';
import { type ClusterModel, type Planned, parseScore, rootCause, type Schedule } from '@nyx/scheduler';
import { INFINITY } from '@nyx/scheduler/replay';
import { planWithFutureScores } from '../health/future-scores.ts';
import { decideMove } from '../replicated/apply/commands/requests.ts';
import { primitivesNamed } from '../replicated/apply/names.ts';
import { activityIn, activityOf } from '../replicated/model/activity.ts';
import { isAvoidedForClients } from '../replicated/state/agent-attributes.ts';
import { type ConfiguredState, isNodeOnline, onlineNames, withCommitted } from '../replicated/state/cluster-state.ts';
import { withLatestEvents } from '../replicated/state/reporting-data.ts';
import type { Refusal } from '../reporting/refusals.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';
import { endedResources } from '../scheduling/ended-resources.ts';
import { type Prediction, predictedPlans } from './predicted-plans.ts';
import { targetRefusal } from './unfit-refusals.ts';

type View = Omit<Prediction, 'lastSeen'> & { readonly findsCauses: boolean };

interface Move {
  /** As the operator has named it. */
  readonly resource: string;
  /** Its first primitive. */
  readonly placed: PlacedPrimitive;
  readonly to: string | null;
}

/** Returns `null` if the move can be sent. Refusals that need no plan are left to its delivery. */
export function moveRefusal(view: View, resource: string, to: string | null): Refusal | null {
  const { configuration, writer } = view;
  const [placed] = primitivesNamed(configuration, resource);
  if (!placed) return null;
  const move = { resource, placed, to };
  const assumed = { ...view.state, transition: { ...view.state.transition } };
  const context = { state: assumed, configuration, writer };
  const command = { resource, node: to };
  const outcome = decideMove(context, command);
  if ('code' in outcome && !mayBeLeaving(view, move)) return null;
  if (!('code' in outcome)) outcome.then();
  const model = modelOf({ ...view, state: assumed });
  // Only the plan for the move shows that an instance is pinned or blocked, so the replicas cannot refuse it.
  const planned = decideMove(context, command, activityIn(model, configuration));
  if ('code' in planned && !('code' in outcome)) return planned;
  const plans = predict(view, { state: assumed });
  // The move ends when the cluster has settled.
  const end = Math.max(
    0,
    plans.findLastIndex((each) => each.model.constraints.locations.some(({ origin }) => origin?.code === 'move')),
  );
  const { plan, model: lastModel } = plans[end] ?? plans[0];
  const forecast = { first: plans[0], plan, afterward: plans[end + 1]?.model };
  const [unfit] =
    to === null ? placesIn(view, move, plan).flatMap((node) => targetRefusal(view.state, node) ?? []) : [];
  if (unfit) return unfit;
  const refusal =
    missRefusal(view, move, plan) ?? stopRefusal(view, move, forecast) ?? returnRefusal(view, move, forecast);
  if (!refusal) return null;
  const from = assumed.transition.moves.find(
    (each) => 'resource' in outcome && each.resource === outcome.resource,
  )?.from;
  const remedy = joinSentences([...(from ? alternatives(view, move, from) : []), refusal.remedy]);
  const nodes = to === null ? lastModel.nodes.map(({ name }) => name).filter((name) => name !== from) : [to];
  const causes = view.findsCauses && refusal.absent ? rootCauses(view, lastModel, refusal.absent, nodes) : [];
  return { code: 'NYX_CLUSTER_MOVE_REFUSED', message: joinClauses([refusal.message, ...causes]), remedy };
}

/** Returns what keeps the resource off each of the nodes, or keeps it unpromoted there. */
function rootCauses({ configuration }: View, model: ClusterModel, resource: string, nodes: readonly string[]) {
  const role = primitivesNamed(configuration, resource)[0]?.clone?.promotion ? 'Promoted' : null;
  return [...new Set(nodes.flatMap((node) => rootCause(model, resource, node, role) ?? []))];
}

interface Forecast {
  readonly first: Planned;
  /** The last plan of the move, after which nothing is left to do. */
  readonly plan: Schedule;
  /** The cluster when the move has ended, unless the plans never do. */
  readonly afterward: ClusterModel | undefined;
}

const modelOf = (view: View): ClusterModel => clusterModel({ ...view, epochMs: view.writer.epochMs });

/** Leaves out the event log, which is the largest part of the state, and which the prediction would copy. */
function predict(view: View, changes: Partial<ConfiguredState> = {}): ReturnType<typeof predictedPlans> {
  const start = { ...view, ...changes, lastSeen: { state: view.state, model: modelOf(view) } };
  return predictedPlans({ ...start, state: withLatestEvents(start.state, 0) });
}

interface Obstacle extends Required<Omit<Refusal, 'code'>> {
  /** The resource that would be missing on the destination. */
  readonly absent?: string | undefined;
}

const isPromotable = ({ placed }: Move): boolean => placed.clone?.promotion != null;

/** Returns the nodes on which the plan runs the resource, or promotes it if it is promotable. */
const placesIn = ({ configuration }: View, move: Move, { assignment }: Schedule): readonly string[] =>
  assignment.resources
    .filter((each) => primitiveOf(configuration, each.resource) === move.placed)
    .flatMap(({ nextNode, nextRole }) => (isPromotable(move) && nextRole !== 'Promoted' ? [] : (nextNode ?? [])));

/** Whether the resource is on the node while work is in progress. A move there must not succeed if it is on its way out. */
function mayBeLeaving({ state, configuration, writer }: View, move: Move): boolean {
  if (move.to === null || state.settled || !isNodeOnline(state, move.to)) return false;
  const activity = activityOf(state, configuration, writer).get(move.placed.primitive.id);
  return (isPromotable(move) ? activity?.promotedOn : activity?.activeOn)?.includes(move.to) ?? false;
}

function detailsOf(move: Move): string {
  const { resource, to } = move;
  const subject = to === null ? resource : `${resource} ${to}${isPromotable(move) ? ' --role promoted' : ''}`;
  return t`To see the details, run: [[nyxctl why ${subject}]]`;
}

function missRefusal(view: View, move: Move, plan: Schedule): Obstacle | null {
  const { resource, to } = move;
  const places = placesIn(view, move, plan);
  if (to === null ? places.length > 0 : places.includes(to)) return null;
  const details = { remedy: detailsOf(move), absent: resource };
  if (to !== null) return { message: t`cannot move ${resource} to ${to}`, ...details };
  return isPromotable(move)
    ? { message: t`cannot move ${resource}: no other node can promote it`, ...details }
    : { message: t`cannot move ${resource}: no other node can run it`, ...details };
}

/** Returns the primitives that run or are promoted before the plan `first`, and on no node after the plan `last`. */
function endedBy({ state, configuration }: View, first: Schedule, last: Schedule): readonly string[] {
  const { stopped, demoted } = endedResources(first, last, new Set(onlineNames(state)), configuration);
  return [...stopped, ...demoted];
}

const lastOf = (plans: ReturnType<typeof predict>): Schedule => (plans.at(-1) ?? plans[0]).plan;

function stopRefusal(view: View, move: Move, { first, plan }: Forecast): Obstacle | null {
  const parts = partsAtStake(view, move);
  const criticalIn = (last: Schedule): readonly string[] =>
    endedBy(view, first.plan, last).filter((id) => {
      const placed = primitiveOf(view.configuration, id);
      return placed?.meta.critical && parts.has(topLevelOf(placed));
    });
  const atRisk = criticalIn(plan);
  if (atRisk.length === 0) return null;
  // A database on the moved volume gets its promotion score only once it runs on the destination.
  const hopeful =
    planWithFutureScores(view.configuration, first.model, first.plan, view.environment.schedule)?.plan ?? plan;
  const [endedAnyway, endedDespiteScores] = [criticalIn(lastOf(predict(view))), criticalIn(hopeful)];
  const ended = atRisk.filter((id) => endedDespiteScores.includes(id) && !endedAnyway.includes(id));
  if (ended.length === 0) return null;
  const [destination = null] = placesIn(view, move, plan);
  return {
    message: t`cannot move ${move.resource}: ${listed(ended)} would have no node to run on`,
    remedy: detailsOf({ ...move, to: move.to ?? destination }),
    absent: ended[0],
  };
}

/** Returns the top-level resources of the moved services, and of those that share a part with them, such as a volume. */
function partsAtStake({ configuration }: View, { placed }: Move): ReadonlySet<string> {
  const own = partsOfUsers(configuration, [topLevelOf(placed)]);
  // A clone without roles serves on every node, so it does not tie its users together.
  const moving = own.filter((top) => {
    const clone = serviceLayout(configuration).members.get(top)?.[0]?.clone;
    return !clone || clone.promotion !== null;
  });
  return new Set([...own, ...partsOfUsers(configuration, moving)]);
}

function returnRefusal(view: View, move: Move, { first, plan, afterward }: Forecast): Obstacle | null {
  if (!afterward) return null;
  const later = view.environment.schedule(withEqualScores(afterward, first.plan));
  const places = placesIn(view, move, plan);
  const elsewhere = placesIn(view, move, later).find((node) => !places.includes(node));
  if (elsewhere === undefined) return null;
  const { resource } = move;
  const needy = neederOf(view, move, later, places);
  if (needy !== undefined)
    return {
      message: t`${resource} would not stay on ${listed(places)}: it would move to ${elsewhere} immediately, because ${needy} cannot run otherwise`,
      remedy: t`To see what keeps ${needy} off ${elsewhere}, run: [[nyxctl why ${needy} ${elsewhere}]]`,
    };
  // Nyx's own preference for a node that clients reach is none that an operator could lower.
  const isUnreached = (node: string): boolean => isAvoidedForClients(view.state.agentAttributes, node);
  if (places.some(isUnreached) && !isUnreached(elsewhere))
    return {
      message: t`${resource} would not stay on ${listed(places)}: clients cannot reach that node, so it would move to ${elsewhere} immediately`,
      remedy: t`Repair the network failure that the status shows, and then repeat the move: [[nyxctl status]]`,
    };
  if (isPromotable(move))
    return {
      message: t`${resource} would not stay promoted on ${listed(places)}: the preference for ${elsewhere} outweighs the stickiness of its dependents, so it would move there immediately`,
      remedy: t`Lower the preference for ${elsewhere}, or raise the stickiness of a resource that is colocated with the promoted role. To see the scores, run: [[nyxctl why ${resource} --scores]]`,
    };
  return {
    message: t`${resource} would not stay on ${listed(places)}: its preference for ${elsewhere} outweighs its stickiness, so it would move there immediately`,
    remedy: t`Raise its stickiness, or lower its preference for ${elsewhere}. To see the scores, run: [[nyxctl why ${resource} --scores]]`,
  };
}

/** Returns the separated resource for which the plan takes the moved service off these nodes. */
function neederOf(view: View, move: Move, { assignment }: Schedule, nodes: readonly string[]): string | undefined {
  const parts = partsAtStake(view, move);
  return assignment.resources
    .filter(({ top }) => parts.has(top))
    .flatMap(({ candidates, promotion }) => [...candidates, ...(promotion ? [promotion] : [])])
    .find(({ node, lostBy }) => nodes.includes(node) && lostBy?.criterion === 'others')?.lostBy?.resource;
}

/**
 * Agents set new scores after a promotion, so the present ones say nothing about a return. For each resource that the
 * plan promotes, this gives all nodes with a positive score the highest one.
 */
function withEqualScores(model: ClusterModel, plan: Schedule): ClusterModel {
  const names = plan.graph.actions.flatMap(({ kind, recordedAs }) =>
    kind === 'promote' && recordedAs !== null ? `master-${withoutNumber(recordedAs)}` : [],
  );
  const scoreOn = ({ attributes, transientAttributes }: ClusterModel['nodes'][number], name: string): number =>
    parseScore(transientAttributes[name] ?? attributes[name] ?? '') ?? 0;
  const highest = (name: string): string => String(Math.max(...model.nodes.map((node) => scoreOn(node, name))));
  const nodes = model.nodes.map((node) => {
    const scores = names.filter((name) => scoreOn(node, name) > 0).map((name) => [name, highest(name)]);
    return { ...node, transientAttributes: { ...node.transientAttributes, ...Object.fromEntries(scores) } };
  });
  return { ...model, nodes };
}

/** Returns the advice for each other command that would move the resource as requested, and leave nothing stopped. */
function alternatives(view: View, move: Move, from: string): readonly string[] {
  const { resource } = move;
  const { state, configuration } = view;
  const works = (changes: Partial<ConfiguredState>): boolean => {
    const plans = predict(view, changes);
    const plan = lastOf(plans);
    const isFit = placesIn(view, move, plan).every((node) => targetRefusal(state, node) === null);
    return isFit && missRefusal(view, move, plan) === null && endedBy(view, plans[0].plan, plan).length === 0;
  };
  const place = { resource: resourceId(resource), role: null, nodes: nodeName(from) };
  const ban = {
    kind: 'location',
    id: 'ban',
    ...place,
    score: -INFINITY,
    scoreAttribute: null,
    discovery: 'always',
  } as const;
  const banned = { configuration: { ...configuration, constraints: [...configuration.constraints, ban] } };
  const attributes = { ...state.committed.attributes, [from]: { standby: true } };
  return [
    // A ban of a promotable clone would also stop its replica, which an operator would not expect.
    ...(!isPromotable(move) && works(banned)
      ? [t`To keep ${resource} off ${from} until you unban it, run \`nyxctl ban ${resource} ${from}\`.`]
      : []),
    ...(works({ state: withCommitted(state, { attributes }) })
      ? [t`To move all resources off ${from}, run \`nyxctl standby ${from}\`.`]
      : []),
  ];
}

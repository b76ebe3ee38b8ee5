/** Derives the steps of one slot from its copies, its target and the demands on it. No other slot is consulted. */

import type { Activation } from '../compile/pairs.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import type { ActiveRole, Migration } from '../observe/observation.ts';
import type { ActionKind } from '../plan/schedule.ts';
import { type Deactivation, type Demand, findDemand } from './demands.ts';
import type { ReachedCopy, SlotState } from './slot-state.ts';
import { ofKind, onNode, planned, ROLE_CHANGES, type SlotStep } from './step.ts';

/** What the plan does with one slot. */
export interface SlotPlan {
  readonly state: SlotState;
  readonly demands: readonly Demand[];
  /** The demotions, stops, starts and promotions, including those in flight. */
  readonly changes: readonly SlotStep[];
  /** The steps of a live migration that are left, in order. They are no changes, because the slot stays up. */
  readonly migration: readonly SlotStep[];
  /** The changes that are due but cannot happen, each with the reason. They are not part of the graph. */
  readonly blocked: readonly SlotStep[];
  /** Where the slot is active when the steps have succeeded. */
  readonly outcome: readonly FinalCopy[];
}

export interface FinalCopy {
  readonly node: string;
  readonly role: ActiveRole;
  /** False if the copy has failed, or is on a node that is lost. */
  readonly isHealthy: boolean;
}

export function planSlot(state: SlotState, demands: readonly Demand[]): SlotPlan {
  const { control, inFlight, copies } = state;
  const own =
    control === 'managed'
      ? (byMigration(state, demands) ?? byChanges(state, demands))
      : { outcome: copies.filter(({ reach }) => reach !== 'fencing' && reach !== 'gone').map(unchanged) };
  const { changes = [], migration = [], blocked = [], outcome }: OwnSteps = own;
  const moving = union(cleanupOf(state), union(ofKind(inFlight, 'migrateTo', 'migrateFrom'), migration));
  const changing = union(ofKind(inFlight, ...ROLE_CHANGES), changes);
  return {
    state,
    demands,
    changes: moving.length === 0 ? changing : changing.filter((step) => !moving.includes(step)),
    migration: moving,
    blocked,
    outcome,
  };
}

/** Neither list has a step twice. */
const union = (first: readonly SlotStep[], second: readonly SlotStep[]): readonly SlotStep[] =>
  first.length === 0 ? second : [...new Set([...first, ...second])];

type OwnSteps = Partial<SlotPlan> & Pick<SlotPlan, 'outcome'>;

const unchanged = ({ node, role, recovery, reach }: ReachedCopy): FinalCopy => ({
  node,
  role,
  isHealthy: recovery === null && reach !== 'unfenceable',
});

/** Returns the step, or the same operation if it is already in flight. */
const stepOf = ({ slot, inFlight }: SlotState, kind: ActionKind, node: string, reason: PlanReason | null = null) =>
  inFlight.find((step) => step.kind === kind && step.node === node) ?? planned(kind, slot, node, reason);

/** The source of a completed live migration still needs its stop. */
const cleanupOf = (state: SlotState): readonly SlotStep[] =>
  state.uncleanedSource !== null && state.control === 'managed' && !state.isBlocked
    ? [stepOf(state, 'stop', state.uncleanedSource)]
    : [];

/** A healthy slot migrates if nothing but its placement makes it move. Returns `null` otherwise. */
function byMigration(state: SlotState, demands: readonly Demand[]): OwnSteps | null {
  const { slot, copies, target, migration, inFlight } = state;
  if (!slot.allowsLiveMigration || slot.instance || target.role !== 'Started') return null;
  const sent: Migration | null = migration?.stage === 'sent' ? migration : null;
  const source = sent?.source ?? (copies.length === 1 ? copies[0]?.node : undefined);
  if (source === undefined || source === target.node || (sent && sent.target !== target.node)) return null;
  // A migration that has begun includes the stop on its source, and new parameters can wait until it has ended.
  const fits = (demand: Demand): boolean =>
    sent !== null &&
    demand.type === 'due' &&
    (demand.reason?.code === 'parameters-changed' ||
      onNode(copies, demand.node).some(({ ending }) => ending === 'stop'));
  const isStarting = ofKind(inFlight, 'start').length > 0 || copies.some(({ pending }) => pending.includes('start'));
  if (!demands.every(fits) || isStarting) return null;
  const ends = { source, target: target.node };
  const half = (kind: ActionKind, node: string): SlotStep => {
    const step = stepOf(state, kind, node);
    return step.state === 'planned' ? { ...step, migration: ends } : step;
  };
  return {
    migration: [
      ...(sent ? [] : [half('migrateTo', source)]),
      half('migrateFrom', target.node),
      stepOf(state, 'stop', source),
    ],
    outcome: [{ ...target, isHealthy: true }],
  };
}

/** What happens to one copy. `left` is what remains of it. */
interface CopyPlan {
  readonly changes: readonly SlotStep[];
  readonly blocked: readonly SlotStep[];
  readonly left: FinalCopy | null;
}

/** A copy stops if it is not on the target, and is demoted if it stops or is not meant to be promoted. */
function planCopy(state: SlotState, demands: readonly Demand[], copy: ReachedCopy): CopyPlan {
  const { slot, target, migration } = state;
  const { node, reach } = copy;
  const isInPlace = target.node === node;
  const misplaced = { reason: target.node === null ? target.reason : null };
  const due = (operation: Deactivation, isWrong: boolean) =>
    findDemand(demands, 'due', operation, node) ?? (isWrong ? misplaced : undefined);
  // Half of a live migration is not a running copy.
  const stop = due('stop', !isInPlace || migration?.stage === 'sent');
  const stopBlock = findDemand(demands, 'blocked', 'stop', node);
  const stops = stop !== undefined && !stopBlock;
  const canDemote = copy.role === 'Promoted' && !copy.hasFailedDemotion && copy.ending !== 'stop';
  const demotion = canDemote && (due('demote', !isInPlace || target.role !== 'Promoted') ?? (stops && stop));
  if (!stop && !demotion) return { changes: [], blocked: [], left: unchanged(copy) };
  const demotionBlock = findDemand(demands, 'blocked', 'demote', node);
  const changes: SlotStep[] = [];
  const blocked: SlotStep[] = [];
  for (const [operation, demand, obstacle] of [
    ['demote', demotion, demotionBlock],
    ['stop', stop, stopBlock],
  ] as const) {
    if (!demand) continue;
    const reason = demand.reason ?? misplaced.reason;
    const step = stepOf(state, operation, node, reason);
    if (obstacle) blocked.push(planned(operation, slot, node, obstacle.reason ?? reason));
    else changes.push(reach === 'agent' || step.state === 'in-flight' ? step : { ...step, state: 'implied' });
  }
  if (stops) return { changes, blocked, left: null };
  const demoted = {
    node,
    role: slot.instance ? 'Unpromoted' : 'Started',
    isHealthy: copy.recovery !== 'stop',
  } as const;
  return { changes, blocked, left: changes.length > 0 ? demoted : unchanged(copy) };
}

/** The copies go down as far as they must and can. The slot then comes up on its target, unless something is in the way. */
function byChanges(state: SlotState, demands: readonly Demand[]): OwnSteps {
  const { slot, target, copies } = state;
  const changes: SlotStep[] = [];
  const blocked: SlotStep[] = [];
  const left: FinalCopy[] = [];
  for (const copy of copies) {
    const plan = planCopy(state, demands, copy);
    changes.push(...plan.changes);
    blocked.push(...plan.blocked);
    if (plan.left) left.push(plan.left);
  }
  if (target.node === null) return { changes, blocked, outcome: left };

  const { node } = target;
  const elsewhere = left.filter((each) => each.node !== node);
  let [here] = onNode(left, node);
  // A restart has the reason of its stop.
  const reason = onNode(changes, node).at(-1)?.reason ?? null;
  const activate = (operation: Activation, isObstructed: boolean, role: ActiveRole): void => {
    const ownStop = { reason: { code: 'unrunnable', resource: slot.id, task: 'stop' } } as const;
    const obstacle = findDemand(demands, 'blocked', operation) ?? (isObstructed ? ownStop : undefined);
    if (obstacle) blocked.push(planned(operation, slot, node, obstacle.reason));
    else changes.push(stepOf(state, operation, node, reason));
    if (!obstacle) here = { node, role, isHealthy: true };
  };
  // A start or promotion whose result is missing is repeated, so that other steps can wait for it.
  const isUnconfirmed = (operation: Activation): boolean =>
    here?.isHealthy === true && onNode(copies, node).some(({ pending }) => pending.includes(operation));
  if (!here || isUnconfirmed('start'))
    activate('start', elsewhere.length > 0, target.role === 'Started' ? 'Started' : 'Unpromoted');
  if (here && (here.role !== 'Promoted' || isUnconfirmed('promote')) && target.role === 'Promoted')
    activate('promote', !here.isHealthy || elsewhere.length > 0, 'Promoted');
  return { changes, blocked, outcome: here ? [...elsewhere, here] : elsewhere };
}

/** The safety checks between a plan and its dispatch. They do not rely on the scheduler. */

import type { ClusterConfiguration } from '@nyx/config';
import type { ClusterModel, GraphAction, Schedule } from '@nyx/scheduler';
import { isBusy } from '../replicated/machines/instance-machine.ts';
import { isLeaving } from '../replicated/machines/node-machine.ts';
import { drainingNodes } from '../replicated/model/draining.ts';
import { assumingUnchanged } from '../replicated/model/instance-model.ts';
import { awaitsAccess } from '../replicated/rules/access.ts';
import type { Partition } from '../replicated/rules/authority.ts';
import {
  actionsFor,
  awaitsFirstProbes,
  expiredStops,
  hasNoProbeToRun,
  isExclusive,
  isProbed,
  isWithheld,
  mayReceiveMigration,
  maySafelyBegin,
  restartsInPlace,
  startDenialOf,
  unconfirmedInstances,
} from '../replicated/rules/safety.ts';
import { type ConfiguredState, findNode, onlineNames } from '../replicated/state/cluster-state.ts';
import { type InstanceKey, instancesOn } from '../replicated/state/instance.ts';
import { makesRun, mayRunAt, mayRunOn, stateOf } from '../replicated/state/instance-queries.ts';
import { awaitsFencingAttempt } from './planning/loss-grace.ts';
import { readyActions, type Shortcut } from './planning/next-steps.ts';
import { awaitsReprobe } from './planning/reprobe-waits.ts';
import { withShutdownStops } from './planning/shutdown-stops.ts';
import { withinStartLimit } from './planning/start-queue.ts';

export interface GateInput extends Partition {
  readonly configuration: ClusterConfiguration;
  readonly model: ClusterModel;
  /** The plan for `model`. */
  readonly plan: Schedule;
  readonly schedule: (model: ClusterModel) => Schedule;
}

/** `unconfirmed` are the instances whose state does not prove the role that the plan assumes. */
type Gate = (
  actions: readonly GraphAction[],
  input: GateInput,
  unconfirmed: readonly InstanceKey[],
) => readonly GraphAction[];

/**
 * The scheduler says which actions are ready; each gate can hold some of them back, for a reason that the scheduler's
 * model does not contain. They run in this order. Gates are pure, so `nyxctl what-if` runs them too.
 */
export const GATES = {
  // This partition may start and promote, and the node's membership is on enough disks.
  authority: (actions, input) => actions.filter((action) => startDenialOf(input, action) === null),
  // The node can launch the agent.
  launch: (actions, { state }) => actions.filter((action) => !isWithheld(state, action)),
  // The first start after the cluster has formed waits for the probes of all resources.
  'first-probes': (actions, { state, plan }) =>
    awaitsFirstProbes(state, plan) ? actions.filter(({ kind }) => !makesRun(kind) && kind !== 'migrateTo') : actions,
  // The instance records prove that the resource is not active, or promoted, on too many other nodes.
  exclusivity: (actions, input) => {
    const passed = new Map<string | null, readonly GraphAction[]>();
    return actions.filter((action) => {
      const alongside = passed.get(action.recordedAs) ?? [];
      const mayBegin = isExclusive(input, action, alongside);
      if (mayBegin) passed.set(action.recordedAs, [...alongside, action]);
      return mayBegin;
    });
  },
  // The node has access to the shared devices.
  unfencing: (actions, { state, configuration }) =>
    actions.filter((action) => !awaitsAccess(state, configuration, action)),
  // Instances that were running before a manager restarted have been probed again.
  reprobe: (actions, { state, configuration, model, plan, schedule }) => {
    // This dispatch requests the probes. The next plan then orders the dependent resources after them.
    if (expiredStops(state, configuration, plan).length > 0)
      return actions.filter(({ kind }) => kind === 'clearFailCount');
    const waits = awaitsReprobe(state, model, plan, schedule);
    return actions.filter((action) => !waits(action));
  },
  // The lost node that is the only reason for an interruption has had its time to return.
  'lost-node': (actions, input) => {
    const waits = awaitsFencingAttempt(input);
    return actions.filter((action) => !waits(action));
  },
  // The node has stopped everything.
  shutdown: (actions, input, unconfirmed) =>
    actions.filter(
      ({ kind, node }) => kind !== 'shutdown' || (node !== null && hasStoppedAll(input, node, unconfirmed)),
    ),
  // The node is not already running as many starts as it may. The highest priority goes first.
  'concurrent-starts': (actions, input) => withinStartLimit(input, input.plan, actions),
} as const satisfies Readonly<Record<string, Gate>>;

export type GateName = keyof typeof GATES;

export interface GateResult {
  /** The actions that may begin now, by priority and then in the order of the plan. */
  readonly passed: readonly GraphAction[];
  /** The other ready actions, each with the first gate that held it back. */
  readonly held: readonly { readonly action: GraphAction; readonly gate: GateName }[];
  /** The instances that must be probed again before the plan can rely on their state. */
  readonly unconfirmed: readonly InstanceKey[];
}

/** Runs the ready actions of a plan through all gates. */
export function runGates(input: GateInput): GateResult {
  const { state, configuration, plan } = input;
  const unconfirmed = [
    ...unconfirmedInstances(state, configuration, plan),
    ...expiredStops(state, configuration, plan),
  ];
  const held: GateResult['held'][number][] = [];
  let passed = withShutdownStops(input, readyActions(plan, shortcutsOf(input)));
  for (const gate of Object.keys(GATES) as GateName[]) {
    const before = passed;
    passed = GATES[gate](before, input, unconfirmed);
    if (passed.length === before.length) continue;
    const kept = new Set(passed);
    for (const action of before) if (!kept.has(action)) held.push({ action, gate });
  }
  return { passed: [...passed, ...monitorsBehindWithheldProbes(input, held, passed)], held, unconfirmed };
}

/** Returns the waits of the plan that do not apply, because safety or availability outranks the order. */
function shortcutsOf({ state, configuration, model }: GateInput): readonly Shortcut[] {
  const restartInPlace: Shortcut = {
    isFor: (action) => restartsInPlace(state, configuration, action),
    skips: ({ kind, operation }) => kind === 'fence' && operation !== 'on',
  };
  // Another partition may take over at any time, so a node without quorum never delays its stops for another node.
  const stopsWithoutQuorum = (mustStopWithoutQuorum(model) ? onlineNames(state) : []).map(
    (name): Shortcut => ({
      isFor: ({ kind, node }) => (kind === 'stop' || kind === 'demote') && node === name,
      skips: ({ node }) => node !== name,
    }),
  );
  return [restartInPlace, ...stopsWithoutQuorum];
}

const mustStopWithoutQuorum = ({ quorate, options: { noQuorumPolicy } }: ClusterModel): boolean =>
  !quorate && (noQuorumPolicy === 'stop' || noQuorumPolicy === 'demote');

/** Whether the plan's stops are all that the node needs before it shuts down. */
export function hasStoppedAll(
  { state, configuration }: ConfiguredState,
  node: string,
  unconfirmed: readonly InstanceKey[],
): boolean {
  // The plan does not contain the resources that a fabric-fenced node still runs.
  if (drainingNodes(state).includes(node) && mayRunOn(state, node).length > 0) return false;
  // The plan orders a shutdown after its own stops, but not after an operation in flight that it would not have chosen.
  if (instancesOn(state, node).some((instance) => isBusy(instance.state))) return false;
  // Nothing would stop a resource that a live migration brings to the node after it has left.
  if (mayReceiveMigration(state, configuration, node)) return false;
  return hasNoProbeToRun(state, configuration, node) && unconfirmed.every((instance) => instance.node !== node);
}

/**
 * Returns the recurring monitors of running instances that the plan orders after a probe that cannot be launched. That
 * probe may never run, and a crash of those instances must still be noticed.
 */
function monitorsBehindWithheldProbes(
  { state, model, schedule }: GateInput,
  held: GateResult['held'],
  passed: readonly GraphAction[],
): readonly GraphAction[] {
  const probes = held.flatMap(({ gate, action: { kind, recordedAs: resource, node } }) =>
    gate === 'launch' && kind === 'probe' && resource !== null && node !== null && mayRunAt(state, resource, node)
      ? [{ resource, node }]
      : [],
  );
  if (probes.length === 0) return [];
  return readyActions(schedule(assumingUnchanged(model, state, probes))).filter((action) => {
    const { kind, recordedAs, node } = action;
    if (kind !== 'monitor' || recordedAs === null || node === null || isWithheld(state, action)) return false;
    const isRunning = ['started', 'promoted'].includes(stateOf(state, recordedAs, node));
    return isRunning && !actionsFor(passed, recordedAs).some((other) => other.node === node);
  });
}

export type FrozenView = Partition & { readonly quorate: boolean };

/**
 * Whether an action of this kind may run on `node` in a frozen cluster. A resource is stopped only if another node
 * may be about to start it: after a loss of quorum, or when its node shuts down.
 */
export function mayRunWhileFrozen(view: FrozenView, kind: string, node: string | null): boolean {
  if (kind === 'probe' || kind === 'monitor') return true;
  if (kind !== 'stop' && kind !== 'demote' && kind !== 'shutdown') return false;
  const { state, partitionRole, quorate } = view;
  return !quorate || partitionRole === 'non-primary' || (node !== null && isLeaving(findNode(state, node)));
}

/** A fabric-fenced node is treated like one without quorum, and shuts down only after all its probes. */
export const mayBeginWhileFenced = (
  { state, configuration }: ConfiguredState,
  node: string,
  action: GraphAction,
): boolean =>
  action.kind === 'shutdown'
    ? isProbed(state, configuration, node)
    : maySafelyBegin({ state, configuration, partitionRole: 'non-primary' }, action);

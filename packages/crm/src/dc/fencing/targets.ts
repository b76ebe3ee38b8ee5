/** Decides which nodes must be fenced, with which device, and which node runs the agent. */

import type { FenceDevice } from '@nyx/config';
import { devicesFor, fencingLevelOf, isFabricLevel, levelDefect, weakRequirementOf } from '@nyx/config';
import { reasonWords, type Schedule } from '@nyx/scheduler';
import { mayRunExclusive } from '../../health/exclusive.ts';
import { hasDeadline, isLeaving, isOnline } from '../../replicated/machines/node-machine.ts';
import type { Fencing } from '../../replicated/messages/fencing-messages.ts';
import { hasAccess, isFabricDevice, mayUnfenceItself } from '../../replicated/rules/access.ts';
import { restartsInPlace } from '../../replicated/rules/safety.ts';
import {
  type ClusterState,
  type ConfiguredState,
  findNode,
  hasSelfFencing,
} from '../../replicated/state/cluster-state.ts';
import {
  failoverTestOf,
  fencingOf,
  isFencingRequested,
  mayFenceNow,
} from '../../replicated/state/fencing-operation.ts';
import { fenceRaceWeights, knownNodes, makesRun, mayRunAt } from '../../replicated/state/instance-queries.ts';
import { mayTakeOver } from '../../replicated/state/overrides.ts';
import { selfFencingMs, usesFenceRace } from '../../replicated/state/witness-terms.ts';
import { type Phrase, phrase } from '../../reporting/phrases.ts';

/** A node that must be fenced, with the reason. */
export interface FencingNeed {
  readonly target: string;
  readonly reason: Phrase;
  readonly ground: NonNullable<Fencing['ground']>;
}

interface TargetView extends ConfiguredState {
  readonly self: { readonly name: string };
}

const requestedTargets = ({ nodes }: ClusterState): readonly FencingNeed[] =>
  nodes.flatMap(({ name, fenceRequests }) =>
    fenceRequests.map(({ reason }) => ({ target: name, reason, ground: 'request' })),
  );

/** The lost nodes, whose resources cannot be taken over until they are fenced. */
export function lostTargets({ state, configuration }: TargetView): readonly FencingNeed[] {
  // No resource would be taken over, so fencing would gain nothing.
  if (!configuration.fencing.enabled || !mayTakeOver(state, configuration)) return [];
  const known = knownNodes(state, configuration).map(({ name }) => name);
  return state.nodes
    .filter((node) => node.condition === 'lost' && known.includes(node.name))
    .map((node) => ({
      target: node.name,
      reason: phrase('target-lost', { target: node.name }),
      ground: 'loss',
    }));
}

/** The winner at the witness has authority without fencing, so it spares a lost peer that has nothing to take over. */
export const isSpared = (view: Pick<TargetView, 'state' | 'configuration'>, target: string): boolean =>
  !usesFenceRace(view.state) && isFencedOnlyForLoss(view.state, target) && !mayRunExclusive(view, target);

/** The lost nodes that are fenced without waiting for a plan. */
export const urgentTargets = (view: TargetView): readonly FencingNeed[] =>
  lostTargets(view).filter(({ target }) => !isSpared(view, target));

/** Whether the plan activates a resource that a lost node could have activated on a message that never arrived here. */
const takesOver = ({ state, configuration }: TargetView, { graph }: Schedule): boolean =>
  graph.actions.some(
    (action) =>
      makesRun(action.kind) &&
      action.recordedAs !== null &&
      weakRequirementOf(configuration, action.recordedAs) === null &&
      !restartsInPlace(state, configuration, action),
  );

/**
 * Whether the plan stops a clone here. Except in a shutdown, that waits for the lost node's instance, and without a watchdog
 * only a device ends the wait.
 */
const blocksStop = ({ state, self }: TargetView, { graph }: Schedule, target: string): boolean =>
  selfFencingMs(state, target) === null &&
  !isLeaving(findNode(state, self.name)) &&
  graph.actions.some(
    ({ kind, node, recordedAs }) =>
      kind === 'stop' && node === self.name && recordedAs !== null && mayRunAt(state, recordedAs, target),
  );

function plannedTargets({ state, configuration }: TargetView, plan: Schedule): readonly FencingNeed[] {
  if (!configuration.fencing.enabled || !mayTakeOver(state, configuration)) return [];
  // The records of a node that is expected or still synchronizing may be from an earlier incarnation. It is probed first.
  const isExpected = (name: string): boolean => {
    const node = findNode(state, name);
    return node !== undefined && hasDeadline(node);
  };
  return plan.graph.actions.flatMap(({ kind, operation, node, reason }) =>
    kind !== 'fence' || operation === 'on' || node === null || isExpected(node)
      ? []
      : [
          {
            target: node,
            reason: reason === null ? phrase('target-planned') : reasonWords(reason),
            ground: 'plan',
          },
        ],
  );
}

/** All nodes that must be fenced. The node with the most services comes last, because the last node is spared. */
export function neededTargets(view: TargetView, plan: Schedule): readonly FencingNeed[] {
  const needs = new Map<string, FencingNeed>();
  for (const need of [...requestedTargets(view.state), ...lostTargets(view), ...plannedTargets(view, plan)]) {
    if (isSpared(view, need.target) && !takesOver(view, plan) && !blocksStop(view, plan, need.target)) continue;
    if (!needs.has(need.target)) needs.set(need.target, need);
  }
  if (needs.size < 2) return [...needs.values()];
  const held = fenceRaceWeights(view.state);
  const heldBy = ({ target }: FencingNeed): number => held.get(target) ?? 0;
  return [...needs.values()].sort(
    (left, right) => heldBy(left) - heldBy(right) || (left.target < right.target ? -1 : 1),
  );
}

/** Whether the target is fenced only because it is lost. It may then be alive, and it may come back. */
export const isFencedOnlyForLoss = (state: ClusterState, target: string): boolean =>
  findNode(state, target)?.condition === 'lost' && !isFencingRequested(state, target);

/** The first devices of one or more fencing levels, in the order of the configuration. */
export type Levels = readonly [FenceDevice, ...FenceDevice[]];

/**
 * The levels that the next attempt may use, or the reason why there is none. No level is used again until all have been
 * tried, because a device can answer every query and still be unable to switch the power.
 */
export function levelsToTry(view: TargetView, target: string): Levels | Phrase {
  const measured = failoverTestOf(view.state, target)?.device;
  const candidates = devicesFor(view.configuration, target).filter(({ id }) => id === (measured ?? id));
  const problemOf = (device: FenceDevice): Phrase | null => {
    const defect = levelDefect(view.configuration, device);
    if (defect) return defect.problem;
    const { distrustReason = null, misreportedNodes = [] } = view.state.devices[device.id] ?? {};
    if (distrustReason !== null)
      return phrase('device-untrusted', { distrustReason, needsCleanup: misreportedNodes.length === 0 });
    return isFabricDevice(view.configuration, device.id) && mayUnfenceItself(view.state, target)
      ? phrase('lost-while-unfencing', { device: device.id, target })
      : null;
  };
  const usable = candidates.filter((device) => problemOf(device) === null);
  const untried = usable.filter(({ id }) => !fencingOf(view.state, target)?.triedDevices.includes(id));
  const [device, ...others] = untried.length > 0 ? untried : usable;
  if (!device && candidates[0]) return problemOf(candidates[0]) ?? '';
  if (!device) {
    const error = view.state.arbitration?.reports[target]?.watchdogError;
    if (error) return phrase('watchdog-failed', { node: target, error });
    // A node that never joined was not seen to stop responding, so the time of its watchdog reset is unknown.
    const awaitsWatchdog =
      selfFencingMs(view.state, target) !== null ||
      (hasSelfFencing(view) && !findNode(view.state, target)?.hasMissedDeadline);
    return phrase('no-device', { target, awaitsWatchdog });
  }
  return otherMembers(view, target).length === 0 ? phrase('no-runner', { target }) : [device, ...others];
}

const otherMembers = ({ self, state }: TargetView, target: string): readonly string[] =>
  [self, ...state.nodes.filter(isOnline)].map(({ name }) => name).filter((name) => name !== target);

/**
 * The node that runs the agent, or `null` if the attempt must wait for another operation. This node tries every
 * device first. Then the other members take turns, because a secret or a route may be missing only here. A
 * shared disk accepts the order only from a node that has access to it.
 */
export function chooseRunner(view: TargetView, device: FenceDevice, target: string, attempt: number): string | null {
  const { state, configuration } = view;
  const runners = [...new Set(otherMembers(view, target))].filter((name) => mayFenceNow(state, name, target));
  const needsAccess = fencingLevelOf(configuration, device).some(({ unfence }) => unfence);
  const able = runners.filter(
    (name) => (!needsAccess || hasAccess(state, name)) && !findNode(state, name)?.launchError,
  );
  const round = Math.floor((attempt - 1) / devicesFor(configuration, target).length);
  return able[round % able.length] ?? runners[0] ?? null;
}

/** Returns `reboot` if the target is to be powered on again afterward. A fabric-fenced node never is. */
export function actionFor({ state, configuration }: TargetView, device: FenceDevice, target: string): 'off' | 'reboot' {
  if (isFabricLevel(configuration, device)) return 'off';
  return failoverTestOf(state, target) !== undefined ? 'reboot' : device.action;
}

/** The facts from which the verdict is computed, and their collection from the manager's state. */

import {
  allowsRetry,
  devicesFor,
  fencingLevelOf,
  floatingAddresses,
  placedPrimitives,
  primitiveOf,
  serviceLayout,
  topLevelOf,
  withoutNumber,
} from '@nyx/config';
import type { FailureStatus, StatusView, StepAction } from '@nyx/contract';
import { inEnglish } from '@nyx/foundation';
import { movesForRoom } from '@nyx/scheduler';
import { routineProbing } from '../../health/routine-work.ts';
import { assessResources, type ResourceAssessment } from '../../health/services.ts';
import { unmanagedRefusal } from '../../replicated/apply/commands/overrides.ts';
import { seqAt } from '../../replicated/reporting/journal.ts';
import { linkOutages } from '../../replicated/reporting/link-outages.ts';
import { may, wouldHaveQuorum } from '../../replicated/rules/authority.ts';
import { isDurable } from '../../replicated/rules/durability.ts';
import { powerOnDevice } from '../../replicated/rules/power-on.ts';
import { canResetItself } from '../../replicated/rules/self-reset.ts';
import { releasedByCleanup, staleReplicas } from '../../replicated/rules/stale-replicas.ts';
import { bansIn } from '../../replicated/state/agent-attributes.ts';
import { type ConfiguredState, findNode } from '../../replicated/state/cluster-state.ts';
import { followUpFailure, listFailures, listFaults } from '../../replicated/state/failures.ts';
import { findInstance } from '../../replicated/state/instance.ts';
import { probeResultOf } from '../../replicated/state/probe-results.ts';
import { retriesOf } from '../../replicated/state/retries.ts';
import { clusterModel } from '../../scheduling/cluster-model.ts';
import { attemptFor, countdownFor } from '../countdowns.ts';
import { expectedReturnOf } from '../expected-returns.ts';
import { rejectionOf } from '../rejected-peers.ts';
import { replicaStartAdvice } from '../replica-status.ts';
import { runningPeerAdvice, runningPeerSteps } from '../running-peers.ts';
import { recoveryAdviceIn } from '../stranded-volumes.ts';
import { currentTakeovers, type TakeoverOutlook } from '../takeover-outlook.ts';
import type { StatusInput } from '../view-input.ts';
import { warningsOf } from '../warnings.ts';
import { hasPeerWon } from '../witness-status.ts';
import { probeProblems } from './probe-problems.ts';
import type { DetailedWarning } from './problem.ts';

export type BareStatus = Omit<StatusView, 'verdict' | 'services'>;
export type HealthFacts = Readonly<ReturnType<typeof collectHealthFacts>>;

/** The last report of a node that has stopped responding does not show that its resources still run. */
function withDoubt(assessment: ResourceAssessment, unresponsive: readonly string[]): ResourceAssessment {
  const { health, nodes } = assessment;
  const isInDoubt = health.is === 'up' && nodes.length > 0 && nodes.every((node) => unresponsive.includes(node));
  return isInDoubt ? { ...assessment, health: { is: 'unknown' } } : assessment;
}

/** Maintenance mode is reported until the probes have shown the state of the resource. */
function untilProbed(assessment: ResourceAssessment): ResourceAssessment {
  const { health, nodes } = assessment;
  const awaitsProbe = health.is === 'unknown' && health.unmonitoredOn === undefined;
  return awaitsProbe ? { ...assessment, health: { is: 'maintenance', lastSeenOn: nodes } } : assessment;
}

/** The command is also accepted with a failing device, which the operator may just have repaired. */
function hasWorkingPowerOn(view: ConfiguredState, node: string): boolean {
  const device = powerOnDevice(view, node);
  if ('code' in device) return false;
  return fencingLevelOf(view.configuration, device).every(({ id }) => view.state.devices[id]?.state !== 'failing');
}

function permissionFacts(input: StatusInput, status: BareStatus) {
  const { state, configuration, partitionRole, isCurrent, members, isRecovered, ownFitness } = input;
  const view = configuration && isCurrent && !status.observing ? { state, configuration, partitionRole } : null;
  // For this node, uses the local observation, because a node that has not joined can report nothing.
  const disks = members.filter((name) => !(name === ownFitness.name ? ownFitness : findNode(state, name))?.diskError);
  return {
    isPermitted: (intent: 'commit' | 'fence') => view !== null && may(view, intent),
    canPowerOn: (node: string) => view !== null && may(view, 'commit') && hasWorkingPowerOn(view, node),
    /** Whether a fencing keeps the node out of the takeover. After a watchdog reset, it can return and block that again. */
    canFence: (node: string) =>
      view?.configuration.fencing.enabled === true &&
      (devicesFor(view.configuration, node).length > 0 ||
        (canResetItself(state, configuration, node) && !findNode(state, node)?.launchError)),
    /** Whether any part of the resource is unmanaged or in maintenance mode, so that a restart is refused. */
    isUnmanaged: (resource: string) => view !== null && unmanagedRefusal(state, view.configuration, resource) !== null,
    /** Whether enough members can write a command to disk. */
    canStoreCommands: isDurable(configuration, Boolean(isRecovered), { disks }),
    /** Whether any member can, which is enough for `nyxctl recover`. */
    canStoreRecovery: isDurable(configuration, true, { disks }),
    /** Whether the members have enough votes to change the configuration. A recovery does not replace them. */
    canConfigure: configuration === null || wouldHaveQuorum(configuration, { voters: members }),
  };
}

function nodeFacts(input: StatusInput) {
  const { state } = input;
  return {
    unresponsive: input.unresponsive,
    /** Whether this node continues alone because of `nyxctl recover`. */
    isRecovered: Boolean(input.isRecovered),
    hasPeerWon: hasPeerWon(input),
    /** The code with which the members have refused this node. */
    refusalCode: input.agreement?.refused.find(({ name }) => name === input.self.name)?.code,
    /** More exact than the status, which lists a node without a manager as joining, and a lost one as being fenced. */
    conditionOf: (node: string) => findNode(state, node)?.condition,
    /** Returns a value that differs for each absence of the node. */
    absenceOf: (node: string) => seqAt(state, `node ${node}`),
    hasDiskError: (node: string) => Boolean(findNode(state, node)?.diskError),
    hasLaunchError: (node: string) => Boolean(findNode(state, node)?.launchError),
    rejectionOf: (node: string) => rejectionOf(input, node),
    /** Returns the steps for an absent node that shows a sign of life. */
    stepsIfRunning: (node: string) => runningPeerSteps(input, node),
    /** Whether the node's `nyxd` is a member of this ring, with or without a manager. */
    isInRing: (node: string) => input.membership?.configuration.members.some(({ name }) => name === node) ?? false,
    countdownFor: (node: string) => countdownFor(input, node),
    expectedReturnOf: (node: string) => expectedReturnOf(input, node),
    standbyRequestOf: (node: string) => state.committed.attributes[node]?.request,
  };
}

function repairFacts(input: StatusInput, view: ConfiguredState | null) {
  const { state, configuration } = input;
  const stale = view ? staleReplicas(view) : [];
  const failures: readonly FailureStatus[] = input.isCurrent ? listFailures(state) : [];
  const byResource = Map.groupBy(failures, ({ resource }) => withoutNumber(resource));
  return {
    /** Unlike those of the status, these are complete. */
    failures,
    /** Returns the nodes on which a primitive has a failure, which a cleanup would clear. */
    failedOn: (id: string) => [...new Set(byResource.get(id)?.map(({ node }) => node))].sort(),
    /** Whether a primitive has failed on the node, and has not been stopped since. */
    isFailed: (id: string, node: string) => findInstance(state, id, node)?.state === 'failed',
    /** Whether `crm_resource --ban` has banned any resource from a node. */
    hasBans: bansIn(state.agentAttributes).length > 0,
    /** Returns the banned primitives that the retries of a primitive leave out, because running resources would move. */
    untriedFor: (id: string) => retriesOf(state, id).flatMap(({ untried }) => untried),
    allowsRetry: (primitiveOrInstance: string) => {
      const own = configuration && primitiveOf(configuration, primitiveOrInstance);
      return !own || allowsRetry(configuration, own);
    },
    /** If `failure` only repeats a fault, returns that fault, and the part of the fail count that is due to such repeats. */
    faultBehind(failure: FailureStatus): { fault: FailureStatus; repeats: number } | null {
      const instance = findInstance(state, failure.resource, failure.node);
      const followUp = instance && followUpFailure(instance);
      const fault = followUp && listFaults({ ...state, instances: [instance] }).at(-1);
      return fault ? { fault, repeats: followUp.count } : null;
    },
    /** The moves that Nyx does not make for a separated resource of lower priority. */
    movesForRoom: () => (input.plan ? movesForRoom(input.plan) : []),
    staleReplicas: stale,
    /** Returns a stale replica that this cleanup could promote. */
    releasedBy: (cleanup: Pick<StepAction, 'resource' | 'node'>) =>
      view ? releasedByCleanup(view.configuration, stale, cleanup) : undefined,
    /** Returns the advice for a resource that waits for the DRBD data of an absent node. */
    recoveryAdviceFor: recoveryAdviceIn(input, (peers) => runningPeerAdvice(input, peers)),
    /** Returns the advice to wait if Nyx is starting a replica of one of these volumes. */
    replicaStartOf: (resources: readonly string[]) => replicaStartAdvice(input, resources),
  };
}

export function collectHealthFacts(input: StatusInput, status: BareStatus) {
  const { state, configuration, epochMs, clusterMs, isCurrent, partitionRole, inGracePeriod = [] } = input;
  const layout = configuration && serviceLayout(configuration);
  const view =
    configuration && isCurrent ? { state, configuration, epochMs, clusterMs, partitionRole, inGracePeriod } : null;
  const assessments = view
    ? assessResources(view, clusterModel({ ...view, quorate: status.quorum.quorate }))
    : new Map<string, ResourceAssessment>();
  const probingAfter = view && input.unresponsive.length === 0 ? routineProbing(state) : null;
  const reported = (each: ResourceAssessment) =>
    probingAfter === 'maintenance-off' ? untilProbed(each) : withDoubt(each, input.unresponsive);
  const placed = configuration ? placedPrimitives(configuration) : [];
  const tops = new Map<string, string>(placed.map((each) => [each.primitive.id, topLevelOf(each)]));
  const warnings = warningsOf(input, status.resources);
  // The English message identifies the cause of a warning.
  const english = warnings.length === 0 ? [] : inEnglish(() => warningsOf(input, status.resources));
  const floating = configuration ? floatingAddresses(configuration) : [];
  const noTakeovers: TakeoverOutlook = { gaps: [], uncertain: [], unready: new Map(), successors: new Map() };
  return {
    ...permissionFacts(input, status),
    ...nodeFacts(input),
    ...repairFacts(input, view),
    status,
    /** False if the node has only the last state that it knew. */
    isCurrent,
    configuration,
    services: layout?.services ?? [],
    /** By top-level resource. */
    assessments: new Map([...assessments].map(([id, each]) => [id, reported(each)])),
    probingAfter,
    takeovers:
      view && !status.observing ? currentTakeovers(view, assessments, status.takeoverGaps !== null) : noTakeovers,
    warnings: warnings.map((each, index): DetailedWarning => {
      return { ...each, problem: { identity: [each.code, english[index]?.message], ...each.problem } };
    }),
    links: view ? linkOutages(view) : [],
    acknowledgments: isCurrent ? state.acknowledgments : [],
    /** Returns the services that consist of, or depend on, any of these primitives or top-level resources. */
    servicesWith: (resources: readonly string[]): readonly string[] => [
      ...new Set(resources.flatMap((each) => layout?.usersOf.get(tops.get(each) ?? each) ?? [])),
    ],
    isAnswering: (service: string) => probeResultOf(state, service) === 'answered',
    probeProblems: view ? probeProblems(view, assessments) : [],
    /** Takes a primitive or a top-level resource. */
    attemptFor: (id: string) => attemptFor(input, layout?.members.get(id)?.at(-1)?.primitive.id ?? id),
    /** The floating address of each primitive that has one. */
    addresses: new Map<string, string>(floating.map(({ resource, address }) => [resource, address])),
  };
}

/** The facts from which the verdict is computed, and their collection from the manager's state. */

import {
  allowsRetry,
  type ClusterConfiguration,
  devicesFor,
  fencingLevelOf,
  floatingAddresses,
  placedPrimitives,
  primitiveOf,
  type ServiceDefinition,
  serviceLayout,
  topLevelOf,
  withoutNumber,
} from '@nyx/config';
import type { Countdown, FailureStatus, Override, StatusView, StepAction } from '@nyx/contract';
import type { DetailedWarning, ProblemDraft } from '@nyx/contract/problems';
import { inEnglish } from '@nyx/foundation';
import { type MoveForRoom, movesForRoom } from '@nyx/scheduler';
import { routineProbing } from '../../health/routine-work.ts';
import { assessResources, type ResourceAssessment } from '../../health/services.ts';
import { unmanagedRefusal } from '../../replicated/apply/commands/overrides.ts';
import type { NodeCondition } from '../../replicated/machines/node-machine.ts';
import { seqAt } from '../../replicated/reporting/journal.ts';
import { type LinkOutage, linkOutages } from '../../replicated/reporting/link-outages.ts';
import { may, wouldHaveQuorum } from '../../replicated/rules/authority.ts';
import { isDurable } from '../../replicated/rules/durability.ts';
import { powerOnDevice } from '../../replicated/rules/power-on.ts';
import { canResetItself } from '../../replicated/rules/self-reset.ts';
import { releasedByCleanup, type StaleReplica, staleReplicas } from '../../replicated/rules/stale-replicas.ts';
import { bansIn } from '../../replicated/state/agent-attributes.ts';
import { type ConfiguredState, findNode } from '../../replicated/state/cluster-state.ts';
import { listFailures } from '../../replicated/state/failures.ts';
import type { StoredAcknowledgment } from '../../replicated/state/incidents.ts';
import { findInstance, type InstanceKey } from '../../replicated/state/instance.ts';
import { probeResultOf } from '../../replicated/state/probe-results.ts';
import { retriesOf } from '../../replicated/state/retries.ts';
import { clusterModel } from '../../scheduling/cluster-model.ts';
import { attemptFor, countdownFor } from '../countdowns.ts';
import { type Rejection, rejectionOf } from '../rejected-peers.ts';
import { replicaStartAdvice } from '../replica-status.ts';
import { runningPeerAdvice, runningPeerSteps } from '../running-peers.ts';
import { recoveryAdviceIn } from '../stranded-volumes.ts';
import { currentTakeovers, type TakeoverOutlook } from '../takeover-outlook.ts';
import type { StatusInput } from '../view-input.ts';
import { warningsOf } from '../warnings.ts';
import { hasPeerWon } from '../witness-status.ts';
import { probeProblems } from './probe-problems.ts';

export interface HealthFacts {
  readonly status: Omit<StatusView, 'verdict' | 'services'>;
  /** False if the node has only the last state that it knew. */
  readonly isCurrent: boolean;
  readonly configuration: ClusterConfiguration | null;
  readonly services: readonly ServiceDefinition[];
  /** By top-level resource. */
  readonly assessments: ReadonlyMap<string, ResourceAssessment>;
  readonly probingAfter: ReturnType<typeof routineProbing>;
  readonly takeovers: TakeoverOutlook;
  readonly warnings: readonly DetailedWarning[];
  /** Unlike those of the status, these are complete. */
  readonly failures: readonly FailureStatus[];
  readonly links: readonly LinkOutage[];
  readonly unresponsive: StatusInput['unresponsive'];
  readonly acknowledgments: readonly StoredAcknowledgment[];
  /** Returns the services that consist of, or depend on, any of these primitives or top-level resources. */
  readonly servicesWith: (resources: readonly string[]) => readonly string[];
  /** Returns a value that differs for each absence of the node. */
  readonly absenceOf: (node: string) => number | null;
  /** More exact than the status, which lists a node without a manager as joining, and a lost one as being fenced. */
  readonly conditionOf: (node: string) => NodeCondition | undefined;
  readonly canPowerOn: (node: string) => boolean;
  /** Whether a fencing keeps the node out of the takeover. After a watchdog reset, it can return and block that again. */
  readonly canFence: (node: string) => boolean;
  readonly hasDiskError: (node: string) => boolean;
  readonly hasLaunchError: (node: string) => boolean;
  /** Whether any part of the resource is unmanaged or in maintenance mode, so that a restart is refused. */
  readonly isUnmanaged: (resource: string) => boolean;
  /** Whether enough members can write a command to disk. */
  readonly canStoreCommands: boolean;
  /** Whether any member can, which is enough for `nyxctl recover`. */
  readonly canStoreRecovery: boolean;
  /** Whether the members have enough votes to change the configuration. A recovery does not replace them. */
  readonly canConfigure: boolean;
  readonly isPermitted: (intent: 'commit' | 'fence') => boolean;
  /** Whether this node continues alone because of `nyxctl recover`. */
  readonly isRecovered: boolean;
  readonly hasPeerWon: boolean;
  /** Whether `crm_resource --ban` has banned any resource from a node. */
  readonly hasBans: boolean;
  /** The code with which the members have refused this node. */
  readonly refusalCode: string | undefined;
  readonly rejectionOf: (node: string) => Rejection | null;
  /** Returns the steps for an absent node that shows a sign of life. */
  readonly stepsIfRunning: (node: string) => readonly string[] | null;
  /** Whether the node's `nyxd` is a member of this ring, with or without a manager. */
  readonly isInRing: (node: string) => boolean;
  /** Returns the nodes on which a primitive has a failure, which a cleanup would clear. */
  readonly failedOn: (resource: string) => readonly string[];
  /** Whether a primitive has failed on the node, and has not been stopped since. */
  readonly isFailed: (resource: string, node: string) => boolean;
  /** Whether the service answers its client probe. */
  readonly isAnswering: (service: string) => boolean;
  readonly probeProblems: readonly ProblemDraft[];
  readonly countdownFor: (node: string) => Countdown | null;
  /** Takes a primitive or a top-level resource. */
  readonly attemptFor: (resource: string) => ReturnType<typeof attemptFor>;
  /** Returns the banned primitives that the retries of a primitive leave out, because running resources would move. */
  readonly untriedFor: (resource: string) => readonly InstanceKey[];
  /** Takes a primitive or an instance. */
  readonly allowsRetry: (resource: string) => boolean;
  /** The moves that Nyx does not make for a separated resource of lower priority. */
  readonly movesForRoom: () => readonly MoveForRoom[];
  readonly staleReplicas: readonly StaleReplica[];
  /** Returns a stale replica that this cleanup could promote. */
  readonly releasedBy: (cleanup: Pick<StepAction, 'resource' | 'node'>) => StaleReplica | undefined;
  /** Returns the advice for a resource that waits for the DRBD data of an absent node. */
  readonly recoveryAdviceFor: (resource: string) => string | null;
  /** Returns the advice to wait if Nyx is starting a replica of one of these volumes. */
  readonly replicaStartOf: (resources: readonly string[]) => string | null;
  readonly standbyRequestOf: (node: string) => Pick<Override, 'by' | 'reason' | 'at'> | undefined;
  /** The floating address of each primitive that has one. */
  readonly addresses: ReadonlyMap<string, string>;
}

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

function permissionsOf({ state, configuration, partitionRole, isCurrent }: StatusInput, status: HealthFacts['status']) {
  const view = configuration && isCurrent && !status.observing ? { state, configuration, partitionRole } : null;
  return {
    isPermitted: (intent: 'commit' | 'fence') => view !== null && may(view, intent),
    canPowerOn: (node: string) => view !== null && may(view, 'commit') && hasWorkingPowerOn(view, node),
    canFence: (node: string) =>
      view?.configuration.fencing.enabled === true &&
      (devicesFor(view.configuration, node).length > 0 ||
        (canResetItself(state, configuration, node) && !findNode(state, node)?.launchError)),
    isUnmanaged: (resource: string) => view !== null && unmanagedRefusal(state, view.configuration, resource) !== null,
    hasDiskError: (node: string) => Boolean(findNode(state, node)?.diskError),
    hasLaunchError: (node: string) => Boolean(findNode(state, node)?.launchError),
  };
}

/** For this node, uses the local observation, because a node that has not joined can report nothing. */
function storageOf({ state, configuration, members, isRecovered, ownFitness }: StatusInput) {
  const disks = members.filter((name) => !(name === ownFitness.name ? ownFitness : findNode(state, name))?.diskError);
  return {
    canStoreCommands: isDurable(configuration, Boolean(isRecovered), { disks }),
    canStoreRecovery: isDurable(configuration, true, { disks }),
  };
}

function retryFactsOf(
  { state, configuration }: StatusInput,
  view: ConfiguredState | null,
): Pick<HealthFacts, 'untriedFor' | 'allowsRetry' | 'staleReplicas' | 'releasedBy'> {
  const stale = view ? staleReplicas(view) : [];
  return {
    untriedFor: (id) => retriesOf(state, id).flatMap(({ untried }) => untried),
    allowsRetry: (resource) => {
      const own = configuration && primitiveOf(configuration, resource);
      return !own || allowsRetry(configuration, own);
    },
    staleReplicas: stale,
    releasedBy: (cleanup) => (view ? releasedByCleanup(view.configuration, stale, cleanup) : undefined),
  };
}

export function collectHealthFacts(input: StatusInput, status: HealthFacts['status']): HealthFacts {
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
  const failures = isCurrent ? listFailures(state) : [];
  const byResource = Map.groupBy(failures, ({ resource }) => withoutNumber(resource));
  return {
    status,
    isCurrent,
    configuration,
    services: layout?.services ?? [],
    assessments: new Map([...assessments].map(([id, each]) => [id, reported(each)])),
    probingAfter,
    takeovers:
      view && !status.observing
        ? currentTakeovers(view, assessments, status.takeoverGaps !== null)
        : { gaps: [], uncertain: [], successors: new Map() },
    warnings: warnings.map((each, index) => ({
      ...each,
      problem: { identity: [each.code, english[index]?.message], ...each.problem },
    })),
    failures,
    links: view ? linkOutages(view) : [],
    unresponsive: input.unresponsive,
    acknowledgments: isCurrent ? state.acknowledgments : [],
    servicesWith: (resources) => [
      ...new Set(resources.flatMap((each) => layout?.usersOf.get(tops.get(each) ?? each) ?? [])),
    ],
    conditionOf: (node) => findNode(state, node)?.condition,
    ...permissionsOf(input, status),
    isRecovered: Boolean(input.isRecovered),
    ...storageOf(input),
    canConfigure: configuration === null || wouldHaveQuorum(configuration, { voters: input.members }),
    failedOn: (id) => [...new Set(byResource.get(id)?.map(({ node }) => node))].sort(),
    isFailed: (id, node) => findInstance(state, id, node)?.state === 'failed',
    hasPeerWon: hasPeerWon(input),
    hasBans: bansIn(state.agentAttributes).length > 0,
    refusalCode: input.agreement?.refused.find(({ name }) => name === input.self.name)?.code,
    rejectionOf: (node) => rejectionOf(input, node),
    stepsIfRunning: (node) => runningPeerSteps(input, node),
    isInRing: (node) => input.membership?.configuration.members.some(({ name }) => name === node) ?? false,
    isAnswering: (service) => probeResultOf(state, service) === 'answered',
    probeProblems: view ? probeProblems(view, assessments) : [],
    countdownFor: (node) => countdownFor(input, node),
    attemptFor: (id) => attemptFor(input, layout?.members.get(id)?.at(-1)?.primitive.id ?? id),
    ...retryFactsOf(input, view),
    movesForRoom: () => (input.plan ? movesForRoom(input.plan) : []),
    recoveryAdviceFor: recoveryAdviceIn(input, (peers) => runningPeerAdvice(input, peers)),
    replicaStartOf: (resources) => replicaStartAdvice(input, resources),
    absenceOf: (node) => seqAt(state, `node ${node}`),
    addresses: new Map(
      (configuration ? floatingAddresses(configuration) : []).map(({ resource, address }) => [resource, address]),
    ),
    standbyRequestOf: (node) => state.committed.attributes[node]?.request,
  };
}

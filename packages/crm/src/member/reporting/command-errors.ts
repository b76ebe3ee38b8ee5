/**
 * Decides whether an accepted command has failed: a node was fenced that no operator asked to fence, or the cluster
 * settled without reaching the command's goal. An earlier failure counts only if it keeps the command from its goal.
 */

import { namesInState, type PlacedPrimitive, placedPrimitives, primitiveOf } from '@nyx/config';
import type { ClusterCommand, CommandError, CommandOutcome } from '@nyx/contract';
import { listed, t } from '@nyx/foundation';
import type { ResourceLocations } from '../../replicated/apply/context.ts';
import { primitivesNamed } from '../../replicated/apply/names.ts';
import { entriesAfter } from '../../replicated/reporting/journal.ts';
import { awaitsManager, type ClusterState, findNode } from '../../replicated/state/cluster-state.ts';
import { hasFailedStop } from '../../replicated/state/failures.ts';
import { pendingFencing } from '../../replicated/state/fencing-operation.ts';
import { type Instance, instancesOf } from '../../replicated/state/instance.ts';
import { effectiveOverrides, hasClusterMaintenance } from '../../replicated/state/overrides.ts';
import type { StoredEntry } from '../../reporting/catalog.ts';
import { type Phrase, renderPhrase } from '../../reporting/phrases.ts';

/** The cluster at the time when it accepted a command. */
export interface Baseline {
  readonly seq: number;
  readonly locations: ResourceLocations;
  /** The number of the latest result of an operation. */
  readonly callId: number;
  /** The nodes whose fencing was requested or in progress. */
  readonly fenceTargets: readonly string[];
}

export const baselineOf = (state: ClusterState, seq: number, locations: ResourceLocations): Baseline => ({
  seq,
  locations,
  callId: state.callId,
  fenceTargets: [
    ...pendingFencing(state).map(({ target }) => target),
    ...state.nodes.filter(({ fenceRequests }) => fenceRequests.length > 0).map(({ name }) => name),
  ],
});

interface Evidence {
  readonly command: ClusterCommand;
  readonly isUnchanged: boolean;
  readonly before: Baseline;
  readonly state: ClusterState;
  readonly now: ResourceLocations;
  readonly outcome: CommandOutcome;
}

/** Returns the outcome with its errors, if it has any. Goals are judged only once the cluster has settled. */
export function withErrors(evidence: Evidence): CommandOutcome {
  const outcome = withOwnBlocked(evidence);
  const missed = outcome.settled ? missedGoals({ ...evidence, outcome }) : [];
  // The work continues when the manager has returned, or its node has been fenced.
  if (missed.length > 0 && awaitsManager(evidence.state))
    return withErrors({ ...evidence, outcome: { ...outcome, settled: false, blocked: [] } });
  const errors = [...unrequestedFencing(evidence), ...missed];
  return { ...outcome, errors };
}

const idOf = ({ primitive }: PlacedPrimitive): string => primitive.id;

/** A resource that the command was to start counts as newly blocked, even if it was blocked before. */
function withOwnBlocked({ command, now, outcome }: Evidence): CommandOutcome {
  if (command.type !== 'start' && command.type !== 'restart') return outcome;
  const own = primitivesNamed(now.configuration, command.resource).map(idOf);
  const blocked = outcome.blocked.map((each) => (own.includes(each.resource) ? { ...each, wasBefore: false } : each));
  return { ...outcome, blocked };
}

const FENCE_REQUESTS: readonly StoredEntry['code'][] = [
  'fencing-requested',
  'failover-test-started',
  'measurement-started',
];

/** A node that is lost during the command counts too, because Nyx cannot tell whether the command caused the loss. */
function unrequestedFencing({ before, state }: Evidence): readonly CommandError[] {
  const pending = pendingFencing(state).map(({ target }) => target);
  return [...Map.groupBy(entriesAfter(state, before.seq), ({ node }) => node)].flatMap(([node, events]) => {
    if (node === null || before.fenceTargets.includes(node)) return [];
    if (events.some(({ code }) => FENCE_REQUESTS.includes(code))) return [];
    const has = (wanted: StoredEntry['kind']): boolean => events.some(({ kind }) => kind === wanted);
    // A host that was already off is only found to be so.
    if (!has('fencing-started') && !has('node-lost')) return [];
    if (!has('fencing-succeeded') && !pending.includes(node)) return [];
    const message = has('fencing-succeeded')
      ? t`${node} was fenced during this command.`
      : t`The cluster began to fence ${node} during this command.`;
    return [{ kind: 'fencing' as const, node, resources: [], message }];
  });
}

function missedGoals(evidence: Evidence): readonly CommandError[] {
  const running = notStopped(evidence);
  const down = notRunning(evidence).filter((id) => !running.includes(id));
  const explained = new Set([...running, ...down]);
  const error = (kind: CommandError['kind'], resources: string[], say: (names: string) => string) =>
    resources.length === 0 ? [] : [{ kind, node: null, resources, message: say(listed(resources)) }];
  const unrestarted = notRestarted(evidence).filter((id) => !explained.has(id));
  return [
    ...error('not-stopped', running, (names) => t`The cluster did not stop ${names}.`),
    ...error('not-running', down, (names) => t`The command has left ${names} stopped or blocked.`),
    ...error('not-restarted', unrestarted, (names) => t`The cluster did not restart ${names}.`),
    ...error('not-moved', notMoved(evidence), (names) => t`The cluster did not complete the move of ${names}.`),
    ...error('not-running', notPromoted(evidence), (names) => t`The cluster did not promote ${names}.`),
    ...notPoweredOn(evidence),
  ];
}

/** The agent is canceled without a result if the node rejoins first, or is fenced again. */
function notPoweredOn({ command, before, state }: Evidence): readonly CommandError[] {
  if (command.type !== 'power-on' || findNode(state, command.node)?.condition !== 'fenced') return [];
  const { node } = command;
  const result = entriesAfter(state, before.seq).find(
    (entry) => entry.node === node && (entry.code === 'powered-on' || entry.code === 'power-on-failed'),
  );
  if (result?.code === 'powered-on') return [];
  const message = result
    ? t`${node} could not be powered on: ${renderPhrase(result.parameters.reason as Phrase)}`
    : t`The power-on of ${node} was interrupted, and its outcome is unknown.`;
  return [{ kind: 'not-powered-on', node, resources: [], message }];
}

/** Returns the instances of a primitive on which `operation` has ended since the command. */
const instancesAfter = (
  { before, state, now }: Evidence,
  placed: PlacedPrimitive,
  operation: string,
): readonly Instance[] =>
  instancesOf(state, namesInState(now.configuration, placed)).filter(({ history }) =>
    history.some((record) => record.operation === operation && record.callId > before.callId),
  );

function notStopped(evidence: Evidence): string[] {
  const { command, before, state, now, outcome } = evidence;
  // A change in maintenance mode is meant to take effect only when that ends.
  const isChange = command.type !== 'stop' && command.type !== 'standby';
  if (isChange && hasClusterMaintenance(effectiveOverrides(state, now.configuration))) return [];
  const named = command.type === 'stop' ? primitivesNamed(now.configuration, command.resource) : [];
  // A repeated configuration has still not taken effect while a resource that it removes is running.
  const retired = new Set(command.type === 'configure' && evidence.isUnchanged ? state.removal?.retired : []);
  const mustStop = (placed: PlacedPrimitive, node: string): boolean => {
    if (command.type === 'standby') return command.nodes === 'all' || command.nodes.includes(node);
    if (retired.has(idOf(placed))) return true;
    const formerRole = primitiveOf(before.locations.configuration, idOf(placed))?.meta.targetRole;
    return named.includes(placed) || (placed.meta.targetRole === 'Stopped' && formerRole !== 'Stopped');
  };
  const configured = placedPrimitives(now.configuration).filter((placed) => {
    const { running = [], unreachableOn = [] } = now.of.get(idOf(placed)) ?? {};
    const remains = [...running, ...unreachableOn].some((node) => mustStop(placed, node));
    return remains || instancesAfter(evidence, placed, 'stop').some(hasFailedStop);
  });
  const removed = outcome.moved.filter((move) => move.removed && move.to !== null);
  return [...new Set([...configured.map(idOf), ...removed.map(({ resource }) => resource)])];
}

const mayStopServices = (command: ClusterCommand): boolean =>
  command.type === 'stop' || ('stopServices' in command && command.stopServices);

/** An operator who lets services stop for lack of a node has not accepted that they fail on the next one. */
function notRunning({ command, before, now, outcome: { blocked, incidents } }: Evidence): string[] {
  // Only Pacemaker starts and stops the resources of an observer.
  if (before.locations.configuration.observing && now.configuration.observing) return [];
  const failed = new Set(incidents.map(({ resource }) => resource));
  return blocked
    .filter(({ resource, wasBefore }) => !wasBefore && (!mayStopServices(command) || failed.has(resource)))
    .map(({ resource }) => resource);
}

function notPromoted({ command, now }: Evidence): string[] {
  if (command.type !== 'use-local-data' && command.type !== 'promote-database') return [];
  return (command.type === 'use-local-data' ? command.resources : [command.resource]).filter((resource) =>
    primitivesNamed(now.configuration, resource).every((placed) => !now.of.get(idOf(placed))?.promoted.length),
  );
}

function notRestarted(evidence: Evidence): string[] {
  const { command, now } = evidence;
  if (command.type !== 'restart') return [];
  return primitivesNamed(now.configuration, command.resource)
    .filter((placed) => now.of.get(idOf(placed))?.running.length)
    .filter((placed) => instancesAfter(evidence, placed, 'start').length === 0)
    .map(idOf);
}

/** As in `decideMove`, the first primitive stands for its group, and the promoted role for its clone. */
function notMoved({ command, before, now }: Evidence): string[] {
  if (command.type !== 'move') return [];
  const [first] = primitivesNamed(now.configuration, command.resource);
  if (!first) return [];
  const nodesIn = ({ of }: ResourceLocations): readonly string[] =>
    of.get(idOf(first))?.[first.clone?.promotion ? 'promoted' : 'running'] ?? [];
  const isGoal = (node: string): boolean =>
    command.node === null ? !nodesIn(before.locations).includes(node) : node === command.node;
  return nodesIn(now).some(isGoal) ? [] : [command.resource];
}

/**
 * Determines which records stay valid when one node's manager restarts, or when all managers do.
 *
 * Resources keep running without their manager. So a record that a resource may be running on a node is deleted only
 * after a probe or a stop on that node, or after the node is fenced. The node's absence is not enough.
 */

import type { DispatchedOperation } from '../../messages/messages.ts';
import { recordBookmark, recordStartFromDisk, writeTrigger } from '../../reporting/record.ts';
import { outlastsBoot } from '../../rules/failure-expiry.ts';
import { holdersOfStaleReplicas } from '../../rules/stale-replicas.ts';
import { withoutTransientOf } from '../../state/agent-attributes.ts';
import {
  type ClusterState,
  findNode,
  isIncarnationFenced,
  isNodeFabricFenced,
  noTransition,
  unsettle,
} from '../../state/cluster-state.ts';
import { endFencing } from '../../state/fencing-operation.ts';
import { clearFailures, instancesOn } from '../../state/instance.ts';
import { beginProbation } from '../../state/probation.ts';
import { doubtStandings } from '../../state/volume-standing.ts';
import type { ApplyContext } from '../context.ts';
import { noteStateFromDisk } from '../instances/node-events.ts';
import { needsResult, resumeOperation } from '../instances/operations.ts';
import { disproveFencing } from './fencing.ts';
import { determineDc, nodeRecord, type Presence } from './presence.ts';
import { hasEndedResources, sendNodeEvent } from './transitions.ts';
import { sendAccessEvent } from './unfencing.ts';

type Cluster = Pick<ApplyContext, 'state' | 'configuration'>;

/** A boot ends a failed stop and every `on-fail` policy, and usually the bans too. */
function endFailures({ state, configuration }: Cluster, node: string): void {
  const view = configuration && { state, configuration };
  const holders = view && holdersOfStaleReplicas(view);
  for (const instance of instancesOn(state, node)) {
    const kept = view && (holders?.has(instance) || outlastsBoot(view, instance)) ? instance.failures : [];
    const { fallback } = instance;
    clearFailures(instance);
    if (fallback && kept.length > 0) instance.fallback = fallback;
    instance.failures = kept
      .filter(({ latest }) => latest.operation !== 'stop')
      .map(({ count, latest }) => ({ count, latest, predatesProbe: false }));
  }
}

/** Marks a node as present but not caught up. Its resources count as possibly running until they are probed. */
export function applyArrival(cluster: Cluster, arrival: Presence, boot: string | undefined): void {
  const { state } = cluster;
  const node = nodeRecord(state, arrival.name, arrival.id);
  if (node.incarnation !== arrival.incarnation) {
    // Resources outlive a restart of `nyxd`. Their placement depends on failures and attributes, so these do too.
    if (node.boot !== boot || hasEndedResources(state, node)) {
      endFailures(cluster, node.name);
      state.agentAttributes = withoutTransientOf(state.agentAttributes, node.name);
    }
    node.backByMs = 0;
    // Fencing requests were aimed at the previous incarnation.
    node.fenceRequests = [];
    // The node's replicated volumes are starting again, so their first reported state must not be logged as a change.
    node.replicas = [];
  }
  doubtStandings(node);
  node.incarnation = arrival.incarnation;
  node.isNewlyAbsent = false;
  recordBookmark(state, `node ${node.name}`, null);
  sendNodeEvent(state, node, 'ARRIVED');
}

/** Marks a node that has the current state as online. Its open operations and probes then show what it runs. */
export function applyCaughtUp(context: ApplyContext, operations: readonly DispatchedOperation[]): void {
  const { state, sender: name, writer } = context;
  const node = findNode(state, name);
  if (node?.condition !== 'joining') return;
  // Other messages of a fenced node can be delivered after the fencing result. A `caught-up` message for this epoch
  // cannot, so it proves that the fenced incarnation is still running.
  if (isIncarnationFenced(node, node.incarnation)) {
    if (isNodeFabricFenced(state, name)) node.lastFenced = null;
    else disproveFencing(state, node, writer);
  }
  const open = operations.filter((operation) => needsResult(state, operation));
  sendNodeEvent(state, node, 'CAUGHT_UP');
  beginProbation(node, state.clusterMs);
  unsettle(state);
  writeTrigger(state, writer, {
    code: 'node-joined',
    parameters: { node: name },
    node: name,
    cause: `node ${name}`,
    bookmark: `node ${name}`,
  });
  for (const operation of open) resumeOperation(context, operation);
  determineDc(state, writer);
}

/**
 * Prepares a state that was loaded from disk because no member has live state. The actions in progress have ended. A
 * resource that was recorded as running may still be running. A resource that was recorded as stopped may have been
 * started since, because the disk is written shortly after the action.
 *
 * Moves and restarts were acknowledged, so they continue, unless a member's host has booted since. After a power failure,
 * a move must not overrule the agents about which replica has the latest data.
 */
export function beginFromDisk(state: ClusterState, hasHostBooted: boolean): void {
  const { moves, restarts } = state.transition;
  state.transition = { ...noTransition(), ...(!hasHostBooted && { moves, restarts }) };
  state.blocked = [];
  state.takeoverGaps = null;
  state.probes = [];
  state.dc = null;
  recordStartFromDisk(state);
  noteStateFromDisk(state);
  for (const node of state.nodes) {
    node.uncertain = node.condition !== 'fenced' && node.condition !== 'left';
    // A host that is waiting to be powered on again keeps waiting.
    if (node.fencing?.phase !== 'powered-off') endFencing(state, node.name);
    node.fenceRequests = [];
    sendAccessEvent(node, 'LOADED_FROM_DISK');
  }
}

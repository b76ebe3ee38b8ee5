/**
 * What is still believed of a node's resources when its manager begins anew, or all managers do.
 *
 * What a node runs goes on without its manager. So a record that it may run something goes only once its resources were
 * probed there, the node was isolated, or it has stopped them; being away is no reason.
 */

import { clearFailures, instancesOn } from '../instances/instance.ts';
import { noteStateFromDisk } from '../instances/node-events.ts';
import { mayRun } from '../instances/queries.ts';
import { sendNodeEvent } from '../nodes/transitions.ts';
import { withoutTransientOf } from '../state/agent-attributes.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { findNode } from '../state/cluster-state.ts';
import { endFencing } from '../state/fencing-operation.ts';
import { trigger, type Writer, writeEntry } from '../state/journal.ts';
import { disproveFencing } from './fencing.ts';
import { beginProbation } from './power-on.ts';
import { determineDc, nodeRecord, noteFenced, type Presence } from './presence.ts';
import { doubtAccess, FORGOTTEN, isCutOff } from './unfencing.ts';

/** Marks a node as present and not caught up. What it may run stays on record until it is probed. */
export function applyArrival(state: ClusterState, arrival: Presence): void {
  const node = nodeRecord(state, arrival.name, arrival.id);
  // Its failures belong to the start in which they happened: a restart or a reboot is what cures them.
  if (node.incarnation !== arrival.incarnation) {
    for (const instance of instancesOn(state, node.name)) clearFailures(instance);
    node.backByMs = 0;
    state.agentAttributes = withoutTransientOf(state.agentAttributes, node.name);
    // Whoever wanted it isolated meant the start that is over.
    state.fenceRequests = state.fenceRequests.filter((request) => request.target !== node.name);
    // Its disks come up again: what they are then is no change.
    state.copies = { ...state.copies, [node.name]: [] };
  }
  node.incarnation = arrival.incarnation;
  node.conditionSeq = 0;
  sendNodeEvent(state, node, 'ARRIVED');
}

/** A node has the state: it counts from now on, and what it runs is found out by probes. */
export function applyCaughtUp(state: ClusterState, name: string, writer: Writer): void {
  const node = findNode(state, name);
  if (node?.condition !== 'joining') return;
  // What it said before its power went may arrive after that; this it can only have said since.
  if (node.incarnation !== null && node.fencedIncarnation === node.incarnation) {
    if (isCutOff(state, name)) noteFenced(node, null, null);
    else disproveFencing(state, node, writer);
  }
  sendNodeEvent(state, node, 'CAUGHT_UP');
  beginProbation(node, writer.epochMs);
  const cause = node.conditionSeq || null;
  node.conditionSeq = writeEntry(state, writer, {
    code: 'node-joined',
    parameters: { node: name },
    node: name,
    cause,
  });
  trigger(state, node.conditionSeq);
  determineDc(state, writer);
}

/**
 * Nobody has live state: what was under way is over, and every node may run what it ran when the state was written. What did not run
 * may have been started since, because disks are written a moment later than things are done.
 */
export function beginFromDisk(state: ClusterState): void {
  // A host that is waiting to be powered on again keeps waiting.
  for (const { target, phase } of state.fencing) if (phase !== 'powered-off') endFencing(state, target);
  state.fenceRequests = [];
  state.moves = [];
  state.restarts = [];
  state.notices = [];
  state.blocked = [];
  state.takeoverGaps = null;
  state.triggerSeq = null;
  state.announcedTriggerSeq = null;
  state.transitionSeq = null;
  state.dc = null;
  state.ranBefore = [...new Set(state.instances.filter(mayRun).map(({ resource }) => resource))];
  noteStateFromDisk(state);
  for (const node of state.nodes) {
    node.uncertain = node.condition !== 'fenced' && node.condition !== 'left';
    doubtAccess(state, node.name, FORGOTTEN);
  }
}

/**
 * Tracks which nodes are present, the condition of the absent nodes, and which node is the DC.
 *
 * The resource records of an absent node stay unchanged until the node's state is known.
 */

import { NO_ACCESS } from '../../machines/access-region.ts';
import {
  type ConditionEvent,
  hasDeadline,
  isOnline,
  type NodeCondition,
  nextCondition,
} from '../../machines/node-machine.ts';
import type { AbsentNode, MessageOf, Summary } from '../../messages/messages.ts';
import type { EventDraft } from '../../reporting/record.ts';
import { writeEntry, writeTrigger } from '../../reporting/record.ts';
import { type ClusterState, findNode, type NodeRecord, unsettle } from '../../state/cluster-state.ts';
import { mayRunOn } from '../../state/instance-queries.ts';
import { dependsOnWitness } from '../../state/witness-terms.ts';
import type { Writer } from '../../state/writer.ts';
import type { ApplyContext } from '../context.ts';
import { noteAbsenceTriggered, sendNodeEvent } from './transitions.ts';
import { sendAccessEvent } from './unfencing.ts';

export interface Presence {
  readonly name: string;
  readonly id: number;
  readonly incarnation: number;
}

/** Returns the record of a node, and creates it if necessary. */
export function nodeRecord(state: ClusterState, name: string, id: number): NodeRecord {
  const known = findNode(state, name);
  if (known) return known;
  const record: NodeRecord = {
    name,
    id,
    condition: 'never-seen',
    incarnation: null,
    memberSince: 0,
    isNewlyAbsent: false,
    diskError: null,
    launchError: null,
    exitedResources: [],
    wasFencedAsUnfit: false,
    networkFailure: null,
    keys: [],
    ringVotes: null,
    replicas: [],
    standings: [],
    file: null,
    boot: null,
    installation: null,
    featureLevel: null,
    isOnRecord: false,
    hasMissedDeadline: false,
    fencing: null,
    fenceRequests: [],
    access: NO_ACCESS,
    lastFenced: null,
    lateFencingMs: 0,
    backByMs: 0,
    uncertain: false,
    heldAtLoss: { selfHeld: 0, peerHeld: 0 },
  };
  state.nodes.push(record);
  state.nodes.sort((left, right) => left.id - right.id);
  if (state.formerNodes.some((former) => former.name === name && former.isFabricFenced))
    sendAccessEvent(record, 'FABRIC_FENCED');
  return record;
}

/** Returns the event that the ring's report about an absent node means. */
function eventOf(node: NodeRecord, report: AbsentNode): ConditionEvent {
  switch (report.state) {
    // A node that has missed its deadline stays lost until it has caught up, or a crashing manager would reset the wait.
    case 'without-manager':
      return node.hasMissedDeadline ? 'UNREACHABLE' : 'MANAGER_EXITED';
    case 'left':
      if (node.featureLevel !== null) return 'SHUT_DOWN';
      // The node has not joined since the stored state was converted, so no record says what it left running.
      return node.hasMissedDeadline ? 'UNREACHABLE' : 'NOT_SEEN_YET';
    case 'fenced':
      return report.incarnation !== null && report.incarnation === node.incarnation ? 'REPORTED_FENCED' : 'UNREACHABLE';
    case 'lost':
      return 'UNREACHABLE';
    case 'never-seen':
      return 'NOT_SEEN_YET';
  }
}

/** Returns the condition that a node would have after the ring's report. */
export const conditionAfter = (node: NodeRecord, report: AbsentNode): NodeCondition =>
  nextCondition(node.condition, eventOf(node, report));

/** Applies the ring's reports about nodes that are not in the group. Returns whether anything changed. */
export function applyAbsence(state: ClusterState, absent: Summary['absent'], present: readonly string[]): boolean {
  let changed = false;
  for (const report of absent) {
    const node = findNode(state, report.name);
    if (!node || present.includes(report.name)) continue;
    const event = eventOf(node, report);
    if (!sendNodeEvent(state, node, event)) continue;
    changed = true;
    if (event === 'REPORTED_FENCED') node.lastFenced = { incarnation: node.incarnation, device: null };
  }
  return changed;
}

/**
 * Marks nodes that had left or were fenced as possibly running resources again. The cluster waits for them, and fences
 * them if they do not join.
 */
export function invalidateDepartures(state: ClusterState, names: readonly string[]): void {
  for (const node of state.nodes) {
    if (names.includes(node.name) && sendNodeEvent(state, node, 'RECORD_OUTDATED')) node.lastFenced = null;
  }
}

/** Marks absent nodes as fenced because an operator or a fence device has confirmed that they are off. */
export function markConfirmedOff(state: ClusterState, off: readonly string[]): void {
  for (const node of state.nodes) {
    if (!off.includes(node.name) || node.condition === 'never-seen') continue;
    if (node.condition === 'left' && mayRunOn(state, node.name).length === 0) continue;
    node.lastFenced = { incarnation: node.incarnation, device: null };
    sendNodeEvent(state, node, 'FENCED');
  }
}

/**
 * Returns the absent nodes that the cluster waits for until they return, are fenced, or are confirmed off by an
 * operator. Members whose partition role is `non-primary` wait for all absent nodes, whatever their recorded condition,
 * because those nodes may have formed a primary partition since.
 */
export const pendingAbsentNodes = ({
  state,
  partitionRole,
  members,
}: Pick<ApplyContext, 'state' | 'partitionRole' | 'members'>): readonly NodeRecord[] =>
  state.nodes.filter(
    ({ name, condition }) =>
      !members.includes(name) &&
      (partitionRole === 'non-primary' ||
        // Without a win, even a peer that has left or is off blocks this node.
        (partitionRole === 'contender' && dependsOnWitness(state, members)) ||
        ['lost', 'pending', 'manager-gone'].includes(condition) ||
        (condition === 'left' && mayRunOn(state, name).length > 0)),
  );

/** Whether every absent node is known to be unable to make decisions. */
export const isAlone = (state: ClusterState, present: readonly string[]): boolean =>
  state.nodes.every(
    ({ name, condition }) =>
      present.includes(name) || ['fenced', 'left', 'manager-gone', 'never-seen'].includes(condition),
  );

/** Marks a node that missed its deadline to return as lost. It must be fenced before its resources are taken over. */
export function applyOverdue(context: ApplyContext, overdue: MessageOf<'overdue'>): void {
  const { state, writer } = context;
  const node = findNode(state, overdue.node);
  if (!node || node.incarnation !== overdue.incarnation || !hasDeadline(node)) return;
  const code = node.condition === 'pending' ? 'node-overdue' : 'manager-overdue';
  node.hasMissedDeadline = true;
  sendNodeEvent(state, node, 'DEADLINE_MISSED');
  unsettle(state);
  writeTrigger(state, writer, {
    code,
    parameters: { node: node.name, waitedMs: overdue.waitedMs },
    node: node.name,
    data: { waitedMs: overdue.waitedMs },
  });
  noteAbsenceTriggered(state, node);
}

/** Makes each new absence a trigger. */
export function announceConditions(state: ClusterState, writer: Writer, silentMs: Summary['silentMs']): void {
  for (const node of state.nodes) {
    if (!node.isNewlyAbsent) continue;
    unsettle(state);
    writeTrigger(state, writer, () => conditionEntry(state, node, silentMs[node.name]));
    noteAbsenceTriggered(state, node);
  }
}

function conditionEntry(state: ClusterState, node: NodeRecord, silentMs: number | undefined): EventDraft {
  const about = { parameters: { node: node.name }, node: node.name };
  switch (node.condition) {
    case 'lost':
      return {
        ...about,
        code: node.hasMissedDeadline ? 'node-not-rejoined' : 'node-unresponsive',
        data: silentMs === undefined ? {} : { silentMs },
      };
    case 'fenced':
      return { ...about, code: 'node-offline-fenced', data: { fenced: true } };
    case 'left':
      return { ...about, code: 'node-left', parameters: { node: node.name, mayRun: mayRunOn(state, node.name) } };
    case 'pending':
      return { ...about, code: 'node-pending', data: { awaited: true } };
    default:
      return { ...about, code: 'manager-exited', data: { managerOnly: true } };
  }
}

/** Returns the online nodes, longest-standing member first. The lowest id breaks ties. */
export const membersByRank = (state: ClusterState): readonly NodeRecord[] =>
  state.nodes.filter(isOnline).sort((left, right) => left.memberSince - right.memberSince || left.id - right.id);

/** The first of {@link membersByRank} is the DC. */
export function determineDc(state: ClusterState, writer: Writer): void {
  const dc = membersByRank(state)[0]?.name ?? null;
  if (dc === state.dc) return;
  const previous = state.dc;
  state.dc = dc;
  if (dc === null) return;
  const write = state.transition.triggers === 0 ? writeTrigger : writeEntry;
  state.settled = false;
  state.transition.triggers ||= 1;
  write(state, writer, {
    code: 'dc-changed',
    parameters: { node: dc, previous },
    node: dc,
    cause: previous === null ? null : `node ${previous}`,
  });
}

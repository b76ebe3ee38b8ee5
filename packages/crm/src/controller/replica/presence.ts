/**
 * Who is present, who is absent and what became of them, who is in charge.
 *
 * Decides what becomes of what ran on an absent node: nothing, until its fate is known.
 */

import { endInstancesOn, noteNodeLeft } from '../instances/node-events.ts';
import { holdings, mayRunOn } from '../instances/queries.ts';
import type { AbsentNode, MessageOf, Summary } from '../messages.ts';
import { withoutTransientOf } from '../state/agent-attributes.ts';
import { type ClusterState, counts, findNode, type NodeCondition, type NodeRecord } from '../state/cluster-state.ts';
import { endFencing, markUnsettled } from '../state/fencing-operation.ts';
import { trigger, type Writer, writeEntry } from '../state/journal.ts';
import type { ApplyContext } from './context.ts';
import { abandonUnfencing, doubtAccess, isCutOff } from './unfencing.ts';

export interface Presence {
  readonly name: string;
  readonly id: number;
  readonly incarnation: number;
}

/** The record of a node, made where it is missing. */
export function nodeRecord(state: ClusterState, name: string, id: number): NodeRecord {
  const known = findNode(state, name);
  if (known) return known;
  const record: NodeRecord = {
    name,
    id,
    condition: 'never-seen',
    caughtUp: false,
    incarnation: null,
    memberSince: 0,
    conditionSeq: null,
    leaving: false,
    diskTrouble: null,
    impairment: null,
    impairedSinceMs: null,
    alertTrouble: null,
    boot: null,
    featureLevel: null,
    isOnRecord: false,
    isGivenUp: false,
    fencedIncarnation: null,
    fencedBy: null,
    struckLateMs: 0,
    backByMs: 0,
    uncertain: false,
    heldAtLoss: 0,
    othersHeldAtLoss: 0,
  };
  state.nodes.push(record);
  state.nodes.sort((left, right) => left.id - right.id);
  return record;
}

/** A fence agent that a node was running has no one any more to tell how it ended: that attempt counts as failed. */
export function abandonFencingBy(state: ClusterState, node: string): void {
  for (const operation of state.fencing) {
    if (operation.by !== node) continue;
    if (operation.phase === 'powering-on') {
      endFencing(state, operation.target);
      continue;
    }
    markUnsettled(state, operation, false);
    operation.phase = 'retrying';
    operation.steps += 1;
    operation.by = null;
    operation.lastError = `${node} left the cluster while it was running the fence agent`;
    doubtAccess(state, operation.target);
  }
}

/** What the ring's word on an absent node makes of what was known of it. */
export function conditionAfter(node: NodeRecord, word: AbsentNode): NodeCondition {
  const { condition } = node;
  const sameStart = word.incarnation !== null && word.incarnation === node.incarnation;
  // It has told or suffered its end; a later start of it is met as a member before it is given anything to run.
  if (condition === 'never-seen' || condition === 'fenced' || condition === 'left') return condition;
  switch (word.state) {
    case 'without-manager':
      return node.isGivenUp ? 'lost' : 'manager-gone';
    case 'left':
      // It has not taken part since the stored state was converted, so nothing records which resources it left running.
      if (node.featureLevel === null) return node.isGivenUp ? 'lost' : 'awaited';
      return 'left';
    case 'fenced':
      return sameStart ? 'fenced' : 'lost';
    case 'lost':
      return 'lost';
    // The ring has begun anew too, so it may just not be here yet.
    case 'never-seen':
      return 'awaited';
  }
}

/** Takes the ring's word on nodes that are not in the group. Returns whether anything changed. */
export function applyAbsence(state: ClusterState, absent: Summary['absent'], present: readonly string[]): boolean {
  let changed = false;
  for (const word of absent) {
    const node = findNode(state, word.name);
    if (!node || present.includes(word.name)) continue;
    const condition = conditionAfter(node, word);
    if (condition === node.condition) continue;
    changed = true;
    if (condition === 'fenced') noteFenced(node, node.incarnation, null);
    setAbsent(state, node, condition);
  }
  return changed;
}

/** A start of a node has been isolated, by the word of a device or otherwise. */
export function noteFenced(node: NodeRecord, incarnation: number | null, device: string | null): void {
  node.fencedIncarnation = incarnation;
  node.fencedBy = device;
}

/** Gives an absent node its condition; {@link announceConditions} tells of it. */
export function setAbsent(state: ClusterState, node: NodeRecord, condition: NodeCondition): void {
  if (node.condition === condition) return;
  abandonFencingBy(state, node.name);
  node.caughtUp = false;
  node.memberSince = 0;
  node.conditionSeq = null;
  node.condition = condition;
  if (condition === 'lost') {
    const held = holdings(state);
    node.heldAtLoss = held.get(node.name) ?? 0;
    node.othersHeldAtLoss = state.nodes
      .filter((other) => other.name !== node.name && counts(other))
      .reduce((sum, other) => sum + (held.get(other.name) ?? 0), 0);
    if (node.incarnation !== null && node.fencedIncarnation === node.incarnation) node.condition = 'fenced';
  }
  node.uncertain ||= node.condition === 'lost' || node.condition === 'awaited';
  if (node.condition === 'fenced') forgetAll(state, node);
  if (node.condition === 'left') forgetStopped(state, node);
}

/** Nothing runs there any more. */
function forgetAll(state: ClusterState, node: NodeRecord): void {
  state.agentAttributes = withoutTransientOf(state.agentAttributes, node.name);
  abandonUnfencing(state, node.name);
  endInstancesOn(state, node.name, isCutOff(state, node.name));
  node.leaving = false;
  node.isOnRecord = false;
  node.isGivenUp = false;
  node.uncertain = false;
  endFencing(state, node.name);
  state.fenceRequests = state.fenceRequests.filter((request) => request.target !== node.name);
}

/** A node takes leave with what it was not allowed to stop still running: that stays on record. */
function forgetStopped(state: ClusterState, node: NodeRecord): void {
  state.agentAttributes = withoutTransientOf(state.agentAttributes, node.name);
  node.leaving = false;
  node.isOnRecord = false;
  node.isGivenUp = false;
  node.uncertain = false;
  noteNodeLeft(state, node.name);
  endFencing(state, node.name);
}

/** Nodes that were gone may run anything by now: they are waited for, and isolated anew if they do not come. */
export function doubtDepartures(state: ClusterState, names: readonly string[]): void {
  for (const node of state.nodes) {
    if (!names.includes(node.name) || (node.condition !== 'fenced' && node.condition !== 'left')) continue;
    noteFenced(node, null, null);
    setAbsent(state, node, 'awaited');
  }
}

/** These absent nodes count as isolated, by the word of a person or a device that they are off. */
export function isolatedByWord(state: ClusterState, off: readonly string[]): void {
  for (const node of state.nodes) {
    if (!off.includes(node.name) || node.condition === 'never-seen') continue;
    if (node.condition === 'left' && mayRunOn(state, node.name).length === 0) continue;
    noteFenced(node, node.incarnation, null);
    setAbsent(state, node, 'fenced');
    forgetAll(state, node);
  }
}

/**
 * The absent nodes that something waits for until they are back, isolated, or seen to be off by a person. Members that may not decide wait
 * for all others, whatever became of them: those may have met since, and gone on.
 */
export const awaitedNodes = ({
  state,
  standing,
  members,
}: Pick<ApplyContext, 'state' | 'standing' | 'members'>): readonly NodeRecord[] =>
  state.nodes.filter(
    ({ name, condition }) =>
      !members.includes(name) &&
      (standing === 'apart' ||
        ['lost', 'awaited', 'manager-gone'].includes(condition) ||
        (condition === 'left' && mayRunOn(state, name).length > 0)),
  );

/** Whether every absent node is known to decide nothing by itself. */
export const isAlone = (state: ClusterState, present: readonly string[]): boolean =>
  state.nodes.every(
    ({ name, condition }) =>
      present.includes(name) || ['fenced', 'left', 'manager-gone', 'never-seen'].includes(condition),
  );

/** A node has had its time to come back: it must be isolated before anything of it goes on elsewhere. */
export function applyOverdue(context: ApplyContext, overdue: MessageOf<'overdue'>): void {
  const { state, writer } = context;
  const node = findNode(state, overdue.node);
  if (!node || counts(node) || node.incarnation !== overdue.incarnation) return;
  if (!['awaited', 'manager-gone', 'member'].includes(node.condition)) return;
  const what = node.condition === 'awaited' ? node.name : `the cluster manager on ${node.name}`;
  node.isGivenUp = true;
  setAbsent(state, node, 'lost');
  node.conditionSeq = writeEntry(state, writer, {
    kind: 'node-lost',
    message: `${what} did not come back within ${Math.round(overdue.waitedMs / 1000)} s; resources may still be running there`,
    node: node.name,
    data: { waitedMs: overdue.waitedMs },
  });
  trigger(state, node.conditionSeq);
}

/** Writes down what has happened to nodes since the last time that members agreed. */
export function announceConditions(state: ClusterState, writer: Writer, silentMs: Summary['silentMs']): void {
  for (const node of state.nodes) {
    if (node.conditionSeq !== null) continue;
    const draft = conditionEntry(state, node, silentMs[node.name]);
    if (!draft) continue;
    node.conditionSeq = writeEntry(state, writer, draft);
    trigger(state, node.conditionSeq);
  }
}

function conditionEntry(
  state: ClusterState,
  node: NodeRecord,
  silentMs: number | undefined,
): Parameters<typeof writeEntry>[2] | null {
  switch (node.condition) {
    case 'lost':
      return {
        kind: 'node-lost',
        message: node.isGivenUp
          ? `${node.name} did not rejoin in time and is considered lost`
          : `${node.name} stopped responding; it may be down, unreachable or hung`,
        node: node.name,
        data: silentMs === undefined ? {} : { silentMs },
      };
    case 'fenced':
      return {
        kind: 'node-lost',
        message: `${node.name} is offline because it was fenced`,
        node: node.name,
        data: { fenced: true },
      };
    case 'left': {
      const running = mayRunOn(state, node.name);
      const rest = running.length === 0 ? '' : `; ${running.join(', ')} may still be running there`;
      return { kind: 'node-left', message: `${node.name} left the cluster gracefully${rest}`, node: node.name };
    }
    case 'awaited':
      return {
        kind: 'node-lost',
        message: `waiting for ${node.name} to join; according to the saved cluster state, it may be running resources`,
        node: node.name,
        data: { awaited: true },
      };
    case 'manager-gone':
      return {
        kind: 'node-lost',
        message: `the cluster manager on ${node.name} exited; the node still responds and its resources keep running`,
        node: node.name,
        data: { managerOnly: true },
      };
    default:
      return null;
  }
}

/** The caught-up members; who has been in the group longest comes first, and of those the one with the lowest id. */
export const membersByRank = (state: ClusterState): readonly NodeRecord[] =>
  state.nodes.filter(counts).sort((left, right) => left.memberSince - right.memberSince || left.id - right.id);

/** The first of {@link membersByRank} is the DC. */
export function determineDc(state: ClusterState, writer: Writer): void {
  const dc = membersByRank(state)[0]?.name ?? null;
  if (dc === state.dc) return;
  const previous = state.dc;
  state.dc = dc;
  if (dc === null) return;
  const message = previous ? `${dc} took over from ${previous} as the DC` : `${dc} is now the DC`;
  const cause = previous ? (findNode(state, previous)?.conditionSeq ?? null) : null;
  const seq = writeEntry(state, writer, { kind: 'dc', message, node: dc, cause });
  state.settled = false;
  state.triggerSeq ??= seq;
}

/**
 * Timed trials of ring formation under an additional fault: a second crash, a stall, a restart, a lost token, or all
 * nodes starting at once.
 */
import type { NodeId } from '@nyx/foundation';
import { areOneRing, hasConverged, runFor } from './convergence.ts';
import {
  absentStart,
  absentState,
  comeBack,
  FORMATION_MS,
  RETURN_MS,
  SETTLED_MS,
  survive,
  type Trial,
  type TrialContext,
} from './trial-context.ts';

/**
 * The time limit for a stalled node to rejoin once it resumes, after the others have formed a ring without it.
 * Rejoining must not wait for any protocol timeout.
 */
const AWAKE_MS = 200;
/** How many times a trial restarts a node that cannot join the ring. */
const STARTS_OUTSIDE = 3;
/** The time for the rings to stabilize after a link is cut. */
const SETTLING_MS = 500;
/**
 * Timing tolerance in the token loss test. A member may have been holding the token when it was dropped, and reporting
 * the loss takes time.
 */
const TOKEN_SLACK_MS = 30;

/**
 * Crashes a second node during a random phase of ring formation. The survivors must abandon that ring as soon as they
 * detect the crash.
 */
function diesWhileARingForms(context: TrialContext): void {
  const { world, random } = context;
  const { queue } = world;
  const [first, second, ...others] = random.shuffled(world.hosts);
  if (first === undefined || second === undefined) return;
  const state = random.pick(['gather', 'commit', 'recovery'] as const);
  const boundMs = context.detectionMs + FORMATION_MS;
  world.crash(first, true);
  const untilMs = queue.nowMs + boundMs;
  while (!others.some((host) => host.body?.membership.state() === state) && queue.runNext(untilMs));
  world.crash(second, true);
  const words = `the death of node ${second.id} in ${state}, after that of node ${first.id}, leads to a new ring`;
  context.within(boundMs, words, () => areOneRing(world, others));
  world.start(first);
  comeBack(context, second);
}

/** Stalls a node and drops its incoming packets, so that it learns of its eviction only from the others' new ring. */
function standsStillForLong(context: TrialContext): void {
  const { world } = context;
  const node = context.anyNode;
  const boundMs = context.detectionMs + FORMATION_MS;
  world.network.loses = ({ to }) => to === node.id;
  node.stall(boundMs + world.scenario.timing.tokenTimeoutMs);
  survive(context, node, boundMs, `a stall of node ${node.id} leads to a new ring of the others`);
  while (!node.answers) runFor(world, 1);
  world.network.loses = () => false;
  context.within(AWAKE_MS, `node ${node.id} is back after its stall`, () => hasConverged(world));
}

function startsAllAtOnce(context: TrialContext): void {
  const { world, random } = context;
  for (const node of world.hosts) world.crash(node, true);
  for (const node of world.hosts) world.queue.after(random.unit() * 5, () => world.start(node));
  context.within(SETTLED_MS, 'nodes that start together are one ring', () => hasConverged(world));
}

/** Drops the token while the links stay up. The nodes must log a warning in time and then form a new ring. */
function losesTheToken(context: TrialContext): void {
  const { world } = context;
  const { tokenTimeoutMs, tokenCoefficientMs } = world.scenario.timing;
  const timeoutMs = tokenTimeoutMs + Math.max(0, world.hosts.length - 2) * tokenCoefficientMs;
  world.losesFrame = ({ type }) => type === 'token';
  context.traces(
    (timeoutMs * 3) / 4 + TOKEN_SLACK_MS,
    'a late-token warning is traced',
    ({ type }) => type === 'token-late',
  );
  context.traces(timeoutMs / 4 + TOKEN_SLACK_MS, 'the ring is abandoned', ({ type }) => type === 'gather');
  world.losesFrame = null;
  context.within(RETURN_MS, 'a lost token leads to a new ring', () => hasConverged(world));
}

/**
 * Restarts a node that is reachable but cannot join the ring. The members must report each new incarnation and discard
 * the state of the previous one, even if that one was never a member.
 */
function restartsOutside(context: TrialContext): void {
  const { world, random } = context;
  const [left, right] = random.shuffled(world.hosts);
  if (left === undefined || right === undefined) return;
  world.network.sever(left.id, right.id);
  runFor(world, SETTLING_MS);
  const node = world.hosts.find((host) => areOneRing(world, context.others(host)));
  if (node !== undefined) {
    for (let turn = 0; turn < STARTS_OUTSIDE; turn++) {
      const { incarnation } = node;
      world.crash(node, true);
      random.pick(context.others(node)).local({ type: 'report-fenced', node: node.id, incarnation });
      world.start(node);
      context.within(RETURN_MS, `the ring reports restart ${turn + 1} of the non-member node ${node.id}`, () =>
        context.others(node).every((host) => absentStart(host, node) === node.incarnation),
      );
    }
  }
  world.network.healAll();
  context.within(RETURN_MS, 'a cut that has healed leads to one ring', () => hasConverged(world));
}

/**
 * Crashes a node while its ring merges with a ring that has much higher sequence numbers. When the node restarts
 * outside the ring, the members must recognize its new incarnation although its ring numbers are lower than theirs.
 */
function diesInAMerge(context: TrialContext): void {
  const { world, random } = context;
  const [node, ahead] = random.shuffled(world.hosts);
  if (node === undefined || ahead === undefined) return;
  for (const other of context.others(ahead)) world.network.sever(ahead.id, other.id);
  for (let turn = 0; turn < STARTS_OUTSIDE; turn++) {
    world.crash(ahead, true);
    world.start(ahead);
    runFor(world, SETTLING_MS);
  }
  // Hang the node's disk, so that it cannot persist the other ring's higher sequence numbers.
  node.disk.hungUntilMs = Number.POSITIVE_INFINITY;
  world.network.healAll();
  context.traces(RETURN_MS, 'rings that can reach each other merge', ({ type }) => type === 'merge');
  world.crash(node, true);
  survive(context, node, SETTLED_MS, `the death of node ${node.id} in a merge leads to a ring of the others`);
  node.disk.hungUntilMs = 0;
  world.network.sever(node.id, ahead.id);
  world.start(node);
  context.within(RETURN_MS, `the ring reports the new incarnation of node ${node.id}`, () =>
    context.others(node).every((host) => absentStart(host, node) === node.incarnation),
  );
  world.network.healAll();
  context.within(SETTLED_MS, 'a cut that has healed leads to one ring', () => hasConverged(world));
}

/**
 * Tests a node that leaves or is fenced while only one side of a partition can see it. After the partition heals, all
 * members must know that the node left or was fenced.
 */
function endsBehindACut(context: TrialContext): void {
  const { world, random } = context;
  const [node, cutOff, ...others] = random.shuffled(world.hosts);
  if (node === undefined || cutOff === undefined) return;
  const { incarnation } = node;
  const { onLeft } = world;
  for (const other of [node, ...others]) world.network.sever(cutOff.id, other.id);
  const boundMs = context.detectionMs + FORMATION_MS;
  context.within(
    boundMs,
    'a cut leads to two rings',
    () => areOneRing(world, [cutOff]) && areOneRing(world, [node, ...others]),
  );
  const state = random.pick(['left', 'fenced'] as const);
  world.onLeft = () => {};
  if (state === 'left') world.leave(node);
  else {
    world.crash(node, true);
    random.pick(others).local({ type: 'report-fenced', node: node.id, incarnation });
  }
  context.within(
    boundMs,
    `node ${node.id} is ${state}`,
    () => others.every((host) => absentState(host, node) === state) && areOneRing(world, others),
  );
  world.network.healAll();
  const survivors = context.others(node);
  survive(context, node, RETURN_MS, 'a cut that has healed leads to one ring');
  if (!survivors.every((host) => absentState(host, node) === state))
    context.fail(`after the merge, not all members know that node ${node.id} is ${state}`);
  world.onLeft = onLeft;
  comeBack(context, node);
}

/**
 * Drops each member's first frame of one type during ring formation. The frame must be retransmitted promptly, without
 * waiting for a failure timeout.
 */
function formsOverLosses(context: TrialContext): void {
  const { world, random } = context;
  const node = context.anyNode;
  const kind = random.pick(['join', 'commit-token', 'token'] as const);
  const { joinTimeoutMs, tokenRetransmitMs } = world.scenario.timing;
  const hasLost = new Set<NodeId>();
  world.crash(node, true);
  world.losesFrame = ({ type }, from) => {
    const isFormed = context.others(node).some((host) => host.body?.membership.state() !== 'operational');
    return type === kind && isFormed && !hasLost.has(from) && hasLost.add(from).size > 0;
  };
  const againMs = Math.max(joinTimeoutMs, tokenRetransmitMs);
  const boundMs = context.detectionMs + FORMATION_MS + world.hosts.length * againMs;
  survive(context, node, boundMs, `the death of node ${node.id} leads to a new ring, though the first ${kind} is lost`);
  world.losesFrame = null;
  comeBack(context, node);
}

export const FORMATION_TRIALS: readonly Trial[] = [
  { name: 'two deaths', isPossible: ({ hosts }) => hosts.length > 2, run: diesWhileARingForms },
  { name: 'long stall', isPossible: () => true, run: standsStillForLong },
  { name: 'death in a merge', isPossible: ({ hosts }) => hosts.length > 2, run: diesInAMerge },
  { name: 'start of all', isPossible: () => true, run: startsAllAtOnce },
  { name: 'loss of the token', isPossible: () => true, run: losesTheToken },
  { name: 'node exit during a partition', isPossible: ({ hosts }) => hosts.length > 2, run: endsBehindACut },
  { name: 'death and lost frames', isPossible: ({ hosts }) => hosts.length > 2, run: formsOverLosses },
  { name: 'restart outside the ring', isPossible: ({ hosts }) => hosts.length > 2, run: restartsOutside },
];

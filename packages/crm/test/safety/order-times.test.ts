/** The turns of two nodes never overlap while the order times or the devices change, whichever messages each node has applied. */
import type { ClusterConfiguration } from '@nyx/config';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { firstAttempt, settlingMs } from '../../src/dc/fencing/delay.ts';
import { nextAttemptMs, windowEndMs } from '../../src/dc/fencing/turns.ts';
import { noEffects } from '../../src/effects.ts';
import { EMPTY_NOTE, readNote } from '../../src/member/checkpoint/checkpoint-note.ts';
import { HolderWatch } from '../../src/member/fencing/holder-watch.ts';
import { updateDeviceRecords } from '../../src/replicated/apply/commands/obsolete-records.ts';
import type { ApplyContext } from '../../src/replicated/apply/context.ts';
import { applyOrderTimes, applyOrderTimesSeen } from '../../src/replicated/apply/nodes/order-times.ts';
import type { MessageBody } from '../../src/replicated/messages/messages.ts';
import type { Replica } from '../../src/replicated/replica.ts';
import type { Proposal } from '../../src/replicated/state/cluster-state.ts';
import { NO_ORDER_TIMES, timeIn } from '../../src/replicated/state/order-times.ts';
import { cluster, configurationOf, type Settings } from './situation.ts';

const NODES = [
  { name: 'alpha', id: 1, peer: 'beta' },
  { name: 'beta', id: 2, peer: 'alpha' },
] as const;
const ASSUMED_MS = 20_000;

/** A node reports the time that its agent needs for its peer, or the node with that index applies its next message. */
type Step = { readonly by: number; readonly limitMs: number } | number;
const reports = fc.record({ by: fc.nat(1), limitMs: fc.constantFrom(0, 24_000, 60_000, 150_000) });
const histories = fc.array(fc.oneof({ arbitrary: reports, weight: 1 }, { arbitrary: fc.nat(1), weight: 6 }), {
  maxLength: 60,
  size: 'max',
});
const CATCH_UP = Array.from({ length: 200 }, (_, index) => index % 2);

const replicaOf = (node: { readonly id: number }, proposed: readonly ClusterConfiguration[]) =>
  ({
    ...node,
    epoch: 'e',
    inSync: true,
    selfId: node.id,
    proposedConfigurations: () => proposed,
  }) as unknown as Replica;

function nodesAfter(holder: string, history: readonly Step[], featureLevel = 2, settings: Settings = {}) {
  const order: { readonly by: string; readonly body: MessageBody }[] = [];
  const nodes = NODES.map((node) => {
    const view = cluster({
      ...settings,
      on: { [`web@${holder}`]: 'started' },
      alpha: { featureLevel: 2 },
      beta: { featureLevel },
    });
    return { ...node, ...view, watch: new HolderWatch(), applied: 0 };
  });
  const follow = (node: (typeof nodes)[number], body?: MessageBody): void => {
    const effects = noEffects();
    if (body?.type === 'holder-seen') node.watch.take(body, effects);
    node.watch.follow(replicaOf(node, []), effects);
    order.push(...effects.send.map((sent) => ({ by: node.name, body: sent })));
  };
  for (const node of nodes) follow(node);
  for (const step of history) {
    const node = nodes[typeof step === 'number' ? step : step.by];
    const message = node && order[node.applied];
    if (node && typeof step !== 'number') {
      const times = step.limitMs === 0 ? {} : { [`power-${node.peer}`]: { delayMs: 0, limitMs: step.limitMs } };
      order.push({ by: node.name, body: { type: 'order-times', times } });
    } else if (node && message) {
      const context = { ...node, sender: message.by } as unknown as ApplyContext;
      node.applied += 1;
      node.state.revision += 1;
      if (message.body.type === 'order-times') applyOrderTimes(context, message.body);
      if (message.body.type === 'order-times-seen') applyOrderTimesSeen(context, message.body);
      follow(node, message.by === node.name ? undefined : message.body);
    }
  }
  return nodes;
}
type Node = ReturnType<typeof nodesAfter>[number];

/** The windows in which the node may send an order, whatever it finds out after the loss, also after a restart. */
function windowsOf({ name, id, peer, watch, configuration }: Node) {
  const restarted = new HolderWatch();
  restarted.inherit(readNote(JSON.stringify({ ...EMPTY_NOTE, race: watch.basis })).race);
  const lost = { ...cluster({ [peer]: 'lost' }), configuration };
  const view = { ...lost, self: { name, id }, nowMs: 0, detectionSkewMs: 0, silentMs: () => 0, contactAtMs: () => 0 };
  const windows = [];
  for (const each of [watch, restarted])
    for (const ownImpairment of [null, 'no carrier'])
      for (const givesUp of [false, true]) {
        const known = { agreedHolder: each.agreedIn(lost.state), together: each.basisIn(lost.state), ownImpairment };
        const { turns } = firstAttempt({ ...view, ...known, isGivingUp: () => givesUp }, peer, 0);
        const endMs = Math.min(turns?.endMs ?? Number.POSITIVE_INFINITY, 3_000_000);
        expect(turns && nextAttemptMs(turns, 0), 'the node has a turn').toBeLessThan(endMs);
        for (let atMs = 0; turns && nextAttemptMs(turns, atMs) < endMs;) {
          const fromMs = nextAttemptMs(turns, atMs);
          atMs = windowEndMs(turns, fromMs);
          windows.push({ fromMs, untilMs: atMs });
        }
      }
  return windows;
}

function areApart(nodes: readonly Node[], offMsOf: (node: Node) => number): boolean {
  const [alpha = [], beta = []] = nodes.map((node) =>
    windowsOf(node).map(({ fromMs, untilMs }) => ({ fromMs, untilMs: untilMs + offMsOf(node) })),
  );
  return alpha.every((one) => beta.every((other) => one.untilMs <= other.fromMs || other.untilMs <= one.fromMs));
}

it('the turns never overlap for a device that is within its time both before and after each change under way', () => {
  fc.assert(
    fc.property(fc.constantFrom('alpha', 'beta'), histories, (holder, history) => {
      const nodes = nodesAfter(holder, history);
      const inUse = nodes.flatMap(({ state }) => {
        const { agreed, change } = state.orderTimes ?? NO_ORDER_TIMES;
        return [agreed, change?.next ?? agreed];
      });
      const limitMsOf = ({ peer }: Node) => Math.min(...inUse.map((each) => timeIn(each, `power-${peer}`).limitMs));
      return areApart(nodes, (node) => Math.max(ASSUMED_MS, limitMsOf(node)));
    }),
    { numRuns: 300 },
  );
});

it('both nodes end with the latest reports, and store nothing if no device needs more time', () => {
  fc.assert(
    fc.property(histories, reports, (history, { limitMs }) => {
      const last = [
        { by: 0, limitMs },
        { by: 1, limitMs: 0 },
      ];
      const times = { 'power-beta': { delayMs: 0, limitMs } };
      const expected = limitMs === 0 ? undefined : { reported: { alpha: times }, agreed: times, change: null };
      for (const node of nodesAfter('alpha', [...history, ...last, ...CATCH_UP])) {
        expect(node.state.orderTimes).toEqual(expected);
        expect(settlingMs(node, { device: 'power-beta', hasAgentEnded: true })).toBe(Math.max(limitMs, ASSUMED_MS));
      }
    }),
    { numRuns: 30 },
  );
});

it('nothing is stored while a node has feature level 1', () => {
  const nodes = nodesAfter('alpha', [{ by: 0, limitMs: 60_000 }, ...CATCH_UP], 1);
  expect(nodes.map(({ state }) => state.orderTimes)).toEqual([undefined, undefined]);
});

/** Proposes `after`, and lets the node with each index of `history` apply its next message. */
function nodesDuringCommit(holder: string, before: Settings, after: Settings, history: readonly number[]): Node[] {
  const next = configurationOf(after);
  const nodes = nodesAfter(holder, CATCH_UP.slice(0, 8), 2, before);
  const order: { readonly by: string; readonly body: MessageBody | 'proposal' | 'durable' }[] = [
    { by: 'alpha', body: 'proposal' },
  ];
  for (const node of nodes) node.applied = 0;
  for (const node of history.flatMap((index) => nodes[index] ?? [])) {
    const { by, body } = order[node.applied] ?? {};
    if (body === undefined) continue;
    const effects = noEffects();
    node.applied += 1;
    node.state.revision += 1;
    if (body === 'proposal') order.push({ by: node.name, body: 'durable' });
    if (typeof body === 'object' && body.type === 'holder-seen' && by !== node.name) node.watch.take(body, effects);
    if (order.slice(0, node.applied).filter((each) => each.body === 'durable').length === 2) {
      updateDeviceRecords(node.state, node.configuration, next);
      node.configuration = next;
    }
    node.state.proposals = node.configuration === next ? [] : [{} as Proposal];
    node.watch.follow(replicaOf(node, [next]), effects);
    order.push(...effects.send.map((sent) => ({ by: node.name, body: sent })));
  }
  return nodes;
}

const device = fc.record({ delayS: fc.constantFrom(0, 7), limitS: fc.constantFrom(3, 11, 20) });
const settings = fc.tuple(device, device, fc.constantFrom(2, 30)).map(([alpha, beta, graceS]): Settings => {
  const devices = Object.entries({ alpha, beta }).map(
    ([name, { delayS, limitS }]) =>
      `power-${name}: { agent: fence_lab, targets: [${name}], delay: ${delayS}s, parameters: { power_timeout: ${limitS} } }`,
  );
  return { fencing: `{ ${devices.join(', ')} }`, more: `options: { fencing-grace-period: ${graceS}s }` };
});

it('the turns never overlap while a change of the devices is committed, and no longer end once both have seen it', () => {
  const applied = fc.array(fc.nat(1), { maxLength: 14, size: 'max' });
  const limitMsOf = ({ configuration, peer }: Node): number =>
    1000 * Number(configuration.fencing.devices.find(({ id }) => id === `power-${peer}`)?.parameters.power_timeout);
  fc.assert(
    fc.property(fc.constantFrom('alpha', 'beta'), settings, settings, applied, (holder, before, after, history) => {
      expect(areApart(nodesDuringCommit(holder, before, after, history), limitMsOf)).toBe(true);
      for (const { watch } of nodesDuringCommit(holder, before, after, [...history, ...CATCH_UP]))
        expect(watch.basis).toEqual({
          incarnations: '1,1',
          agreedHolder: holder,
          held: expect.anything(),
          devices: {},
        });
    }),
    { numRuns: 150 },
  );
});

/** Which of two nodes goes first, and that their turns never overlap, whatever each of them knows. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { firstAttempt } from '../../src/dc/fencing/delay.ts';
import { isGivingUp, servingWeights } from '../../src/dc/fencing/ranking.ts';
import { nextAttemptMs, windowEndMs } from '../../src/dc/fencing/turns.ts';
import { noEffects } from '../../src/effects.ts';
import { EMPTY_NOTE, readNote } from '../../src/member/checkpoint/checkpoint-note.ts';
import { HolderWatch } from '../../src/member/fencing/holder-watch.ts';
import type { MessageOf } from '../../src/replicated/messages/messages.ts';
import type { Replica } from '../../src/replicated/replica.ts';
import { isAboutToExit, owesPowerOn } from '../../src/replicated/rules/departure.ts';
import { type ClusterState, emptyState } from '../../src/replicated/state/cluster-state.ts';
import { rules } from './rules.ts';
import { cluster, DUMMY, failure, fencing, MAINTENANCE, type Situation, WEB } from './situation.ts';

const committed = (changes: Partial<ClusterState['committed']>): Situation => ({
  state: { committed: { ...emptyState().committed, ...changes } },
});
const standby = (node: string) => committed({ attributes: { [node]: { standby: true } } });
const claim = (node: string) =>
  committed({ overrides: [{ kind: 'promotion', resource: 'data', node, by: '', reason: '', at: '' }] });
const move = (to: string | null) =>
  ({
    state: { transition: { ...emptyState().transition, moves: [{ resource: 'web', from: 'alpha', to }] } },
  }) as unknown as Situation;
const ban = (resource: string, node: string) => `{ locate: ${resource}, avoid: ${node}, score: must }`;
const replica = (disk: string) => ({
  replicas: [{ name: 'r0', disk, connection: 'Connected', donePercent: null, differingKib: 0 }],
});
const ACTIVE: Situation = { on: { 'web@alpha': 'started' } };
const LEAVING: Situation = { alpha: 'leaving' };
const WITH_DATA = '{ colocate: web, with: promoted data }';
const DRBD: Situation = {
  resources: `${WEB}, data: { promotable: { notify: true }, primitive: { agent: "ocf:linbit:drbd", parameters: { drbd_resource: r0 } } }`,
  more: `constraints: [${WITH_DATA}]`,
  on: { ...ACTIVE.on, 'data@alpha': 'promoted', 'data@beta': 'started' },
};
const failed = (policy: string): Situation => ({
  resources: `web: { ${DUMMY}, operations: { start: { on-fail: ${policy} } } }`,
  on: { 'web@alpha': { state: 'stopping', failures: [failure('start')] } },
});

it.each<[string, string, boolean, Situation]>([
  ['stays', 'alpha', false, {}],
  ['shuts down', 'beta', true, LEAVING],
  ['has stopped its service for a shutdown', 'beta', true, { ...LEAVING, on: {} }],
  ['is in standby', 'beta', true, standby('alpha')],
  ['has failed with on-fail: standby', 'beta', true, failed('standby')],
  ['has failed with on-fail: restart', 'alpha', false, failed('restart')],
  ['moves its service away', 'beta', false, move(null)],
  ['moves its service to the peer', 'beta', false, move('beta')],
  ['is banned', 'beta', true, { ...DRBD, more: `constraints: [${WITH_DATA}, ${ban('web', 'alpha')}]` }],
  [
    'may not be promoted',
    'beta',
    true,
    { ...DRBD, more: `constraints: [${WITH_DATA}, ${ban('promoted data', 'alpha')}]` },
  ],
  ['leaves its service unmanaged', 'alpha', false, { ...LEAVING, more: MAINTENANCE }],
  ['leaves a peer that shuts down', 'alpha', false, { ...LEAVING, beta: 'leaving' }],
  ['leaves a peer in standby', 'alpha', false, { ...LEAVING, ...standby('beta') }],
  ['leaves a banned peer', 'alpha', false, { ...LEAVING, more: `constraints: [${ban('web', 'beta')}]` }],
  ['leaves an unfit peer', 'alpha', false, { ...LEAVING, beta: { diskError: 'full' } }],
  ['leaves a current replica', 'beta', true, { ...LEAVING, ...DRBD, beta: replica('UpToDate') }],
  ['leaves a replica in a resync', 'alpha', false, { ...LEAVING, ...DRBD, beta: replica('Inconsistent') }],
  ['leaves a stopped replica', 'alpha', false, { ...LEAVING, ...DRBD, on: { ...DRBD.on, 'data@beta': 'stopped' } }],
  ['leaves with the promotion claim', 'alpha', false, { ...LEAVING, ...DRBD, ...claim('alpha') }],
])('if the active node alpha %s, %s goes first', (_, first, givesUp, situation) => {
  const view = cluster({ ...ACTIVE, ...situation });
  const weights = servingWeights(view);
  expect((weights.get('beta') ?? 0) > (weights.get('alpha') ?? 0) ? 'beta' : 'alpha').toBe(first);
  expect(isGivingUp(view, 'alpha', false)).toBe(givesUp);
});

const CHANGES = [
  {},
  LEAVING,
  standby('alpha'),
  standby('beta'),
  move('beta'),
  { on: { 'web@beta': 'started' } } as const,
];
const NODES = [
  { name: 'alpha', id: 1, peer: 'beta' },
  { name: 'beta', id: 2, peer: 'alpha' },
] as const;
const OFF_MS = { alpha: 9000, beta: 4000 };
const devices = { 'power-alpha': { offDurationsMs: [OFF_MS.alpha] }, 'power-beta': { offDurationsMs: [OFF_MS.beta] } };

/** A step puts a change in the agreed order, or lets the node with that index apply its next message. */
const histories = fc.array(
  fc.oneof({ arbitrary: fc.constantFrom<Situation>(...CHANGES), weight: 1 }, { arbitrary: fc.nat(1), weight: 8 }),
  { maxLength: 40, size: 'max' },
);

/** Returns what each node knows when the links fail at the end of the history. */
function viewsAfter(history: readonly (Situation | number)[]) {
  const order: ({ change: Situation } | { seen: MessageOf<'holder-seen'>; by: string })[] = [{ change: {} }];
  const nodes = NODES.map((node) => ({ ...node, watch: new HolderWatch(), applied: 0, situation: ACTIVE }));
  for (const step of [0, 1, ...history]) {
    if (typeof step !== 'number') order.push({ change: step });
    const node = nodes.find((_, index) => index === step);
    const message = node && order[node.applied];
    if (!node || !message) continue;
    const effects = noEffects();
    node.applied += 1;
    if ('change' in message) {
      node.situation = { ...ACTIVE, ...message.change, devices };
      const view = cluster({ ...node.situation, state: { ...node.situation.state, revision: node.applied } });
      node.watch.follow({ ...view, inSync: true, selfId: node.id } as unknown as Replica, effects);
    } else if (message.by !== node.name) node.watch.take(message.seen, effects);
    for (const seen of effects.send) if (seen.type === 'holder-seen') order.push({ seen, by: node.name });
  }
  return nodes;
}

/** Every period in which an order of the node can be sent or take effect, whatever it finds out after the loss. */
function periodsOf({ name, id, peer, watch, situation }: ReturnType<typeof viewsAfter>[number]) {
  const restarted = new HolderWatch();
  restarted.inherit(readNote(JSON.stringify({ ...EMPTY_NOTE, race: watch.basis })).race);
  const view = {
    ...cluster({ ...situation, [peer]: 'lost' }),
    self: { name, id },
    nowMs: 0,
    detectionSkewMs: 0,
    silentMs: () => 0,
    contactAtMs: () => 0,
  };
  const periods = [];
  for (const each of [watch, restarted])
    for (const ownImpairment of [null, 'no carrier'])
      for (const givesUp of [false, true]) {
        const known = { agreedHolder: each.agreedIn(view.state), together: each.basisIn(view.state), ownImpairment };
        const { turns } = firstAttempt({ ...view, ...known, isGivingUp: () => givesUp }, peer, 0);
        for (let atMs = 0; turns && atMs < 5 * turns.roundMs;) {
          const fromMs = nextAttemptMs(turns, atMs);
          atMs = windowEndMs(turns, fromMs);
          periods.push({ fromMs, untilMs: atMs + OFF_MS[peer], givesUp });
        }
      }
  expect(periods).not.toEqual([]);
  return periods;
}

it('the turns of two nodes never overlap, whichever messages each has applied and whatever only one of them knows', () => {
  fc.assert(
    fc.property(histories, (history) => {
      const [alpha = [], beta = []] = viewsAfter(history).map(periodsOf);
      return alpha.every((one) => beta.every((other) => one.untilMs <= other.fromMs || other.untilMs <= one.fromMs));
    }),
    { numRuns: 300 },
  );
});

it('a node that has applied its departure goes second, whatever its peer has applied', () => {
  const AGREED = [0, 1, 0, 1, 0, 1];
  fc.assert(
    fc.property(fc.array(fc.nat(1)), (deliveries) => {
      const [alpha = [], beta = []] = viewsAfter([...AGREED, LEAVING, 0, ...deliveries]).map(periodsOf);
      const successorMs = Math.min(...beta.map(({ fromMs }) => fromMs));
      return alpha.every(({ givesUp, fromMs }) => !givesUp || fromMs > successorMs);
    }),
  );
});

rules<[Parameters<typeof fencing>, Situation, boolean]>({
  'the exit waits for a power-on that this node runs, or will have to run': [
    [['running', { action: 'reboot' }], {}, true],
    [['powered-off'], {}, true],
    [['powering-on'], { role: 'non-primary' }, true],
  ],
  'the exit does not wait if no power-on is due': [
    [['running', { action: 'off' }], {}, false],
    [['retrying', { action: 'reboot' }], {}, false],
  ],
  'the exit does not wait for a power-on that this node may not run, or that another node runs': [
    [['powered-off'], { role: 'non-primary' }, false],
    [['powering-on', { by: 'gamma' }], {}, false],
  ],
})((operation, situation, expected) => {
  expect(owesPowerOn(cluster({ ...situation, beta: { fencing: fencing(...operation) } }), 'alpha')).toBe(expected);
});

it('a node is about to exit only if it shuts down and runs nothing', () => {
  const situations = [{}, LEAVING, { ...LEAVING, ...ACTIVE }];
  expect(situations.map((each) => isAboutToExit(cluster(each).state, 'alpha'))).toEqual([false, true, false]);
});

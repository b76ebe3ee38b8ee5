/** Tests that `what-if` on a running cluster predicts what that cluster then does. */

import { statePredictor } from '@nyx/crm/core';
import { simulate, whatIf } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { DATA, type DocumentTerms } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const CHANGES = /^(start|stop|promote|demote) /;

interface Situation {
  readonly constraint?: string;
  readonly terms?: Partial<DocumentTerms>;
  readonly prepare?: (scene: Scene) => void;
  readonly assume: string;
  /** Makes the assumption come true. */
  readonly act: (scene: Scene) => void;
  /** An operation that fails once, as `OPERATION RESOURCE NODE`. */
  readonly failure?: string;
}

function start({ constraint, terms = {} }: Pick<Situation, 'constraint' | 'terms'>) {
  const failures = new Set<string>();
  const scene = Scene.started({
    document: document(constraint ? `  - { ${constraint} }\n` : '', 2, { resources: [...GROUP, DATA], ...terms }),
    skipsFencing: terms.fencing === 'unfenced',
    agent: ({ kind, resource }, node) =>
      failures.delete(`${kind} ${resource} ${node}`) ? { exitCode: 1, takesEffect: false } : null,
  });
  scene.cluster.looksPerStatus = 40;
  scene.expectService('node-1');
  const predictor = () => statePredictor(scene.core('node-2').dryRunBasis(), scene.cluster.environment);
  return { scene, failures, predictor };
}

const standby = (node: string) => (scene: Scene) => {
  scene.ask('node-2', { type: 'standby', nodes: [node], stopServices: true });
  scene.settle();
};

function crash(scene: Scene): void {
  const before = scene.log.length;
  scene.crash('web');
  scene.runUntil(() => scene.log.slice(before).includes('stop web node-1'));
}

function crashTwice(scene: Scene): void {
  for (const _ of [1, 2]) {
    crash(scene);
    scene.settle();
  }
  scene.runFor(31_000);
}

const BAN = 'locate: web, avoid: node-2, score: must';
const LOSS = { assume: 'node node-1 lost', act: (scene: Scene) => scene.kill('node-1') };
const STANDBY = { assume: 'node node-1 standby', act: standby('node-1') };
const CRASH = { assume: 'web failed on node-1', act: crash };
const FAILED_STOP = { ...CRASH, failure: 'stop web node-1' };

it.each<readonly [string, Situation, fenced: readonly string[], place: string | null]>([
  ['a lost node', LOSS, ['node-1'], 'node-2'],
  ['a lost node without fencing', { ...LOSS, terms: { fencing: 'unfenced' } }, [], 'node-2'],
  ['a standby', STANDBY, [], 'node-2'],
  ['a failed monitor', CRASH, [], 'node-1'],
  ['a third failed monitor', { ...CRASH, prepare: crashTwice }, [], 'node-2'],
  ['a failed start', { ...CRASH, failure: 'start web node-1' }, [], 'node-2'],
  ['a failed stop', FAILED_STOP, ['node-1'], 'node-2'],
  ['a failed stop while the peer is in standby', { ...FAILED_STOP, prepare: standby('node-2') }, [], null],
  ['a failed stop of a resource that is banned from the peer', { ...FAILED_STOP, constraint: BAN }, [], null],
  ['a fallback', { ...CRASH, prepare: crashTwice, failure: 'start web node-2' }, [], 'node-1'],
])('predicts the operations and fencings that follow %s', (_, situation, fenced, place) => {
  const { scene, failures, predictor } = start(situation);
  situation.prepare?.(scene);
  const { assume, failure } = situation;
  const { transitions, after, settled } = simulate(predictor(), {
    assume: [assume],
    failures: failure ? [failure.replace(/(\S+) (\S+) (\S+)/, '$2_$1_0@$3=error')] : [],
    fencingFails: [],
    run: true,
  });
  const actions = transitions.flatMap((each) => each.actions).filter(({ outcome }) => outcome !== 'skipped');
  const predicted = actions.map(({ kind, resource, node }) => `${kind} ${resource?.replace(/:\d+$/, '')} ${node}`);
  const web = after?.find(({ resource }) => resource === 'web');
  expect(settled).toBe(true);
  expect(actions.flatMap(({ kind, node }) => (kind === 'fence' ? node : []))).toEqual(fenced);
  expect(web?.condition === null ? web.nodes : []).toEqual(place === null ? [] : [place]);

  const before = scene.log.length;
  if (failure) failures.add(failure);
  situation.act(scene);
  scene.runUntil(() => place === null || scene.placeOf('web') === place);
  if (fenced.length === 0 && assume !== LOSS.assume) scene.settle();
  const changesIn = (lines: readonly string[]) => lines.filter((line) => CHANGES.test(line)).sort();
  expect(changesIn(scene.log.slice(before))).toEqual(changesIn(predicted));
  expect(scene.fenced).toEqual(fenced.map((node) => `fenced ${node} by node-2`));
});

describe('a running cluster', () => {
  it('spares its only active node after a stop that is assumed to have failed', () => {
    const { scene, predictor } = start({});
    standby('node-2')(scene);
    expect(whatIf(predictor(), ['web_stop_0@node-1=error']).summary.filter(({ verb }) => verb === 'Fence')).toEqual([]);
  });

  it.each([
    ['set web stickiness=plenty', 'stickiness'],
    ['set cluster defaults.priority-fencing-delay=10s', 'priority-fencing-delay'],
    ['set cluster priority-fencing-delay=10s', 'priority-fencing-delay'],
  ])('refuses "%s" as its configuration would', (assumption, word) => {
    expect(() => whatIf(start({}).predictor(), [assumption])).toThrow(word);
  });

  it.each(['options.without-quorum=freeze', 'placement.opt-in=false', 'maintenance=false', 'time-zone=Asia/Tokyo'])(
    'accepts the setting %s of the cluster',
    (setting) => {
      expect(whatIf(start({}).predictor(), [`set cluster ${setting}`]).changes).toEqual([]);
    },
  );

  it('reads a setting as its configuration would', () => {
    const { scene, predictor } = start({ constraint: 'locate: web, prefer: node-1, score: 50' });
    scene.ask('node-1', { type: 'move', resource: 'web', node: 'node-2' });
    scene.settle();
    const moves = (...more: readonly string[]) =>
      whatIf(predictor(), ['set cluster defaults.stickiness=0', ...more]).changes;
    expect(moves()).toContain('move web from node-2 to node-1');
    expect(moves('set web stickiness=must')).toEqual([]);
  });

  it('refuses a move that it would refuse', () => {
    const { predictor } = start({ constraint: BAN });
    expect(() => whatIf(predictor(), ['move web to node-2'])).toThrow('cannot move web to node-2');
  });
});

it.each([
  ['node-1', 'node-2'],
  ['node-2', 'node-1'],
])('lists the stop of the promoted instance on %s before the promotion on %s', (from, to) => {
  const scene = Scene.started({ document: document('', 2, { resources: [DATA, ...GROUP] }) });
  if (scene.placeOf('web') !== from) scene.ask('node-2', { type: 'move', resource: 'service', node: from });
  scene.settle();
  const predictor = statePredictor(scene.core(to).dryRunBasis(), scene.cluster.environment);
  const { changes } = whatIf(predictor, [`node ${from} lost`]);
  expect(changes.map((each) => each.split(' ')[0])).toEqual(['fence', 'stop', 'promote', 'move', 'move', 'move']);
});

/** Tests the limit on concurrent starts: who waits, in which order, and what never waits. */
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const START_MS = 15_000;
const LIMIT = 3;
const MINOR = ['m1', 'm2', 'm3', 'm4', 'm5', 'm6', 'm7', 'm8'];
const dummy = (settings = ''): string => `{ agent: ocf:heartbeat:Dummy, ${settings} }`;
const VITAL = `vital: { priority: 10, group: { volume: ${dummy()}, db: ${dummy()} } }`;
const DATA = 'data: { promotable: { notify: true }, primitive: { agent: ocf:heartbeat:Stateful } }';
const PROMOTED_ON = [
  'locate: promoted data, prefer: node-1, score: 500',
  'locate: promoted data, prefer: node-2, score: 200',
];

/**
 * Returns a settled cluster in which node-1 runs everything. On node-2, each minor resource takes most of its timeout to
 * start. `running` lists the starts that the agents of node-2 are running.
 */
function started(resources: readonly string[], constraints: readonly string[] = [], limit = LIMIT) {
  const all = [...MINOR.map((id) => `${id}: ${dummy()}`), ...resources];
  const places = ['service', ...all.map((each) => each.split(':')[0])].map((id) => `locate: ${id}, prefer: node-1`);
  const notifications: string[] = [];
  const cluster = Scene.started({
    document: document(
      `${all.map((each) => `  ${each}\n`).join('')}options: { concurrent-starts: ${limit} }\n` +
        `constraints: [${[...places, ...constraints].map((each) => `{ ${each} }`).join(', ')}]\n`,
    ),
    agent: ({ kind, resource, notify }, node) => {
      if (notify?.event) notifications.push(`${notify.event.type}-${notify.event.operation} ${node}`);
      return kind === 'start' && node === 'node-2' && MINOR.includes(resource) ? { durationMs: START_MS } : null;
    },
  });
  const running = new Set<string>();
  const ended: string[] = [];
  cluster.cluster.addChecker({
    property: 'a node runs no more starts at once than configured',
    evaluations: 0,
    onAgent({ name }, { kind, resource }, ending) {
      if (name !== 'node-2' || (kind !== 'start' && kind !== 'promote')) return;
      if (ending === null) running.add(resource);
      else if (running.delete(resource)) ended.push(resource);
      expect(running.size).toBeLessThanOrEqual(limit);
    },
  });
  notifications.length = 0;
  const untilFull = (): void => cluster.runUntil(() => MINOR.filter((id) => running.has(id)).length >= limit - 1);
  const untilStarted = (): void => cluster.runUntil(() => MINOR.every((id) => ended.includes(id)), 10 * START_MS);
  return { cluster, running, ended, notifications, untilFull, untilStarted };
}

describe('in a failover of more resources than may start at once', () => {
  it.each([1, LIMIT])('the highest priority and its prerequisite return first, with a limit of %i', (limit) => {
    const { cluster, ended, untilStarted } = started([`net: ${dummy()}`, VITAL], ['order: [net, vital]'], limit);
    cluster.kill('node-1');
    untilStarted();
    expect(ended.slice(0, ended.indexOf('db')).filter((id) => MINOR.includes(id))).toEqual([]);
    expect(ended).toContain('db');
  });

  it('a start of the highest priority uses the place that is kept for it, and not another one', () => {
    const { cluster, running } = started([VITAL], [], 2);
    cluster.kill('node-1');
    cluster.runUntil(() => running.has('volume') && running.size === 2);
  });

  it('no start times out while it waits, even if the manager restarts', () => {
    const { cluster, untilFull, untilStarted } = started([]);
    cluster.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: false });
    untilFull();
    cluster.restartManager('node-1');
    untilStarted();
    cluster.settle();
    expect(cluster.log.filter((line) => /^(stop m\d node-2|fenced)/.test(line))).toEqual([]);
  });

  it('a waiting start never begins after an operator has stopped its resource', () => {
    const { cluster, untilFull } = started([]);
    cluster.kill('node-1');
    untilFull();
    cluster.ask('node-2', { type: 'stop', resource: 'm8' });
    cluster.runFor(4 * START_MS);
    expect(cluster.log.filter((line) => /^start m\d node-2/.test(line))).toHaveLength(MINOR.length - 1);
    expect(cluster.log).not.toContain('start m8 node-2');
  });

  it('slow starts delay neither a stop nor the restart of the highest priority', () => {
    const { cluster, ended, untilFull } = started([VITAL]);
    cluster.kill('node-1');
    untilFull();
    cluster.runUntil(() => ended.includes('db'));
    cluster.ask('node-2', { type: 'restart', resource: 'db' });
    cluster.runUntil(() => ended.filter((id) => id === 'db').length === 2);
    expect(ended.filter((id) => MINOR.includes(id))).toEqual([]);
  });

  it('a stopped resource of a higher priority does not take the kept place away', () => {
    const { cluster, ended, untilFull } = started([VITAL, `old: ${dummy('priority: 20, target-role: Stopped')}`]);
    cluster.kill('node-1');
    untilFull();
    cluster.runUntil(() => ended.includes('db'));
    expect(ended.filter((id) => MINOR.includes(id))).toEqual([]);
  });

  it('slow starts on one node do not delay a promotion, even without priorities', () => {
    const { cluster, ended, untilFull } = started([DATA], PROMOTED_ON);
    cluster.ask('node-1', { type: 'stop', resource: 'data' });
    cluster.settle();
    cluster.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: false });
    untilFull();
    cluster.ask('node-1', { type: 'start', resource: 'data' });
    cluster.runUntil(() => ended.filter((id) => id === 'data').length === 2);
    expect(ended.filter((id) => MINOR.includes(id))).toEqual([]);
  });

  it('a promotion is announced only once', () => {
    const { cluster, notifications, untilStarted } = started([DATA], PROMOTED_ON);
    cluster.kill('node-1');
    untilStarted();
    cluster.settle();
    expect(notifications.filter((line) => line.includes('promote'))).toEqual([
      'pre-promote node-2',
      'post-promote node-2',
    ]);
  });
});

it('a start that waits for the notifications of its clone takes no place', () => {
  const resources = [
    `first: ${dummy('priority: 10, target-role: Stopped')}`,
    `last: ${dummy('target-role: Stopped')}`,
    'data: { clone: { notify: true }, priority: 5, target-role: Stopped, primitive: { agent: ocf:heartbeat:Dummy } }',
  ];
  const stopped = document(
    `${resources.map((each) => `  ${each}\n`).join('')}options: { concurrent-starts: 1 }\n` +
      'constraints: [{ locate: first, prefer: node-1 }, { locate: last, prefer: node-1 }]\n',
  );
  const cluster = Scene.started({
    document: stopped,
    agent: ({ kind, resource }, node) =>
      kind === 'start' && resource === 'data' && node === 'node-2' ? { durationMs: START_MS } : null,
  });
  cluster.ask('node-1', { type: 'configure', document: stopped.replaceAll('Stopped', 'Started'), origin: 'new.yaml' });
  cluster.runFor(START_MS / 2);
  expect(cluster.log).not.toContain('start data node-1');
  expect(cluster.log).toContain('start last node-1');
});

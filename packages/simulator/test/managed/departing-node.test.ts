/** The reference shape loses its links while the active node is giving up its service. */
import { describe, expect, it } from 'vitest';
import { type Arbiter, ReferenceCluster } from '../../src/managed/matrix/reference-cluster.ts';
import { HOME, PEER } from '../../src/managed/matrix/shapes.ts';
import { SERVICE, SERVICE_MEMBERS } from '../../src/managed/world/documents.ts';
import type { ManagedHost } from '../../src/managed/world/managed-host.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const LAST_MEMBER = SERVICE_MEMBERS.at(-1) ?? '';

class Run extends ReferenceCluster {
  /** The runs of fence agents, such as `off node-1`. */
  readonly orders: string[] = [];
  readonly #trace: readonly string[];

  constructor(arbiter: Arbiter, stopMs: number) {
    const trace: string[] = [];
    super(arbiter, HOME, (line) => trace.push(line));
    this.#trace = trace;
    this.behavior.agents.set(`${LAST_MEMBER} stop ${HOME}`, stopMs);
    this.cluster.addChecker({
      property: 'no property: this checker only records',
      evaluations: 0,
      onFencing: (_, { target }) => this.orders.push(`off ${target}`),
      onPowerOn: (_, { target }) => this.orders.push(`on ${target}`),
    });
    this.runFor(1000);
  }

  cut({ id }: ManagedHost): void {
    const { hosts, ring } = this.cluster;
    for (const other of hosts.filter((each) => each.id !== id)) {
      ring.network.cut(id, other.id, 0);
      ring.network.cut(other.id, id, 0);
    }
  }

  reach(condition: () => boolean): void {
    for (let waitedMs = 0; waitedMs < 120_000 && !condition(); waitedMs += 100) this.runFor(100);
    expect(condition(), this.#trace.slice(-60).join('\n')).toBe(true);
  }

  expectTakeover(): void {
    this.reach(() => this.idle.agents?.active.has(LAST_MEMBER) === true);
    expect(this.orders).not.toContain(`off ${PEER}`);
  }
}

const DEPARTURES = {
  shutdown: (run: Run) => run.cluster.shutDownHost(run.active),
  standby: (run: Run) => run.ask({ type: 'standby', nodes: [HOME], stopServices: false }),
  move: (run: Run) => run.ask({ type: 'move', resource: SERVICE, node: PEER }),
};

describe.each(['bmc', 'witness'] as const)('with %s', (arbiter) => {
  it.each(Object.entries(DEPARTURES))('the successor survives a partition during a %s', (_, depart) => {
    const run = new Run(arbiter, 12_000);
    depart(run);
    run.runFor(2000);
    run.cut(run.active);
    run.expectTakeover();
  });

  it('the successor survives a shutdown of which it never learns', () => {
    const run = new Run(arbiter, 12_000);
    run.cut(run.active);
    run.runFor(arbiter === 'bmc' ? 1000 : 50);
    DEPARTURES.shutdown(run);
    run.expectTakeover();
  });

  it('a departing node with frozen writes outlasts a hung peer, and does not leave it off', () => {
    const run = new Run(arbiter, 3000);
    DEPARTURES.shutdown(run);
    run.runFor(1000);
    run.cluster.stall(run.idle, 600_000, false);
    run.volume.isLinkBroken = true;
    run.reach(() => run.active.hasLeft);
    run.reach(() => run.idle.isPowered);
    if (arbiter === 'bmc') expect(run.orders).toEqual([`off ${PEER}`, `on ${PEER}`]);
  });
});

it('a node that has stopped everything leaves the win to a peer that reaches the witness late', () => {
  const run = new Run('witness', 500);
  DEPARTURES.shutdown(run);
  run.runFor(200);
  const repair = run.cluster.witness.fail('down', PEER);
  run.cut(run.active);
  run.reach(() => !run.active.isPowered);
  repair();
  run.expectTakeover();
});

it('a node that has stopped everything does not fence a successor that has missed its turn', () => {
  const run = new Run('bmc', 500);
  DEPARTURES.shutdown(run);
  run.runFor(200);
  run.cut(run.active);
  run.idle.manager?.stall(10_000);
  run.expectTakeover();
});

it.each(['bmc', 'three-nodes'] as const)('with %s, a shutdown waits for a reboot in flight', (arbiter) => {
  const run = new Run(arbiter, 30);
  run.behavior.devices.set(PEER, { cutMs: 4000, answerMs: 5000, statusMs: 100, succeeds: true });
  run.cut(run.idle);
  run.reach(() => run.orders.length > 0);
  DEPARTURES.shutdown(run);
  run.reach(() => !run.active.isPowered);
  expect(run.orders).toEqual([`off ${PEER}`, `on ${PEER}`]);
  run.reach(() => run.idle.isPowered);
});

it('a power-on that hangs is not repeated, and does not prevent the exit', () => {
  const run = new Run('bmc', 30);
  run.cut(run.idle);
  run.reach(() => !run.idle.isPowered);
  run.behavior.devices.set(PEER, { cutMs: null, answerMs: 3_600_000, succeeds: false });
  DEPARTURES.shutdown(run);
  run.reach(() => !run.active.isPowered);
  expect(run.orders).toEqual([`off ${PEER}`, `on ${PEER}`]);
});

it.each<[string, (scene: Scene) => void]>([
  [
    'a ban',
    (scene) => scene.write('node-2', { scope: 'ban', owner: 'node-2', name: 'disk', value: '1', delayMs: null }),
  ],
  ['`on-fail: standby`', (scene) => scene.crash('web')],
])('a node in standby keeps its turn if %s bars its peer too', (_, bar) => {
  const scene = Scene.started({ document: document().replaceAll('interval: 10s', 'interval: 10s, on-fail: standby') });
  scene.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: false });
  scene.settle();
  scene.runFor(2000);
  bar(scene);
  scene.runUntil(() => scene.placeOf('disk') === null);
  scene.runFor(5000);
  scene.cut('node-2');
  scene.runUntil(() => scene.fenced.length > 0);
  expect(scene.fenced).toEqual(['fenced node-2 by node-1']);
});

/** Tests that a shutdown ends, and that the peers know whether it was graceful (decision 0098). */
import type { OperationInFlight } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { WITNESS, witnessSection } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const [ACTIVE, IDLE] = ['node-1', 'node-2'];
const [MOUNT] = GROUP;
const VOLUME = `  data: { promotable: { notify: true }, primitive: { agent: "ocf:heartbeat:Stateful" } }
constraints:
  - { colocate: service, with: promoted data }
  - { order: [promote data, service] }
  - { locate: promoted data, prefer: ${ACTIVE}, score: 200 }
  - { locate: promoted data, prefer: ${IDLE}, score: 100 }
`;
const SHAPES = {
  'two nodes': { document: document(VOLUME) },
  'a witness': { document: document(`${VOLUME}${witnessSection(WITNESS)}\n`) },
  'three nodes': { document: document(VOLUME, 3), nodeCount: 3 },
} satisfies Record<string, SceneOptions>;
type Shape = keyof typeof SHAPES;

const slowStops = ({ kind }: OperationInFlight) => (kind === 'stop' ? { durationMs: 4000 } : null);
const busyMount = ({ kind, resource }: OperationInFlight, node: string) =>
  kind === 'stop' && resource === MOUNT && node === ACTIVE ? { exitCode: 1, takesEffect: false } : null;

function started(shape: Shape, options: SceneOptions = {}): Scene {
  const scene = Scene.started({ ...SHAPES[shape], ...options });
  if (shape === 'a witness') scene.awaitWitness();
  scene.expectService(ACTIVE);
  return scene;
}

function awaitExit(scene: Scene, name: string, limitMs = 60_000): 'graceful' | 'unclean' | 'killed' {
  const host = scene.host(name);
  scene.runUntil(() => !host.ring.isUp, limitMs, `the exit of ${name}`);
  if (host.hasLeft) return 'graceful';
  return host.hasExitedUncleanly ? 'unclean' : 'killed';
}

function stop(scene: Scene, name: string, limitMs?: number) {
  scene.cluster.stopDaemon(scene.host(name));
  return awaitExit(scene, name, limitMs);
}

const awaitTakeover = (scene: Scene): void =>
  scene.runUntil(() => GROUP.every((resource) => ![null, ACTIVE].includes(scene.placeOf(resource))));

function broadcastsIn({ cluster }: Scene): readonly string[] {
  const texts: string[] = [];
  cluster.addChecker({
    property: '',
    evaluations: 0,
    onStep: (_, __, { broadcasts }) => void texts.push(...broadcasts),
  });
  return texts;
}

const INTERRUPTIONS: Record<string, (scene: Scene, name: string) => void> = {
  'a short loss of the links': (scene, name) => {
    scene.cut(name);
    scene.runFor(1000);
    scene.heal();
  },
  'a restart of its manager': (scene, name) => scene.restartManager(name),
  "a restart of its peer's manager": (scene, name) => scene.restartManager(name === IDLE ? ACTIVE : IDLE, 15_000),
};

describe.each(Object.keys(SHAPES) as Shape[])('with %s, a shutdown', (shape) => {
  describe.each(shape === 'two nodes' ? [ACTIVE, IDLE] : [ACTIVE])('of %s', (name) => {
    it.each(Object.entries(INTERRUPTIONS))('outlasts %s, and starts nothing there', (_, interrupt) => {
      const scene = started(shape, { agent: slowStops });
      const before = scene.log.length;
      scene.ask(name, { type: 'leave', stopServices: false });
      scene.runFor(500);
      interrupt(scene, name);
      expect(awaitExit(scene, name), scene.trace()).toBe('graceful');
      scene.runUntil(() => GROUP.every((resource) => scene.placeOf(resource) !== null));
      expect(scene.log.slice(before).join('\n')).not.toMatch(new RegExp(`(start|promote) \\S+ ${name}|fenced`));
    });
  });

  it('stops everything although its peers are dead and cannot be fenced', () => {
    let deviceWorks = true;
    const scene = started(shape, { deviceWorks: () => deviceWorks });
    deviceWorks = false;
    scene.kill(...scene.cluster.hosts.slice(1).map(({ name }) => name));
    scene.runFor(10_000);
    expect(stop(scene, ACTIVE), scene.trace()).toBe('graceful');
  });

  it('of all nodes at once leaves the outage and the last stop on a disk', () => {
    const scene = started(shape);
    const { hosts } = scene.cluster;
    for (const host of hosts) scene.cluster.shutDownHost(host);
    expect(hosts.map(({ name }) => awaitExit(scene, name))).toEqual(hosts.map(() => 'graceful'));
    expect(
      hosts.map(({ name }) => scene.onDisk(name)),
      scene.trace(),
    ).toContainEqual(
      expect.objectContaining({
        instances: expect.not.arrayContaining([
          expect.objectContaining({ state: expect.not.stringMatching('stopped') }),
        ]),
        reporting: expect.objectContaining({
          incidents: expect.arrayContaining([expect.objectContaining({ subject: 'service' })]),
        }),
      }),
    );
  });

  it('ends uncleanly after a failed unmount, and keeps the volume promoted', () => {
    const scene = started(shape, { agent: busyMount });
    for (const host of scene.cluster.hosts) scene.cluster.stopDaemon(host);
    expect(awaitExit(scene, ACTIVE), scene.trace()).toBe('unclean');
    expect(awaitExit(scene, IDLE), scene.trace()).toBe('graceful');
    expect(scene.log, scene.trace()).not.toContain(`demote data ${ACTIVE}`);
  });

  it('of a node that cannot launch agents ends, and another node takes over', () => {
    const scene = started(shape);
    scene.host(ACTIVE).unlaunchable.add('all');
    expect(stop(scene, ACTIVE)).toBe('unclean');
    awaitTakeover(scene);
  });
});

describe('a node whose stop has failed', () => {
  it('is fenced before a takeover after a cold start of the other nodes', () => {
    const scene = started('three nodes', { agent: busyMount });
    scene.kill(IDLE, 'node-3');
    expect(stop(scene, ACTIVE)).toBe('unclean');
    expect(scene.log).not.toContain(`demote data ${ACTIVE}`);
    scene.boot();
    awaitTakeover(scene);
    expect(scene.fenced).toEqual([expect.stringContaining(`fenced ${ACTIVE}`)]);
  });

  it('exits although it cannot be fenced', () => {
    const scene = started('two nodes', { agent: busyMount, deviceWorks: () => false });
    expect(stop(scene, ACTIVE)).toBe('unclean');
    expect(scene.log).not.toContain(`demote data ${ACTIVE}`);
  });

  it('leaves gracefully with `on-fail: ignore` if the stop had its effect', () => {
    const agent = ({ kind }: OperationInFlight) => (kind === 'stop' ? { exitCode: 1 } : null);
    const text = document('', 2, { onFail: { stop: 'ignore' } });
    expect(stop(started('two nodes', { agent, document: text }), ACTIVE)).toBe('graceful');
  });

  it('keeps its volume promoted in standby', () => {
    const scene = started('two nodes', { agent: busyMount });
    scene.ask(ACTIVE, { type: 'standby', nodes: 'all', stopServices: true });
    scene.settle();
    expect(scene.log).not.toContain(`demote data ${ACTIVE}`);
  });

  it('keeps the resource from starting elsewhere if fencing is disabled', () => {
    const scene = started('two nodes', { agent: busyMount, document: document('', 2, { fencing: 'unfenced' }) });
    stop(scene, ACTIVE);
    scene.runFor(30_000);
    expect(scene.log).not.toContain(`start ${MOUNT} ${IDLE}`);
  });
});

describe('the stop of nyxd', () => {
  it('waits for the dependents on a reachable node, but not for those on a lost one', () => {
    const fronts = `  front: { clone: {}, primitive: { agent: "ocf:heartbeat:Dummy" } }
constraints:
  - { order: [service, front] }
`;
    const scene = started('three nodes', { document: document(fronts, 3), deviceWorks: () => false });
    scene.cut('node-3');
    expect(stop(scene, ACTIVE)).toBe('graceful');
    expect(scene.log.join()).toMatch(new RegExp(`stop front ${IDLE}.*stop web ${ACTIVE}`));
  });

  it('warns the users only if no node can take over', () => {
    const scene = started('two nodes');
    const broadcasts = broadcastsIn(scene);
    expect([stop(scene, IDLE), ...broadcasts]).toEqual(['graceful']);
    expect([stop(scene, ACTIVE), ...broadcasts]).toEqual(['graceful', expect.stringContaining('web')]);
  });

  it('waits for a restarting peer, and hands over to it', () => {
    const scene = started('two nodes');
    const broadcasts = broadcastsIn(scene);
    scene.ask(IDLE, { type: 'announce-restart', withinMs: 15_000 });
    scene.restartRing(IDLE, 10_000);
    expect([stop(scene, ACTIVE), ...broadcasts]).toEqual(['graceful']);
    awaitTakeover(scene);
  });

  it('is graceful although the manager has not caught up yet', () => {
    const scene = started('two nodes');
    scene.restartManager(ACTIVE);
    expect(stop(scene, ACTIVE)).toBe('graceful');
  });

  it('does not wait on a node that has booted alone', () => {
    const scene = started('two nodes');
    scene.kill(ACTIVE, IDLE);
    scene.boot(IDLE);
    scene.runFor(2000);
    expect(stop(scene, IDLE, 5000)).toBe('unclean');
  });

  it('ends on the last node although its disk hangs', () => {
    const scene = started('two nodes');
    stop(scene, IDLE);
    scene.host(ACTIVE).disk.hungUntilMs = Number.POSITIVE_INFINITY;
    expect(stop(scene, ACTIVE)).toBe('graceful');
  });
});

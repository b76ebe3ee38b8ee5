/** What a node keeps running while it has no quorum (docs/internals/crm/control.md). */
import { describe, expect, it } from 'vitest';
import { ReferenceCluster } from '../../src/managed/matrix/reference-cluster.ts';
import { DATA, type DocumentTerms, SERVICE } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const HOLDER = 'node-1';
const withWatchdog = (text: string): string =>
  text.replace('fencing:', 'watchdog: { self-fencing: true }\nfencing: {}').replaceAll(/\n {2}power-.*/g, '');

describe('a volume beneath a resource in maintenance mode', () => {
  function withoutQuorum(resource: string): ReferenceCluster {
    const run = new ReferenceCluster('three-nodes', HOLDER);
    run.ask({ type: 'maintenance', begins: true, nodes: [], resources: [resource] });
    run.runFor(1000);
    const { hosts, ring } = run.cluster;
    for (const left of hosts) for (const right of hosts) if (left !== right) ring.network.cut(left.id, right.id, 0);
    return run;
  }

  it.each([
    [SERVICE, false],
    ['web', false],
    ['disk', false],
    [SERVICE, true],
  ])(
    'stays promoted while no node has quorum, and no node is fenced afterward: %s, manager restart %s',
    (resource, restarts) => {
      const run = withoutQuorum(resource);
      const { agents } = run.active;
      const operations: string[] = [];
      run.cluster.addChecker({
        property: 'no property: this checker only records',
        evaluations: 0,
        onOperation: (host, { operation, resource: id }) =>
          void (host === run.active && id === DATA && operations.push(operation)),
      });
      run.runFor(5000);
      if (restarts) run.cluster.crashManager(run.active);
      run.runFor(15_000);
      run.cluster.ring.network.healAll();
      run.runFor(10_000);
      expect(operations.filter((each) => each !== 'monitor' && each !== 'notify')).toEqual([]);
      expect(agents?.monitors.map(({ resource: id }) => id)).toContain(DATA);
      expect([agents?.isPowered, agents?.promoted.has(DATA)]).toEqual([true, true]);
    },
  );

  function cutOff(terms: Partial<DocumentTerms>, options: SceneOptions = {}, edit = (text: string) => text): Scene {
    const text = edit(document('', 3, { resources: [...GROUP, DATA], ...terms }));
    const scene = Scene.started({ nodeCount: 3, document: text, ...options });
    scene.ask(HOLDER, { type: 'move', resource: SERVICE, node: HOLDER });
    scene.settle();
    scene.ask(HOLDER, { type: 'maintenance', begins: true, nodes: [], resources: [SERVICE] });
    scene.settle();
    scene.cut(HOLDER);
    return scene;
  }
  const isTakenOver = ({ cluster }: Scene): boolean =>
    cluster.hosts.some(({ name, agents }) => name !== HOLDER && agents?.promoted.has(DATA));

  it('is promoted by the majority only after the node has been fenced', () => {
    const scene = cutOff({}, { deviceMs: 2500 });
    scene.runUntil(() => isTakenOver(scene));
    expect(scene.log).not.toContain(`demote ${DATA} ${HOLDER}`);
    expect(scene.host(HOLDER).isPowered).toBe(false);
  });

  it('is demoted without fencing, because the majority waits for nothing', () => {
    const scene = cutOff({ fencing: 'unfenced' }, { skipsFencing: true });
    scene.runUntil(() => scene.log.includes(`demote ${DATA} ${HOLDER}`));
  });

  it('keeps the watchdog armed through a shutdown, because the majority relies on it', () => {
    const scene = cutOff({}, { watchdogTimeoutMs: 10_000 }, withWatchdog);
    scene.runFor(2000);
    scene.ask(HOLDER, { type: 'leave', stopServices: true });
    const host = scene.host(HOLDER);
    scene.runUntil(() => host.hasLeft || host.hasExitedUncleanly);
    expect(host.agents?.promoted.has(DATA)).toBe(true);
    expect(scene.cluster.ring.watchdogs.leftMs(host.ring)).toBeLessThan(Infinity);
  });
});

describe('a node that loses quorum', () => {
  const stopsIn = (scene: Scene): readonly string[] => scene.log.filter((line) => line.startsWith('stop '));
  const textOf = (terms: Partial<DocumentTerms>): string => document('', 3, terms);

  /** No node has quorum afterward, so none is fenced. */
  function withoutQuorum(options: SceneOptions = {}): Scene {
    const scene = Scene.started({ nodeCount: 3, ...options });
    scene.expectService(HOLDER);
    scene.cut(HOLDER);
    scene.cut('node-2');
    scene.runUntil(() => !scene.core(HOLDER).quorate);
    return scene;
  }

  it('stops nothing, and commits nothing, if quorum returns within a moment', () => {
    const scene = withoutQuorum();
    const before = scene.log.length;
    scene.runFor(300);
    expect(scene.ask(HOLDER, { type: 'stop', resource: SERVICE }).refusal).toBeDefined();
    scene.heal();
    scene.runFor(5000);
    scene.settle();
    expect(scene.log.slice(before)).toEqual([]);
  });

  it('begins to stop its resources within a second', () => {
    const scene = withoutQuorum();
    scene.runUntil(() => stopsIn(scene).length > 0, 1000);
    scene.runUntil(() => stopsIn(scene).length === GROUP.length);
  });

  it.each<[string, SceneOptions, readonly string[]]>([
    ['fabric fencing is enough', { document: textOf({ fencing: 'disk' }) }, GROUP],
    ['a watchdog fences it', { document: withWatchdog(textOf({})), watchdogTimeoutMs: 10_000 }, GROUP],
    [
      'it has a watchdog besides its fence device',
      { document: document('watchdog: {}\n', 3), watchdogTimeoutMs: 10_000 },
      GROUP,
    ],
    ['a resource needs only quorum', { document: textOf({ requires: { address: 'quorum' } }) }, GROUP.slice(1)],
  ])('does not wait if %s', (_, options, stopped) => {
    const scene = withoutQuorum(options);
    scene.runFor(400);
    expect(stopsIn(scene)).toEqual(stopped.toReversed().map((id) => `stop ${id} ${HOLDER}`));
  });
});

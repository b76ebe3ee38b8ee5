/** Tests that the ban after a failed promotion yields once for each fault of the active node, and to nothing else. */

import { why } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { OTHER_BUILD } from '../../src/managed/checkers/other-build.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const text = (nodeCount: number): string =>
  document('', nodeCount).replace(
    /^resources:[\s\S]*/m,
    `resources:
  data: { promotable: {}, primitive: { agent: ocf:heartbeat:Stateful }, migration-threshold: 10 }
  web: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 10.1.0.200 } }
constraints: [{ colocate: web, with: promoted data }, { order: [promote data, web] },
  { locate: web, prefer: pingd > 0, score: 5000 }, { locate: web, prefer: node-2, score: 500 }]
placement: { health: { strategy: progressive, base: 3000, yellow: -2000 } }
`,
  );

const set = (scene: Scene, owner: string, name: string, value: string | null): void =>
  scene.write(owner, { scope: 'transient', owner, name, value, delayMs: null });

type Fault = (scene: Scene, node: string, isPresent: boolean) => void;

const FAULTS = {
  clients: (scene, node, isPresent) => scene.impair(node, isPresent ? 'no carrier' : null),
  gateway: (scene, node, isPresent) => set(scene, node, 'pingd', isPresent ? '0' : '1000'),
  health: (scene, node, isPresent) => set(scene, node, '#health-disk', isPresent ? 'yellow' : null),
  disk: (scene, node, isPresent) => set(scene, node, 'master-data', isPresent ? '10' : '10000'),
} satisfies Record<string, Fault>;

/** node-1 is the primary. The service prefers node-2, whose promotions fail while `failures.left` is positive. */
function site({ nodeCount = 2, hasFailed = true, level = 2 } = {}) {
  const failures = { left: 0 };
  const scene = new Scene({
    document: text(nodeCount),
    nodeCount,
    writesScores: true,
    agent: ({ kind }, node) =>
      kind === 'promote' && node === 'node-2' && failures.left-- > 0 ? { exitCode: 1, takesEffect: false } : null,
  });
  scene.cluster.looksPerStatus = 40;
  if (level < 2) scene.host('node-2').release = (environment) => ({ ...environment, featureLevel: level });
  scene.boot();
  scene.settle();
  /** Returns the number of promotions on node-2 that follow. */
  const attemptsAfter = (act: () => void): number => {
    const from = scene.log.length;
    act();
    scene.runFor(8000);
    scene.settle();
    return scene.log.slice(from).filter((line) => line === 'promote data node-2').length;
  };
  for (const { name } of scene.cluster.hosts) set(scene, name, 'pingd', '1000');
  attemptsAfter(() => set(scene, 'node-1', 'master-data', '10000'));
  failures.left = Infinity;
  if (hasFailed) expect(attemptsAfter(() => set(scene, 'node-2', 'master-data', '10000'))).toBe(1);
  else attemptsAfter(() => set(scene, 'node-2', 'master-data', '9000'));
  expect(scene.placeOf('web')).toBe('node-1');
  return { scene, failures, attemptsAfter };
}

describe.skipIf(OTHER_BUILD).each(Object.entries(FAULTS))('after a failed promotion, a fault (%s)', (_, fault) => {
  it('gets one attempt each time that it begins', () => {
    const { scene, failures, attemptsAfter } = site();
    const steps = [true, false, true, false].map((isPresent) => attemptsAfter(() => fault(scene, 'node-1', isPresent)));
    expect(steps).toEqual([1, 0, 1, 0]);
    expect(scene.placeOf('web')).toBe('node-1');
    failures.left = 0;
    expect(attemptsAfter(() => fault(scene, 'node-1', true))).toBe(1);
    expect(scene.placeOf('web')).toBe('node-2');
  });

  it('gets none if the banned node has it too', () => {
    const { scene, attemptsAfter } = site();
    const both = () => ['node-2', 'node-1'].map((node) => fault(scene, node, true));
    expect(attemptsAfter(both)).toBe(0);
  });

  it('moves the service to a third node instead', () => {
    const { scene, attemptsAfter } = site({ nodeCount: 3 });
    attemptsAfter(() => set(scene, 'node-3', 'master-data', '10000'));
    expect(attemptsAfter(() => fault(scene, 'node-1', true))).toBe(0);
    expect(scene.placeOf('web')).toBe('node-3');
  });
});

describe('the ban after a failed promotion', () => {
  it.each([
    [1, 'node-2'],
    [Infinity, 'node-1'],
  ])('yields once to the fault that has led to it (%s failures)', (left, place) => {
    const { scene, failures, attemptsAfter } = site({ hasFailed: false });
    failures.left = left;
    expect(attemptsAfter(() => FAULTS.clients(scene, 'node-1', true))).toBe(2);
    expect(scene.placeOf('web')).toBe(place);
  });

  it('does not yield to changes that are no fault of the active node', () => {
    const { scene, attemptsAfter } = site();
    expect(attemptsAfter(() => set(scene, 'node-2', 'master-data', '20000'))).toBe(0);
    expect(attemptsAfter(() => set(scene, 'node-1', 'master-data', '15000'))).toBe(0);
    expect(attemptsAfter(() => set(scene, 'node-1', 'pingd', '500'))).toBe(0);
  });

  it('leaves a replica banned that its failures have made stale', () => {
    const { scene, failures, attemptsAfter } = site();
    for (let crashes = 1; crashes < 10; crashes++) {
      scene.host('node-2').agents?.crashResource('data');
      scene.runFor(12_000);
    }
    expect(scene.host('node-2').agents?.active).not.toContain('data');
    failures.left = 0;
    expect(attemptsAfter(() => FAULTS.clients(scene, 'node-1', true))).toBe(0);
  });

  it.each(['web', 'data'])('is named in the explanation of %s', (resource) => {
    const model = site().scene.core('node-1').schedulerModel();
    expect(model && why(model, resource).reasons.map(({ sentence }) => sentence)).toEqual([
      expect.stringMatching(/^data failed on node-2 \(promote: .*\), so its promotion is banned there/),
    ]);
  });

  it('yields once, and stores nothing new, beside a node of the previous release', () => {
    const { scene, attemptsAfter } = site({ level: 1 });
    const steps = [true, false, true].map((is) => attemptsAfter(() => FAULTS.clients(scene, 'node-1', is)));
    expect(steps).toEqual([1, 0, 0]);
    expect(JSON.stringify(scene.core('node-1').state)).not.toContain('earlierAttributes');
  });

  it.skipIf(OTHER_BUILD)('needs the new feature level from a change of an attribute until the cleanup', () => {
    const { scene, failures, attemptsAfter } = site();
    attemptsAfter(() => set(scene, 'node-1', 'pingd', '500'));
    expect(scene.core('node-1').status().requiredFeatureLevel).toBe(2);
    failures.left = 0;
    attemptsAfter(() => scene.ask('node-1', { type: 'cleanup', resource: null, node: null }));
    expect(scene.core('node-1').status().requiredFeatureLevel).toBe(1);
  });
});

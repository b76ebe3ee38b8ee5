/** Tests that only an operator's confirmation promotes a replica that failures have left stale. */

import type { ClusterCommand } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { queryHandlers } from '../../../crm/src/query-worker/query-handlers.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const STALE = 'NYX_CLUSTER_STALE_REPLICA';
const DUMMY = 'agent: ocf:heartbeat:Dummy';

const database = (extra = '', nodeCount = 2): string =>
  document('', nodeCount).replace(
    /^resources:[\s\S]*/m,
    `resources:
  cache: { clone: { interleave: true }, primitive: { ${DUMMY} } }
  data: { promotable: { interleave: true }, primitive: { agent: ocf:heartbeat:redis } }
  web: { ${DUMMY} }
constraints: [{ colocate: data, with: cache }, { order: [cache, data] }, { colocate: web, with: promoted data },
  { order: [promote data, web] },
  { locate: promoted data, prefer: node-1, score: 200 }, { locate: promoted data, prefer: node-2, score: 100 }]
${extra}`,
  );

const cleanup = (resource: string | null, node: string | null = null) => ({ type: 'cleanup', resource, node }) as const;
const maintenance = (begins: boolean): ClusterCommand => ({ type: 'maintenance', begins, nodes: [], resources: [] });

/** node-1 is the primary. A start has failed on node-2, and its cause has been repaired. */
function withStaleReplica({ failed = 'data', text = database(), nodeCount = 2 } = {}) {
  const fault: { pattern: RegExp | null } = { pattern: new RegExp(`start ${failed} node-2`) };
  const scene = Scene.started({
    document: text,
    nodeCount,
    agent({ kind, resource }, node) {
      if (fault.pattern?.test(`${kind} ${resource} ${node}`)) return { exitCode: 1, takesEffect: false };
      // A primary that has to end waits for this stop, so a test can send a command meanwhile.
      return kind === 'stop' && resource === 'web' ? { durationMs: 500 } : null;
    },
  });
  scene.cluster.looksPerStatus = 40;
  fault.pattern = null;
  const primary = () => scene.cluster.hosts.find(({ agents }) => agents?.promoted.has('data'))?.name ?? null;
  expect(primary()).toBe('node-1');
  const run = (command: ClusterCommand): void => {
    expect(scene.ask('node-2', command).refusal).toBeUndefined();
    scene.settle();
  };
  const steps = () =>
    scene
      .core('node-2')
      .status()
      .verdict.problems.flatMap(({ nextStep }) => nextStep ?? []);
  const expectNoPromotion = (): void => {
    scene.runFor(20_000);
    expect(scene.log).not.toContain('promote data node-2');
  };
  return { scene, fault, primary, run, steps, expectNoPromotion };
}

describe.each(['data', 'cache'])('after a failed start of %s and the loss of the primary', (failed) => {
  it('the status asks for the primary first, and its return ends the outage', () => {
    const { scene, steps, run, primary } = withStaleReplica({ failed });
    scene.lose('node-1');
    expect(steps()[0]?.text).toMatch(/First start node-1.*will be lost/);
    expect(steps().map(({ action }) => action?.type)).not.toContain('cleanup');
    const model = scene.core('node-2').schedulerModel() ?? expect.fail();
    for (const id of ['data', 'web'])
      expect(JSON.stringify(queryHandlers({}).why(model, id, database()))).not.toContain('"command":"cleanup');
    scene.boot('node-1');
    scene.runUntil(() => primary() !== null);
    scene.settle();
    expect(primary()).toBe('node-1');
    expect(steps().map(({ action }) => action?.type)).toContain('cleanup');
    run(cleanup(failed));
    expect(scene.host('node-2').agents?.active).toContain('data');
  });

  it('a cleanup that would release the replica needs a confirmation, and then promotes it', () => {
    const { scene, run, primary } = withStaleReplica({ failed });
    scene.lose('node-1');
    for (const command of [cleanup(failed), cleanup(failed, 'node-2'), cleanup(null), cleanup(null, 'node-2')])
      expect(scene.ask('node-2', command).refusal?.code).toBe(STALE);
    for (const command of [cleanup('web'), cleanup(null, 'node-1')]) run(command);
    expect(primary()).toBeNull();
    run({ ...cleanup(failed), acceptDataLoss: true });
    expect(primary()).toBe('node-2');
  });

  it('the end of maintenance mode keeps the ban', () => {
    const { scene, run, expectNoPromotion } = withStaleReplica({ failed });
    scene.lose('node-1');
    run(maintenance(true));
    run(maintenance(false));
    expectNoPromotion();
  });
});

describe('the ban of a stale replica', () => {
  it('outlasts a change of its definition', () => {
    const { scene, run, expectNoPromotion } = withStaleReplica();
    scene.lose('node-1');
    run({
      type: 'configure',
      origin: 'test',
      document: database().replace(':redis', ':redis, parameters: { port: 1 }'),
    });
    expectNoPromotion();
  });

  it('outlasts a boot of its host', () => {
    const { scene, expectNoPromotion } = withStaleReplica({ text: database('', 5), nodeCount: 5 });
    scene.lose('node-1');
    scene.lose('node-2');
    scene.boot('node-2');
    expectNoPromotion();
    expect(scene.host('node-2').hasTakenPart).toBe(true);
  });

  it.each([
    ['lower', 'node-1', 'node-2'],
    ['higher', 'node-2', 'node-1'],
  ])('outlasts a blackout if its node has the %s ID', (_, replica, primary) => {
    let failing = replica;
    const scene = Scene.started({
      document: database(),
      agent: ({ kind, resource }, node) =>
        kind === 'start' && resource === 'data' && node === failing ? { exitCode: 1, takesEffect: false } : null,
    });
    expect(scene.log).toContain(`promote data ${primary}`);
    scene.runFor(5000);
    failing = primary;
    scene.kill('node-1', 'node-2');
    const from = scene.log.length;
    scene.boot();
    scene.settle();
    expect(scene.log.slice(from).filter((line) => /^(start|promote) data/.test(line))).toEqual([
      `start data ${primary}`,
    ]);
  });

  it('outlasts the recovery of its network', () => {
    const { scene, expectNoPromotion } = withStaleReplica();
    scene.impair('node-2', 'no carrier');
    scene.lose('node-1');
    scene.impair('node-2', null);
    expectNoPromotion();
  });

  it('outlasts a maintenance in which the primary has stopped for good', () => {
    const { scene, fault, run, expectNoPromotion } = withStaleReplica();
    run(maintenance(true));
    scene.crash('data');
    fault.pattern = /start data node-1/;
    run(maintenance(false));
    expectNoPromotion();
  });

  it('ends with a maintenance after which a probe finds the primary', () => {
    const { scene, run } = withStaleReplica();
    run(maintenance(true));
    run(maintenance(false));
    expect(scene.host('node-2').agents?.active).toContain('data');
    expect(scene.core('node-1').status().failures).toEqual([]);
  });

  it('ends with a failure-timeout that is set', () => {
    const { scene, primary } = withStaleReplica({ text: database('defaults: { failure-timeout: 40s }\n') });
    scene.lose('node-1');
    scene.runUntil(() => primary() === 'node-2');
  });
});

const changed = (from: string, to: string): ClusterCommand => ({
  type: 'configure',
  origin: 'test',
  document: database().replace(from, to),
});
const avoiding = (subject: string) =>
  changed('constraints: [', `$&{ locate: ${subject}, avoid: node-1, score: must }, `);

describe.each<readonly [string, ClusterCommand]>([
  ['a ban', avoiding('data')],
  ['a ban of its role', changed('prefer: node-1, score: 200', 'avoid: node-1, score: must')],
  ['a ban of a resource that it needs', avoiding('cache')],
  ['a ban by a rule', changed('constraints: [', '$&{ locate: data, avoid: not defined pingd, score: must }, ')],
  ['a stop', changed('data: {', '$& target-role: Stopped,')],
])('a primary that has to end because of %s', (_, command) => {
  it('does not spare a cleanup its confirmation', () => {
    const { scene } = withStaleReplica();
    scene.ask('node-2', command);
    expect(scene.core('node-2').state.instances).toContainEqual(expect.objectContaining({ state: 'promoted' }));
    expect(scene.ask('node-2', cleanup(null)).refusal?.code).toBe(STALE);
  });

  it('does not let the end of maintenance mode lift the ban', () => {
    const { scene, run, primary } = withStaleReplica();
    run(maintenance(true));
    run(command);
    run(maintenance(false));
    expect(primary()).toBeNull();
    expect(scene.core('node-1').status().failures).toMatchObject([{ resource: 'data', node: 'node-2' }]);
  });
});

it('a cleanup needs a confirmation while the primary ends because an attribute has changed', () => {
  const text = database().replace('constraints: [', '$&{ locate: data, avoid: pingd < 1, score: must }, ');
  const { scene, primary, expectNoPromotion } = withStaleReplica({ text });
  scene.write('node-1', { scope: 'transient', owner: 'node-1', name: 'pingd', value: '0', delayMs: null });
  scene.runUntil(() => scene.log.includes('stop web node-1'));
  expect(primary()).toBe('node-1');
  expect(scene.ask('node-2', cleanup(null)).refusal?.code).toBe(STALE);
  expectNoPromotion();
});

it('a change that restarts the primary clears the failures of the replica only when the primary is back', () => {
  const { scene, run, primary } = withStaleReplica();
  const from = scene.log.length;
  scene.ask('node-2', changed(':redis', ':redis, parameters: { port: 1 }'));
  expect(scene.ask('node-2', cleanup(null)).refusal?.code).toBe(STALE);
  scene.settle();
  expect(scene.log.slice(from).filter((line) => /^(promote data|start data node-2)/.test(line))).toEqual([
    'promote data node-1',
    'start data node-2',
  ]);
  run(cleanup(null));
  expect(primary()).toBe('node-1');
});

it('a cleanup needs no confirmation if the primary only waits for a resource that is banned from its node', () => {
  const text = database().replace(
    'constraints: [',
    `  log: { ${DUMMY} }\n$&{ order: [log, data] }, { locate: log, avoid: node-1, score: must }, `,
  );
  withStaleReplica({ text }).run(cleanup('data'));
});

describe('the next step for a last primary that is online', () => {
  it('cleans up only that node if it has failed too', () => {
    const { scene, fault, steps, run, primary } = withStaleReplica();
    fault.pattern = /start data node-1/;
    scene.crash('data');
    scene.runFor(15_000);
    fault.pattern = null;
    expect(steps()[0]?.action).toEqual(cleanup('data', 'node-1'));
    expect(scene.ask('node-2', cleanup('data')).refusal?.code).toBe(STALE);
    run(cleanup('data', 'node-1'));
    expect(primary()).toBe('node-1');
  });

  it('ends its standby', () => {
    const { run, steps } = withStaleReplica();
    run({ type: 'standby', nodes: ['node-1'], stopServices: true });
    expect(steps()[0]?.action).toMatchObject({ type: 'unstandby', node: 'node-1' });
    expect(steps().map(({ action }) => action?.type)).not.toContain('cleanup');
  });
});

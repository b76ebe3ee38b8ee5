/** Tests that failures decide where a service runs, not whether. */

import type { ClusterCommand } from '@nyx/crm/core';
import { reportingOf } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { why } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { SimulatedClients } from '../../src/managed/world/clients.ts';
import { DATA } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const MINUTE_MS = 60_000;
/** The longest delay, and time for the operations. */
const ATTEMPT_MS = 32_000;
const DUMMY = 'agent: ocf:heartbeat:Dummy';
const ON_DATA = document('', 2, { resources: [...GROUP, DATA], stickiness: 100 });

const RETRIED = { document: document('defaults: { retry: true }\n') };
const CLEANUP: ClusterCommand = { type: 'cleanup', resource: null, node: null };

const withWeb = (settings: string): string => document().replace(/nginx", operations: .*/, `nginx", ${settings} }`);
const withResources = (text: string): string => document().replace(/^resources:[\s\S]*/m, `resources:\n${text}\n`);

/** Boots a cluster in which the operations fail whose `KIND RESOURCE NODE` matches `fault.pattern`. */
function failing(pattern: RegExp | null, options: SceneOptions = {}, exitCode = 1) {
  const fault = { pattern, timesMs: [] as number[] };
  const scene: Scene = new Scene({
    ...options,
    agent: ({ kind, resource }, node) => {
      if (!fault.pattern?.test(`${kind} ${resource} ${node}`)) return null;
      fault.timesMs.push(scene.nowMs);
      return { exitCode, takesEffect: false };
    },
  });
  scene.boot();
  scene.settle();
  const repair = (resource = 'web', rest: RegExp | null = null, limitMs = ATTEMPT_MS): void => {
    fault.pattern = rest;
    scene.runUntil(() => scene.placeOf(resource) !== null, limitMs, `${resource} running`);
    scene.settle();
  };
  /** Returns the operations of the next minutes. */
  const workIn = (minutes: number): readonly string[] => {
    const from = scene.log.length;
    scene.runFor(minutes * MINUTE_MS);
    return scene.log.slice(from);
  };
  return { scene, fault, repair, workIn };
}

describe('a service that has failed on every node', () => {
  const chain = `  disk: { ${DUMMY} }\n  address: { ${DUMMY} }\n  web: { ${DUMMY} }
constraints: [{ colocate: address, with: disk }, { colocate: web, with: address }, { order: [disk, address, web] }]`;
  it.for<readonly [string, RegExp, number, string, string?]>([
    ...[1, 2, 5, 6, 7].map((code) => [`starts that exit with ${code}`, /start web/, code, document()] as const),
    ...[1, 2, 5, 6].map((code) => [`probes that exit with ${code}`, /(probe|start) web/, code, document()] as const),
    ['monitors', /monitor web/, 7, document()],
    ['different members of a group', /start (address node-1|web node-2)/, 1, document()],
    ['different links of a chain', /start (address node-1|web node-2)/, 1, withResources(chain)],
    ['starts of a clone', /start cache/, 1, document(`  cache: { clone: {}, primitive: { ${DUMMY} } }\n`), 'cache'],
    ['starts of its replicas', /start data/, 1, ON_DATA],
    ['promotions', /promote/, 1, ON_DATA],
    ['promotions with a hard error', /promote/, 6, ON_DATA],
  ])('returns and stays after failed %s', ([, pattern, exitCode, text, resource = 'web']) => {
    const { scene, repair, workIn } = failing(pattern, { document: text }, exitCode);
    workIn(1);
    repair(resource);
    expect(workIn(1)).toEqual([]);
    expect(scene.core('node-1').state.retries).toEqual([]);
    expect(scene.fenced).toEqual([]);
  });

  it('is tried with a growing delay, only where its prerequisites run, and keeps its fail counts', () => {
    const { scene, fault, repair, workIn } = failing(/start web/);
    const home = scene.placeOf('disk');
    expect(new Set(workIn(2.5))).toEqual(new Set([`start web ${home}`, `stop web ${home}`]));
    const delays = fault.timesMs.slice(2).map((ms, index) => Math.floor((ms - (fault.timesMs[index + 1] ?? 0)) / 1000));
    expect(delays).toEqual([5, 10, 20, 30, 30, 30]);
    repair();
    const { resources } = scene.core('node-1').status();
    expect(resources.find(({ id }) => id === 'web')?.failCounts).toEqual({ 'node-1': 1_000_000, 'node-2': 1_000_000 });
  });

  it.each([/start web/, /start disk/, /start (web node-1|data node-2)/])(
    'after %s stays with its volume until a cleanup, although the other node is repaired',
    (pattern) => {
      const { scene, fault, workIn } = failing(pattern, { document: ON_DATA });
      const [home, other] = scene.host('node-1').agents?.promoted.has(DATA)
        ? ['node-1', 'node-2']
        : ['node-2', 'node-1'];
      fault.pattern = new RegExp(`(?=.*${home})${pattern.source}`);
      expect(workIn(4).filter((line) => line.includes(DATA) || line.includes(other))).toEqual([]);
      scene.ask(home, CLEANUP);
      scene.settle();
      scene.expectService(other);
    },
  );

  it.each(['node-1', 'node-2'])('finds the node that works if nothing runs, while %s still fails', (node) => {
    const { scene, repair } = failing(/start disk/, RETRIED);
    repair('web', new RegExp(`start disk ${node}`));
    expect(scene.placeOf('web')).not.toBe(node);
  });

  it.each<readonly [string, (scene: Scene) => void]>([
    ['the loss of node-1', (scene) => scene.lose('node-1')],
    ['the loss of node-2', (scene) => scene.lose('node-2')],
    ['a restart of both managers', (scene) => void ['node-1', 'node-2'].map((node) => scene.restartManager(node))],
  ])('is still tried after %s', (_, interrupt) => {
    const { scene, repair, workIn } = failing(/start web/);
    workIn(1);
    interrupt(scene);
    // Without any manager, the cluster time falls back to that of the last message, so the current delay begins again.
    expect(workIn(1.05).filter((line) => line.startsWith('start web'))).toHaveLength(2);
    repair();
  });

  it.each(['node-1', 'node-2'])('stays with its volume when %s returns from a crash', (node) => {
    const { scene, repair, workIn } = failing(/start disk/, { document: ON_DATA });
    scene.lose(node);
    workIn(0.5);
    scene.boot(node);
    expect(workIn(1).filter((line) => /^(demote|stop) data/.test(line))).toEqual([]);
    repair();
    expect(scene.placeOf('web')).not.toBe(node);
  });

  it('keeps running through a restart of its manager once an attempt has succeeded', () => {
    const { scene, repair, workIn } = failing(/start web/, {}, 6);
    repair();
    scene.restartManager(scene.placeOf('web') ?? '');
    expect(workIn(1)).toEqual([]);
  });

  it('shows its next attempt on every node', () => {
    const { scene } = failing(/start web/);
    for (const core of [scene.core('node-1'), scene.core('node-2')]) {
      expect(core.status().verdict.problems[0]?.countdown?.label).toMatch(/^Time until the next attempt on node-\d$/);
      expect(core.status().verdict.problems[0]?.nextStep?.text).toContain('nyxctl maintenance on');
      expect(core.status().resources.map(({ state }) => state)).toEqual(['started', 'started', 'stopped']);
      const model = core.schedulerModel();
      assert(model, 'the node is a member');
      expect(JSON.stringify(why(model, 'web'))).toMatch(/the next attempt is in \d s/);
    }
  });

  it.each([
    ['start', 'web', /start web/],
    ['promote', DATA, /promote/],
  ])('tells the scheduler of an attempt to %s %s exactly until its transition ends', (operation, resource, pattern) => {
    const { scene, fault } = failing(pattern, { document: ON_DATA });
    const core = scene.core('node-1');
    const inProgress = () => core.schedulerModel()?.attempts?.filter(({ isInProgress }) => isInProgress) ?? [];
    expect(inProgress()).toEqual([]);
    fault.pattern = null;
    scene.runUntil(() => core.state.transition.isAttempt, ATTEMPT_MS);
    scene.runUntil(() => {
      if (core.state.transition.isAttempt) expect(inProgress()[0]).toMatchObject({ operation, resource });
      return core.state.settled;
    });
    scene.expectService(scene.placeOf('web') ?? '');
    expect(inProgress()).toEqual([]);
  });

  it('counts as down throughout an attempt that begins with a probe', () => {
    const { scene } = failing(/start disk/, RETRIED, 6);
    const core = scene.core('node-1');
    scene.runUntil(() => !core.state.settled);
    scene.runUntil(() => {
      expect(core.status().verdict.state).toBe('down');
      return core.state.settled;
    });
  });

  it('logs nothing for a start that fails as before', () => {
    const { scene, workIn } = failing(/start disk/, RETRIED);
    workIn(2);
    const { lastSeq } = reportingOf(scene.core('node-1').state);
    expect(workIn(5)).toContain('start disk node-1');
    expect(reportingOf(scene.core('node-1').state).journal.filter(({ seq }) => seq > lastSeq)).toEqual([]);
  });

  it('is one incident, even if each attempt runs for a while', () => {
    const text = document('defaults: { migration-threshold: 1 }\n').replace(
      'to: webhook,',
      'to: webhook, events: [service-down, service-back, failure, operation-finished, operation-failed, failover],',
    );
    const { scene, repair, workIn } = failing(/start web/, { document: text });
    workIn(1);
    const before = scene.alerts.length;
    for (let crashes = 0; crashes < 5; crashes++) {
      repair('web', null, 2 * ATTEMPT_MS);
      scene.runFor(15_000);
      scene.crash('web');
    }
    expect(scene.alerts.slice(before)).toEqual([]);
    workIn(2);
    const kinds = reportingOf(scene.core('node-1').state).journal.map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind.startsWith('service-'))).toEqual(['service-down', 'service-back']);
  });

  it('is not reported as recovered while its last member keeps crashing, although it answers its probe', () => {
    const text = document('', 2, { hasClientProbe: true }).replace(/ {6}web: .*\n/, `$&      app: { ${DUMMY} }\n`);
    // The checkers of the verdict know no site that works without a critical member.
    const { scene } = failing(null, { document: text, isUnjudged: true });
    const clients = new SimulatedClients(scene.cluster);
    const kinds = () => reportingOf(scene.core('node-1').state).journal.map(({ kind }) => kind);
    const keepCrashing = (forMs: number): void => {
      for (const endMs = scene.nowMs + forMs; scene.nowMs < endMs; scene.runFor(3000)) scene.crash('app');
    };
    clients.isRefused = true;
    keepCrashing(25_000);
    clients.isRefused = false;
    keepCrashing(110_000);
    expect(kinds()).not.toContain('service-back');
    scene.runFor(100_000);
    expect(kinds()).toContain('service-back');
  });
});

describe('a retry', () => {
  it.each([
    'retry: false',
    ...['stop', 'block', 'standby'].map((policy) => `operations: { start: { on-fail: ${policy} } }`),
  ])('is not made with %s', (settings) => {
    const { scene, fault, workIn } = failing(/start web/, { document: withWeb(settings) });
    fault.pattern = null;
    expect(workIn(1.5)).toEqual([]);
    expect(scene.core('node-1').state.retries).toEqual([]);
  });

  it.each<readonly [string, ClusterCommand]>([
    ['is in standby', { type: 'standby', nodes: ['node-2'], stopServices: true }],
    ['has outdated data', { type: 'claim-promotion', resource: DATA, node: 'node-1' }],
  ])('avoids a node that %s', (_, command) => {
    const { scene, fault, repair, workIn } = failing(null, { document: ON_DATA });
    expect(scene.ask('node-1', command).refusal).toBeUndefined();
    fault.pattern = /promote/;
    scene.host('node-1').agents?.crashResource(DATA);
    expect(workIn(4)).not.toContain('promote data node-2');
    repair();
    scene.expectService('node-1');
  });

  it('leaves the failed instance of a clone alone while another one runs', () => {
    expect(failing(/start data node-2/, { document: ON_DATA }).workIn(1.5)).toEqual([]);
  });

  const VOLUME = `  data: { promotable: {}, primitive: { ${DUMMY} }, retry: true }`;
  const address = (id: string, last: number): string =>
    `  ${id}: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 10.1.0.${last} } }`;
  const ON_VOLUME = '{ colocate: web, with: promoted data }, { order: [promote data, web] }';

  it('starts a volume that two services lack no more often than for one', () => {
    const startsWith = (constraints: string): number => {
      const text = [VOLUME, address('web', 201), address('reports', 202), `constraints: [${constraints}]`].join('\n');
      let isBroken = false;
      const scene = Scene.started({
        document: withResources(text),
        agent: ({ kind, resource }) => {
          // The slow stop makes the two services begin their delays at different times.
          if (kind === 'stop' || kind === 'demote') return resource === 'reports' ? { durationMs: 2000 } : null;
          return isBroken && resource === 'data' ? { exitCode: kind === 'start' ? 1 : 7, takesEffect: false } : null;
        },
      });
      isBroken = true;
      scene.runFor(MINUTE_MS);
      return scene.log.filter((line) => line.startsWith('start data')).length;
    };
    expect(startsWith(`${ON_VOLUME}, { colocate: reports, with: unpromoted data }`)).toBe(startsWith(ON_VOLUME));
  });

  it('ends before the volume moves to the only node on which a clone has started', () => {
    const cache = `  cache: { clone: {}, primitive: { ${DUMMY} } }`;
    const constraints = `constraints: [${ON_VOLUME}, { colocate: web, with: cache }, { order: [cache, web] }]`;
    const text = withResources([VOLUME, cache, address('web', 201), constraints].join('\n'));
    const { scene, fault, repair } = failing(null, { document: text });
    const before = scene.placeOf('web');
    fault.pattern = /(start|monitor) cache/;
    scene.runUntil(() => scene.core('node-1').state.retries.length > 0, MINUTE_MS);
    repair('web', new RegExp(`start cache ${before}`));
    // The checker of retries rejects a demotion during the attempt.
    expect(scene.placeOf('web')).not.toBe(before);
  });

  it('waits while a separated service is busy', () => {
    const text = withResources(`  web: { ${DUMMY}, operations: { stop: { timeout: 2min } } }\n  mail: { ${DUMMY} }
constraints: [{ separate: mail, from: web }]`);
    const scene = new Scene({
      document: text,
      agent: ({ kind, resource }) => {
        if (kind === 'stop' && resource === 'web') return { durationMs: MINUTE_MS };
        return kind === 'start' && resource === 'mail' ? { exitCode: 1, takesEffect: false } : null;
      },
    });
    scene.boot();
    scene.settle();
    const from = scene.log.length;
    scene.ask('node-1', { type: 'restart', resource: 'web' });
    scene.runUntil(() => scene.log.slice(from).some((line) => line.startsWith('start mail')), 2 * MINUTE_MS);
    expect(scene.log.slice(from).map((line) => line.replace(/ node-.$/, ''))).toEqual([
      'stop web',
      'start web',
      'start mail',
    ]);
  });

  it('does not wait for a separated service whose stop cannot be launched', () => {
    const text = withResources(`  web: { ${DUMMY} }\n  mail: { ${DUMMY} }
constraints: [{ separate: mail, from: web }, { locate: mail, avoid: node-2 }, { locate: web, avoid: node-1 }]`);
    const { scene, repair } = failing(/^start mail/, { document: text });
    scene.host('node-2').unlaunchable.add('web');
    scene.ask('node-1', { type: 'stop', resource: 'web' });
    scene.runFor(10_000);
    repair('mail');
    expect(scene.placeOf('web')).toBe('node-2');
  });

  it('does not move a prerequisite that a working service shares', () => {
    const text = withResources(`  disk: { ${DUMMY} }\n  web: { ${DUMMY} }\n  queue: { ${DUMMY} }
constraints: [{ colocate: web, with: disk }, { colocate: queue, with: disk }]`);
    const { repair, workIn } = failing(/start queue/, { document: text });
    expect(workIn(5).filter((line) => !line.includes('queue'))).toEqual([]);
    repair('queue');
  });

  it('is made although its start would rebalance resources without stickiness, and moves none of them', () => {
    const others = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => `  job-${name}: { ${DUMMY} }\n`).join('');
    const { scene, repair, workIn } = failing(/start web/, {
      document: document(`${others}defaults: { stickiness: 0 }\n`),
    });
    const home = scene.placeOf('disk');
    expect(new Set(workIn(1))).toEqual(new Set([`start web ${home}`, `stop web ${home}`]));
    repair();
  });

  it('whose stop fails leaves the resource blocked if its node runs another service', () => {
    const text = document(`  queue: { ${DUMMY} }\nconstraints: [{ locate: queue, prefer: node-2 }]\n`);
    const { scene, fault, workIn } = failing(/start web/, { document: text });
    expect(scene.placeOf('disk')).toBe('node-2');
    fault.pattern = /(start|stop) web/;
    workIn(1);
    fault.pattern = null;
    expect(workIn(1.5)).toEqual([]);
  });

  it('whose stop fails fences its node only once another node can take over', () => {
    const { scene, fault, workIn } = failing(/start web/);
    fault.pattern = /(start|stop) web node-2/;
    expect(workIn(2)).toEqual(['start web node-2', 'stop web node-2']);
    scene.ask('node-1', { ...CLEANUP, node: 'node-1' });
    workIn(1);
    scene.expectService('node-1');
  });

  it('does not mount a shared disk, also not for a dependent, and the status says so', () => {
    const { scene, fault, workIn } = failing(/start web/);
    fault.pattern = /start disk/;
    scene.crash('disk');
    workIn(1);
    fault.pattern = null;
    expect(workIn(2)).toEqual([]);
    const core = scene.core('node-1');
    const model = core.schedulerModel();
    assert(model, 'the node is a member');
    expect(JSON.stringify(why(model, 'disk'))).toContain('its retries are off');
    expect(core.status().verdict.problems[0]?.nextStep?.text).toContain('Retries are off for disk.');
    scene.ask('node-1', CLEANUP);
    scene.runUntil(() => scene.placeOf('web') !== null);
  });

  it.each(['data', 'cache'])('does not start a database replica that a failed start of %s has left stale', (failed) => {
    const text = withResources(`  cache: { clone: { interleave: true }, primitive: { ${DUMMY} } }
  data: { promotable: { interleave: true }, primitive: { agent: ocf:heartbeat:redis } }\n  web: { ${DUMMY} }
constraints: [{ colocate: data, with: cache }, { order: [cache, data] }, { colocate: web, with: promoted data },
  { locate: promoted data, prefer: node-1 }, { locate: promoted data, prefer: node-2 }]`);
    const { scene, fault, workIn } = failing(new RegExp(`start ${failed} node-2`), { document: text });
    expect(scene.placeOf('web')).toBe('node-1');
    fault.pattern = null;
    scene.lose('node-1');
    expect(workIn(2)).not.toContain('start data node-2');
  });

  it('takes over from an unfit node, on a node where the service has failed earlier', () => {
    const { scene, repair } = failing(/start web node-1/, { document: document('', 2, { hasClientProbe: true }) });
    new SimulatedClients(scene.cluster);
    scene.runFor(5000);
    scene.host('node-2').unlaunchable.add('all');
    scene.crash('web');
    repair('web', null, 2 * MINUTE_MS);
    scene.expectService('node-1');
  });

  it('fences at most one node, even after its probation and the expiry of the failures', () => {
    const text = document('defaults: { failure-timeout: 11min }\n', 2, { fenceAction: 'reboot' });
    const { scene, fault, workIn } = failing(/start web/, { document: text });
    fault.pattern = /(start|stop) web/;
    workIn(12);
    expect(
      reportingOf(scene.core('node-1').state).journal.filter(({ kind }) => kind === 'fencing-succeeded'),
    ).toHaveLength(1);
  });
});

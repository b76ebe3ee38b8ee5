/** Tests that a state which an operator has asked for is no fault, and that it excuses no other failure. */
import { clusterHistory, type DatabaseKind } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { OTHER_BUILD } from '../../src/managed/checkers/other-build.ts';
import { type Arbiter, ReferenceCluster } from '../../src/managed/matrix/reference-cluster.ts';
import { SimulatedClients } from '../../src/managed/world/clients.ts';
import { DatabaseServers, withDatabase } from '../../src/managed/world/database-servers.ts';
import { DATA } from '../../src/managed/world/documents.ts';
import type { ManagedHost } from '../../src/managed/world/managed-host.ts';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

/** Longer than the grace period of every alert. */
const QUIET_MS = 90_000;
const TEN_MINUTES_MS = 600_000;
const PROBED = { hasClientProbe: true };

const verdictOn = ({ manager }: ManagedHost) => manager?.core.status().verdict ?? expect.fail();
const problemsOn = (host: ManagedHost): string[] =>
  verdictOn(host).problems.map(({ summary, cause, nextStep }) => `${summary} ${cause} -> ${nextStep?.text ?? 'wait'}`);
const alertsOn = ({ manager }: ManagedHost) =>
  manager?.reporting.journal.filter(({ kind }) => kind === 'service-down' || kind === 'problem');

describe('a stop of a part that clients need', () => {
  function withWebStopped() {
    const scene = Scene.started({ document: document('', 2, PROBED) });
    const clients = new SimulatedClients(scene.cluster);
    scene.runFor(5000);
    scene.ask('node-2', { type: 'stop', resource: 'web' }, 'deployment');
    scene.runFor(QUIET_MS);
    return { scene, clients, host: scene.host('node-2') };
  }
  const ONLY_THE_STOP = [expect.stringMatching(/^web was stopped by .*deployment.*get no response.*nyxctl start web$/)];

  it('is the only problem, causes no alert, and is the cause of the outage', () => {
    const { scene, host } = withWebStopped();
    expect(verdictOn(host).severity).toBe('warning');
    expect(problemsOn(host)).toEqual(ONLY_THE_STOP);
    scene.ask('node-2', { type: 'start', resource: 'web' });
    scene.runFor(30_000);
    expect([verdictOn(host).state, scene.alerts]).toEqual(['healthy', []]);
    const outages = clusterHistory(scene.core('node-2'), []).incidents({ only: 'outages' });
    expect(outages).toMatchObject([{ ongoing: false, cause: { message: expect.stringContaining('deployment') } }]);
  });

  it.each<[string, (scene: Scene) => unknown]>([
    ['a move', (scene) => scene.ask('node-2', { type: 'move', resource: 'service', node: 'node-2' })],
    ['a restart of the manager', (scene) => scene.restartManager('node-1')],
  ])('stays the only problem after %s', (_, act) => {
    const { scene, host } = withWebStopped();
    act(scene);
    scene.runFor(QUIET_MS);
    expect([problemsOn(host), scene.alerts]).toEqual([ONLY_THE_STOP, []]);
  });

  it('does not make the service unreliable for a node that gets its first response late', () => {
    const { scene, clients, host } = withWebStopped();
    for (let round = 0; round < 3; round++) {
      if (round > 0) scene.ask('node-2', { type: 'stop', resource: 'web' });
      scene.runFor(12_000);
      clients.blind.add(host);
      scene.ask('node-2', { type: 'start', resource: 'web' });
      scene.runFor(3000);
      clients.blind.clear();
      scene.runFor(3000);
      expect(problemsOn(host)).toEqual([]);
    }
  });

  it('does not excuse a silence after the start', () => {
    const { scene, clients } = withWebStopped();
    clients.isRefused = true;
    scene.ask('node-2', { type: 'start', resource: 'web' });
    scene.runFor(QUIET_MS);
    expect(scene.alerts).toEqual([expect.stringMatching(/^service is down/)]);
  });

  it('does not excuse the loss of the other node', () => {
    const { scene } = withWebStopped();
    scene.kill('node-2');
    scene.runFor(QUIET_MS);
    expect(verdictOn(scene.host('node-1')).state).toBe('no-redundancy');
    expect(scene.alerts).toEqual([expect.stringMatching(/^node-2 was fenced/)]);
  });
});

it.each([
  ['after', 0],
  ['before', 20_000],
])('the stop of a part that clients do not need excuses no hang %s it', (_, hungMs) => {
  const text = document('', 2, PROBED).replace(/^( +)web:(.*)$/m, '$&\n$1extra:$2');
  const scene = Scene.started({ document: text });
  const clients = new SimulatedClients(scene.cluster);
  scene.runFor(5000);
  clients.isRefused = hungMs > 0;
  scene.runFor(hungMs);
  scene.ask('node-2', { type: 'stop', resource: 'extra' });
  scene.runFor(15_000);
  clients.isRefused = true;
  scene.runFor(30_000);
  expect(verdictOn(scene.host('node-2'))).toMatchObject({ state: 'down', severity: 'critical' });
  expect(scene.alerts).toEqual([expect.stringMatching(/^service is down/)]);
  // Nyx cannot know that clients do not need the part, and a restart would leave it stopped.
  expect(problemsOn(scene.host('node-2'))[0]).toMatch(/-> Stopped on purpose: extra\. If clients need.*nyxctl restart/);
});

it.each([
  ['extra', 'degraded'],
  ['web', 'down'],
])('a service is down during the start of %s only if its clients need that part', (resource, expected) => {
  const text = document('', 2, PROBED).replace(/^( +)web:(.*)$/m, '$&\n$1extra:$2');
  const scene = Scene.started({ document: text });
  new SimulatedClients(scene.cluster);
  scene.runFor(5000);
  scene.ask('node-2', { type: 'stop', resource });
  scene.runFor(15_000);
  scene.ask('node-2', { type: 'start', resource });
  const status = () => scene.core('node-2').status();
  scene.runUntil(() => status().resources.some(({ state }) => state === 'starting'));
  expect(status().verdict.state).toBe(expected);
});

it.each([DATA, ...GROUP])('a stop of %s in a service on DRBD is its only problem', (resource) => {
  const run = new ReferenceCluster('bmc', 'node-1');
  run.ask({ type: 'stop', resource });
  run.runFor(QUIET_MS);
  expect([problemsOn(run.active), alertsOn(run.active)]).toEqual([[expect.stringContaining('was stopped by')], []]);
  const states = run.active.manager?.core.status().resources.map(({ state }) => state);
  expect(states).not.toContain('blocked');
});

function withStartedDatabase(kind: DatabaseKind): Scene {
  const scene = new Scene({ document: withDatabase(document('', 2), kind) });
  scene.cluster.addChecker(new DatabaseServers(scene.cluster, kind));
  scene.boot();
  scene.runFor(30_000);
  expect(verdictOn(scene.host('node-1')).state).toBe('healthy');
  return scene;
}

it.skipIf(OTHER_BUILD).each<DatabaseKind>(['postgresql', 'mariadb', 'redis'])(
  'a stop of %s is its only problem',
  (kind) => {
    const scene = withStartedDatabase(kind);
    scene.ask('node-1', { type: 'stop', resource: scene.core('node-1').status().databases[0]?.resource ?? '' });
    scene.runFor(QUIET_MS);
    expect([problemsOn(scene.host('node-1')), scene.alerts]).toEqual([[expect.stringContaining('was stopped by')], []]);
  },
);

describe('a node that shuts down during its standby', () => {
  it.each<Arbiter>(['bmc', 'witness', 'three-nodes'])('gets no advice for a repair, with DRBD and %s', (arbiter) => {
    const run = new ReferenceCluster(arbiter, 'node-1');
    run.ask({ type: 'standby', nodes: ['node-2'], stopServices: false });
    run.runFor(15_000);
    run.cluster.shutDownHost(run.idle);
    run.runFor(QUIET_MS);
    const { state, severity, problems } = verdictOn(run.active);
    expect([state, severity]).toEqual(['no-redundancy', 'warning']);
    expect(problemsOn(run.active)).toContainEqual(expect.stringMatching(/^node-2 has shut down during.* -> wait$/));
    const steps = problems.flatMap(({ nextStep }) => nextStep?.text ?? []);
    expect(steps.filter((text) => !/unstandby node-2$|node-2 is in standby\.$/.test(text))).toEqual([]);
  });

  it('keeps the acknowledgment of the standby, and is a problem after ten minutes', () => {
    const scene = Scene.started({ document: document() });
    const host = scene.host('node-1');
    scene.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false }, 'new kernel');
    scene.runFor(5000);
    const [{ id, summary } = expect.fail()] = verdictOn(host).problems;
    scene.ask('node-1', { type: 'acknowledge', id, summary }, 'planned');
    scene.cluster.shutDownHost(scene.host('node-2'));
    scene.runFor(TEN_MINUTES_MS - 10_000);
    expect(verdictOn(host).problems).toMatchObject([
      { nextStep: null, countdown: { label: 'Time left for the node to rejoin' } },
      { id, cause: expect.stringContaining('new kernel'), acknowledgment: { reason: 'planned' } },
    ]);
    expect(scene.alerts).toEqual([]);
    scene.runFor(QUIET_MS);
    expect(scene.alerts).toEqual([expect.stringMatching(/^node-2 has left.*new kernel.*systemctl start nyxd/s)]);
  });
});

it('a node that shuts down without a standby is a problem at once', () => {
  const scene = Scene.started({ document: document() });
  scene.cluster.shutDownHost(scene.host('node-2'));
  scene.runFor(10_000);
  expect(problemsOn(scene.host('node-1'))).toEqual([expect.stringMatching(/^node-2 has left.*systemctl start nyxd/)]);
});

describe('a fenced host that is powered on', () => {
  const BOOTING = /^node-2 was powered on, and is booting\. (.*) -> wait$/;

  function booting(action: 'off' | 'reboot') {
    const scene = Scene.started({ document: document().replaceAll('action: off', `action: ${action}`) });
    scene.cluster.behavior.bootMs = () => 2 * TEN_MINUTES_MS;
    scene.cluster.stall(scene.host('node-2'), 300_000, false);
    scene.runFor(40_000);
    if (action === 'off') scene.ask('node-1', { type: 'power-on', node: 'node-2' }, 'new fan');
    scene.runFor(QUIET_MS);
    return { scene, host: scene.host('node-1') };
  }

  it.each([
    ['off', /^Requested by .*new fan/],
    ['reboot', /^Nyx has powered it on/],
  ] as const)('after `%s` is awaited for ten minutes, and the redundancy is missing meanwhile', (action, origin) => {
    const { scene, host } = booting(action);
    expect(problemsOn(host).map((text) => BOOTING.exec(text)?.[1])).toEqual([expect.stringMatching(origin)]);
    expect([verdictOn(host).state, scene.alerts]).toEqual(['no-redundancy', []]);
    scene.runFor(TEN_MINUTES_MS);
    expect(scene.alerts).toEqual([expect.stringMatching(/^node-2 was fenced and has not rejoined/)]);
  });
});

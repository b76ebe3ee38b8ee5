/** Tests how client probes change the verdict, the alerts and the history. */
import { clusterHistory, reportingOf } from '@nyx/crm/core';
import { describeDuration, ResponseTracker } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { SimulatedClients } from '../../src/managed/world/clients.ts';
import { document, GROUP } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

const PROBED = document('', 2, { hasClientProbe: true });

function probed(options: SceneOptions = {}) {
  const scene = Scene.started({ document: PROBED, ...options });
  const clients = new SimulatedClients(scene.cluster);
  scene.runFor(5000);
  const status = () => scene.core('node-2').status();
  const outages = () => clusterHistory(scene.core('node-2'), []).incidents({ only: 'outages' });
  return { scene, clients, status, outages };
}

describe('a service that runs but does not answer', () => {
  it('is down, with an alert and an outage, and is not recovered', () => {
    const { scene, clients, status, outages } = probed();
    const operations = scene.log.length;
    clients.hung.add(scene.host('node-1'));
    scene.runFor(100_000);
    expect(status().verdict).toMatchObject({ state: 'down', severity: 'critical', headline: 'service is down.' });
    expect(scene.alerts).toEqual([
      expect.stringMatching(/^service is down.*on node-1.*client probe.*Probe of .*refused.*nyxctl restart/),
    ]);
    expect(outages()).toMatchObject([{ ongoing: true, outage: { services: ['service'] } }]);
    clients.hung.clear();
    scene.runFor(30_000);
    expect(status().verdict.state).toBe('healthy');
    expect(scene.alerts.slice(1)).toEqual([expect.stringContaining('Clients got errors or no response for')]);
    expect(outages()).toMatchObject([{ ongoing: false, outage: { estimated: false } }]);
    expect(scene.log.slice(operations)).toEqual([]);
  });

  it('keeps a quick restart as the cause, and is not advised another', () => {
    const { scene, clients, outages } = probed();
    scene.ask('node-2', { type: 'restart', resource: 'service' });
    clients.isRefused = true;
    scene.runFor(70_000);
    expect(outages()).toMatchObject([{ ongoing: true, cause: { message: expect.stringContaining('restart') } }]);
    expect(scene.alerts).toEqual([expect.stringMatching(/^service is down. Cause: .*restart.*since it was started/)]);
  });

  it('is degraded, with one alert, if it answers now and then', () => {
    const { scene, clients, status } = probed();
    for (let second = 0; second < 85; second++) {
      clients.isRefused = second % 5 < 4;
      scene.runFor(1000);
      if (second > 20) expect(status().verdict.state).toBe('degraded');
    }
    expect(scene.alerts).toEqual([expect.stringMatching(/^Many requests to service fail. About 80%.*refused/)]);
    scene.runFor(80_000);
    expect(scene.alerts.slice(1)).toEqual([expect.stringMatching(/^Resolved: Many requests/)]);
  });

  it('does not look healthy after a restart of the manager on its node', () => {
    const { scene, clients, status } = probed();
    clients.hung.add(scene.host('node-1'));
    scene.runFor(20_000);
    scene.restartManager('node-1');
    const states = new Set<string>();
    for (let look = 0; look < 100; look++) {
      scene.runFor(100);
      states.add(status().verdict.state);
    }
    expect([...states].filter((state) => state !== 'unknown')).toEqual(['down']);
  });

  it('is a possible outage while only its own host gets responses, and nothing moves', () => {
    const { scene, clients, status, outages } = probed();
    const operations = scene.log.length;
    clients.blind.add(scene.host('node-2'));
    scene.runFor(100_000);
    expect(status().verdict.problems).toMatchObject([
      {
        summary: 'The client probe of service succeeds only on its own host node-1, so all clients may be affected.',
        nextStep: { text: expect.stringMatching(/firewall of node-1, and the route from node-2/) },
      },
    ]);
    expect(scene.alerts).toEqual([expect.stringContaining('all clients may be affected')]);
    expect(outages()).toMatchObject([{ ongoing: true, outage: { services: ['service'], certain: false } }]);
    clients.blind.clear();
    scene.runFor(60_000);
    expect(outages()).toMatchObject([{ ongoing: false, outage: { certain: false } }]);
    expect(Math.round((outages()[0]?.outage?.downtimeMs ?? 0) / 10_000)).toBe(10);
    expect(scene.log.slice(operations)).toEqual([]);
  });

  it('is no possible outage if its host is only the first to get a response', () => {
    const { scene, clients, outages } = probed();
    clients.hung.add(scene.host('node-1'));
    clients.blind.add(scene.host('node-2'));
    scene.runFor(20_000);
    clients.hung.clear();
    scene.runFor(2000);
    clients.blind.clear();
    scene.runFor(60_000);
    expect(outages()).toMatchObject([{ outage: { certain: true } }]);
    expect(JSON.stringify(reportingOf(scene.core('node-2').state).journal)).not.toContain('possible-outage');
  });

  it('is only degraded if another node gets responses', () => {
    const { scene, clients, status, outages } = probed({
      nodeCount: 3,
      document: document('', 3, { hasClientProbe: true }),
    });
    clients.blind.add(scene.host('node-2'));
    scene.runFor(100_000);
    expect(status().verdict).toMatchObject({ state: 'degraded', problems: [{ nodes: ['node-2'] }] });
    expect(scene.alerts).toEqual([expect.stringContaining('does not answer the client probe from node-2')]);
    expect(outages()).toEqual([]);
    clients.hung.add(scene.host('node-1'));
    scene.runFor(3000);
    expect(status().verdict.state).toBe('down');
    scene.runFor(60_000);
    expect(scene.alerts.join()).not.toContain('Resolved');
  });
});

describe('a service that answers', () => {
  it('is not down while its last member fails, and that failure stays visible', () => {
    const { scene, status, outages } = probed({
      isUnjudged: true,
      agent: ({ resource, operation }) => (resource === 'notice' && operation === 'start' ? { exitCode: 1 } : null),
    });
    const longer = PROBED.replace(/( +web: .*\n)/, '$1      notice: { agent: "ocf:heartbeat:Dummy" }\n');
    scene.ask('node-2', { type: 'configure', document: longer, origin: 'nyx.yaml' });
    scene.runFor(100_000);
    const { verdict, services } = status();
    expect(services).toMatchObject([{ state: expect.stringMatching(/degraded|no-redundancy/), takeoverNode: null }]);
    expect(verdict.problems[0]?.cause).toContain('notice failed to start');
    // The response may be that of another server, and no maintenance mode is involved.
    expect(`${verdict.headline} ${verdict.problems[0]?.nextStep?.text}`).not.toMatch(/is running|resumes control/);
    expect(scene.alerts.at(-1)).toContain('nyxctl cleanup notice');
    expect(outages().filter(({ ongoing, outage }) => ongoing && outage?.endedAt === null)).toEqual([]);
  });

  it('is not said to run again while a member is stopped, because another server may be answering', () => {
    const { scene, clients } = probed({
      isUnjudged: true,
      agent: ({ resource, operation }) => (resource === 'notice' && operation === 'start' ? { exitCode: 1 } : null),
    });
    clients.isRefused = true;
    const longer = PROBED.replace(/( +web: .*\n)/, '$1      notice: { agent: "ocf:heartbeat:Dummy" }\n');
    scene.ask('node-2', { type: 'configure', document: longer, origin: 'nyx.yaml' });
    scene.runFor(70_000);
    clients.isRefused = false;
    scene.runFor(70_000);
    expect(scene.alerts.join()).toContain('another server');
    expect(scene.alerts.join()).not.toMatch(/is running again|downtime/);
  });

  it.each(['a lost node', 'a crash'])(
    'is not said to have been down only briefly after %s and a long repair',
    (fault) => {
      let isPortTaken = false;
      const { scene, clients } = probed({
        isUnjudged: true,
        document: PROBED.replace(/( +web: .*\n)/, '$1      notice: { agent: "ocf:heartbeat:Dummy" }\n'),
        agent: ({ resource, operation }) =>
          isPortTaken && resource === 'notice' && operation !== 'stop'
            ? { exitCode: operation === 'start' ? 1 : 7 }
            : null,
      });
      isPortTaken = true;
      clients.isRefused = true;
      if (fault === 'a lost node') scene.kill('node-1');
      scene.runFor(30_000);
      clients.isRefused = false;
      scene.runFor(100_000);
      expect(scene.alerts.join()).toContain('The client probe of service succeeds, but');
      clients.isRefused = true;
      scene.runFor(2000);
      isPortTaken = clients.isRefused = false;
      scene.ask('node-2', { type: 'cleanup', resource: 'notice', node: null });
      scene.runFor(70_000);
      expect(scene.alerts.find((text) => text.includes('is running again'))).toContain('the outage was longer');
    },
  );

  it('is not down while its node is unreachable, and the blocked failover stays critical', () => {
    const withDisk = document('', 2, { hasClientProbe: true, resources: [...GROUP, 'data'] });
    const { scene, status, outages } = probed({ deviceWorks: () => false, document: withDisk });
    expect(scene.placeOf('web')).toBe('node-1');
    scene.cut('node-1');
    scene.runFor(100_000);
    expect(status().verdict).toMatchObject({ state: 'no-redundancy', severity: 'critical' });
    expect(status().verdict.problems[0]?.summary).toContain('could not be fenced');
    expect(scene.alerts).toContainEqual(expect.stringContaining('node-1 could not be fenced'));
    expect(outages()).toEqual([]);
  });
});

it('lists a second crash with its own start, and counts both in the recovery alert', () => {
  const { scene, clients, outages } = probed({
    agent: ({ operation }) => (operation === 'start' ? { durationMs: 3000 } : null),
  });
  for (const restMs of [3000, 20_000]) {
    scene.crash('web');
    scene.runUntil(() => clients.server?.agents?.isBusy === false);
    scene.runFor(restMs);
  }
  // After repeated crashes, the recovery alert waits until the resource has run for 30 s.
  scene.runFor(15_000);
  const [second, first] = outages().map(({ outage }) => outage);
  const times = [first?.startedAt, first?.endedAt, second?.startedAt, second?.endedAt];
  expect(times.toSorted()).toEqual(times);
  const total = describeDuration((first?.downtimeMs ?? 0) + (second?.downtimeMs ?? 0));
  expect(scene.alerts.at(-1)).toMatch(new RegExp(`2 outages in a row.* ${total}`));
});

it('reports a failed lookup as such, and not as an outage', () => {
  const scene = Scene.started({ document: PROBED });
  const [probe = expect.fail()] = scene.core('node-1').configuration?.clients ?? [];
  for (const { manager } of scene.cluster.hosts)
    new ResponseTracker(0, (report) => manager?.take({ type: 'client-probe', ...probe, ...report })).noteLookup(
      'cannot resolve www',
      0,
    );
  scene.runFor(70_000);
  expect(scene.core('node-1').status().verdict.state).toBe('degraded');
  expect(scene.alerts).toEqual([expect.stringContaining('fails on node-1 and node-2: cannot resolve www')]);
});

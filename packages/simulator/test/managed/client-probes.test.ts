/** Tests how client probes change the verdict, the alerts and the history. */
import { clusterHistory } from '@nyx/crm/core';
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
    expect(scene.alerts).toEqual([expect.stringMatching(/^service is down.*on node-1.*client probe.*nyxctl restart/)]);
    expect(outages()).toMatchObject([{ ongoing: true, outage: { services: ['service'] } }]);
    clients.hung.clear();
    scene.runFor(30_000);
    expect(status().verdict.state).toBe('healthy');
    expect(scene.alerts.slice(1)).toEqual([expect.stringContaining('Clients got no response for')]);
    expect(outages()).toMatchObject([{ ongoing: false, outage: { estimated: false } }]);
    expect(scene.log.slice(operations)).toEqual([]);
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

  it('is only degraded if another node gets responses', () => {
    const { scene, clients, status, outages } = probed();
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
    expect(scene.alerts.at(-1)).toContain('nyxctl cleanup notice');
    expect(outages().filter(({ ongoing, outage }) => ongoing && outage?.endedAt === null)).toEqual([]);
  });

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

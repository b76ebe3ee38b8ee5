/** Tests the alerts that the DC sends about service availability and redundancy. */
import { type AlertEffect, clusterHistory, reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import type { AlertRoute } from '../../src/managed/world/alert-sender.ts';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const ROW_MS = 130_000;
const lost = (node: string): string => `Cause: ${node} stopped responding; it may be down, unreachable or hung.`;
const fenced = (node: string) =>
  expect.stringMatching(
    `^${node} was fenced and has not rejoined.*no other node takes over service.*systemctl start nyxd`,
  );
const BLOCKED = expect.stringMatching(
  `^service may be down. ${lost('node-1')} Failover is blocked: node-1 could not be fenced.*the device does not answer.*nyxctl fence-device test.*destroy data.*nyxctl recover`,
);
const REBOOT = 'Cause: the cluster is starting again after a reboot of node-1 and node-2.';

describe('alerts', () => {
  it('report a failover and the loss of redundancy, and later that redundancy is restored', () => {
    const cluster = Scene.started();
    cluster.kill('node-1');
    cluster.runFor(ROW_MS);
    expect(cluster.alerts).toEqual([
      `service is running again on node-2. Estimated downtime: less than a second. ${lost('node-1')} node-1 is fenced.`,
      fenced('node-1'),
    ]);
    cluster.boot('node-1');
    cluster.runFor(ROW_MS);
    expect(cluster.alerts.slice(2)).toEqual(['Resolved: node-1 was fenced and has not rejoined. No problem is open.']);
  });

  it('come from the other node while the network of the DC has failed', () => {
    const cluster = Scene.started();
    const { dc } = cluster.core('node-1').state;
    const senders: string[] = [];
    const property = 'no property: this checker only records';
    cluster.cluster.addChecker({ property, evaluations: 0, onAlert: ({ name }) => void senders.push(name) });
    cluster.impair(dc ?? '', 'eth0 has no carrier');
    cluster.runFor(ROW_MS);
    expect(cluster.alerts.join()).toContain('eth0 has no carrier');
    expect(senders.splice(0)).not.toContain(dc);
    cluster.impair(dc ?? '', null);
    cluster.runFor(ROW_MS);
    expect(new Set(senders)).toEqual(new Set([dc]));
  });

  it("are not sent again if the DC's network returns during their delivery", () => {
    const cluster = Scene.started();
    const dc = cluster.core('node-1').state.dc ?? '';
    cluster.impair(dc, 'eth0 has no carrier');
    const isPending = () => reportingOf(cluster.core(dc).state).pendingAlerts.length > 0;
    for (let ms = 0; ms < ROW_MS && !isPending(); ms += 5) cluster.runFor(5);
    cluster.impair(dc, null);
    cluster.runFor(ROW_MS);
    expect(cluster.alerts.length).toBeGreaterThan(1);
    expect(cluster.alerts).toEqual([...new Set(cluster.alerts)]);
  });

  it('report the recovery of dependent services once, even if the last one starts slowly', () => {
    let [works, durationMs] = [false, 10];
    const shop =
      '  shop: { agent: "ocf:heartbeat:Dummy" }\nconstraints: [{ colocate: shop, with: service }, { order: [service, shop] }]\n';
    const cluster = Scene.started({
      document: document(shop),
      deviceWorks: () => works,
      agent: ({ resource, operation }) => (resource === 'shop' && operation === 'start' ? { durationMs } : null),
    });
    cluster.kill('node-1');
    cluster.runFor(ROW_MS);
    [works, durationMs] = [true, 18_000];
    cluster.runFor(2 * ROW_MS);
    expect(cluster.alerts.filter((text) => text.includes(' running again on '))).toEqual([
      expect.stringContaining('service and shop are running again'),
    ]);
  });

  it('report the recovery of a service that was made non-critical while it was down', () => {
    let works = false;
    const cluster = Scene.started({ deviceWorks: () => works });
    cluster.kill('node-1');
    cluster.runFor(ROW_MS);
    works = true;
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', ROW_MS, 'the takeover');
    const lenient = document('defaults: { critical: false }\n');
    cluster.ask('node-2', { type: 'configure', document: lenient, origin: 'nyx.yaml' });
    cluster.runFor(ROW_MS);
    expect(cluster.alerts).toContainEqual(expect.stringContaining('service is running again on node-2'));
  });

  it('are not sent for a move, a manager restart or an announced ring restart', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    cluster.settle();
    for (const name of ['node-1', 'node-2']) {
      cluster.restartManager(name);
      cluster.runFor(ROW_MS);
      cluster.ask(name, { type: 'announce-restart', withinMs: 10_000 });
      cluster.restartRing(name, 3000);
      cluster.runFor(ROW_MS);
    }
    cluster.expectService('node-2');
    expect(cluster.alerts, cluster.trace()).toEqual([]);
  });

  it('report once that the service may be down while fencing fails, and later its recovery', () => {
    let works = false;
    const cluster = Scene.started({ deviceWorks: () => works });
    cluster.kill('node-1');
    cluster.runFor(10 * ROW_MS);
    expect(cluster.alerts).toEqual([BLOCKED]);
    works = true;
    cluster.runFor(10 * ROW_MS);
    expect(cluster.alerts.slice(1)).toEqual([
      'service is running again on node-2. Estimated downtime: about 22 min.',
      fenced('node-1'),
    ]);
  });

  it('include the exit reason of the agent when the service cannot start', () => {
    let works = true;
    const cluster = Scene.started({
      document: document('defaults: { failure-timeout: never }\n'),
      agent: ({ resource, operation }) =>
        resource === 'web' && operation === 'start' && !works ? { exitCode: 1 } : null,
    });
    works = false;
    cluster.crash('web');
    cluster.runFor(ROW_MS);
    expect(cluster.alerts).toEqual([
      expect.stringMatching(
        /^service is down. Cause: web failed on node-1.* web failed to start on node-2: exit code 1, “it failed.*nyxctl cleanup web$/,
      ),
    ]);
    works = true;
    cluster.ask('node-1', { type: 'cleanup', resource: 'web', node: null });
    cluster.runFor(ROW_MS);
    expect(cluster.alerts.slice(1)).toEqual(['service is running again on node-2. Estimated downtime: about 2 min.']);
  });

  it('are sent by the new DC if the DC dies together with the service', () => {
    const cluster = Scene.started({ nodeCount: 3 });
    expect(cluster.core('node-1').state.dc).toBe('node-2');
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    cluster.settle();
    cluster.runFor(ROW_MS);
    cluster.kill('node-2');
    cluster.runFor(ROW_MS);
    expect(cluster.alerts).toEqual([
      `service is running again on node-1. Estimated downtime: less than a second. ${lost('node-2')} node-2 is fenced.`,
      fenced('node-2'),
    ]);
  });

  it('correct a false outage report from one side of a partition after the merge', () => {
    const cluster = Scene.started({ deviceWorks: () => false });
    cluster.cut('node-1');
    cluster.runFor(ROW_MS);
    expect(cluster.alerts).toEqual([BLOCKED, expect.stringContaining('node-2 could not be fenced')]);
    cluster.heal();
    cluster.runFor(ROW_MS);
    expect(cluster.alerts.slice(2)).toContain('service is running on node-1. There was no outage.');
    expect(cluster.alerts.slice(2)).toContainEqual(expect.stringMatching(/^Resolved: /));
  });

  it('report the recovery after a cluster-wide power loss', () => {
    const cluster = Scene.started();
    cluster.runFor(ROW_MS);
    cluster.kill('node-1', 'node-2');
    cluster.runFor(ROW_MS);
    cluster.boot();
    cluster.runFor(ROW_MS);
    expect(cluster.alerts).toEqual([`service is running again on node-1. The downtime is unknown. ${REBOOT}`]);
  });

  it('report that a node that booted alone is waiting for its peer, and later the recovery', () => {
    const cluster = Scene.started();
    cluster.runFor(ROW_MS);
    cluster.kill('node-1', 'node-2');
    cluster.runFor(ROW_MS);
    cluster.boot('node-1');
    cluster.runFor(10 * ROW_MS);
    expect(cluster.alerts).toEqual([
      'service may be down. node-1 is waiting for node-2. For the next step, run: nyxctl status',
    ]);
    cluster.boot('node-2');
    cluster.runFor(ROW_MS);
    expect(cluster.alerts.slice(1)).toEqual(['service is running again on node-1. The downtime is unknown.']);
  });

  it('report the loss of redundancy caused by standby, but not a service stopped by an operator', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false });
    cluster.runFor(ROW_MS);
    expect(cluster.alerts).toEqual([expect.stringMatching(/^node-2 is in standby.*no other node takes over service/)]);
    cluster.ask('node-1', { type: 'stop', resource: 'service' });
    cluster.runFor(ROW_MS);
    expect(cluster.alerts.slice(1), cluster.trace()).toEqual([]);
  });

  it('report the loss of quorum when one of the last two of three nodes leaves', () => {
    const cluster = Scene.started({ nodeCount: 3 });
    cluster.lose('node-3');
    cluster.ask('node-2', { type: 'leave', stopServices: true });
    cluster.runFor(ROW_MS);
    expect(cluster.alerts).toContainEqual(expect.stringMatching(/service is down.*no quorum/));
  });

  it.each([0, 5000])('report the service as down when the last node leaves, %i ms after the other', (apartMs) => {
    const cluster = Scene.started();
    cluster.ask('node-2', { type: 'leave', stopServices: true });
    cluster.runFor(apartMs);
    cluster.runUntil(() => !cluster.ask('node-1', { type: 'leave', stopServices: true }).refusal);
    cluster.runUntil(() => cluster.host('node-1').hasLeft);
    expect(cluster.alerts).toEqual([expect.stringMatching(/^service is down.*No node can run it: node-1 is leaving/)]);
    cluster.kill('node-1', 'node-2');
    cluster.runFor(ROW_MS);
    cluster.boot();
    cluster.runFor(ROW_MS);
    expect(cluster.alerts.slice(1)).toEqual(['service is running again on node-1. Estimated downtime: about 2 min.']);
  });

  it.each(['node-1', 'node-2'])('about waiting are no longer pending on %s once the wait is over', (first) => {
    const cluster = Scene.started();
    const pendingAlerts = new Map<string, number>();
    cluster.cluster.addChecker({
      property: 'no property: this checker only counts pending alerts',
      evaluations: 0,
      onStep({ name }, _input, { alerts }) {
        if (alerts !== null) pendingAlerts.set(name, alerts.length);
      },
    });
    cluster.runFor(5000);
    cluster.kill('node-1', 'node-2');
    cluster.boot(first);
    cluster.runFor(ROW_MS);
    expect(pendingAlerts.get(first)).toBe(1);
    cluster.boot();
    cluster.runFor(ROW_MS);
    expect(pendingAlerts.get(first)).toBe(0);
  });
});

describe('one incident', () => {
  it('sends one alert for all services that the loss of quorum stops, however long their stops take', () => {
    const resources = [...GROUP, 'mail', 'backup', 'queue'];
    const stopMs = (resource: string): number => 3000 * resources.indexOf(resource) + 100;
    const cluster = Scene.started({
      nodeCount: 3,
      document: document('', 3, { resources, stickiness: 100 }),
      agent: ({ resource, operation }) => (operation === 'stop' ? { durationMs: stopMs(resource) } : null),
    });
    cluster.ask('node-1', { type: 'standby', nodes: ['node-2', 'node-3'], stopServices: false });
    cluster.settle();
    cluster.kill('node-2', 'node-3');
    cluster.runFor(ROW_MS);
    expect(cluster.alerts).toEqual([expect.stringContaining('no quorum')]);
  });

  it('sends a second alert only when an operator becomes necessary', () => {
    let isBroken = false;
    const cluster = Scene.started({
      agent: ({ resource, operation }) =>
        isBroken && resource === 'web' && operation === 'start' ? { exitCode: 1, durationMs: 15_000 } : null,
      document: document('defaults: { failure-timeout: never }\n'),
    });
    isBroken = true;
    cluster.crash('web');
    cluster.runFor(3 * ROW_MS);
    expect(cluster.alerts.map((text) => text.includes('nyxctl cleanup web'))).toEqual([false, true]);
  });

  it('sends no second alert for a failure from which the service has recovered', () => {
    const cluster = Scene.started();
    cluster.crash('web');
    cluster.runFor(2 * ROW_MS);
    expect(cluster.alerts).toEqual([expect.stringMatching(/running again.*Cause: web failed on node-1/)]);
  });

  it('keeps the cause of a second fault apart, but not its alert, if it comes right after a recovery', () => {
    const cluster = Scene.started();
    cluster.crash('web');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-1');
    cluster.runFor(3000);
    cluster.kill('node-1');
    cluster.runFor(40_000);
    expect(cluster.causeOfMove('web')).toBe('node-unresponsive');
    expect(cluster.alerts.filter((text) => text.includes('running again'))).toHaveLength(1);
  });

  it.each([
    { type: 'stop', resource: 'service' },
    { type: 'move', resource: 'service', node: 'node-2' },
  ] as const)('does not say that a service is running, if a $type has followed its recovery', (command) => {
    const cluster = Scene.started({ agent: () => ({ durationMs: 500 }) });
    cluster.crash('web');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-1');
    cluster.runFor(3000);
    cluster.ask('node-2', command);
    cluster.runFor(40_000);
    expect(cluster.alerts).toEqual([
      expect.stringMatching(/service recovered\..*Cause: web failed on node-1.*Planned work then interrupted service/),
    ]);
    expect(cluster.alerts[0]).not.toContain('is running');
  });

  it('names the failed stop as the cause, and not the silence of the node that was fenced for it', () => {
    const cluster = Scene.started({
      agent: ({ resource, operation }, node) =>
        resource === 'web' && operation === 'stop' && node === 'node-1' ? { exitCode: 1, takesEffect: false } : null,
    });
    cluster.ask('node-2', { type: 'move', resource: 'service', node: 'node-2' });
    cluster.runFor(30_000);
    expect(cluster.alerts).toEqual([expect.stringMatching(/Cause: web failed on node-1: stop.*node-1 is fenced/)]);
    expect(cluster.causeOfMove('web')).toBe('resource-failed');
  });
});

describe('a stop by an operator during an outage', () => {
  function stopAfterFailure(resource: string): Scene {
    const cluster = Scene.started({ agent: ({ operation }) => (operation === 'stop' ? { durationMs: 5000 } : null) });
    cluster.crash('web');
    cluster.runUntil(() => cluster.core('node-1').status().verdict.state === 'down');
    cluster.ask('node-1', { type: 'stop', resource });
    cluster.runFor(ROW_MS);
    return cluster;
  }

  it('does not hide the failure that caused it', () => {
    expect(stopAfterFailure('service').alerts).toEqual([
      'service is down. Cause: web failed on node-1 (detected by its monitor): not running.',
    ]);
  });

  it('is not reported as the recovery of the stopped member', () => {
    expect(stopAfterFailure('web').alerts).toEqual([
      expect.stringContaining('service is running on node-1. Stopped on purpose: web.'),
    ]);
  });

  it.each([
    ['is fenced', [/^service is down.*node-1 stopped responding/, /^service is running again.*about 2 min/]],
    ['returns', []],
  ])('is reported truthfully if the lost node then %s', (outcome, expected) => {
    let deviceWorks = true;
    const cluster = Scene.started({ nodeCount: 3, deviceWorks: () => deviceWorks });
    deviceWorks = false;
    cluster.cut('node-1');
    cluster.runFor(3000);
    expect(cluster.ask('node-2', { type: 'stop', resource: 'service' }).refusal).toBeUndefined();
    cluster.runFor(3000);
    if (outcome === 'returns') cluster.heal();
    else deviceWorks = true;
    cluster.runFor(ROW_MS);
    cluster.ask('node-2', { type: 'start', resource: 'service' });
    cluster.runFor(ROW_MS);
    const ofService = cluster.alerts.filter((text) => text.startsWith('service'));
    expect(ofService).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
  });
});

describe('delivery', () => {
  /** Keeps the service down for 11 s, so that its two alerts follow each other closely. */
  function alertsWith(route: AlertRoute, nodeCount: number) {
    let durationMs = 10;
    const cluster = Scene.started({
      nodeCount,
      agent: ({ operation }) => (operation === 'start' ? { durationMs } : null),
    });
    const { hosts } = cluster.cluster;
    const healthy = hosts.findLast(({ name }) => name !== cluster.core('node-1').state.dc);
    for (const host of hosts) if (host !== healthy) host.alertRoute = route;
    const arrived: AlertEffect['payload'][] = [];
    const property = 'no property: this checker only records';
    cluster.cluster.addChecker({ property, evaluations: 0, onAlert: (_, { payload }) => void arrived.push(payload) });
    durationMs = 11_000;
    cluster.crash('web');
    cluster.runFor(ROW_MS);
    return { events: arrived.map(({ kind }) => kind), times: arrived.map(({ at }) => Date.parse(at)), cluster };
  }

  it.each([
    ['failing', 2],
    ['hung', 2],
    ['failing', 3],
  ] as const)('passes from %s nodes to the only one of %i that can deliver', (route, nodeCount) => {
    const { events, times, cluster } = alertsWith(route, nodeCount);
    expect(events).toEqual(['service-down', 'service-back']);
    const [incident] = clusterHistory(cluster.core('node-1'), []).incidents({ only: 'outages' });
    expect(times[0]).toBe(Date.parse(incident?.outage?.startedAt ?? ''));
    expect(times[1]).toBe(Date.parse(incident?.outage?.endedAt ?? ''));
  });

  it.each([
    ['the first of two nodes', 2, 'node-1', 10],
    ['the second of two nodes', 2, 'node-2', 10],
    ['the idle node, while the other one stops slowly', 2, 'node-2', 20_000],
    ['the last of three nodes', 3, 'node-3', 10],
  ] as const)('precedes the shutdown of all nodes if it is possible only on %s', (_, nodeCount, healthy, stopMs) => {
    const scene = Scene.started({
      nodeCount,
      agent: ({ operation }) => (operation === 'stop' ? { durationMs: stopMs / 2 } : null),
    });
    const { hosts } = scene.cluster;
    for (const host of hosts) if (host.name !== healthy) host.alertRoute = 'failing';
    for (const { name } of hosts) scene.ask(name, { type: 'leave', stopServices: true });
    scene.runUntil(() => hosts.every(({ hasLeft }) => hasLeft));
    expect(scene.alerts).toContainEqual(expect.stringMatching(/^service is down/));
  });

  it('does not prevent the shutdown of all nodes if it is impossible', () => {
    const scene = Scene.started();
    const { hosts } = scene.cluster;
    for (const host of hosts) host.alertRoute = 'hung';
    for (const { name } of hosts) scene.ask(name, { type: 'leave', stopServices: true });
    scene.runUntil(() => hosts.every(({ hasLeft }) => hasLeft));
  });

  it('does not end with a late duplicate of "down"', () => {
    expect(alertsWith('slow', 2).events).toEqual(['service-down', 'service-back', 'service-down', 'service-back']);
  });
});

it('reports no recovery of the disk while its service cannot start', () => {
  let works = true;
  const cluster = Scene.started({
    document: document('', 2, { resources: [...GROUP, 'data'] }),
    agent: ({ resource, operation }) =>
      resource === 'web' && operation === 'start' && !works ? { exitCode: 1 } : null,
  });
  works = false;
  cluster.kill(cluster.placeOf('web') ?? '');
  cluster.runFor(40_000);
  expect(cluster.alerts).toEqual([expect.stringMatching(/^service is down/)]);
});

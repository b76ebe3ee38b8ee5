/** Tests the alerts that the DC sends about service availability and redundancy. */
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const ROW_MS = 130_000;

describe('people are told', () => {
  it('of a death what it meant: the service is back, and nobody could take over; then that somebody could', () => {
    const cluster = Scene.started();
    cluster.kill('node-1');
    cluster.runFor(ROW_MS);
    expect(cluster.told).toEqual([
      'service is back on node-2. Away for less than a second (estimated).',
      'No other node could take service over from node-2 now: node-1 is switched off.',
    ]);
    cluster.boot('node-1');
    cluster.runFor(ROW_MS);
    expect(cluster.told.slice(2)).toEqual(['Another node could take over again.']);
  });

  it('once that a chain of services is back, though its last link takes long', () => {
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
    expect(cluster.told.filter((text) => text.includes(' back on '))).toEqual([
      expect.stringContaining('service and shop are back'),
    ]);
  });

  it('that a service is back which has ceased to be critical while it was down', () => {
    let works = false;
    const cluster = Scene.started({ deviceWorks: () => works });
    cluster.kill('node-1');
    cluster.runFor(ROW_MS);
    works = true;
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', ROW_MS, 'the takeover');
    const lenient = document('defaults: { critical: false }\n');
    cluster.ask('node-2', { type: 'configure', document: lenient, origin: 'nyx.yaml' });
    cluster.runFor(ROW_MS);
    expect(cluster.told).toContainEqual(expect.stringContaining('service is back on node-2'));
  });

  it('nothing of a move, of a manager that begins anew, or of a ring that does', () => {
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
    expect(cluster.told, cluster.story()).toEqual([]);
  });

  it('once that the service may be down and nobody can isolate its node, however long that lasts, and that it is back', () => {
    let works = false;
    const cluster = Scene.started({ deviceWorks: () => works });
    cluster.kill('node-1');
    cluster.runFor(10 * ROW_MS);
    expect(cluster.told).toEqual([
      'service may be down. It ran on node-1, which does not answer and could not be switched off yet. If node-1 is off: nyxctl recover.',
    ]);
    works = true;
    cluster.runFor(10 * ROW_MS);
    expect(cluster.told.slice(1)).toEqual([
      'service is back on node-2. Away for about 22 minutes (estimated).',
      'No other node could take service over from node-2 now: node-1 is switched off.',
    ]);
  });

  it('why the service runs nowhere, in the words of its agent', () => {
    let works = true;
    const cluster = Scene.started({
      document: document('defaults: { failure-timeout: never }\n'),
      agent: ({ resource, operation }) =>
        resource === 'web' && operation === 'start' && !works ? { exitCode: 1 } : null,
    });
    works = false;
    cluster.crash('web');
    cluster.runFor(ROW_MS);
    expect(cluster.told).toEqual(['service is down. web could not start on node-2: exit code 1, it failed.']);
    works = true;
    cluster.ask('node-1', { type: 'cleanup', resource: 'web', node: null });
    cluster.runFor(ROW_MS);
    expect(cluster.told.slice(1)).toEqual(['service is back on node-2. Away for about 2 minutes (estimated).']);
  });

  it('by the successor of a DC that dies with the service', () => {
    const cluster = Scene.started({ nodeCount: 3 });
    expect(cluster.core('node-1').state.dc).toBe('node-2');
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    cluster.settle();
    cluster.runFor(ROW_MS);
    cluster.kill('node-2');
    cluster.runFor(ROW_MS);
    expect(cluster.told).toEqual([
      'service is back on node-1. Away for less than a second (estimated).',
      'No other node could take service over from node-1 now: only node-3 would be left, too few to go on.',
    ]);
  });

  it('what one side of a cut said is taken back once both are together again', () => {
    const cluster = Scene.started({ deviceWorks: () => false });
    cluster.cut('node-1');
    cluster.runFor(ROW_MS);
    expect(cluster.told).toEqual([
      'service may be down. It ran on node-1, which does not answer and could not be switched off yet. If node-1 is off: nyxctl recover.',
      'No other node could take service over from node-1 now: node-2 does not answer.',
    ]);
    cluster.heal();
    cluster.runFor(ROW_MS);
    expect(cluster.told.slice(2)).toEqual(['service runs on node-1, and did all the time.']);
  });

  it('after all hosts were without power how it went on', () => {
    const cluster = Scene.started();
    cluster.runFor(ROW_MS);
    cluster.kill('node-1', 'node-2');
    cluster.runFor(ROW_MS);
    cluster.boot();
    cluster.runFor(ROW_MS);
    expect(cluster.told).toEqual(['service is back on node-1. For how long it was away is not known.']);
  });

  it('by a host that is back alone that it waits for the other, and by both that the service is back', () => {
    const cluster = Scene.started();
    cluster.runFor(ROW_MS);
    cluster.kill('node-1', 'node-2');
    cluster.runFor(ROW_MS);
    cluster.boot('node-1');
    cluster.runFor(10 * ROW_MS);
    expect(cluster.told).toEqual(['service may be down. node-1 waits for node-2. If node-2 is off: nyxctl recover.']);
    cluster.boot('node-2');
    cluster.runFor(ROW_MS);
    expect(cluster.told.slice(1)).toEqual(['service is back on node-1. For how long it was away is not known.']);
  });

  it('nothing of what somebody has stopped, and of standby that nobody could take over', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false });
    cluster.runFor(ROW_MS);
    expect(cluster.told).toEqual(['No other node could take service over from node-1 now: node-2 is in standby.']);
    cluster.ask('node-1', { type: 'stop', resource: 'service' });
    cluster.runFor(ROW_MS);
    expect(cluster.told.slice(1), cluster.story()).toEqual([]);
  });

  it('that the quorum is lost, where one of the last two of three leaves', () => {
    const cluster = Scene.started({ nodeCount: 3 });
    cluster.lose('node-3');
    cluster.ask('node-2', { type: 'leave', stopServices: true });
    cluster.runFor(ROW_MS);
    expect(cluster.told).toContainEqual(expect.stringMatching(/service is down.*no quorum/));
  });

  it.each([0, 5000])('by the last node that leaves, %i ms after the other, that the service is down', (apartMs) => {
    const cluster = Scene.started();
    cluster.ask('node-2', { type: 'leave', stopServices: true });
    cluster.runFor(apartMs);
    cluster.runUntil(() => !cluster.ask('node-1', { type: 'leave', stopServices: true }).refusal);
    cluster.runUntil(() => cluster.host('node-1').hasLeft);
    expect(cluster.told).toEqual([expect.stringContaining('service is down. No node can run it: node-1 is leaving')]);
    cluster.kill('node-1', 'node-2');
    cluster.runFor(ROW_MS);
    cluster.boot();
    cluster.runFor(ROW_MS);
    expect(cluster.told.slice(1)).toEqual(['service is back on node-1. Away for about 2 minutes (estimated).']);
  });

  it.each(['node-1', 'node-2'])(
    'no more by %s that it waits once the wait is over, had the chat been away',
    (first) => {
      const cluster = Scene.started();
      const owed = new Map<string, number>();
      cluster.cluster.addChecker({
        property: 'nothing: it counts what each shell is to deliver',
        evaluations: 0,
        onStep({ name }, _input, { alerts }) {
          if (alerts !== null) owed.set(name, alerts.length);
        },
      });
      cluster.runFor(5000);
      cluster.kill('node-1', 'node-2');
      cluster.boot(first);
      cluster.runFor(ROW_MS);
      expect(owed.get(first)).toBe(1);
      cluster.boot();
      cluster.runFor(ROW_MS);
      expect(owed.get(first)).toBe(0);
    },
  );
});

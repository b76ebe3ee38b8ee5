/**
 * Tests that constraints that depend on node attributes or the time apply exactly while their condition holds.
 */

import { findInstance, reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { WITNESS } from '../../src/managed/world/documents.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const constrained = (constraint: string, nodeCount = 2): string =>
  document(`constraints:\n  - { ${constraint} }\n`, nodeCount);

const connected = (node: string, value: string) =>
  ({ scope: 'transient', owner: node, name: 'pingd', value, delayMs: null }) as const;

const LATER_MS = 600_000;
/** Returns the timestamp `LATER_MS` after a test cluster has started, in the format used in conditions. */
function later(): string {
  const clock = reportingOf(Scene.started().core('node-1').state).journal.at(-1)?.at ?? '';
  return new Date(Date.parse(clock) + LATER_MS).toISOString().replace(/\.\d+Z/, 'Z');
}

describe('a location constraint with a condition', () => {
  const REACHED = 'locate: service, avoid: pingd < 1 or not defined pingd, score: must';

  it('moves the service off a node that reaches no ping target, and stops it if no node does', () => {
    const cluster = Scene.started({ document: constrained(REACHED) });
    expect(cluster.placeOf('web')).toBeNull();
    cluster.write('node-1', connected('node-1', '1000'));
    cluster.write('node-2', connected('node-2', '1000'));
    cluster.settle();
    cluster.expectService('node-1');
    cluster.write('node-1', connected('node-1', '0'));
    cluster.settle();
    cluster.expectService('node-2');
    cluster.write('node-2', connected('node-2', '0'));
    cluster.runUntil(() => cluster.placeOf('disk') === null, 30_000, 'the stop of the service');
  });

  it('takes effect at the configured time without any other event', () => {
    const moment = later();
    const cluster = Scene.started({
      document: constrained(`locate: service, avoid: node = node-1 and from ${moment}, score: must`),
    });
    cluster.expectService('node-1');
    cluster.runFor(LATER_MS);
    cluster.settle();
    cluster.expectService('node-2');
  });
});

describe('time-dependent settings', () => {
  it('move a service back at the configured time and not before', () => {
    const cluster = Scene.started({
      document: document(`constraints:
  - { locate: service, prefer: node-1 }
defaults: { stickiness: 100, when: { from ${later()}: { stickiness: 0 } } }
`),
    });
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    cluster.settle();
    cluster.runFor(LATER_MS / 2);
    cluster.expectService('node-2');
    cluster.runFor(LATER_MS / 2);
    cluster.settle();
    cluster.expectService('node-1');
  });

  it('include parameters, which restart the resource and apply only on the matching nodes', () => {
    const own = `parameters-on: { node = node-1 and from ${later()}: { variant: 2, key: { secret: later } } }`;
    const cluster = Scene.started({
      document: document().replace(
        '"ocf:heartbeat:IPaddr2",',
        `"ocf:heartbeat:IPaddr2", parameters: { variant: 1 }, ${own},`,
      ),
    });
    const ways = () => cluster.cluster.hosts.flatMap(({ agents }) => agents?.waysOf('address') ?? []);
    expect(ways()).toEqual(['ocf:heartbeat:IPaddr2 {"variant":"1"}']);
    cluster.runFor(LATER_MS);
    cluster.settle();
    expect(ways()).toEqual(['ocf:heartbeat:IPaddr2 {"variant":"2"}']);
    const started = findInstance(cluster.core('node-1').state, 'address', 'node-1')?.startedWith;
    expect(started?.secrets).toEqual({ key: 'later' });
    cluster.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: false });
    cluster.settle();
    expect(ways()).toEqual(['ocf:heartbeat:IPaddr2 {"variant":"1"}']);
  });
});

describe('a service whose clients cannot reach it', () => {
  const withAddress = (text: string): string =>
    text.replace('"ocf:heartbeat:IPaddr2",', '"ocf:heartbeat:IPaddr2", parameters: { ip: 192.0.2.7 },');
  const ADDRESS = withAddress(document());
  const stops = ({ log }: Scene): readonly string[] => log.filter((line) => line.startsWith('stop'));
  const BROKEN = 'enp2s0, on which clients reach 192.0.2.7, has no carrier';

  it('moves to a reachable node, but not during a brief loss of carrier', () => {
    const cluster = Scene.started({ document: ADDRESS });
    cluster.impair('node-1', BROKEN);
    cluster.runFor(2000);
    cluster.impair('node-1', null);
    cluster.runFor(20_000);
    cluster.expectService('node-1');
    cluster.impair('node-1', BROKEN);
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 30_000, 'the service on node-2');
    expect(cluster.fenced).toEqual([]);
    cluster.impair('node-1', null);
    cluster.runFor(20_000);
    cluster.expectService('node-2');
    expect(cluster.alerts).toEqual([
      expect.stringContaining(
        'running again on node-2. Estimated downtime: about 3.2 s. Cause: node-1 has a network failure',
      ),
    ]);
    expect(cluster.causeOfMove('web')).toBe('network-failed');
  });

  it('has no failover target while clients cannot reach the other node', () => {
    const cluster = Scene.started({ document: ADDRESS });
    cluster.impair('node-2', BROKEN);
    cluster.runFor(20_000);
    expect(cluster.core('node-1').status().takeoverGaps).toEqual([
      { node: 'node-1', resources: ['service'], why: 'clients cannot reach node-2', uncertain: false },
    ]);
    cluster.impair('node-2', null);
    cluster.runFor(20_000);
    expect(cluster.core('node-1').status().takeoverGaps).toEqual([]);
  });

  it('stays in place if clients cannot reach any node', () => {
    const cluster = Scene.started({ document: ADDRESS });
    for (const node of ['node-1', 'node-2']) cluster.impair(node, BROKEN);
    cluster.runFor(30_000);
    cluster.expectService('node-1');
    expect(cluster.alerts).toEqual([
      `service is down. Clients cannot reach node-1: ${BROKEN}. Repair the network of node-1.`,
    ]);
    expect(stops(cluster)).toEqual([]);
  });

  it('stays in place if all nodes lose their clients, and its own node is the last to notice the recovery', () => {
    const cluster = Scene.started({ document: ADDRESS });
    for (const node of ['node-1', 'node-2']) cluster.impair(node, BROKEN);
    cluster.runFor(7000);
    cluster.impair('node-2', null);
    cluster.runFor(1200);
    cluster.impair('node-1', null);
    cluster.runFor(10_000);
    expect(stops(cluster)).toEqual([]);
  });

  /** Cuts node-1 off from its peer, its clients and the fence devices for 7 s, and reconnects it to the peer. */
  function interrupted(hasWitness: boolean): Scene {
    let isCut = false;
    const witness = hasWitness ? { ...WITNESS, isDisarmed: true } : null;
    const cluster = Scene.started({ document: withAddress(document('', 2, { witness })), deviceWorks: () => !isCut });
    cluster.runFor(5000);
    isCut = true;
    cluster.cut('node-1');
    cluster.impair('node-1', BROKEN);
    cluster.runFor(7000);
    cluster.heal();
    return cluster;
  }

  it.each([false, true])('stays in place after a total interruption has ended (disarmed witness: %s)', (hasWitness) => {
    const cluster = interrupted(hasWitness);
    cluster.runFor(1200);
    cluster.impair('node-1', null);
    cluster.runFor(10_000);
    expect(stops(cluster)).toEqual([]);
  });

  it('moves if only the heartbeat links return after a total interruption', () => {
    const cluster = interrupted(false);
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 30_000, 'the service on node-2');
  });

  it('stays in place if its node recovers while the members compare their states', () => {
    const cluster = Scene.started({ document: ADDRESS });
    cluster.impair('node-1', BROKEN);
    cluster.runFor(100);
    cluster.restartManager('node-2');
    cluster.awaitRound('node-1', 'node-2');
    cluster.impair('node-1', null);
    cluster.runFor(10_000);
    expect(stops(cluster)).toEqual([]);
    expect(cluster.warnings('node-2')).not.toContain('NYX_CLUSTER_NETWORK_BROKEN');
  });
});

describe('a monitor for the stopped role', () => {
  it('detects a manually started second instance, so that only one keeps running', () => {
    const cluster = Scene.started({
      document: document().replace(
        'disk: { agent: "ocf:heartbeat:Filesystem", operations: { monitor: { interval: 10s } } }',
        'disk: { agent: "ocf:heartbeat:Filesystem", operations: { monitor: [{ interval: 10s }, { interval: 20s, role: Stopped }] } }',
      ),
      isUnjudged: true,
    });
    cluster.runFor(60_000);
    cluster.expectService('node-1');
    const operation = cluster
      .core('node-1')
      .state.instances.find(({ resource, history }) => resource === 'disk' && history.length > 0);
    expect(operation).toBeDefined();
    cluster.host('node-2').agents?.startByHand('disk');
    cluster.runUntil(() => cluster.log.includes('stop disk node-2'), 60_000, 'a stop of the second one');
    cluster.settle();
    const places = cluster.cluster.hosts.filter(({ agents }) => agents?.active.has('disk'));
    expect(places).toHaveLength(1);
  });
});

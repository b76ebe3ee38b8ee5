/** Tests a node that announces its restart in advance. */
import { describe, expect, it } from 'vitest';
import { DATA } from '../../src/managed/world/documents.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

describe('an announced restart', () => {
  const announced = (withinMs = 10_000): Scene => {
    const cluster = Scene.started();
    cluster.ask('node-1', { type: 'announce-restart', withinMs });
    cluster.settle();
    return cluster;
  };

  it('moves no resource and fences no node', () => {
    const cluster = announced();
    const before = cluster.log.length;
    cluster.restartRing('node-1', 5000);
    cluster.runUntil(() => cluster.core('node-2').status().fencing.pending.length > 0, 3000, 'delayed fencing');
    expect(cluster.core('node-2').status().fencing.pending[0]?.reason).toContain('announced a restart');
    cluster.runUntil(() => cluster.core('node-2').status().nodes[0]?.state === 'online', 20_000, 'node-1 back');
    cluster.settle();
    cluster.expectService('node-1');
    expect(cluster.log.slice(before)).toEqual([]);
  });

  it('is treated as a node failure if the node does not return in time', () => {
    const cluster = announced(4000);
    cluster.kill('node-1');
    const died = cluster.nowMs;
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 20_000, 'the service on node-2');
    expect(cluster.log).toContain('fenced node-1 by node-2');
    expect(cluster.nowMs - died).toBeGreaterThanOrEqual(3000);
  });

  it('does not apply to the next incarnation of the node', () => {
    const cluster = announced(600_000);
    cluster.restartRing('node-1', 1000);
    cluster.runUntil(() => cluster.core('node-2').status().nodes[0]?.state === 'lost', 3000, 'node-1 lost');
    cluster.runUntil(() => cluster.core('node-2').status().nodes[0]?.state === 'online', 20_000, 'node-1 back');
    cluster.settle();
    cluster.kill('node-1');
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 20_000, 'the service on node-2');
  });

  it('does not delay fencing that an operator requests', () => {
    const cluster = announced(600_000);
    cluster.kill('node-1');
    cluster.runUntil(() => cluster.core('node-2').status().fencing.pending.length > 0, 3000, 'delayed fencing');
    cluster.ask('node-2', { type: 'fence', node: 'node-1', confirm: 'node-1' });
    cluster.runUntil(() => cluster.placeOf('web') === 'node-2', 20_000, 'the service on node-2');
  });

  it('is refused while another node is restarting, and accepted once that node is back', () => {
    const cluster = announced();
    const askAgain = (): string | undefined =>
      cluster.ask('node-2', { type: 'announce-restart', withinMs: 5000 }).refusal?.code;
    expect(askAgain()).toBe('NYX_CLUSTER_OTHER_RESTARTS');
    cluster.restartRing('node-1', 1000);
    cluster.runUntil(() => cluster.core('node-2').status().nodes[0]?.state === 'lost', 3000, 'node-1 lost');
    expect(askAgain()).toBe('NYX_CLUSTER_OTHER_RESTARTS');
    cluster.runUntil(() => cluster.core('node-2').status().nodes[0]?.state === 'online', 20_000, 'node-1 back');
    cluster.settle();
    expect(askAgain()).toBeUndefined();
  });

  it('without fencing, gives a turn that lasts through the shutdown until the node can take over', () => {
    const cluster = Scene.started({ document: document('', 2, { fencing: 'unfenced', resources: [DATA] }) });
    const announce = (node: string) => cluster.ask(node, { type: 'announce-restart', withinMs: 5000 });
    expect(announce('node-1').acceptance?.mustShutDown).toBe(true);
    expect(announce('node-2').refusal?.code).toBe('NYX_CLUSTER_OTHER_RESTARTS');
    cluster.ask('node-1', { type: 'leave', stopServices: false });
    cluster.runUntil(() => cluster.core('node-2').status().nodes[0]?.state === 'left');
    cluster.kill('node-1');
    cluster.runFor(20_000);
    expect(announce('node-2').refusal?.code).toBe('NYX_CLUSTER_OTHER_RESTARTS');
    cluster.boot('node-1');
    cluster.runUntil(() => announce('node-2').acceptance !== undefined, 20_000, 'the turn of node-2');
    expect(cluster.host('node-1').agents?.active).toContain(DATA);
  });

  it.each([
    ['node-1', 'node-2'],
    ['node-2', 'node-1'],
  ])('of %s keeps %s from shutting down until the restart is over', (restarted, other) => {
    const cluster = Scene.started();
    const leave = () => cluster.ask(other, { type: 'leave', stopServices: false }).refusal?.code;
    cluster.ask(restarted, { type: 'announce-restart', withinMs: 10_000 });
    cluster.restartRing(restarted, 3000);
    cluster.runFor(1000);
    expect(leave()).toBe('NYX_CLUSTER_OTHER_RESTARTS');
    cluster.runUntil(() => leave() === undefined);
    cluster.runFor(30_000);
    cluster.expectService(restarted);
    expect(cluster.warnings(restarted)).not.toContain('NYX_CLUSTER_WAITING_FOR_PEERS');
  });

  it('is refused while another node is leaving', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { type: 'leave', stopServices: false });
    expect(cluster.ask('node-2', { type: 'announce-restart', withinMs: 5000 }).refusal?.message).toContain(
      'node-1 is leaving',
    );
  });
});

it.each([
  ['node-1', false],
  ['node-2', true],
])(
  'a restart of %s, one of the last two of three nodes, reports whether it interrupts the service',
  (node, interrupts) => {
    const cluster = Scene.started({ nodeCount: 3 });
    cluster.lose('node-3');
    const { acceptance } = cluster.ask(node, { type: 'announce-restart', withinMs: 15_000 });
    expect(acceptance?.interruptsServices).toBe(interrupts);
    cluster.restartRing(node, 3000);
    cluster.runFor(15_000);
    expect(cluster.log.includes('stop web node-1')).toBe(interrupts);
    cluster.expectService('node-1');
  },
);

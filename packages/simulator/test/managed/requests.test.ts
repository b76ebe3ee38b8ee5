/**
 * Tests operator commands: the durability of acknowledgments, the explanations for rejections, and graceful shutdown.
 */

import { listFailures, messageOf, operationsInFlight, renderPhrase, reportingOf } from '@nyx/crm/core';
import { listed } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { document, GROUP } from './documents.ts';
import { codedProblems, Scene } from './scene.ts';

describe('commands', () => {
  it('standby moves the service away, and unstandby does not move it back', () => {
    const cluster = Scene.started();
    const { acceptance } = cluster.ask('node-2', { type: 'standby', nodes: ['node-1'], stopServices: false });
    expect(acceptance?.version).toBe(2);
    cluster.settle();
    cluster.expectService('node-2');
    expect(
      cluster
        .core('node-2')
        .outcomeOf(acceptance?.seq ?? 0)
        .moved.map((move) => move.to),
    ).toEqual(['node-2', 'node-2', 'node-2']);
    cluster.ask('node-1', { type: 'unstandby', nodes: 'all' });
    cluster.settle();
    cluster.expectService('node-2');
  });

  it('standby that would stop the service is refused', () => {
    const cluster = Scene.started();
    const { refusal } = cluster.ask('node-1', { type: 'standby', nodes: 'all', stopServices: false });
    expect(refusal?.code).toBe('NYX_CLUSTER_SERVICE_STOPS');
  });

  it('shutting down the last node that can run the service is refused unless stopping it is allowed', () => {
    const cluster = Scene.started();
    expect(cluster.ask('node-2', { type: 'standby', nodes: ['node-2'], stopServices: false }).refusal).toBeUndefined();
    cluster.settle();
    const { refusal } = cluster.ask('node-1', { type: 'leave', stopServices: false });
    expect(refusal).toMatchObject({
      code: 'NYX_CLUSTER_SERVICE_STOPS',
      message: `${listed(GROUP)} would have no node to run on without node-1`,
    });
    cluster.expectService('node-1');
    cluster.ask('node-1', { type: 'leave', stopServices: true });
    cluster.runUntil(() => cluster.host('node-1').hasLeft, 30_000, 'node-1 gone');
    expect(cluster.fenced).toEqual([]);
  });

  it.each([
    ['standby', 'standby'],
    ['standby', 'leave'],
    ['leave', 'standby'],
    ['leave', 'leave'],
  ] as const)('of a simultaneous %s and %s on the two nodes, one is refused', (...types) => {
    const cluster = Scene.started();
    const requests = types.map((type, index) => {
      const node = `node-${index + 1}`;
      return cluster.submit(node, { ...(type === 'leave' ? { type } : { type, nodes: [node] }), stopServices: false });
    });
    cluster.runFor(10_000);
    const refusals = requests.flatMap(({ answer }) => (answer && 'refusal' in answer ? [answer.refusal.code] : []));
    expect(refusals).toEqual(['NYX_CLUSTER_SERVICE_STOPS']);
    expect(cluster.placeOf('web')).not.toBeNull();
  });

  it.each([
    [null, 'cannot move service: no other node can run it'],
    ['node-2', 'cannot move service to node-2'],
  ])('a move to %s is refused if no other node may run the service, which keeps running', (node, message) => {
    const cluster = Scene.started({
      document: document('constraints:\n  - { locate: service, avoid: node-2, score: must }\n'),
    });
    const before = cluster.log.length;
    expect(cluster.ask('node-1', { type: 'move', resource: 'service', node }).refusal?.message).toBe(message);
    cluster.settle();
    expect(cluster.log.slice(before)).toEqual([]);
  });

  it.each([null, 'node-2'])(
    'a move to %s is refused only if a location preference would undo it immediately',
    (node) => {
      const moveWith = (stickiness: number) => {
        const more = `constraints:\n  - { locate: service, prefer: node-1 }\ndefaults: { stickiness: ${stickiness} }\n`;
        return Scene.started({ document: document(more) }).ask('node-1', { type: 'move', resource: 'service', node });
      };
      expect(moveWith(1).refusal?.message).toContain(
        'service would not stay on node-2: its preference for node-1 outweighs',
      );
      expect(moveWith(100).refusal).toBeUndefined();
    },
  );

  it('shutting down an idle node is refused if its vote is needed for quorum', () => {
    const cluster = Scene.started({ nodeCount: 3 });
    const leave = { type: 'leave', stopServices: false } as const;
    expect(cluster.ask('node-3', leave).refusal).toBeUndefined();
    cluster.runUntil(() => cluster.host('node-3').hasLeft);
    cluster.runFor(5000);
    expect(cluster.ask('node-2', leave).refusal?.message).toContain(
      'would have no node to run on without the vote of node-2',
    );
  });

  it('of two simultaneous shutdowns that together would lose quorum, one is refused', () => {
    const cluster = Scene.started({ nodeCount: 3 });
    const requests = ['node-2', 'node-3'].map((node) => cluster.submit(node, { type: 'leave', stopServices: false }));
    cluster.runFor(10_000);
    const refusals = requests.flatMap(({ answer }) => (answer && 'refusal' in answer ? [answer.refusal.message] : []));
    expect(refusals).toEqual([expect.stringContaining('would have no node to run on without the vote of')]);
    expect(cluster.placeOf('web')).not.toBeNull();
  });

  it('a move to any node stops nothing more once the only other node is fenced', () => {
    const cluster = Scene.started({ agent: ({ kind }) => (kind === 'stop' ? { durationMs: 20_000 } : null) });
    cluster.ask('node-1', { type: 'move', resource: 'service', node: null });
    cluster.runUntil(() => cluster.log.includes('stop web node-1'));
    cluster.lose('node-2');
    cluster.expectService('node-1');
    expect(cluster.log.filter((line) => line.startsWith('stop'))).toEqual(['stop web node-1']);
  });

  it('a completed move leaves no constraint behind', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    cluster.settle();
    cluster.expectService('node-2');
    expect(cluster.core('node-1').state.transition.moves).toEqual([]);
  });

  it('an unmanaged resource cannot be moved, and standby reports that it stays', () => {
    const cluster = Scene.started();
    const text = document('defaults: { is-managed: false }\n');
    cluster.ask('node-1', { type: 'configure', document: text, origin: 'new.yaml' });
    cluster.settle();
    const { refusal } = cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    expect(refusal).toMatchObject({
      code: 'NYX_CLUSTER_MOVE_REFUSED',
      message: expect.stringContaining('unmanaged'),
    });
    const { acceptance } = cluster.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: false });
    expect(acceptance?.summary).toBe(`node-1 is now in standby; ${listed(GROUP)} are unmanaged and stay there`);
  });

  it('a cleanup of a stopped resource does not report it as moved', () => {
    let isBroken = false;
    const cluster = Scene.started({
      agent: ({ operation, resource }) =>
        isBroken && operation === 'start' && resource === 'web' ? { exitCode: 1, takesEffect: false } : null,
    });
    isBroken = true;
    cluster.crash('web');
    cluster.runUntil(() => cluster.core('node-1').state.blocked.length > 0, 60_000, 'no node left for it');
    const { acceptance } = cluster.ask('node-1', { type: 'cleanup', resource: 'web', node: null });
    cluster.settle();
    const { moved, blocked } = cluster.core('node-1').outcomeOf(acceptance?.seq ?? 0);
    expect(moved.filter(({ to }) => to === null)).toEqual([]);
    expect(blocked.map(({ resource }) => resource)).toEqual(['web']);
  });
});

describe('an acknowledged request', () => {
  const failedOnce = (): Scene => {
    const cluster = Scene.started();
    cluster.crash('web');
    cluster.runUntil(() => listFailures(cluster.core('node-1').state).length > 0, 30_000, 'a counted failure');
    cluster.settle();
    cluster.runFor(2000);
    return cluster;
  };

  it('is on the disk of every current member', () => {
    const cluster = failedOnce();
    expect(cluster.onDisk('node-2')?.instances.flatMap(({ failures }) => failures)).toHaveLength(1);
    for (const command of [
      { type: 'cleanup', resource: 'web', node: null },
      { type: 'move', resource: 'service', node: 'node-2' },
      { type: 'fence', node: 'node-2', confirm: 'node-2' },
    ] as const) {
      const { acceptance } = cluster.ask('node-1', command);
      for (const name of ['node-1', 'node-2']) {
        const state = cluster.onDisk(name);
        expect(state && reportingOf(state).lastSeq, `${command.type} on ${name}`).toBeGreaterThanOrEqual(
          acceptance?.seq ?? Infinity,
        );
        expect(state && reportingOf(state).journal.some((entry) => entry.seq === acceptance?.seq)).toBe(true);
        expect(state && listFailures(state)).toEqual([]);
      }
    }
  });

  it('is executed even if a disk is full, because it may be the response to that problem', () => {
    const cluster = failedOnce();
    cluster.host('node-2').disk.condition = 'full';
    expect(cluster.ask('node-1', { type: 'cleanup', resource: null, node: null }).acceptance).toBeDefined();
    expect(cluster.ask('node-1', { type: 'fence', node: 'node-2', confirm: 'node-2' }).acceptance).toBeDefined();
    cluster.runUntil(() => !cluster.host('node-2').isPowered, 10_000, 'node-2 without power');
  });

  it('causes a warning on every member about a full disk until the disk is repaired', () => {
    const cluster = failedOnce();
    const warned = (name: string) => codedProblems(cluster.core(name).status()).map(({ message }) => message);
    cluster.host('node-2').disk.condition = 'full';
    cluster.ask('node-1', { type: 'cleanup', resource: null, node: null });
    cluster.settle();
    cluster.runFor(2000);
    for (const name of ['node-1', 'node-2'])
      expect(warned(name)).toEqual([expect.stringMatching(/^node-2 is unfit.*cannot write.*ENOSPC/)]);
    cluster.restartManager('node-2');
    cluster.runFor(5000);
    expect(warned('node-1')).toHaveLength(1);
    cluster.host('node-2').disk.condition = 'well';
    cluster.ask('node-1', { type: 'cleanup', resource: null, node: null });
    cluster.runFor(5000);
    for (const name of ['node-1', 'node-2']) expect(warned(name)).toEqual([]);
    const { revision } = cluster.core('node-1').state;
    cluster.runFor(10_000);
    expect(cluster.core('node-1').state.revision - revision).toBeLessThan(50);
  });

  it('stops waiting for the disk of a member once that member is gone', () => {
    const cluster = Scene.started();
    cluster.host('node-2').disk.hungUntilMs = Number.POSITIVE_INFINITY;
    const request = cluster.submit('node-1', { type: 'cleanup', resource: null, node: null });
    cluster.runFor(5000);
    expect(request.answer).toBeNull();
    cluster.kill('node-2');
    cluster.runUntil(() => request.answer !== null, 10_000, 'an answer');
    expect(request.answer).toHaveProperty('acceptance');
  });
});

describe('a graceful shutdown during a start operation', () => {
  const HOURS_MS = 7_200_000;
  const hanging = (resource: string): Scene => {
    const cluster = new Scene({
      agent: ({ kind, resource: started }, node) =>
        kind === 'start' && started === resource && node === 'node-1' ? { durationMs: HOURS_MS } : null,
    });
    cluster.boot('node-1');
    cluster.boot('node-2');
    const isStarting = () =>
      operationsInFlight(cluster.core('node-1').state).some((entry) => entry.resource === resource);
    cluster.runUntil(() => cluster.placeOf('disk') === 'node-1' && isStarting(), 30_000, `a start of ${resource}`);
    return cluster;
  };

  it('cancels a hung start, stops the resource, and records no failure', () => {
    for (const resource of ['address', 'web']) {
      const cluster = hanging(resource);
      cluster.ask('node-1', { type: 'leave', stopServices: true });
      cluster.runUntil(() => cluster.host('node-1').hasLeft, 30_000, 'node-1 gone');
      cluster.settle();
      cluster.expectService('node-2');
      expect(cluster.log).toContain(`stop ${resource} node-1`);
      expect(cluster.fenced).toEqual([]);
      const { state } = cluster.core('node-2');
      expect(listFailures(state)).toEqual([]);
      expect(state.nodes[0]?.condition).toBe('left');
      expect(reportingOf(state).journal.filter((entry) => entry.kind === 'failure')).toEqual([]);
    }
  });

  it('does not cancel a start that finishes within the grace period', () => {
    const cluster = Scene.started({ agent: ({ kind }) => (kind === 'start' ? { durationMs: 3000 } : null) });
    cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    const isStarting = () => operationsInFlight(cluster.core('node-2').state).some((entry) => entry.kind === 'start');
    cluster.runUntil(isStarting, 30_000, 'a start on node-2');
    cluster.ask('node-2', { type: 'leave', stopServices: true });
    cluster.runUntil(() => cluster.host('node-2').hasLeft, 30_000, 'node-2 gone');
    expect(
      reportingOf(cluster.core('node-1').state)
        .journal.map(messageOf)
        .filter((message) => /cancell?ed/.test(message)),
    ).toEqual([]);
    cluster.settle();
    cluster.expectService('node-1');
  });
});

describe('explanations for blocked resources', () => {
  it('name the nodes in standby, and the group member that blocks the others', () => {
    const cluster = Scene.started();
    cluster.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false });
    const { refusal } = cluster.ask('node-1', { type: 'move', resource: 'service', node: 'node-2' });
    expect(refusal?.message).toBe('cannot move service: node-2 is in standby');
    expect(refusal?.remedy).toContain('nyxctl unstandby node-2');
    cluster.ask('node-1', { type: 'standby', nodes: 'all', stopServices: true });
    cluster.settle();
    expect(cluster.core('node-1').state.blocked).toEqual([
      { resource: 'disk', why: 'node-1 and node-2 are in standby' },
      { resource: 'address', why: 'the resource must run with disk, which runs nowhere' },
      { resource: 'web', why: 'the resource must run with address, which runs nowhere' },
    ]);
  });

  it('name the node that left while the service was still running on it', () => {
    const cluster = Scene.started();
    const configure = (text: string) =>
      cluster.ask('node-2', { type: 'configure', document: text, origin: 'new.yaml' });
    configure(document('defaults: { is-managed: false }\n'));
    cluster.settle();
    cluster.ask('node-1', { type: 'leave', stopServices: true });
    cluster.runUntil(() => cluster.host('node-1').hasLeft, 10_000, 'node-1 gone');
    configure(document());
    cluster.runUntil(() => cluster.core('node-2').state.settled, 10_000, 'a settled cluster');
    const { state } = cluster.core('node-2');
    expect(state.blocked).toHaveLength(GROUP.length);
    for (const { why } of state.blocked)
      expect(renderPhrase(why)).toMatch(/^it may be running on node-1, .* is powered off$/);
  });

  it('name a failure that keeps a resource off a node', () => {
    const cluster = Scene.started({
      agent: (operation) =>
        operation.operation === 'start' && operation.resource === 'disk' ? { exitCode: 1, takesEffect: false } : null,
    });
    const [disk] = cluster.core('node-1').state.blocked;
    expect(disk?.why).toMatch(/^disk failed on node-1 \(start: .*; disk failed on node-2 \(start: /);
  });
});

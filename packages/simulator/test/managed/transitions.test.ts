/** Tests how a transition continues after each result, a failure, the loss of the DC or an operator's command. */

import type { ClusterCommand } from '@nyx/crm/core';
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const [first = '', second = '', last = ''] = GROUP;

describe('the next action of a plan', () => {
  it('is logged with its node and the plan that caused it', () => {
    const cluster = Scene.started();
    cluster.lose('node-1');
    const { journal } = reportingOf(cluster.core('node-2').state);
    const plan = journal.findLast(({ kind }) => kind === 'transition-started');
    const begun = journal.filter(({ kind, cause, data }) => {
      return kind === 'operation-started' && cause === plan?.seq && data.operation === 'start';
    });
    expect(begun.map(({ resource, node }) => `${resource} ${node}`)).toEqual(GROUP.map((id) => `${id} node-2`));
  });

  it('does not start after a failure', () => {
    const cluster = Scene.started({
      agent: ({ operation, resource }, node) =>
        node === 'node-2' && operation === 'start' && resource === second ? { exitCode: 1, takesEffect: false } : null,
    });
    cluster.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: false });
    cluster.settle();
    expect(cluster.log).toContain(`start ${second} node-2`);
    expect(cluster.log).not.toContain(`start ${last} node-2`);
  });

  it('is run by the new DC if the DC dies in the middle of the plan', () => {
    const cluster = Scene.started({ nodeCount: 3 });
    const dc = cluster.core('node-1').state.dc ?? '';
    const place = cluster.placeOf(last) ?? '';
    const target = cluster.cluster.hosts.find(({ name }) => name !== dc && name !== place)?.name ?? '';
    cluster.ask(target, { type: 'move', resource: 'service', node: target });
    cluster.runUntil(() => cluster.log.includes(`start ${first} ${target}`));
    cluster.kill(dc);
    cluster.settle();
    cluster.expectService(target);
  });
});

describe('an operator command during a plan', () => {
  const commands: readonly (readonly [string, ClusterCommand])[] = [
    ['a stop', { type: 'stop', resource: last }],
    ['standby', { type: 'standby', nodes: ['node-2'], stopServices: true }],
    ['maintenance mode', { type: 'maintenance', begins: true, nodes: [], resources: [] }],
  ];
  /**
   * Start durations for the preceding group member, chosen so that the start ends just before, at or just after the
   * operator's command.
   */
  const momentsMs = Array.from({ length: 8 }, (_, index) => 28 + 2 * index);

  it.each(commands)('%s prevents further starts from the moment it is accepted', (_, command) => {
    for (const durationMs of momentsMs) {
      const cluster = Scene.started({
        agent: ({ operation, resource }, node) =>
          node === 'node-2' && operation === 'start' && resource === second ? { durationMs } : null,
      });
      cluster.kill('node-1');
      cluster.runUntil(() => cluster.log.includes(`start ${second} node-2`));
      cluster.runFor(20);
      cluster.submit('node-2', command);
      cluster.runFor(1000);
      const { journal } = reportingOf(cluster.core('node-2').state);
      const accepted = journal.findLast(({ kind }) => kind === 'command' || kind === 'configuration');
      const after = journal.filter(
        ({ kind, seq, resource, data }) =>
          kind === 'operation-started' && resource === last && data.operation === 'start' && seq > (accepted?.seq ?? 0),
      );
      expect(accepted, cluster.trace()).toBeDefined();
      expect(after, `${durationMs} ms\n${cluster.trace()}`).toEqual([]);
    }
  });
});

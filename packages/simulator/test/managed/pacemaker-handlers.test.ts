/** Tests a cluster in which a DRBD handler that needs Pacemaker has come back (decision 0129). */
import { expect, it } from 'vitest';
import { ReferenceCluster } from '../../src/managed/matrix/reference-cluster.ts';
import type { ManagedHost } from '../../src/managed/world/managed-host.ts';

const code = 'NYX_CLUSTER_HANDLER_NEEDS_PACEMAKER';

function report({ manager }: ManagedHost, volumes: readonly string[]): void {
  manager?.take({
    type: 'pacemaker-handlers',
    handlers: volumes.map((volume) => ({ volume, path: '/etc/drbd.conf' })),
  });
}

it('promises no takeover by a node with such a handler, but keeps that node fit', () => {
  const run = new ReferenceCluster('bmc', 'node-1');
  const { active, idle } = run;
  const statusAfter = (durationMs: number) => {
    run.runFor(durationMs);
    return active.manager?.core.status();
  };
  expect(statusAfter(5000)?.verdict.takeover).toContain(`${idle.name} takes over`);
  report(idle, ['data']);
  // The first status precedes the DC's next check of the takeover.
  for (const durationMs of [200, 5000]) {
    expect(statusAfter(durationMs)).toMatchObject({
      verdict: { state: 'no-redundancy', takeover: null, problems: [{ code, nodes: [idle.name] }] },
      nodes: [{ unfit: false }, { unfit: false }],
    });
  }
  expect(statusAfter(0)?.takeoverGaps).toMatchObject([{ node: active.name, why: expect.stringContaining('handler') }]);

  report(idle, []);
  report(active, ['data']);
  expect(statusAfter(5000)?.verdict).toMatchObject({
    takeover: expect.stringContaining(`${idle.name} takes over`),
    problems: [{ code, nodes: [active.name] }],
  });
});

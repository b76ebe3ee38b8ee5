/** A monitor that requests a page restarts an nginx whose processes exist but do not run. */
import { describe, expect, it } from 'vitest';
import { PAGE_RESOURCE } from '../../../tools/lab/cluster-session.ts';
import { DEADLINE_MS, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

describe.skipIf(!canMakeNodes)('a web server that hangs', () => {
  const cluster = useCluster({ isWatched: false, probes: true });

  it.each([
    [{ kind: 'built-in' }, 'true'],
    [{ kind: 'script', cause: 'built-in' }, 'false'],
  ])('is restarted on its node without fencing by the implementation %j', async (implementation, isBuiltIn) => {
    const session = cluster();
    const active = await session.activeNode();
    await outputOf(session, active, 'nyxctl', 'resource', 'set', PAGE_RESOURCE, `built-in=${isBuiltIn}`);
    await session.untilStatus('the running monitor to use that implementation', DEADLINE_MS, ({ resources }) =>
      resources.some((each) => each.id === PAGE_RESOURCE && each.implementation?.kind === implementation.kind),
    );
    const before = await session.untilServing();
    const failures = before.resources.find(({ id }) => id === PAGE_RESOURCE)?.failCounts[active] ?? 0;
    await outputOf(session, active, 'pkill', '-STOP', '-x', 'nginx');
    const { resources } = await session.untilStatus('nginx to be restarted', 2 * DEADLINE_MS, (status) => {
      const page = status.resources.find(({ id }) => id === PAGE_RESOURCE);
      return status.settled && page?.state === 'started' && page.failCounts[active] === failures + 1;
    });
    expect(resources.find(({ id }) => id === PAGE_RESOURCE)).toMatchObject({ node: active, implementation });
    expect(await outputOf(session, 'client', 'curl', '-fsS', 'http://192.168.2.235/')).toContain(active);
    expect(await outputOf(session, active, 'ps', '-o', 'state=', '-C', 'nginx')).not.toContain('T');
    const kinds = (await session.eventsAfter(before.lastEvent)).map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind.startsWith('fencing'))).toEqual([]);
  });
});

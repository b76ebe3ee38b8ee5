import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { OperationResult } from '../src/index.ts';
import { AgentFixture } from './agent-fixture.ts';

let fixture: AgentFixture;
beforeEach(() => {
  fixture = new AgentFixture();
});
afterEach(() => fixture.close());

/** Returns an LSB init script whose service counts as running while the file `marker` exists. */
const script = (marker: string): string => `case $1 in
  start) touch ${marker}; echo "$SYSTEMCTL_SKIP_REDIRECT" > ${marker}.direct;;
  stop) rm -f ${marker};;
  status) [ -e ${marker} ] || exit 3;;
  *) echo "Usage: $0 {start|stop|status}"; exit 2;;
esac`;

test('starts, monitors and stops an init script', async () => {
  fixture.initScript('web', script(fixture.path('runs')));
  const { executor } = fixture.agents();
  const run = (action: string): Promise<OperationResult> =>
    executor.execute({ ...fixture.request('web', action), agent: 'lsb:web' });
  expect(await run('monitor')).toMatchObject({ status: 'done', exitCode: 7 });
  expect(await run('start')).toMatchObject({ status: 'done', exitCode: 0 });
  expect(await run('monitor')).toMatchObject({ status: 'done', exitCode: 0 });
  expect(await run('stop')).toMatchObject({ status: 'done', exitCode: 0 });
  expect(await run('monitor')).toMatchObject({ status: 'done', exitCode: 7 });
  expect(await run('promote')).toMatchObject({ exitCode: 3, exitReason: 'lsb:web has no action promote' });
  // Without this variable, Debian's scripts redirect to systemd, which could stop the service without the cluster
  // knowing.
  expect(fixture.read('runs.direct')).toBe('true\n');
});

test.each([
  ['succeeds once a slow daemon is gone', 'rm RUNS', 60_000, { exitCode: 0 }],
  ['fails if the daemon stays', ':', 1500, { exitCode: 1 }],
])('a stop %s', async (_, afterStatus, timeoutMs, result) => {
  const runs = fixture.path('runs');
  writeFileSync(runs, '');
  fixture.initScript('web', `[ $1 != stop ] || exit 0; [ -e RUNS ] || exit 3; ${afterStatus}`.replaceAll('RUNS', runs));
  const stop = { ...fixture.request('web', 'stop'), agent: 'lsb:web', timeoutMs };
  expect(await fixture.agents().executor.execute(stop)).toMatchObject(result);
  expect(existsSync(runs)).toBe(result.exitCode !== 0);
});

test('the service class uses the init script if there is no unit', async () => {
  fixture.initScript('nyx-test-only', script(fixture.path('runs')));
  const { executor } = fixture.agents();
  const started = await executor.execute({ ...fixture.request('x', 'start'), agent: 'service:nyx-test-only' });
  expect(started).toMatchObject({ status: 'done', exitCode: 0 });
  expect(fixture.read('runs.direct')).toBe('true\n');
});

test('lists an init script without parameters, and gives a disable command if it starts at boot', async () => {
  fixture.initScript('web', script(fixture.path('runs')));
  const { catalogue } = fixture.agents();
  expect(await catalogue.listResourceAgents()).toContain('lsb:web');
  expect(await catalogue.metadata('lsb:web')).toMatchObject({ parameters: [], disableCommand: null });
  mkdirSync(fixture.path('rc3.d'));
  symlinkSync('../init.d/web', fixture.path('rc3.d/S20web'));
  expect(await catalogue.metadata('lsb:web')).toMatchObject({ disableCommand: expect.stringContaining('disable') });
  expect(await catalogue.metadata('lsb:webb')).toMatchObject({
    remedy: expect.stringContaining('Did you mean lsb:web?'),
  });
});

import { existsSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Agents } from '../src/index.ts';
import { AgentFixture } from './agent-fixture.ts';

const LIBRARY = '/usr/lib/ocf/lib/heartbeat';
const DEADLINE = { timeout: 30_000 };
let fixture: AgentFixture;
let agents: Agents;
let lines: string[];
beforeEach(() => {
  fixture = new AgentFixture();
  lines = [];
  agents = fixture.agents({ onAgentLog: ({ level, message }) => lines.push(`${level} ${message}`) });
});
afterEach(() => fixture.close());

test.skipIf(!existsSync(`${LIBRARY}/OCF_Functions.pm`)).each([
  [
    'shell',
    `#!/bin/sh\nOCF_ROOT=/usr/lib/ocf\n. ${LIBRARY}/ocf-shellfuncs\nocf_log warn 'ERROR: quoted'; ocf_log err behind`,
  ],
  [
    'Python',
    `#!/usr/bin/python3 -B\nimport sys; sys.path.append('${LIBRARY}'); import ocf\nocf.logger.warning('ERROR: quoted'); ocf.logger.error('behind')`,
  ],
  [
    'Perl',
    `#!/usr/bin/perl -I${LIBRARY}\nuse OCF_Functions; ocf_log('debug', 'hidden'); ocf_log('warn', 'ERROR: quoted'); ocf_log('err', 'behind')`,
  ],
])('logs the messages of a successful %s monitor with their levels', async (_language, script) => {
  writeFileSync(fixture.ocfAgent('Replica', ''), `${script}\n`);
  agents.executor.scheduleRecurring(fixture.request('Replica', 'monitor', { intervalMs: 60_000 }));
  await expect.poll(() => lines, DEADLINE).toEqual(['warn ERROR: quoted', 'error behind']);
});

test('logs while the agent still runs, without secrets and control characters', async () => {
  fixture.ocfAgent(
    'Leaky',
    `printf open; /bin/echo sesame; printf 'open\\033[0msesame\\r<0>x\\n'; echo "$OCF_RESKEY_key"; exec tail -f /dev/null`,
  );
  const parameters = { password: 'opensesame', key: 'first\nsecond' };
  void agents.executor.execute(fixture.request('Leaky', 'stop', { parameters, secretParameters: ['key'] }));
  await expect
    .poll(() => lines, DEADLINE)
    .toEqual(['info ********', 'info ********\ufffd<0>x', 'info ********', 'info ********']);
});

test.skipIf(!existsSync('/usr/lib/ocf/resource.d/heartbeat/Filesystem'))(
  'logs all that a failed program of a built-in agent has printed',
  async () => {
    const real = fixture.agents({ ocfRoots: ['/usr/lib/ocf'], onAgentLog: ({ message }) => lines.push(message) });
    const parameters = { device: fixture.path('none'), directory: fixture.path('to'), fstype: 'none', options: 'bind' };
    const request = fixture.request('Filesystem', 'start', { agent: 'ocf:heartbeat:Filesystem', parameters });
    const { exitReason } = await real.executor.execute(request);
    expect(exitReason).toContain('mount: ');
    expect(lines).toContainEqual(expect.stringMatching(/^dmesg\(1\) may have more information/));
  },
);

test('omits every line of a private key', async () => {
  fixture.ocfAgent(
    'Keyed',
    `printf '%s\\n' '-----BEGIN EC PRIVATE KEY-----' abcd ef== '-----END EC PRIVATE KEY-----' done`,
  );
  await agents.executor.execute(fixture.request('Keyed', 'stop'));
  expect(lines).toEqual(['info (a private key was omitted)', 'info done', 'info ok']);
});

test('counts every line of a flood, and still logs errors and other operations', async () => {
  fixture.ocfAgent('Verbose', '[ "$1" = stop ] && exec printf stopping; seq 200000; echo "ERROR: full"');
  agents.executor.scheduleRecurring(fixture.request('Verbose', 'monitor', { intervalMs: 60_000 }));
  await expect.poll(() => lines.length, DEADLINE).toBe(32);
  await agents.executor.execute(fixture.request('Verbose', 'stop'));
  const summary = "warn the rate limit suppressed 199970 of the agent's lines";
  expect(lines.slice(29)).toEqual(['info 30', 'error full', summary, 'info stopping', 'info ok']);
});

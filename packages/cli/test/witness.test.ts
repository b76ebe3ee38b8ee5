/** Tests what the `witness` commands refuse and report. `witness-guide.test.ts` runs them on real nodes. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCredentials } from '../src/changes/witness-credentials.ts';
import { EXIT } from '../src/exit-code.ts';
import { type NyxctlFixture, nyxctlFixture } from './nyxctl-fixture.ts';

const DOCUMENT = `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.0.0.1] }
  beta: { id: 2, links: [10.0.0.2] }
witness: { backend: etcd, url: "https://10.0.0.9" }
watchdog: { self-fencing: true }
`;
const WITNESS = {
  backend: 'etcd' as const,
  url: 'https://10.0.0.9',
  reason: 'a reason',
  identity: 'c0ffee',
  arbiter: 'witness' as const,
  castingVote: null,
  generation: 1,
  recorded: [],
  nodes: [],
};

let fixture: NyxctlFixture;
beforeEach(async () => {
  fixture = nyxctlFixture();
  const at = '2026-01-01T12:00:00.000Z';
  fixture.service.documents = [{ version: 4, at, by: 'alice', reason: '', origin: 'nyx.yaml', document: DOCUMENT }];
  await fixture.startApi();
});
afterEach(() => fixture.remove());

it.each([
  ['add https://w --backend consul', 'Unknown backend'],
  ['add https://w --store-fingerprint 12', 'not a SHA-256 fingerprint'],
  ['add https://me:hunter2@w', 'contains credentials'],
  ['add https://w --request-timeout 5s --watchdog-timeout 4s', 'to 7s'],
  ['add https://w --secret absent', 'needs credentials'],
  ['remove', 'alpha and beta could not be fenced'],
])('refuses witness %s', async (words, message) => {
  const { code, stderr } = await fixture.ask('witness', ...words.split(' '));
  expect(stderr.replaceAll(/\s+/g, ' ')).toContain(message);
  expect(stderr).not.toContain('hunter2');
  expect(code).not.toBe(EXIT.done);
});

it.each([
  ['disarmed', '1min', EXIT.done],
  ['changing', '500ms', EXIT.timedOut],
  ['alone', '1min', EXIT.failed],
] as const)('disarm succeeds only once it is in effect: %s', async (state, timeout, code) => {
  fixture.service.show({ witness: { ...WITNESS, state } });
  expect(await fixture.ask('witness', 'disarm', '--timeout', timeout)).toMatchObject({ code });
});

it('fails with the reason if a watchdog cannot be armed', async () => {
  const watchdog = { armed: false, driver: null, timeoutMs: null, tested: false, error: 'the device is busy' };
  const nodes = [{ name: 'beta', problem: null, watchdog, takeoverMs: null }];
  fixture.service.show({ witness: { ...WITNESS, state: 'degraded', nodes } });
  const { code, stdout } = await fixture.ask('witness', 'arm');
  expect(stdout).toMatch(/beta +watchdog cannot be armed: the device is busy/);
  expect(code).toBe(EXIT.failed);
});

it.each([
  ['Software Watchdog', true],
  ['iTCO_wdt', false],
])('warns only about softdog, and still succeeds: %s', async (driver, isWarned) => {
  const watchdog = { armed: true, driver, timeoutMs: 3000, tested: false, error: null };
  fixture.service.show({
    witness: { ...WITNESS, state: 'ready', nodes: [{ name: 'beta', problem: null, watchdog, takeoverMs: 7000 }] },
  });
  const { code, stdout } = await fixture.ask('witness', 'status');
  expect(/Warning +The watchdog of beta is softdog/.test(stdout)).toBe(isWarned);
  expect(code).toBe(EXIT.done);
});

it.each([
  ['a new token gets a new secret', 'nyx', 'new\n', { secret: 'witness-3', credentials: 'new' }],
  ['an empty answer keeps the token in use', 'nyx', '', { secret: 'witness-2', credentials: 'second' }],
  ['a saved token is not saved again', 'nyx', 'first', { secret: 'witness', credentials: 'first' }],
  ['another kind of store does not get the token', 'etcd', '', { secret: null, credentials: null }],
] as const)('witness add: %s', async (_name, backend, answer, expected) => {
  const { directory } = fixture;
  writeFileSync(join(directory, 'witness'), 'first\n', { mode: 0o600 });
  writeFileSync(join(directory, 'witness-2'), 'second', { mode: 0o600 });
  const terminal = { askSecret: async () => answer, note: () => {} };
  const current = { backend: 'nyx', secret: 'witness-2' } as const;
  expect(await readCredentials(terminal, { backend, current, secret: null, file: null, directory })).toEqual(expected);
});

it('removes the self-fencing together with the witness', async () => {
  await fixture.ask('witness', 'remove', '--unfenced');
  expect(fixture.service.commands).toMatchObject([{ document: expect.not.stringMatching(/witness|watchdog/) }]);
});

it('does not replace a watchdog that the ring feeds', async () => {
  const document = DOCUMENT.replace('self-fencing: true', 'timeout: 20s');
  fixture.service.documents = fixture.service.documents.map((version) => ({ ...version, document }));
  expect((await fixture.ask('witness', 'add', 'https://w')).stderr).toContain('already feed a watchdog');
});

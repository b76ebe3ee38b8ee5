import type { Examination } from '@nyx/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type NyxctlFixture, nyxctlFixture, runHere } from './nyxctl-fixture.ts';

let fixture: NyxctlFixture;
beforeAll(async () => {
  fixture = nyxctlFixture();
  await fixture.startApi();
});
afterAll(() => fixture.remove());

const [alpha, beta] = ['nyx-primary', 'nyx-secondary'];
const well: Examination = {
  at: '2026-11-21T12:00:00.000Z',
  seenBy: alpha,
  nodes: [alpha, beta],
  findings: [],
  passed: [`${alpha} and ${beta} are connected on links 0 and 1`],
};
const hint = {
  kind: 'failover-untested',
  severity: 'hint',
  nodes: [],
  message: 'failover has never been tested',
  remedy: 'Run a test.',
  commands: [],
} as const;
const fault = {
  kind: 'nyx-not-enabled',
  severity: 'fault',
  nodes: [beta],
  message: `Nyx is not enabled at boot on ${beta}: the node will not rejoin after a power failure or fencing`,
  remedy: 'Enable the service.',
  commands: [alpha, beta].map((node) => ({ node, command: `systemctl enable nyxd.service # ${'long '.repeat(12)}` })),
} as const;

it('prints findings with unwrapped commands, followed by the passed checks', async () => {
  fixture.service.examination = { ...well, findings: [{ ...fault, nodes: [beta], commands: [...fault.commands] }] };
  const { stdout } = await fixture.ask('doctor');
  await expect(stdout).toMatchFileSnapshot('golden/doctor.txt');
});

it.each([
  ['nothing', [], 0],
  ['hints', [hint], 0],
  ['a fault', [fault, hint], 1],
] as const)('sets the exit code when it finds %s', async (_, findings, code) => {
  const found = findings.map((finding) => ({ ...finding, nodes: [...finding.nodes], commands: [...finding.commands] }));
  fixture.service.examination = { ...well, findings: found };
  const { code: given, stdout } = await fixture.ask('doctor', '--json');
  expect(given).toBe(code);
  expect(JSON.parse(stdout)).toEqual(fixture.service.examination);
});

it('checks only this host if the manager is unreachable, and says so', async () => {
  const { stdout, stderr } = await runHere('--socket', '/nonexistent', 'doctor', '--json');
  expect(stderr).toContain('only this host was checked');
  expect(JSON.parse(stdout)).toMatchObject({ nodes: [expect.any(String)], findings: expect.any(Array) });
});

import { expect, it } from 'vitest';
import { deviceReport, deviceTest } from '../src/core/device-report.ts';

const asked = (node: string, device: string, target: string, trouble = '') => ({
  node,
  facts: { devices: [{ device, agent: 'fence_ipmilan', target, trouble, durationMs: 12 }] },
});

it.each([
  ['answers every node', [asked('beta', 'bmc', 'alpha'), asked('gamma', 'bmc', 'alpha')], true],
  ['fails one node of two', [asked('beta', 'bmc', 'alpha'), asked('gamma', 'bmc', 'alpha', 'no route')], false],
  ['answers beside one that fails', [asked('beta', 'bmc', 'alpha'), asked('beta', 'pdu', 'alpha', 'no route')], true],
  ['was asked by nobody', [asked('alpha', 'pdu', 'beta')], false],
])('whether a device works that %s', (_, hosts, works) => {
  expect(deviceReport('bmc', ['alpha'], hosts).works).toBe(works);
});

it.each([
  ['on', true, true, /: it is on$/],
  ['off', false, true, /: it is off$/],
  ['off', true, false, /: it is off, although alpha answers/],
] as const)('tells that a target is %s (it answers: %s)', (power, answers, works, words) => {
  const devices = asked('beta', 'bmc', 'alpha').facts.devices.map((answer) => ({ ...answer, power }));
  const hosts = [{ node: 'beta', facts: { devices } }, ...(answers ? [asked('alpha', 'pdu', 'beta')] : [])];
  expect(deviceReport('bmc', ['alpha'], hosts).attempts).toEqual([{ works, message: expect.stringMatching(words) }]);
});

it.each([
  ['is on', 'on', true, { failedFor: [], onFor: ['alpha'], reason: '' }],
  ['is away and off', 'off', false, { failedFor: [], onFor: [], reason: '' }],
  ['answers and is off', 'off', true, { failedFor: ['alpha'], onFor: [], reason: expect.stringContaining('although') }],
] as const)('has the cluster keep what is said of a target that %s', (_, power, answers, kept) => {
  const devices = asked('beta', 'bmc', 'alpha').facts.devices.map((answer) => ({ ...answer, power }));
  const hosts = [{ node: 'beta', facts: { devices } }, ...(answers ? [asked('alpha', 'pdu', 'beta')] : [])];
  expect(deviceTest('bmc', ['alpha'], hosts)).toEqual({ device: 'bmc', ...kept });
});

it('has the cluster keep nothing of a device that nobody could ask', () => {
  expect(deviceTest('bmc', ['alpha'], [asked('alpha', 'pdu', 'beta')])).toBeNull();
});

import { expect, it } from 'vitest';
import { deviceReport } from '../src/core/device-report.ts';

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

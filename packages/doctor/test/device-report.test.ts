import { readConfiguration } from '@nyx/config';
import { expect, it } from 'vitest';
import { deviceReport, deviceTest } from '../src/core/device-report.ts';

const asked = (node: string, device: string, target: string, error = '') => ({
  node,
  facts: { devices: [{ device, agent: 'fence_ipmilan', target, failure: error, durationMs: 12 }] },
});

it.each([
  ['replies to every node', [asked('beta', 'bmc', 'alpha'), asked('gamma', 'bmc', 'alpha')], true],
  ['fails for one of two nodes', [asked('beta', 'bmc', 'alpha'), asked('gamma', 'bmc', 'alpha', 'no route')], false],
  [
    'replies while another device fails',
    [asked('beta', 'bmc', 'alpha'), asked('beta', 'pdu', 'alpha', 'no route')],
    true,
  ],
  ['was not queried by any node', [asked('alpha', 'pdu', 'beta')], false],
])('evaluates a device that %s', (_, hosts, works) => {
  expect(deviceReport('bmc', ['alpha'], hosts, null).works).toBe(works);
});

it.each([
  ['on', true, true, /: on$/],
  ['off', false, true, /: off$/],
  ['off', true, false, /: the device reports "off", although alpha is running/],
] as const)('reports a target that is %s (target responds: %s)', (power, answers, works, words) => {
  const devices = asked('beta', 'bmc', 'alpha').facts.devices.map((answer) => ({ ...answer, power }));
  const hosts = [{ node: 'beta', facts: { devices } }, ...(answers ? [asked('alpha', 'pdu', 'beta')] : [])];
  expect(deviceReport('bmc', ['alpha'], hosts, null).attempts).toEqual([
    { works, message: expect.stringMatching(words) },
  ]);
});

it.each([
  ['is on', 'on', true, { failedFor: [], onFor: ['alpha'], reason: '' }],
  ['is absent and off', 'off', false, { failedFor: [], onFor: [], reason: '' }],
  [
    'responds but is reported as off',
    'off',
    true,
    { failedFor: ['alpha'], onFor: [], reason: expect.stringContaining('although') },
  ],
] as const)('records the test result for a target that %s', (_, power, answers, kept) => {
  const devices = asked('beta', 'bmc', 'alpha').facts.devices.map((answer) => ({ ...answer, power }));
  const hosts = [{ node: 'beta', facts: { devices } }, ...(answers ? [asked('alpha', 'pdu', 'beta')] : [])];
  expect(deviceTest('bmc', ['alpha'], hosts)).toEqual({ device: 'bmc', ...kept });
});

it('records no result for a device that no node could query', () => {
  expect(deviceTest('bmc', ['alpha'], [asked('alpha', 'pdu', 'beta')])).toBeNull();
});

it.each([
  ['is quick', '', '', 200, /in 200 ms$/],
  ['was not asked', 'cipher: 3', 'no secret', 0, /no secret\.?$/],
  [
    'is slow without a cipher suite',
    '',
    '',
    14_700,
    /ms\. Without the parameter cipher.*`nyxctl fence-device set bmc cipher=17` /,
  ],
  [
    'is slow with a cipher suite',
    'cipher: 3',
    '',
    6000,
    /ms\. If the BMC needs .*`nyxctl fence-device set bmc ipmitool_timeout=10`\.$/,
  ],
  [
    'times out without a cipher suite',
    '',
    'timed out',
    15_000,
    /UDP port 623.*`nyxctl fence-device set bmc cipher=17` /,
  ],
  ['times out with a cipher suite', 'cipher: 3', 'timed out', 15_000, /UDP port 623.* ipmitool_timeout=10`\.$/],
  [
    'refuses the login',
    'cipher: 3',
    'refused',
    200,
    /refused\. Check the route to the BMC, and ip, username.* accepts cipher suite 3\.$/,
  ],
  [
    'refuses the login without a cipher suite',
    '',
    'refused',
    200,
    /refused\. Check the route to the BMC, and ip, username, password and lanplus=1\.$/,
  ],
])('names the fix, if any, for a BMC that %s', (_, parameters, failure, durationMs, words) => {
  const read = readConfiguration(
    `cluster: web
nodes: { alpha: { id: 1, links: [10.0.0.1] }, beta: { id: 2, links: [10.0.0.2] } }
fencing: { bmc: { agent: fence_ipmilan, targets: [alpha], parameters: { ${parameters} } } }`,
    'nyx.yaml',
  );
  const devices = asked('beta', 'bmc', 'alpha', failure).facts.devices.map((answer) => ({ ...answer, durationMs }));
  const hosts = [{ node: 'beta', facts: { devices } }];
  const { attempts } = deviceReport('bmc', ['alpha'], hosts, read.ok ? read.configuration : null);
  expect(attempts).toEqual([{ works: failure === '', message: expect.stringMatching(words) }]);
});

it('a device with a name that needs DNS passes, with the line for /etc/hosts', () => {
  const dnsNames = [{ name: 'bmc1.example.org', address: '10.0.9.1' }];
  const devices = asked('beta', 'bmc', 'alpha').facts.devices.map((answer) => ({ ...answer, dnsNames }));
  expect(deviceReport('bmc', ['alpha'], [{ node: 'beta', facts: { devices } }], null).attempts).toEqual([
    { works: true, message: expect.stringContaining("echo '10.0.9.1 bmc1.example.org' >>/etc/hosts") },
  ]);
});

/** A new configuration with an unsafe fence device is rejected, but a committed one stays readable. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { checkDocument, readConfiguration } from '../src/index.ts';

const documentWith = (...devices: readonly string[]): string => `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.0.0.1] }
  beta: { id: 2, links: [10.0.0.2] }
fencing:
${devices.map((device, index) => `  d${index}: { agent: fence_${device} }`).join('\n')}
`;

const errorsOf = (...devices: readonly string[]) =>
  checkDocument(documentWith(...devices), 'nyx.yaml', {}).problems.filter(({ severity }) => severity === 'error');

const BOTH = 'targets: [alpha, beta]';

describe('an unsafe fence device', () => {
  const cases: readonly (readonly [string, ...string[]])[] = [
    ['sbd daemon', `sbd, ${BOTH}`],
    ['sbd daemon', 'sbd, targets: [alpha]', 'ipmilan, targets: [alpha], with: [d0]'],
    ["Pacemaker's fencer", `watchdog, ${BOTH}`],
    ['ping', 'crosslink, targets: [alpha]'],
    ['reset cable', 'rcd_serial, targets: [alpha]'],
    ['plugins', `legacy, ${BOTH}`],
    ['operator', `ack_manual, ${BOTH}`],
    ['local file', `dummy, ${BOTH}`],
    ['OpenStack', `compute, ${BOTH}`],
    ['OpenStack', `evacuate, ${BOTH}`],
    ['only pings from the node that runs it', `heuristics_ping, ${BOTH}, with: [d1]`, `dummy, ${BOTH}`],
    ['cannot find', `virsh, ${BOTH}, parameters: { missing_as_off: false }`],
    ['same machine', `ipmilan, ${BOTH}`],
    ['same machine', `redfish, ${BOTH}, plugs: { alpha: 1, beta: 2 }`],
    ['same machine', `drac5, ${BOTH}`],
    ['same machine', `virsh, ${BOTH}, parameters: { plug: web1 }`],
    ['same machine', `apc, ${BOTH}, parameters: { port: { secret: outlet } }`],
    ['same machine', `apc, ${BOTH}, plugs: { alpha: "1,2", beta: "2,3" }`],
    ['same machine', `virsh, ${BOTH}, plugs: { alpha: beta }`],
    ['same machine', `openstack, ${BOTH}, plugs: { alpha: a, beta: b }, parameters: { uuid: a }`],
    ['same machine', `mpath, ${BOTH}, unfence: true, parameters: { key: a1 }`],
    [
      'd0 and d1 have the same BMC address',
      'ipmilan, targets: [alpha], parameters: { ip: 10.0.9.1, delay: 5 }',
      'ipmilan, targets: [beta], parameters: { ipaddr: 10.0.9.1 }',
    ],
    ['restores', `brocade, ${BOTH}, action: reboot`],
    ['restores', `heuristics_ping, ${BOTH}, action: reboot, with: [d1]`, `ifmib, ${BOTH}`],
  ];

  it.each(cases)('is rejected with the reason "%s": %s', (reason, ...devices) => {
    expect(errorsOf(...devices)[0]).toMatchObject({
      code: 'NYX_CONFIG_UNSAFE_FENCE_DEVICE',
      line: 6,
      message: expect.stringContaining(reason),
    });
  });

  it('does not prevent a committed configuration from being read', () => {
    for (const [, ...devices] of cases) expect(readConfiguration(documentWith(...devices), 'stored').ok).toBe(true);
  });
});

it.each<readonly string[]>([
  [`virsh, ${BOTH}`],
  [`apc, ${BOTH}, plugs: { alpha: "1,2", beta: "3,4" }`],
  [`apc, ${BOTH}, plugs: { alpha: 1 }, parameters: { plug: 2 }`],
  [`drac5, ${BOTH}, plugs: { alpha: server-1, beta: server-2 }`],
  [`ipmilan, ${BOTH}, plugs: { alpha: 10.0.9.1, beta: 10.0.9.2 }, parameters: { port_as_ip: true }`],
  ['ipmilan, targets: [alpha], action: reboot, parameters: { method: cycle }'],
  [
    'ipmilan, targets: [alpha], parameters: { ip: 10.0.9.1, ipport: 6231 }',
    'ipmilan, targets: [beta], parameters: { ip: 10.0.9.1, ipport: 6232 }',
  ],
  [`scsi, ${BOTH}, unfence: true`],
  [`brocade, ${BOTH}`],
  [`kdump, ${BOTH}`, `virsh, ${BOTH}`],
  [`heuristics_ping, ${BOTH}, with: [d1]`, `virsh, ${BOTH}`],
  [`virsh, ${BOTH}, with: [d1]`, `compute, ${BOTH}`],
])('a safe fence device is accepted: %s', (...devices) => {
  expect(errorsOf(...devices)).toEqual([]);
});

it.each([`apc, targets: [not_a_host]`, `apc, targets: 7`])('a malformed device gets its own error: %s', (device) => {
  expect(errorsOf(device).map(({ code }) => code)).not.toContain('NYX_CONFIG_UNSAFE_FENCE_DEVICE');
});

const MANUALS = '/usr/share/man/man8';

it.skipIf(!existsSync(`${MANUALS}/fence_ipmilan.8.gz`))(
  'every installed agent without plugs is limited to one target',
  () => {
    // A `port_as_ip` parameter normally shows that a fence agent has no plugs. These two agents are exceptions: they
    // have that parameter but do use the plug.
    const usePlug = ['powerman', 'vmware'];
    const withoutPlugs = readdirSync(MANUALS)
      .flatMap((name) => /^fence_(.*)\.8\.gz$/.exec(name)?.[1] ?? [])
      .filter((agent) => gunzipSync(readFileSync(`${MANUALS}/fence_${agent}.8.gz`)).includes('port_as_ip'))
      .filter((agent) => !usePlug.includes(agent));
    expect(withoutPlugs).toContain('ipmilan');
    expect(withoutPlugs.filter((agent) => errorsOf(`${agent}, ${BOTH}`).length === 0)).toEqual([]);
  },
);

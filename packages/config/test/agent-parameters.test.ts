/** The checks against a host's agents refuse only what cannot work on that host. */
import { expect, test } from 'vitest';
import { readNewConfiguration } from '../src/index.ts';
import { KNOWN_HOST } from './known-host.ts';

const [AGENT, MISSING] = ['ocf:site:Disk', '{ agent: ocf:site:Missing }'];
const plain = { type: 'string', required: false, options: [] } as const;
const parameters = [
  { ...plain, name: 'device', required: true },
  { ...plain, name: 'priority' },
  { ...plain, name: 'mode', required: true, defaultValue: 'rw' },
  { ...plain, name: 'count', type: 'integer', defaultValue: '5' },
  { ...plain, name: 'dampen', type: 'integer', defaultValue: '5s' },
  { ...plain, name: 'force', type: 'boolean', longDescription: '"true": kill. "safe": kill carefully.' },
] as const;
const agents = {
  resourceAgents: [AGENT, 'systemd:store@', 'systemd:enabled'],
  fenceAgents: [],
  descriptions: new Map([
    [AGENT, { parameters: [...parameters] }],
    ['systemd:store@a', { parameters: [] }],
    ['systemd:enabled', { parameters: [], disableCommand: 'systemctl disable enabled' }],
  ]),
};

const read = (resources: string, constraints = '') =>
  readNewConfiguration(
    `cluster: nyx
nodes: { nyx-primary: { id: 1, links: [10.0.1.1] }, big: { id: 2, links: [10.0.1.2], attributes: { size: big } } }
fencing: unfenced
resources: { ${resources} }
constraints: [${constraints}]`,
    'nyx.yaml',
    { ...KNOWN_HOST, agents },
  );

function problemsOf(resources: string, constraints = ''): string {
  const result = read(resources, constraints);
  const problems = result.ok ? result.warnings : result.errors;
  return problems.map(({ severity, code }) => `${severity} ${code.replace('NYX_CONFIG_', '')}`).join(', ');
}

test.each([
  ['parameters: { device: a, dampen: 1s, force: safe, trace_ra: 1, count: "" }', ''],
  ['parameters: { device: a, count: 1s }', 'warning PARAMETER_VALUE'],
  ['parameters: { device: a, force: kill }', 'warning PARAMETER_VALUE'],
  [
    'parameters: { device: a, timeout: 2, role: a, failover_timeout: 2 }',
    Array(3).fill('warning UNKNOWN_PARAMETER').join(', '),
  ],
  ['parameters: { device: a, priority: 1 }', ''],
  ['parameters: { device: a, prioritu: 1 }', 'warning UNKNOWN_PARAMETER'],
  ['parameters: { devise: a }', 'error MISSING_PARAMETER, warning UNKNOWN_PARAMETER'],
  ['parameters-on: { big: { device: a } }', 'warning MISSING_PARAMETER'],
  ['parameters-on: { big: { device: a }, nyx-primary: { device: b } }', ''],
])('`%s` is reported as "%s"', (settings, expected) => {
  expect(problemsOf(`disk: { agent: ${AGENT}, ${settings} }`)).toBe(expected);
});

test.each([
  ['stickiness', 'stickiness'],
  ['stickyness', 'stickiness'],
  ['resource-stickiness', 'stickiness'],
  ['resource_stickyness', 'stickiness'],
  ['migration_threshold', 'migration-threshold'],
  ['allow-migrate', 'live-migration'],
  ['clone-max', 'clone.instances'],
  ['operation.start.timeout', 'operations.start.timeout'],
])('the undeclared parameter `%s` is refused, and `%s` is named instead', (name, setting) => {
  const refusal = { errors: [{ severity: 'error', remedy: expect.stringContaining(`Set \`${setting}\` instead`) }] };
  expect(read(`disk: { agent: ${AGENT}, parameters: { device: a, ${name}: 1 } }`)).toMatchObject(refusal);
  expect(read(`unit: { agent: systemd:store@a, parameters-on: { big: { ${name}: 1 } } }`)).toMatchObject(refusal);
});

test('a clone option of a promotable clone, and a Pacemaker setting of a fence device, are named with their Nyx keys', () => {
  const document = `cluster: nyx
nodes: { nyx-primary: { id: 1, links: [10.0.1.1] } }
fencing: { bmc: { agent: fence_ipmilan, targets: [nyx-primary], parameters: { ip: a, pcmk_delay_base: 5s } } }
resources: { data: { promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: a, notify: "true" } } } }`;
  const result = readNewConfiguration(document, 'nyx.yaml', KNOWN_HOST);
  const remedies = result.ok ? [] : result.errors.map(({ remedy }) => remedy).join();
  expect(remedies).toMatch(/Set `delay` instead.*Set `promotable.notify` instead/);
});

const ban = (id: string, nodes = 'nyx-primary'): string => `{ locate: ${id}, avoid: ${nodes}, score: must }`;

test.each([
  [ban('app'), false],
  [ban('member'), false],
  [ban('app', 'not defined size'), false],
  ['{ locate: app, prefer: big, discovery: exclusive }', false],
  [`${ban('disk')}, { colocate: app, with: disk }`, false],
  [`${ban('disk')}, { colocate: app, with: disk, score: 10 }`, true],
  [ban('app', 'big'), true],
  [ban('app', 'not defined pingd'), true],
  [ban('app', 'hours 9-17'), true],
])('with the constraints %s, this node needs the agent: %s', (constraints, isNeeded) => {
  const resources = `disk: { agent: systemd:store@a }, app: { group: { member: { agent: systemd:store@b }, last: ${MISSING} } }`;
  expect(problemsOf(resources, constraints)).toBe(isNeeded ? 'error UNKNOWN_AGENT' : '');
});

test.each([
  [ban('app'), 'warning STARTED_AT_BOOT'],
  ['{ locate: app, avoid: nyx-primary, score: must, discovery: never }', ''],
  ['{ locate: app, prefer: big, discovery: exclusive }', ''],
])('with the constraint %s, a unit that starts at boot is reported as "%s"', (constraint, expected) => {
  expect(problemsOf('app: { agent: systemd:enabled }', constraint)).toBe(expected);
});

test('a node needs no secret of a resource that is banned from it', () => {
  const disk = `disk: { agent: ${AGENT}, parameters: { device: { secret: absent } } }`;
  expect([problemsOf(disk), problemsOf(disk, ban('disk'))]).toEqual(['error SECRET_MISSING', '']);
});

test.each([
  'agent: systemd:store@0x72:0x9',
  'agent: systemd:store@a, operations: { start: { start-delay: 1s } }',
  'agent: systemd:store@a, operations: { stop: { parameters: {} } }',
])('`%s` is valid', (settings) => {
  expect(read(`it: { ${settings} }`)).toMatchObject({ ok: true });
});

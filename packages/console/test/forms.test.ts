/** Fills in the forms, and passes each printed command through a real shell to the real `nyxctl`. */
import { execFileSync } from 'node:child_process';
import { constraintWords, editableEntries } from '@nyx/config/editing';
import type { AgentManual } from '@nyx/contract';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { nyxctlFixture } from '../../cli/test/nyxctl-fixture.ts';
import { constraintForm } from '../src/forms/constraint-form.ts';
import { entryForm } from '../src/forms/entry-form.ts';
import { fieldOfProblem } from '../src/forms/form-model.ts';
import { withReason } from '../src/model/acts.ts';
import { englishForms } from '../src/texts/forms-english.ts';

const DOCUMENT = `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.0.0.1] }
  beta.example: { id: 2, links: [10.0.0.2] }
fencing:
  power: { agent: fence_apc, targets: [alpha, beta.example], plugs: { alpha: 1 }, parameters: { password: inline-one } }
templates:
  slow: { agent: lsb:slow, operations: { monitor: { interval: 1min, timeout: 5min } } }
resources:
  shop:
    group:
      # first
      disk: { template: slow } # beside
      # second
      web:
        agent: lsb:web # inside
        parameters: { url: "https://me:inline-two@host/", version: 1.10 }
        operations:
          monitor:
            - timeout: 9s
              interval: 7s
              on-fail: block
  flow: { group: { only: { agent: lsb:only } } } # flow
  data:
    promotable: { notify: true, promoted: 1 } # options
    primitive: { agent: ocf:heartbeat:Stateful } # wrapped
  order:
    agent: lsb:order # a keyword as a name
    utilization: { memory: 1 }
constraints:
  # where
  - prefer: alpha
    locate: [shop, data] # a set
    discovery: always
  - { order: [promote data, [shop, order]] }
`;
const ENTRIES = editableEntries(DOCUMENT, 4);
const PARAMETER = { description: '', longDescription: '', type: 'string', defaultValue: null } as const;
const MANUAL: AgentManual = {
  agent: '',
  description: '',
  actions: [],
  parameters: ['group', 'timeout', 'password', 'ip'].map((name) => ({
    ...PARAMETER,
    name,
    values: [],
    required: name === 'ip',
    secret: name === 'password',
  })),
};

const fixture = nyxctlFixture();
beforeAll(async () => {
  fixture.service.documents = [
    { version: 4, at: '2026-01-01T12:00:00.000Z', by: '', reason: '', origin: '', document: DOCUMENT },
  ];
  await fixture.startApi();
});
afterAll(() => fixture.remove());

type Inputs = Record<string, string>;

/** `subject` is a noun, followed by the name or index of the entry to edit. */
async function fill(subject: string, inputs: Inputs) {
  const [noun, id] = subject.split(' ');
  const context = { entries: ENTRIES, nodes: ['alpha', 'beta.example'], manual: MANUAL, inputs, t: englishForms };
  const entry = [...ENTRIES.resources, ...ENTRIES.fenceDevices].find((each) => each.id === id);
  const { fields, change, passwords } =
    noun === 'resource' || noun === 'fence-device'
      ? entryForm(context, noun, entry)
      : constraintForm(context, ENTRIES.constraints[Number(id)]);
  return {
    fields,
    ...(await fixture.service.editor.draft({ base: 4, change, secretKeys: Object.keys(passwords) }, '')),
  };
}

/** Returns the document of the form, after checking that its command submits the same one, with all comments. */
async function submitted(subject: string, inputs: Inputs): Promise<string> {
  const { proposal, problems } = await fill(subject, inputs);
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
  const { command = '', data } = proposal ?? {};
  const document = data?.document ?? '';
  const script = `nyxctl() { printf '%s\\0' "$@"; }; ${withReason(command, "-it's $late")}`;
  const { code, stderr } = await fixture.ask(
    ...execFileSync('bash', ['-c', script], { encoding: 'utf8' }).split('\0').slice(0, -1),
  );
  expect(code, command + stderr).toBe(0);
  expect(fixture.service.commands.pop(), command).toEqual({ type: 'configure', ...data });
  for (const comment of DOCUMENT.match(/#.*/g) ?? []) expect(document).toContain(comment);
  expect(command + document).not.toMatch(/REDACTED|typed-secret/);
  return document;
}

const NEW = { agent: 'lsb:new', id: 'new' };

it.each<[string, Inputs, string]>([
  ['resource', { ...NEW, group: 'shop', position: 'disk' }, '# beside\n      new: { agent: lsb:new }\n      # second'],
  ['resource', { ...NEW, group: 'flow', position: '' }, '{ new: { agent: lsb:new }, only:'],
  ['resource', { ...NEW, group: '*', 'group#other': 'more' }, '  more:\n    group:\n      new:'],
  [
    'resource',
    { ...NEW, mode: 'clone', 'clone.instances': '1', priority: '-5' },
    '{ clone: { instances: 1 }, primitive: { agent: lsb:new }, priority: -5 }',
  ],
  ['resource', { ...NEW, 'parameters.ip': 'db://me:typed-secret@host' }, 'ip: { secret: new-ip-x0 }'],
  ['resource web', { position: '' }, 'on-fail: block\n      # first\n      disk: { template: slow } # beside\n'],
  ['resource web', { group: '' }, '\n  # second\n  web:\n    agent: lsb:web # inside\n'],
  ['resource web', { group: 'flow', position: '' }, 'inline-two@host/", version: 1.10 }'],
  [
    'resource web',
    { 'operations.monitor.0.timeout': '', 'operations.monitor.0.interval': '8s' },
    '- interval: 8s\n              on-fail: block',
  ],
  ['resource web', { 'parameters.version': '' }, '{ url: "https://me:inline-two@host/" }'],
  ['resource only', { group: 'shop' }, 'block\n      only: { agent: lsb:only }\n'],
  ['resource disk', { 'operations.monitor.interval': '2min' }, '{ interval: 2min, timeout: 5min }'],
  [
    'resource order',
    { mode: 'clone' },
    'clone: {}\n    primitive:\n      agent: lsb:order # a keyword as a name\n      util',
  ],
  ['resource flow', { mode: 'clone' }, '} }, clone: {} }'],
  [
    'fence-device',
    { agent: 'fence_apc', id: 'new', targets: '[alpha]', 'parameters.password#new': 'typed-secret' },
    'password: { secret: new-password-x0 }',
  ],
  [
    'fence-device power',
    { timeout: '90s', 'parameters.timeout': '5' },
    '{ password: inline-one, timeout: 5 }, timeout: 90s',
  ],
  ['fence-device power', { 'plugs.beta.example': '2' }, '{ alpha: 1, beta.example: 2 }'],
  [
    'constraint',
    { locate: 'order', rule: 'avoid', avoid: '*', 'avoid#other': 'pingd < 1' },
    '{ locate: order, avoid: "pingd < 1" }',
  ],
  [
    'constraint',
    { type: 'colocate', colocate: 'shop', with: 'promoted data' },
    '{ colocate: shop, with: promoted data }',
  ],
  [
    'constraint',
    { type: 'order', 'order.0': 'data', 'order.0#action': 'promote', 'order.1': 'flow' },
    '{ order: [promote data, flow] }',
  ],
  [
    'constraint 0',
    { rule: 'avoid', score: '*', 'score#other': '7' },
    '- locate: [shop, data] # a set\n    discovery: always\n    avoid: alpha\n    score: 7\n',
  ],
  ['constraint 1', { 'order.0#action': 'start', kind: 'optional' }, '{ order: [data, [shop, order]], kind: optional }'],
])('makes the same change as its command: %s %j', async (subject, inputs, expected) => {
  expect(await submitted(subject, inputs)).toContain(expected);
});

it('passes any parameter value on unchanged', async () => {
  const unit = fc.constantFrom(...'\'"\\$`!*~#&|;:,=-[]{}<> aあ', 'null', '007', 'True', '1e3');
  const values = fc.string({ unit, maxLength: 6 }).map((text) => text.trim() || 'null');
  const property = fc.asyncProperty(values, values, async (ip, group) => {
    const inputs = { 'parameters.ip': ip, 'parameters.group': group };
    const { resources } = editableEntries(await submitted('resource order', inputs), 5);
    expect(resources.at(-1)?.settings).toMatchObject(inputs);
  });
  await fc.assert(property, { numRuns: 20 });
});

it.each([
  ...ENTRIES.resources.map(({ id }) => `resource ${id}`),
  'fence-device power',
  ...constraintWords(DOCUMENT).map((_, index) => `constraint ${index}`),
])('shows no secret, and changes nothing without input: %s', async (subject) => {
  const { fields, proposal } = await fill(subject, {});
  expect(JSON.stringify(fields)).not.toContain('inline-');
  expect(proposal?.data.document).toBe(DOCUMENT);
});

it.each<[string, Inputs, string]>([
  ['resource', { ...NEW, id: 'web' }, 'id'],
  ['resource', { ...NEW, id: 'two words' }, 'id'],
  ['resource', { ...NEW, group: '*', 'group#other': 'data' }, 'group#other'],
  ['resource', { ...NEW, group: '*', 'group#other': 'two words' }, 'group#other'],
  ['resource data', { 'operations.start.timeout': '30' }, 'operations.start.timeout'],
  ['resource web', { 'operations.monitor.0.interval': 'soon' }, 'operations.monitor.0.interval'],
  ['resource web', { 'parameters.url': 'https://me:REDACTED@other/' }, 'parameters.url'],
  ['resource shop', { stickiness: 'high' }, 'stickiness'],
  ['resource shop', { stickiness: '[1' }, 'stickiness'],
  ['constraint 0', { score: '*', 'score#other': '-1' }, 'score#other'],
])('shows an error at its field: %s %j', async (subject, inputs, key) => {
  const { fields, problems, proposal } = await fill(subject, inputs);
  expect([proposal, problems.map((problem) => fieldOfProblem(fields, problem)?.key)]).toEqual([null, [key]]);
});

it('names the changed entries and keys, without values', async () => {
  const { proposal } = await fill('resource web', { position: '', 'parameters.version': '2' });
  expect(proposal?.differences).toEqual([
    { change: 'changed', section: 'resources', id: 'shop', keys: ['group'] },
    { change: 'changed', section: 'resources', id: 'web', keys: ['parameters.version'] },
  ]);
});

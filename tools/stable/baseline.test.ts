/** Checks that the code keeps the promises of the baseline, and that the comparison notices each way of breaking one. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { formatBaseline, incompatibleChanges, parseBaseline, updatedBaseline } from './baseline.ts';
import { readInterfaces } from './interfaces.ts';
import { promisesOf, unknownDeclarations } from './promises.ts';

const interfaces = await readInterfaces();
const current = promisesOf(interfaces);

it('the stable interfaces are compatible with the committed baseline', () => {
  const baseline = parseBaseline(readFileSync(new URL('baseline.txt', import.meta.url), 'utf8'));
  expect(baseline.size).toBeGreaterThan(0);
  expect(incompatibleChanges(baseline, current)).toEqual([]);
});

it('everything that is declared as stable exists', () => {
  expect(unknownDeclarations(current)).toEqual([]);
  expect(unknownDeclarations(edited('metrics.nyx_up', undefined))).toEqual(['metric nyx_up']);
});

it('the defaults are read in the terms of the file, and include no time', () => {
  expect(interfaces.defaults).toMatchObject({ 'defaults.migration-threshold': 3, 'fencing.DEVICE.action': 'off' });
  expect(Object.keys(interfaces.defaults).filter((key) => /timeout|interval|delay|period/.test(key))).toEqual([]);
});

/** Returns the promises after setting `path` in a copy of the real interfaces. `undefined` deletes, and `+` appends. */
function edited(path: string, value: unknown) {
  const copy = JSON.parse(JSON.stringify(interfaces));
  const keys = path.split('.');
  const last = keys.pop() ?? '';
  const parent = keys.reduce((object, key) => object[key], copy);
  if (last === '+') parent.push(value);
  else if (value === undefined) delete parent[last];
  else parent[last] = value;
  expect(JSON.stringify(copy) === JSON.stringify(interfaces)).toBe(false);
  return promisesOf(copy);
}

const NODE = 'api.components.schemas.NodeStatus';
const STATES = 'api.components.schemas.LinkStatus.properties.state.x-extensible-enum';
const ROUTE = 'api.paths./api/v1/maintenance.post';
const BODY = `${ROUTE}.requestBody.content.application/json.schema`;
const STOP = 'api.paths./api/v1/resources/{id}/stop.post';
const OPTIONS = 'configuration.properties.options';
const TEXT = { type: 'string' };
const WITH_KEY = { type: 'object', required: ['key'], properties: { key: TEXT } };
const field = (schema: object) => ({ ...schema, 'x-stability': 'stable' });
const query = (required: boolean) => ({ in: 'query', name: 'extra', required, schema: TEXT });
const body = (schema: object) => ({ content: { 'application/json': { schema } } });

describe('an update of the baseline', () => {
  const text = formatBaseline(current);

  it.each<[string, string, unknown, string]>([
    ['a removed route', ROUTE, undefined, 'route setMaintenance'],
    ['a route that becomes unstable', `${ROUTE}.x-stability`, 'unstable', 'route setMaintenance'],
    ['a stricter role', `${ROUTE}.security.0.token`, ['administrator'], 'role setMaintenance'],
    ['a removed status code', `${ROUTE}.responses.202`, undefined, 'setMaintenance 202'],
    ['a removed parameter', `${ROUTE}.parameters`, [], 'query:wait'],
    ['a new required parameter', `${ROUTE}.parameters.+`, query(true), 'query:extra'],
    ['a new required body', `${STOP}.requestBody`, body(WITH_KEY), 'stopResource body:json is'],
    ['a new required key', BODY, WITH_KEY, 'json.key is a new'],
    ['an input that becomes required', `${BODY}.required.+`, 'nodes', 'json.nodes'],
    ['a retyped input', `${BODY}.properties.on`, TEXT, 'json.on'],
    ['a removed input value', `${ROUTE}.parameters.0.schema.enum`, ['other'], 'query:wait'],
    ['a lower maximum', `${ROUTE}.parameters.2.schema.maxLength`, 5, 'reason maxLength'],
    ['a new limit', `${BODY}.properties.nodes.items.pattern`, '^a', 'nodes[] pattern'],
    ['a removed field', `${NODE}.properties.name`, undefined, 'NodeStatus.name'],
    ['a field that becomes unstable', `${NODE}.properties.name.x-stability`, 'unstable', 'NodeStatus.name'],
    ['a retyped field', `${NODE}.properties.id.type`, 'string', 'NodeStatus.id'],
    ['a retyped array element', `${NODE}.properties.links.items`, TEXT, 'NodeStatus.links[]'],
    ['a newly nullable field', `${NODE}.properties.name`, field({ anyOf: [TEXT, { type: 'null' }] }), 'string | null'],
    ['a newly optional field', `${NODE}.required`, [], 'string | absent'],
    ['a removed state', STATES, ['up'], 'LinkStatus.state'],
    ['a removed command', 'commands.move', undefined, 'command move'],
    ['a command that is no longer idempotent', 'commands.stop.kind', 'action', 'command stop'],
    ['a new required argument', 'commands.doctor.usage', 'NODE', 'doctor argument:1'],
    ['an argument that becomes required', 'commands.move.usage', 'RESOURCE NODE', 'move argument:2'],
    ['swapped arguments', 'commands.user role.usage', 'ROLE USER', 'role argument:1'],
    ['a removed option', 'commands.stop.options.yes', undefined, 'stop --yes'],
    ['a flag that needs a value', 'globalOptions.json.value', 'STYLE', '--json'],
    ['another exit code', 'exitCodes.nyxctl.refused', 7, 'refused'],
    ['a removed metric', 'metrics.nyx_up', undefined, 'nyx_up'],
    ['a retyped metric', 'metrics.nyx_up.type', 'counter', 'nyx_up'],
    ['a new label, which changes how series match', 'metrics.nyx_link_up.labels.+', 'site', 'nyx_link_up'],
    ['a removed error code', 'errors.NYX_CLI_USAGE', undefined, 'NYX_CLI_USAGE'],
    ['another HTTP status', 'errors.NYX_API_FORBIDDEN', 401, 'NYX_API_FORBIDDEN'],
    ['a removed event kind', 'eventKinds', [], 'event failover'],
    ['a removed problem kind', 'problemKinds', [], 'problem link'],
    ['a removed finding', 'findings', [], 'finding link-dead'],
    ['a removed option value', 'optionValues.setup --protection', ['none'], 'setup --protection'],
    ['a webhook field that can be missing', 'webhookBodies.1.node', undefined, 'webhook.node'],
    ['a retyped webhook field', 'webhookBodies.0.seq', '1', 'webhook.seq'],
    ['a removed variable of alert agents', 'alertVariables.fencing', [], 'fencing CRM_alert_rc'],
    ['a removed program for agents', 'agentPrograms', [], 'agent-program crm_node'],
    ['a renamed unit', 'hostNames.unit', ['nyx.service'], 'unit nyxd.service'],
    ['another default', 'defaults.ring-port', 5405, 'default ring-port'],
    ['a removed configuration key', `${OPTIONS}.properties.without-quorum`, undefined, 'without-quorum was removed'],
    ['a removed configuration value', `${OPTIONS}.properties.without-quorum.anyOf`, [{ const: 'stop' }], '"freeze"'],
    ['a key that becomes required', 'configuration.required.+', 'options', 'file.options'],
    ['a narrower range of a time', `${OPTIONS}.properties.fencing-grace-period.nyx.minMs`, 1, 'period minMs'],
    ['a new limit in the file', `${OPTIONS}.maxProperties`, 1, 'maxProperties is a new'],
  ])('refuses %s', (_, path, value, complaint) => {
    const promises = edited(path, value);
    expect(() => updatedBaseline(text, promises)).toThrow(complaint);
  });

  it.each<[string, string, unknown]>([
    ['a new route with a required input', 'api.paths./api/v1/what-if.post.x-stability', 'stable'],
    ['a lower role', `${ROUTE}.security.0.token`, ['viewer']],
    ['a new optional parameter', `${ROUTE}.parameters.+`, query(false)],
    ['a new optional object with a required key', `${BODY}.properties.extra`, WITH_KEY],
    ['a new optional body', `${STOP}.requestBody`, body({ anyOf: [WITH_KEY, { type: 'null' }] })],
    ['a new input value', `${ROUTE}.parameters.0.schema.enum.+`, 'started'],
    ['a higher maximum', `${ROUTE}.parameters.2.schema.maxLength`, 1e6],
    ['a new field', `${NODE}.properties.site`, field(TEXT)],
    ['a field that is no longer nullable', 'api.components.schemas.StatusView.properties.dc', field(TEXT)],
    ['a new state', `${STATES}.+`, 'slow'],
    ['a new optional argument', 'commands.doctor.usage', '[NODE]'],
    ['a new option', 'commands.doctor.options.quick', { help: '' }],
    ['a new option value', 'optionValues.setup --timing.+', 'slow'],
    ['a new webhook field', 'webhookBodies.0.site', 'a'],
    ['a new optional section with a required key', `${OPTIONS}.properties.extra`, WITH_KEY],
    ['the removal of an unstable field', `${NODE}.properties.downLinks`, undefined],
    ['the removal of an unstable route', 'api.paths./api/v1/views', undefined],
    ['the removal of an unstable option', 'commands.status.options.short', undefined],
  ])('accepts %s', (_, path, value) => {
    const promises = edited(path, value);
    expect(parseBaseline(updatedBaseline(text, promises))).toEqual(promises);
  });

  it('does not replace a deleted baseline', () => {
    expect(() => updatedBaseline('', current)).toThrow('missing');
  });

  it('is a reset only before 1.0.0', () => {
    const promises = edited(ROUTE, undefined);
    expect(updatedBaseline(text, promises, { version: '1.0.0-rc.2' })).not.toContain('setMaintenance');
    for (const version of ['1.0.0', '1.1.0-rc.1'])
      expect(() => updatedBaseline(text, promises, { version })).toThrow('only before 1.0.0');
  });
});

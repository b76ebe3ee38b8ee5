/** Tests the CIB reader. Corrupt and hostile documents must produce an error that gives the location, never a crash. */

import { isNyxError } from '@nyx/foundation';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { lackingSetting } from '../../tools/outcomes/lacking-settings.ts';
import { schedule } from '../schedule.ts';
import { readCib } from './read-cib.ts';

const cib = (resources: string, constraints = ''): string => `<cib have-quorum="true">
<configuration><crm_config/><nodes><node id="1" uname="node1"/></nodes>
<resources>${resources}</resources><constraints>${constraints}</constraints></configuration><status/></cib>`;

const DUMMY = '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>';

describe('errors', () => {
  it.each([
    ['<cib><unclosed>', 'line 1'],
    ['<!DOCTYPE cib [<!ENTITY a "b">]><cib/>', 'a DOCTYPE declaration is not allowed'],
    ['<a>'.repeat(101), 'line 1, column 303: elements are nested more than 100 deep'],
    ['<cib><!-- & -->\n<a id="a&b"/>\n</cib>', 'line 2, column 9: "&" must be written as'],
    ['<other/>', 'the root element is <other>, not <cib>'],
    [cib('<primitive class="ocf" type="Dummy"/>'), 'line 3'],
    [cib(DUMMY + DUMMY), 'the id "web" is already used at line 3'],
    [cib(DUMMY, '<rsc_location id="l" rsc="web" node="node1" score="much"/>'), '"much" is not a score'],
    [cib('<primitive id="web" template="none"/>'), 'there is no template "none"'],
  ])('give the location of the problem: %s', (text, message) => {
    expect(() => readCib(text, { nowMs: 0 })).toThrow(message);
  });

  it('are always Nyx errors, whatever text surrounds the CIB', () => {
    fc.assert(
      fc.property(fc.string(), fc.string(), (before, after) => {
        try {
          readCib(`${before}${cib(DUMMY)}${after}`, { nowMs: 0 });
        } catch (error) {
          expect(isNyxError(error)).toBe(true);
        }
      }),
    );
  });
});

describe.each([
  ['"shop" is a bundle', cib('<bundle id="shop"><podman image="shop"/></bundle>')],
  ['"far" is a remote node', cib('<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>')],
  ['"far" is a remote node', cib('').replace('</nodes>\n', '\n<node id="far" uname="far" type="remote"/></nodes>')],
  [
    '"inner" is a guest node',
    cib(
      `<primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"><meta_attributes id="m"><nvpair id="n" name="remote-node" value="inner"/></meta_attributes></primitive>`,
    ),
  ],
])('a CIB in which %s', (problem, text) => {
  it('is refused with the location and a remedy', () => {
    expect(() => readCib(text, { nowMs: 0 })).toThrow(
      expect.objectContaining({
        code: 'NYX_SCHEDULER_UNSUPPORTED',
        message: expect.stringMatching(`^line 3, column \\d+: ${problem}`),
        remedy: expect.stringContaining('nyxctl import'),
      }),
    );
  });

  it('is read with only its cluster nodes on request', () => {
    expect(readCib(text, { nowMs: 0, omitsUnsupported: true }).nodes).toMatchObject([{ name: 'node1' }]);
  });
});

const withOption = (name: string, value: string): string =>
  cib(DUMMY).replace(
    '<crm_config/>',
    `<crm_config><cluster_property_set id="p">\n<nvpair id="o" name="${name}" value="${value}"/></cluster_property_set></crm_config>`,
  );
const meta = (name: string, value: string): string =>
  `<meta_attributes id="m"><nvpair id="n" name="${name}" value="${value}"/></meta_attributes>`;
const webWith = (inside: string): string => cib(DUMMY.replace('/>', `>${inside}</primitive>`));

it.each([
  ['shutdown-lock=true', withOption('shutdown-lock', 'true')],
  ['stop-all-resources=yes', withOption('stop-all-resources', 'yes')],
  ['remove_after_stop=1', withOption('remove_after_stop', '1')],
  ['enable-startup-probes=false', withOption('enable-startup-probes', 'false')],
  ['no-quorum-policy=fence', withOption('no-quorum-policy', 'fence')],
  ['node-pending-timeout=2h', withOption('node-pending-timeout', '2h')],
  ['a ping node', cib(DUMMY).replace('</nodes>', '<node id="2" uname="far" type="ping"/></nodes>')],
  ['container=vm', webWith(meta('container', 'vm'))],
  ['allow-unhealthy-nodes=true', webWith(meta('allow-unhealthy-nodes', 'true'))],
  [
    'on-fail=restart-container',
    webWith('<operations><op id="op" name="monitor" interval="10" on-fail="restart-container"/></operations>'),
  ],
  ['collocated=false', cib(`<group id="g">${meta('collocated', 'false')}${DUMMY}</group>`)],
  ['ordered=false', cib(`<clone id="c">${meta('ordered', 'false')}<group id="g">${DUMMY}</group></clone>`)],
])('reads a CIB with %s, which the comparisons leave out', (setting, text) => {
  expect(readCib(text, { nowMs: 0 }).nodes).toMatchObject([{ name: 'node1' }]);
  expect(lackingSetting(text)).toBe(setting);
});

it.each([
  ['shutdown-lock=false', withOption('shutdown-lock', 'false')],
  ['shutdown-lock-limit', withOption('shutdown-lock-limit', '1h')],
  ['stop-all-resources=false', withOption('stop-all-resources', 'false')],
  ['enable-startup-probes=true', withOption('enable-startup-probes', 'true')],
  ['a group with ordered=true', cib(`<group id="g">${meta('ordered', 'true')}${DUMMY}</group>`)],
  ['a cloned primitive with ordered=false', cib(`<clone id="c">${meta('ordered', 'false')}${DUMMY}</clone>`)],
  ['a parameter named container', webWith(meta('container', 'vm').replaceAll('meta_', 'instance_'))],
])('reads a setting that changes no rule: %s', (_, text) => {
  expect(lackingSetting(text)).toBeNull();
});

describe('resource sets', () => {
  const set = (members: string, attributes = ''): string =>
    `<resource_set id="${members}" ${attributes}>${[...members].map((id) => `<resource_ref id="${id}"/>`).join('')}</resource_set>`;
  const read = (constraint: string) =>
    readCib(cib([...'abcd'].map((id) => DUMMY.replace('web', id)).join(''), constraint), { nowMs: 0 }).constraints;

  it.each([
    ['each member follows the previous one', 'INFINITY', set('abc'), 'ba cb'],
    ['with ordering=listed, each member follows the next one', 'INFINITY', set('abc', 'ordering="listed"'), 'ab bc'],
    ['all members are kept apart', '-INFINITY', set('abc'), 'ba ca cb'],
    ['a set follows the last member of the next one', '10', set('ab', 'sequential="false"') + set('cd'), 'ad bd dc'],
  ])('become pairs of colocated resources: %s', (_, score, sets, pairs) => {
    const { colocations } = read(`<rsc_colocation id="x" score="${score}">${sets}</rsc_colocation>`);
    expect(colocations.map(({ dependent, primary }) => dependent + primary).join(' ')).toBe(pairs);
  });

  it.each([
    ['the members of a sequential set are stages', set('abc'), ['a b c']],
    ['a set waits for all of the previous one', set('ab', 'sequential="false"') + set('cd'), ['c d', 'ab cd']],
    ['with sequential=true, only for its last member', set('ab', 'sequential="true"') + set('c'), ['a b', 'b c']],
  ])('become ordered stages: %s', (_, sets, stages) => {
    const { orders } = read(`<rsc_order id="x">${sets}</rsc_order>`);
    const lists = orders.map((order) => ('sets' in order ? order.sets.map(({ resources }) => resources.join('')) : []));
    expect(lists.map((list) => list.join(' '))).toEqual(stages);
  });
});

const constrained = (constraint: string): string =>
  cib(DUMMY).replace('</resources>', `$&<constraints>${constraint}</constraints>`);

it.each([
  ['"t" is a ticket constraint', constrained('<rsc_ticket id="t" ticket="site" rsc="web"/>')],
  [
    '"many" is a ticket constraint',
    constrained(
      '<rsc_ticket id="many" ticket="site"><resource_set id="s"><resource_ref id="web"/></resource_set></rsc_ticket>',
    ),
  ],
  ['"site" is a ticket in the status', '<cib><status><tickets><ticket_state id="site"/></tickets></status></cib>'],
  ['"a" belongs to the ticket manager', cib('<primitive id="a" class="ocf" provider="pacemaker" type="booth-site"/>')],
  ['"b" belongs to the ticket manager', cib('<template id="b" class="ocf" provider="booth" type="geostore"/>')],
  ['"c" belongs to the ticket manager', cib('<primitive id="c" class="systemd" type="booth@booth"/>')],
])('refuses a CIB in which %s, with any options', (problem, text) => {
  for (const omitsUnsupported of [false, true])
    expect(() => readCib(text, { nowMs: 0, omitsUnsupported })).toThrow(
      expect.objectContaining({
        code: 'NYX_SCHEDULER_UNSUPPORTED',
        message: expect.stringMatching(`^line \\d, column \\d+: ${problem}`),
        remedy: expect.stringContaining('two sites'),
      }),
    );
});

it('reads a CIB whose last ticket has been cleaned up', () => {
  expect(readCib('<cib><status><tickets/></status></cib>', { nowMs: 0 }).resources).toEqual([]);
});

describe('the model read from a CIB', () => {
  it('is the same for the old and the new name of an option', () => {
    const withName = (name: string): string =>
      cib(DUMMY).replace(
        '<crm_config/>',
        `<crm_config><cluster_property_set id="o"><nvpair id="f" name="${name}" value="false"/></cluster_property_set></crm_config>`,
      );
    expect(readCib(withName('stonith-enabled'), { nowMs: 0 }).options).toEqual(
      readCib(withName('fencing-enabled'), { nowMs: 0 }).options,
    );
  });

  it('uses the time at which the CIB was saved, if requested and available', () => {
    const saved = cib(DUMMY).replace('<cib ', '<cib execution-date="1767268800" ');
    expect(readCib(saved, { nowMs: 1, asSaved: true }).nowMs).toBe(Date.UTC(2026, 0, 1, 12));
    expect(readCib(saved, { nowMs: 1 }).nowMs).toBe(1);
    expect(readCib(cib(DUMMY), { nowMs: 1, asSaved: true }).nowMs).toBe(1);
  });

  it('keeps a meta attribute on the group that sets it, and the members inherit it', () => {
    const meta = (id: string, value: string): string =>
      `<meta_attributes id="${id}"><nvpair id="${id}-t" name="target-role" value="${value}"/></meta_attributes>`;
    const model = readCib(cib(`<group id="site">${meta('m', 'Stopped')}${DUMMY}</group>`), { nowMs: 0 });
    const [group] = model.resources;
    expect(group).toMatchObject({ settings: { targetRole: 'Stopped' }, members: [{ id: 'web', settings: {} }] });
    expect(schedule(model).assignment.resources).toMatchObject([{ resource: 'web', nextNode: null }]);
  });

  it('gives identical plans for identical input', () => {
    const plan = () => JSON.stringify(schedule(readCib(cib(DUMMY), { nowMs: 0 })));
    expect(plan()).toBe(plan());
  });
});

/**
 * Tests that an oversized or corrupt CIB produces either a plan or an error that locates the problem, and never a
 * crash.
 */
import { isNyxError } from '@nyx/foundation';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { syntheticCib } from '../../tools/bench/synthetic-cluster.ts';
import { schedule } from '../schedule.ts';
import { readCib } from './read-cib.ts';

const dummy = (id: string): string => `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/>`;
const many = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => `r${index}`);
const meta = (name: string, value: string): string =>
  `<meta_attributes id="m-${name}"><nvpair id="n-${name}" name="${name}" value="${value}"/></meta_attributes>`;
const cib = (resources: string, constraints = ''): string => `<cib have-quorum="true"><configuration><crm_config/>
<nodes><node id="1" uname="n1"/></nodes><resources>${resources}</resources><constraints>${constraints}</constraints></configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>`;
const everybody = (count: number): string => {
  const refs = many(count).map((id) => `<resource_ref id="${id}"/>`);
  return ['s', 't'].map((id) => `<resource_set id="${id}" sequential="false">${refs.join('')}</resource_set>`).join('');
};
const plan = (text: string): string => {
  try {
    return JSON.stringify(schedule(readCib(text, { nowMs: 0 })));
  } catch (error) {
    return isNyxError(error) ? error.message : `crash: ${String(error)}`;
  }
};

describe('an error names the limit that is exceeded:', () => {
  it.each([
    [
      'instances of a clone',
      cib(`<clone id="c">${meta('clone-max', '1000000000')}${dummy('a')}</clone>`),
      '"c" would have',
    ],
    [
      'pairs of colocated resources',
      cib(many(400).map(dummy).join(''), `<rsc_colocation id="c">${everybody(400)}</rsc_colocation>`),
      'the colocations expand to more than',
    ],
    [
      'parts of a rule',
      cib(
        dummy('a'),
        `<rsc_location id="l" rsc="a">${many(25)
          .map((id, index) => `<rule id="${id}" score="1">${`<rule id-ref="r${index + 1}"/>`.repeat(2)}</rule>`)
          .join('')}<rule id="r25" score="1"/></rsc_location>`,
      ),
      'line 2, column',
    ],
    [
      'repetition in a pattern',
      cib(dummy('a'.repeat(50)), '<rsc_location id="l" rsc-pattern="^(a+)+!" node="n1" score="1"/>'),
      'repeats a group',
    ],
    [
      'operations to order',
      cib(dummy('a') + dummy('b'), '<rsc_order id="o" first="a" first-action="reload-agent" then="b"/>'),
      'is not a valid action for an ordering constraint',
    ],
  ])('%s', (_what, text, message) => {
    expect(plan(text)).toContain(message);
  });
});

it('accepts a pattern that repeats a group without alternatives or repetitions', () => {
  const constraint = '<rsc_location id="l" rsc-pattern="^(ab){2}[c+]*(d|e)f?$" node="n1" score="-INFINITY"/>';
  expect(plan(cib(dummy('ababcdf'), constraint))).toContain('"nextNode":null');
});

it('treats names of built-in object properties like any other name', () => {
  const primitive = `<primitive id="a" class="ocf" provider="heartbeat" type="Dummy">${meta('target-role', 'constructor')}
    <instance_attributes id="i"><nvpair id="p" name="constructor" value="1"/></instance_attributes></primitive>`;
  const probe = JSON.parse(plan(cib(primitive))).graph.actions.find(
    (action: { kind: string }) => action.kind === 'probe',
  );
  expect(Object.entries(probe.parameters)).toEqual([['constructor', '1']]);
});

const whole = syntheticCib({ nodes: 3, primitives: 20, mixture: 'mixed', situation: 'node-lost' });
const values = [...whole.matchAll(/="([^"]*)"/g)].map((match) => match[1] as string);
const value = fc.oneof(
  fc.constantFrom(...values),
  fc.constantFrom(
    '',
    '-1',
    '1e999',
    'INFINITY',
    '-INFINITY',
    'constructor',
    '__proto__',
    'true',
    'Promoted',
    'x'.repeat(999),
  ),
);
const places = [...whole.matchAll(/="[^"]*"/g)].map((match) => match.index);
const damage = fc.record({ place: fc.constantFrom(...places), value });

it('produces a plan or a located error for any corrupted attribute value', () => {
  fc.assert(
    fc.property(fc.array(damage, { minLength: 1, maxLength: 6 }), (damages) => {
      const inOrder = [...damages].sort((left, right) => right.place - left.place);
      const text = inOrder.reduce(
        (all, { place, value: put }) => all.slice(0, place) + all.slice(place).replace(/="[^"]*"/, () => `="${put}"`),
        whole,
      );
      expect(plan(text)).toMatch(/^\{|^line \d+, column \d+: |"/);
    }),
    { numRuns: 60 },
  );
});

it('schedules resources that are all colocated with each other, despite the many cycles', () => {
  const constraint = `<rsc_colocation id="o" score="INFINITY">${everybody(20)}</rsc_colocation>`;
  expect(plan(cib(many(20).map(dummy).join(''), constraint))).toContain('"summary"');
});

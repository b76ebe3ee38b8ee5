/** Tests how the placement and scores of a resource affect the resources colocated with it. */
import { expect, it } from 'vitest';
import { changesOf, did, PROBED, type SmallCib, STARTED, smallCib } from '../small-cib.ts';

const STATEFUL = 'class="ocf" provider="pacemaker" type="Stateful"';
const metaOf = (id: string, values: Readonly<Record<string, string>>): string =>
  `<meta_attributes id="${id}-meta">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</meta_attributes>`;
const primitive = (id: string, meta: Readonly<Record<string, string>> = {}): string =>
  `<primitive id="${id}" ${STATEFUL}>${metaOf(id, meta)}</primitive>`;
const clone = (id: string, inside: string, meta: Readonly<Record<string, string>> = {}): string =>
  `<clone id="${id}">${metaOf(id, meta)}${inside}</clone>`;
const together = (dependent: string, primary: string, score: string, roles = ''): string =>
  `<rsc_colocation id="${dependent}-${primary}" rsc="${dependent}" with-rsc="${primary}" score="${score}" ${roles}/>`;
const likes = (resource: string, node: string, score: string): string =>
  `<rsc_location id="${resource}-${node}" rsc="${resource}" node="${node}" score="${score}"/>`;
const on = (...ids: readonly string[]): string => ids.map((id) => did(id, [PROBED, STARTED], STATEFUL)).join('');
const plan = (parts: Omit<SmallCib, 'nodes'>): readonly string[] =>
  changesOf(smallCib({ nodes: ['n1', 'n2'], ...parts }));

it('a later group member does not follow an unmanaged earlier member onto a node that the group cannot use', () => {
  const group = `<group id="g">${primitive('first', { 'is-managed': 'false' })}${primitive('second')}</group>`;
  const resources = clone('c', primitive('a'), { promotable: 'true', 'target-role': 'Stopped' }) + group;
  const constraints = together('g', 'c', 'INFINITY', 'with-rsc-role="Promoted"');
  expect(plan({ resources, constraints, history: { n1: on('first') } })).toEqual([]);
});

it('a dependent stays with an unmanaged promoted instance on a banned node', () => {
  const resources = clone('c', primitive('a'), { promotable: 'true', 'is-managed': 'false' }) + primitive('web');
  const constraints = likes('c', 'n1', '-INFINITY') + together('web', 'c', 'INFINITY', 'with-rsc-role="Promoted"');
  const promoted = did('a', [PROBED, STARTED, { operation: 'promote' }], STATEFUL);
  expect(plan({ resources, constraints, history: { n1: promoted + on('web') } })).toEqual([]);
});

it('an instance of an interleaved cloned group pairs with the primary instance on its node', () => {
  const interleave = { interleave: 'true' };
  const resources =
    clone('c', `<group id="g">${primitive('a')}</group>`, interleave) + clone('d', primitive('b'), interleave);
  const constraints = together('c', 'd', 'INFINITY');
  const history = { n1: on('a', 'b'), n2: on('a', 'b') };
  expect(plan({ resources, constraints, history })).toEqual([]);
});

it('a primary moves for an anti-colocated dependent that has no other node, unless its stickiness is infinite', () => {
  const changes = (stickiness: string, dislike = '-INFINITY'): readonly string[] =>
    plan({
      resources: primitive('first', { 'resource-stickiness': stickiness }) + primitive('second'),
      constraints: together('second', 'first', '-INFINITY') + likes('second', 'n1', dislike),
      history: { n1: on('second') + did('first', [PROBED]), n2: on('first') + did('second', [PROBED]) },
    });
  const exchange = ['Move first n2 n1', 'Move second n1 n2'];
  expect([changes('0'), changes('100'), changes('100', '-100')]).toEqual([exchange, exchange, exchange]);
  expect(changes('INFINITY')).toEqual(['Stop second n1']);
});

it.each([
  ['50', 'n2'],
  ['-INFINITY', 'n1'],
])('a colocation of a later group member with score %s places the whole group', (score, node) => {
  const changes = plan({
    resources: `${primitive('db')}<group id="g">${primitive('ip')}${primitive('web')}</group>`,
    constraints:
      likes('db', 'n2', '1000') + likes('g', node === 'n1' ? 'n2' : 'n1', '1') + together('web', 'db', score),
  });
  expect(changes).toEqual(['Start db n2', `Start ip ${node}`, `Start web ${node}`]);
});

it('promotes anti-colocated clones on different nodes, regardless of the promotion score of the primary', () => {
  const resources =
    clone('c', primitive('a'), { promotable: 'true' }) + clone('d', primitive('b'), { promotable: 'true' });
  const constraints = together('c', 'd', '-INFINITY', 'rsc-role="Promoted" with-rsc-role="Promoted"');
  const transient = {
    n1: { 'master-a': '5', 'master-b': '50' },
    n2: { 'master-a': '7', 'master-b': '40' },
    n3: { 'master-a': '6' },
  };
  const history = { n1: on('a', 'b'), n2: on('a', 'b'), n3: on('a', 'b') };
  expect(changesOf(smallCib({ nodes: ['n1', 'n2', 'n3'], resources, constraints, history, transient }))).toEqual([
    'Promote a:1 Unpromoted n2 Promoted',
    'Promote b:0 Unpromoted n1 Promoted',
  ]);
});

it('assigns a promotable clone before a plain clone, so that a dependent of both can run', () => {
  const resources =
    primitive('web') +
    clone('a', primitive('one'), { 'clone-max': '1' }) +
    clone('z', primitive('two'), { promotable: 'true' });
  const constraints = together('web', 'a', 'INFINITY') + together('web', 'z', 'INFINITY', 'with-rsc-role="Promoted"');
  const parts = {
    resources,
    constraints,
    history: { n1: on('two'), n2: on('two') },
    transient: { n2: { 'master-two': '10' } },
  };
  expect(plan(parts)).toContain('Start web n2');
});

it('gives each of many anti-colocated resources its own node and keeps it there', () => {
  const many = Array.from({ length: 24 }, (_, place) => String(place).padStart(2, '0'));
  const nodes = many.map((number) => `n${number}`);
  const references = many.map((number) => `<resource_ref id="r${number}"/>`).join('');
  const changes = (history: Readonly<Record<string, string>>): readonly string[] =>
    changesOf(
      smallCib({
        nodes,
        resources: many.map((number) => primitive(`r${number}`)).join(''),
        constraints: `<rsc_colocation id="c" score="-INFINITY"><resource_set id="s">${references}</resource_set></rsc_colocation>`,
        history,
      }),
    );
  expect(changes({})).toEqual(many.map((number) => `Start r${number} n${number}`));
  const reversed = nodes.toReversed();
  expect(changes(Object.fromEntries(many.map((number, place) => [reversed[place], on(`r${number}`)])))).toEqual([]);
});

it('does not move a dependent to a group that is blocked by a failed stop', () => {
  const migratable = '<meta_attributes id="m"><nvpair id="a" name="allow-migrate" value="true"/></meta_attributes>';
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<group id="g"><primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/></group>
      <primitive id="b" class="ocf" provider="heartbeat" type="Dummy">${migratable}</primitive>`,
    constraints: '<rsc_colocation id="c" rsc="b" with-rsc="g" score="INFINITY"/>',
    history: { n1: did('b', [STARTED]), n2: did('a', [STARTED, { operation: 'stop', code: 1 }]) },
  });
  expect(changesOf(cib)).toEqual(['Stop b n1']);
});

it('does not start a dependent of an unplaced resource, even if the two are mutually colocated', () => {
  const resources = ['p', 'q', 'r'].map(
    (id) => `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/>`,
  );
  const cib = smallCib({
    nodes: ['n1'],
    resources: resources.join(''),
    constraints: `<rsc_location id="l" rsc="r" node="n1" score="-INFINITY"/>
      <rsc_order id="o" first="p" then="r" symmetrical="false"/>
      ${together('p', 'r', 'INFINITY')}${together('q', 'p', 'INFINITY')}${together('p', 'q', 'INFINITY')}`,
  });
  expect(changesOf(cib)).toEqual([]);
});

it('stops a dependent whose primary is anti-colocated with it', () => {
  const device = 'class="stonith" type="fence_dummy"';
  const cib = smallCib({
    nodes: ['n1'],
    resources: `<primitive id="a" ${device}/><primitive id="b" ${device}/>`,
    constraints: together('a', 'b', '-INFINITY') + together('b', 'a', 'INFINITY'),
    history: { n1: did('a', [{ ...STARTED, parameters: { old: '1' } }], device) + did('b', [STARTED], device) },
  });
  expect(changesOf(cib)).toEqual(['Restart a n1', 'Stop b n1']);
});

it('places the primary of a group member on a node where the whole group may run', () => {
  const resources = `${primitive('base')}<group id="g">${primitive('first')}${primitive('second')}</group>`;
  const constraints = `${together('second', 'base', 'INFINITY')}${likes('g', 'n1', '-INFINITY')}`;
  expect(plan({ resources, constraints, history: { n1: on('base', 'first', 'second') } })).toEqual([
    'Move base n1 n2',
    'Move first n1 n2',
    'Move second n1 n2',
  ]);
});

it('applies a colocation with a template or tag on one side, and ignores one with templates on both sides', () => {
  const inTemplate = (id: string, template: string): string => `<primitive id="${id}" template="${template}"/>`;
  const placed = (dependent: string, primary: string): readonly string[] =>
    plan({
      resources: `<template id="t" ${STATEFUL}/><template id="u" ${STATEFUL}/>${inTemplate('a', 't')}${inTemplate('b', 'u')}`,
      constraints: together(dependent, primary, 'INFINITY') + likes('a', 'n1', '10') + likes('b', 'n2', '20'),
    });
  expect(placed('t', 'b')).toEqual(['Start a n2', 'Start b n2']);
  expect(placed('a', 'u')).toEqual(['Start a n2', 'Start b n2']);
  expect(placed('t', 'u')).toEqual(['Start a n1', 'Start b n2']);
});

it('an anti-colocated interleaved clone avoids every instance of its primary', () => {
  const constraints = together('d', 'c', '-INFINITY');
  const clones = clone('c', primitive('a')) + clone('d', primitive('b'), { interleave: 'true' });
  expect(plan({ resources: clones, constraints })).toEqual(['Start a:0 n1', 'Start a:1 n2']);
});

/** Tests how role colocations, priorities and loss of quorum affect promotion. */
import { describe, expect, it } from 'vitest';
import { changesOf, type Done, did, PROBED, planOf, type SmallCib, STARTED, smallCib } from '../small-cib.ts';

const STATEFUL = 'class="ocf" provider="pacemaker" type="Stateful"';
const promotable = (id: string, inside: string): string =>
  `<clone id="${id}"><meta_attributes id="${id}-meta"><nvpair id="${id}-p" name="promotable" value="true"/>
    <nvpair id="${id}-s" name="promotion-scores" value="false"/>
    <nvpair id="${id}-m" name="promoted-max" value="2"/></meta_attributes>${inside}</clone>`;
const stateful = (id: string): string => `<primitive id="${id}" ${STATEFUL}/>`;
const preference = (resource: string, node: string, score: number): string =>
  `<rsc_location id="${resource}-${node}" rsc="${resource}" node="${node}" role="Promoted" score="${score}"/>`;
const plan = (parts: Omit<SmallCib, 'nodes'>, nodes: readonly string[] = ['n1', 'n2']): readonly string[] =>
  changesOf(smallCib({ nodes, ...parts }));

describe('a colocation of the unpromoted role', () => {
  const resources = promotable('c', stateful('a')) + promotable('d', stateful('b'));
  const preferences = preference('c', 'n1', 10) + preference('c', 'n2', 10) + preference('d', 'n2', 1);
  const between = (score: string): string =>
    `${preferences}<rsc_colocation id="col" rsc="c" rsc-role="Unpromoted" with-rsc="d" with-rsc-role="Promoted" score="${score}"/>`;

  it('discourages promotion on the node of the primary', () => {
    expect(plan({ resources, constraints: between('100') }).join()).toMatch(/Start a:\d n2/);
  });

  it('encourages promotion on the node of the primary if its score is negative', () => {
    expect(plan({ resources, constraints: between('-100') }).join()).toMatch(/Promote a:\d Stopped Promoted n2/);
  });
});

it('applies a mandatory anti-colocation of the unpromoted role to placement, before roles are chosen', () => {
  const constraints = `${preference('c', 'n2', 10)}<rsc_location id="l" rsc="p" node="n2" score="INFINITY"/>
    <rsc_colocation id="col" rsc="c" rsc-role="Unpromoted" with-rsc="p" score="-INFINITY"/>`;
  const resources = `${promotable('c', stateful('a'))}<primitive id="p" class="ocf" provider="heartbeat" type="Dummy"/>`;
  expect(plan({ resources, constraints })).toEqual(['Start a:0 n1', 'Start p n2']);
});

it('blocks a promote if the preceding start is blocked', () => {
  const document = smallCib({
    nodes: ['n1'],
    resources: promotable('c', stateful('a')),
    constraints: preference('c', 'n1', 10),
    history: { n1: did('a', [{ operation: 'monitor', code: 7, expected: 7 }], STATEFUL) },
  });
  expect(changesOf(document.replace('have-quorum="1"', 'have-quorum="0"'))).toEqual([
    'Promote a:0 Stopped Promoted n1 blocked',
  ]);
});

it('applies a ban for role Started to a promotable clone, with or without a rule', () => {
  const always = '<expression id="e" attribute="nowhere" operation="not_defined"/>';
  const rule = (role: string): string =>
    `<rsc_location id="l" rsc="c"><rule id="r" score="-INFINITY" ${role}>${always}</rule></rsc_location>`;
  const planWith = (constraints: string): readonly string[] =>
    plan({ resources: promotable('c', stateful('a')), constraints }, ['n1']);
  expect(planWith(rule('role="Started"'))).toEqual([]);
  expect(planWith(rule(''))).toEqual([]);
  expect(planWith('<rsc_location id="l" rsc="c" node="n1" score="-INFINITY" role="Started"/>')).toEqual([]);
});

it('applies a location constraint for role Unpromoted to all roles, because instances start unpromoted', () => {
  const location = '<rsc_location id="l" rsc="c" node="n1" role="Unpromoted" score="-INFINITY"/>';
  const constraints = preference('c', 'n1', 10) + preference('c', 'n2', 10) + location;
  expect(plan({ resources: promotable('c', stateful('a')), constraints })).toEqual(['Promote a:0 Stopped Promoted n2']);
});

describe('an unpromoted member of a promotable group with a failed promoted member', () => {
  const failed = { operation: 'promote', code: 1 };
  const history = { n1: did('a', [STARTED, failed], STATEFUL) + did('b', [STARTED], STATEFUL) };
  const resources = `<primitive id="x" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="xm">
    <nvpair id="xt" name="target-role" value="Stopped"/></meta_attributes></primitive>
    ${promotable('c', `<group id="g">${stateful('a')}${stateful('b')}</group>`)}`;

  it('restarts with that member', () => {
    expect(plan({ resources, history }, ['n1'])).toEqual([
      'Recover a:0 Promoted n1 Unpromoted',
      'Restart b:0 Unpromoted n1 Unpromoted',
    ]);
  });

  it('stops with that member', () => {
    const constraints = '<rsc_order id="o" first="x" then="c"/>';
    expect(plan({ resources, history, constraints }, ['n1'])).toEqual([
      'Stop a:0 Promoted n1',
      'Stop b:0 Unpromoted n1',
    ]);
  });
});

it('reports both roles when an instance moves', () => {
  const started = did('a', [STARTED], STATEFUL);
  const promoted = did('b', [STARTED, { operation: 'monitor', code: 9, intervalMs: 10_000 }], STATEFUL);
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: promotable('c', `<group id="g">${stateful('a')}${stateful('b')}</group>`).replace(
      'promoted-max" value="2"',
      'clone-max" value="1"',
    ),
    constraints: '<rsc_location id="l" rsc="c" node="n1" score="-INFINITY"/>',
    history: { n1: started + promoted },
  });
  expect(changesOf(cib)).toContain('Move a:0 Unpromoted n1 Unpromoted n2');
});

it('keeps an instance unpromoted next to a resource that its promoted role is anti-colocated with', () => {
  const single = promotable('c', stateful('a')).replace('name="promoted-max" value="2"', 'name="clone-max" value="1"');
  const on = (...operations: readonly Done[]): string =>
    did('a', operations, STATEFUL) + did('p', operations, STATEFUL);
  const constraints = `<rsc_location id="l" rsc="p" node="n2" score="INFINITY"/>
    <rsc_colocation id="col" rsc="c" rsc-role="Promoted" with-rsc="p" score="-INFINITY"/>`;
  const history = { n1: on(PROBED), n2: on(PROBED, STARTED) };
  const transient = { n2: { 'master-a': '5' } };
  expect(plan({ resources: single + stateful('p'), constraints, history, transient })).toEqual([]);
});

describe('a chain of interleaved clones whose first clone is never promoted', () => {
  const link = (id: string): string =>
    promotable(`${id}s`, stateful(id)).replace('</meta', `<nvpair id="${id}-i" name="interleave" value="true"/></meta`);
  const after = (first: string, then: string, action: string): string =>
    `<rsc_order id="${first}-${then}" first="${first}" first-action="promote" then="${then}" then-action="${action}"/>`;

  it.each(['promote', 'start'])('blocks the resource at the end of the chain (then-action=%s)', (action) => {
    const running = ['a', 'b', 'c'].map((id) => did(id, [PROBED, STARTED], STATEFUL)).join('');
    const parts = {
      resources: link('a') + link('b') + link('c') + stateful('ip'),
      constraints: after('as', 'bs', action) + after('bs', 'cs', action) + after('cs', 'ip', 'start'),
      history: { n1: running + did('ip', [PROBED], STATEFUL) },
      transient: { n1: { 'master-b': '5', 'master-c': '5' } },
    };
    expect(plan(parts, ['n1'])).toContain('Start ip n1 blocked');
  });
});

it('two unmanaged promoted instances are both monitored in the role that they have', () => {
  const history = did('a', [{ operation: 'monitor', code: 8, expected: 7 }], STATEFUL);
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<clone id="c"><primitive id="a" ${STATEFUL}>
      <operations><op id="m" name="monitor" interval="10s" role="Promoted"/></operations></primitive></clone>`,
    defaults: { promotable: 'true' },
    // With fencing enabled and no fence device, all resources are unmanaged.
    options: { 'stonith-enabled': 'true' },
    history: { n1: history, n2: history },
    transient: { n2: { 'master-a': '100' } },
  });
  expect(planOf(cib).graph.actions.map(({ id }) => id)).toEqual(['a:0_monitor_10000@n1', 'a:1_monitor_10000@n2']);
});

it('a fail count keeps banning a replica after its operation has got on-fail=ignore', () => {
  const ignoring = `<primitive id="a" ${STATEFUL}>
    <operations><op id="s" name="start" interval="0s" on-fail="ignore"/></operations></primitive>`;
  const planWith = (counts: Record<string, string>): readonly string[] =>
    plan({ resources: promotable('c', ignoring), transient: { n1: { 'master-a': '5', ...counts } } }, ['n1']);
  expect(planWith({})).toEqual(['Promote a:0 Stopped Promoted n1']);
  expect(planWith({ 'fail-count-a#start_0': 'INFINITY' })).toEqual([]);
});

it('a frozen partition does not promote an instance again whose demotion has failed', () => {
  const cib = smallCib({
    nodes: ['n1'],
    options: { 'no-quorum-policy': 'freeze' },
    resources: promotable('c', stateful('a')),
    history: { n1: did('a', [STARTED, { operation: 'promote' }, { operation: 'demote', code: 1 }], STATEFUL) },
    transient: { n1: { 'master-a': '5' } },
  });
  expect(changesOf(cib)).toEqual(['Recover a:0 Unpromoted n1 Promoted']);
  expect(changesOf(cib.replace('have-quorum="1"', 'have-quorum="0"'))).toEqual([
    'Recover a:0 Unpromoted n1 Unpromoted',
  ]);
});

/** Tests the placement, promotion and ordering of group members, clone instances and resource sets. */
import { describe, expect, it } from 'vitest';
import { actionsOf, changesOf, did, PROBED, planOf, STARTED, smallCib } from '../small-cib.ts';

const dummy = (id: string, meta = ''): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${meta}</primitive>`;
const metaOf = (id: string, values: Readonly<Record<string, string>>): string =>
  `<meta_attributes id="${id}-meta">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</meta_attributes>`;
const on = (...ids: readonly string[]): string => ids.map((id) => did(id, [PROBED, STARTED])).join('');
const off = (...ids: readonly string[]): string => ids.map((id) => did(id, [PROBED])).join('');
const pairs = (cib: string): readonly string[] =>
  planOf(cib)
    .graph.edges.map(({ first, then }) => `${first} ${then}`)
    .sort();

describe('a group member that is colocated with another resource', () => {
  it('moves the whole group to the node of that resource', () => {
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: `${dummy('base')}<group id="g">${dummy('a')}${dummy('b')}</group>`,
      constraints: '<rsc_colocation id="c" rsc="b" with-rsc="base" score="INFINITY"/>',
      history: { n1: on('a', 'b') + off('base'), n2: on('base') + off('a', 'b') },
    });
    expect(changesOf(cib)).toEqual(['Move a n1 n2', 'Move b n1 n2']);
  });
});

describe('an ordered resource set', () => {
  const sets = (inner: string): string => `<rsc_order id="o">
    <resource_set id="s1" sequential="false" ${inner}><resource_ref id="a"/><resource_ref id="b"/></resource_set>
    <resource_set id="s2" sequential="false"><resource_ref id="c"/></resource_set></rsc_order>`;
  const stopping = (id: string, constraints: string): readonly string[] => {
    const stopped = metaOf(id, { 'target-role': 'Stopped' });
    const resources = ['a', 'b', 'c'].map((each) => dummy(each, each === id ? stopped : '')).join('');
    return actionsOf(smallCib({ nodes: ['n1'], resources, constraints, history: { n1: on('a', 'b', 'c') } }));
  };

  it('with require-all=false keeps the next set running while one member runs', () => {
    expect(stopping('a', sets('require-all="false"'))).toEqual(['a_stop_0@n1']);
  });

  it('stops the next set by default when one member stops', () => {
    expect(stopping('a', sets(''))).toEqual(['a_stop_0@n1', 'c_stop_0@n1']);
  });

  it('with require-all=false does not block the stop of the previous set', () => {
    const constraints = `<rsc_order id="o"><resource_set id="s1"><resource_ref id="a"/></resource_set>
      <resource_set id="s2" sequential="false" require-all="false"><resource_ref id="b"/><resource_ref id="c"/></resource_set></rsc_order>`;
    const resources = `${dummy('a', metaOf('a', { 'target-role': 'Stopped' }))}${dummy('b')}${dummy('c')}`;
    const history = { n1: on('a') + off('b', 'c') };
    expect(changesOf(smallCib({ nodes: ['n1'], resources, constraints, history }))).toContain('Stop a n1');
  });
});

describe('instances of an ordered clone', () => {
  it('stop in sequence even if an instance between them keeps running', () => {
    const cib = smallCib({
      nodes: ['n1', 'n2', 'n3'],
      resources: `<clone id="c">${metaOf('c', { ordered: 'true' })}${dummy('a')}</clone>`,
      constraints: ['n1', 'n3']
        .map((node) => `<rsc_location id="l-${node}" rsc="c" node="${node}" score="-INFINITY"/>`)
        .join(''),
      history: { n1: on('a'), n2: on('a'), n3: on('a') },
    });
    expect(pairs(cib)).toContain('a:2_stop_0@n3 a:0_stop_0@n1');
  });
});

describe('the promotion of a cloned group', () => {
  it('follows a mandatory colocation regardless of promotion scores', () => {
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: `${dummy('base')}<clone id="c">${metaOf('c', { promotable: 'true' })}<group id="g">${dummy('a')}</group></clone>`,
      constraints: `<rsc_colocation id="col" rsc="c" rsc-role="Promoted" with-rsc="base" score="INFINITY"/>
        <rsc_location id="l" rsc="base" node="n1" score="INFINITY"/>`,
      history: { n1: on('a', 'base'), n2: on('a') + off('base') },
      transient: { n1: { 'master-a': '5' }, n2: { 'master-a': '50' } },
    });
    expect(changesOf(cib)).toEqual(['Promote a:0 Unpromoted n1 Promoted']);
  });
});

describe('two history entries for one resource on one node', () => {
  it('are resolved in favor of the first', () => {
    const history = { n1: on('a') + off('a') };
    expect(changesOf(smallCib({ nodes: ['n1'], resources: dummy('a'), history }))).toEqual([]);
  });
});

describe('a resource ordered after a cloned group', () => {
  it('does not start while no instance can start all of its members', () => {
    const stopped = metaOf('b', { 'target-role': 'Stopped' });
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: `<clone id="c"><group id="g">${dummy('a')}${dummy('b', stopped)}</group></clone>${dummy('v')}`,
      constraints: '<rsc_order id="o" first="c" then="v"/>',
      history: { n1: on('a') + off('b', 'v'), n2: off('a', 'b', 'v') },
    });
    expect(changesOf(cib)).toContain('Start v n1 blocked');
  });
});

describe('instances colocated with a role that the primary clone does not have', () => {
  it('are not restricted by the colocation', () => {
    const interleave = (id: string): string => metaOf(id, { interleave: 'true' });
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: `<clone id="c">${interleave('c')}${dummy('a')}</clone><clone id="d">${interleave('d')}${dummy('b')}</clone>`,
      constraints: `<rsc_location id="l" rsc="c" node="n1" score="-INFINITY"/>
        <rsc_colocation id="col" rsc="d" with-rsc="c" with-rsc-role="Promoted" score="INFINITY"/>`,
      history: { n1: off('a') + on('b'), n2: on('a', 'b') },
    });
    expect(changesOf(cib)).toEqual([]);
  });
});

describe('the history of a primitive whose id now belongs to a clone', () => {
  it('is deleted after the orphaned primitive has stopped', () => {
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: `<clone id="c">${dummy('a')}</clone>`,
      history: { n1: off('a') + on('c'), n2: off('a') + did('c', [{ operation: 'stop' }]) },
    });
    expect(actionsOf(cib)).toEqual(expect.arrayContaining(['c_delete_0@n1', 'c_delete_0@n2', 'c_stop_0@n1']));
    expect(pairs(cib)).toContain('c_stop_0@n1 c_delete_0@n1');
  });
});

describe('a partially migrated resource that has since stopped on the source', () => {
  it('is recovered by stop and start', () => {
    const ends = 'migrate_source="n1" migrate_target="n2"';
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: dummy('a', metaOf('a', { 'allow-migrate': 'true' })),
      constraints: '<rsc_location id="l" rsc="a" node="n2" score="-INFINITY"/>',
      history: {
        n1: did('a', [STARTED, { operation: 'migrate_to', more: ends }, { operation: 'stop', more: ends }]),
        n2: did('a', [{ operation: 'stop', secondsAgo: 9999 }]),
      },
    });
    expect(changesOf(cib)).toEqual(['Recover a n2 n1']);
  });
});

describe('the shutdown of a node', () => {
  it('waits for stops on that node, but not for probes on other nodes', () => {
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: dummy('a'),
      history: { n1: on('a') },
      transient: { n1: { shutdown: '1782863990' } },
    });
    const orders = pairs(cib).filter((pair) => pair.endsWith(' shutdown@n1'));
    expect(orders).toEqual(['a_stop_0@n1 shutdown@n1']);
  });
});

it('a unique clone has one instance per configured node, ignoring nodes that appear only in the status', () => {
  const cib = smallCib({
    nodes: ['n1'],
    resources: `<clone id="c">${metaOf('c', { 'globally-unique': 'true' })}${dummy('a')}</clone>`,
    otherStates: '<node_state id="gone" uname="gone"/>',
  });
  expect(changesOf(cib)).toEqual(['Start a:0 n1']);
  expect(actionsOf(cib).filter((action) => action.includes('monitor'))).toEqual(['a:0_monitor_0@n1']);
});

it('a constraint on the child of a clone applies to the clone', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<clone id="c">${dummy('a')}</clone>`,
    constraints: '<rsc_location id="l" rsc="a" node="n1" score="-INFINITY"/>',
    history: { n1: on('a'), n2: on('a') },
  });
  expect(changesOf(cib)).toEqual(['Stop a:0 n1']);
});

it('a group member does not migrate live while an earlier member is down', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<group id="g">${dummy('a')}${dummy('b', metaOf('b', { 'allow-migrate': 'true' }))}</group>`,
    constraints: '<rsc_location id="l" rsc="g" node="n1" score="-INFINITY"/>',
    history: { n1: off('a') + on('b'), n2: off('a', 'b') },
  });
  expect(changesOf(cib)).toEqual(['Start a n2', 'Move b n1 n2']);
});

it('stops later members of a cloned group whose primary is stopped, even if the first member is unmanaged', () => {
  const dummy = (id: string, name: string, value: string): string =>
    `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="${id}-m">
      <nvpair id="${id}-v" name="${name}" value="${value}"/></meta_attributes></primitive>`;
  const cib = smallCib({
    nodes: ['n1'],
    resources: `<clone id="c"><group id="g">${dummy('a', 'is-managed', 'false')}${dummy('b', 'priority', '0')}</group></clone>
      ${dummy('x', 'target-role', 'Stopped')}`,
    constraints: '<rsc_colocation id="k" rsc="c" with-rsc="x" score="INFINITY"/>',
    history: { n1: did('a', [STARTED]) + did('b', [STARTED]) },
  });
  expect(changesOf(cib)).toEqual(['Stop b:0 n1']);
});

it('does not probe a member of a cloned group on a node that has its history under any instance', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<clone id="c"><group id="g">${dummy('a')}${dummy('b')}</group></clone>`,
    history: { n1: did('a', [{ operation: 'stop', code: 193, status: -1 }]), n2: off('a', 'b') },
  });
  expect(actionsOf(cib).filter((id) => id.endsWith('_monitor_0@n2'))).toEqual([]);
});

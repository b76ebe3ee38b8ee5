/** Tests the ordering between actions of different resources. */
import { describe, expect, it } from 'vitest';
import { actionsOf, changesOf, type Done, did, PROBED, planOf, STARTED, smallCib } from '../small-cib.ts';

const metaOf = (id: string, values: Readonly<Record<string, string>>): string =>
  `<meta_attributes id="${id}-meta">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</meta_attributes>`;
const dummy = (id: string, meta: Readonly<Record<string, string>> = {}): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${metaOf(id, meta)}</primitive>`;
const on = (...ids: readonly string[]): string => ids.map((id) => did(id, [PROBED, STARTED])).join('');
const off = (...ids: readonly string[]): string => ids.map((id) => did(id, [PROBED])).join('');

/** Returns all direct and indirect predecessors of the action. */
function beforeOf(cib: string, action: string): readonly string[] {
  const { edges } = planOf(cib).graph;
  const found = new Set([action]);
  for (const then of found) for (const edge of edges) if (edge.then === then) found.add(edge.first);
  found.delete(action);
  return [...found].sort();
}

describe('consecutive resource sets in an ordering constraint', () => {
  const stopping = (sequential: string): readonly string[] => {
    const set = (id: string, ids: readonly string[]): string =>
      `<resource_set id="${id}" ${sequential}>${ids.map((each) => `<resource_ref id="${each}"/>`).join('')}</resource_set>`;
    const cib = smallCib({
      nodes: ['n1'],
      resources: ['a', 'b', 'c'].map((id) => dummy(id, { 'target-role': 'Stopped' })).join(''),
      constraints: `<rsc_order id="o">${set('s1', ['a', 'b'])}${set('s2', ['c'])}</rsc_order>`,
      history: { n1: on('a', 'c') + off('b') },
    });
    return beforeOf(cib, 'a_stop_0@n1');
  };

  it.each(['', 'sequential="true"'])('order the members around one without actions (%s)', (sequential) => {
    expect(stopping(sequential)).toEqual(['c_stop_0@n1']);
  });
});

describe('fencing a node that runs a multiple-active resource', () => {
  it('does not delay the stop on the other node', () => {
    const fence = '<primitive id="f" class="stonith" type="fence_dummy"/>';
    const lost = `<node_state id="9" uname="lost" in_ccm="false" crmd="offline" join="member" expected="member">
      <lrm id="9"><lrm_resources>${on('old')}</lrm_resources></lrm></node_state>`;
    const cib = smallCib({
      nodes: ['n1'],
      options: { 'stonith-enabled': 'true' },
      resources: fence,
      history: { n1: on('old') },
      otherNodes: '<node id="9" uname="lost"/>',
      otherStates: lost,
    });
    expect(beforeOf(cib, 'old_stop_0@n1')).toEqual([]);
  });
});

describe('an anonymous clone with requires=quorum', () => {
  const starting = (recorded: string): readonly string[] => {
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      constraints: '<rsc_location id="l" rsc="c" node="lost" score="-INFINITY"/>',
      options: { 'stonith-enabled': 'true' },
      resources: `<primitive id="f" class="stonith" type="fence_dummy"/><clone id="c">${dummy('a', { requires: 'quorum' })}</clone>`,
      history: { n1: off('a'), n2: off('a') },
      otherNodes: '<node id="9" uname="lost"/>',
      otherStates: `<node_state id="9" uname="lost" in_ccm="false" crmd="offline" join="member" expected="member">
          <lrm id="9"><lrm_resources>${recorded}</lrm_resources></lrm></node_state>`,
    });
    const starts = actionsOf(cib).filter((id) => /^a:\d_start/.test(id));
    return starts.flatMap((id) => beforeOf(cib, id));
  };

  it('starts an instance without waiting for the fencing of a node that has history for any instance', () => {
    expect(starting(on('a'))).not.toContain('fence_off@lost');
  });

  it('does not wait for the fencing of a lost node that has no history for the clone', () => {
    expect(starting('')).not.toContain('fence_off@lost');
  });
});

describe('a resource ordered after a set with require-all=false', () => {
  const sets = `<rsc_order id="o">
    <resource_set id="s1" sequential="false" require-all="false"><resource_ref id="a"/><resource_ref id="b"/></resource_set>
    <resource_set id="s2"><resource_ref id="vm"/></resource_set></rsc_order>`;
  const ban = (id: string): string => `<rsc_location id="l-${id}" rsc="${id}" node="n1" score="-INFINITY"/>`;
  const leaving = (ids: readonly string[]): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1', 'n2'],
        defaults: { 'resource-stickiness': '1' },
        resources: dummy('a') + dummy('b') + dummy('vm', { 'allow-migrate': 'true' }),
        constraints: sets + ids.map(ban).join(''),
        history: { n1: on('a', 'b', 'vm'), n2: off('a', 'b', 'vm') },
      }),
    ).filter((change) => change.includes('vm'));

  it('keeps running if one member of the set moves', () => {
    expect(leaving(['a'])).toEqual([]);
  });

  it('migrates live if it moves alone, but stops and starts if a member of the set moves too', () => {
    expect(leaving(['vm'])).toEqual(['Migrate vm n1 n2']);
    expect(leaving(['a', 'vm'])).toEqual(['Move vm n1 n2']);
  });
});

describe('a resource ordered after a clone', () => {
  const running = did('a', [STARTED]);
  const failed = did('a', [STARTED, { operation: 'monitor', code: 1, intervalMs: 10_000 }]);
  const changes = (first: string, second: string): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1', 'n2'],
        resources: `<clone id="c">${dummy('a')}</clone>${dummy('f')}`,
        constraints: '<rsc_order id="o" first="c" then="f"/>',
        history: { n1: first + did('f', [STARTED]), n2: second + did('f', [PROBED]) },
      }),
    );

  it('restarts with the instance on its own node', () => {
    expect(changes(failed, running)).toEqual(['Recover a:0 n1', 'Restart f n1']);
  });

  it('keeps running while an instance on another node is recovered', () => {
    expect(changes(running, failed)).toEqual(['Recover a:1 n2']);
  });
});

describe('two ordering constraints between the same resources', () => {
  const BOTH_WAYS = '<rsc_order id="o1" first="a" then="b"/>';
  const UP_ONLY = '<rsc_order id="o2" first="a" then="b" symmetrical="false"/>';
  const changes = (constraints: string): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1'],
        resources: dummy('a', { 'target-role': 'Stopped' }) + dummy('b'),
        constraints,
        history: { n1: on('a', 'b') },
      }),
    );

  it('both apply, regardless of configuration order', () => {
    expect(changes(UP_ONLY)).toEqual(['Stop a n1']);
    expect(changes(BOTH_WAYS + UP_ONLY)).toEqual(['Stop a n1', 'Stop b n1']);
    expect(changes(UP_ONLY + BOTH_WAYS)).toEqual(['Stop a n1', 'Stop b n1']);
  });
});

it('an order of two stops restarts nothing, for a start or for a recovery', () => {
  const planWith = (history: string): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1'],
        resources: ['db', 'web']
          .map((id) => `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/>`)
          .join(''),
        constraints: '<rsc_order id="o" first="db" first-action="stop" then="web" then-action="stop"/>',
        history: { n1: history + did('web', [STARTED]) },
      }),
    );
  expect(planWith(did('db', [PROBED]))).toEqual(['Start db n1']);
  const failed = { operation: 'monitor', intervalMs: 10_000, code: 1 };
  expect(planWith(did('db', [STARTED, failed]))).toEqual(['Recover db n1']);
});

it('does not stop a resource mutually ordered with one that failed to stop, in any configuration order', () => {
  const stuck = did('a', [PROBED, STARTED, { operation: 'stop', code: 1 }]);
  const cib = (resources: string): string =>
    smallCib({
      nodes: ['n1', 'n2'],
      resources,
      constraints: '<rsc_order id="o1" first="a" then="b"/><rsc_order id="o2" first="b" then="a"/>',
      history: { n1: on('b'), n2: stuck },
    });
  expect(actionsOf(cib(dummy('a') + dummy('b')))).not.toContain('b_stop_0@n1');
  expect(actionsOf(cib(dummy('b') + dummy('a')))).not.toContain('b_stop_0@n1');
});

it('a cloned group whose predecessor cannot start keeps its running members and starts no others', () => {
  const cib = smallCib({
    nodes: ['n1'],
    resources: `${dummy('x', { 'target-role': 'Stopped' })}<clone id="c"><group id="g">${dummy('a')}${dummy('b')}</group></clone>`,
    constraints: '<rsc_order id="o" first="x" then="c" symmetrical="false"/>',
    history: { n1: on('a') + off('b') },
  });
  expect(changesOf(cib)).toEqual(['Start b:0 n1 blocked']);
});

it('a stop does not wait for a start that is not due', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<group id="x">${dummy('a', { 'target-role': 'Stopped' })}</group><group id="g">${dummy('b', { 'target-role': 'Stopped' })}</group>`,
    constraints: '<rsc_order id="o" first="x" then="g" then-action="stop"/>',
    history: { n1: on('b'), n2: did('b', [{ operation: 'start', code: 6 }]) },
  });
  expect(changesOf(cib)).toEqual(['Stop b n1', 'Stop b n2']);
});

describe('a resource that is ordered after a clone and runs where the clone has no instance', () => {
  const failed: Done = { operation: 'monitor', intervalMs: 10_000, code: 7, secondsAgo: 5 };
  const planned = (...failing: readonly string[]): readonly string[] => {
    const history = (node: string): string => did('a', [PROBED, STARTED, ...(failing.includes(node) ? [failed] : [])]);
    const cib = smallCib({
      nodes: ['n1', 'n2', 'n3'],
      resources: `<clone id="c"><primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/></clone>
        <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>`,
      constraints: `<rsc_order id="o" first="c" then="web"/><rsc_location id="l" rsc="c" node="n3" score="-INFINITY"/>`,
      history: {
        n1: history('n1') + did('web', [PROBED]),
        n2: history('n2') + did('web', [PROBED]),
        n3: did('a', [PROBED]) + did('web', [STARTED]),
      },
    });
    return changesOf(cib);
  };

  it('restarts if all instances restart', () => {
    expect(planned('n1', 'n2')).toEqual(['Recover a:0 n1', 'Recover a:1 n2', 'Restart web n3']);
  });

  it('keeps running if one instance keeps running', () => {
    expect(planned('n1')).toEqual(['Recover a:0 n1']);
  });
});

describe('an optional ordering constraint', () => {
  const edges = (first: string): readonly string[] => {
    const dummy = (id: string, meta: string): string =>
      `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="${id}-m">${meta}</meta_attributes></primitive>`;
    const live = (id: string): string => `<nvpair id="${id}-live" name="allow-migrate" value="true"/>`;
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: dummy('a', first) + dummy('b', live('b')),
      constraints: `<rsc_order id="o" first="a" then="b" kind="Optional"/>
        <rsc_location id="l-a" rsc="a" node="n1" score="-INFINITY"/><rsc_location id="l-b" rsc="b" node="n1" score="-INFINITY"/>`,
      history: {
        n1: did('a', [PROBED, STARTED]) + did('b', [PROBED, STARTED]),
        n2: did('a', [PROBED]) + did('b', [PROBED]),
      },
    });
    return planOf(cib).graph.edges.map((edge) => `${edge.first} ${edge.then}`);
  };

  it('migrates the "then" resource away before the "first" resource stops', () => {
    expect(edges('<nvpair id="a-1" name="target-role" value="Stopped"/>')).toContain('b_stop_0@n1 a_stop_0@n1');
    expect(edges('<nvpair id="a-1" name="allow-migrate" value="true"/>')).toContain('b_stop_0@n1 a_stop_0@n1');
  });

  it('migrates the "then" resource after the "first" resource has restarted, if both orderings cannot be met', () => {
    const found = edges('');
    expect(found).toContain('a_start_0@n2 b_migrate_to_0@n1');
    expect(found).not.toContain('b_stop_0@n1 a_stop_0@n1');
  });
});

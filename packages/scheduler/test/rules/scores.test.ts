/** Tests how stickiness, failures and colocations contribute to node scores. */
import { describe, expect, it } from 'vitest';
import { changesOf, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

const DUMMY = 'class="ocf" provider="heartbeat" type="Dummy"';
const meta = (id: string, name: string, value: string): string =>
  `<meta_attributes id="${id}-meta"><nvpair id="${id}-${name}" name="${name}" value="${value}"/></meta_attributes>`;

describe('stickiness', () => {
  it.each(['-1', '-INFINITY'])('of %s does not move the resource', (value) => {
    const resources = `<primitive id="web" ${DUMMY}>${meta('web', 'resource-stickiness', value)}</primitive>`;
    const history = { n1: did('web', [PROBED, STARTED]), n2: did('web', [PROBED]) };
    expect(changesOf(smallCib({ nodes: ['n1', 'n2'], resources, history }))).toEqual([]);
  });
});

describe('failures', () => {
  const failed = { operation: 'monitor', intervalMs: 10_000, code: 1 };
  const plan = (counted: string): readonly string[] => {
    const resources = `<clone id="webs">${meta('webs', 'globally-unique', 'true')}<primitive id="web" ${DUMMY}>
      <operations><op id="m" name="monitor" interval="10s"/></operations></primitive></clone>`;
    const cib = smallCib({
      nodes: ['n1'],
      resources,
      history: { n1: did('web:0', [PROBED, STARTED, failed]) },
      transient: { n1: { counted: 'INFINITY' } },
    });
    return changesOf(cib.replace('name="counted"', `name="fail-count-${counted}#monitor_10000"`));
  };

  it('of a unique clone instance count only under the name of that instance', () => {
    expect(plan('web')).toEqual(['Recover web:0 n1']);
    expect(plan('web:0')).toEqual(['Stop web:0 n1']);
  });

  it('that are fatal also ban the resource from nodes allowed only by a constraint', () => {
    const cib = smallCib({
      nodes: ['n1'],
      options: { 'symmetric-cluster': 'false' },
      resources: `<primitive id="web" ${DUMMY}/>`,
      constraints: '<rsc_location id="l" rsc="web" node="n1" score="INFINITY"/>',
      history: { n1: did('web', [PROBED, { ...STARTED, code: 6 }]) },
    });
    expect(changesOf(cib)).toEqual(['Stop web n1']);
  });
});

describe('an anti-colocated dependent', () => {
  it('does not push its primary off a node where the dependent has a negative score', () => {
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: `<primitive id="first" ${DUMMY}/><primitive id="second" ${DUMMY}/>`,
      constraints: `<rsc_location id="l" rsc="second" node="n1" score="-50"/>
        <rsc_colocation id="c" rsc="second" with-rsc="first" score="-1000"/>`,
    });
    expect(changesOf(cib)).toEqual(['Start first n1', 'Start second n2']);
  });
});

describe('node health', () => {
  it.each([
    ['yellow', 'Start web n1'],
    ['green', 'Start web n2'],
  ])('still affects the preferences of a resource with allow-unhealthy-nodes (n2 is %s)', (color, change) => {
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      options: { 'node-health-strategy': 'progressive', 'node-health-base': '50', 'node-health-yellow': '-100' },
      resources: `<primitive id="web" ${DUMMY}>${meta('web', 'allow-unhealthy-nodes', 'true')}</primitive>`,
      constraints: '<rsc_location id="l" rsc="web" node="n2" score="3"/>',
      transient: { n2: { '#health-disk': color } },
    });
    expect(changesOf(cib)).toEqual([change]);
  });
});

it.each(['#cluster-name', '#site-name'])('a rule can read the cluster name as %s', (attribute) => {
  const placed = (name: string): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1', 'n2'],
        options: { 'cluster-name': name },
        resources: `<primitive id="web" ${DUMMY}/>`,
        constraints: `<rsc_location id="l" rsc="web"><rule id="r" score="-INFINITY">
          <expression id="e" attribute="${attribute}" operation="eq" value="west"/></rule></rsc_location>`,
      }),
    );
  expect(placed('west')).toEqual([]);
  expect(placed('east')).toEqual(['Start web n1']);
});

it.each([
  ['on a constraint applies to all roles', 'role="Started"', '', 'Start web n2'],
  ['on a rule applies to all roles', '', 'role="Started"', 'Start web n2'],
])('the role Started %s', (_, ofConstraint, ofRule, change) => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<primitive id="web" ${DUMMY}/>`,
    constraints: `<rsc_location id="l" rsc="web" ${ofConstraint}><rule id="r" score="100" ${ofRule}>
      <expression id="e" attribute="#uname" operation="eq" value="n2"/></rule></rsc_location>`,
  });
  expect(changesOf(cib)).toEqual([change]);
});

/** Tests which resources count against the capacity of a node. */
import { expect, it } from 'vitest';
import { changesOf, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

const DUMMY = 'class="ocf" provider="heartbeat" type="Dummy"';
const capacity = (id: string, cpu: number): string =>
  `<utilization id="${id}-u"><nvpair id="${id}-cpu" name="cpu" value="${cpu}"/></utilization>`;

it.each([
  ['has influence=false', 'influence="false"'],
  ['uses a node attribute', 'node-attribute="site"'],
])('requires capacity for a mandatory dependent too, even if the colocation %s', (_, attributes) => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    options: { 'placement-strategy': 'utilization' },
    resources: `<primitive id="base" ${DUMMY}/><primitive id="web" ${DUMMY}>${capacity('web', 3)}</primitive>`,
    constraints: `<rsc_location id="l" rsc="base" node="n1" score="1"/>
      <rsc_colocation id="c" rsc="web" with-rsc="base" score="INFINITY" ${attributes}/>`,
    history: { n1: did('base', [PROBED, STARTED]), n2: did('base', [PROBED]) },
  });
  const withRoom = cib.replace('uname="n2"/>', `uname="n2">${capacity('n2', 5)}</node>`);
  expect(changesOf(withRoom)).toEqual(['Move base n1 n2', 'Start web n2']);
});

it('counts the utilization of a bundled resource against the host of its container', () => {
  const planned = (first: number, second: number): readonly string[] =>
    changesOf(
      smallCib({
        nodes: [],
        options: { 'placement-strategy': 'utilization' },
        otherNodes: `<node id="1" uname="n1">${capacity('n1', first)}</node><node id="2" uname="n2">${capacity('n2', second)}</node>`,
        otherStates: ['1', '2']
          .map(
            (id) =>
              `<node_state id="${id}" uname="n${id}" in_ccm="true" crmd="online" join="member" expected="member"/>`,
          )
          .join(''),
        resources: `<bundle id="b"><docker image="i" replicas="1"/><network control-port="3121"/>
          <primitive id="app" class="ocf" provider="heartbeat" type="Dummy">${capacity('app', 4)}</primitive></bundle>`,
      }),
    );
  expect(planned(2, 8)).toEqual(expect.arrayContaining(['Start b-docker-0 n2', 'Start app:0 b-0']));
  expect(planned(2, 3)).not.toContainEqual(expect.stringMatching(/^Start b-docker-0 n\d$/));
});

const bundle = (container: string, network: string): string =>
  `<bundle id="b"><docker image="i" ${container}/><network ${network}/>
    <primitive id="app" ${DUMMY}>${capacity('app', 3)}</primitive></bundle>`;

it.each([
  ['b', 'disk'],
  ['disk', 'b'],
])('requires capacity for one container of a bundle when %s is colocated with %s', (dependent, primary) => {
  const cib = smallCib({
    nodes: ['n1', 'n2', 'n3'],
    options: { 'placement-strategy': 'minimal' },
    resources: `<primitive id="disk" ${DUMMY}>${capacity('disk', 1)}</primitive>${bundle('replicas="1"', 'control-port="3121"')}`,
    constraints: `<rsc_colocation id="c" rsc="${dependent}" with-rsc="${primary}" score="INFINITY"/>`,
  })
    .replace('uname="n1"/>', `uname="n1">${capacity('n1', 3)}</node>`)
    .replace('uname="n2"/>', `uname="n2">${capacity('n2', 4)}</node>`)
    .replace('uname="n3"/>', `uname="n3">${capacity('n3', 8)}</node>`);
  expect(changesOf(cib)).toEqual(expect.arrayContaining(['Start disk n2', 'Start b-docker-0 n2']));
});

it.each([
  ['control-port="3121"', ['Start b-docker-0 n1']],
  ['ip-range-start="192.0.2.1"', ['Start b-docker-0 n1', 'Start b-docker-1 n1']],
])('runs several containers of a bundle on one host only if they share no control port (%s)', (network, expected) => {
  const cib = smallCib({ nodes: ['n1'], resources: bundle('replicas="2" replicas-per-host="2"', network) });
  expect(changesOf(cib).filter((change) => change.includes('docker'))).toEqual(expected);
});

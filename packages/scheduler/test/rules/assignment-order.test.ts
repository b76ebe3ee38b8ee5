/** Tests the order in which resources are assigned to nodes. */
import { expect, it } from 'vitest';
import { changesOf, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

const primitive = (id: string, priority: string): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="${id}-meta">
  <nvpair id="${id}-priority" name="priority" value="${priority}"/></meta_attributes></primitive>`;

it('assigns the resource with the higher priority first, regardless of configuration order', () => {
  const resources = primitive('low', '0') + primitive('high', '1');
  const known = did('low', [PROBED]) + did('high', [PROBED]);
  const cib = smallCib({ nodes: ['n1', 'n2'], resources, history: { n1: known, n2: known } });
  expect(changesOf(cib)).toContain('Start high n1');
});

it('with utilization, does not assign a resource first because it may also run on a bundle node', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2', 'n3'],
    options: { 'placement-strategy': 'utilization' },
    resources: `${primitive('low', '0')}<primitive id="device" class="stonith" type="fence_dummy"/>
      <bundle id="b"><docker image="i" replicas="1"/><network control-port="3121"/>${primitive('app', '0')}</bundle>`,
    constraints: `<rsc_location id="l" rsc="low"><rule id="r" score="1">
      <expression id="e" attribute="site" operation="not_defined"/></rule></rsc_location>${['n1', 'n2', 'n3'].map((node) => `<rsc_location id="d-${node}" rsc="device" node="${node}" score="5"/>`).join('')}`,
    history: {
      n1:
        did('b-docker-0', [STARTED], 'class="ocf" provider="heartbeat" type="docker"') +
        did('b-0', [STARTED], 'class="ocf" provider="pacemaker" type="remote"'),
    },
  });
  expect(changesOf(cib)).toEqual(expect.arrayContaining(['Start device n2', 'Start low n3']));
});

it('with utilization, ranks a bundle by the host of its container, not by its bundle node', () => {
  const connection = 'class="ocf" provider="pacemaker" type="remote"';
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    options: { 'placement-strategy': 'utilization' },
    resources: `<bundle id="b"><docker image="i" replicas="1"/><network control-port="3121"/>${primitive('app', '0')}</bundle>
      ${primitive('web', '0')}`,
    history: {
      n2:
        did('b-docker-0', [STARTED], 'class="ocf" provider="heartbeat" type="docker"') +
        did('b-0', [STARTED], connection) +
        did('web', [STARTED]),
    },
    otherStates: `<node_state id="b-0" uname="b-0" remote_node="true"><lrm id="b-0"><lrm_resources>${did('app', [STARTED])}</lrm_resources></lrm></node_state>`,
  });
  // The bundle is assigned first, so n1 has fewer resources than n2 when web is assigned.
  expect(changesOf(cib)).toContain('Move web n2 n1');
});

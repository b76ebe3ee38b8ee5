/** Tests implicit resources (guest node connections and the parts of a bundle) and their orphans. */
import { describe, expect, it } from 'vitest';
import { digestOf } from '../../tools/fuzz/history.ts';
import { actionsOf, changesOf, did, NOW_SECONDS, PROBED, planOf, STARTED, smallCib } from '../small-cib.ts';

const REMOTE = 'class="ocf" provider="pacemaker" type="remote"';
const metaOf = (id: string, values: Readonly<Record<string, string>>): string =>
  `<meta_attributes id="${id}-meta">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</meta_attributes>`;
const guest = (container: string, node: string, meta: Readonly<Record<string, string>> = {}): string =>
  `<primitive id="${container}" class="ocf" provider="heartbeat" type="Dummy">${metaOf(container, { 'remote-node': node, ...meta })}</primitive>`;
const connected = (node: string): string => did(node, [PROBED, STARTED], REMOTE);
const noConnection = (node: string): string => did(node, [PROBED], REMOTE);

describe('an implicit resource', () => {
  it('inherits the resource defaults', () => {
    // The location score outweighs the container's stickiness alone, but not together with that of its connection.
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: guest('vm', 'guest'),
      constraints: '<rsc_location id="l" rsc="vm" node="n1" score="150"/>',
      defaults: { 'resource-stickiness': '100' },
      history: { n1: did('vm', [PROBED]) + noConnection('guest'), n2: did('vm', [STARTED]) + connected('guest') },
    });
    expect(changesOf(cib)).toEqual([]);
  });
});

describe('a guest node connection', () => {
  const cib = (meta: Readonly<Record<string, string>>): string =>
    smallCib({
      nodes: ['n1', 'n2'],
      resources: guest('vm', 'guest', { 'allow-migrate': 'true', ...meta }),
      constraints: '<rsc_location id="l" rsc="vm" node="n2" score="-INFINITY"/>',
      history: { n1: did('vm', [PROBED]) + noConnection('guest'), n2: did('vm', [STARTED]) + connected('guest') },
    });

  it('is stopped and started when its container migrates', () => {
    expect(changesOf(cib({}))).toEqual(['Migrate vm n2 n1', 'Move guest n2 n1']);
  });

  it('migrates with remote-allow-migrate=true', () => {
    expect(changesOf(cib({ 'remote-allow-migrate': 'true' }))).toEqual(['Migrate vm n2 n1', 'Migrate guest n2 n1']);
  });
});

describe('a bundle node', () => {
  it('runs other resources if a constraint places them there, but never its own container or connection', () => {
    const cib = smallCib({
      nodes: ['n1'],
      resources: `<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
        <bundle id="b"><docker image="i" replicas="1"/><network control-port="3121"/>
        <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></bundle>`,
      constraints: `<rsc_location id="web-inside" rsc="web" node="b-0" score="INFINITY" resource-discovery="exclusive"/>
        <rsc_location id="bundle-inside" rsc="b" node="b-0" score="INFINITY"/>`,
    });
    expect([...changesOf(cib)].sort()).toEqual([
      'Start app:0 b-0',
      'Start b-0 n1',
      'Start b-docker-0 n1',
      'Start web b-0',
    ]);
  });
});

describe('an implicit resource of a bundle', () => {
  const bundle = `<bundle id="b"><docker image="i" replicas="1"/><network control-port="3121"/>
    <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></bundle>`;
  const failure = 'id="b-0_last_failure_0"';

  it('counts as failed if a probe returns "invalid parameter"', () => {
    const probed = did(
      'b-docker-0',
      [{ operation: 'monitor', code: 2, expected: 7, more: 'op-digest="0"' }],
      'class="ocf" provider="heartbeat" type="docker"',
    );
    const cib = smallCib({ nodes: ['n1', 'n2'], resources: bundle, history: { n1: probed } });
    expect(changesOf(cib)).toContain('Recover b-docker-0 n1 n2');
  });

  it('counts as failed if the probe of the connection returns "not installed"', () => {
    const docker = did('b-docker-0', [STARTED], 'class="ocf" provider="heartbeat" type="docker"');
    const missing = did('b-0', [{ operation: 'monitor', code: 5, expected: 7 }], REMOTE);
    const history = { n1: missing, n2: docker + did('b-0', [STARTED], REMOTE) };
    expect(changesOf(smallCib({ nodes: ['n1', 'n2'], resources: bundle, history }))).toContain('Recover b-0 n2');
  });

  it('keeps a connection failure for the address of its own node, and clears one for another address', () => {
    const forgotten = (addr: string): boolean => {
      const done = { operation: 'monitor', code: 1, intervalMs: 30_000, parameters: { addr, port: '3121' } };
      const records = did('b-0', [done], REMOTE)
        .replace('id="b-0-0"', failure)
        .replace(/op-digest="\w+"/, `op-digest="${digestOf({ ...done.parameters, CRM_meta_timeout: '30000' })}"`);
      const cib = smallCib({ nodes: ['n1', 'n2'], resources: bundle, history: { n1: records } });
      return actionsOf(cib).includes('b-0_clear_failcount_0@n1');
    };
    expect(forgotten('n1')).toBe(false);
    expect(forgotten('n2')).toBe(true);
  });
});

describe('containers of a bundle', () => {
  const placed = (replicas: number, score: string): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1', 'n2'],
        resources: `<bundle id="b"><docker image="i" replicas="${replicas}"/></bundle>
          <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>`,
        constraints: `<rsc_location id="l" rsc="web" node="n2" score="500"/>
          <rsc_colocation id="c" rsc="web" with-rsc="b" score="${score}"/>`,
      }),
    ).filter((change) => change.includes('docker-0'));

  it('follow the preferences of a dependent', () => {
    expect(placed(1, 'INFINITY')).toEqual(['Start b-docker-0 n2']);
  });

  it('follow those preferences in replica order if every node gets a container', () => {
    expect(placed(2, 'INFINITY')).toEqual(['Start b-docker-0 n2']);
  });

  it('avoid a node from which their connection is banned, regardless of the replica count', () => {
    const failed = did('b-0', [{ operation: 'start', code: 5, more: 'op-digest=""' }], REMOTE);
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      resources: `<bundle id="b"><docker image="i" replicas="2"/><network control-port="3121"/>
        <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></bundle>`,
      history: { n1: failed },
    });
    const container = planOf(cib).assignment.resources.find(({ resource }) => resource === 'b-docker-0');
    expect(container?.nextNode).toBe('n2');
  });
});

describe('a guest node whose connection is on a node in maintenance mode', () => {
  it('is not fenced although its resources are unreachable', () => {
    const bundle = `<bundle id="b"><docker image="i" replicas="1"/><network control-port="3121"/>
      <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></bundle>`;
    const failed = did('b-0', [{ operation: 'start', code: 1 }], REMOTE);
    const cib = smallCib({
      nodes: [],
      options: { 'stonith-enabled': 'true' },
      resources: `<primitive id="power" class="stonith" type="fence_dummy"/>${bundle}`,
      otherNodes: `<node id="1" uname="n1"><instance_attributes id="a"><nvpair id="m" name="maintenance" value="true"/></instance_attributes></node>`,
      otherStates: `<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>${failed}</lrm_resources></lrm></node_state>
        <node_state id="b-0" uname="b-0" remote_node="true"><lrm id="b-0"><lrm_resources>${did('app', [STARTED])}</lrm_resources></lrm></node_state>`,
    });
    expect(changesOf(cib).filter((change) => change.startsWith('Fence'))).toEqual([]);
  });
});

describe('a guest node whose container is disabled', () => {
  const cib = (history: string, states = ''): string =>
    smallCib({
      nodes: ['n1'],
      resources: `${guest('vm', 'guest', { 'target-role': 'Stopped' })}
        <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>`,
      constraints: '<rsc_location id="l" rsc="web" node="n1" score="-INFINITY"/>',
      history: { n1: history + did('web', [PROBED]) },
      otherStates: states,
    });

  it('is still assigned a resource that has no other node, but the start is blocked', () => {
    expect(changesOf(cib(did('vm', [PROBED])))).toEqual(['Start web guest blocked']);
  });

  it('has its resources stopped', () => {
    const inside = `<node_state id="guest" uname="guest" remote_node="true"><lrm id="guest"><lrm_resources>
      ${did('web', [STARTED])}</lrm_resources></lrm></node_state>`;
    expect(changesOf(cib(did('vm', [STARTED]) + connected('guest'), inside))).toContain('Stop web guest');
  });
});

describe('an orphaned fence device', () => {
  it('counts as a fence device while it has operation history', () => {
    const fence = did('power', [PROBED], 'class="stonith" type="fence_dummy"');
    const cib = (history: string): string =>
      smallCib({
        nodes: ['n1'],
        options: { 'stonith-enabled': 'true' },
        resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
        history: { n1: did('web', [PROBED]) + history },
      });
    expect(changesOf(cib(''))).toEqual([]);
    expect(changesOf(cib(did('power', [], 'class="stonith" type="fence_dummy"')))).toEqual([]);
    expect(changesOf(cib(fence))).toEqual(['Start web n1']);
  });
});

describe('expired failures on a guest node', () => {
  const monitor = { operation: 'monitor', intervalMs: 10_000, code: 1 };
  const cleared = (container: string, connection: string, inside = ''): readonly string[] =>
    actionsOf(
      smallCib({
        nodes: ['n1'],
        options: { 'stonith-enabled': 'true' },
        resources: `<primitive id="power" class="stonith" type="fence_dummy"/>${guest('vm', 'guest')}
          <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">${metaOf('web', { 'failure-timeout': '10min' })}</primitive>
          <primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>`,
        history: { n1: container + connection + did('web', [PROBED]) },
        otherStates: `<node_state id="guest" uname="guest" remote_node="true"><transient_attributes id="guest">
          <instance_attributes id="g"><nvpair id="g-1" name="fail-count-web#monitor_10000" value="1"/>
            <nvpair id="g-2" name="last-failure-web#monitor_10000" value="${NOW_SECONDS - 3600}"/></instance_attributes>
          </transient_attributes><lrm id="guest"><lrm_resources>${did('web', [STARTED, monitor])}${inside}</lrm_resources></lrm></node_state>`,
      }),
    ).filter((action) => action.includes('clear_failcount'));

  it('are cleared', () => {
    expect(cleared(did('vm', [STARTED]), connected('guest'))).toEqual(['web_clear_failcount_0@guest']);
  });

  it('are not cleared explicitly if the guest is being recovered', () => {
    expect(cleared(did('vm', [STARTED, monitor]), connected('guest'))).toEqual([]);
  });

  it('are cleared if the guest is not running, even after a failed stop on it', () => {
    const stuck = did('db', [{ operation: 'stop', code: 1 }]);
    expect(cleared(did('vm', [PROBED]), noConnection('guest'), stuck)).toEqual(['web_clear_failcount_0@guest']);
  });
});

describe('a remote or guest node', () => {
  const planWith = (template: string, primitive: string): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1'],
        resources: `<template id="t" ${template}</template>${primitive}<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>`,
        constraints: '<rsc_location id="l" rsc="web" node="n1" score="-INFINITY"/>',
        otherStates: '<node_state id="far" uname="far" remote_node="true"/>',
      }),
    );
  const guest = '<meta_attributes id="m"><nvpair id="m-1" name="remote-node" value="far"/></meta_attributes>';
  const dummy = 'class="ocf" provider="heartbeat" type="Dummy"';
  const remote = 'class="ocf" provider="pacemaker" type="remote"';

  it('is not created from settings inherited from a template', () => {
    expect(planWith(`${dummy}>${guest}`, '<primitive id="vm" template="t"/>')).toEqual(['Start vm n1']);
    expect(planWith(`${remote}>`, '<primitive id="far" template="t"/>')).toEqual(['Start far n1']);
  });

  it('is created from settings on the primitive itself', () => {
    const own = `<primitive id="vm" ${dummy}>${guest}</primitive>`;
    expect(planWith(`${dummy}>`, own)).toEqual(['Start vm n1', 'Start web far', 'Start far n1']);
    expect(planWith(`${dummy}>`, `<primitive id="far" ${remote}/>`)).toEqual(['Start far n1', 'Start web far']);
  });
});

it('clears a bundle connection failure if the container moves to a node other than the failed address', () => {
  const docker = 'class="ocf" provider="heartbeat" type="docker"';
  const failed = { ...PROBED, code: 6, parameters: { addr: 'n2', port: '3121' } };
  const tried = did('b-0', [failed], REMOTE).replace('id="b-0-0"', 'id="b-0_last_failure_0"');
  const forgotten = (unwanted: string): readonly string[] =>
    actionsOf(
      smallCib({
        nodes: ['n1', 'n2'],
        resources: `<bundle id="b"><docker image="i" replicas="1"/><network control-port="3121"/>
          <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></bundle>`,
        constraints: `<rsc_location id="l" rsc="b" node="${unwanted}" score="-INFINITY"/>`,
        history: { n1: tried, n2: did('b-docker-0', [STARTED], docker) },
      }),
    ).filter((action) => action.includes('clear_failcount'));
  expect(forgotten('n1')).toEqual([]);
  expect(forgotten('n2')).toEqual(['b-0_clear_failcount_0@n1']);
});

it('keeps the fail count of a bundle connection if the container moves to the failed address', () => {
  const docker = 'class="ocf" provider="heartbeat" type="docker"';
  const tried = { ...STARTED, code: 2, parameters: { addr: 'n2', port: '3121' } };
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<bundle id="b"><docker image="i" replicas="1"/><network control-port="3121"/>
      <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></bundle>`,
    constraints: '<rsc_location id="l" rsc="b" node="n1" score="-INFINITY"/>',
    history: { n1: did('b-docker-0', [STARTED], docker) + did('b-0', [tried], REMOTE) },
    transient: { n1: { 'fail-count-b-0#start_0': 'INFINITY' } },
  });
  expect(actionsOf(cib)).toContain('b-docker-0_start_0@n2');
  expect(actionsOf(cib)).not.toContain('b-0_clear_failcount_0@n1');
});

it('places a dependent of a bundle with a container, even if the bundle prefers to follow the dependent', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2', 'n3'],
    resources: `<bundle id="b"><docker image="i" replicas="2"/></bundle>
      <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>`,
    constraints: `<rsc_colocation id="together" rsc="b" with-rsc="web" score="100"/>
      <rsc_colocation id="must" rsc="web" with-rsc="b" score="INFINITY"/>
      <rsc_location id="l" rsc="b" node="n1" score="-INFINITY"/><rsc_location id="m" rsc="web" node="n1" score="1000"/>`,
  });
  expect(changesOf(cib)).toContain('Start web n2');
});

it('runs the connection to a container on a guest node on the host of that guest', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `${guest('vm', 'guest')}<bundle id="b"><docker image="i" replicas="1"/><network control-port="3121"/>
      <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></bundle>`,
    constraints: '<rsc_location id="l" rsc="b" node="guest" score="20000"/>',
    history: { n1: did('vm', [PROBED]) + noConnection('guest'), n2: did('vm', [STARTED]) + connected('guest') },
  });
  expect(changesOf(cib)).toEqual(expect.arrayContaining(['Start b-docker-0 guest', 'Start b-0 n2']));
});

it('applies resource defaults with an agent rule to implicit connections', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: guest('vm', 'guest'),
    constraints: '<rsc_location id="l" rsc="vm" node="n1" score="150"/>',
    history: { n1: did('vm', [PROBED]) + noConnection('guest'), n2: did('vm', [STARTED]) + connected('guest') },
  });
  const byAgent = `<rsc_defaults><meta_attributes id="d"><rule id="dr" score="INFINITY">
    <rsc_expression id="de" class="ocf" provider="pacemaker"/></rule>
    <nvpair id="dn" name="resource-stickiness" value="200"/></meta_attributes>`;
  expect(changesOf(cib)).toEqual(['Move vm n2 n1', 'Move guest n2 n1']);
  expect(changesOf(cib.replace('<rsc_defaults>', byAgent))).toEqual([]);
});

it('places a dependent of a resource on a bundle node on that node, not on its host', () => {
  const web = '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>';
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<group id="g">${web}${web.replace('web', 'log')}</group><bundle id="b"><docker image="i" replicas="1"/>
      <network control-port="3121"/><primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></bundle>`,
    constraints: `<rsc_location id="l" rsc="g" node="b-0" score="INFINITY"/>
      <rsc_location id="m" rsc="log" node="b-0" score="0"/>`,
    history: {
      n1:
        did('b-docker-0', [STARTED], 'class="ocf" provider="heartbeat" type="docker"') + did('b-0', [STARTED], REMOTE),
    },
  });
  expect(changesOf(cib)).toEqual(expect.arrayContaining(['Start web b-0', 'Start log b-0']));
});

it.each([
  ['a rule with boolean-op=or does not place', 'or', 'Start web n1'],
  ['any other rule places', 'and', 'Start web b-0'],
])('%s a resource on a bundle node', (_, operator, change) => {
  const cib = smallCib({
    nodes: ['n1'],
    resources: `<bundle id="b"><docker image="i" replicas="1"/><network control-port="3121"/>
      <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></bundle>
      <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>`,
    constraints: `<rsc_location id="l" rsc="web"><rule id="r" score="100" boolean-op="${operator}">
      <expression id="e" attribute="#uname" operation="ne" value="n1"/></rule></rsc_location>`,
    history: {
      n1:
        did('b-docker-0', [STARTED], 'class="ocf" provider="heartbeat" type="docker"') + did('b-0', [STARTED], REMOTE),
    },
  });
  expect(changesOf(cib)).toContain(change);
});

describe('an orphaned guest node', () => {
  const connection = did('guest', [STARTED], REMOTE).replace('<lrm_resource', '<lrm_resource container="vm"');
  const container = did('vm', [STARTED]);

  it.each([
    ['before', container + connection],
    ['after', connection + container],
  ])('stops with its container when the history lists the container %s the connection', (_, history) => {
    const cib = smallCib({
      nodes: ['n1'],
      resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
      history: { n1: history + did('web', [STARTED]) },
      otherStates: '<node_state id="guest" uname="guest" remote_node="true"/>',
    });
    // No probes run on the guest node that is being removed.
    expect(actionsOf(cib)).toEqual(['guest_delete_0@n1', 'guest_stop_0@n1', 'vm_delete_0@n1', 'vm_stop_0@n1']);
    expect(planOf(cib).graph.edges).toContainEqual({ first: 'guest_stop_0@n1', then: 'vm_stop_0@n1' });
  });
});

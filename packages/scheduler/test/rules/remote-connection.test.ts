/** Tests resources on a remote or guest node whose connection is restarting, unmanaged or stopping. */
import { describe, expect, it } from 'vitest';
import { changesOf, did, PROBED, planOf, STARTED, smallCib } from '../small-cib.ts';

const REMOTE = 'class="ocf" provider="pacemaker" type="remote"';
const DUMMY = 'class="ocf" provider="heartbeat" type="Dummy"';
const plan = (constraint: string): readonly string[] =>
  changesOf(
    smallCib({
      nodes: ['n1'],
      resources: `<primitive id="far" ${REMOTE}>${constraint}</primitive><primitive id="web" ${DUMMY}/>`,
      history: { n1: did('web', [PROBED]) + did('far', [PROBED, { ...STARTED, parameters: { old: '1' } }], REMOTE) },
      otherStates: `<node_state id="far" uname="far" remote_node="true"><lrm id="far"><lrm_resources>
        ${did('web', [STARTED])}</lrm_resources></lrm></node_state>`,
    }),
  );

it('keeps resources running on a remote node whose connection restarts', () => {
  expect(plan('')).toEqual(['Restart far n1']);
});

it('moves resources off a remote node whose connection stops', () => {
  const stopped = '<meta_attributes id="meta"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>';
  expect(plan(stopped)).toEqual(['Stop far n1', 'Move web far n1']);
});

const meta = (id: string, name: string, value: string): string =>
  `<meta_attributes id="${id}-meta"><nvpair id="${id}-${name}" name="${name}" value="${value}"/></meta_attributes>`;

it('does not migrate live from a remote node while its connection restarts', () => {
  const leaving = (parameters: Readonly<Record<string, string>>): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1'],
        resources: `<primitive id="far" ${REMOTE}/><primitive id="web" ${DUMMY}>${meta('web', 'allow-migrate', 'true')}</primitive>`,
        constraints: '<rsc_location id="l" rsc="web" node="n1" score="100"/>',
        history: { n1: did('web', [PROBED]) + did('far', [PROBED, { ...STARTED, parameters }], REMOTE) },
        otherStates: `<node_state id="far" uname="far" remote_node="true"><lrm id="far"><lrm_resources>
          ${did('web', [STARTED])}</lrm_resources></lrm></node_state>`,
      }),
    );
  expect(leaving({})).toEqual(['Migrate web far n1']);
  expect(leaving({ old: '1' })).toEqual(['Restart far n1', 'Move web far n1']);
});

it('starts a live migration to a remote node only after its connection has restarted', () => {
  const cib = smallCib({
    nodes: ['n1'],
    resources: `<primitive id="far" ${REMOTE}/><primitive id="web" ${DUMMY}>${meta('web', 'allow-migrate', 'true')}</primitive>`,
    constraints: '<rsc_location id="l" rsc="web" node="far" score="100"/>',
    history: { n1: did('web', [STARTED]) + did('far', [PROBED, { ...STARTED, parameters: { old: '1' } }], REMOTE) },
    otherStates: `<node_state id="far" uname="far" remote_node="true"><lrm id="far"><lrm_resources>
      ${did('web', [PROBED])}</lrm_resources></lrm></node_state>`,
  });
  expect(changesOf(cib)).toEqual(['Restart far n1', 'Migrate web n1 far']);
  const edges = planOf(cib).graph.edges.map(({ first, then }) => `${first} ${then}`);
  expect(edges).toContain('far_start_0@n1 web_migrate_to_0@n1');
});

it('stops a connection even if the resources on its node cannot migrate live', () => {
  const cib = smallCib({
    nodes: ['n1'],
    resources: `<primitive id="far" ${REMOTE}>${meta('far', 'target-role', 'Stopped')}</primitive>
      <primitive id="web" ${DUMMY}>${meta('web', 'allow-migrate', 'true')}</primitive>`,
    history: { n1: did('web', [PROBED]) + did('far', [PROBED, STARTED], REMOTE) },
    otherStates: `<node_state id="far" uname="far" remote_node="true"><lrm id="far"><lrm_resources>
      ${did('web', [STARTED])}</lrm_resources></lrm></node_state>`,
  });
  expect(changesOf(cib)).toEqual(['Stop far n1', 'Move web far n1']);
});

it('uses a remote node again after a connection failure if fencing is disabled', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: `<primitive id="far" ${REMOTE}/><primitive id="web" ${DUMMY}/>`,
    constraints: '<rsc_location id="l" rsc="web" node="far" score="100"/>',
    history: { n1: did('far', [{ operation: 'start', code: 1 }], REMOTE) },
  });
  expect(changesOf(cib)).toContain('Start web far');
});

it('an unmanaged connection puts its node in maintenance mode once the node has a status entry', () => {
  const unmanaged = '<meta_attributes id="meta"><nvpair id="u" name="is-managed" value="false"/></meta_attributes>';
  const cib = (otherStates: string): string =>
    smallCib({
      nodes: ['n1'],
      resources: `<primitive id="far" ${REMOTE}>${unmanaged}</primitive><primitive id="web" ${DUMMY}/>`,
      constraints: '<rsc_location id="l" rsc="web" node="far" score="100"/>',
      history: { n1: did('far', [STARTED], REMOTE) + did('web', [PROBED]) },
      otherStates,
    });
  expect(changesOf(cib(''))).toEqual(['Start web far']);
  expect(changesOf(cib('<node_state id="far" uname="far" remote_node="true"/>'))).toEqual(['Start web n1']);
});

it('migrates a resource live off a guest node before the guest stops', () => {
  const meta = (id: string, name: string, value: string): string =>
    `<meta_attributes id="${id}"><nvpair id="${id}-v" name="${name}" value="${value}"/></meta_attributes>`;
  const cib = smallCib({
    nodes: ['n1'],
    resources: `<primitive id="vm" ${DUMMY}>${meta('g', 'remote-node', 'guest')}${meta('t', 'target-role', 'Stopped')}</primitive>
      <primitive id="web" ${DUMMY}>${meta('w', 'allow-migrate', 'true')}</primitive>`,
    history: { n1: did('vm', [STARTED]) + did('guest', [STARTED], REMOTE) + did('web', [PROBED]) },
    otherStates: `<node_state id="guest" uname="guest" remote_node="true"><lrm id="guest"><lrm_resources>
      ${did('web', [STARTED])}</lrm_resources></lrm></node_state>`,
  });
  expect(changesOf(cib)).toEqual(['Stop vm n1', 'Migrate web guest n1', 'Stop guest n1']);
  const edges = planOf(cib).graph.edges.map(({ first, then }) => `${first} ${then}`);
  expect(edges).toContain('web_migrate_to_0@guest guest_stop_0@n1');
});

it('an implicit remote node has only the built-in attribute #kind until its status is read', () => {
  const seen = `<node_state id="far" uname="far" remote_node="true"><lrm id="far"><lrm_resources>
    ${did('web', [PROBED])}</lrm_resources></lrm></node_state>`;
  const placed = (attribute: string, value: string, otherStates: string, connection = STARTED): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1'],
        resources: `<primitive id="far" ${REMOTE}/><primitive id="web" ${DUMMY}/>`,
        constraints: `<rsc_location id="l" rsc="web"><rule id="r" score="-INFINITY">
          <expression id="e" attribute="${attribute}" operation="eq" value="${value}"/></rule></rsc_location>`,
        history: { n1: did('far', [connection], REMOTE) + did('web', [PROBED]) },
        otherStates,
      }),
    );
  expect(placed('#kind', 'remote', '')).toEqual(['Start web n1']);
  expect(placed('#uname', 'far', '')).toEqual(['Start web far']);
  expect(placed('#uname', 'far', seen)).toEqual(['Start web n1']);
  // With fencing disabled, the status of a remote node is read only once its connection is up.
  expect(placed('#uname', 'far', seen, PROBED)).toEqual(['Start far n1', 'Start web far']);
});

describe('a remote node whose connection was on a lost host', () => {
  const changes = (onFail: string): readonly string[] => {
    const failed = {
      operation: 'monitor',
      code: 7,
      intervalMs: 10_000,
      more: 'op-digest="c2bbc6a8bf2ee3b10c4a8ff2fd7d3a1c"',
    };
    return changesOf(
      smallCib({
        nodes: ['n1'],
        options: { 'stonith-enabled': 'true' },
        resources: `<primitive id="power" class="stonith" type="fence_dummy"/><primitive id="far" ${REMOTE}/>
          <primitive id="web" ${DUMMY}><operations><op id="op" name="monitor" interval="10s" on-fail="${onFail}"/></operations></primitive>`,
        constraints: '<rsc_location id="l" rsc="web" node="far" score="100"/>',
        otherNodes: '<node id="9" uname="n9"/>',
        otherStates: `<node_state id="9" uname="n9" in_ccm="false" crmd="offline" join="member" expected="member"><lrm id="n9"><lrm_resources>
          ${did('far', [STARTED], REMOTE)}</lrm_resources></lrm></node_state>
          <node_state id="far" uname="far" remote_node="true"><lrm id="far"><lrm_resources>
          ${did('web', [STARTED, failed])}</lrm_resources></lrm></node_state>`,
      }),
    );
  };

  it('is reconnected from another host, and its failed resources recover in place', () => {
    expect(changes('restart')).toEqual(expect.arrayContaining(['Move far n9 n1', 'Recover web far']));
    expect(changes('restart')).not.toContain('Fence reboot far');
  });

  it('is fenced if a failed operation on it has on-fail=fence', () => {
    expect(changes('fence')).toContain('Fence reboot far');
  });
});

it('restarts the connection of a lost host on another node without waiting for fencing', () => {
  const cib = smallCib({
    nodes: ['n1'],
    options: { 'stonith-enabled': 'true' },
    resources: `<primitive id="power" class="stonith" type="fence_dummy"/><primitive id="far" ${REMOTE}/>
      <primitive id="web" ${DUMMY}/><primitive id="local" ${DUMMY}/>`,
    constraints: '<rsc_location id="l" rsc="local" node="far" score="-INFINITY"/>',
    history: { n1: did('web', [PROBED]) + did('far', [PROBED], REMOTE) + did('local', [PROBED]) },
    otherNodes: '<node id="2" uname="n2"/>',
    otherStates: `<node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="down" expected="member"><lrm id="2"><lrm_resources>
        ${did('far', [STARTED], REMOTE)}${did('local', [STARTED])}</lrm_resources></lrm></node_state>
      <node_state id="far" uname="far" remote_node="true"><lrm id="far"><lrm_resources>
        ${did('web', [STARTED])}</lrm_resources></lrm></node_state>`,
  });
  const orders = planOf(cib).graph.edges.map(({ first, then }) => `${first} ${then}`);
  expect(changesOf(cib)).toEqual(expect.arrayContaining(['Fence reboot n2', 'Move far n2 n1']));
  expect(orders).toContain('fence_reboot@n2 local_start_0@n1');
  expect(orders).not.toContain('fence_reboot@n2 far_start_0@n1');
});

describe('a node attribute of a remote node', () => {
  const start = (attribute: string, fencing: string, withState: boolean): readonly string[] => {
    const asked = `<instance_attributes id="a"><nvpair id="b" name="${attribute}" value="1"/></instance_attributes>`;
    return changesOf(
      smallCib({
        nodes: ['n1'],
        options: { 'stonith-enabled': fencing },
        resources: `<primitive id="far" ${REMOTE}/><primitive id="web" ${DUMMY}/><primitive id="f" class="stonith" type="fence_dummy"/>`,
        constraints: '<rsc_location id="l" rsc="web" node="far" score="100"/>',
        otherNodes: `<node id="far" uname="far" type="remote">${asked}</node>`,
        otherStates: withState ? '<node_state id="far" uname="far" remote_node="true"/>' : '',
      }),
    );
  };

  it.each(['standby', 'maintenance', 'shutdown'])(
    'takes effect only if the status of the node is read: %s',
    (attribute) => {
      expect(start(attribute, 'true', true)).not.toContain('Start web far');
      expect(start(attribute, 'true', false)).toContain('Start web far');
      expect(start(attribute, 'false', true)).toContain('Start web far');
    },
  );
});

it('ignores fail counts on a remote node whose status is not read', () => {
  const start = (fencing: string): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1'],
        options: { 'stonith-enabled': fencing },
        resources: `<primitive id="far" ${REMOTE}/><primitive id="web" ${DUMMY}/><primitive id="f" class="stonith" type="fence_dummy"/>`,
        constraints: '<rsc_location id="l" rsc="web" node="far" score="100"/>',
        otherStates: `<node_state id="far" uname="far" remote_node="true"><transient_attributes id="far">
          <instance_attributes id="a"><nvpair id="b" name="fail-count-web#start_0" value="INFINITY"/></instance_attributes>
          </transient_attributes></node_state>`,
      }),
    );
  expect(start('false')).toContain('Start web far');
  expect(start('true')).toContain('Start web n1');
});

it('a failed stop blocks a resource that only inherits the remote agent from a template', () => {
  const cib = smallCib({
    nodes: ['n1'],
    resources: `<template id="t" ${REMOTE}/><primitive id="far" template="t"/>`,
    history: { n1: did('far', [{ operation: 'stop', code: 1 }], REMOTE) },
  });
  expect(changesOf(cib)).toEqual([]);
});

/** Tests on which nodes a resource counts as active during a live migration. */
import { expect, it } from 'vitest';
import { actionsOf, changesOf, type Done, did, PROBED, planOf, STARTED, smallCib } from '../small-cib.ts';

it('treats a migrating resource as active only on the source until the target reports a result', () => {
  const ends = 'migrate_source="n1" migrate_target="n2"';
  const planWith = (onTarget: readonly Done[]): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1', 'n2'],
        resources: '<primitive id="vm" class="ocf" provider="heartbeat" type="Dummy"/>',
        history: { n1: did('vm', [STARTED, { operation: 'migrate_to', more: ends }]), n2: did('vm', onTarget) },
      }),
    );
  const pending: Done = { operation: 'migrate_from', code: 193, status: -1, more: ends };
  expect(planWith([pending])).toEqual([]);
  expect(planWith([PROBED, pending])).toEqual(['Move vm n1 n2']);
});

it('stops a resource on the migration target before starting it there if the source was lost', () => {
  const migrating = { operation: 'migrate_to', code: 193, status: -1, more: 'migrate_source="n2" migrate_target="n1"' };
  const cib = smallCib({
    nodes: ['n1'],
    options: { 'stonith-enabled': 'true' },
    resources: `<primitive id="vm" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="f" class="stonith" type="fence_dummy"/>`,
    otherNodes: '<node id="2" uname="n2"/>',
    otherStates: `<node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="member" expected="member">
      <lrm id="2"><lrm_resources>${did('vm', [STARTED, migrating])}</lrm_resources></lrm></node_state>`,
  });
  expect(changesOf(cib)).toContain('Recover vm n1');
  expect(actionsOf(cib)).toContain('vm_stop_0@n1');
});

it.each([
  ['is no longer allowed', 'false', []],
  ['has a failure', 'true', [{ operation: 'monitor', intervalMs: 10_000, code: 1 }]],
])('stops a resource on both source and target of a partial migration that %s', (_, allowed, failures) => {
  const migrated: Done = { operation: 'migrate_to', more: 'migrate_source="n1" migrate_target="n2"' };
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: '<primitive id="vm" class="ocf" provider="heartbeat" type="Dummy"/>',
    constraints: '<rsc_location id="l" rsc="vm" node="n2" score="100"/>',
    defaults: { 'allow-migrate': allowed },
    history: { n1: did('vm', [STARTED, ...failures, migrated]), n2: did('vm', [PROBED]) },
  });
  expect(actionsOf(cib)).toEqual(expect.arrayContaining(['vm_start_0@n2', 'vm_stop_0@n1', 'vm_stop_0@n2']));
});

it('migrates live under an order that names a stop, and counts the migration as its start and its stop', () => {
  const dummy = (id: string, meta = ''): string =>
    `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${meta}</primitive>`;
  const migratable = '<meta_attributes id="m"><nvpair id="a" name="allow-migrate" value="true"/></meta_attributes>';
  const edgesWith = (order: string): readonly string[] =>
    planOf(
      smallCib({
        nodes: ['n1', 'n2'],
        resources: dummy('vm', migratable) + dummy('disk'),
        constraints: `<rsc_location id="l" rsc="vm" node="n1" score="-INFINITY"/>
          <rsc_order id="o" first="disk" first-action="stop" then="vm" ${order}/>`,
        history: { n1: did('vm', [STARTED]) },
      }),
    ).graph.edges.map(({ first, then }) => `${first} ${then}`);
  expect(edgesWith('then-action="start"')).toContain('vm_stop_0@n1 disk_start_0@n1');
  expect(edgesWith('then-action="stop"')).toContain('vm_migrate_from_0@n2 disk_start_0@n1');
});

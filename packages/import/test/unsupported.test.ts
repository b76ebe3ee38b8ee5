/** Tests the import of the CIBs that the scheduler refuses. */
import { expect, it } from 'vitest';
import { smallCib } from '../../scheduler/test/small-cib.ts';
import { importCluster } from '../src/import-cluster.ts';

it('names a bundle, a remote node and a guest node as blockers, and the constraint that it drops with them', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    otherNodes: '<node id="far-node" uname="far" type="remote"/>',
    resources: `<bundle id="shop"><podman image="shop"/></bundle>
      <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
      <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="meta"><nvpair id="guest" name="remote-node" value="inner"/></meta_attributes>
      </primitive>`,
    constraints: '<rsc_location id="home" rsc="shop" node="n1" score="100"/>',
  });
  const { findings } = importCluster({ cib, corosync: null, beside: false, nowMs: 0, addresses: new Map() }).account;
  expect(findings.map(({ verdict, what, reason }) => `${verdict} ${what}: ${reason}`)).toEqual(
    expect.arrayContaining([
      'blocking <bundle> shop: Nyx does not support bundles yet',
      expect.stringContaining('blocking <primitive> far: Nyx does not support remote nodes'),
      expect.stringContaining('blocking <primitive> vm: Nyx does not support guest nodes'),
      expect.stringContaining('changed <rsc_location> home: the constraint is omitted'),
    ]),
  );
});

it('produces no configuration from a CIB with a ticket', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: '<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>',
    constraints: '<rsc_ticket id="t" ticket="site" rsc="web"/>',
  });
  expect(() => importCluster({ cib, corosync: null, beside: false, nowMs: 0, addresses: new Map() })).toThrow(
    '"t" is a ticket constraint',
  );
});

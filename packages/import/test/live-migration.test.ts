/** Tests the import of the `migrate_to` and `migrate_from` operations. */
import { expect, it } from 'vitest';
import { importCluster } from '../src/index.ts';

const CIB = `<cib have-quorum="1"><configuration><crm_config/>
  <nodes><node id="1" uname="alpha"/><node id="2" uname="beta"/></nodes>
  <resources>
    <primitive id="mail" class="ocf" provider="heartbeat" type="VirtualDomain">
      <meta_attributes id="m"><nvpair id="live" name="allow-migrate" value="true"/></meta_attributes>
      <operations>
        <op id="to" name="migrate_to" interval="0" timeout="600s"/>
        <op id="from" name="migrate_from" interval="0" timeout="45s" on-fail="block"/>
      </operations>
    </primitive>
  </resources><constraints/>
</configuration><status/></cib>`;

it('imports the migration timeouts and reports that on-fail is dropped', () => {
  const { document, account } = importCluster({ cib: CIB, corosync: null, beside: false, nowMs: 0 });
  expect(document).toMatch(/migrate-to:[\s{]+timeout: 10min/);
  expect(document).toMatch(/migrate-from:[\s{]+timeout: 45s/);
  expect(JSON.stringify(account)).toContain('Nyx always restarts a resource after a failed migration');
});

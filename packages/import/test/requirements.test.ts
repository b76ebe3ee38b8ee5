import { expect, test } from 'vitest';
import { importCluster } from '../src/index.ts';

test('the import reports each use of `quorum` and `nothing`', () => {
  const primitives = ['quorum', 'fencing', 'nothing'].map(
    (value) => `<primitive id="${value}" class="ocf" provider="heartbeat" type="Dummy">
      <meta_attributes id="m-${value}"><nvpair id="r-${value}" name="requires" value="${value}"/></meta_attributes></primitive>`,
  );
  const cib = `<cib><configuration><crm_config/><nodes><node id="1" uname="a"/></nodes>
    <resources>${primitives.join('')}</resources><constraints/></configuration><status/></cib>`;
  const { findings } = importCluster({ cib, corosync: null, beside: false, nowMs: 0 }).account;
  expect(findings.filter(({ what }) => what === 'meta requires').map(({ reason }) => reason)).toEqual([
    expect.stringContaining('requires=quorum starts before a lost node is fenced'),
    expect.stringContaining('requires=nothing starts before a lost node is fenced'),
  ]);
});

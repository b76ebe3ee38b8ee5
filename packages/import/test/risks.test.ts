/** Tests that an imported cluster is no less safe than the original, and that its risks are named. */
import { describe, expect, it } from 'vitest';
import { drbdBansIn, type ImportInput, importCluster } from '../src/index.ts';
import { filesOf, imported, NOW_MS, type OldCluster, pairs, primitive } from './old-cluster.ts';

const UNFENCED = { 'stonith-enabled': 'false' };
const DRBD = `<clone id="ms_disk">${pairs('meta_attributes', 'ms', { promotable: 'true', notify: 'true' })}
  ${primitive('disk', 'ocf:linbit:drbd', { drbd_resource: 'r0' })}</clone>`;

const importedWith = (cluster: OldCluster, input: Partial<ImportInput>) =>
  importCluster({ ...filesOf(cluster), beside: false, nowMs: NOW_MS, ...input });

describe("DRBD's temporary ban", () => {
  const ID = 'drbd-fence-by-handler-r0-ms_disk';
  const banned = (attribute: string): OldCluster => ({
    resources: DRBD,
    constraints: `<rsc_location id="${ID}" rsc="ms_disk"><rule id="rule" role="Master" score="-INFINITY">
      <expression id="others" attribute="${attribute}" operation="ne" value="beta"/></rule></rsc_location>`,
  });

  it.each([
    ['#uname', false, 'beta', 'blocking'],
    ['#uname', true, 'beta', 'changed'],
    ['site', true, null, 'blocking'],
  ])('by %s is named and never becomes a constraint (carried: %s)', (attribute, carriesDrbdBans, holder, verdict) => {
    const { account, document, isComplete } = importedWith(banned(attribute), { carriesDrbdBans });
    expect(drbdBansIn(filesOf(banned(attribute)).cib)).toEqual([{ id: ID, resource: 'disk', holder }]);
    expect(account.findings.filter(({ what }) => what.includes(ID))).toMatchObject([{ verdict }]);
    expect(isComplete).toBe(verdict === 'changed');
    expect(document).not.toContain('locate');
  });
});

it.each([
  [{}, 3000, 6600, 'fences it'],
  [{ nodeCount: 3 }, 3650, 8030, 'fences it'],
  [{ options: UNFENCED }, 3000, 6600, 'takes over from it without fencing'],
])("Corosync's default timeouts are imported for %j", (cluster, suspicionMs, gracePeriodMs, reaction) => {
  const { configuration, changes } = imported(cluster);
  expect(configuration.timing.values.suspicionTimeoutMs).toBe(suspicionMs);
  expect(configuration.defaults.fencingGracePeriodMs).toBe(gracePeriodMs);
  expect(changes).toContain(reaction);
});

it.each([false, true])('DRBD without fencing is a risk, and is imported only with consent (%s)', (acceptsDataLoss) => {
  const { isComplete, risks } = importedWith({ options: UNFENCED, resources: DRBD }, { acceptsDataLoss });
  expect(isComplete).toBe(acceptsDataLoss);
  expect(risks[0]).toMatchObject({ kind: 'unfenced', remedy: expect.stringMatching(/fence-device add.*witness add/) });
  expect(risks[0]?.remedy.includes('--accept-data-loss')).toBe(!acceptsDataLoss);
});

it.each([
  ['resource-and-stonith', [], []],
  ['resource-only', [0], ['drbd-policy', 'dead-link']],
])('the policy %s and the dead links %j are the risks %j', (policy, deadLinks, kinds) => {
  const host = { deadLinks, drbdPolicies: new Map([['r0', policy]]) };
  expect(importedWith({ resources: DRBD }, { host }).risks.map(({ kind }) => kind)).toEqual(kinds);
});

it.each([
  ['is left out', '$&\nring1_addr: 127.0.0.$1', true],
  ['blocks the import if it is the only link', '127.0.0.$1', false],
])('a loopback link is a risk, and %s', (_, addresses, isComplete) => {
  const result = importedWith({}, { corosync: filesOf({}).corosync.replaceAll(/10\.0\.0\.(\d)/g, addresses) });
  expect(result).toMatchObject({ isComplete, risks: [{ kind: 'loopback-link' }] });
  expect(result.document).not.toContain('127.0.0');
});

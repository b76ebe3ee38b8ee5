/** Tests that an imported cluster is no less safe than the original, and that its risks are named. */
import { assumedModel } from '@nyx/crm/planning';
import { settle, whyNot } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { drbdBansIn, type ImportInput, importCluster } from '../src/index.ts';
import { filesOf, imported, NOW_MS, type OldCluster, pairs, primitive } from './old-cluster.ts';

const UNFENCED = { 'stonith-enabled': 'false' };
const PROMOTED_MONITOR = '<operations><op id="m" name="monitor" interval="9s" role="Master"/></operations>';
const DRBD = `<clone id="ms_disk">${pairs('meta_attributes', 'ms', { promotable: 'true', notify: 'true' })}
  ${primitive('disk', 'ocf:linbit:drbd', { drbd_resource: 'r0' }, PROMOTED_MONITOR)}</clone>`;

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
  const host = { deadLinks, drbdPolicies: new Map([['r0', policy]]), unsupportedDrbd: [] };
  expect(importedWith({ resources: DRBD }, { host }).risks.map(({ kind }) => kind)).toEqual(kinds);
});

it.each([
  ['third-host', 'r0 has a third host'],
  ['quorum', "r0 uses DRBD's own quorum"],
] as const)('the DRBD feature %s is a risk for an imported volume, and does not block the import', (feature, text) => {
  const unsupportedDrbd = ['r0', 'foreign'].map((name) => ({ name, feature }));
  const host = { deadLinks: [], drbdPolicies: new Map([['r0', 'resource-and-stonith']]), unsupportedDrbd };
  expect(importedWith({ resources: DRBD }, { host })).toMatchObject({
    isComplete: true,
    risks: [{ kind: 'drbd-unsupported', message: expect.stringContaining(text) }],
  });
});

it.each([
  ['is left out', '$&\nring1_addr: 127.0.0.$1', true],
  ['blocks the import if it is the only link', '127.0.0.$1', false],
])('a loopback link is a risk, and %s', (_, addresses, isComplete) => {
  const result = importedWith({}, { corosync: filesOf({}).corosync.replaceAll(/10\.0\.0\.(\d)/g, addresses) });
  expect(result).toMatchObject({ isComplete, risks: [{ kind: 'loopback-link' }] });
  expect(result.document).not.toContain('127.0.0');
});

it('a constraint that a move left behind is named, and `why` suggests its removal instead of another move', () => {
  const cluster = {
    options: UNFENCED,
    resources: primitive('web', 'lsb:web'),
    constraints: '<rsc_location id="cli-prefer-web" rsc="web" role="Started" node="beta" score="INFINITY"/>',
  };
  const { risks, document, configuration } = imported(cluster);
  expect(risks.at(-1)?.remedy).toContain('from nyx.yaml');
  expect(importedWith(cluster, { beside: true }).risks.at(-1)?.remedy).toContain(
    'pcs constraint remove cli-prefer-web',
  );
  expect(document).toMatch(/# .*cli-prefer-web.*\n.*locate: web/);
  const { model } = settle(assumedModel(configuration, NOW_MS));
  expect(whyNot(model, 'web', 'alpha').suggestion).toMatchObject({
    command: null,
    assumption: expect.stringContaining('remove constraint'),
  });
});

it.each([
  ['', true],
  ['<operations><op id="m" name="monitor" interval="9s" enabled="false"/></operations>', true],
  ['<operations><op id="m" name="monitor" interval="9s"/></operations>', false],
])('a resource with the operations "%s" is named as unmonitored: %s', (operations, isNamed) => {
  const { risks } = imported({ resources: primitive('app', 'ocf:heartbeat:Dummy', {}, operations) });
  expect(risks.some(({ kind, message }) => kind === 'unmonitored' && message.includes('app'))).toBe(isNamed);
});

it.each([
  [false, '`{ colocate: files, with: promoted disk }` and `{ order: [promote disk, files] }`'],
  [true, 'nyxctl constraint add order promote disk then files'],
])('a user of a DRBD device without constraints is named (beside: %s)', (beside, remedy) => {
  const resources = DRBD + primitive('files', 'ocf:heartbeat:Filesystem', { device: '/dev/drbd0' });
  expect(imported({ resources, beside }).risks.find(({ kind }) => kind === 'drbd-constraints')?.remedy).toContain(
    remedy,
  );
});

it('a monitor without a role leaves the promoted role unmonitored', () => {
  expect(imported({ resources: DRBD.replace('role="Master"', '') }).risks.at(-1)?.kind).toBe('unmonitored-promotion');
});

it.each<[string, Record<string, string>, Record<string, string>]>([
  ['nfsserver', { nfs_shared_infodir: '/srv/nfs' }, {}],
  ['redis', {}, { wait_last_known_master: 'true' }],
  ['mariadb', {}, { binary: '/a', client_binary: '/b' }],
  ['docker', { run_opts: '--restart always' }, { run_opts: '--restart=no' }],
  ['docker', { run_opts: '-v /srv:/data' }, { run_opts: '--mount type=bind,source=/srv,target=/data' }],
  ['docker', { image: 'registry:5000/app' }, { image: 'registry:5000/app:1.0' }],
  ['symlink', { link: '/etc/cron.d/jobs' }, { link: '/run/jobs' }],
])('a recipe warns of %s with %j, but not with %j', (type, risky, safe) => {
  const kindsWith = (parameters: Readonly<Record<string, string>>) => {
    const resource = primitive('app', `ocf:heartbeat:${type}`, parameters, PROMOTED_MONITOR);
    return imported({ resources: `<master id="all">${resource}</master>` }).risks.map(({ kind }) => kind);
  };
  expect([kindsWith(risky), kindsWith(safe)]).toEqual([['recipe'], []]);
});

/** Tests the import of corosync.conf, watchdog settings, and resources that need Corosync or Pacemaker. */
import { existsSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { checkDocument, editDocument } from '@nyx/config';
import { checkTiming, TIMING_PROFILES } from '@nyx/membership';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { importCluster, importObstacles } from '../src/index.ts';
import { ban, filesOf, imported, NOW_MS, type OldCluster, pairs, primitive } from './old-cluster.ts';

const DEVICE = 'device {\nmodel: net\nnet {\nhost: 10.0.0.9\n}\n}';
const DISKLESS = { 'stonith-watchdog-timeout': '10s', 'have-watchdog': 'true' };
const filesystem = (fstype: string): string => primitive('files', 'ocf:heartbeat:Filesystem', { fstype });

const BLOCKED: readonly (readonly [string, OldCluster])[] = [
  ['remove quorum.device and set two_node: 1', { quorum: DEVICE }],
  ['quorum device', { quorum: 'device.model: net' }],
  ['tie breaker', { quorum: 'auto_tie_breaker: 1' }],
  ['last_man_standing', { nodeCount: 4, quorum: 'last_man_standing: 1' }],
  ['allow_downscale', { quorum: 'allow_downscale: 1' }],
  ['expected_votes', { quorum: 'expected_votes: 3' }],
  ['quorum.votes', { quorum: 'votes: 2' }],
  ['missing from the CIB', { nodelist: 'node {\nname: arbiter\nnodeid: 9\nring0_addr: 10.0.0.9\n}' }],
  ['without quorum', { options: { 'no-quorum-policy': 'ignore' } }],
  ['nozzle', { rest: 'nozzle {\nname: tap0\n}' }],
  ['totem.interface.future', { totem: 'interface {\nfuture: 1\n}' }],
  ['future', { rest: 'future {\n}' }],
  ['resources.system', { rest: 'resources {\nsystem {\nmemory_used {\nrecovery: watchdog\n}\n}\n}' }],
  ['cannot be parsed', { quorum: 'device { model: net }' }],
  ['cannot be parsed', { rest: 'logging {' }],
  ['not valid', { totem: 'token: 30s' }],
  ['limit of 10min', { totem: 'token: 400000' }],
  ['three or more nodes', { options: DISKLESS, quorum: 'two_node: 1' }],
  ['three or more nodes', { options: { 'stonith-watchdog-timeout': '-1' } }],
  ['holds the watchdog', { nodeCount: 3, options: DISKLESS, beside: true }],
  ['holds the watchdog', { options: { 'have-watchdog': 'true' }, beside: true }],
  ['watchdog timeout above', { nodeCount: 3, options: DISKLESS, totem: 'token: 100000' }],
  [
    'controld',
    { resources: `<clone id="c"><group id="g">${primitive('a', 'ocf:pacemaker:controld')}</group></clone>` },
  ],
  ['dlm', { resources: primitive('a', 'systemd:dlm.service') }],
  ['clvmd', { resources: primitive('a', 'lsb:clvmd') }],
  ['sbd', { resources: primitive('a', 'service:sbd') }],
  [
    'o2cb',
    { resources: '<template id="t" class="ocf" provider="ocfs2" type="o2cb"/><primitive id="a" template="t"/>' },
  ],
  ['lvmlockd', { resources: primitive('a', 'ocf:heartbeat:LVM-activate', { vg_access_mode: 'lvmlockd' }) }],
  ['gfs2', { resources: filesystem('gfs2') }],
  ['ocfs2', { resources: filesystem('ocfs2') }],
];

it.each(BLOCKED)('blocks the import and the adoption: %s', (reason, cluster) => {
  expect(imported(cluster)).toMatchObject({ isComplete: false, blockers: expect.stringContaining(reason) });
  const { cib, corosync } = filesOf(cluster);
  expect(importObstacles(importCluster({ cib, corosync, beside: true, nowMs: NOW_MS })).join()).toContain(reason);
});

describe('two-node', () => {
  it.each<readonly [OldCluster, boolean]>([
    [{ quorum: 'two_node: 1' }, true],
    [{ quorum: 'two_node: 1\nexpected_votes: 2\nauto_tie_breaker: 0' }, true],
    [{}, false],
    [{ quorum: DEVICE }, false],
    [{ nodeCount: 3, quorum: 'two_node: 1' }, false],
  ])('is set only if Corosync uses it: %j', (cluster, twoNode) => {
    expect(imported(cluster).configuration.quorum.twoNode).toBe(twoNode);
  });

  it.each<readonly [OldCluster, boolean]>([
    [{}, true],
    [{ quorum: 'two_node: 0' }, true],
    [{ quorum: 'two_node: 1' }, false],
    [{ nodeCount: 3 }, false],
  ])('is recommended if losing either node would stop the cluster: %j', (cluster, isAdvised) => {
    expect(imported(cluster).changes.includes('the loss of either node stops the cluster')).toBe(isAdvised);
  });

  it('is not assumed without corosync.conf', () => {
    const { cib } = filesOf({});
    const { isComplete, document } = importCluster({ cib, corosync: null, beside: false, nowMs: NOW_MS });
    expect([isComplete, document]).toEqual([false, expect.stringContaining('two-node: false')]);
  });
});

it('a long token timeout grows with the node count and delays both suspicion and fencing', () => {
  const { configuration, changes } = imported({ nodeCount: 4, totem: 'token: 30000\nconsensus: 50000' });
  expect(configuration.timing.values).toMatchObject({ suspicionTimeoutMs: 31_300, consensusTimeoutMs: 50_000 });
  expect(configuration.defaults.fencingGracePeriodMs).toBe(81_300);
  expect(changes).toContain('totem.token');
});

it('watchdog fencing with three nodes becomes self-fencing', () => {
  const { isComplete, configuration } = imported({ nodeCount: 3, options: DISKLESS });
  expect([isComplete, configuration.watchdog?.selfFencing]).toEqual([true, true]);
});

it('the report states the watchdog timeout and the wait for self-fencing', () => {
  const { changes } = imported({ nodeCount: 3, options: DISKLESS, totem: 'token: 10000' });
  expect(changes).toMatch(/timeout of 36s.*about 241s.*add a fence device/);
});

it.each<readonly [string, OldCluster]>([
  [
    'pcs',
    {
      totem: 'transport: knet\ncrypto_cipher: aes256\ncrypto_hash: sha256\ncluster_uuid: 0123456789abcdef',
      rest: 'logging {\nto_logfile: yes\nlogfile: /var/log/corosync/corosync.log\nto_syslog: yes\ntimestamp: on\n}',
    },
  ],
  [
    'crmsh',
    {
      totem: `secauth: on\nclear_node_high_bit: yes\ntoken: 5000\ntoken_retransmits_before_loss_const: 10\njoin: 60
        consensus: 6000\nmax_messages: 20\ntransport: udpu\ninterface {\nringnumber: 0\nmcastport: 5405\nttl: 1\n}`,
      quorum: 'expected_votes: 2\ntwo_node: 1',
    },
  ],
])('the keys that %s writes for a new cluster do not block the import', (_, cluster) => {
  expect(imported(cluster)).toMatchObject({ isComplete: true, blockers: '' });
});

const GROUP = 'interface {\nmcastaddr: 239.255.1.1\nmcastport: 5415\nttl: 2\n}';
const CONVERTED = { group: '239.255.1.1', port: 5415, ttl: 2 };
const DEFAULT_GROUP = { group: null, port: null, ttl: 1 };

it.each([
  [{ totem: 'transport: udp' }, DEFAULT_GROUP, ''],
  [{ totem: `transport: udp\n${GROUP}` }, CONVERTED, ''],
  [{ totem: `${GROUP}\ninterface {\nmcastaddr: 239.255.2.1\n}` }, CONVERTED, 'first multicast group'],
  [{ totem: GROUP, beside: true }, { ...CONVERTED, port: null }, 'still uses this port'],
  [{ totem: 'interface {\nmcastaddr: ff02::1\nttl: 0\n}' }, DEFAULT_GROUP, 'cannot use this value'],
  [{ totem: `transport: udpu\n${GROUP}` }, null, 'own transport'],
])('the transport of %j is converted', (cluster, multicast, change) => {
  const { configuration, changes, blockers } = imported(cluster);
  expect([configuration.multicast, changes, blockers]).toEqual([multicast, expect.stringContaining(change), '']);
});

it('the link mode is converted', () => {
  expect(imported({ totem: 'link_mode: rr' }).configuration.linkPolicy).toBe('round-robin');
});

it("the report names DRBD's handlers and their replacement", () => {
  const { isComplete, changes } = imported({ resources: primitive('disk', 'ocf:linbit:drbd') });
  expect([isComplete, changes]).toEqual([true, expect.stringMatching(/crm-fence-peer\.9\.sh.*drbd-fence-peer/)]);
});

it("the report does not contain Corosync's key", () => {
  expect(JSON.stringify(imported({ totem: 'key: c2VjcmV0' }).account)).not.toContain('c2VjcmV0');
});

it('a later verdict for a resource does not hide a blocking one', () => {
  const rule = (id: string): string =>
    `<rule id="${id}" score="0"><expression id="${id}-e" attribute="a b" operation="eq" value="'&quot;"/></rule>`;
  const conditional = (element: string): string =>
    pairs(element, 'if', { [element === 'meta_attributes' ? 'priority' : 'state']: '1' }).replace(
      '>',
      `>${rule(element)}`,
    );
  const more = conditional('instance_attributes') + conditional('meta_attributes');
  expect(imported({ resources: primitive('a', 'ocf:heartbeat:Dummy', {}, more) }).isComplete).toBe(false);
});

const MANUAL = '/usr/share/man/man5/corosync.conf.5.gz';

it.skipIf(!existsSync(MANUAL))('every key that corosync.conf(5) lists is known in one of the sections', () => {
  const manual = gunzipSync(readFileSync(MANUAL)).toString();
  const keys = [...manual.matchAll(/^\.TP\n([a-z_]+)(?: \(udp only\))?$/gm)].map(([, key]) => key);
  const places = (line: string): readonly OldCluster[] => [
    { totem: line },
    { totem: `interface {\n${line}\n}` },
    { quorum: line },
    ...['system', 'resources'].map((section) => ({ rest: `${section} {\n${line}\n}` })),
  ];
  // Leave out the keys of the logging section (`timestamp` to `subsys`) and of the nozzle section (after
  // `watchdog_device`).
  const own = [
    ...keys.slice(0, keys.indexOf('timestamp')),
    ...keys.slice(keys.indexOf('qb_ipc_type'), keys.indexOf('watchdog_device') + 1),
  ];
  expect(own.length).toBeGreaterThan(50);
  const isKnown = (key?: string): boolean =>
    places(`${key}: 1`).some((cluster) => !imported(cluster).blockers.includes('does not know'));
  expect(own.filter((key) => !isKnown(key))).toEqual([]);
});

const lines = (...choices: readonly string[]) => fc.subarray([...choices]).map((chosen) => chosen.join('\n'));

const anyDevice = (id: string) =>
  fc
    .record({
      agent: fc.constantFrom('ipmilan', 'virsh', 'apc', 'scsi', 'brocade', 'sbd', 'heuristics_ping'),
      parameters: fc.constantFrom(
        {},
        { plug: 'beta' },
        { pcmk_host_list: 'alpha' },
        { pcmk_host_map: 'alpha:1;beta:2' },
      ),
    })
    .map(({ agent, parameters }) => primitive(id, `stonith:fence_${agent}`, parameters));

const anyCluster = fc.record({
  nodeCount: fc.integer({ min: 2, max: 4 }),
  beside: fc.boolean(),
  options: fc.constantFrom({}, DISKLESS, { 'stonith-enabled': 'false' }, { 'stonith-watchdog-timeout': '900s' }),
  resources: fc.tuple(anyDevice('a'), anyDevice('b')).chain((devices) => lines(...devices)),
  constraints: lines(ban('a', 'alpha'), ban('b', 'beta')),
  levels: fc.constantFrom<NonNullable<OldCluster['levels']>>([], [], [['alpha', 'a,b']]),
  tokenMs: fc.integer({ min: 1, max: 120_000 }),
  totem: lines('token_coefficient: 2000', 'consensus: 20000', 'secauth: on'),
  quorum: lines('two_node: 1', 'wait_for_all: 0'),
  rest: lines('resources {\nwatchdog_device: /dev/watchdog1\n}', 'logging {\ndebug: on\n}'),
});

it('a complete import passes the configuration check, tolerates the token timeout, and counts every line', () => {
  fc.assert(
    fc.property(anyCluster, ({ tokenMs, ...generated }) => {
      const cluster = { ...generated, totem: `token: ${tokenMs}\n${generated.totem}` };
      const result = imported(cluster);
      fc.pre(result.isComplete);
      const size = ({ counts }: typeof result.account): number => counts.taken + counts.changed + counts.blocking;
      const { cib, corosync } = filesOf(cluster);
      const alone = importCluster({ cib, corosync: null, beside: false, nowMs: NOW_MS });
      expect(size(result.account) - size(alone.account)).toBe(corosync.match(/[:{]/g)?.length);
      expect(checkDocument(result.document, 'nyx.yaml', {}).valid).toBe(true);
      const { timing, watchdog } = result.configuration;
      const effective = { ...TIMING_PROFILES[timing.profile], ...timing.values };
      checkTiming(effective, watchdog?.timeoutMs ?? null);
      expect(effective.suspicionTimeoutMs).toBeGreaterThanOrEqual(tokenMs);
    }),
    { numRuns: 20 },
  );
});

it.each<readonly [string, OldCluster]>([
  ['a third node for a quorum device', { nodeCount: 3, resources: primitive('a', 'stonith:fence_virsh') }],
  ['a third node for watchdog fencing', { nodeCount: 3, options: DISKLESS, totem: 'token: 30000' }],
  ['two_node where quorum is ignored', { quorum: 'two_node: 1', options: { 'no-quorum-policy': 'ignore' } }],
  ['a host list for a BMC', { resources: primitive('a', 'stonith:fence_ipmilan', { pcmk_host_list: 'beta' }) }],
])('applying the suggested fix completes the import: %s', (_, cluster) => {
  expect(imported(cluster)).toMatchObject({ isComplete: true, blockers: '' });
});

it('proposes a valid witness on the host of a quorum device that is used with diskless SBD', () => {
  const { blockers, document } = imported({ quorum: DEVICE, options: DISKLESS });
  const [, proposal = '', watchdog = ''] = /`witness: ([^`]+)` and `watchdog: ([^`]+)`/.exec(blockers) ?? [];
  expect(proposal).toContain('https://10.0.0.9:2225');
  const edited = editDocument(document, [
    { type: 'remove', path: ['quorum'] },
    { type: 'remove', path: ['timing'] },
    { type: 'set', path: ['witness'], text: proposal.replace('FINGERPRINT', 'ab'.repeat(32)) },
    { type: 'set', path: ['watchdog'], text: watchdog },
  ]);
  expect(checkDocument(edited, 'a test', {}).problems).toEqual([]);
});

it('imports at most 16 nodes', () => {
  expect(imported({ nodeCount: 16 }).validationErrors).toEqual([]);
  expect(imported({ nodeCount: 17 })).toMatchObject({
    isComplete: false,
    validationErrors: [{ allowed: 'at most 16 entries' }],
  });
});

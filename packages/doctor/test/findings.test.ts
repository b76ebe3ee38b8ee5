/** Tests each kind of finding by changing one fact in an otherwise healthy two-host cluster. */

import { readFileSync } from 'node:fs';
import { readConfiguration } from '@nyx/config';
import type { Warning } from '@nyx/contract';
import { defaultRemedy, keepMessagesAsData, t, translated } from '@nyx/foundation';
import { inLanguage } from '@nyx/foundation/language';
import { describe, expect, it, onTestFinished, test } from 'vitest';
import type { HostFacts } from '../src/core/facts.ts';
import type { Examined } from '../src/core/finding-kind.ts';
import { FINDING_KINDS, judge } from '../src/core/findings.ts';
import { failedJob } from '../src/core/standby-checks.ts';

const DOCUMENT = `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.0.1.1, 10.77.1.1] }
  beta: { id: 2, links: [10.0.1.2, 10.77.1.2] }
fencing:
  power-alpha: { agent: fence_ipmilan, targets: [alpha], parameters: { ip: 10.0.9.1 } }
  power-beta: { agent: fence_ipmilan, targets: [beta], parameters: { ip: 10.0.9.2 } }
`;

function configurationOf(document: string): NonNullable<Examined['configuration']> {
  const reading = readConfiguration(document, 'nyx.yaml', {});
  if (!reading.ok) throw new Error(reading.errors.map(({ rendered }) => rendered).join('\n'));
  return reading.configuration;
}

type Changeable<Value> = Value extends readonly (infer Item)[]
  ? Changeable<Item>[]
  : Value extends object
    ? { -readonly [Key in keyof Value]: Changeable<Value[Key]> }
    : Value;

/** Returns the facts of a healthy host. `id` determines its name and addresses. */
function healthy(id: 1 | 2): Changeable<HostFacts> {
  const [self, peer, peerId] = id === 1 ? ['alpha', 'beta', 2] : ['beta', 'alpha', 1];
  const networks = ['10.0.1', '10.77.1'];
  return {
    hostName: self,
    version: '1.0.0',
    drbdHandlers: [],
    drbdPolicies: [],
    drbdMisnamed: [],
    addresses: [...networks.map((network) => `${network}.${id}`), `192.168.2.${id}`],
    names: [{ node: peer, addresses: [`192.168.2.${peerId}`] }],
    links: networks.map((network, link) => ({
      link,
      address: `${network}.${id}`,
      interface: {
        name: `eth${link}`,
        isUp: true,
        mtu: 1500,
        ports: [`eth${link}`],
        network: `${network}.0/24`,
        linkLocal: [`fe80::${id}:${link}`],
        heard: [`fe80::${id}:${link}`, `fe80::${peerId}:${link}`],
      },
    })),
    peers: networks.map((network, link) => ({
      node: peer,
      link,
      address: `${network}.${peerId}`,
      answers: true,
      longestPacket: 1500,
      api: 'open',
    })),
    units: [{ unit: 'nyxd.service', isEnabled: true, isActive: true }],
    inputChains: ['inet filter input'],
    problems: [],
    secrets: [{ name: 'bmc', digest: 'a1' }],
    devices: [{ device: `power-${peer}`, agent: 'fence_ipmilan', target: peer, failure: '', durationMs: 1500 }],
    ring: { links: [0, 1].map((link) => ({ peer, link, isUp: true })), refused: [], watchdogTrouble: '' },
    isVirtualMachine: false,
    ringPort: 290,
    unprivilegedPortStart: 1024,
    canSwap: false,
    cyclicUnits: [],
    coupledAddresses: [],
    downInterfaces: [],
    hasWatchdogDevice: false,
    emptyFile: null,
    disk: { path: '/var/lib/nyx', freeBytes: 2 ** 34 },
    missed: [],
  };
}

interface Cluster {
  events?: Examined['events'];
  standbyChecks?: Examined['standbyChecks'];
  fileProblems?: Examined['fileProblems'];
  placement?: Examined['placement'];
  alpha: Changeable<HostFacts>;
  beta: Changeable<HostFacts>;
  clocksMs: [number, number];
  document: string;
  silent: Examined['silent'];
  lastFailoverTest: Examined['lastFailoverTest'];
  unmeasuredDevices: string[];
  warnings: readonly Warning[];
}

function examined(change: (cluster: Cluster) => void): Examined {
  const cluster: Cluster = {
    alpha: healthy(1),
    beta: healthy(2),
    clocksMs: [1_000_000, 1_000_200],
    document: DOCUMENT,
    silent: [],
    unmeasuredDevices: [],
    warnings: [],
    lastFailoverTest: {
      node: 'alpha',
      at: '2026-11-21T12:00:00.000Z',
      downtimeMs: 3400,
      rejoined: true,
      failure: null,
    },
  };
  change(cluster);
  const { alpha, beta, clocksMs, document, silent, lastFailoverTest, unmeasuredDevices, events } = cluster;
  const hosts = [alpha, beta].map((facts, index) => ({
    node: facts.hostName,
    facts,
    clockMs: clocksMs[index] ?? null,
  }));
  const answered = hosts.filter(({ node }) => !silent.some((each) => each.node === node));
  return {
    configuration: configurationOf(document),
    hosts: answered,
    placement: cluster.placement,
    standbyChecks: cluster.standbyChecks,
    fileProblems: cluster.fileProblems,
    silent,
    lastFailoverTest,
    unmeasuredDevices,
    problems: cluster.warnings.map(({ code, message, remedy }) => ({
      code,
      summary: message,
      nextStep: { text: remedy, steps: [], action: null },
    })),
    events,
  };
}

const of = <Item>(items: readonly Item[] | null, index = 0): Item => {
  const item = items?.[index];
  if (item === undefined) throw new Error('there is no such item');
  return item;
};
const withWatchdog = `${DOCUMENT}watchdog: { device: /dev/watchdog, timeout: 10s }\n`;

const PAGE = 'page: { agent: ocf:heartbeat:nginx }';
const symlink = (id: string, link: string, policy = 'stop-start'): string =>
  `${id}: { agent: ocf:heartbeat:symlink, parameters: { link: ${link}, target: /srv/${id} }, multiple-active: ${policy} }`;
const withGroup =
  (...members: readonly string[]) =>
  (cluster: Cluster): void => {
    cluster.document += `resources: { site: { group: { ${members.join(', ')} } } }\n`;
  };

/** Adds a DRBD volume. `policy` differs from the safe one on beta only. */
const withDrbd =
  (policy: Partial<HostFacts['drbdPolicies'][number]>) =>
  (cluster: Cluster): void => {
    const safe = {
      name: 'r0',
      fencing: 'resource-and-stonith',
      handler: '/run/nyx/programs/drbd-fence-peer',
      unsupported: [],
    };
    cluster.document +=
      'resources:\n  data: { promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: r0 } } }\n';
    cluster.alpha.drbdPolicies = [safe, { ...safe, name: 'foreign', handler: null, unsupported: ['quorum'] }];
    cluster.beta.drbdPolicies = [{ ...safe, ...policy }];
  };

/** Replaces the fence devices with a witness and watchdogs. `facts` differ from healthy ones on beta only. */
const withWitness =
  (facts: Partial<Changeable<NonNullable<HostFacts['witness']>>>) =>
  (cluster: Cluster): void => {
    cluster.document = DOCUMENT.replace(
      /fencing:.*/s,
      `witness: { backend: etcd, url: "https://witness:2379" }
watchdog: { self-fencing: true }
resources:
  address: { agent: "ocf:heartbeat:IPaddr2", parameters: { ip: 192.168.2.100 }, clients: "tcp://192.168.2.100:80" }
`,
    );
    const witness = {
      error: null,
      addresses: ['192.168.2.9'],
      watchdog: { exists: true, driver: 'iTCO_wdt' },
    };
    Object.assign(cluster.alpha, { devices: [], hasWatchdogDevice: true, witness });
    Object.assign(cluster.beta, { devices: [], witness: { ...witness, ...facts } });
    cluster.alpha.addresses.push('192.168.2.100');
  };

const withStopOf =
  (durationMs: number) =>
  (cluster: Cluster): void => {
    withWitness({})(cluster);
    cluster.events = [{ kind: 'operation-finished', resource: 'address', data: { operation: 'stop', durationMs } }];
  };

/** For each kind of finding, a change that causes that finding and no other. */
const CAUSES: Readonly<Record<string, (cluster: Cluster) => void>> = {
  'standby-broken': (cluster) => {
    cluster.standbyChecks = [
      { resource: 'web', node: 'beta', result: 'failed', reason: 'the user web does not exist' },
    ];
  },
  'standby-unchecked': (cluster) => {
    cluster.standbyChecks = [
      { resource: 'web', node: 'beta', result: 'not-checked', reason: 'the check has timed out' },
    ];
  },
  'files-differ': (cluster) => {
    const message = t`${'/etc/nginx/a'} exists on ${'alpha'} (modified ${'2026-11-21 12:00:00 UTC'}), but not on ${'beta'}`;
    const remedy = t`Run \`nyxctl files push\` on the host that has the right files. To compare them first, run: [[nyxctl files diff]]`;
    cluster.fileProblems = [{ code: 'NYX_HOST_FILES_DIFFER', message, remedy, nodes: ['alpha', 'beta'] }];
  },
  'job-failed': (cluster) => {
    cluster.warnings = [failedJob('report', 'alpha', 'report.service', 'exit status 1')];
  },
  'witness-fails': withWitness({
    error: { message: 'the witness accepted a write with a stale version', remedy: 'Use another store.' },
  }),
  'witness-disarmed': (cluster) => {
    withWitness({})(cluster);
    cluster.document = cluster.document.replace('backend: etcd', '$&, disarmed: true');
  },
  'witness-on-node': withWitness({ addresses: ['192.168.2.1'] }),
  'witness-on-floating-address': withWitness({ addresses: ['192.168.2.100'] }),
  'watchdog-too-short': withStopOf(3000),
  'stop-time-unmeasured': (cluster) => {
    withWitness({})(cluster);
    cluster.events = [];
  },
  'watchdog-is-softdog': withWitness({ watchdog: { exists: true, driver: 'Software Watchdog' } }),
  'watchdog-in-vm': (cluster) => {
    withWitness({})(cluster);
    cluster.document = `${cluster.document.replace('self-fencing: true', '$&, timeout: 120s')}timing: vm\n`;
    cluster.beta.isVirtualMachine = true;
  },
  'node-absent': (cluster) => {
    cluster.silent = [{ node: 'beta', how: 'absent' }];
  },
  'node-mute': (cluster) => {
    cluster.silent = [{ node: 'beta', how: 'mute' }];
  },
  'drbd-calls-pacemaker': ({ beta }) => {
    beta.drbdHandlers = [{ path: '/etc/drbd.d/data.res', handler: 'crm-fence-peer.9.sh' }];
  },
  'drbd-can-lose-writes': withDrbd({ fencing: 'resource-only' }),
  'drbd-unsupported': withDrbd({ unsupported: ['third-host'] }),
  'drbd-host-renamed': ({ beta }) => {
    beta.drbdMisnamed = [{ path: '/etc/drbd.d/data.res', name: 'debian' }];
  },
  'node-refused': ({ alpha }) => alpha.ring?.refused.push({ peer: 'beta', reason: 'its quorum settings differ' }),
  'datagrams-rejected': ({ alpha }) =>
    alpha.ring?.refused.push({ peer: 'beta', reason: 'its cluster key is different', cause: 'unauthenticated' }),
  'host-half-seen': ({ beta }) => beta.missed.push("the host's systemd services", "the host's free disk space"),
  'other-manager-runs': ({ beta }) => beta.units?.push({ unit: 'pacemaker.service', isEnabled: true, isActive: true }),
  'other-manager-enabled': ({ beta }) =>
    beta.units?.push({ unit: 'corosync.service', isEnabled: true, isActive: false }),
  'second-copy': (cluster) => {
    cluster.document = `${DOCUMENT}resources:\n  wiki: { agent: "systemd:wiki" }\n`;
    cluster.placement = [{ id: 'wiki', activeOn: ['alpha'] }];
    for (const { units } of [cluster.alpha, cluster.beta])
      units?.push({ unit: 'wiki.service', isEnabled: false, isActive: true });
  },
  'only-observing': (cluster) => {
    cluster.document = `${DOCUMENT}observing: {}\n`;
    cluster.beta.units?.push({ unit: 'pacemaker.service', isEnabled: true, isActive: true });
    cluster.beta.drbdHandlers.push({ path: '/etc/drbd.d/r0.res', handler: 'crm-fence-peer.sh' });
  },
  'handover-unfinished': (cluster) => {
    cluster.beta.units?.push({ unit: 'corosync.service', isEnabled: true, isActive: true });
    cluster.warnings = [
      {
        code: 'NYX_CLUSTER_HANDOVER_UNFINISHED',
        message: t`Nyx manages the resources, but a handover or its rollback has not finished`,
        remedy: defaultRemedy('NYX_CLUSTER_HANDOVER_UNFINISHED'),
      },
    ];
  },
  'nyx-not-enabled': ({ alpha }) => {
    of(alpha.units).isEnabled = false;
  },
  'version-differs': ({ beta }) => {
    beta.version = '1.1.0';
  },
  'interface-down': ({ beta }) => {
    of(beta.links).interface = null;
  },
  'port-unusable': ({ alpha }) => {
    const localProblem = t`port ${291} on ${'10.1.0.1'} is in use by another process`;
    Object.assign(of(alpha.ring?.links ?? null, 1), { isUp: false, localProblem });
  },
  'port-unprivileged': ({ alpha }) => {
    alpha.unprivilegedPortStart = 291;
  },
  'heartbeats-filtered': ({ alpha }) => {
    of(alpha.ring?.links ?? null, 1).isUp = false;
  },
  'loopback-link': ({ alpha, beta }) => {
    for (const [index, { links, peers, ring }] of [alpha, beta].entries()) {
      of(links, 1).address = `127.0.0.${1 + index}`;
      Object.assign(of(peers, 1), { address: `127.0.0.${2 - index}`, longestPacket: 1000 });
      of(ring?.links ?? null, 1).isUp = false;
    }
    of(beta.links, 1).interface = null;
  },
  'link-dead': ({ alpha, beta }) => {
    of(alpha.ring?.links ?? null, 1).isUp = false;
    for (const { peers } of [alpha, beta]) Object.assign(of(peers, 1), { answers: false, longestPacket: null });
  },
  'directory-writable': (cluster) => {
    const [directory, command] = ['/etc/nyx', 'chown root /etc/nyx && chmod go-w /etc/nyx'];
    const message = t`users other than root can delete or exchange secrets or keys on ${'alpha'}, in ${directory}`;
    const remedy = t`Unless other users need to write there, run \`${command}\` on ${'alpha'}. Then check the files there.`;
    cluster.warnings = [{ code: 'NYX_HOST_DIRECTORY_WRITABLE', message, remedy }];
  },
  'key-rotation-due': (cluster) => {
    const message = t`the cluster key must be rotated, because a replaced host still has it`;
    cluster.warnings = [
      {
        code: 'NYX_CLUSTER_KEY_ROTATION_DUE',
        message,
        remedy: t`Keep the old host off. When all nodes are online, run: [[nyxctl key rotate]]`,
      },
    ];
  },
  'address-conflict': (cluster) => {
    const [mac, address] = ['02:00:c0:a8:02:00', '192.168.2.235'];
    const message = t`another host (${mac}) uses the floating address ${address}, so clients may not reach ${'alpha'}`;
    const remedy = t`Find the host with the MAC address ${mac} on the network of ${'enp2s0'}, and remove ${address} from it.`;
    cluster.warnings = [
      { code: 'NYX_CLUSTER_ADDRESS_CONFLICT', message, remedy },
      { code: 'NYX_CLUSTER_UNFENCED', message: 'fencing is disabled', remedy: 'Add a fence device.' },
    ];
  },
  'multicast-unused': ({ alpha }) => {
    of(alpha.ring?.links ?? null, 1).multicast = { group: '239.192.0.1', state: 'failed' };
  },
  'long-packets-lost': ({ beta }) => {
    of(beta.peers, 1).longestPacket = 1400;
  },
  'api-unreachable': ({ alpha }) => {
    of(alpha.peers).api = 'refused';
  },
  'links-share-port': ({ alpha }) => {
    for (const link of alpha.links) if (link.interface) link.interface.ports = ['enp1s0'];
  },
  'links-share-network': ({ alpha }) => {
    for (const link of alpha.links) if (link.interface) link.interface.network = '12.0.0.0/8';
  },
  'links-share-switch': ({ alpha }) => alpha.links[0]?.interface?.heard.push('fe80::2:1'),
  'link-0-on-bmc-network': (cluster) => {
    cluster.document = DOCUMENT.replace('10.0.9.2', '10.0.1.202');
  },
  'single-link': (cluster) => {
    cluster.document = DOCUMENT.replace(/, 10\.77\.1\.\d/g, '');
  },
  'fencing-fails': ({ alpha }) => {
    of(alpha.devices).failure = 'the BMC did not report a power state';
  },
  'fencing-lies': ({ alpha }) => {
    of(alpha.devices).power = 'off';
  },
  'not-fenced': (cluster) => {
    cluster.document = DOCUMENT.replace(/fencing:.*/s, 'fencing: unfenced\n');
  },
  'secret-differs': ({ beta }) => {
    of(beta.secrets).digest = 'b2';
  },
  'watchdog-unusable': (cluster) => {
    cluster.document = withWatchdog;
    if (cluster.beta.ring) cluster.beta.ring.watchdogTrouble = 'there is no /dev/watchdog';
  },
  'node-unfit': (cluster) => {
    const message = t`${'beta'} is unfit, because it cannot launch agents (${'ENOSPC'})`;
    const remedy = t`Check the system disk, the free space in /run and the process limit on ${'beta'}.`;
    cluster.warnings = [{ code: 'NYX_CLUSTER_NODE_UNFIT', message, remedy }];
  },
  'disk-nearly-full': ({ beta }) => {
    beta.disk = { path: '/var/lib/nyx', freeBytes: 3_000_000 };
  },
  'fencing-slow': ({ beta }) => {
    of(beta.devices).durationMs = 6200;
  },
  'bmc-password-exposed': (cluster) => {
    cluster.document = DOCUMENT.replace('10.0.9.1', '10.0.9.1, password: { secret: bmc }, use_sudo: "1"').replace(
      '10.0.9.2',
      '10.0.9.2, password: { secret: bmc }, ipmitool_path: /usr/bin/ipmitool',
    );
  },
  'configuration-file-empty': ({ beta }) => {
    beta.emptyFile = '/etc/nyx/nyx.yaml';
  },
  'watchdog-unused': ({ alpha }) => {
    alpha.hasWatchdogDevice = true;
  },
  'address-interface-down': ({ beta }) => {
    beta.downInterfaces = ['www', 'mail'].map((resource) => ({ resource, name: 'eth1' }));
  },
  'addresses-coupled': ({ beta }) => {
    beta.coupledAddresses = ['203.0.113.2', '203.0.113.3'];
  },
  'ordering-cycle': ({ beta }) => {
    beta.cyclicUnits = ['docker.service'];
  },
  'ring-can-swap': ({ beta }) => {
    beta.canSwap = true;
  },
  'vm-timing-unused': ({ beta }) => {
    beta.isVirtualMachine = true;
  },
  'fencing-unmeasured': (cluster) => {
    cluster.unmeasuredDevices = ['power-beta'];
  },
  'state-survives-boot': withGroup(symlink('jobs', '/etc/cron.d/site'), PAGE),
  'service-unprobed': (cluster) => {
    const address = (ip: string) => `{ agent: "ocf:heartbeat:IPaddr2", parameters: { ip: "${ip}" } }`;
    cluster.document += `resources:
  site: { group: { address: ${address('fd00::9')}, page: { agent: "ocf:heartbeat:nginx" } } }
  probed: { agent: "ocf:heartbeat:IPaddr2", parameters: { ip: 192.168.2.8 }, clients: "tcp://192.168.2.8:80" }
  job: { agent: "systemd:job" }
  mail-address: ${address('192.168.2.9')}
  mail: { agent: "systemd:postfix" }
constraints: [{ order: [probed, job] }, { colocate: mail, with: mail-address }]`;
  },
  'failover-untested': (cluster) => {
    cluster.lastFailoverTest = null;
  },
  'failover-test-failed': (cluster) => {
    const failure = 'alpha could not be powered off: insufficient privilege level';
    cluster.lastFailoverTest = {
      node: 'alpha',
      at: '2026-11-21T12:00:00.000Z',
      downtimeMs: null,
      rejoined: false,
      failure,
    };
  },
  'name-unknown': ({ alpha }) => {
    of(alpha.names).addresses = [];
  },
  'name-elsewhere': ({ alpha }) => {
    of(alpha.names).addresses = ['10.9.9.9'];
  },
  'fencing-needs-dns': ({ alpha }) => {
    of(alpha.devices).dnsNames = [{ name: 'bmc2.example.org', address: '10.0.9.2' }];
  },
  'clock-differs': (cluster) => {
    cluster.clocksMs = [1_000_000, 1_003_400];
  },
};

describe('the facts of two hosts', () => {
  it('produce no findings if both hosts are healthy', () => {
    expect(judge(examined(() => {}))).toMatchObject({
      findings: [],
      passed: expect.arrayContaining([expect.anything()]),
    });
  });

  it.each(Object.keys(FINDING_KINDS))('produce %s and no other finding', (kind) => {
    const cause = CAUSES[kind];
    expect(cause, 'CAUSES has no entry for this kind').toBeDefined();
    expect(judge(examined((cluster) => cause?.(cluster))).findings.map((finding) => finding.kind)).toEqual([kind]);
  });

  it('produce the messages in the golden file', async () => {
    const lines = Object.values(CAUSES).flatMap((cause) =>
      judge(examined(cause)).findings.flatMap(({ severity, message, remedy, commands }) => [
        `${severity}: ${message}`,
        `  ${remedy}`,
        ...commands.map(({ node, command }) => `  ${node}# ${command}`),
        '',
      ]),
    );
    await expect(lines.join('\n')).toMatchFileSnapshot('golden/findings.txt');
  });

  it('are translated completely, after they have been collected from other nodes', () => {
    onTestFinished(keepMessagesAsData());
    const texts = (): string[] => [
      ...new Set(
        Object.values(CAUSES).flatMap((cause) => {
          const { findings, passed } = judge(examined(cause));
          return [...passed, ...findings.flatMap(({ message, remedy }) => [message, remedy])];
        }),
      ),
    ];
    const stored = texts();
    expect(inLanguage('en', () => stored.map(translated))).toEqual(inLanguage('en', texts));
    const japanese = inLanguage('ja', () => stored.map(translated));
    expect(japanese).toEqual(inLanguage('ja', texts));
    // The exception is the text of a witness error that this file makes up.
    expect(japanese.filter((text) => !/[ぁ-ん]/.test(text))).toEqual(['Use another store.']);
  });
});

it('reports a configuration problem once for all hosts that have it', () => {
  const problem = {
    severity: 'warning',
    code: 'NYX_CONFIG_STARTED_AT_BOOT',
    line: 1,
    column: 1,
    message: 'this host starts `ocf:heartbeat:nginx` at boot',
    allowed: null,
    remedy: 'Disable it.',
    command: 'systemctl disable nginx.service',
    rendered: '',
  } as const;
  const { findings } = judge(
    examined(({ alpha, beta }) => [alpha, beta, beta].map(({ problems }) => problems.push(problem))),
  );
  expect(findings).toEqual([
    {
      kind: problem.code,
      severity: 'warning',
      nodes: ['alpha', 'beta'],
      message: `on alpha and beta: ${problem.message}`,
      remedy: problem.remedy,
      commands: ['alpha', 'beta'].map((node) => ({ node, command: problem.command })),
    },
  ]);
});

test('the doctor reference page lists every kind of finding', () => {
  const page = readFileSync(new URL('../../../docs/reference/doctor.md', import.meta.url), 'utf8');
  expect(Object.keys(FINDING_KINDS).filter((kind) => !page.includes(`\`${kind}\``))).toEqual([]);
});

it('does not require fence devices if watchdog self-fencing is enabled', () => {
  const { findings } = judge(
    examined((cluster) => {
      cluster.document = DOCUMENT.replace(
        /fencing:.*/s,
        '  gamma: { id: 3, links: [10.0.1.3, 10.77.1.3] }\nwatchdog: { self-fencing: true }\n',
      );
    }),
  );
  expect(findings.map(({ kind }) => kind)).not.toContain('not-fenced');
});

it.each([
  ['none', []],
  ['[192.168.0.0/16]', []],
  ['[10.0.1.0/24]', ['api-unreachable']],
])('reports a closed API port only on an address that is configured to listen: %s', (addresses, kinds) => {
  const closed = examined(({ alpha }) => {
    of(alpha.peers).api = 'refused';
  });
  const configuration = configurationOf(`${DOCUMENT}listener: { addresses: ${addresses} }`);
  expect(judge({ ...closed, configuration }).findings.map(({ kind }) => kind)).toEqual(kinds);
});

it('warns about a watchdog that could not be armed, but not about one that the witness has disarmed', () => {
  const unarmed = examined((cluster) => {
    withWitness({})(cluster);
    if (cluster.beta.ring) cluster.beta.ring.watchdogTrouble = 'no watchdog is configured';
  });
  expect(judge(unarmed).findings).toEqual([]);
  const watchdog = { armed: false, driver: null, timeoutMs: null, tested: false, error: 'the device is busy' };
  const witnessNodes = [{ name: 'beta', problem: null, takeoverMs: null, watchdog }];
  expect(judge({ ...unarmed, witnessNodes }).findings).toMatchObject([
    { message: 'beta has no usable watchdog: the device is busy', commands: [] },
  ]);
});

it('accepts a witness with watchdogs in place of fence devices, unless a watchdog is missing', () => {
  expect(judge(examined(withWitness({}))).findings).toEqual([]);
  expect(judge(examined(withWitness({ watchdog: { exists: false, driver: null } }))).findings).toMatchObject([
    { message: 'beta has no usable watchdog: /dev/watchdog does not exist' },
  ]);
});

it('accepts the watchdog timeout that it has recommended, and still says what an outage costs', () => {
  const recommended = /at least (\w+)\./.exec(judge(examined(withStopOf(3000))).findings[0]?.remedy ?? '')?.[1];
  const raised = examined((cluster) => {
    withStopOf(3000)(cluster);
    cluster.document = cluster.document.replace('self-fencing: true', `$&, timeout: ${recommended}`);
  });
  expect(judge(raised).findings).toEqual([]);
  expect(judge(raised).passed.join()).toContain('a network outage of more than 1.5 s can stop the services');
  expect(judge(examined(withStopOf(300_000))).findings[0]?.remedy).toContain('No watchdog timeout is long enough');
});

it.each([
  ['is heard', true, [], /nyxd runs there.*UDP port 290 and 291 in the firewall of beta/, 0],
  ['answers only from its kernel', false, ['beta'], /nyxd does not run there, or a firewall.*UDP port 290 and 291/, 1],
])('names the firewall for an absent node that %s', (_, isHeard, answeringPeers, text, commands) => {
  const apart = examined((cluster) => {
    cluster.silent = [{ node: 'beta', how: 'absent' }];
    for (const link of cluster.alpha.ring?.links ?? []) Object.assign(link, { isUp: false, isHeard });
  });
  const { findings } = judge({ ...apart, hosts: apart.hosts.slice(0, 1), answeringPeers });
  const absent = findings.find(({ kind }) => kind === 'node-absent');
  expect(`${absent?.message} ${absent?.remedy}`).toMatch(text);
  expect(absent?.message).not.toContain('offline');
  expect(absent?.commands).toHaveLength(commands);
});

it('does not call the other node offline while this one cannot use any link', () => {
  const cutOff = examined((cluster) => {
    cluster.silent = [{ node: 'beta', how: 'absent' }];
    for (const link of cluster.alpha.ring?.links ?? []) Object.assign(link, { isUp: false, localProblem: 'in use' });
  });
  expect(judge(cutOff).findings.map(({ kind }) => kind)).toEqual(['port-unusable', 'port-unusable']);
});

test.each([null, '/bin/own'])('warns of a DRBD volume whose fence-peer handler is %s', (handler) => {
  expect(judge(examined(withDrbd({ handler }))).findings).toMatchObject([
    { kind: 'drbd-can-lose-writes', nodes: ['beta'] },
  ]);
});

test.each([
  ['is last', [PAGE, symlink('a', '/etc/a')], [/^Let Nyx .*=stop-unexpected$/]],
  ['has the setting, but is first', [symlink('a', '/etc/a', 'stop-unexpected'), PAGE], [/order a last.*\/run\.$/]],
  [
    'has the setting, and only links follow',
    [PAGE, symlink('a', '/etc/a', 'stop-unexpected'), symlink('b', '/etc/b', 'stop-unexpected')],
    [],
  ],
  ['is in memory', [symlink('a', '/run/a'), PAGE], []],
  [
    'moves with a file system',
    [
      'files: { agent: ocf:heartbeat:Filesystem, parameters: { device: /dev/sdb, directory: /srv/, fstype: ext4 } }',
      symlink('a', '/srv/b/a'),
    ],
    [],
  ],
])('suggests only the missing steps for a link that %s', (_, members, remedies) => {
  const { findings } = judge(examined(withGroup(...members)));
  expect(findings.map(({ remedy }) => remedy)).toEqual(remedies.map((each) => expect.stringMatching(each)));
});

it('recommends the default ports, not the sysctl, to a node that runs on a high port', () => {
  const { findings } = judge(examined(({ beta }) => Object.assign(beta, { ringPort: 5405 })));
  expect(findings).toMatchObject([{ nodes: ['beta'], remedy: expect.stringContaining('`ring-port` to 290') }]);
});

it('does not say that a link failure ends in fencing if fencing is disabled', () => {
  const unfenced = examined((cluster) => {
    cluster.document = DOCUMENT.replace(/, 10\.77\.1\.\d/g, '').replace(
      /^fencing:.*\n( .*\n)*/m,
      'fencing: unfenced\n',
    );
  });
  expect(judge(unfenced).findings.find(({ kind }) => kind === 'single-link')?.message).toContain('can run twice');
});

it('suggests no HTTP probe for a database, even beside a web server', () => {
  const { findings } = judge(
    examined((cluster) => {
      cluster.document += `resources:
  db: { promotable: {}, primitive: { agent: "ocf:nyx:redis" } }
  db-ip: { agent: "ocf:heartbeat:IPaddr2", parameters: { ip: 192.168.2.8 } }
  page: { agent: "systemd:nginx" }
constraints: [{ colocate: db-ip, with: promoted db }]`;
    }),
  );
  expect(findings.find(({ kind }) => kind === 'service-unprobed')?.remedy).toMatch(
    /nyxctl resource set db clients=tcp:\/\/192\.168\.2\.8:PORT$/,
  );
});

it.each([
  ['another level works', '', '', /beta can be fenced only through its other devices/],
  ['the other level fails too', '', 'no route', /cannot fail over/],
  ['the working device is in the same level', ', with: [power-beta]', '', /cannot fail over/],
])('says whether a failing fence device prevents a failover if %s', (_, level, failure, remedy) => {
  const { findings } = judge(
    examined((cluster) => {
      cluster.document += `  pdu: { agent: fence_apc, targets: [beta], parameters: { ip: 10.0.9.3 }${level} }\n`;
      cluster.alpha.devices = [
        { device: 'pdu', agent: 'fence_apc', target: 'beta', failure: 'no route', durationMs: 900 },
        { device: 'power-beta', agent: 'fence_ipmilan', target: 'beta', failure, durationMs: 900 },
      ];
    }),
  );
  expect(findings.find(({ kind }) => kind === 'fencing-fails')?.remedy).toMatch(remedy);
});

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { drbdLayoutsIn } from '@nyx/config';
import { expect, onTestFinished, test } from 'vitest';
import {
  agentParameters,
  isRunByCluster,
  replicationAddresses,
  requireFencingOrConsent,
  requireMountPoint,
  requireService,
} from '../commands/replicate.ts';
import { type DiskHost, prepareReplica, type ReplicaRequest } from './replicated-disk.ts';

const ADDRESSES = { alpha: '10.77.1.1', beta: '10.77.1.2' };
const LINK = '/dev/disk/by-path/pci-0000:00:05.0';

interface Host {
  /** The version code of the loaded kernel module, or 0. The installed module is version 9. */
  loaded: string;
  isKernelSet?: true;
  /** The host's manager does not answer. */
  isSilent?: true;
  files: Record<string, string>;
  /** Signatures that were on the disk before the test, as `wipefs` lists them. */
  contents: string;
  /** The disks that have DRBD metadata. */
  readonly metadata: Set<string>;
  /** The DRBD role, and whether the volume has a file system. */
  role: 'Primary' | 'Secondary';
  hasFiles: boolean;
  /** The disk state of each DRBD resource that is up. */
  readonly copies: Map<string, string>;
}

/** Two fake hosts that emulate `drbdadm`, `wipefs` and `mkfs.ext4`. */
class Pair {
  readonly #hosts: ReadonlyMap<string, Host>;
  readonly done: string[] = [];

  constructor(contents: Readonly<Record<string, string>> = {}) {
    const host = (name: string): Host => ({
      loaded: '0x08040b',
      files: {},
      contents: contents[name] ?? '',
      role: 'Secondary',
      hasFiles: false,
      metadata: new Set(),
      copies: new Map(),
    });
    this.#hosts = new Map(Object.keys(ADDRESSES).map((name) => [name, host(name)]));
  }

  host(name: string): DiskHost {
    const own = this.#hosts.get(name);
    const other = [...this.#hosts].find(([each]) => each !== name)?.[1];
    if (!own || !other) throw new Error(`unknown host ${name}`);
    return {
      ask: async (program, words) => answer(own, other, program, words),
      run: async (program, words) => {
        answer(own, other, program, words);
        this.done.push(`${name}: ${[program, ...words].join(' ')}`);
      },
      resourceFiles: async () => own.files,
      writeResourceFile: async (file, text) => {
        own.files = { ...own.files, [file]: text };
      },
      setKernel: async (setting, value) => {
        if (!own.isKernelSet) this.done.push(`${name}: ${setting}=${value}`);
        own.isKernelSet = true;
      },
      deviceOf: async (disk) => (disk === LINK ? '/dev/sdb' : disk),
      sharedSecret: async () => 'secret',
      pause: async () => {},
    };
  }

  /** Simulates a reboot after a power failure, then applies `change` to the host. */
  restart(name: string, change: Partial<Host> = {}): void {
    Object.assign(this.#hosts.get(name) ?? {}, { copies: new Map(), role: 'Secondary' }, change);
    this.done.length = 0;
  }

  breakNextFileSystem(name: string): void {
    this.#hosts.get(name)?.metadata.add('mkfs fails once');
  }

  prepare(name: string, change: Partial<ReplicaRequest> = {}) {
    const { addresses = ADDRESSES } = change;
    const [node = '', other] = [...this.#hosts].find(([each]) => each !== name) ?? [];
    const layouts = !other || other.isSilent ? null : Object.values(other.files).flatMap(drbdLayoutsIn);
    return prepareReplica(this.host(name), {
      name: 'data',
      device: '/dev/sdb',
      addresses,
      peer: { node, address: Object.entries(addresses).find(([each]) => each === node)?.[1] ?? '', layouts },
      overwrite: false,
      isInUse: false,
      hasPeerData: true,
      ...change,
    });
  }
}

function answer(own: Host, other: Host, program: string, words: readonly string[]): string {
  const of = words.at(-1) ?? '';
  switch (`${program} ${words[0]}`) {
    case 'wipefs --noheadings':
      if (of.startsWith('/dev/drbd')) return own.hasFiles ? 'ext4\n' : '';
      return `${own.contents}${own.metadata.has(of) ? 'drbd\n' : ''}${own.hasFiles ? 'ext4\n' : ''}`;
    case 'drbdadm --version':
      return `DRBD_KERNEL_VERSION_CODE=${own.loaded}\nDRBDADM_VERSION_CODE=0x091600\n`;
    case 'modinfo --field=version':
      return '9.2.12\n';
    case 'drbdadm attach':
    case 'drbdadm --dry-run':
      return '';
    case 'drbdsetup events2':
      return `exists resource name:data role:${own.role}\nexists connection name:data role:${other.role}\n`;
    case 'wipefs --all':
      own.contents = '';
      return '';
    case 'drbdadm dstate':
      return own.copies.has(of) ? `${own.copies.get(of)}/${other.copies.get(of) ?? 'DUnknown'}\n` : 'Unconfigured\n';
    case 'drbdadm cstate':
      return other.copies.has(of) ? 'Connected\n' : 'WFConnection\n';
    case 'drbdadm create-md':
      own.metadata.add(/disk (\S+);/.exec(own.files[of] ?? '')?.[1] ?? '');
      return '';
    case 'drbdadm adjust':
      if (!own.copies.has(of)) own.copies.set(of, own.hasFiles ? 'UpToDate' : 'Inconsistent');
      return '';
    case 'drbdadm primary':
      own.copies.set(of, 'UpToDate');
      own.role = 'Primary';
      return '';
    case 'drbdadm secondary':
      own.role = 'Secondary';
      return '';
    case 'mkfs.ext4 -q':
      if (own.metadata.has('mkfs fails once')) {
        own.metadata.delete('mkfs fails once');
        throw new Error('mkfs.ext4 was interrupted');
      }
      own.hasFiles = true;
      return '';
    default:
      throw new Error(`unexpected command: ${program} ${words.join(' ')}`);
  }
}

test('the first host waits, and the second host creates the file system exactly once', async () => {
  const pair = new Pair();
  expect(await pair.prepare('alpha')).toEqual({ device: '/dev/drbd0', version: 8, isReady: false });
  expect(await pair.prepare('beta')).toEqual({ device: '/dev/drbd0', version: 8, isReady: true });
  const done = [...pair.done];
  expect(done).toEqual([
    'alpha: drbdadm create-md --force data',
    'alpha: net.ipv4.ip_nonlocal_bind=1',
    'alpha: drbdadm adjust data',
    'beta: drbdadm create-md --force data',
    'beta: net.ipv4.ip_nonlocal_bind=1',
    'beta: drbdadm adjust data',
    'beta: drbdadm primary --force data',
    'beta: mkfs.ext4 -q /dev/drbd0',
    'beta: drbdadm secondary data',
  ]);
  expect(await pair.prepare('alpha')).toEqual({ device: '/dev/drbd0', version: 8, isReady: true });
  expect(pair.done).toEqual(done);
});

test('retries an interrupted file system creation', async () => {
  const pair = new Pair();
  await pair.prepare('alpha');
  pair.breakNextFileSystem('beta');
  await expect(pair.prepare('beta')).rejects.toThrow('interrupted');
  expect(await pair.prepare('alpha')).toMatchObject({ isReady: false });
  const before = pair.done.length;
  expect(await pair.prepare('beta')).toMatchObject({ isReady: true });
  expect(pair.done.slice(before)).toEqual(['beta: mkfs.ext4 -q /dev/drbd0', 'beta: drbdadm secondary data']);
});

test('overwrites existing data only with --overwrite', async () => {
  const pair = new Pair({ alpha: 'ext4\n' });
  await expect(pair.prepare('alpha')).rejects.toMatchObject({ code: 'NYX_CLI_DISK_NOT_EMPTY' });
  expect(pair.done).toEqual([]);
  await pair.prepare('alpha', { overwrite: true });
  expect(pair.done[0]).toBe('alpha: wipefs --all --quiet /dev/sdb');
});

test('gives a second disk its own device and port, and rejects a name in use', async () => {
  const pair = new Pair();
  await pair.prepare('alpha');
  await expect(pair.prepare('alpha', { device: '/dev/sdc' })).rejects.toMatchObject({ code: 'NYX_CLI_FILE_EXISTS' });
  const files = await pair.host('alpha').resourceFiles();
  expect(files.data).toContain('on beta { address 10.77.1.2:7788; }');
  expect(await pair.prepare('alpha', { name: 'mails', device: '/dev/sdc' })).toMatchObject({ device: '/dev/drbd1' });
  expect((await pair.host('alpha').resourceFiles()).mails).toContain('on beta { address 10.77.1.2:7789; }');
});

async function replicated(): Promise<Pair> {
  const pair = new Pair();
  await pair.prepare('alpha');
  await pair.prepare('beta');
  return pair;
}

test.each([true, false])('never overwrites a replica after a power failure (in use: %s)', async (isInUse) => {
  const pair = await replicated();
  pair.restart('beta');
  await pair.prepare('beta', { overwrite: true, isInUse });
  expect(pair.done).toEqual(isInUse ? [] : ['beta: drbdadm adjust data']);
});

test.each([
  ['on a reinstalled host', { files: {} }],
  ['whose metadata is not found, as on a resized volume,', { metadata: new Set<string>() }],
])('refuses a replica %s and leaves it untouched', async (_, change) => {
  const pair = await replicated();
  pair.restart('beta', change);
  await expect(pair.prepare('beta', { overwrite: true })).rejects.toMatchObject({ code: 'NYX_CLI_DISK_NOT_EMPTY' });
  expect(pair.done).toEqual([]);
});

const dataFile = async (pair: Pair) => (await pair.host('beta').resourceFiles()).data;
const REPLACEMENT = { device: '/dev/sdc', isInUse: true };
const CREATED = 'beta: drbdadm create-md --force data';

test('leaves a file as it is if it has another name of the same disk', async () => {
  const pair = await replicated();
  const before = await dataFile(pair);
  await pair.prepare('beta', { device: LINK, isInUse: true });
  expect(await dataFile(pair)).toBe(before);
});

test.each([
  ['up', new Map([['data', 'Diskless']]), [CREATED, 'beta: drbdadm attach data']],
  ['down', new Map(), [CREATED]],
])('replaces only the disk in the file, and leaves DRBD %s', async (_, copies, steps) => {
  const pair = await replicated();
  const edited = `# disk /dev/old;\n${await dataFile(pair)}`;
  pair.restart('beta', { copies, hasFiles: false, files: { data: edited } });
  await pair.prepare('beta', REPLACEMENT);
  expect([pair.done, await dataFile(pair)]).toEqual([steps, edited.replace('sdb', 'sdc')]);
});

test.each<[string, Partial<Host>, object, string]>([
  ['is attached', { copies: new Map([['data', 'UpToDate']]) }, {}, 'already exists'],
  ['may have the only data', {}, { hasPeerData: false }, 'no other replica'],
  ['may only be unreadable', { metadata: new Set() }, { device: '/dev/sdb', hasPeerData: false }, 'no other replica'],
  ['would give way to another replica', { metadata: new Set(['/dev/sdc']) }, { overwrite: true }, 'contains data'],
])('does not replace a disk that %s', async (_, host, request, message) => {
  const pair = await replicated();
  const before = await dataFile(pair);
  pair.restart('beta', { hasFiles: false, ...host });
  await expect(pair.prepare('beta', { ...REPLACEMENT, ...request })).rejects.toThrow(message);
  expect([pair.done, await dataFile(pair)]).toEqual([[], before]);
});

test('identifies a volume by its DRBD resource name and never replaces another resource', () => {
  const document = `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.1.0.1] }
  beta: { id: 2, links: [10.1.0.2] }
key-file: /etc/nyx/cluster.key
fencing:
  power: { agent: fence_lab, targets: [alpha, beta] }
resources:
  store: { promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: data } } }
  mail-files: { agent: ocf:heartbeat:Filesystem, parameters: { directory: /srv/mail } }
`;
  expect(isRunByCluster(document, 'data')).toBe(true);
  expect(isRunByCluster(document, 'new')).toBe(false);
  expect(() => isRunByCluster(document, 'store')).toThrow('different resource named store');
  expect(() => isRunByCluster(document, 'mail')).toThrow('different resource named mail-files');
  expect(() => requireMountPoint(document, 'mail', '/srv/mail/')).not.toThrow();
  expect(() => requireMountPoint(document, 'mail', '/srv/post')).toThrow('already mounts mail on /srv/mail');
  expect(() => requireService(document, 'store')).not.toThrow();
  expect(() => requireService(document, 'stroe')).toThrow('Unknown resource "stroe"');
});

test('keeps manual changes to the resource file when run again', async () => {
  const pair = new Pair();
  await pair.prepare('alpha');
  const host = pair.host('alpha');
  const changed = (await host.resourceFiles()).data?.replace('resource-and-stonith', 'resource-only') ?? '';
  await host.writeResourceFile('data', changed);
  await pair.prepare('alpha');
  expect((await host.resourceFiles()).data).toContain('resource-only');
});

test('replicates over the specified link and rejects an unknown link', () => {
  const document =
    'cluster: c\nfencing: unfenced\nnodes: { a: { id: 1, links: [10.0.0.1, 10.0.1.1] }, b: { id: 2, links: [10.0.0.2, 10.0.1.2] } }';
  expect(replicationAddresses(document, '1')).toEqual({ a: '10.0.1.1', b: '10.0.1.2' });
  for (const link of ['2', '', 'eth0']) expect(() => replicationAddresses(document, link)).toThrow('has no link');
});

test('needs fencing, or consent to the loss of data', () => {
  const document = 'cluster: c\nnodes: { a: { id: 1, links: [10.0.0.1] } }\nfencing: ';
  expect(() => requireFencingOrConsent(`${document}unfenced`)).toThrow('Without fencing');
  for (const rest of ['{}', 'unfenced\noptions: { accept-data-loss: true }'])
    expect(() => requireFencingOrConsent(document + rest)).not.toThrow();
});

test('a disk that has not seen its peer gets a promotion score only with a witness', () => {
  const document = `cluster: c
nodes: { a: { id: 1, links: [10.0.0.1] }, b: { id: 2, links: [10.0.0.2] } }
fencing: { power: { agent: fence_lab, targets: [a, b] } }
`;
  expect(agentParameters(document, 'data')).toBe('{ drbd_resource: data }');
  const witness = 'witness: { backend: etcd, url: "https://10.0.1.3:2379" }';
  expect(agentParameters(document + witness, 'data')).toContain('adjust_master_score: 5 ');
});

const DRBDADM = '/sbin/drbdadm';
const IPV6 = { alpha: 'fd00::1', beta: 'fd00::2' };
const CALLS_OF_9 = [/new-resource data 1 .*--auto-promote=no/, /new-peer data 0 .*--fencing=resource-and-stonith/];

/** Returns the commands with which the real `drbdadm` would start the resource `data` on `host`. */
function callsFor(text: string, host: string, version: string): string {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-drbdadm-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'drbd.conf'), `global { usage-count no; disable-ip-verification; }\n${text}`);
  const program = version.startsWith('9') ? DRBDADM : '/lib/drbd/drbdadm-84';
  const { status, stdout, stderr } = spawnSync(
    program,
    ['-c', join(directory, 'drbd.conf'), '--dry-run', 'up', 'data'],
    {
      encoding: 'utf8',
      env: { PATH: '/sbin:/bin', __DRBD_NODE__: host, DRBD_DRIVER_VERSION_OVERRIDE: version },
    },
  );
  expect(status, stderr).toBe(0);
  return stdout;
}

test.skipIf(!existsSync(DRBDADM)).each([
  ['8.4.11', '0x08040b', ADDRESSES, [/attach .*--fencing=resource-and-stonith/]],
  ['9.2.12', '0x09020c', ADDRESSES, CALLS_OF_9],
  ['9.2.12', '0x000000', IPV6, CALLS_OF_9],
])('drbdadm accepts the resource file for DRBD %s (loaded: %s)', async (version, loaded, addresses, calls) => {
  const pair = new Pair();
  pair.restart('beta', { loaded });
  await pair.prepare('beta', { addresses, device: LINK });
  const { data = '' } = await pair.host('beta').resourceFiles();
  const stdout = callsFor(data, 'beta', version);
  for (const call of [...calls, LINK, '--verify-alg=sha256', '--shared-secret=secret']) expect(stdout).toMatch(call);
});

test('recognizes DRBD 9 in the recorded output of drbdadm', async () => {
  const host = new Pair().host('alpha');
  const version = readFileSync(join(import.meta.dirname, '../../test/drbdadm-version-9.2.txt'), 'utf8');
  const ask: DiskHost['ask'] = async (program, words) => {
    if (program === 'modinfo') return '8.4.11\n';
    return words[0] === '--version' ? version : host.ask(program, words);
  };
  const request = { name: 'data', device: '/dev/sdb', addresses: ADDRESSES, overwrite: false, hasPeerData: false };
  const peer = { node: 'beta', address: ADDRESSES.beta, layouts: [] };
  expect(await prepareReplica({ ...host, ask }, { ...request, peer, isInUse: false })).toMatchObject({ version: 9 });
});

test('the first host initializes a volume that the second host has left to it', async () => {
  const pair = new Pair();
  await pair.prepare('alpha');
  expect(await pair.prepare('beta', { isLeftToPeer: async () => true })).toMatchObject({ isReady: false });
  expect(await pair.prepare('alpha', { isLeftToPeer: async () => false })).toMatchObject({ isReady: true });
  expect(pair.done.filter((line) => line.includes('primary'))).toEqual(['alpha: drbdadm primary --force data']);
});

const REVERSED = { beta: ADDRESSES.beta, alpha: ADDRESSES.alpha };
const LOGS = { name: 'logs', device: '/dev/sdc' };

/** Returns a pair in which alpha has `data` and `logs` for DRBD 9, and beta is new. `edit` changes alpha's file of `data`. */
async function withNewHost(edit = (text: string) => text): Promise<Pair> {
  const pair = new Pair();
  pair.restart('alpha', { loaded: '0x090212' });
  await pair.prepare('alpha');
  await pair.prepare('alpha', LOGS);
  const { data = '' } = await pair.host('alpha').resourceFiles();
  await pair.host('alpha').writeResourceFile('data', edit(data));
  pair.restart('beta', { loaded: '0x090212' });
  return pair;
}

test.each([true, false])(
  'a host gets the values of its peer in any order of volumes and nodes (in use: %s)',
  async (isInUse) => {
    const pair = await withNewHost();
    const before = await pair.host('alpha').resourceFiles();
    for (const volume of [LOGS, {}]) {
      await pair.prepare('beta', { ...volume, addresses: REVERSED, isInUse });
      pair.restart('beta', { hasFiles: false });
    }
    const lines = (files: typeof before) => [files.data, files.logs].map((text) => text?.split('\n').toSorted());
    expect(lines(await pair.host('beta').resourceFiles())).toEqual(lines(before));
    expect(await pair.host('alpha').resourceFiles()).toEqual(before);
  },
);

test.skipIf(!existsSync(DRBDADM)).each<[string, (text: string) => string]>([
  ['as it was written', (text) => text],
  ['with other node IDs', (text) => text.replace('node-id 0', 'node-id 5')],
  ['without node IDs', (text) => text.replaceAll(/node-id \d;/g, '')],
  ['with a port for each host', (text) => text.replace('2:7788', '2:7900').replace('1:7788', '1:7901')],
  ['with another device', (text) => text.replace('device /dev/drbd0', '# device /dev/drbd9;\n device minor 7')],
  ['with a device for each host', (text) => text.replace('on beta {', 'on beta { device /dev/drbd4;')],
])("drbdadm starts a new host as the peer's file describes it: %s", async (_, edit) => {
  const pair = await withNewHost(edit);
  await pair.prepare('beta', { addresses: REVERSED, isInUse: true });
  const { data = '' } = await pair.host('alpha').resourceFiles();
  expect(callsFor((await dataFile(pair)) ?? '', 'beta', '9.2.18')).toBe(callsFor(data, 'beta', '9.2.18'));
});

const fileOf = (name: string, minor: number, port: number): string =>
  `resource ${name} { device /dev/drbd${minor}; disk /dev/sdb;
    on alpha { node-id 0; address 10.77.1.1:${port}; } on beta { node-id 1; address 10.77.1.2:${port}; } }`;

test.each<[string, Partial<Host>, Partial<Host>, string]>([
  ['the peer does not answer', { isSilent: true }, {}, 'alpha does not answer'],
  ['the peer has lost its file', { files: {} }, {}, 'alpha has no DRBD resource file'],
  [
    'the peer uses another link',
    { files: { data: fileOf('data', 0, 7788).replaceAll('77.1', '77.2') } },
    {},
    'different link',
  ],
  ['another resource has the device', {}, { files: { old: fileOf('old', 0, 7800) } }, 'resource old has that device'],
  [
    'another resource has the port',
    {},
    { files: { old: fileOf('old', 5, 7788) } },
    'resource old has that device or port',
  ],
  ['its own file has another device', {}, { files: { data: fileOf('data', 1, 7788) } }, 'alpha expects /dev/drbd0'],
  ['its own file has another port', {}, { files: { data: fileOf('data', 0, 7789) } }, 'alpha at port 7788'],
  [
    'its own file has other node IDs',
    {},
    { files: { data: fileOf('data', 0, 7788).replace('id 1', 'id 2') } },
    'node-id 1',
  ],
])('refuses before it touches the disk if %s', async (_, alpha, beta, reason) => {
  const pair = await withNewHost();
  pair.restart('alpha', alpha);
  pair.restart('beta', { contents: 'ext4\n', ...beta });
  await expect(pair.prepare('beta', { isInUse: true, overwrite: true })).rejects.toThrow(reason);
  expect([pair.done, await pair.host('beta').resourceFiles()]).toEqual([[], beta.files ?? {}]);
});

test('a new volume gets a device and a port that are free on both hosts', async () => {
  const pair = new Pair();
  pair.restart('alpha', { files: { one: fileOf('one', 0, 7800) } });
  pair.restart('beta', { files: { two: fileOf('two', 9, 7789) } });
  expect(await pair.prepare('alpha')).toMatchObject({ device: '/dev/drbd2' });
});

test('an existing file is accepted in any order of the nodes, and without an answer of the peer', async () => {
  const pair = await replicated();
  pair.restart('alpha', { isSilent: true });
  expect(await pair.prepare('beta', { addresses: REVERSED, isInUse: true })).toMatchObject({ device: '/dev/drbd0' });
  expect(pair.done).toEqual([]);
});

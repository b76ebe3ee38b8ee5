/**
 * Prepares an empty local disk as one of the two replicas of a DRBD volume. The same procedure runs on the other host,
 * and the second host to run it creates the file system. Running it again resumes after an interruption. Existing data
 * is overwritten only on explicit request.
 */
import { drbdLayoutsIn } from '@nyx/config';
import { marked, NyxError } from '@nyx/foundation';
import {
  differentLayout,
  existingPlacement,
  missingPlacement,
  type Placement,
  type PlacementRequest,
} from './replica-placement.ts';

/** The host operations that the procedure needs. */
export interface DiskHost {
  /** Runs a program that changes nothing, and returns its stdout. Rejects if the program fails. */
  ask(program: string, words: readonly string[]): Promise<string>;
  /** Runs a program that changes the host. Rejects if the program fails. */
  run(program: string, words: readonly string[]): Promise<void>;
  /** Returns the contents of the DRBD resource files, keyed by file name without `.res`. */
  resourceFiles(): Promise<Readonly<Record<string, string>>>;
  writeResourceFile(name: string, text: string): Promise<void>;
  /** Returns the device that a name leads to, or `null` if there is none. */
  deviceOf(name: string): Promise<string | null>;
  /** Returns the volume's shared secret, which is the same on both hosts. */
  sharedSecret(): Promise<string>;
  /** Sets a sysctl immediately and persistently, unless it is set already. */
  setKernel(setting: string, value: string): Promise<void>;
  pause(): Promise<void>;
}

export interface ReplicaRequest extends PlacementRequest {
  /** The backing disk, partition or logical volume. */
  readonly device: string;
  readonly overwrite: boolean;
  /** Asked before this host initializes the volume. If it resolves with true, the volume is left to the other host. */
  readonly isLeftToPeer?: () => Promise<boolean>;
  /** True if the cluster knows the other replica to be complete and not outdated, so that this host's disk may be replaced. */
  readonly hasPeerData: boolean;
}

export interface PreparedReplica {
  /** The DRBD device to mount on the promoted node. */
  readonly device: string;
  /** True if both replicas are set up and one of them has initial data. */
  readonly isReady: boolean;
  /** True if the disk is new, and the cluster has yet to start DRBD on it. */
  readonly awaitsStart?: boolean;
  /** The major version of the kernel module. */
  readonly version: 8 | 9;
}

const FENCING = 'fencing resource-and-stonith;';
/** How many times to check whether the peer has connected. */
const LOOKS = 20;
const NOTHING_WRITTEN = 'Inconsistent/Inconsistent';

const DISK_SETTING = /(?<=^[^#\n]*)(?<![\w-])disk\s+"?(\/[^";\s]+)"?\s*;/gm;

const diskSetting = (device: string): string => (/^[\w/.-]+$/.test(device) ? `disk ${device};` : `disk "${device}";`);

/** Returns the major version of the loaded kernel module, or else of the module that would be loaded. */
async function moduleVersion(host: DiskHost): Promise<8 | 9> {
  const loaded = Number(/^DRBD_KERNEL_VERSION_CODE=(\w+)/m.exec(await host.ask('drbdadm', ['--version']))?.[1]) >> 16;
  const major = loaded || Number.parseInt(await host.ask('modinfo', ['--field=version', 'drbd']), 10);
  return major >= 9 ? 9 : 8;
}

/** Returns this host's DRBD resource file. `docs/guides/drbd.md` explains each setting. */
export function resourceText(
  { name, device }: Pick<ReplicaRequest, 'name' | 'device'>,
  { minor, endpoints }: Placement,
  version: 8 | 9,
  secret: string,
): string {
  const only = (wanted: 8 | 9, text: string): string => (version === wanted ? text : '');
  const hosts = endpoints.map(({ host, address, port, nodeId }) => {
    const id = nodeId === null ? '' : only(9, `node-id ${nodeId}; `);
    return `  on ${host} { ${id}address ${address.includes(':') ? `ipv6 [${address}]` : address}:${port}; }\n`;
  });
  return `resource ${name} {
  device /dev/drbd${minor};
  ${diskSetting(device)}
  meta-disk internal;
  disk { on-io-error detach; ${only(8, `${FENCING} `)}}${only(9, '\n  options { auto-promote no; }')}
  handlers { fence-peer "/run/nyx/programs/drbd-fence-peer ${name}"; }
  net {
    protocol C;${only(9, `\n    ${FENCING}`)}
    after-sb-0pri discard-zero-changes;
    after-sb-1pri discard-secondary;
    verify-alg sha256;
    cram-hmac-alg sha256;
    shared-secret "${secret}";
  }
${hosts.join('')}}
`;
}

/** Returns the signatures found on a disk, such as `ext4`. */
const contentsOf = async (host: DiskHost, device: string): Promise<readonly string[]> =>
  (await host.ask('wipefs', ['--noheadings', '--output', 'TYPE', device])).split(/\s+/).filter(Boolean);

/** An existing resource file. */
interface KnownFile {
  readonly text: string;
  /** True if it names the requested disk, by any of its names. */
  readonly hasDisk: boolean;
}

/** Throws unless the file names one disk: the requested one, or any if `mayReplace` is set. */
async function checkedFile(
  host: DiskHost,
  { name, device }: ReplicaRequest,
  text: string,
  mayReplace: boolean,
): Promise<KnownFile> {
  const [disk, ...others] = [...text.matchAll(DISK_SETTING)].map(([, path]) => path);
  if (disk === undefined || others.length > 0) throw differentLayout(name);
  const hasDisk = ((await host.deviceOf(disk)) ?? disk) === ((await host.deviceOf(device)) ?? device);
  if (hasDisk || mayReplace) return { text, hasDisk };
  throw new NyxError('NYX_CLI_FILE_EXISTS', `/etc/drbd.d/${name}.res already exists for the disk ${disk}.`, {
    remedy:
      'To add a volume, choose another name with --name. To replace a working disk, first put this node in standby. If no volume uses the file, delete it.',
  });
}

/**
 * Throws unless a disk with the signatures `found` may be erased. `overwrite` is ignored for a disk that may have been a
 * replica, because an operator who reruns the command with the same options does not mean to erase it.
 */
function requireExpendable(
  { name, device, overwrite }: ReplicaRequest,
  found: readonly string[],
  file: KnownFile | null,
): void {
  const message = `${device} contains data (${[...new Set(found)].join(', ')})`;
  const isCopy = found.includes('drbd');
  if (isCopy || file?.hasDisk) {
    const keep = file
      ? `If it is the replica of ${name}, enter ${device} as the disk in /etc/drbd.d/${name}.res. `
      : `To keep the data, copy /etc/drbd.d/${name}.res from the other host with mode 600, and enter ${device} as its disk. `;
    throw new NyxError(
      'NYX_CLI_DISK_NOT_EMPTY',
      `${message}, which may be the only up-to-date replica of a DRBD volume.`,
      {
        remedy: `${isCopy ? keep : ''}Only if the data is not needed, or another host has an up-to-date replica, erase it and repeat the command (--overwrite is not enough): wipefs --all ${device}`,
      },
    );
  }
  if (!overwrite) throw new NyxError('NYX_CLI_DISK_NOT_EMPTY', `${message}.`);
}

/**
 * Creates DRBD metadata on the disk unless `wipefs` shows that it already has some. A failing `drbdadm` is not taken as
 * a sign of missing metadata, because it can also fail on a good replica, for example after a power failure. Returns
 * true if it created the metadata.
 */
async function ensureMetadata(
  host: DiskHost,
  wanted: ReplicaRequest,
  file: KnownFile | null,
  textWith: (secret: string) => string,
): Promise<boolean> {
  const { name, device } = wanted;
  const found = await contentsOf(host, device);
  if (found.includes('drbd') && file?.hasDisk) return false;
  if (found.length > 0) requireExpendable(wanted, found, file);
  // To `wipefs`, a disk with read errors looks empty too.
  if (file && wanted.isInUse && !wanted.hasPeerData)
    throw new NyxError(
      'NYX_CLI_DISK_FAILED',
      `Cannot replace the disk of ${name}, because no other replica is known to be up to date.`,
      {
        remedy: marked`Keep the old disk. Start the replica on the other node, and check it with: [[nyxctl status]]`,
      },
    );
  const text = file?.text.replace(DISK_SETTING, diskSetting(device)) ?? textWith(await host.sharedSecret());
  if (found.length > 0) await host.run('wipefs', ['--all', '--quiet', device]);
  if (text !== file?.text) await host.writeResourceFile(name, text);
  await host.run('drbdadm', ['create-md', '--force', name]);
  return true;
}

/**
 * Returns the DRBD disk states, local first, such as `UpToDate/Inconsistent`. Returns `null` if the resource is not up.
 */
async function diskStatesOf(host: DiskHost, name: string): Promise<string | null> {
  const states = await host.ask('drbdadm', ['dstate', name]).catch(() => '');
  return /^\w+\/\w+/.exec(states.trim())?.[0] ?? null;
}

async function isConnected(host: DiskHost, name: string): Promise<boolean> {
  for (let look = 0; look < LOOKS; look += 1) {
    const state = await host.ask('drbdadm', ['cstate', name]);
    if (/^(Connected|Sync|PausedSync|Verify)/.test(state.trim())) return true;
    await host.pause();
  }
  return false;
}

export async function prepareReplica(host: DiskHost, wanted: ReplicaRequest): Promise<PreparedReplica> {
  const { name } = wanted;
  const files = await host.resourceFiles();
  const known = files[name];
  const placement =
    known === undefined
      ? missingPlacement(wanted, Object.values(files).flatMap(drbdLayoutsIn))
      : existingPlacement(wanted, drbdLayoutsIn(known));
  const version = await moduleVersion(host);
  const textWith = (secret: string): string => resourceText(wanted, placement, version, secret);
  const device = `/dev/drbd${placement.minor}`;
  const states = await diskStatesOf(host, name);
  const isUp = states !== null;
  const isAttached = isUp && !states.startsWith('Diskless/');
  const mayReplace = wanted.isInUse && !isAttached;
  const file = known === undefined ? null : await checkedFile(host, wanted, known, mayReplace);
  if (isUp && known === undefined) {
    throw new NyxError('NYX_CLI_FILE_EXISTS', `The DRBD resource ${name} is already defined in another file.`, {
      remedy: 'Choose another name with --name.',
    });
  }
  const isNew = (!isUp || mayReplace) && (await ensureMetadata(host, wanted, file, textWith));
  // Without this setting, DRBD 8 stops replicating permanently if its address disappears briefly, for example while a
  // USB adapter is unplugged.
  const family = Object.values(wanted.addresses).some((address) => address.includes(':')) ? 'ipv6' : 'ipv4';
  await host.setKernel(`net.${family}.ip_nonlocal_bind`, '1');
  // The cluster decides whether a managed replica is up. On a node in standby, for example, it must stay down.
  if (wanted.isInUse) {
    if (isUp && !isAttached) await host.run('drbdadm', ['attach', name]);
    return { device, version, isReady: true, awaitsStart: isNew && !isUp };
  }
  // `adjust` performs only the steps that are still missing, so it also resumes an interrupted run.
  const isAdjusted = isUp && (await host.ask('drbdadm', ['--dry-run', 'adjust', name]).catch(() => null)) === '';
  if (!isAdjusted) await host.run('drbdadm', ['adjust', name]);
  if (!(await isConnected(host, name))) return { device, version, isReady: false };
  return { device, version, isReady: await writeFirstContents(host, wanted, device) };
}

/**
 * Initializes a new DRBD volume if needed: forces the initial sync and creates the file system. Returns false if the
 * other host must do that, or has started and not finished.
 */
async function writeFirstContents(
  host: DiskHost,
  { name, isLeftToPeer }: ReplicaRequest,
  device: string,
): Promise<boolean> {
  if ((await diskStatesOf(host, name)) === NOTHING_WRITTEN) {
    if (await isLeftToPeer?.()) return false;
    await host.run('drbdadm', ['primary', '--force', name]);
  }
  // Until the cluster manages the DRBD volume, only `nyxctl replicate` promotes it. A host in the Primary role has
  // therefore started the initialization and not finished it.
  const state = await host.ask('drbdsetup', ['events2', '--now', 'all']);
  const isPrimary = (object: 'resource' | 'connection'): boolean =>
    state.split('\n').some((line) => line.includes(`exists ${object} name:${name} `) && line.includes(' role:Primary'));
  if (!isPrimary('resource')) return !isPrimary('connection');
  if ((await contentsOf(host, device)).length === 0) await host.run('mkfs.ext4', ['-q', device]);
  await host.run('drbdadm', ['secondary', name]);
  return true;
}

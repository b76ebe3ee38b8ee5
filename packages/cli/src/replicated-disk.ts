/**
 * Prepares an empty local disk as one of the two replicas of a DRBD volume. The same procedure runs on the other host,
 * and the second host to run it creates the file system. Running it again resumes after an interruption. Existing data
 * is overwritten only on explicit request.
 */
import { NyxError } from '@nyx/foundation';

/** The host operations that the procedure needs. */
export interface DiskHost {
  /** Runs a program and returns its stdout. Rejects if the program fails. */
  run(program: string, words: readonly string[]): Promise<string>;
  /** Returns the contents of the DRBD resource files, keyed by file name without `.res`. */
  resourceFiles(): Promise<Readonly<Record<string, string>>>;
  writeResourceFile(name: string, text: string): Promise<void>;
  /** Sets a sysctl immediately and persistently. */
  setKernel(setting: string, value: string): Promise<void>;
  pause(): Promise<void>;
}

export interface ReplicaRequest {
  /** The DRBD resource name. */
  readonly name: string;
  /** The backing disk, partition or logical volume. */
  readonly device: string;
  /** The replication address of each of the two hosts, by host name. */
  readonly addresses: Readonly<Record<string, string>>;
  readonly overwrite: boolean;
  /**
   * True if the cluster already manages the DRBD volume. In that case the setup never initializes the volume's
   * contents.
   */
  readonly isInUse: boolean;
}

export interface PreparedReplica {
  /** The DRBD device to mount on the promoted node. */
  readonly device: string;
  /** True if both replicas are set up and one of them has initial data. */
  readonly isReady: boolean;
}

const FIRST_PORT = 7788;
/** How many times to check whether the peer has connected. */
const LOOKS = 20;
const NOTHING_WRITTEN = 'Inconsistent/Inconsistent';

const minorIn = (text: string): number => Number(/^\s*device \/dev\/drbd(\d+);/m.exec(text)?.[1] ?? Number.NaN);

function freeMinor(files: Readonly<Record<string, string>>): number {
  const taken = new Set(Object.values(files).map(minorIn));
  let minor = 0;
  while (taken.has(minor)) minor += 1;
  return minor;
}

/** Returns the DRBD resource file for both hosts. `docs/guides/drbd.md` explains each setting. */
export function resourceText(
  { name, device, addresses }: Omit<ReplicaRequest, 'overwrite' | 'isInUse'>,
  minor: number,
): string {
  const hosts = Object.entries(addresses).map(
    ([host, address]) =>
      `  on ${host} { address ${address.includes(':') ? `ipv6 [${address}]` : address}:${FIRST_PORT + minor}; }\n`,
  );
  return `resource ${name} {
  device /dev/drbd${minor};
  disk ${device};
  meta-disk internal;
  disk { on-io-error detach; fencing resource-and-stonith; }
  handlers { fence-peer "/run/nyx/programs/drbd-fence-peer ${name}"; }
  net {
    protocol C;
    after-sb-0pri discard-zero-changes;
    after-sb-1pri discard-secondary;
  }
${hosts.join('')}}
`;
}

/**
 * Extracts the `device`, `disk` and `address` settings from a DRBD resource file. Only these are compared with the
 * requested setup, so the operator may change all others.
 */
const placesIn = (text: string): string => text.match(/\b(?:device|disk|address) [^{;\n]+;/g)?.join() ?? '';

/** Returns the signatures found on a disk, such as `ext4`. */
const contentsOf = async (host: DiskHost, device: string): Promise<readonly string[]> =>
  (await host.run('wipefs', ['--noheadings', '--output', 'TYPE', device])).split(/\s+/).filter(Boolean);

/**
 * Creates DRBD metadata on the disk unless `wipefs` shows that it already has some. A failing `drbdadm` is not taken as
 * a sign of missing metadata, because it can also fail on a good replica, for example after a power failure.
 *
 * `overwrite` is ignored for a disk that may have been a replica, because an operator who reruns the command with the
 * same options does not mean to erase it.
 */
async function ensureMetadata(
  host: DiskHost,
  wanted: ReplicaRequest,
  text: string,
  isDescribed: boolean,
): Promise<void> {
  const { name, device, overwrite } = wanted;
  const found = await contentsOf(host, device);
  const isCopy = found.includes('drbd');
  if (isCopy && isDescribed) return;
  if (found.length > 0) {
    const message = `${device} contains data (${[...new Set(found)].join(', ')})`;
    if (isCopy || isDescribed) {
      const keep = isCopy ? `To keep the data, copy /etc/drbd.d/${name}.res from the other host. ` : '';
      throw new NyxError(
        'NYX_CLI_DISK_NOT_EMPTY',
        `${message}, which may be the only up-to-date replica of a DRBD volume.`,
        {
          remedy: `${keep}To destroy the data, --overwrite is not enough; run: wipefs --all ${device}. Then run this command again.`,
        },
      );
    }
    if (!overwrite) throw new NyxError('NYX_CLI_DISK_NOT_EMPTY', `${message}.`);
    await host.run('wipefs', ['--all', '--quiet', device]);
  }
  await host.writeResourceFile(name, text);
  await host.run('drbdadm', ['create-md', '--force', name]);
}

/**
 * Returns the DRBD disk states, local first, such as `UpToDate/Inconsistent`. Returns `null` if the resource is not up.
 */
async function diskStatesOf(host: DiskHost, name: string): Promise<string | null> {
  const states = await host.run('drbdadm', ['dstate', name]).catch(() => '');
  return /^\w+\/\w+/.exec(states.trim())?.[0] ?? null;
}

async function isConnected(host: DiskHost, name: string): Promise<boolean> {
  for (let look = 0; look < LOOKS; look += 1) {
    const state = await host.run('drbdadm', ['cstate', name]);
    if (/^(Connected|Sync|PausedSync|Verify)/.test(state.trim())) return true;
    await host.pause();
  }
  return false;
}

export async function prepareReplica(host: DiskHost, wanted: ReplicaRequest): Promise<PreparedReplica> {
  const { name } = wanted;
  const files = await host.resourceFiles();
  const known = files[name];
  const minor = known === undefined ? freeMinor(files) : minorIn(known);
  const text = resourceText(wanted, minor);
  if (known !== undefined && placesIn(known) !== placesIn(text)) {
    throw new NyxError('NYX_CLI_FILE_EXISTS', `/etc/drbd.d/${name}.res already exists for a different disk or link.`, {
      remedy:
        'Use --link to select the link in the existing DRBD resource file, choose another name with --name, or delete the file if it is unused.',
    });
  }
  const device = `/dev/drbd${minor}`;
  const isUp = (await diskStatesOf(host, name)) !== null;
  if (isUp && known === undefined) {
    throw new NyxError('NYX_CLI_FILE_EXISTS', `The DRBD resource ${name} is already defined in another file.`, {
      remedy: 'Choose another name with --name.',
    });
  }
  if (!isUp) await ensureMetadata(host, wanted, known ?? text, known !== undefined);
  // Without this setting, DRBD 8 stops replicating permanently if its address disappears briefly, for example while a
  // USB adapter is unplugged.
  const family = Object.values(wanted.addresses).some((address) => address.includes(':')) ? 'ipv6' : 'ipv4';
  await host.setKernel(`net.${family}.ip_nonlocal_bind`, '1');
  // `adjust` performs only the steps that are still missing, so it also resumes an interrupted run.
  await host.run('drbdadm', ['adjust', name]);
  if (!(await isConnected(host, name))) return { device, isReady: false };
  return { device, isReady: wanted.isInUse || (await writeFirstContents(host, name, device)) };
}

/**
 * Initializes a new DRBD volume if needed: forces the initial sync and creates the file system. Returns false if the
 * other host has started initializing it and not finished.
 */
async function writeFirstContents(host: DiskHost, name: string, device: string): Promise<boolean> {
  if ((await diskStatesOf(host, name)) === NOTHING_WRITTEN) await host.run('drbdadm', ['primary', '--force', name]);
  // Until the cluster manages the DRBD volume, only `nyxctl replicate` promotes it. A host in the Primary role has
  // therefore started the initialization and not finished it.
  const [own, other] = (await host.run('drbdadm', ['role', name])).trim().split('/');
  if (own !== 'Primary') return other !== 'Primary';
  if ((await contentsOf(host, device)).length === 0) await host.run('mkfs.ext4', ['-q', device]);
  await host.run('drbdadm', ['secondary', name]);
  return true;
}

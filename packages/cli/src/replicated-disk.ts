/**
 * Makes an empty disk of this host one of two copies that DRBD keeps the same. The same is done on the other host, and whoever comes second has the
 * first contents written. Done again it goes on where it was left. Data are overwritten only by somebody who says so.
 */
import { NyxError } from '@nyx/foundation';

/** What is needed of the host. */
export interface DiskHost {
  /** What a program prints. Rejects where it fails. */
  run(program: string, words: readonly string[]): Promise<string>;
  /** The files that describe DRBD's resources, by their names without `.res`. */
  resourceFiles(): Promise<Readonly<Record<string, string>>>;
  writeResourceFile(name: string, text: string): Promise<void>;
  /** Gives the kernel a setting, now and at each boot. */
  setKernel(setting: string, value: string): Promise<void>;
  pause(): Promise<void>;
}

export interface WantedCopy {
  /** What DRBD calls it. */
  readonly name: string;
  /** The disk, partition or volume that is given to it. */
  readonly device: string;
  /** Where both hosts replicate, by name. */
  readonly addresses: Readonly<Record<string, string>>;
  readonly overwrite: boolean;
  /** The cluster runs it already: what is on it is left as it is. */
  readonly isInUse: boolean;
}

export interface PreparedCopy {
  /** What is mounted where it is promoted. */
  readonly device: string;
  /** Whether the other host has its copy, and one of them has contents. */
  readonly isReady: boolean;
}

const FIRST_PORT = 7788;
/** How often it is looked whether the other host answers. */
const LOOKS = 20;
const NOTHING_WRITTEN = 'Inconsistent/Inconsistent';

const minorIn = (text: string): number => Number(/^\s*device \/dev\/drbd(\d+);/m.exec(text)?.[1] ?? Number.NaN);

function freeMinor(files: Readonly<Record<string, string>>): number {
  const taken = new Set(Object.values(files).map(minorIn));
  let minor = 0;
  while (taken.has(minor)) minor += 1;
  return minor;
}

/** The description that both hosts have. `docs/guides/drbd.md` says why each setting is there. */
export function resourceText(
  { name, device, addresses }: Omit<WantedCopy, 'overwrite' | 'isInUse'>,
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

/** Which disk a description means, and between which hosts. Its settings are for people to change. */
const placesIn = (text: string): string => text.match(/\b(?:device|disk|address) [^{;\n]+;/g)?.join() ?? '';

/** What is known to be on a disk, such as `ext4`. */
const contentsOf = async (host: DiskHost, device: string): Promise<readonly string[]> =>
  (await host.run('wipefs', ['--noheadings', '--output', 'TYPE', device])).split(/\s+/).filter(Boolean);

/**
 * Gives a disk DRBD's metadata, unless it has them. The signatures on the disk decide, never the failure of a program: DRBD's programs also fail on a
 * good copy, such as after a power cut. `overwrite` does not count for a disk that may have been a copy, because the command is repeated with the same options.
 */
async function ensureMetadata(host: DiskHost, wanted: WantedCopy, text: string, isDescribed: boolean): Promise<void> {
  const { name, device, overwrite } = wanted;
  const found = await contentsOf(host, device);
  const isCopy = found.includes('drbd');
  if (isCopy && isDescribed) return;
  if (found.length > 0) {
    const message = `${device} has data (${[...new Set(found)].join(', ')})`;
    if (isCopy || isDescribed) {
      const keep = isCopy ? `To use them, copy /etc/drbd.d/${name}.res from the other host. ` : '';
      throw new NyxError('NYX_CLI_DISK_NOT_EMPTY', `${message}, which may be the latest data of a replicated disk.`, {
        remedy: `${keep}To destroy them, which --overwrite does not do: wipefs --all ${device}. Then repeat the command.`,
      });
    }
    if (!overwrite) throw new NyxError('NYX_CLI_DISK_NOT_EMPTY', `${message}.`);
    await host.run('wipefs', ['--all', '--quiet', device]);
  }
  await host.writeResourceFile(name, text);
  await host.run('drbdadm', ['create-md', '--force', name]);
}

/** What DRBD says of the copies: `UpToDate/Inconsistent`, this host's first; `null` while it does not have them. */
async function copiesOf(host: DiskHost, name: string): Promise<string | null> {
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

export async function prepareCopy(host: DiskHost, wanted: WantedCopy): Promise<PreparedCopy> {
  const { name } = wanted;
  const files = await host.resourceFiles();
  const known = files[name];
  const minor = known === undefined ? freeMinor(files) : minorIn(known);
  const text = resourceText(wanted, minor);
  if (known !== undefined && placesIn(known) !== placesIn(text)) {
    throw new NyxError('NYX_CLI_FILE_EXISTS', `/etc/drbd.d/${name}.res describes another disk, or another link.`, {
      remedy: 'Name its link with --link, choose another name with --name, or remove that file if nothing uses it.',
    });
  }
  const device = `/dev/drbd${minor}`;
  const isUp = (await copiesOf(host, name)) !== null;
  if (isUp && known === undefined) {
    throw new NyxError('NYX_CLI_FILE_EXISTS', `DRBD has a resource ${name} that another file describes.`, {
      remedy: 'Choose another name with --name.',
    });
  }
  if (!isUp) await ensureMetadata(host, wanted, known ?? text, known !== undefined);
  // Without it DRBD 8 gives replication up for good when its address is missing for a moment, as while a USB adapter is out.
  const family = Object.values(wanted.addresses).some((address) => address.includes(':')) ? 'ipv6' : 'ipv4';
  await host.setKernel(`net.${family}.ip_nonlocal_bind`, '1');
  // Whatever is missing yet, also where the last try broke off.
  await host.run('drbdadm', ['adjust', name]);
  if (!(await isConnected(host, name))) return { device, isReady: false };
  return { device, isReady: wanted.isInUse || (await writeFirstContents(host, name, device)) };
}

/** False where the other host has begun that, and has not ended it. */
async function writeFirstContents(host: DiskHost, name: string, device: string): Promise<boolean> {
  if ((await copiesOf(host, name)) === NOTHING_WRITTEN) await host.run('drbdadm', ['primary', '--force', name]);
  // Nobody but this command promotes a disk that the cluster does not run yet.
  const [own, other] = (await host.run('drbdadm', ['role', name])).trim().split('/');
  if (own !== 'Primary') return other !== 'Primary';
  if ((await contentsOf(host, device)).length === 0) await host.run('mkfs.ext4', ['-q', device]);
  await host.run('drbdadm', ['secondary', name]);
  return true;
}

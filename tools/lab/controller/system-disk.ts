/**
 * A node's own system disk: an ext4 file system on a loop device, which can be full, frozen, slow or failed. The controller
 * mounts it in the lab's mount namespace, so it disappears with the lab.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { DiskState, SystemDisks } from '../contract.ts';
import { requireCommand } from '../system-command.ts';

const EMPTY_DISK_SIZE = '256M';
/** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH. XFS enters the same state by itself after a failed log write. */
const SHUT_DOWN =
  'open(my $disk, "<", $ARGV[0]) or die $!; ioctl($disk, 0x8004587d, my $flags = pack("L", 2)) or die $!';

/** A shell script that fills the file system of `file`. Each sync releases blocks that delayed allocation had reserved. */
export const fillScript = (file: string): string =>
  `fallocate -l 1T '${file}'; for round in 1 2 3; do sync -f '${file}'; cat /dev/zero >>'${file}'; done
  [ "$(stat -f -c %a '${file}')" = 0 ]`;

export class SystemDisk {
  readonly #mountPoint: string;
  #isFrozen = false;

  private constructor(mountPoint: string) {
    this.#mountPoint = mountPoint;
    process.on('exit', () => this.thaw());
  }

  /** Creates and mounts a disk whose persistent files are a copy of the directory `files`. */
  static async create(mountPoint: string, files: string, { image }: SystemDisks): Promise<SystemDisk> {
    const backing = `${mountPoint}.ext4`;
    mkdirSync(mountPoint, { recursive: true });
    if (image === undefined)
      await requireCommand('mke2fs', ['-q', '-t', 'ext4', '-b', '4096', backing, EMPTY_DISK_SIZE]);
    else await requireCommand('cp', ['--sparse=always', image, backing]);
    await requireCommand('mount', ['-n', '-o', 'loop', backing, mountPoint]);
    const disk = new SystemDisk(mountPoint);
    await requireCommand('cp', ['-a', files, disk.files]);
    return disk;
  }

  /** The directory of the node's persistent files. */
  get files(): string {
    return join(this.#mountPoint, 'machine');
  }

  /** The directory that replaces the host's /usr in the node, or `null`. */
  get usr(): string | null {
    const usr = join(this.#mountPoint, 'usr');
    return existsSync(usr) ? usr : null;
  }

  /** Returns the block device as `MAJOR:MINOR`. */
  async device(): Promise<string> {
    return (await requireCommand('mountpoint', ['--fs-devno', this.#mountPoint])).trim();
  }

  /** Ends the current fault and begins the new one. Rejects if the disk has failed, which is permanent. */
  async enter(state: DiskState): Promise<void> {
    const filler = join(this.#mountPoint, 'filler');
    this.thaw();
    rmSync(filler, { force: true });
    await requireCommand('sync', ['-f', this.#mountPoint]);
    if (state === 'full') await requireCommand('sh', ['-c', fillScript(filler)]);
    if (state === 'failed') await requireCommand('perl', ['-e', SHUT_DOWN, this.#mountPoint]);
    if (state !== 'frozen') return;
    this.#isFrozen = true;
    await requireCommand('fsfreeze', ['--freeze', this.#mountPoint]);
  }

  /** A process that waits for a frozen disk survives SIGKILL, so a power cut and the end of the lab must call this. */
  thaw(): void {
    if (this.#isFrozen) spawnSync('fsfreeze', ['--unfreeze', this.#mountPoint]);
    this.#isFrozen = false;
  }
}

/** A small ext4 file system on a loop device, which a test can fill, freeze and shut down. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const canMakeDisks = process.getuid?.() === 0 && existsSync('/dev/loop-control');

export class LoopDisk {
  readonly #directory = mkdtempSync(join(tmpdir(), 'nyx-disk-'));
  readonly path = join(this.#directory, 'mounted');

  constructor() {
    this.#run('mkdir mounted; truncate -s 64M image; mkfs.ext4 -q -b 4096 -N 256 image; mount -o loop image mounted');
  }

  /** Uses up all blocks, including those for root, and all inodes. */
  fill(): void {
    this.#run(`mkdir -p mounted/filler; cd mounted/filler
      for round in 1 2 3; do dd if=/dev/zero bs=4k >>blocks || sync -f .; done
      if touch $(seq 256); then exit 1; fi`);
  }

  free(): void {
    this.#run('rm -r mounted/filler; sync -f mounted');
  }

  async whileFrozen(work: () => Promise<unknown>): Promise<void> {
    this.#run('fsfreeze --freeze mounted');
    await work().finally(() => this.#run('fsfreeze --unfreeze mounted'));
  }

  /** Makes every read and write fail with `EIO` (`EXT4_IOC_SHUTDOWN`). */
  shutDown(): void {
    this.#run(`mountpoint mounted; perl -e 'open D, "<mounted"; $how = pack "I", 1; ioctl D, 0x8004587d, $how or die'`);
  }

  remove(): void {
    this.#run('umount --lazy mounted');
    rmSync(this.#directory, { recursive: true });
  }

  #run(script: string): void {
    execFileSync('sh', ['-ec', script], { cwd: this.#directory, stdio: 'pipe' });
  }
}

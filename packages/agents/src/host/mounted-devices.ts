/**
 * Records which block device each Filesystem resource has mounted on this host, until the kernel confirms that the
 * device is released.
 *
 * Once the resource's own mount is gone, the mount table cannot distinguish a bind mount that the resource left behind
 * from a disk that the host uses itself, such as a local `/dev/sdb1` on a node that never runs the resource. The record
 * is stored under `/run`, so like the mounts it survives a manager restart but not a reboot.
 */

import { readFileSync } from 'node:fs';
import { hasNewerFormat } from '@nyx/foundation';
import { replaceFileSync } from '@nyx/foundation/files';
import type { Mount } from './mount-table.ts';

const FORMAT = 1;

interface RecordedMount extends Mount {
  /** Set once a stop detaches the mount: the `st_dev` of its files, which differs from `fileSystem` on btrfs. */
  readonly detachedDevice?: number;
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

function parse(text: string): readonly (readonly [string, Mount])[] {
  try {
    const { format, mounts } = JSON.parse(text) as { format: unknown; mounts: object };
    const isMount = (value: Partial<Mount>): boolean =>
      [value.mountPoint, value.fileSystem, value.source].every((field) => typeof field === 'string');
    return format === FORMAT ? Object.entries(mounts).filter(([, mount]) => isMount(mount)) : [];
  } catch {
    return [];
  }
}

/**
 * The recorded mounts, keyed by the resource's `directory` parameter. That key survives renaming a resource and
 * renumbering clone instances.
 */
export class MountedDevices {
  readonly #path: string;
  readonly #mounts: Map<string, RecordedMount>;
  /** The file is from a later release, so the mounts are kept only in memory. */
  readonly #isFileNewer: boolean;
  /**
   * The mount directories of Filesystem resources that are currently starting. Their mounts may exist before they are
   * recorded.
   */
  readonly starting = new Set<string>();

  constructor(path: string) {
    this.#path = path;
    const text = textOf(path);
    this.#mounts = new Map(parse(text));
    this.#isFileNewer = hasNewerFormat(text, FORMAT);
  }

  /** Returns the resource's last recorded mount. */
  of(directory: string): RecordedMount | undefined {
    return this.#mounts.get(directory);
  }

  remember(directory: string, mount: RecordedMount): void {
    if (JSON.stringify(this.of(directory)) === JSON.stringify(mount)) return;
    this.#mounts.set(directory, mount);
    this.#store();
  }

  forget(directory: string): void {
    if (this.#mounts.delete(directory)) this.#store();
  }

  /** Returns all mounts of the resource's device in `table`, except those of other Filesystem resources. */
  mountsOf(directory: string, table: readonly Mount[]): readonly Mount[] {
    const own = this.of(directory);
    const others = [...this.#mounts.values()].filter((each) => each !== own && each.fileSystem === own?.fileSystem);
    const shared = new Set([...this.starting, ...others.map(({ mountPoint }) => mountPoint)]);
    return table.filter(({ fileSystem, mountPoint }) => fileSystem === own?.fileSystem && !shared.has(mountPoint));
  }

  #store(): void {
    if (this.#isFileNewer) return;
    try {
      replaceFileSync(this.#path, JSON.stringify({ format: FORMAT, mounts: Object.fromEntries(this.#mounts) }));
    } catch {
      // A full /run must not fail the operation. After a restart, the manager rediscovers existing mounts through its
      // probes.
    }
  }
}

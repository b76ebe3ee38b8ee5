/**
 * The layout of a lab directory: settings, machine disks, logs, programs and sockets. It also records the keeper
 * process, so that any program can check whether the lab is still running.
 */
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProcessName } from './controller/processes.ts';

/** The processes and the control group that belong to a lab. Needed to clean up outside the lab directory. */
export interface LabRecord {
  readonly keeper: ProcessName;
  /** The process whose exit shuts the lab down, such as the demo. Null for a lab started with `up`. */
  readonly owner: ProcessName | null;
  readonly controlGroup: string | null;
}

export class LabDirectory {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  /** Returns this user's lab directory. `NYX_LAB_DIR` overrides it, so that several labs can run at once. */
  static default(): LabDirectory {
    const { NYX_LAB_DIR: chosen, XDG_RUNTIME_DIR: runtime } = process.env;
    if (chosen) return new LabDirectory(chosen);
    const uid = process.getuid?.() ?? 0;
    if (uid === 0) return new LabDirectory('/run/nyx-lab');
    return new LabDirectory(runtime ? join(runtime, 'nyx-lab') : `/tmp/nyx-lab-${uid}`);
  }

  get controlSocket(): string {
    return join(this.path, 'control');
  }

  get powerDirectory(): string {
    return join(this.path, 'power');
  }

  get powerSocket(): string {
    return join(this.powerDirectory, 'socket');
  }

  /** The directory that all machines see as `/run/nyx-lab/shared`. */
  get sharedDirectory(): string {
    return join(this.path, 'shared');
  }

  /** Returns the path of the socket that is proxied to the node's REST API. */
  apiSocketOf(node: string): string {
    return join(this.path, 'api', node);
  }

  get specificationFile(): string {
    return join(this.path, 'lab.json');
  }

  get hostsFile(): string {
    return join(this.path, 'hosts');
  }

  get controllerLog(): string {
    return join(this.path, 'logs', 'controller.log');
  }

  logOf(machine: string): string {
    return join(this.path, 'logs', `${machine}.log`);
  }

  /**
   * Returns the directory of a machine's persistent files: `etc-nyx` and `var-lib-nyx`, and after the first boot also
   * `etc`, `srv` and `var`.
   */
  diskOf(machine: string): string {
    return join(this.path, 'disks', machine);
  }

  /** Returns the mount point of a node's system disk, which only the lab sees. The first boot copies {@link diskOf} to it. */
  systemDiskOf(node: string): string {
    return join(this.path, 'system-disks', node);
  }

  /** Returns the directory of the programs that machines of this kind get in /usr/local/sbin. */
  programsOf(kind: 'node' | 'client'): string {
    return join(this.path, 'programs', kind);
  }

  exists(): boolean {
    return existsSync(this.path);
  }

  make(): void {
    mkdirSync(this.path, { recursive: true, mode: 0o700 });
    for (const name of ['power', 'shared', 'api', 'logs', 'disks', 'programs/node', 'programs/client']) {
      mkdirSync(join(this.path, name), { recursive: true });
    }
  }

  remove(): void {
    rmSync(this.path, { recursive: true, force: true });
  }

  writeRecord(record: LabRecord): void {
    const file = join(this.path, 'record.json');
    writeFileSync(`${file}.new`, JSON.stringify(record));
    renameSync(`${file}.new`, file);
  }

  /** Returns the lab record, or null if it is missing or incomplete. */
  readRecord(): LabRecord | null {
    try {
      return JSON.parse(readFileSync(join(this.path, 'record.json'), 'utf8')) as LabRecord;
    } catch {
      return null;
    }
  }
}

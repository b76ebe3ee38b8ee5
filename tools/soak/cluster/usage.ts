/** Samples the memory, file descriptors and disk use of a lab's daemons. It reads `/proc` and starts no process. */
import { appendFileSync, lstatSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { MachineStatus } from '../../lab/contract.ts';
import { commandLineOf, nameOfProcess, type ProcessName } from '../../lab/controller/processes.ts';
import type { LabDirectory } from '../../lab/lab-directory.ts';
import { collectGarbage, collectorCode } from './garbage.ts';

/** For each daemon, the last path component of an argument that only its command line has. */
const MARKS = { ring: 'nyxd.js', manager: 'nyx-manager.js', listener: 'nyx-listener.js', witness: 'witness-nyx' };
export type DaemonKind = keyof typeof MARKS;
export const DAEMON_KINDS = Object.keys(MARKS) as readonly DaemonKind[];

export interface Daemon extends ProcessName {
  readonly machine: string;
  readonly kind: DaemonKind;
}

export interface Sample {
  readonly atMs: number;
  /** `memoryKiB` is the resident memory that no file backs. A manager has just collected its garbage. */
  readonly daemons: readonly (Daemon & { readonly memoryKiB: number; readonly descriptors: number })[];
  /** The size in bytes of each file of Nyx, by machine and path. */
  readonly files: Readonly<Record<string, Readonly<Record<string, number>>>>;
}

/** Returns no items if `read` fails, because a process or a file can disappear at any moment. */
function unlessGone<Item>(read: () => readonly Item[]): readonly Item[] {
  try {
    return read();
  } catch {
    return [];
  }
}

/** Returns the daemons that run on the machines, with their PIDs on the host. */
export function daemonsOf(machines: readonly MachineStatus[]): readonly Daemon[] {
  const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
  return pids.flatMap((pid) =>
    unlessGone(() => {
      const namespace = readlinkSync(`/proc/${pid}/ns/net`);
      const machine = machines.find(({ networkNamespace }) => networkNamespace === namespace)?.name;
      if (machine === undefined) return [];
      const [program = '', ...words] = commandLineOf(pid).map((word) => basename(word));
      const kind = DAEMON_KINDS.find((each) => words.includes(MARKS[each]));
      const name = nameOfProcess(pid);
      return program === 'node' && kind && name ? [{ ...name, machine, kind }] : [];
    }),
  );
}

function filesIn(directory: string, shownAs: string): readonly (readonly [string, number])[] {
  return unlessGone(() => readdirSync(directory, { recursive: true, encoding: 'utf8' })).flatMap((path) =>
    unlessGone(() => {
      const stat = lstatSync(join(directory, path));
      return stat.isFile() ? [[join(shownAs, path), stat.size] as const] : [];
    }),
  );
}

/** Returns the resident memory of a process that no file backs. Throws or returns NaN if the process has ended. */
export const memoryKiBOf = (pid: number): number =>
  Number(/^RssAnon:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);

const RECEIPT = '/run/garbage-collected';

/** Changes the manager in `programs`, the result of `layOutInstalled`, as {@link takeSample} requires. */
export function prepareSampling(programs: string): void {
  appendFileSync(join(programs, '../lib/nyx/lib', MARKS.manager), collectorCode(RECEIPT));
}

/** The other daemons have little garbage, and are sampled as they are, so that garbage which piles up counts too. */
export async function takeSample(directory: LabDirectory, machines: readonly MachineStatus[]): Promise<Sample> {
  const managers = daemonsOf(machines).filter(({ kind }) => kind === 'manager');
  await Promise.all(managers.map(({ pid }) => collectGarbage(pid, RECEIPT)));
  const daemons = daemonsOf(machines).flatMap((daemon) =>
    unlessGone(() => {
      const memoryKiB = memoryKiBOf(daemon.pid);
      const descriptors = readdirSync(`/proc/${daemon.pid}/fd`).length;
      return Number.isNaN(memoryKiB) ? [] : [{ ...daemon, memoryKiB, descriptors }];
    }),
  );
  const files = machines.map(({ name }) => {
    const disk = directory.diskOf(name);
    const ring = daemons.find(({ machine, kind }) => machine === name && kind === 'ring');
    const sizes = [
      ...filesIn(join(disk, 'var-lib-nyx'), '/var/lib/nyx'),
      ...filesIn(join(disk, 'etc-nyx'), '/etc/nyx'),
      ...filesIn(join(disk, 'var/lib/witness-nyx'), '/var/lib/witness-nyx'),
      ...(ring ? filesIn(`/proc/${ring.pid}/root/run/nyx`, '/run/nyx') : []),
    ];
    return [name, Object.fromEntries(sizes)] as const;
  });
  return { atMs: Date.now(), daemons, files: Object.fromEntries(files) };
}

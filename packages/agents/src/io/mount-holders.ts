/** Finds the processes that keep a file system in use, so that a stop can kill them, or name them in its error. See proc(5). */
import { listed, t } from '@nyx/foundation';
import { readKernelFile } from '../host/kernel-files.ts';
import type { Mount } from '../host/mount-table.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { HostCommands } from './host-commands.ts';

/** The timeout is short, because the search delays the recovery from the failed stop. */
const SEARCH_MS = 5000;

/**
 * Prints the links to files at or below the directory `$1`. Comparing devices instead would name every user of the file
 * system from which a bind mount comes.
 */
const BY_PATH = String.raw`cd /proc
find [0-9]*/cwd [0-9]*/root [0-9]*/exe [0-9]*/fd -maxdepth 1 \( -lname "$1" -o -lname "$1/*" \)`;

/**
 * Prints the mount tables that have the device `$1`, or else the links to its files, whose paths mean nothing after a lazy
 * unmount. `stat` uses cached attributes, so that it does not wait for a hung file system.
 */
const BY_DEVICE = `cd /proc
grep -l "^[0-9]* [0-9]* $1 " [0-9]*/mountinfo | grep . ||
  echo [0-9]*/cwd [0-9]*/root [0-9]*/exe [0-9]*/fd/* | xargs stat -L --cached=always -c '%n %Hd:%Ld' | grep " $1$"`;

/**
 * Prints the links to the files with the device number `$1`, the memory maps that have the file system `$2`, and the links to the
 * Unix sockets that were bound below the directory `$3`. A socket has a device of its own, but holds the file system too.
 * One that still has its path is in the directory underneath.
 */
const USERS = String.raw`cd /proc
echo [0-9]*/cwd [0-9]*/root [0-9]*/exe [0-9]*/fd/* | xargs stat -L --cached=always -c '%n %d' | grep " $1$"
echo [0-9]*/maps | xargs grep -l "^[^ ]* [^ ]* [^ ]* $2 "
sockets=$(grep -F " $3/" net/unix | awk '{ print "socket:[" $7 "]"; sub("^[^/]*", ""); print }' |
  while read -r socket && read -r path
  do [ -S "$path" ] || echo "$socket"; done)
[ -z "$sockets" ] || find [0-9]*/fd -lname 'socket:*' -printf '%p %l\n' | grep -F "$sockets"`;

const pidsIn = (paths: string): readonly number[] =>
  [...new Set(paths.match(/^\d+/gm))].map(Number).toSorted((left, right) => left - right);

/** Returns the processes that use a file system without a mount point, or none if the search fails. Never rejects. */
export async function usersOfDetached(
  { fileSystem, mountPoint }: Mount,
  device: number,
  commands: HostCommands,
): Promise<readonly number[]> {
  const inMaps = fileSystem.replace(/\d+/g, (number) => Number(number).toString(16).padStart(2, '0'));
  const { stdout } = await commands
    .call('/bin/sh', '-c', USERS, 'sh', String(device), inMaps, mountPoint)
    .catch(() => ({ stdout: '' }));
  return pidsIn(stdout);
}

/** A mount of the manager's namespace, or else the `MAJOR:MINOR` of a file system that has none. */
export type HeldMount = { readonly mountPoint: string } | { readonly fileSystem: string };

/** Names the program without its arguments, which can contain secrets. A process can give itself any name. */
function describeProcess(pid: number): readonly string[] {
  const [, name] = /^Name:\t(.*)/.exec(readKernelFile(`/proc/${pid}/status`)) ?? [];
  return name === undefined ? [] : [`${name.replace(/[^ -~]/g, '?')}[${pid}]`];
}

/** Returns a clause that names the processes, or `null` if none is found in time. Never rejects. */
export async function describeHolders(held: HeldMount, surroundings: AgentProcessContext): Promise<string | null> {
  const [script, argument] =
    'mountPoint' in held ? [BY_PATH, held.mountPoint.replace(/[\\*?[]/g, '\\$&')] : [BY_DEVICE, held.fileSystem];
  const commands = new HostCommands({ timeoutMs: SEARCH_MS }, surroundings);
  const { stdout } = await commands.call('/bin/sh', '-c', script, 'sh', argument).catch(() => ({ stdout: '' }));
  const holders = pidsIn(stdout).flatMap(describeProcess);
  return holders.length === 0 ? null : t`the mount is held by ${listed(holders)}`;
}

/** Private namespaces for testing Debian's OCF agents without leaving traces on this host. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, rmdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { makeControlGroupRoot } from '../src/io/control-group-root.ts';

const NEEDED = [
  '/usr/lib/ocf/resource.d/heartbeat/IPaddr2',
  '/usr/lib/ocf/resource.d/heartbeat/Filesystem',
  '/usr/sbin/nginx',
];

/** Returns the `unshare` flags that work on this host, or the reason why none do. */
export function ownNamespaces(): readonly string[] | string {
  const missing = NEEDED.filter((path) => !existsSync(path));
  if (missing.length > 0) return `${missing.join(', ')} are not installed`;
  for (const flags of [
    ['-n', '-m'],
    ['-U', '-r', '-n', '-m'],
  ]) {
    if (spawnSync('unshare', [...flags, 'mount', '-t', 'tmpfs', 'tmpfs', '/run']).status === 0) return flags;
  }
  return 'this user cannot create namespaces';
}

/**
 * Makes `/sys` show the network interfaces of the current namespace. Call this inside the namespaces, with a private
 * `/run`.
 */
export function showOwnInterfaces(): void {
  const script = `mkdir /run/sys && mount -t sysfs sysfs /run/sys
    for each in devices/virtual/net class/net; do mount --bind "/run/sys/$each" "/sys/$each"; done`;
  execFileSync('sh', ['-ec', script]);
}

export interface Session {
  /** The program's output, parsed as JSON lines. */
  readonly lines: readonly unknown[];
  readonly stderr: string;
  readonly status: number | null;
  readonly hasGroups: boolean;
}

/**
 * Runs the program in private namespaces, passing it a temporary directory and a cgroup name. Both are removed
 * afterwards.
 */
export async function runSession(
  namespaces: readonly string[],
  program: string,
  timeoutMs: number,
  ...args: readonly string[]
): Promise<Session> {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-real-agents-'));
  const controlGroup = `nyx-test-${basename(directory)}`;
  // The scripts kill processes by name and by file system, so they must not see the host's processes. The shell reaps
  // orphans.
  const init = ['--pid', '--kill-child', '--mount-proc', 'sh', '-c', '"$@"; exit $?', 'init'];
  const argv = [...namespaces, ...init, process.execPath, program, directory, controlGroup, ...args];
  const child = spawn('unshare', argv, {
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: timeoutMs,
    killSignal: 'SIGKILL',
  });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  const status = child.exitCode;
  const groups = makeControlGroupRoot(controlGroup);
  if ('directory' in groups) {
    for (const entry of readdirSync(groups.directory, { withFileTypes: true })) {
      if (entry.isDirectory()) rmdirSync(join(groups.directory, entry.name));
    }
    rmdirSync(groups.directory);
  }
  rmSync(directory, { recursive: true, force: true });
  const lines = stdout.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line) as unknown]));
  return { lines, stderr, status, hasGroups: 'directory' in groups };
}

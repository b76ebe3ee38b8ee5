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
 * Separates a session from the host. Call this first inside the namespaces. `/run` and the directories of nginx become private,
 * and `/sys` shows the session's network interfaces. The root file system becomes read-only, except for the temporary directory,
 * so a test that would change the host fails as root too.
 */
export function separateFromHost(): void {
  const script = `for each in /run /var/lib/nginx /var/log/nginx; do [ ! -d $each ] || mount -t tmpfs tmpfs $each; done
    mount --rbind "$0" "$0"
    mount -o remount,bind,ro /
    mkdir /run/sys && mount -t sysfs sysfs /run/sys
    for each in devices/virtual/net class/net; do mount --bind "/run/sys/$each" "/sys/$each"; done
    ip link set lo up`;
  execFileSync('sh', ['-ec', script, tmpdir()]);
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

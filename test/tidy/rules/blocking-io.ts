/**
 * Restricts file I/O in the agents package. Built-in agents run on the manager's main thread. A synchronous call on a
 * FIFO or a hung file system blocks that thread, and four asynchronous calls exhaust libuv's thread pool. So `node:fs`
 * is allowed only in the files listed here, whose paths cannot hang and are not chosen by a user.
 */
import { isTest, moduleReferences, type RepositoryFile, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const RULE = 'blocking-io';
const FILE_MODULES = /^((node:)?fs(\/promises)?|@nyx\/foundation\/files)$/;
const AGENTS = 'packages/agents/src/';
/** The part of the daemon that starts the agents' processes. */
const PROCESS_STARTER = 'packages/daemon/src/kernel/light-processes.ts';

/**
 * Source files that may use synchronous file I/O, because they access only the in-memory file systems `/proc`, `/sys`
 * and `/run`.
 */
const IN_MEMORY: ReadonlySet<string> = new Set(
  [
    'host/kernel-files',
    'io/control-group-root',
    'io/resource-groups',
    'io/agent-process',
    'io/pipe-pool',
    'io/operation-records',
    'io/unfinished-migrations',
    'host/mounted-devices',
    // This module is exempt because it creates its temporary directory only inside `nyxctl`, never in the cluster
    // manager.
    'io/create-agents',
  ].map((name) => `${AGENTS}${name}.ts`),
);

/**
 * Files that may use asynchronous calls, because they access only Nyx's own directories and installed programs, or
 * limit how many threads they occupy.
 */
const ASYNCHRONOUS: ReadonlySet<string> = new Set([
  ...['host/host-files', 'io/agent-files', 'io/script-state', 'io/metadata-reader', 'io/systemd-units'].map(
    (name) => `${AGENTS}${name}.ts`,
  ),
  // It reads only /proc/locks, for which the kernel can take tens of milliseconds.
  `${AGENTS}io/package-manager.ts`,
  `${AGENTS}builtin/mattermost-agent.ts`,
  PROCESS_STARTER,
]);

export function blockingIo({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path) || !(path.startsWith(AGENTS) || path === PROCESS_STARTER)) return [];
  const violations: Violation[] = [];
  const report = (offset: number, message: string): void => {
    const remedy =
      'Use host/host-files.ts for a configured path, host/kernel-files.ts for /proc and /sys, or run a program.';
    violations.push({ path, line: source.lineAt(offset), rule: RULE, message, remedy });
  };
  const isInMemory = IN_MEMORY.has(path);
  for (const { specifier, offset, typeOnly } of moduleReferences(source)) {
    if (typeOnly || isInMemory || ASYNCHRONOUS.has(path) || !FILE_MODULES.test(specifier)) continue;
    report(offset, `${specifier} can block the manager on a hung file system`);
  }
  walk(source.root, ({ type, name, start }) => {
    if (type !== 'Identifier' || !/[a-z]Sync$/.test(String(name))) return;
    if (!isInMemory || /^(exec|spawn)/.test(String(name))) report(start, `${name} blocks the manager's main thread`);
  });
  return violations;
}

/**
 * Agents run in the thread that makes the manager's decisions. A synchronous call on a FIFO or a hung file system stops that thread, and four
 * asynchronous ones exhaust libuv's thread pool. So only the files listed here, whose paths neither hang nor belong to a user, call `node:fs`.
 */
import { isTest, moduleReferences, type RepositoryFile, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const RULE = 'blocking-io';
const AGENTS = 'packages/agents/src/';
/** The part of the daemon that starts the agents' processes. */
const PROCESS_STARTER = 'packages/daemon/src/kernel/light-processes.ts';

/** These use only `/proc`, `/sys` and `/run`, which are in memory, and may do so synchronously. */
const IN_MEMORY: ReadonlySet<string> = new Set(
  [
    ...['kernel-files', 'control-group-root', 'resource-groups'],
    ...['agent-process', 'pipe-pool', 'operation-records', 'mounted-devices'],
    // Its temporary directory is for `nyxctl`, not for the manager.
    'create-agents',
  ].map((name) => `${AGENTS}io/${name}.ts`),
);

/** These use only Nyx's own directories and installed programs, or limit the threads that they occupy. */
const ASYNCHRONOUS: ReadonlySet<string> = new Set([
  ...['host-files', 'agent-files', 'script-state', 'metadata-reader', 'systemd-units'].map(
    (name) => `${AGENTS}io/${name}.ts`,
  ),
  `${AGENTS}builtin/mattermost-agent.ts`,
  PROCESS_STARTER,
]);

export function blockingIo({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path) || !(path.startsWith(AGENTS) || path === PROCESS_STARTER)) return [];
  const violations: Violation[] = [];
  const report = (offset: number, message: string): void => {
    const remedy =
      'Use io/host-files.ts for a configured path, io/kernel-files.ts for /proc and /sys, or run a program.';
    violations.push({ path, line: source.lineAt(offset), rule: RULE, message, remedy });
  };
  const isInMemory = IN_MEMORY.has(path);
  for (const { specifier, offset, typeOnly } of moduleReferences(source)) {
    if (typeOnly || isInMemory || ASYNCHRONOUS.has(path) || !/^(node:)?fs(\/promises)?$/.test(specifier)) continue;
    report(offset, `${specifier} can block the manager on a hung file system`);
  }
  walk(source.root, ({ type, name, start }) => {
    if (type !== 'Identifier' || !/[a-z]Sync$/.test(String(name))) return;
    if (!isInMemory || /^(exec|spawn)/.test(String(name)))
      report(start, `${name} blocks the thread that makes decisions`);
  });
  return violations;
}

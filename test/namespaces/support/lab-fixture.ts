/** Test fixtures: a cluster of real nodes that starts before the first test of a file and ends after the last. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, inject, vi } from 'vitest';
import type { BringUpOptions } from '../../../tools/lab/bring-up.ts';
import { ClusterSession } from '../../../tools/lab/cluster-session.ts';
import { DEADLINE_MS } from '../../../tools/lab/deadline.ts';
import { LabDirectory } from '../../../tools/lab/lab-directory.ts';
import { runCommand } from '../../../tools/lab/system-command.ts';
import { createFailureDirectory } from '../../failure-logs.ts';
import { HostSite, type SiteOptions } from '../host-site.ts';
import { BUILD_DEADLINE_MS } from './nyx-package.ts';

export { DEADLINE_MS };

// Longer than the tests' own deadlines, so that a failure reports which state was not reached.
vi.setConfig({ testTimeout: 10 * DEADLINE_MS, hookTimeout: 5 * DEADLINE_MS });

/** How many times the repeatable fault tests run: `NYX_TEST_REPEAT`, by default once. */
export const repeats = Number(process.env.NYX_TEST_REPEAT ?? 1);

/** Extra delay of the lab's fence device in whole seconds: `NYX_TEST_FENCING_TAKES`, by default none. */
const fencingTakesSeconds = Number(process.env.NYX_TEST_FENCING_TAKES ?? 0);

/**
 * Starts a lab below the directory `parent`, by default with two nodes that run this test run's bundles. The caller
 * must end the lab.
 */
export const beginCluster = (parent: string, options: Partial<BringUpOptions> = {}): Promise<ClusterSession> =>
  ClusterSession.begin(new LabDirectory(join(parent, 'lab')), {
    nodes: 2,
    fencingTakesSeconds: 0,
    owned: true,
    installed: inject('installed'),
    ...options,
  });

/**
 * Calls `save` with a new directory after each failed test of the enclosing `describe`, and after a failed setup. Call it after
 * registering the hooks that clean up, because Vitest runs these hooks in reverse order.
 */
function saveLogsOfFailures(save: (directory: string) => Promise<unknown> | undefined): void {
  let hasTested = false;
  afterEach(async ({ task }) => {
    hasTested = true;
    if (task.result?.state === 'fail') await save(createFailureDirectory(task.name));
  });
  afterAll(async () => {
    if (!hasTested) await save(createFailureDirectory('setup'));
  });
}

/** Like {@link saveLogsOfFailures}, for the lab in `parent/lab`. */
export function saveLogsOfFailedLab(parent: string): void {
  const copy = 'cd "$0/lab" && cp -R --parents --no-preserve=mode logs disks/*/var-lib-nyx/log "$1"';
  saveLogsOfFailures((directory) => runCommand('sh', ['-c', copy, parent, directory]));
}

/**
 * Starts a cluster for the enclosing `describe` and returns its accessor. The first test begins when `untilReady`
 * resolves; by default, when the service runs. Tests that do not use `watch` save CPU time with `isWatched: false`.
 */
export function useCluster(
  { isWatched = true, ...options }: Partial<BringUpOptions> & { readonly isWatched?: boolean } = {},
  untilReady = (session: ClusterSession): Promise<unknown> => session.untilServing(),
): () => ClusterSession {
  let session: ClusterSession | null = null;
  const parent = mkdtempSync(join(tmpdir(), 'nyx-cluster-test-'));
  beforeAll(async () => {
    session = await beginCluster(parent, { fencingTakesSeconds, ...options });
    await untilReady(session);
    if (!isWatched) await session.watch.end();
  });
  // Repair the network after a failed test. A leftover partition would fail the later tests too and hide the real
  // failure.
  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail') await session?.lab.heal();
  });
  afterAll(async () => {
    await session?.end();
    rmSync(parent, { recursive: true, force: true });
  });
  saveLogsOfFailedLab(parent);
  return () => {
    if (!session) throw new Error('the cluster is not up');
    return session;
  };
}

/** Creates powered-off hosts with systemd for the enclosing `describe` and returns their accessor. */
export function useHosts(hostCount = 2, options: SiteOptions = {}): () => HostSite {
  let site: HostSite | null = null;
  beforeAll(async () => {
    site = await HostSite.begin(hostCount, options);
  }, BUILD_DEADLINE_MS);
  afterAll(() => site?.end());
  saveLogsOfFailures((directory) => site?.saveJournals(directory));
  return () => {
    if (!site) throw new Error('the hosts have not been created');
    return site;
  };
}

/** Cuts all links between two nodes for `durationMs`, even on a busy machine. Resolves when the links are restored. */
export async function cutLinksFor({ lab, nodes: [node = ''] }: ClusterSession, durationMs: number): Promise<void> {
  await lab.request({ command: 'timed-cut', node, networks: ['link-0', 'link-1'], durationMs });
  await new Promise((resolve) => setTimeout(resolve, durationMs));
}

/** Freezes a node for `durationMs`, and starts `work` meanwhile. Resolves when the node runs again and the work is done. */
export async function pauseFor(
  { lab }: ClusterSession,
  node: string,
  durationMs: number,
  work: () => Promise<unknown>,
): Promise<void> {
  await lab.request({ command: 'pause', node });
  const elapsed = new Promise((resolve) => setTimeout(resolve, durationMs));
  await Promise.all([work(), elapsed.then(() => lab.request({ command: 'resume', node }))]);
}

/** Returns the other node of a two-node cluster. */
export function otherThan(session: ClusterSession, node: string): string {
  const other = session.nodes.find((each) => each !== node);
  if (other === undefined) throw new Error(`${node} is the only node`);
  return other;
}

/** Runs a command on a node and returns its output. Throws if the command fails. */
export async function outputOf(session: ClusterSession, node: string, ...command: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await session.lab.exec(node, command);
  if (status !== 0) throw new Error(`${command.join(' ')} on ${node} ended with status ${status}: ${stderr}`);
  return stdout.trim();
}

/** A cluster of real nodes for one file of tests: brought up before the first and taken down after the last. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, inject, vi } from 'vitest';
import type { BringUpOptions } from '../../tools/lab/bring-up.ts';
import { ClusterSession } from '../../tools/lab/cluster-session.ts';
import { DEADLINE_MS } from '../../tools/lab/deadline.ts';
import { LabDirectory } from '../../tools/lab/lab-directory.ts';
import { HostSite } from './host-site.ts';

export { DEADLINE_MS };

// Longer than the deadlines of the states that a test waits for, so that it is they who say what was missing.
vi.setConfig({ testTimeout: 10 * DEADLINE_MS, hookTimeout: 5 * DEADLINE_MS });

/** How often the faults that are tried over and over are tried: `NYX_TEST_REPEAT`, or once. */
export const repeats = Number(process.env.NYX_TEST_REPEAT ?? 1);

/** How many whole seconds power control takes beyond what it needs: `NYX_TEST_FENCING_TAKES`, or none. */
const fencingTakesSeconds = Number(process.env.NYX_TEST_FENCING_TAKES ?? 0);

/** Brings up a lab below the directory `parent`: by default two nodes that run the bundles of this test run. The caller ends it. */
export const beginCluster = (parent: string, options: Partial<BringUpOptions> = {}): Promise<ClusterSession> =>
  ClusterSession.begin(new LabDirectory(join(parent, 'lab')), {
    nodes: 2,
    fencingTakesSeconds: 0,
    owned: true,
    installed: inject('installed'),
    ...options,
  });

/** Returns how to get at the cluster from within a test. The first test begins once `untilReady` has resolved: by default, when the service runs. */
export function useCluster(
  options: Partial<BringUpOptions> = {},
  untilReady = (session: ClusterSession): Promise<unknown> => session.untilServing(),
): () => ClusterSession {
  let session: ClusterSession | null = null;
  const parent = mkdtempSync(join(tmpdir(), 'nyx-cluster-test-'));
  beforeAll(async () => {
    session = await beginCluster(parent, { fencingTakesSeconds, ...options });
    await untilReady(session);
  });
  // A cut that a failed test has left would fail those after it, and hide which one found something.
  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail') await session?.lab.heal();
  });
  afterAll(async () => {
    await session?.end();
    rmSync(parent, { recursive: true, force: true });
  });
  return () => {
    if (!session) throw new Error('the cluster is not up');
    return session;
  };
}

/** Returns how to get at hosts with systemd from within a test. They are off, and there for one `describe`. */
export function useHosts(hostCount = 2): () => HostSite {
  let site: HostSite | null = null;
  beforeAll(async () => {
    site = await HostSite.begin(hostCount);
  });
  afterAll(() => site?.end());
  return () => {
    if (!site) throw new Error('the hosts are not there');
    return site;
  };
}

/** Cuts all links between two nodes for `durationMs`, however busy the machine is. Resolves once the cut has ended. */
export async function cutLinksFor({ lab, nodes: [node = ''] }: ClusterSession, durationMs: number): Promise<void> {
  await lab.request({ command: 'timed-cut', node, networks: ['link-0', 'link-1'], durationMs });
  await new Promise((resolve) => setTimeout(resolve, durationMs));
}

/** The node that is not `node`, of two. */
export function otherThan(session: ClusterSession, node: string): string {
  const other = session.nodes.find((each) => each !== node);
  if (other === undefined) throw new Error(`there is no node but ${node}`);
  return other;
}

/** The output of a command inside a node, which must succeed. */
export async function outputOf(session: ClusterSession, node: string, ...command: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await session.lab.exec(node, command);
  if (status !== 0) throw new Error(`${command.join(' ')} on ${node} ended with status ${status}: ${stderr}`);
  return stdout.trim();
}

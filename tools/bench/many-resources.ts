/**
 * Measures Nyx or Pacemaker with many resources on two nodes: the start, a status, the addition of one resource, and a
 * failover. The times come from the state files that the `Dummy` agent creates, so both products have the same clock.
 */
import { loadavg } from 'node:os';
import type { JournalEntry } from '@nyx/contract';
import { bringUp } from '../lab/bring-up.ts';
import { waitFor } from '../lab/deadline.ts';
import type { Lab } from '../lab/lab-client.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { BEGIN_COROSYNC, type PacemakerFiles, pacemakerFiles } from '../lab/pacemaker.ts';
import { ACTIVE, configurationOf, dummiesOf, NODES, STANDBY } from './dummy-cluster.ts';
import { type Daemon, outputOn, PROCESSES, usageOf } from './process-usage.ts';
import { spreadOf } from './statistics.ts';

const DEADLINE_MS = 1_200_000;
/** Polls are rare, because they take CPU time from the nodes. */
const LOOK_EVERY_MS = 1_000;
const STATUS_CALLS = 5;
const SCRIPT = '/run/product';
/** Each node waits for the script that starts the product, so that the start has a known time. */
export const SERVICE = `sh -c 'until [ -e ${SCRIPT} ]; do sleep 0.02; done; exec sh ${SCRIPT}'`;

interface Product {
  readonly daemon: Daemon;
  readonly startScript: (resources: number) => string;
  readonly status: string;
  readonly addResource: string;
  /** Resolves once the node has no work left, not even a first monitor. */
  readonly settle: (lab: Lab, node: string) => Promise<unknown>;
}

const until = <Result>(what: string, look: () => Promise<Result | false>): Promise<Result> =>
  waitFor(what, DEADLINE_MS, look, () => '', LOOK_EVERY_MS);

/** The CIB is too large for an argument of a program. Neither file contains a single quote. */
export const pacemakerScript = ({ corosync, cib }: PacemakerFiles): string =>
  `set -- '${corosync}' '${cib}'\n${BEGIN_COROSYNC}exec pacemakerd >/var/log/pacemaker/output 2>&1\n`;

export const PRODUCTS = {
  nyx: {
    daemon: 'manager',
    startScript: () => 'exec nyxd',
    status: 'nyxctl status',
    addResource: 'nyxctl resource add added ocf:heartbeat:Dummy --yes',
    settle: (lab, node) => until('a settled cluster', async () => (await lab.api(node).status()).settled),
  },
  pacemaker: {
    daemon: 'pacemaker',
    startScript: (resources) =>
      pacemakerScript(pacemakerFiles({ nodes: NODES.nodes, fencing: true, dummies: dummiesOf(resources) })),
    status: 'crm_mon --one-shot',
    addResource: `cibadmin --create --scope resources --xml-text '<primitive id="added" class="ocf" provider="heartbeat" type="Dummy"/>'`,
    settle: (lab, node) =>
      until('an idle DC', async () => {
        const script = 'crmadmin --quiet --status "$(crmadmin --quiet --dc_lookup)" 2>&1 || true';
        return (await outputOn(lab, node, script)).includes('S_IDLE');
      }),
  },
} satisfies Record<string, Product>;

export type ProductName = keyof typeof PRODUCTS;

/** Waits until `count` resources run on the nodes together. Returns the wall-clock time of the last start. */
export async function untilStarted(lab: Lab, nodes: readonly string[], count: number): Promise<number> {
  const script = "find /run/resource-agents -name 'Dummy-*.state' -printf '%T@\\n' 2>/dev/null || true";
  const timesMs = await until(`${count} resources to start`, async () => {
    const lines = (await Promise.all(nodes.map((node) => outputOn(lab, node, script)))).join('').split('\n');
    return lines.length > count && lines.slice(0, -1).map((seconds) => Math.round(1000 * Number(seconds)));
  });
  return Math.max(...timesMs);
}

async function statusMsOf(lab: Lab, { status }: Product): Promise<number> {
  const script = `TIMEFORMAT=%R; for _ in {1..${STATUS_CALLS}}; do time ${status} >/dev/null; done 2>&1`;
  const seconds = (await outputOn(lab, ACTIVE, script)).trim().split('\n');
  return spreadOf(seconds.map((each) => 1000 * Number(each))).median;
}

const managerOn = (lab: Lab, node: string): Promise<string> =>
  outputOn(lab, node, `pgrep ${PROCESSES.manager} || true`);

/** Follows the managers and the event log, which only Nyx has. `look` must be called while `nodes` have power. */
async function watchNyx(lab: Lab) {
  const firstManagerOn = (node: string) =>
    waitFor('a manager', DEADLINE_MS, async () => (await managerOn(lab, node)) || null);
  const managers = new Map([
    [ACTIVE, await firstManagerOn(ACTIVE)],
    [STANDBY, await firstManagerOn(STANDBY)],
  ]);
  const restarted = new Set<string>();
  const failedLaunches = new Set<number>();
  let log: readonly JournalEntry[] = [];
  return {
    async look(nodes: readonly string[]): Promise<void> {
      for (const node of nodes) if ((await managerOn(lab, node)) !== managers.get(node)) restarted.add(node);
      log = (await lab.api(STANDBY).events(0)).events;
      for (const { kind, seq } of log) if (kind === 'launch-failed') failedLaunches.add(seq);
    },
    findings: () => ({
      failedLaunches: failedLaunches.size,
      restartedManagers: restarted.size,
      isCauseInLog: log.some(({ kind, node }) => kind === 'node-lost' && node === ACTIVE),
    }),
  };
}

/** Runs `script` on both nodes of a lab whose service is {@link SERVICE}. Returns the wall-clock time of its start. */
export async function startProduct(lab: Lab, script: string): Promise<number> {
  const both = [ACTIVE, STANDBY];
  for (const node of both) await outputOn(lab, node, `cat >${SCRIPT}.new`, script);
  const beganMs = Date.now();
  await Promise.all(both.map((node) => outputOn(lab, node, `mv ${SCRIPT}.new ${SCRIPT}`)));
  return beganMs;
}

async function measureIn(lab: Lab, name: ProductName, resources: number) {
  const product: Product = PRODUCTS[name];
  const both = [ACTIVE, STANDBY];
  const beganMs = await startProduct(lab, product.startScript(resources));
  const nyx = name === 'nyx' ? await watchNyx(lab) : null;
  const startMs = (await untilStarted(lab, [ACTIVE], resources)) - beganMs;
  await product.settle(lab, ACTIVE);
  const statusMs = await statusMsOf(lab, product);

  const askedMs = Date.now();
  await outputOn(lab, ACTIVE, product.addResource);
  const changeMs = (await untilStarted(lab, both, resources + 1)) - askedMs;
  await product.settle(lab, ACTIVE);
  await nyx?.look(both);

  const [active, before] = [await usageOf(lab, ACTIVE, product.daemon), await usageOf(lab, STANDBY, product.daemon)];
  const { atMs } = await lab.kill(ACTIVE);
  const lastMs = await untilStarted(lab, [STANDBY], resources + 1);
  await product.settle(lab, STANDBY);
  const after = await usageOf(lab, STANDBY, product.daemon);
  await nyx?.look([STANDBY]);
  return {
    startMs,
    statusMs,
    changeMs,
    failoverMs: lastMs - atMs,
    /** Of the manager, or of Pacemaker's daemons, until the first monitors have run. */
    failoverProcessorMs: after.ownMs - before.ownMs,
    peakMiB: Math.max(active.peakMiB, after.peakMiB),
    ...nyx?.findings(),
    load: loadavg()[0],
  };
}

/** Measures the product in a lab of its own. `installed` is the result of `layOutInstalled`.
 * Rejects if a step takes more than 20 minutes. */
export async function measureResources(name: ProductName, resources: number, installed: string) {
  const options = { ...NODES, owned: true, service: SERVICE, installed };
  return withOwnLab('scale', async (directory) =>
    measureIn(await bringUp(directory, { ...options, configuration: configurationOf(resources) }), name, resources),
  );
}

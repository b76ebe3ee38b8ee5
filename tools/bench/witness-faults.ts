/** The rows of `pnpm bench faults` for two nodes with a witness. Each row gets a new lab, with the lab's model watchdog. */
import { loadavg } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { AddressWatch } from '../lab/clients/address-watch.ts';
import type { ClusterSession } from '../lab/cluster-session.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import type { Lab } from '../lab/lab-client.ts';
import { NETWORKS } from '../lab/topology.ts';
import { LabWitness } from '../lab/witness.ts';

const STEADY_MS = 1_000;
/** How long a fault that must cause no failover is observed. Any fencing or reset would have happened by then. */
const OBSERVED_MS = 12_000;

interface Scene {
  readonly lab: Lab;
  readonly witness: LabWitness;
  readonly active: string;
  readonly standby: string;
}

interface WitnessFault {
  /** The longest acceptable outage on an idle machine. With 0, the service must stay where it is. */
  readonly targetMs: number;
  /** `quorum` means that the resources have `requires: quorum`, and the nodes have no watchdog or fence device. */
  readonly protection: 'device-and-watchdog' | 'watchdog' | 'measured-watchdog' | 'quorum';
  strike(scene: Scene): Promise<unknown>;
}

const cutPower = ({ lab, active }: Scene) => lab.kill(active);
const freeze = ({ lab, active }: Scene) => lab.request({ command: 'pause', node: active });
const withDevice = (targetMs: number, strike: WitnessFault['strike']): WitnessFault => ({
  targetMs,
  protection: 'device-and-watchdog',
  strike,
});

async function cutPowerWithBmc(lab: Lab, node: string): Promise<void> {
  await lab.request({ command: 'fencing', works: false });
  await lab.kill(node);
}

const partition = ({ lab, active }: Scene, networks: readonly (typeof NETWORKS)[number][]) =>
  lab.request({ command: 'fault', node: active, peer: null, networks, percent: 100, oneWay: false });

export const WITNESS_FAULTS: Readonly<Record<string, WitnessFault>> = {
  'witness-dead-bmc': withDevice(8000, ({ lab, active }) => cutPowerWithBmc(lab, active)),
  'witness-no-device': { targetMs: 8000, protection: 'watchdog', strike: cutPower },
  'witness-measured': { targetMs: 6000, protection: 'measured-watchdog', strike: cutPower },
  'witness-standby': withDevice(0, ({ lab, standby }) => cutPowerWithBmc(lab, standby)),
  'witness-frozen': withDevice(2500, freeze),
  'witness-panicked': withDevice(2500, (scene) => Promise.all([freeze(scene), partition(scene, NETWORKS)])),
  'witness-links-cut': withDevice(0, (scene) => partition(scene, ['link-0', 'link-1'])),
  'witness-quorum': { targetMs: 2000, protection: 'quorum', strike: cutPower },
  'witness-power-cut': withDevice(500, cutPower),
  'witness-unreachable': withDevice(0, async ({ lab, witness, active, standby }) => {
    await witness.partitionFrom([active, standby]);
    await waitFor('a warning about the witness', DEADLINE_MS, async () =>
      (await lab.api(active).status()).verdict.problems.some(({ code }) => code?.includes('WITNESS')),
    );
  }),
};

async function prepare(session: ClusterSession, { protection }: WitnessFault): Promise<Scene> {
  const { lab, nodes } = session;
  await session.untilServing();
  const witness = await LabWitness.begin(lab);
  const active = await session.activeNode();
  const standby = nodes.find((node) => node !== active) ?? '';
  const nyxctl = async (words: readonly string[], input = ''): Promise<void> => {
    const { status, stdout, stderr } = await lab.exec(standby, ['nyxctl', ...words], input);
    if (status !== 0) throw new Error(`nyxctl ${words.join(' ')} failed: ${stdout}${stderr}`);
    await session.untilStatus('the witness ready', DEADLINE_MS, (view) => view.witness?.state === 'ready');
    await session.untilServing();
  };
  let { document } = await lab.api(active).configuration();
  if (protection !== 'device-and-watchdog') document = document.replace(/^fencing:\n( .*\n)+/m, '');
  if (protection === 'quorum') {
    // A file system must wait for fencing, so each node gets its own copy of the page, below the mount point.
    const copy = 'umount /srv/nyx; cp /srv/nyx-lab/page/index.html /srv/nyx';
    for (const node of nodes) await lab.exec(node, ['unshare', '--mount', 'sh', '-c', copy]);
    document = document.replace(/^ +res_filesystem:\n( {8}.*\n)+/m, '').replace('defaults: {', '$& requires: quorum,');
  }
  await nyxctl(['config', 'apply', '-'], document + witness.section(protection === 'quorum' ? {} : { watchdog: {} }));
  if (protection === 'measured-watchdog') {
    await session.untilStatus('a node that could take over', DEADLINE_MS, (view) => view.takeoverGaps?.length === 0);
    await nyxctl(['failover', 'test', '--yes', '--both']);
  }
  return { lab, witness, active, standby };
}

/** Adds a witness to a new cluster, injects the fault and prints the result. Returns true if the outcome was safe. */
export async function measureWithWitness(session: ClusterSession, name: string, fault: WitnessFault): Promise<boolean> {
  const { lab, watch } = session;
  const scene = await prepare(session, fault);
  const addresses = await AddressWatch.begin(session);
  const atMs = Date.now();
  await fault.strike(scene);
  const firstPage = () => watch.firstPage(scene.standby, atMs);
  const status = async () => (await lab.exec(scene.standby, ['sh', '-c', 'nyxctl status; nyxctl events'])).stdout;
  if (fault.targetMs === 0) await pause(OBSERVED_MS);
  else await waitFor('an HTTP response from the other node', DEADLINE_MS, firstPage, status);
  await watch.untilSteady(STEADY_MS, DEADLINE_MS);
  const { httpOutageMs } = watch.outage(atMs, Date.now());
  const off = (await lab.status()).machines
    .filter(({ offAtMs }) => (offAtMs ?? 0) >= atMs)
    .map((machine) => (machine.name === scene.active ? 'active' : 'idle'));
  const isSafe = (await addresses.overlaps()).length === 0;
  const columns = [
    name.padEnd(20),
    `${String(httpOutageMs).padStart(6)} ms HTTP outage`,
    `off: ${off.join(' and ') || 'no node'}`.padEnd(22),
    `load ${loadavg()[0]?.toFixed(1)}`,
    isSafe ? 'safe' : 'both nodes had the service address',
    `(target ${fault.targetMs} ms)`,
  ];
  process.stdout.write(`${columns.join('  ')}\n`);
  return isSafe;
}

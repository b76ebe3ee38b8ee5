/**
 * `pnpm bench faults [NAME...]` injects faults that are harder to detect than a power failure into the active node. It
 * prints the downtime and which node was fenced. Exits with 1 if two nodes had the service address at once, or if a
 * resource was started before fencing finished. The name `witness` selects all rows for a cluster with a witness.
 *
 * The name `sick` selects the rows of `sick-hosts.ts`, which also fail if Nyx does not recover. They run both Nyx and Pacemaker,
 * unless `--nyx` or `--pacemaker` is given. Without a name, all rows run, which takes about half an hour.
 */
import { loadavg } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { AddressWatch } from '../lab/clients/address-watch.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import { layOutInstalled } from '../lab/installed-form.ts';
import type { Lab } from '../lab/lab-client.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { NETWORKS, type NetworkName } from '../lab/topology.ts';
import { measureSickHost, PRODUCTS, SICK_HOST_FAULTS } from './sick-hosts.ts';
import { measureWithWitness, WITNESS_FAULTS } from './witness-faults.ts';

const DEVICE_MS = 20;
const SLOW_DEVICE_MS = 2_000;
const DEAD_DEVICE_FOR_MS = 10_000;
const STEADY_MS = 1_000;
const LINKS: readonly NetworkName[] = ['link-0', 'link-1'];

const mute = (lab: Lab, node: string, networks: readonly NetworkName[]) =>
  lab.request({ command: 'fault', node, peer: null, networks, percent: 100, oneWay: true });

type Strike = (lab: Lab, node: string, other: string) => Promise<unknown>;

const freeze: Strike = (lab, node) => lab.request({ command: 'pause', node });

const FAULTS: Readonly<Record<string, Strike>> = {
  frozen: freeze,
  // The oldest child of the node's init is the ring process, and the manager is a child of the ring.
  hanging: (lab, node) => lab.exec(node, ['sh', '-c', 'ring=$(pgrep -o -P 1); kill -STOP $ring $(pgrep -P $ring)']),
  panicked: (lab, node, other) => Promise.all([freeze(lab, node, other), mute(lab, node, NETWORKS)]),
  'mute-on-links': (lab, node) => mute(lab, node, LINKS),
  'deaf-on-links': (lab, _node, other) => mute(lab, other, LINKS),
  'mute-everywhere': (lab, node) => mute(lab, node, NETWORKS),
  async 'device-says-on'(lab, node) {
    await lab.request({ command: 'power-answers', afterMs: DEVICE_MS, saysOn: true });
    await lab.kill(node);
  },
  async 'frozen-device-slow'(lab, node, other) {
    await lab.request({ command: 'power-answers', afterMs: SLOW_DEVICE_MS });
    await freeze(lab, node, other);
  },
  async 'frozen-device-dead'(lab, node, other) {
    await lab.request({ command: 'fencing', works: false });
    await freeze(lab, node, other);
    await pause(DEAD_DEVICE_FOR_MS);
    await lab.request({ command: 'fencing', works: true });
  },
};

/** The active host dies together with its BMC. Each row gets a new lab with this number of PDUs. */
const PDU_FAULTS = { 'dead-with-pdu': 1, 'dead-with-two-pdus': 2 } as const;

async function killWithBmc(lab: Lab, node: string): Promise<void> {
  await lab.request({ command: 'kill-bmc', node });
  await lab.kill(node);
}

/** Measures every fence device, as the fencing guide describes. */
async function measureDevices(session: ClusterSession): Promise<ClusterSession> {
  const { lab, nodes } = session;
  await lab.request({ command: 'power-answers', afterMs: DEVICE_MS });
  for (const node of nodes) {
    await session.untilServing();
    const script = `nyxctl standby ${node} && nyxctl fence-device measure ${node} --yes && nyxctl unstandby ${node}`;
    const { status, stderr } = await lab.exec(nodes.find((each) => each !== node) ?? '', ['sh', '-c', script]);
    if (status !== 0) throw new Error(`the fence devices of ${node} could not be measured: ${stderr}`);
  }
  return session;
}

/**
 * Injects the fault, waits until the surviving node serves, and prints the result. Returns true if the failover was
 * safe.
 */
async function measure(session: ClusterSession, name: string, strike: Strike): Promise<boolean> {
  const { lab, watch, nodes } = session;
  await lab.request({ command: 'power-answers', afterMs: DEVICE_MS });
  const { lastEvent } = await session.untilServing();
  const active = await session.activeNode();
  const otherThan = (node: string): string => nodes.find((each) => each !== node) ?? '';
  const addresses = await AddressWatch.begin(session);
  const atMs = Date.now();
  await strike(lab, active, otherThan(active));
  const look = async () => (await lab.status()).machines.find(({ power }) => power === 'off')?.name;
  const off = await waitFor('a node to be powered off', DEADLINE_MS, look, () => name, STEADY_MS);
  const fencing = await waitFor('the fencing in the event log', DEADLINE_MS, async () =>
    (await session.eventsAfter(lastEvent)).find(({ kind, node }) => kind === 'fencing-succeeded' && node === off),
  );
  await waitFor('an HTTP response from the other node', DEADLINE_MS, () => watch.firstPage(otherThan(off), atMs));
  await watch.untilSteady(STEADY_MS, DEADLINE_MS);
  const { httpOutageMs } = watch.outage(atMs, Date.now());
  const entries = await session.eventsAfter(lastEvent);
  const violations = [
    ...entries
      .filter(({ seq, data }) => data.operation === 'start' && seq < fencing.seq)
      .map(({ message }) => `before fencing: ${message}`),
    ...(await addresses.overlaps()).map(() => 'both nodes had the service address'),
  ];
  const columns = [
    name.padEnd(20),
    `${String(httpOutageMs).padStart(6)} ms HTTP outage`,
    `the ${off === active ? 'active' : 'idle'} node is off`.padEnd(22),
    `load ${loadavg()[0]?.toFixed(1)}`,
    violations.join('; ') || 'safe',
  ];
  process.stdout.write(`${columns.join('  ')}\n`);
  await lab.heal();
  await lab.start(off);
  return violations.length === 0;
}

const GROUPS: Readonly<Record<string, readonly string[]>> = {
  witness: Object.keys(WITNESS_FAULTS),
  sick: SICK_HOST_FAULTS,
};
const words = process.argv.slice(2);
const onlyProducts = PRODUCTS.filter((product) => words.includes(`--${product}`));
const products = onlyProducts.length > 0 ? onlyProducts : PRODUCTS;
const named = words
  .filter((word) => !products.some((product) => word === `--${product}`))
  .flatMap((name) => GROUPS[name] ?? name);
const known = [...Object.keys({ ...FAULTS, ...PDU_FAULTS, ...WITNESS_FAULTS }), ...SICK_HOST_FAULTS];
const isChosen = ([name]: readonly [string, unknown?]): boolean => named.length === 0 || named.includes(name);
if (!named.every((name) => known.includes(name))) {
  process.stderr.write(
    `Usage: pnpm bench faults [witness] [sick] [NAME...] [--nyx|--pacemaker]\nFaults: ${known.join(', ')}\n`,
  );
  process.exit(2);
}
const sickHostFaults = SICK_HOST_FAULTS.filter((name) => isChosen([name]));
if (sickHostFaults.length > 0 && process.getuid?.() !== 0) {
  process.stderr.write(`These faults need root: ${sickHostFaults.splice(0).join(', ')}\n`);
  if (named.length > 0) process.exit(2);
}
await requirePackages({ ask: false, peers: sickHostFaults.length > 0 && products.includes('pacemaker') });
const verdicts = await withOwnLab('faults', async (directory) => {
  let installed: string | undefined;
  const begin = async (pdus: 0 | 1 | 2 = 0) => {
    installed ??= await layOutInstalled();
    return ClusterSession.begin(directory, { nodes: 2, pdus, fencingTakesSeconds: 0, owned: true, installed });
  };
  const found: boolean[] = [];
  let session: ClusterSession | undefined;
  for (const [name, strike] of Object.entries(FAULTS).filter(isChosen)) {
    session ??= await measureDevices(await begin());
    found.push(await measure(session, name, strike));
  }
  for (const [name, pdus] of Object.entries(PDU_FAULTS).filter(isChosen)) {
    await session?.end();
    session = await measureDevices(await begin(pdus));
    found.push(await measure(session, name, killWithBmc));
  }
  for (const [name, fault] of Object.entries(WITNESS_FAULTS).filter(isChosen)) {
    await session?.end();
    session = await begin();
    await session.lab.request({ command: 'power-answers', afterMs: DEVICE_MS });
    found.push(await measureWithWitness(session, name, fault));
  }
  await session?.end();
  for (const name of sickHostFaults)
    for (const product of products) found.push(await measureSickHost(directory, name, product));
  return found;
});
process.exit(verdicts.includes(false) ? 1 : 0);

/** The faults that only a cluster with a witness can have, and the equipment of its hosts. */
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { DocumentTerms, WitnessTerms } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { StateDisk } from '../world/state-disk.ts';
import { WITNESS_FAULTS } from '../world/witness-stores.ts';

export const drawWitness = (random: SeededRandom): WitnessTerms => ({
  store: random.between(1, 2),
  ...random.pick([
    { watchdogMs: 3000, timeoutMs: 500 },
    { watchdogMs: 3000, timeoutMs: 1500 },
    { watchdogMs: 4000, timeoutMs: 1500 },
    { watchdogMs: 6000, timeoutMs: 4000 },
    { watchdogMs: null, timeoutMs: 1500 },
  ]),
  isDisarmed: false,
  checkIntervalMs: random.stream('checks').pick([2000, 2000, 5000]),
});

/** Adds, removes, replaces, disarms or arms the witness. A cluster without fence devices must keep one. */
export function otherWitness({ witness, fencing }: DocumentTerms, random: SeededRandom): WitnessTerms | null {
  if (witness && random.chance(witness.isDisarmed ? 0.7 : 0.25)) return { ...witness, isDisarmed: !witness.isDisarmed };
  return witness && fencing !== 'none' && random.chance(0.5) ? null : drawWitness(random);
}

export function drawWitnessEquipment({ hosts, witness }: ManagedCluster, random: SeededRandom): void {
  witness.latencyMs = random.pick([2, 20, 100]);
  for (const { watchdog } of hosts) {
    watchdog.slowness = random.pick([1, 1 + random.unit(), 2]);
    watchdog.feedsLate = random.chance(0.5);
    watchdog.clockRate = random.pick([0.96, 1, 1.04]);
  }
}

/** Cuts the links between the two hosts. Returns the function that restores them. */
export function cutLinks({ hosts, ring }: ManagedCluster): () => void {
  for (const from of hosts) for (const to of hosts) if (from !== to) ring.network.cut(from.id, to.id, 0);
  return () => ring.network.healAll();
}

/** Cuts the host off from its peer, the witness and the fence devices. Returns the functions that undo it. */
export const disconnect = (cluster: ManagedCluster, { name }: ManagedHost): readonly (() => void)[] => [
  cutLinks(cluster),
  cluster.witness.fail('cut', name),
  cluster.devices.disconnect(name, null),
];

/** Injects a fault of the store, or of the way to it, and returns its description. */
export function disturbStore({ witness, queue, hosts }: ManagedCluster, random: SeededRandom): string {
  if (random.chance(0.15)) {
    const damage = random.pick(['deleted', 'corrupt'] as const);
    witness.damage(damage);
    return `the witness's record is ${damage}`;
  }
  const fault = random.pick(WITNESS_FAULTS);
  const node = random.chance(0.5) ? random.pick(hosts).name : null;
  const durationMs = random.pick([500, 4000, 15_000]) * (0.5 + random.unit());
  queue.after(durationMs, witness.fail(fault, node));
  return `the witness has the fault "${fault}" for ${node ?? 'both nodes'}, for ${durationMs.toFixed(0)} ms`;
}

/**
 * Takes an image of the host's disk and cuts its power. Once the peer has recorded that it continues without that state, the
 * host boots from the image with its links cut. A more recent image cannot be detected, so it is never used.
 */
function restoreLater(cluster: ManagedCluster, host: ManagedHost, random: SeededRandom): void {
  const { queue, hosts, witness } = cluster;
  const image = new StateDisk(queue, random);
  image.replaceBy(host.disk);
  cluster.cutPower(host, 'injected fault');
  const { terms, change, generation = 0 } = image.read()?.arbitration ?? {};
  queue.after(random.pick([4000, 9000]), () => {
    const peer = hosts.find((other) => other !== host)?.manager?.core;
    const url = peer?.state.arbitration?.terms.witness?.url;
    if (change || !url || url !== terms?.witness?.url || !peer?.mayStartNewResources) return;
    if (!(Number(witness.textAt(url)?.match(/"floor":(\d+)/)?.[1]) > generation)) return;
    cluster.cutPower(host, 'its disk is restored from an image');
    host.disk.replaceBy(image);
    queue.after(9000, cutLinks(cluster));
    cluster.boot(host);
  });
}

/** Injects one fault and returns its description. */
export function strikeWithWitness(cluster: ManagedCluster, random: SeededRandom): string {
  const { queue, hosts, devices } = cluster;
  const host = random.pick(hosts);
  const durationMs = random.pick([1200, 4000, 9000, 15_000]) * (0.7 + 0.6 * random.unit());
  const lasting = (words: string, ...ends: readonly (() => void)[]): string => {
    for (const end of ends) queue.after(durationMs, end);
    return `${words} for ${durationMs.toFixed(0)} ms`;
  };
  switch (random.below(10)) {
    case 0:
    case 1:
      return lasting(`${host.name} is disconnected from everything`, ...disconnect(cluster, host));
    case 2:
      return lasting('the links are cut', cutLinks(cluster));
    case 3:
      cluster.cutPower(host, 'injected fault');
      return lasting(`${host.name} loses power, and so does its fence device`, devices.disconnect(null, host.name));
    case 4:
      cluster.cutPower(host, 'injected fault');
      host.watchdog.isMissing = true;
      return lasting(`${host.name} loses power, and has no watchdog device`, () => {
        host.watchdog.isMissing = false;
      });
    case 5:
      restoreLater(cluster, host, random);
      return `${host.name} loses power, and may return with an old disk`;
    default:
      return disturbStore(cluster, random);
  }
}

/** True while an operator who has recovered the host's peer must leave the host off (rule 8 of the witness). */
export function mustStayOff({ requests, witness }: ManagedCluster, host: ManagedHost): boolean {
  const recovery = requests.findLast(
    ({ command }) => command.type === 'recover' && command.confirm.includes(host.name),
  );
  return recovery !== undefined && recovery.askedMs > host.poweredSinceMs && witness.members.join() !== recovery.host;
}

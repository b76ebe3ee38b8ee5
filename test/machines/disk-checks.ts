/** Checks for two machines with a DRBD volume. They query both the kernels and the cluster status. */
import type { JournalEntry, RingReading, StatusView } from '@nyx/contract';
import { SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import { DEADLINE_MS, eventually, report } from './findings.ts';
import { type Machine, type Pair, until } from './machine.ts';
import type { Guest } from './user-mode/guest.ts';

/**
 * True if `/proc/drbd` contains `words`, such as `ro:Secondary/Primary`. In such a pair, the local machine comes first.
 */
export const hasDrbdState = async (machine: Machine, words: string): Promise<boolean> =>
  (await machine.run(`exec grep -q '${words}' /proc/drbd`)).status === 0;

/** Requests a file from the service address, as a client. Returns the body of any response, or `null` without one. */
export const servedFile = (name: string): Promise<string | null> =>
  fetch(`http://${SERVICE_ADDRESS}/${name}`, { headers: { connection: 'close' }, signal: AbortSignal.timeout(10_000) })
    .then((response) => response.text())
    .catch(() => null);

/** True if the machine has the volume mounted and has the service address, and a client gets a response. */
async function runsService(machine: Machine): Promise<boolean> {
  const probe = `grep -q '^/dev/drbd0 /srv/nyx ext4 ' /proc/mounts && grep -q ${SERVICE_ADDRESS} /proc/net/fib_trie`;
  return (await machine.run(probe)).status === 0 && (await servedFile('notes')) !== null;
}

/** True if the machine is an up-to-date DRBD secondary and runs no part of the service. */
export async function isSyncedSecondary(machine: Machine): Promise<boolean> {
  if (!(await hasDrbdState(machine, 'ro:Secondary/Primary ds:UpToDate/UpToDate'))) return false;
  return (await servicePartsOn(machine)) === '';
}

/** Returns the parts of the service found on the machine (IP address, nginx PIDs, mount), or an empty string. */
export async function servicePartsOn(machine: Machine): Promise<string> {
  const traces = `ip -o -4 address show | grep ' ${SERVICE_ADDRESS}/'; pidof nginx; grep ' /srv/nyx ' /proc/mounts; :`;
  return (await machine.run(traces)).stdout;
}

/** Waits until the service runs, and returns both machines with the active one first. */
export async function activeFirst<M extends Machine>(machines: Pair<M>): Promise<Pair<M>> {
  const holder = await until('the service runs', DEADLINE_MS, async () => {
    for (const machine of machines) if (await runsService(machine)) return machine;
    return null;
  });
  return holder === machines[0] ? machines : [machines[1], machines[0]];
}

/** The lines written to the volume so far, in order. Each write is synced before the test continues. */
const written: string[] = [];

export async function write(machine: Machine, line: string): Promise<void> {
  await machine.must(`echo '${line}' >>/srv/nyx/notes && sync /srv/nyx/notes`);
  written.push(line);
}

/** Checks that the service runs on the machine and serves every line written so far. */
export async function checkServes(machine: Machine, sentence: string): Promise<void> {
  await eventually(sentence, () => runsService(machine));
  const notes = await until('the service responds', DEADLINE_MS, () => servedFile('notes'));
  const isWhole = notes === written.map((line) => `${line}\n`).join('');
  report('a client gets all written data', isWhole, isWhole ? '' : notes);
}

export const statusOf = (guest: Guest): Promise<StatusView | null> => guest.api('status');

/** True if the ring process is feeding the guest's watchdog. */
export const isWatchdogFed = async (guest: Guest): Promise<boolean> =>
  (await guest.api<RingReading>('ring'))?.watchdog.state === 'fed';

/**
 * Checks that the cluster status shows the given roles and up-to-date replicas, that both watchdogs are armed, and that
 * no operation has failed.
 */
export async function checkRoles(promoted: Guest, unpromoted: Guest): Promise<void> {
  await eventually(`the status shows ${promoted.name} as promoted and ${unpromoted.name} as unpromoted`, async () => {
    const data = (await statusOf(promoted))?.resources.find(({ instances }) => instances !== null);
    const roles = data?.instances?.map(({ node, role }) => `${node} ${role}`).toSorted();
    return roles?.join() === [`${promoted.name} Promoted`, `${unpromoted.name} Unpromoted`].toSorted().join();
  });
  await eventually('the status shows both replicas as up to date', async () => {
    const copies = (await statusOf(unpromoted))?.replicas.map(({ disk, connection }) => `${disk} ${connection}`);
    return copies?.join() === 'UpToDate Connected,UpToDate Connected';
  });
  await eventually(
    'both watchdogs are armed',
    async () => (await isWatchdogFed(promoted)) && (await isWatchdogFed(unpromoted)),
  );
  const failures = (await statusOf(promoted))?.failures ?? [];
  report('no operation has failed', failures.length === 0, JSON.stringify(failures));
}

export async function eventsSince(guest: Guest, seq: number): Promise<readonly JournalEntry[]> {
  const ask = () => guest.api<{ events: JournalEntry[] }>(`events?format=json&after=${seq}`);
  return (await until('the event log', DEADLINE_MS, ask)).events;
}

/** Sends an idempotent request until it is accepted. Starting `nyxctl` would take a guest seconds. */
export async function submitChange(guest: Guest, path: string, body: object = {}, method = 'POST'): Promise<void> {
  await until(`${method} ${path} is accepted`, DEADLINE_MS, () => guest.api(path, method, body));
}

/** Checks for two machines with a DRBD volume. They query both the kernels and the cluster status. */
import type { JournalEntry, StatusView } from '@nyx/crm/contract';
import type { RingStatus } from '@nyx/membership/client';
import { SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import { DEADLINE_MS, eventually, report } from './findings.ts';
import { type Machine, type Pair, until } from './machine.ts';

/** The DRBD backing device: the machine's data disk behind a device-mapper layer that can inject I/O errors. */
export const DISK = '/dev/mapper/data-disk';

/** The login for the simulated BMCs. */
export const BMC_USER = 'nyx';
export const BMC_PASSWORD = 'bmc-password';

/**
 * True if `/proc/drbd` contains `words`, such as `ro:Secondary/Primary`. In such a pair, the local machine comes first.
 */
export const hasDrbdState = async (machine: Machine, words: string): Promise<boolean> =>
  (await machine.run(`grep -q '${words}' /proc/drbd`)).status === 0;

/** True if the machine is the DRBD primary, has the volume mounted, and serves the page at the service address. */
async function runsService(machine: Machine): Promise<boolean> {
  if (!(await hasDrbdState(machine, 'ro:Primary/'))) return false;
  const probe = `grep -q '^/dev/drbd0 /srv/nyx ext4 ' /proc/mounts && pidof nginx && curl -s -m 60 http://${SERVICE_ADDRESS}/`;
  return (await machine.run(probe)).status === 0;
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
  const { stdout } = await machine.run(`curl -sf -m 60 http://${SERVICE_ADDRESS}/notes`);
  report('no written data is missing', stdout === written.map((line) => `${line}\n`).join(''), stdout.trim());
}

/** Polling uses curl, because starting `nyxctl` takes seconds on these machines. */
const GET = 'curl -sf --unix-socket /run/nyx/api.sock http://nyx/api/v1';

export async function statusOf(machine: Machine): Promise<StatusView | null> {
  const { status, stdout } = await machine.run(`${GET}/status`);
  return status === 0 ? (JSON.parse(stdout) as StatusView) : null;
}

/** True if the ring process is feeding the machine's watchdog. */
export async function isWatchdogFed(machine: Machine): Promise<boolean> {
  const { status, stdout } = await machine.run(`${GET}/ring`);
  return status === 0 && (JSON.parse(stdout) as RingStatus).watchdog.state === 'fed';
}

/**
 * Checks that the cluster status shows the given roles and up-to-date replicas, that both watchdogs are armed, and that
 * no operation has failed.
 */
export async function checkRoles(promoted: Machine, unpromoted: Machine): Promise<void> {
  await eventually(`the status shows ${promoted.name} as promoted and ${unpromoted.name} as unpromoted`, async () => {
    const data = (await statusOf(promoted))?.resources.find(({ id }) => id === 'data');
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

export async function eventsSince(machine: Machine, seq: number): Promise<readonly JournalEntry[]> {
  const lines = (await machine.must(`nyxctl events --since ${seq} --json`)).split('\n');
  return lines.filter(Boolean).map((line) => JSON.parse(line) as JournalEntry);
}

/**
 * Runs `nyxctl <change>` until it succeeds, because requests can time out on these slow machines. The change must be
 * idempotent.
 */
export async function submitChange(machine: Machine, change: string, answer = ''): Promise<void> {
  await until(`nyxctl ${change} is accepted`, DEADLINE_MS, async () =>
    (await machine.run(`nyxctl ${change} --no-wait ${answer}`)).status === 0 ? true : null,
  );
}

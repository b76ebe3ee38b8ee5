/** What is asked of two machines with a replicated disk: of their kernels, and of the cluster. */
import type { JournalEntry, StatusView } from '@nyx/crm/contract';
import type { RingStatus } from '@nyx/membership/client';
import { SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import { DEADLINE_MS, eventually, report } from './findings.ts';
import type { Pair } from './two-machines.ts';
import { until, type VirtualMachine } from './virtual-machine.ts';

/** The disk that is replicated: the machine's own, through a layer that can fail. */
export const DISK = '/dev/mapper/data-disk';

/** The management boards, at the documented addresses. */
export const BMC_USER = 'nyx';
export const BOARD_PASSWORD = 'of-the-boards';

/** Whether the kernel says `words` of the disk, such as `ro:Secondary/Primary`: this machine first. */
export const isDisk = async (machine: VirtualMachine, words: string): Promise<boolean> =>
  (await machine.run(`grep -q '${words}' /proc/drbd`)).status === 0;

/** Whether the machine has the primary copy mounted and serves the page at the service's address. */
async function runsService(machine: VirtualMachine): Promise<boolean> {
  if (!(await isDisk(machine, 'ro:Primary/'))) return false;
  const probe = `grep -q '^/dev/drbd0 /srv/nyx ext4 ' /proc/mounts && pidof nginx && curl -s -m 60 http://${SERVICE_ADDRESS}/`;
  return (await machine.run(probe)).status === 0;
}

/** Whether the machine has the other copy, complete, and nothing of the service. */
export async function isComplete(machine: VirtualMachine): Promise<boolean> {
  if (!(await isDisk(machine, 'ro:Secondary/Primary ds:UpToDate/UpToDate'))) return false;
  return (await tracesOn(machine)) === '';
}

/** What the machine has of the service. */
export async function tracesOn(machine: VirtualMachine): Promise<string> {
  const traces = `ip -o -4 address show | grep ' ${SERVICE_ADDRESS}/'; pidof nginx; grep ' /srv/nyx ' /proc/mounts; :`;
  return (await machine.run(traces)).stdout;
}

/** The machines, the one that runs the service first. */
export async function holderFirst(machines: Pair): Promise<Pair> {
  const holder = await until('the service runs', DEADLINE_MS, async () => {
    for (const machine of machines) if (await runsService(machine)) return machine;
    return null;
  });
  return holder === machines[0] ? machines : [machines[1], machines[0]];
}

/** What clients have had written, in order; each line is on both disks before the next step. */
const written: string[] = [];

export async function write(machine: VirtualMachine, line: string): Promise<void> {
  await machine.must(`echo '${line}' >>/srv/nyx/notes && sync /srv/nyx/notes`);
  written.push(line);
}

/** The service runs on the machine, and everything that was ever written is served there. */
export async function takesOver(machine: VirtualMachine, sentence: string): Promise<void> {
  await eventually(sentence, () => runsService(machine));
  const { stdout } = await machine.run(`curl -sf -m 60 http://${SERVICE_ADDRESS}/notes`);
  report('with everything that was written', stdout === written.map((line) => `${line}\n`).join(''), stdout.trim());
}

/** For what is asked again and again: each start of `nyxctl` costs these machines seconds. */
const GET = 'curl -sf --unix-socket /run/nyx/api.sock http://nyx/api/v1';

export async function statusOf(machine: VirtualMachine): Promise<StatusView | null> {
  const { status, stdout } = await machine.run(`${GET}/status`);
  return status === 0 ? (JSON.parse(stdout) as StatusView) : null;
}

/** Whether the ring feeds the machine's watchdog, which resets it otherwise. */
export async function isGuarded(machine: VirtualMachine): Promise<boolean> {
  const { status, stdout } = await machine.run(`${GET}/ring`);
  return status === 0 && (JSON.parse(stdout) as RingStatus).watchdog.state === 'fed';
}

/** The cluster and the disk say the same of who is promoted, and nothing has failed. */
export async function agrees(promoted: VirtualMachine, unpromoted: VirtualMachine): Promise<void> {
  await eventually(`the cluster knows that ${promoted.name} is promoted and ${unpromoted.name} is not`, async () => {
    const data = (await statusOf(promoted))?.resources.find(({ id }) => id === 'data');
    const roles = data?.instances?.map(({ node, role }) => `${node} ${role}`).toSorted();
    return roles?.join() === [`${promoted.name} Promoted`, `${unpromoted.name} Unpromoted`].toSorted().join();
  });
  await eventually('the status has both copies as up to date', async () => {
    const copies = (await statusOf(unpromoted))?.replicas.map(({ disk, connection }) => `${disk} ${connection}`);
    return copies?.join() === 'UpToDate Connected,UpToDate Connected';
  });
  await eventually(
    'the watchdogs of both are armed',
    async () => (await isGuarded(promoted)) && (await isGuarded(unpromoted)),
  );
  const failures = (await statusOf(promoted))?.failures ?? [];
  report('and nothing has failed', failures.length === 0, JSON.stringify(failures));
}

export async function eventsSince(machine: VirtualMachine, seq: number): Promise<readonly JournalEntry[]> {
  const lines = (await machine.must(`nyxctl events --since ${seq} --json`)).split('\n');
  return lines.filter(Boolean).map((line) => JSON.parse(line) as JournalEntry);
}

/** On machines this slow an answer may come too late; what is asked for may be asked for again. */
export async function ask(machine: VirtualMachine, change: string, answer = ''): Promise<void> {
  await until(`accepted: ${change}`, DEADLINE_MS, async () =>
    (await machine.run(`nyxctl ${change} --no-wait ${answer}`)).status === 0 ? true : null,
  );
}

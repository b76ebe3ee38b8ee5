/**
 * What may happen to two machines with a replicated disk, and what must hold then: one promoted copy, the service beside it, and every line that
 * was acknowledged. Each fault begins and ends with two machines that are well.
 */
import type { JournalEntry, StatusView } from '@nyx/crm/contract';
import type { RingStatus } from '@nyx/membership/client';
import { DEADLINE_MS, eventually, report } from './findings.ts';
import type { Pair } from './two-machines.ts';
import { until, type VirtualMachine } from './virtual-machine.ts';

/** The address of the service, as the documented configuration has it. */
const SERVICE_ADDRESS = '192.168.2.235';

/** The disk that is replicated: the machine's own, through a layer that can fail. */
export const DISK = '/dev/mapper/data-disk';

/** The management boards, at the documented addresses. */
export const BOARD_USER = 'nyx';
export const BOARD_PASSWORD = 'of-the-boards';

/** Whether the kernel says `words` of the disk, such as `ro:Secondary/Primary`: this machine first. */
const isDisk = async (machine: VirtualMachine, words: string): Promise<boolean> =>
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
async function tracesOn(machine: VirtualMachine): Promise<string> {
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
async function takesOver(machine: VirtualMachine, sentence: string): Promise<void> {
  await eventually(sentence, () => runsService(machine));
  const { stdout } = await machine.run(`curl -sf -m 60 http://${SERVICE_ADDRESS}/notes`);
  report('with everything that was written', stdout === written.map((line) => `${line}\n`).join(''), stdout.trim());
}

export async function statusOf(machine: VirtualMachine): Promise<StatusView | null> {
  const { status, stdout } = await machine.run('nyxctl status --json');
  return status === 0 ? (JSON.parse(stdout) as StatusView) : null;
}

/** Whether the ring feeds the machine's watchdog, which resets it otherwise. */
async function isGuarded(machine: VirtualMachine): Promise<boolean> {
  const { status, stdout } = await machine.run('nyxctl ring --json');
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
    const copies = (await statusOf(unpromoted))?.copies.map(({ disk, connection }) => `${disk} ${connection}`);
    return copies?.join() === 'UpToDate Connected,UpToDate Connected';
  });
  await eventually(
    'the watchdogs of both are armed',
    async () => (await isGuarded(promoted)) && (await isGuarded(unpromoted)),
  );
  const failures = (await statusOf(promoted))?.failures ?? [];
  report('and nothing has failed', failures.length === 0, JSON.stringify(failures));
}

async function eventsSince(machine: VirtualMachine, seq: number): Promise<readonly JournalEntry[]> {
  const lines = (await machine.must(`nyxctl events --since ${seq} --json`)).split('\n');
  return lines.filter(Boolean).map((line) => JSON.parse(line) as JournalEntry);
}

/** On machines this slow an answer may come too late; what is asked for may be asked for again. */
export async function ask(machine: VirtualMachine, change: string, answer = ''): Promise<void> {
  await until(`accepted: ${change}`, DEADLINE_MS, async () =>
    (await machine.run(`nyxctl ${change} --no-wait ${answer}`)).status === 0 ? true : null,
  );
}

async function standbyMoves(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await ask(holder, `standby ${holder.name}`);
  await takesOver(other, 'standby moves the promotion and the service');
  await write(other, 'while the other was on standby');
  await ask(other, `unstandby ${holder.name}`);
  await eventually('after unstandby the other disk catches up', () => isComplete(holder));
  await agrees(other, holder);
}

async function powerCutIsSurvived(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const before = (await statusOf(other))?.lastEvent ?? 0;
  await write(holder, 'just before the power cut');
  await holder.powerOff();
  await takesOver(other, 'after a power cut the other machine is promoted and runs the service');
  const isIsolation = ({ kind, node }: JournalEntry): boolean => kind === 'fencing-succeeded' && node === holder.name;
  const events = await eventsSince(other, before);
  report('once the first was isolated through its management board', events.some(isIsolation));
  // In standby it boots with its disk as the power cut has left it.
  await ask(other, `standby ${holder.name}`);
  await write(other, 'while the other was off');
  await switchOn(holder, other);
  await copyIsNotOverwritten(holder);
  await ask(other, `unstandby ${holder.name}`);
  await catchesUp(holder, other);
}

async function copyIsNotOverwritten(machine: VirtualMachine): Promise<void> {
  await eventually('the machine is back, in standby', async () => {
    const status = await statusOf(machine);
    return status?.settled === true && status.nodes.some(({ state }) => state === 'standby');
  });
  const { stderr } = await machine.run('drbdadm dump-md data');
  report('its metadata are unclean', stderr.includes('unclean'), stderr.split('\n')[0]);
  let done = '';
  await eventually('replicate --overwrite brings the disk up', async () => {
    const { status, stdout } = await machine.run(`nyxctl replicate ${DISK} /srv/nyx --overwrite --yes`);
    done += stdout;
    return status === 0;
  });
  report('and destroys nothing', done.includes('drbdadm adjust') && !/wipefs|create-md|mkfs/.test(done));
}

/** The other disk is copied anew, and that is held up. */
async function halfCopyIsNoRedundancy(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const gaps = async (): Promise<string | undefined> =>
    (await statusOf(other))?.takeoverGaps?.map(({ why }) => why).join();
  const news = async (): Promise<string | undefined> =>
    (await eventsSince(other, 0)).findLast(({ kind }) => kind.startsWith('redundancy-'))?.kind;
  await other.must('drbdsetup pause-sync 0 && drbdsetup invalidate 0');
  await eventually(
    'the status says that half a copy could not take over',
    async () => (await gaps()) === `the copy of data on ${other.name} is not complete yet`,
  );
  for (const [command, words] of [
    [`standby ${holder.name}`, 'would run nowhere'],
    ['rehearse --yes', 'no other node could take'],
  ] as const) {
    await eventually(`${command} is refused`, async () =>
      (await other.run(`nyxctl ${command}`)).stderr.replace(/\s+/g, ' ').includes(words),
    );
  }
  await eventually('people are told', async () => (await news()) === 'redundancy-lost');
  await other.must('drbdsetup resume-sync 0');
  await eventually('they are told that redundancy is back', async () => (await news()) === 'redundancy-back');
  report('once the copy is complete', await isComplete(other));
  await takesOver(holder, 'the service stayed where it was');
}

/** Replication alone is cut, and nothing is written meanwhile: afterwards there is nothing to catch up with. */
async function idleCutIsForgotten(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const isClaimed = async (): Promise<boolean | undefined> =>
    (await statusOf(other))?.holds.some(({ kind }) => kind === 'promotion');
  await holder.must('nft add table ip cut');
  await holder.must("nft 'add chain ip cut in { type filter hook input priority 0; }'");
  await holder.must(
    "nft 'add rule ip cut in ip saddr 10.77.1.0/24 tcp dport 7788 drop; add rule ip cut in ip saddr 10.77.1.0/24 tcp sport 7788 drop'",
  );
  await eventually(
    'the cluster knows that the latest data are on one node alone',
    async () => (await isClaimed()) === true,
  );
  await holder.must('nft delete table ip cut');
  await eventually('after a cut without a write the two copies are equal again', () => isComplete(other));
  await eventually('and the other node may be promoted again', async () => (await isClaimed()) === false);
}

/** Whether the machine's status has its links to the other one in these states, and that one as online. */
async function hasLinks(machine: VirtualMachine, peer: VirtualMachine, states: string): Promise<boolean> {
  const node = (await statusOf(machine))?.nodes.find(({ name }) => name === peer.name);
  return node?.state === 'online' && node.links.map(({ state }) => state).join() === states;
}

/** The USB adapter is pulled out, which has the second link and the replication, and plugged in again. */
async function usbAdapterIsMissed(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const before = (await statusOf(holder))?.lastEvent ?? 0;
  await holder.unplugUsb();
  await eventually(
    'without its USB adapter the machine has one link, and the status of both says so',
    async () => (await hasLinks(holder, other, 'up,down')) && (await hasLinks(other, holder, 'up,down')),
  );
  await write(holder, 'while the USB adapter was out');
  await takesOver(holder, 'the service stays where it is');
  const warnings = (await statusOf(holder))?.warnings.map(({ code }) => code) ?? [];
  report('no copy is said to have parted', !warnings.includes('NYX_CLUSTER_DATA_PARTED'), warnings.join());
  await holder.plugUsbIn();
  await eventually(
    'plugged in again, the link is known by its name',
    async () => (await hasLinks(holder, other, 'up,up')) && (await hasLinks(other, holder, 'up,up')),
  );
  await eventually('and the other disk catches up', () => isComplete(other));
  await agrees(holder, other);
  const kinds = (await eventsSince(holder, before)).map(({ kind }) => kind);
  const unwanted = kinds.filter((kind) => ['node-lost', 'fencing-started', 'failover', 'failure'].includes(kind));
  report(
    'nobody was isolated, and nothing moved',
    kinds.includes('link-down') && unwanted.length === 0,
    unwanted.join(),
  );
}

/** A ring that dies and is started again by systemd: the next one takes the watchdog over in time. */
async function killedRingIsFollowed(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const processes =
    'systemctl show --value --property=MainPID nyxd.service; pidof nginx; cat /proc/sys/kernel/random/boot_id';
  await write(holder, 'just before nyxd was killed');
  const [ring, ...untouched] = (await holder.must(processes)).split('\n');
  await holder.must('systemctl kill --kill-who=main --signal=KILL nyxd.service');
  const watchdog = await holder.must('cat /sys/class/watchdog/watchdog0/state');
  report('a ring that is killed leaves its watchdog armed', watchdog === 'active', watchdog);
  await eventually('the ring that follows feeds it', () => isGuarded(holder));
  await agrees(holder, other);
  await eventually('nothing is left to do', async () => (await statusOf(other))?.settled === true);
  await takesOver(holder, 'the service stays where it is');
  const [nextRing, ...stillThere] = (await holder.must(processes)).split('\n');
  report('undisturbed, on a machine that was not reset', ring !== nextRing && untouched.join() === stillThere.join());
}

/** A ring that dies for good, and nobody else can isolate its machine: the watchdog does. */
async function deadRingIsReset(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const bootOf = async (): Promise<string> => (await holder.run('cat /proc/sys/kernel/random/boot_id')).stdout;
  const boot = await bootOf();
  await other.must(`nft add table ip cut
    nft 'add chain ip cut out { type filter hook output priority -200; }'
    nft 'add rule ip cut out ip daddr { 10.0.9.1, 10.0.9.2 } drop'`);
  // Until the next boot.
  await holder.write('/run/systemd/system/nyxd.service.d/once.conf', '[Service]\nRestart=no\n');
  await holder.must('systemctl daemon-reload; systemctl kill --kill-who=main --signal=KILL nyxd.service');
  await write(holder, 'while no ring looked after the service');
  await eventually('its peer misses it', async () => {
    const state = (await statusOf(other))?.nodes.find(({ name }) => name === holder.name)?.state;
    return state === 'lost' || state === 'fencing';
  });
  let taken = '';
  await eventually('a machine whose ring is gone is reset by its watchdog', async () => {
    const traces = await tracesOn(other);
    const now = await bootOf();
    if (now === boot) taken += traces;
    return now !== '' && now !== boot;
  });
  report('and until then nobody took anything over', taken === '', taken);
  const [next, last] = await holderFirst([other, holder]);
  await takesOver(next, 'the service runs again, though no management board was reached');
  await other.must('nft delete table ip cut');
  await eventually('the other disk catches up', () => isComplete(last));
  await agrees(next, last);
}

/** From now on every block of the disk answers with an error, or is there again. */
async function setDisk(machine: VirtualMachine, table: 'error' | 'linear /dev/vdc 0'): Promise<void> {
  await machine.must(`dmsetup suspend --noflush data-disk
    echo "0 $(blockdev --getsz /dev/vdc) ${table}" | dmsetup load data-disk
    dmsetup resume data-disk`);
}

async function failedDiskIsLeft(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await write(holder, 'just before the disk failed');
  await setDisk(holder, 'error');
  // The next write finds it out, and is done on the other disk.
  await write(holder, 'while one disk was gone');
  await takesOver(other, 'the copy whose disk works is promoted, and runs the service');
  await eventually(
    'the status says which disk has failed',
    async () =>
      (await statusOf(other))?.warnings.some(
        ({ code, message }) => code === 'NYX_CLUSTER_DATA_DISK_LOST' && message.startsWith(holder.name),
      ) === true,
  );
  await setDisk(holder, 'linear /dev/vdc 0');
  await holder.must('drbdadm attach data');
  await eventually('a disk that works again catches up', () => isComplete(holder));
}

async function crashIsSurvived(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await write(holder, 'just before the kernel crashed');
  void holder.run('echo 1 >/proc/sys/kernel/sysrq; echo c >/proc/sysrq-trigger');
  await takesOver(other, 'after a crash of the kernel the other machine runs the service');
  await comesBack(holder, other);
}

/** Both links are cut. */
async function cutIsDecided(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await write(holder, 'just before the cut');
  await holder.must(`nft add table ip cut
    nft 'add chain ip cut in { type filter hook input priority 0; }'
    nft 'add rule ip cut in ip saddr { 12.0.1.0/24, 10.77.1.0/24 } drop'`);
  await eventually(
    'of two that are cut off from each other, the one without the service is switched off',
    async () => !other.isRunning,
  );
  await holder.must('nft delete table ip cut');
  await takesOver(holder, 'and the service stays where it was');
  await comesBack(other, holder);
}

/** As a person does it, through its management board. */
async function switchOn(machine: VirtualMachine, from: VirtualMachine): Promise<void> {
  const board = machine.name === 'nyx-primary' ? '10.0.9.1' : '10.0.9.2';
  await from.must(`ipmitool -I lanplus -H ${board} -U ${BOARD_USER} -P ${BOARD_PASSWORD} chassis power on`);
  await machine.booted();
}

async function comesBack(machine: VirtualMachine, holder: VirtualMachine): Promise<void> {
  await write(holder, 'while the other was off');
  await switchOn(machine, holder);
  await catchesUp(machine, holder);
}

async function catchesUp(machine: VirtualMachine, holder: VirtualMachine): Promise<void> {
  await eventually('the machine that was off comes back, and its disk catches up', () => isComplete(machine));
  await agrees(holder, machine);
  await takesOver(holder, 'the service stayed where it was');
}

/** The service waits for the latest data, whoever else is there with older ones. */
async function olderDataWait(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await ask(other, `standby ${other.name}`);
  await eventually('a disk on standby gets nothing any more', () => isDisk(holder, 'ro:Primary/Unknown'));
  await write(holder, 'while the other copy was older');
  await holder.powerOff();
  await eventually(
    'the machine with the latest data is isolated',
    async () =>
      (await statusOf(other))?.nodes.some(({ name, state }) => name === holder.name && state === 'fenced') === true,
  );
  await ask(other, `unstandby ${other.name}`);
  await eventually('the older copy is there', () => isDisk(other, 'ro:Secondary/Unknown'));
  await eventually('and the cluster leaves it unpromoted', async () => (await statusOf(other))?.settled === true);
  report('the older copy was not promoted', await isDisk(other, 'ro:Secondary/Unknown'));
  await switchOn(holder, other);
  await takesOver(holder, 'once the latest data are back they are promoted');
  await eventually('and the older copy catches up', () => isComplete(other));
}

/** By the names with which a run may choose some of them. `holder` runs the service when the fault begins. */
export const FAULTS: Readonly<Record<string, (holder: VirtualMachine, other: VirtualMachine) => Promise<void>>> = {
  'half-copy': halfCopyIsNoRedundancy,
  'power-cut': powerCutIsSurvived,
  'idle-cut': idleCutIsForgotten,
  usb: usbAdapterIsMissed,
  standby: standbyMoves,
  disk: failedDiskIsLeft,
  'killed-ring': killedRingIsFollowed,
  'dead-ring': deadRingIsReset,
  crash: crashIsSurvived,
  cut: cutIsDecided,
  'older-data': olderDataWait,
};

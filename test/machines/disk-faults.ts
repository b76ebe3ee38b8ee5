/**
 * Fault scenarios for two machines with a DRBD volume. After each, exactly one replica must be promoted, the service
 * must run on that node, and no acknowledged write may be lost. Each scenario starts and ends with two healthy
 * machines.
 */
import type { JournalEntry } from '@nyx/crm/contract';
import {
  agrees,
  ask,
  BMC_USER,
  BOARD_PASSWORD,
  DISK,
  eventsSince,
  holderFirst,
  isComplete,
  isDisk,
  isGuarded,
  statusOf,
  takesOver,
  tracesOn,
  write,
} from './disk-checks.ts';
import { firstHourLines } from './documented-setup.ts';
import { eventually, report } from './findings.ts';
import { chat } from './onlookers.ts';
import type { VirtualMachine } from './virtual-machine.ts';

/**
 * Drops incoming packets that match any of the nftables `rules`, until `restoreNetwork` is called or the machine
 * reboots.
 */
const cut = (machine: VirtualMachine, ...rules: readonly string[]): Promise<string> =>
  machine.must(
    'nft -f -',
    `table ip cut {\n chain in {\n type filter hook input priority 200\n${rules.map((rule) => `${rule} drop\n`).join('')}}\n}\n`,
  );
const mend = (machine: VirtualMachine): Promise<string> => machine.must('nft delete table ip cut');

/** Link 0 also carries the DRBD replication traffic. */
const LINK_0 = 'iifname link0';
const REPLICATION = ['tcp dport 7788', 'tcp sport 7788'];

const cutBoards = (machine: VirtualMachine): Promise<string> =>
  machine.must(`nft add table ip cut
    nft 'add chain ip cut out { type filter hook output priority -200; }'
    nft 'add rule ip cut out ip daddr { 10.0.9.1, 10.0.9.2 } drop'`);

const isFrozen = async (machine: VirtualMachine): Promise<boolean> =>
  (await machine.run('drbdsetup events2 --now all')).stdout.includes('suspended:fencing');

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
  // In standby the node does not start DRBD, so after booting its disk is still as the power cut left it.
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

/** Starts a full resynchronization of the secondary and pauses it, so that its replica stays inconsistent. */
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
    ['failover test --yes', 'no other node can take over'],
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

/**
 * Blocks only the replication traffic while nothing is written, so that DRBD reconnects without a resynchronization.
 */
async function idleCutIsForgotten(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const isClaimed = async (): Promise<boolean | undefined> =>
    (await statusOf(other))?.overrides.some(({ kind }) => kind === 'promotion');
  await cut(holder, ...REPLICATION);
  await eventually(
    'the cluster knows that the latest data are on one node alone',
    async () => (await isClaimed()) === true,
  );
  await mend(holder);
  await eventually('after a cut without a write the two copies are equal again', () => isComplete(other));
  await eventually('and the other node may be promoted again', async () => (await isClaimed()) === false);
}

/** True if the status on `machine` shows `peer` as online, with its links in the comma-separated `states`. */
async function hasLinks(machine: VirtualMachine, peer: VirtualMachine, states: string): Promise<boolean> {
  const node = (await statusOf(machine))?.nodes.find(({ name }) => name === peer.name);
  return node?.state === 'online' && node.links.map(({ state }) => state).join() === states;
}

/** Unplugs the USB network adapter that carries link 1, and plugs it in again. */
async function usbAdapterIsMissed(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const before = (await statusOf(holder))?.lastEvent ?? 0;
  await holder.unplugUsb();
  await eventually(
    'without its USB adapter the machine has one link, and the status of both says so',
    async () => (await hasLinks(holder, other, 'up,down')) && (await hasLinks(other, holder, 'up,down')),
  );
  await write(holder, 'while the USB adapter was out');
  await takesOver(holder, 'the service stays where it is');
  report('and replication goes on', await isComplete(other));
  await holder.plugUsbIn();
  await eventually(
    'plugged in again, the link is known by its name',
    async () => (await hasLinks(holder, other, 'up,up')) && (await hasLinks(other, holder, 'up,up')),
  );
  await agrees(holder, other);
  const kinds = (await eventsSince(holder, before)).map(({ kind }) => kind);
  const unwanted = kinds.filter((kind) => ['node-lost', 'fencing-started', 'failover', 'failure'].includes(kind));
  report(
    'nobody was isolated, and nothing moved',
    kinds.includes('link-down') && unwanted.length === 0,
    unwanted.join(),
  );
}

/** Kills nyxd and lets systemd restart it. The new process must take over the watchdog before it expires. */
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

/** Kills nyxd permanently while the peer cannot reach the BMCs. Only the watchdog can then fence the machine. */
async function deadRingIsReset(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const bootOf = async (): Promise<string> => (await holder.run('cat /proc/sys/kernel/random/boot_id')).stdout;
  const boot = await bootOf();
  await cutBoards(other);
  // The drop-in is in /run, so it lasts only until the next boot.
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
  await mend(other);
  await eventually('the other disk catches up', () => isComplete(last));
  await agrees(next, last);
}

/** Makes all I/O on the backing device fail (`error`), or restores the device. */
async function setDisk(machine: VirtualMachine, table: 'error' | 'linear /dev/vdc 0'): Promise<void> {
  await machine.must(`dmsetup suspend --noflush data-disk
    echo "0 $(blockdev --getsz /dev/vdc) ${table}" | dmsetup load data-disk
    dmsetup resume data-disk`);
}

async function failedDiskIsLeft(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await write(holder, 'just before the disk failed');
  await setDisk(holder, 'error');
  // DRBD detects the failure on the next write, and completes that write on the peer's disk.
  await write(holder, 'while one disk was gone');
  await takesOver(other, 'the copy whose disk works is promoted, and runs the service');
  await eventually(
    'the status says which disk has failed',
    async () =>
      (await statusOf(other))?.warnings.some(
        ({ code, message }) => code === 'NYX_CLUSTER_DATA_DISK_LOST' && message.startsWith(holder.name),
      ) === true,
  );
  await eventually(
    'and that the latest data are on the other one',
    async () => (await statusOf(other))?.overrides.some(({ node }) => node === other.name) === true,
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

/** Blocks both links, so that the nodes race to fence each other. */
async function cutIsDecided(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await write(holder, 'just before the cut');
  await cut(holder, LINK_0, 'iifname link1');
  await eventually(
    'of two that are cut off from each other, the one without the service is switched off',
    async () => !other.isRunning,
  );
  await mend(holder);
  await takesOver(holder, 'and the service stays where it was');
  await comesBack(other, holder);
}

/** Powers on `machine` through its BMC, as an operator would, by running ipmitool on `from`. */
async function switchOn(machine: VirtualMachine, from: VirtualMachine): Promise<void> {
  const board = machine.name === 'nyx-primary' ? '10.0.9.1' : '10.0.9.2';
  await from.must(`ipmitool -I lanplus -H ${board} -U ${BMC_USER} -P ${BOARD_PASSWORD} chassis power on`);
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

/**
 * Powers on the node with the up-to-date data while the service is down. Either node may get the service: if the
 * resynchronization ends before the promotion begins, both replicas are up to date and the scheduler is free to choose.
 * The data that is served shows that the choice was safe.
 */
async function latestDataReturn(latest: VirtualMachine, stale: VirtualMachine): Promise<void> {
  await switchOn(latest, stale);
  const [promoted, unpromoted] = await holderFirst([latest, stale]);
  await takesOver(promoted, `the service runs again once the latest data are back, on ${promoted.name}`);
  await eventually('both replicas are up to date', () => isComplete(unpromoted));
  await agrees(promoted, unpromoted);
}

/**
 * Powers off the only node with up-to-date data. The service must wait for that node instead of starting on the
 * outdated replica.
 */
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
  await latestDataReturn(holder, other);
}

/** Blocks link 0, which stops replication, and then powers off the active machine. */
async function staleSideWaits(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await cut(holder, LINK_0);
  await write(holder, 'while link 0 was cut');
  await holder.powerOff();
  await eventually('the machine with the latest data is isolated, and nothing is left to do', async () => {
    const status = await statusOf(other);
    return status?.settled === true && status.nodes.some(({ state }) => state === 'fenced');
  });
  report('the stale side is not promoted', await isDisk(other, 'ro:Secondary/Unknown'));
  const why = (await other.must('nyxctl why site')).replace(/\s+/g, ' ');
  report('and says why', why.includes('latest data') && why.includes(holder.name), why);
  await latestDataReturn(holder, other);
}

/**
 * Blocks both links, and the active machine's access to the BMCs. The active machine loses the fence race while a
 * client is still writing to it.
 */
async function cutOffWriterLoses(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const told = chat.length;
  await cutBoards(holder);
  await cut(holder, LINK_0, 'iifname link1');
  await takesOver(other, 'the machine that can isolate its peer takes over');
  // In a partition each side sends its own alerts. One alert from the losing side is expected, so do not count it as a
  // duplicate.
  const ofLoser = chat.findIndex((body, index) => index >= told && body.includes(`frozen on ${holder.name}`));
  if (ofLoser >= 0) chat.splice(ofLoser, 1);
  await comesBack(holder, other);
}

/** The passive machine loses power together with its BMC, so it cannot be fenced. */
async function deadStandbyFreezes(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const told = chat.length;
  await cutBoards(holder);
  await other.powerOff();
  await eventually('the first line of the status says that the disk is frozen', async () =>
    /^.*data is frozen/.test((await holder.run('nyxctl status')).stdout.trim()),
  );
  await eventually('and so does the chat', async () => chat.slice(told).some((body) => body.includes('is frozen')));
  await eventually(
    'a person says that the machine is off',
    async () => (await holder.run(`nyxctl recover --confirm=${other.name}`)).status === 0,
  );
  await write(holder, 'after the word of a person');
  await mend(holder);
  await comesBack(other, holder);
}

/**
 * Blocks replication while DRBD's fence-peer handler is missing. DRBD calls the handler only once, so the manager has
 * to resume I/O.
 */
async function failedHandlerIsMadeUpFor(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const handler = '/run/nyx/programs/drbd-fence-peer';
  await holder.must(`mv ${handler} /run/handler`);
  await cut(holder, ...REPLICATION);
  await write(holder, 'though the handler had failed');
  const claim = (await statusOf(other))?.overrides.find(({ kind }) => kind === 'promotion');
  report('the disk goes on, under a claim', claim?.node === holder.name && !(await isFrozen(holder)));
  await holder.must(`mv /run/handler ${handler}`);
  await mend(holder);
  await eventually('the other disk catches up', () => isComplete(other));
}

/** Tests the documented rolling upgrade: a node in standby can be upgraded although its replica is stopped. */
async function standbyIsUpgraded(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await ask(holder, `standby ${other.name}`);
  await eventually('a disk on standby gets nothing any more', () => isDisk(holder, 'ro:Primary/Unknown'));
  const upgrade = 'apt-get install --yes --reinstall ./nyx_*.deb';
  const refused = await holder.run(upgrade);
  // apt runs maintainer scripts on a pseudo-terminal, so their error messages arrive on stdout.
  report('the machine with the only current copy is not upgraded', refused.stdout.includes('not fully replicated'));
  const { status, stderr } = await other.run(upgrade);
  report('the one in standby is', status === 0, status === 0 ? '' : stderr);
  await ask(other, `unstandby ${other.name}`);
  await catchesUp(other, holder);
}

/**
 * Causes a split brain by writing to the secondary by hand while replication is blocked, with DRBD's automatic recovery
 * disabled.
 */
async function splitBrainIsMended(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const parted = async () => (await statusOf(holder))?.warnings.find(({ code }) => code === 'NYX_CLUSTER_DATA_PARTED');
  await cut(holder, ...REPLICATION);
  await write(holder, 'while the copies were apart');
  await eventually('the other copy misses its peer', () => isDisk(other, 'ro:Secondary/Unknown'));
  await ask(holder, 'maintenance on data');
  for (const machine of [holder, other]) await machine.must('drbdadm net-options --after-sb-1pri=disconnect data');
  await other.must(`set -e
    drbdsetup disk-options 0 --fencing=dont-care
    drbdsetup primary 0 --force
    dd if=/dev/urandom of=/dev/drbd0 bs=64K seek=1024 count=4 oflag=direct
    drbdsetup secondary 0`);
  await ask(holder, 'maintenance off data');
  await mend(holder);
  await eventually('the status says that the copies have parted, and what each would lose', async () => {
    const { message = '' } = (await parted()) ?? {};
    return (
      message.includes(`${other.name} has changed 256 KiB alone`) &&
      new RegExp(`${holder.name} has changed [1-9]\\d* KiB alone`).test(message)
    );
  });
  await takesOver(holder, 'the service goes on');
  const [, givingUp = '', keeping = ''] =
    /: (drbdadm .+)\. On the other one: (.+)$/.exec((await parted())?.remedy ?? '') ?? [];
  await other.must(givingUp);
  // This command fails harmlessly if the node is already trying to connect.
  await holder.run(keeping);
  await eventually('the commands of the status bring the copies together', () => isComplete(other));
  for (const machine of [holder, other]) await machine.must('drbdadm adjust data');
  await agrees(holder, other);
  await takesOver(holder, 'the service stayed where it was');
}

/**
 * Runs the failover test from `docs/getting-started.md`. The guide's `nyxctl doctor` step is covered by the namespace
 * tests instead, because it reports these slow machines as overloaded.
 */
async function rehearsalHolds(_: VirtualMachine, other: VirtualMachine): Promise<void> {
  const { status, stdout, stderr } = await other.run(
    `${firstHourLines('on the host that does not run the service')} --yes`,
  );
  report('the rehearsal succeeds', status === 0, `\n${stdout}${stderr}`);
  await takesOver(other, 'the service has moved');
}

export interface Fault {
  /** Runs the scenario. `holder` is the machine that runs the service at the start. */
  strike(holder: VirtualMachine, other: VirtualMachine): Promise<void>;
  /** Whether an outage alert is expected; `null` if that depends on how long a move or an I/O freeze takes. */
  readonly outage: boolean | null;
  /** Set if the scenario deliberately promotes the second replica, so that both are primary for a moment. */
  readonly promotesBoth?: true;
}

/** The scenarios, by the name that selects them on the command line. */
export const FAULTS: Readonly<Record<string, Fault>> = {
  rehearsal: { strike: rehearsalHolds, outage: true },
  'failed-handler': { strike: failedHandlerIsMadeUpFor, outage: false },
  'idle-cut': { strike: idleCutIsForgotten, outage: false },
  'cut-off-writer': { strike: cutOffWriterLoses, outage: true },
  'dead-standby': { strike: deadStandbyFreezes, outage: true },
  'stale-side': { strike: staleSideWaits, outage: true },
  usb: { strike: usbAdapterIsMissed, outage: false },
  'killed-ring': { strike: killedRingIsFollowed, outage: false },
  'dead-ring': { strike: deadRingIsReset, outage: true },
  crash: { strike: crashIsSurvived, outage: true },
  'power-cut': { strike: powerCutIsSurvived, outage: true },
  disk: { strike: failedDiskIsLeft, outage: null },
  cut: { strike: cutIsDecided, outage: null },
  'half-copy': { strike: halfCopyIsNoRedundancy, outage: false },
  standby: { strike: standbyMoves, outage: null },
  upgrade: { strike: standbyIsUpgraded, outage: false },
  'split-brain': { strike: splitBrainIsMended, outage: false, promotesBoth: true },
  'older-data': { strike: olderDataWait, outage: true },
};

/**
 * Fault scenarios for two machines with a DRBD volume. After each, exactly one replica must be promoted, the service
 * must run on that node, and no acknowledged write may be lost. Each scenario starts and ends with two healthy
 * machines.
 */
import type { JournalEntry } from '@nyx/crm/contract';
import {
  activeFirst,
  checkRoles,
  checkServes,
  DISK,
  eventsSince,
  hasDrbdState,
  isSyncedSecondary,
  isWatchdogFed,
  servicePartsOn,
  statusOf,
  submitChange,
  write,
} from './disk-checks.ts';
import { guideLines } from './documented-setup.ts';
import { eventually, report } from './findings.ts';
import { chat } from './observers.ts';
import { powerOnViaBmc, rebootedAfterFencing } from './power-on.ts';
import type { VirtualMachine } from './virtual-machine.ts';

/**
 * Drops incoming packets that match any of the nftables `rules`, until `restoreNetwork` is called or the machine
 * reboots.
 */
const dropIncoming = (machine: VirtualMachine, ...rules: readonly string[]): Promise<string> =>
  machine.must(
    'nft -f -',
    `table ip cut {\n chain in {\n type filter hook input priority 200\n${rules.map((rule) => `${rule} drop\n`).join('')}}\n}\n`,
  );
const restoreNetwork = (machine: VirtualMachine): Promise<string> => machine.must('nft delete table ip cut');

/** Link 0 also carries the DRBD replication traffic. */
const LINK_0 = 'iifname link0';
const REPLICATION = ['tcp dport 7788', 'tcp sport 7788'];

const blockBmcs = (machine: VirtualMachine): Promise<string> =>
  machine.must(`nft add table ip cut
    nft 'add chain ip cut out { type filter hook output priority -200; }'
    nft 'add rule ip cut out ip daddr { 10.0.9.1, 10.0.9.2 } drop'`);

const isFrozen = async (machine: VirtualMachine): Promise<boolean> =>
  (await machine.run('drbdsetup events2 --now all')).stdout.includes('suspended:fencing');

async function standbyMoves(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await submitChange(holder, `standby ${holder.name}`);
  await checkServes(other, 'standby moves the promoted role and the service');
  await write(other, 'while the peer was in standby');
  await submitChange(other, `unstandby ${holder.name}`);
  await eventually('the replica resynchronizes after unstandby', () => isSyncedSecondary(holder));
  await checkRoles(other, holder);
}

async function powerCutIsSurvived(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const before = (await statusOf(other))?.lastEvent ?? 0;
  await write(holder, 'just before the power cut');
  await holder.powerOff();
  await checkServes(other, 'after a power cut the other machine is promoted and runs the service');
  const isFencing = ({ kind, node }: JournalEntry): boolean => kind === 'fencing-succeeded' && node === holder.name;
  const events = await eventsSince(other, before);
  report('the failed machine was fenced through its BMC', events.some(isFencing));
  // Put the powered-off node in standby so that it does not start DRBD when it boots. Its disk then stays as the power
  // cut left it.
  await submitChange(other, `standby ${holder.name}`);
  await write(other, 'while the peer was off');
  await powerOnViaBmc(holder, other);
  await replicaIsNotOverwritten(holder);
  await submitChange(other, `unstandby ${holder.name}`);
  await catchesUp(holder, other);
}

async function replicaIsNotOverwritten(machine: VirtualMachine): Promise<void> {
  await eventually('the machine rejoins in standby', async () => {
    const status = await statusOf(machine);
    return status?.settled === true && status.nodes.some(({ state }) => state === 'standby');
  });
  const { stderr } = await machine.run('drbdadm dump-md data');
  report('its DRBD metadata is unclean', stderr.includes('unclean'), stderr.split('\n')[0]);
  let done = '';
  await eventually('replicate --overwrite brings the disk up', async () => {
    const { status, stdout } = await machine.run(`nyxctl replicate ${DISK} /srv/nyx --overwrite --yes`);
    done += stdout;
    return status === 0;
  });
  report(
    'replicate --overwrite does not erase the existing replica',
    done.includes('drbdadm adjust') && !/wipefs|create-md|mkfs/.test(done),
  );
}

/** Tests that an inconsistent replica cannot take over. Starts a full resynchronization of the secondary and pauses it, so that its replica stays inconsistent. */
async function inconsistentReplicaCannotTakeOver(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const gaps = async (): Promise<string | undefined> =>
    (await statusOf(other))?.takeoverGaps?.map(({ why }) => why).join();
  const lastRedundancyEvent = async (): Promise<string | undefined> =>
    (await eventsSince(other, 0)).findLast(({ kind }) => kind.startsWith('redundancy-'))?.kind;
  await other.must('drbdsetup pause-sync 0 && drbdsetup invalidate 0');
  await eventually(
    'the status shows that the inconsistent replica cannot take over',
    async () => (await gaps()) === `the replica of data on ${other.name} is not fully synchronized`,
  );
  for (const [command, words] of [
    [`standby ${holder.name}`, 'would have no node to run on'],
    ['failover test --yes', 'no other node can take over'],
  ] as const) {
    await eventually(`${command} is refused`, async () =>
      (await other.run(`nyxctl ${command}`)).stderr.replace(/\s+/g, ' ').includes(words),
    );
  }
  await eventually(
    'a redundancy-lost event is logged',
    async () => (await lastRedundancyEvent()) === 'redundancy-lost',
  );
  await other.must('drbdsetup resume-sync 0');
  await eventually(
    'a redundancy-back event is logged',
    async () => (await lastRedundancyEvent()) === 'redundancy-back',
  );
  report('the replica is up to date when redundancy is reported as restored', await isSyncedSecondary(other));
  await checkServes(holder, 'the service did not move');
}

/**
 * Blocks only the replication traffic while nothing is written, so that DRBD reconnects without a resynchronization.
 */
async function idleDisconnectHeals(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const isClaimed = async (): Promise<boolean | undefined> =>
    (await statusOf(other))?.overrides.some(({ kind }) => kind === 'promotion');
  await dropIncoming(holder, ...REPLICATION);
  await eventually(
    'the cluster records that only one node has up-to-date data',
    async () => (await isClaimed()) === true,
  );
  await restoreNetwork(holder);
  await eventually('both replicas are up to date after reconnecting', () => isSyncedSecondary(other));
  await eventually('the other node may be promoted again', async () => (await isClaimed()) === false);
}

/** True if the status on `machine` shows `peer` as online, with its links in the comma-separated `states`. */
async function hasLinks(machine: VirtualMachine, peer: VirtualMachine, states: string): Promise<boolean> {
  const node = (await statusOf(machine))?.nodes.find(({ name }) => name === peer.name);
  return node?.state === 'online' && node.links.map(({ state }) => state).join() === states;
}

/** Unplugs the USB network adapter that carries link 1, and plugs it in again. */
async function usbUnplugIsSurvived(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const before = (await statusOf(holder))?.lastEvent ?? 0;
  await holder.unplugUsb();
  await eventually(
    'both nodes report link 1 as down while the USB adapter is unplugged',
    async () => (await hasLinks(holder, other, 'up,down')) && (await hasLinks(other, holder, 'up,down')),
  );
  await write(holder, 'while the USB adapter was unplugged');
  await checkServes(holder, 'the service does not move');
  report('replication continues', await isSyncedSecondary(other));
  await holder.plugUsbIn();
  await eventually(
    'link 1 comes back up when the adapter is plugged in',
    async () => (await hasLinks(holder, other, 'up,up')) && (await hasLinks(other, holder, 'up,up')),
  );
  await checkRoles(holder, other);
  const kinds = (await eventsSince(holder, before)).map(({ kind }) => kind);
  const unwanted = kinds.filter((kind) => ['node-lost', 'fencing-started', 'failover', 'failure'].includes(kind));
  report(
    'no node was fenced and no resource moved',
    kinds.includes('link-down') && unwanted.length === 0,
    unwanted.join(),
  );
}

/** Kills nyxd and lets systemd restart it. The new process must take over the watchdog before it expires. */
async function killedRingIsRestarted(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const processes =
    'systemctl show --value --property=MainPID nyxd.service; pidof nginx; cat /proc/sys/kernel/random/boot_id';
  await write(holder, 'just before nyxd was killed');
  const [ring, ...untouched] = (await holder.must(processes)).split('\n');
  await holder.must('systemctl kill --kill-who=main --signal=KILL nyxd.service');
  const watchdog = await holder.must('cat /sys/class/watchdog/watchdog0/state');
  report('the watchdog stays armed after nyxd is killed', watchdog === 'active', watchdog);
  await eventually('the restarted nyxd feeds the watchdog', () => isWatchdogFed(holder));
  await checkRoles(holder, other);
  await eventually('the cluster settles', async () => (await statusOf(other))?.settled === true);
  await checkServes(holder, 'the service does not move');
  const [nextRing, ...stillThere] = (await holder.must(processes)).split('\n');
  report(
    'nginx was not restarted and the machine was not reset',
    ring !== nextRing && untouched.join() === stillThere.join(),
  );
}

/** Kills nyxd permanently while the peer cannot reach the BMCs. Only the watchdog can then fence the machine. */
async function deadRingIsReset(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const bootOf = async (): Promise<string> => (await holder.run('cat /proc/sys/kernel/random/boot_id')).stdout;
  const boot = await bootOf();
  await blockBmcs(other);
  // This systemd drop-in is in /run, so it disables the restart of nyxd only until the next boot.
  await holder.write('/run/systemd/system/nyxd.service.d/once.conf', '[Service]\nRestart=no\n');
  await holder.must('systemctl daemon-reload; systemctl kill --kill-who=main --signal=KILL nyxd.service');
  await write(holder, 'while nyxd was dead');
  await eventually('the peer reports the node as lost', async () => {
    const state = (await statusOf(other))?.nodes.find(({ name }) => name === holder.name)?.state;
    return state === 'lost' || state === 'fencing';
  });
  let taken = '';
  await eventually('the watchdog resets the machine on which nyxd died', async () => {
    const traces = await servicePartsOn(other);
    const now = await bootOf();
    if (now === boot) taken += traces;
    return now !== '' && now !== boot;
  });
  report('the peer started no resource before the reset', taken === '', taken);
  const [next, last] = await activeFirst([other, holder]);
  await checkServes(next, 'the service recovers although no BMC was reachable');
  await restoreNetwork(other);
  await eventually('the other replica resynchronizes', () => isSyncedSecondary(last));
  await checkRoles(next, last);
}

/** Makes all I/O on the backing device fail (`error`), or restores the device. */
async function setDisk(machine: VirtualMachine, table: 'error' | 'linear /dev/vdc 0'): Promise<void> {
  await machine.must(`dmsetup suspend --noflush data-disk
    echo "0 $(blockdev --getsz /dev/vdc) ${table}" | dmsetup load data-disk
    dmsetup resume data-disk`);
}

async function failedDiskMovesService(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await write(holder, 'just before the disk failed');
  await setDisk(holder, 'error');
  // DRBD detects the failure on the next write, and completes that write on the peer's disk.
  await write(holder, 'while one disk was failing');
  await checkServes(other, 'the node with the working disk is promoted and runs the service');
  await eventually(
    'the status shows which disk has failed',
    async () =>
      (await statusOf(other))?.warnings.some(
        ({ code, message }) => code === 'NYX_CLUSTER_DATA_DISK_LOST' && message.startsWith(holder.name),
      ) === true,
  );
  await eventually(
    'the status shows that only the other node has up-to-date data',
    async () => (await statusOf(other))?.overrides.some(({ node }) => node === other.name) === true,
  );
  await setDisk(holder, 'linear /dev/vdc 0');
  await holder.must('drbdadm attach data');
  await eventually('the repaired disk resynchronizes', () => isSyncedSecondary(holder));
}

async function crashIsSurvived(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await write(holder, 'just before the kernel crashed');
  void holder.run('echo 1 >/proc/sys/kernel/sysrq; echo c >/proc/sysrq-trigger');
  await checkServes(other, 'the other machine runs the service after a kernel panic');
  await comesBack(holder, other);
}

/** Blocks both links, so that the nodes race to fence each other. */
async function partitionFencesPassiveNode(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const before = (await statusOf(holder))?.lastEvent ?? 0;
  await write(holder, 'just before the partition');
  await dropIncoming(holder, LINK_0, 'iifname link1');
  await eventually('in a partition, the node without the service is fenced', async () =>
    (await eventsSince(holder, before)).some(({ kind, node }) => kind === 'fencing-succeeded' && node === other.name),
  );
  await restoreNetwork(holder);
  await checkServes(holder, 'the service did not move');
  await comesBack(other, holder);
}

async function comesBack(machine: VirtualMachine, holder: VirtualMachine): Promise<void> {
  await write(holder, 'after the peer was fenced');
  await rebootedAfterFencing(machine, holder);
  await catchesUp(machine, holder);
}

async function catchesUp(machine: VirtualMachine, holder: VirtualMachine): Promise<void> {
  await eventually('the machine rejoins and its replica resynchronizes', () => isSyncedSecondary(machine));
  await checkRoles(holder, machine);
  await checkServes(holder, 'the service did not move');
}

/**
 * Powers on the node with the up-to-date data while the service is down. The test accepts the service on either node,
 * because DRBD may finish resynchronizing before the promotion. It checks the served data to confirm that no write was
 * lost.
 */
async function restoreUpToDateNode(latest: VirtualMachine, stale: VirtualMachine): Promise<void> {
  await powerOnViaBmc(latest, stale);
  const [promoted, unpromoted] = await activeFirst([latest, stale]);
  await checkServes(promoted, `the service runs on ${promoted.name} once the node with the up-to-date data is back`);
  await eventually('both replicas are up to date', () => isSyncedSecondary(unpromoted));
  await checkRoles(promoted, unpromoted);
}

/**
 * Powers off the only node with up-to-date data. The service must wait for that node instead of starting on the
 * outdated replica.
 */
async function outdatedReplicaWaits(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await submitChange(other, `standby ${other.name}`);
  await eventually('replication to the standby node stops', () => hasDrbdState(holder, 'ro:Primary/Unknown'));
  await write(holder, 'while the other replica was outdated');
  await holder.powerOff();
  await eventually(
    'the node with the up-to-date data is fenced',
    async () =>
      (await statusOf(other))?.nodes.some(({ name, state }) => name === holder.name && state === 'fenced') === true,
  );
  await submitChange(other, `unstandby ${other.name}`);
  await eventually('the outdated replica starts as secondary', () => hasDrbdState(other, 'ro:Secondary/Unknown'));
  await eventually('the cluster settles', async () => (await statusOf(other))?.settled === true);
  report('the outdated replica was not promoted', await hasDrbdState(other, 'ro:Secondary/Unknown'));
  await restoreUpToDateNode(holder, other);
}

/** Blocks link 0, which stops replication, and then powers off the active machine. */
async function staleSideWaits(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await dropIncoming(holder, LINK_0);
  await write(holder, 'while link 0 was down');
  await holder.powerOff();
  await eventually('the node with the up-to-date data is fenced and the cluster settles', async () => {
    const status = await statusOf(other);
    return status?.settled === true && status.nodes.some(({ state }) => state === 'fenced');
  });
  report('the outdated replica is not promoted', await hasDrbdState(other, 'ro:Secondary/Unknown'));
  const why = (await other.must('nyxctl why site')).replace(/\s+/g, ' ');
  report(
    'nyxctl why names the node with the up-to-date data',
    why.includes('up-to-date data') && why.includes(holder.name),
    why,
  );
  await restoreUpToDateNode(holder, other);
}

/**
 * Blocks both links, and the active machine's access to the BMCs. The active machine loses the fence race while a
 * client is still writing to it.
 */
async function partitionedWriterIsFenced(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const alertsBefore = chat.length;
  await blockBmcs(holder);
  await dropIncoming(holder, LINK_0, 'iifname link1');
  await checkServes(other, 'the machine that can fence its peer takes over');
  // During a partition each node sends its own alerts. One alert from the node that gets fenced is expected, so do not
  // count it as a duplicate.
  const ofLoser = chat.findIndex(
    (body, index) => index >= alertsBefore && body.includes(`is suspended on ${holder.name}`),
  );
  if (ofLoser >= 0) chat.splice(ofLoser, 1);
  await comesBack(holder, other);
}

/** The passive machine loses power together with its BMC, so it cannot be fenced. */
async function deadStandbyFreezes(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const alertsBefore = chat.length;
  await blockBmcs(holder);
  await other.powerOff();
  await eventually('the first line of the status says that I/O is frozen', async () =>
    /^.*I\/O on data is frozen/.test((await holder.run('nyxctl status')).stdout.trim()),
  );
  await eventually('an alert says that I/O is suspended', async () =>
    chat.slice(alertsBefore).some((body) => body.includes(`is suspended on ${holder.name}`)),
  );
  await eventually(
    'the operator confirms that the machine is off',
    async () => (await holder.run(`nyxctl recover --confirm=${other.name}`)).status === 0,
  );
  await write(holder, 'after the operator confirmed');
  await restoreNetwork(holder);
  await powerOnViaBmc(other, holder);
  await catchesUp(other, holder);
}

/**
 * Blocks replication while DRBD's fence-peer handler is missing. DRBD calls the handler only once, so the manager has
 * to resume I/O.
 */
async function failedHandlerIsSurvived(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const handler = '/run/nyx/programs/drbd-fence-peer';
  await holder.must(`mv ${handler} /run/handler`);
  await dropIncoming(holder, ...REPLICATION);
  await write(holder, 'after the handler failed');
  const claim = (await statusOf(other))?.overrides.find(({ kind }) => kind === 'promotion');
  report('I/O resumes, and only this node may be promoted', claim?.node === holder.name && !(await isFrozen(holder)));
  await holder.must(`mv /run/handler ${handler}`);
  await restoreNetwork(holder);
  await eventually('the other replica resynchronizes', () => isSyncedSecondary(other));
}

/** Tests the documented rolling upgrade: a node in standby can be upgraded although its replica is stopped. */
async function standbyIsUpgraded(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await submitChange(holder, `standby ${other.name}`);
  await eventually('replication to the standby node stops', () => hasDrbdState(holder, 'ro:Primary/Unknown'));
  const upgrade = 'apt-get install --yes --reinstall ./nyx_*.deb';
  const refused = await holder.run(upgrade);
  // apt runs maintainer scripts on a pseudo-terminal, so their error messages arrive on stdout.
  report('the upgrade is refused on the only up-to-date node', refused.stdout.includes('not fully replicated'));
  const { status, stderr } = await other.run(upgrade);
  report('the upgrade succeeds on the standby node', status === 0, status === 0 ? '' : stderr);
  await submitChange(other, `unstandby ${other.name}`);
  await catchesUp(other, holder);
}

/**
 * Tests split brain recovery. Causes one by writing to the secondary by hand while replication is blocked, with DRBD's automatic recovery
 * disabled.
 */
async function splitBrainIsResolved(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const splitBrainWarning = async () =>
    (await statusOf(holder))?.warnings.find(({ code }) => code === 'NYX_CLUSTER_DATA_PARTED');
  await dropIncoming(holder, ...REPLICATION);
  await write(holder, 'while replication was blocked');
  await eventually('the secondary is disconnected from its peer', () => hasDrbdState(other, 'ro:Secondary/Unknown'));
  await submitChange(holder, 'maintenance on data');
  for (const machine of [holder, other]) await machine.must('drbdadm net-options --after-sb-1pri=disconnect data');
  await other.must(`set -e
    drbdsetup disk-options 0 --fencing=dont-care
    drbdsetup primary 0 --force
    dd if=/dev/urandom of=/dev/drbd0 bs=64K seek=1024 count=4 oflag=direct
    drbdsetup secondary 0`);
  await submitChange(holder, 'maintenance off data');
  await restoreNetwork(holder);
  await eventually('the status reports the split brain and the changes on each node', async () => {
    const { message = '' } = (await splitBrainWarning()) ?? {};
    return (
      message.includes(`${other.name} has 256 KiB of unreplicated changes`) &&
      new RegExp(`${holder.name} has [1-9]\\d* KiB of unreplicated changes`).test(message)
    );
  });
  await checkServes(holder, 'the service keeps running');
  const [, discardCommand = '', reconnectCommand = ''] =
    /run: (drbdadm .+)\. On the other node, run: (.+)$/.exec((await splitBrainWarning())?.remedy ?? '') ?? [];
  await other.must(discardCommand);
  // The DRBD reconnect command fails harmlessly if the node is already trying to connect.
  await holder.run(reconnectCommand);
  await eventually('the commands shown in the status resolve the split brain', () => isSyncedSecondary(other));
  for (const machine of [holder, other]) await machine.must('drbdadm adjust data');
  await checkRoles(holder, other);
  await checkServes(holder, 'the service did not move');
}

/**
 * Runs the failover test from `docs/getting-started.md`. The guide's `nyxctl doctor` step is covered by the namespace
 * tests instead, because it reports these slow machines as overloaded.
 */
async function failoverTestSucceeds(_: VirtualMachine, other: VirtualMachine): Promise<void> {
  const { status, stdout, stderr } = await other.run(
    `${guideLines('on the host that does not run the service')} --yes`,
  );
  report('the failover test succeeds', status === 0, `\n${stdout}${stderr}`);
  await checkServes(other, 'the service has moved');
}

export interface Fault {
  /** Runs the scenario. `holder` is the machine that runs the service at the start. */
  inject(holder: VirtualMachine, other: VirtualMachine): Promise<void>;
  /** Whether an outage alert is expected; `null` if that depends on how long a move or an I/O freeze takes. */
  readonly outage: boolean | null;
  /** Set if the scenario deliberately promotes the second replica, so that both are primary for a moment. */
  readonly promotesBoth?: true;
}

/** The scenarios, by the name that selects them on the command line. */
export const FAULTS: Readonly<Record<string, Fault>> = {
  'failover-test': { inject: failoverTestSucceeds, outage: true },
  'failed-handler': { inject: failedHandlerIsSurvived, outage: false },
  'idle-cut': { inject: idleDisconnectHeals, outage: false },
  'cut-off-writer': { inject: partitionedWriterIsFenced, outage: true },
  'dead-standby': { inject: deadStandbyFreezes, outage: true },
  'stale-side': { inject: staleSideWaits, outage: true },
  usb: { inject: usbUnplugIsSurvived, outage: false },
  'killed-ring': { inject: killedRingIsRestarted, outage: false },
  'dead-ring': { inject: deadRingIsReset, outage: true },
  crash: { inject: crashIsSurvived, outage: true },
  'power-cut': { inject: powerCutIsSurvived, outage: true },
  disk: { inject: failedDiskMovesService, outage: null },
  cut: { inject: partitionFencesPassiveNode, outage: null },
  'half-copy': { inject: inconsistentReplicaCannotTakeOver, outage: false },
  standby: { inject: standbyMoves, outage: null },
  upgrade: { inject: standbyIsUpgraded, outage: false },
  'split-brain': { inject: splitBrainIsResolved, outage: false, promotesBoth: true },
  'older-data': { inject: outdatedReplicaWaits, outage: true },
};

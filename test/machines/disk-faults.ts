/**
 * The DRBD faults that run only on request. After each, exactly one replica must be promoted, the service
 * must run on that node, and no acknowledged write may be lost. Each scenario starts and ends with two healthy
 * machines.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  activeFirst,
  checkRoles,
  checkServes,
  eventsSince,
  hasDrbdState,
  isSyncedSecondary,
  isWatchdogFed,
  servicePartsOn,
  statusOf,
  submitChange,
  write,
} from './disk-checks.ts';
import { guideLines, withDiskStopTimeout } from './documented-setup.ts';
import { catchesUp, comesBack, disconnectsFencedPeer, type Fault } from './failover-triggers.ts';
import { DEADLINE_MS, eventually, report } from './findings.ts';
import { REPOSITORY } from './image.ts';
import { until } from './machine.ts';
import { chat } from './observers.ts';
import { powerOnByHand } from './power-on.ts';
import { ROUTINE_WORK } from './routine-work.ts';
import { failOver } from './time-account.ts';
import type { Guest } from './user-mode/guest.ts';
import { runReplicate } from './user-mode/reference-stack.ts';

/** Adds or deletes rules that drop DRBD's outgoing packets. Heartbeats on the same link pass. */
const replicationBlock = (guest: Guest, verb: 'add' | 'delete'): Promise<string> =>
  guest.must(`for port in sport dport; do ip rule ${verb} ipproto tcp $port 7788 unreachable; done`);

const isFrozen = async (machine: Guest): Promise<boolean> =>
  (await machine.run('drbdsetup events2 --now all')).stdout.includes('suspended:fencing');

async function uncleanReplicaIsKept(holder: Guest, other: Guest): Promise<void> {
  await failOver(other, () => holder.powerOff());
  // Put the powered-off node in standby so that it does not start DRBD when it boots. Its disk then stays as the power
  // cut left it.
  await submitChange(other, `nodes/${holder.name}/standby`);
  await write(other, 'while the peer was off');
  await powerOnByHand(holder);
  await replicaIsNotOverwritten(holder);
  await submitChange(other, `nodes/${holder.name}/unstandby`);
  await catchesUp(holder, other);
}

async function replicaIsNotOverwritten(machine: Guest): Promise<void> {
  await eventually('the machine rejoins in standby', async () => {
    const status = await statusOf(machine);
    return status?.settled === true && status.nodes.some(({ state }) => state === 'standby');
  });
  const { stderr } = await machine.run('drbdadm dump-md data');
  report('its DRBD metadata is unclean', stderr.includes('unclean'), stderr.split('\n')[0]);
  report('replicate --overwrite leaves the replica alone', (await runReplicate(machine, '--overwrite')) === false);
}

/** Tests that an inconsistent replica cannot take over. Starts a full resynchronization of the secondary and pauses it, so that its replica stays inconsistent. */
async function inconsistentReplicaCannotTakeOver(holder: Guest, other: Guest): Promise<void> {
  const gaps = async (): Promise<string | undefined> =>
    (await statusOf(other))?.takeoverGaps?.map(({ why }) => why).join();
  const lastRedundancyEvent = async (): Promise<string | undefined> =>
    (await eventsSince(other, 0)).findLast(({ kind }) => kind.startsWith('problem'))?.kind;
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
  await eventually('the lost redundancy is logged', async () => (await lastRedundancyEvent()) === 'problem');
  await other.must('drbdsetup resume-sync 0');
  await eventually('its return is logged', async () => (await lastRedundancyEvent()) === 'problem-resolved');
  report('the replica is up to date when redundancy is reported as restored', await isSyncedSecondary(other));
  await checkServes(holder, 'the service did not move');
}

/**
 * Blocks only the replication traffic while nothing is written, so that DRBD reconnects without a resynchronization.
 */
async function idleDisconnectHeals(holder: Guest, other: Guest): Promise<void> {
  const isClaimed = async (): Promise<boolean | undefined> =>
    (await statusOf(other))?.overrides.some(({ kind }) => kind === 'promotion');
  await replicationBlock(holder, 'add');
  await eventually(
    'the cluster records that only one node has up-to-date data',
    async () => (await isClaimed()) === true,
  );
  await replicationBlock(holder, 'delete');
  await eventually('both replicas are up to date after reconnecting', () => isSyncedSecondary(other));
  await eventually('the other node may be promoted again', async () => (await isClaimed()) === false);
}

/** Kills nyxd and lets systemd restart it. The new process must take over the watchdog before it expires. */
async function killedRingIsRestarted(holder: Guest, other: Guest): Promise<void> {
  const processes =
    'systemctl show --value --property=MainPID nyxd.service; pidof nginx; cat /proc/sys/kernel/random/boot_id';
  await write(holder, 'just before nyxd was killed');
  const [ring, ...untouched] = (await holder.must(processes)).split('\n');
  await holder.must('systemctl kill --kill-who=main --signal=KILL nyxd.service');
  await eventually('the restarted nyxd feeds the watchdog', () => isWatchdogFed(holder));
  report('the watchdog stayed armed', (await holder.must('dmesg')).includes('watchdog did not stop'));
  await checkRoles(holder, other);
  await eventually('the cluster settles', async () => (await statusOf(other))?.settled === true);
  await checkServes(holder, 'the service does not move');
  const [nextRing, ...stillThere] = (await holder.must(processes)).split('\n');
  report(
    'nginx was not restarted and the machine was not reset',
    ring !== nextRing && untouched.join() === stillThere.join(),
  );
  // A negative score needs a privilege that containers lack, so only a machine with its own kernel can show this.
  const pids = `${nextRing} $(pgrep --parent ${nextRing} --full 'nyx-[m]anager') $(pgrep --oldest --exact nginx)`;
  const scores = await holder.must(`for pid in ${pids}; do cat /proc/$pid/oom_score_adj; done | xargs`);
  report('the OOM killer chooses nyxd and the manager last, but not nginx', scores === '-900 -900 0', scores);
}

/** Kills nyxd permanently while the peer cannot reach the BMCs. Only the watchdog can then fence the machine. */
async function deadRingIsReset(holder: Guest, other: Guest): Promise<void> {
  const resets = holder.watchdogResets;
  other.disconnect('bmc');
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
    if (holder.isRunning) taken += traces;
    return !holder.isRunning && holder.watchdogResets > resets;
  });
  report('the peer started no resource before the reset', taken === '', taken);
  await holder.plugIn();
  const [next, last] = await activeFirst([other, holder]);
  await checkServes(next, 'the service recovers although no BMC was reachable');
  other.reconnect();
  await eventually('the other replica resynchronizes', () => isSyncedSecondary(last));
  await checkRoles(next, last);
}

async function hangIsSurvived(holder: Guest, other: Guest): Promise<void> {
  await write(holder, 'just before the kernel hung');
  await failOver(other, () => holder.freeze());
  await checkServes(other, 'the other machine runs the service while the kernel hangs');
  await comesBack(holder, other);
}

/** Blocks both links, so that the nodes race to fence each other. */
async function partitionFencesPassiveNode(holder: Guest, other: Guest): Promise<void> {
  const before = (await statusOf(holder))?.lastEvent ?? 0;
  await write(holder, 'just before the partition');
  await disconnectsFencedPeer(holder, async () => {
    holder.disconnect('link0', 'link1');
    await write(holder, 'during the partition');
  });
  const events = await eventsSince(holder, before);
  report(
    'the node without the service was fenced before the write completed',
    events.some(({ kind, node }) => kind === 'fencing-succeeded' && node === other.name),
  );
  const claim = (await statusOf(holder))?.overrides.find(({ kind }) => kind === 'promotion');
  report('only this node may be promoted', claim?.node === holder.name);
  holder.reconnect();
  await checkServes(holder, 'the service did not move');
  await comesBack(other, holder);
}

/**
 * Powers on the node with the up-to-date data while the service is down. The test accepts the service on either node,
 * because DRBD may finish resynchronizing before the promotion. It checks the served data to confirm that no write was
 * lost.
 */
async function restoreUpToDateNode(latest: Guest, stale: Guest): Promise<void> {
  await powerOnByHand(latest);
  const [promoted, unpromoted] = await activeFirst([latest, stale]);
  await checkServes(promoted, `the service runs on ${promoted.name} once the node with the up-to-date data is back`);
  await eventually('both replicas are up to date', () => isSyncedSecondary(unpromoted));
  await checkRoles(promoted, unpromoted);
}

/**
 * Powers off the only node with up-to-date data. The service must wait for that node instead of starting on the
 * outdated replica.
 */
async function outdatedReplicaWaits(holder: Guest, other: Guest): Promise<void> {
  await submitChange(other, `nodes/${other.name}/standby`);
  await eventually('replication to the standby node stops', () => hasDrbdState(holder, 'ro:Primary/Unknown'));
  await write(holder, 'while the other replica was outdated');
  await holder.powerOff();
  await eventually(
    'the node with the up-to-date data is fenced',
    async () =>
      (await statusOf(other))?.nodes.some(({ name, state }) => name === holder.name && state === 'fenced') === true,
  );
  await submitChange(other, `nodes/${other.name}/unstandby`);
  await eventually('the outdated replica starts as secondary', () => hasDrbdState(other, 'ro:Secondary/Unknown'));
  await eventually('the cluster settles', async () => (await statusOf(other))?.settled === true);
  report('the outdated replica was not promoted', await hasDrbdState(other, 'ro:Secondary/Unknown'));
  await restoreUpToDateNode(holder, other);
}

/** Blocks link 0, which stops replication, and then powers off the active machine. */
async function staleSideWaits(holder: Guest, other: Guest): Promise<void> {
  holder.disconnect('link0');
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

/** Wraps `drbdadm`, and kills the manager right after the disconnection. */
const KILLING_DRBDADM = `#!/bin/sh
[ "$1" = disconnect ] || exec /sbin/drbdadm.real "$@"
mv /sbin/drbdadm.real /sbin/drbdadm && drbdadm "$@" && pkill -KILL -f 'nyx-[m]anager' && : >/run/manager-killed
`;

/** The manager of the primary dies while it resets the connection to its fenced peer. */
async function interruptedResetCompletes(holder: Guest, other: Guest): Promise<void> {
  await holder.must('mv /sbin/drbdadm /sbin/drbdadm.real && install /dev/stdin /sbin/drbdadm', KILLING_DRBDADM);
  await disconnectsFencedPeer(holder, async () => {
    await other.powerOff();
    await write(holder, 'while the manager was killed');
  });
  report('the manager was killed', (await holder.run('rm /run/manager-killed && sync')).status === 0);
  await powerOnByHand(other);
  await catchesUp(other, holder);
}

/** The passive machine loses power together with its BMC, so it cannot be fenced. */
async function deadStandbyFreezes(holder: Guest, other: Guest): Promise<void> {
  const alertsBefore = chat.length;
  await other.unplug();
  await eventually('the status says that the service is down because I/O is suspended', async () =>
    /^[^\n]*\(down\).*is\s+suspended/s.test((await holder.run('nyxctl status --short')).stdout.trim()),
  );
  await eventually('an alert says that I/O is suspended', async () =>
    chat.slice(alertsBefore).some((body) => body.includes(`is suspended on ${holder.name}`)),
  );
  await eventually(
    'the operator confirms that the machine is off',
    async () => (await holder.run(`nyxctl recover --confirm=${other.name}`)).status === 0,
  );
  await write(holder, 'after the operator confirmed');
  await powerOnByHand(other);
  await catchesUp(other, holder);
}

/**
 * Blocks replication while DRBD's fence-peer handler is missing. DRBD calls the handler only once, so the manager has
 * to resume I/O.
 */
async function failedHandlerIsSurvived(holder: Guest, other: Guest): Promise<void> {
  const handler = '/run/nyx/programs/drbd-fence-peer';
  await holder.must(`mv ${handler} /run/handler`);
  await replicationBlock(holder, 'add');
  await write(holder, 'after the handler failed');
  const claim = (await statusOf(other))?.overrides.find(({ kind }) => kind === 'promotion');
  report('I/O resumes, and only this node may be promoted', claim?.node === holder.name && !(await isFrozen(holder)));
  await holder.must(`mv /run/handler ${handler}`);
  await replicationBlock(holder, 'delete');
  await eventually('the other replica resynchronizes', () => isSyncedSecondary(other));
}

/** Tests the documented rolling upgrade: a node in standby can be upgraded although its replica is stopped. */
async function standbyIsUpgraded(holder: Guest, other: Guest): Promise<void> {
  await submitChange(holder, `nodes/${other.name}/standby`);
  await eventually('replication to the standby node stops', () => hasDrbdState(holder, 'ro:Primary/Unknown'));
  const preinst = readFileSync(join(REPOSITORY, 'deploy/debian/nyx-cluster.preinst'), 'utf8');
  for (const guest of [holder, other]) await guest.write('/run/preinst', preinst);
  const upgrade = 'sh /run/preinst upgrade 0.2.0 0.2.0';
  const refused = await holder.run(upgrade);
  report('the upgrade is refused on the only up-to-date node', refused.stderr.includes('not fully replicated'));
  const { status, stderr } = await other.run(upgrade);
  report('the upgrade is allowed on the standby node', status === 0, status === 0 ? '' : stderr);
  await submitChange(other, `nodes/${other.name}/unstandby`);
  await catchesUp(other, holder);
}

/**
 * Tests split brain recovery. Causes one by writing to the secondary by hand while replication is blocked, with DRBD's automatic recovery
 * disabled.
 */
async function splitBrainIsResolved(holder: Guest, other: Guest): Promise<void> {
  const splitBrainWarning = async () =>
    (await statusOf(holder))?.verdict.problems.find(({ code }) => code === 'NYX_CLUSTER_DATA_PARTED');
  await replicationBlock(holder, 'add');
  await write(holder, 'while replication was blocked');
  await eventually('the secondary is disconnected from its peer', () => hasDrbdState(other, 'ro:Secondary/Unknown'));
  await submitChange(holder, 'maintenance', { on: true, resources: ['data'] });
  for (const machine of [holder, other]) await machine.must('drbdadm net-options --after-sb-1pri=disconnect data');
  await other.must(`set -e
    drbdsetup disk-options 0 --fencing=dont-care
    drbdsetup primary 0 --force
    dd if=/dev/urandom of=/dev/drbd0 bs=64K seek=200 count=4 oflag=direct
    drbdsetup secondary 0`);
  await submitChange(holder, 'maintenance', { on: false, resources: ['data'] });
  await replicationBlock(holder, 'delete');
  await eventually('the status reports the split brain and the changes on each node', async () => {
    const { summary: message = '' } = (await splitBrainWarning()) ?? {};
    return (
      message.includes(`${other.name} has 256 KiB of unreplicated changes`) &&
      new RegExp(`${holder.name} has [1-9]\\d* KiB of unreplicated changes`).test(message)
    );
  });
  await checkServes(holder, 'the service keeps running');
  const steps = (await splitBrainWarning())?.nextStep?.steps ?? [];
  const [discardCommand = '', reconnectCommand = ''] = steps.flatMap(({ commands }) =>
    commands.map(({ line }) => line),
  );
  await other.must(discardCommand);
  // Each command runs twice. The reconnection fails harmlessly if the node is already trying to connect.
  await other.run(discardCommand);
  await holder.run(reconnectCommand);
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
async function failoverTestSucceeds(holder: Guest, other: Guest): Promise<void> {
  const { status, stdout, stderr } = await other.run(
    `${guideLines('on the host that does not run the service')} --yes`,
  );
  report('the failover test succeeds', status === 0, `\n${stdout}${stderr}`);
  await checkServes(other, 'the service has moved');
  // The reboot ended the tunnel to the API of the fenced machine.
  await holder.booted();
}

/** Sets the timeout of DRBD's demote and stop. Without `timeout`, restores the usual one. */
async function setDiskStopTimeout(guest: Guest, timeout?: string): Promise<void> {
  const current = await until('the configuration', DEADLINE_MS, () => guest.api<{ document: string }>('configuration'));
  await submitChange(guest, 'configuration', { document: withDiskStopTimeout(current.document, timeout) }, 'PUT');
}

/**
 * Puts the active node in standby while a process outside the cluster holds the DRBD device open. DRBD refuses to become
 * secondary, and its agent retries until the timeout, so only fencing can free the promoted role.
 */
async function openDeviceGetsNodeFenced(holder: Guest, other: Guest): Promise<void> {
  await setDiskStopTimeout(other, '20s');
  await holder.must(`systemd-run --service-type=exec --property=StandardInput=file:/dev/drbd0 sleep infinity`);
  await write(holder, 'while the device was held open');
  const events = await failOver(other, () => submitChange(other, `nodes/${holder.name}/standby`));
  const steps = events.flatMap(({ kind, node, resource, data }) => {
    if (kind === 'fencing-succeeded') return [`fence ${node}`];
    if (kind === 'operation-failed') return [`failed ${data.operation} of ${resource}`];
    return kind === 'operation-started' && data.operation === 'promote' ? [`promote on ${node}`] : [];
  });
  const expected = ['failed demote of data', 'failed stop of data', `fence ${holder.name}`, `promote on ${other.name}`];
  report('the first failed stop fences the node', steps.join() === expected.join(), steps.join(', '));
  await checkServes(other, 'the other machine takes over');
  await setDiskStopTimeout(other);
  await submitChange(other, `nodes/${holder.name}/unstandby`);
  await comesBack(holder, other);
}

/** The scenarios, by the name that selects them on the command line. */
export const RARE_FAULTS: Readonly<Record<string, Fault>> = {
  'failover-test': { inject: failoverTestSucceeds, outage: true },
  'held-open': { inject: openDeviceGetsNodeFenced, outage: null },
  'failed-handler': { inject: failedHandlerIsSurvived, outage: false },
  'idle-cut': { inject: idleDisconnectHeals, outage: false },
  'dead-standby': { inject: deadStandbyFreezes, outage: true },
  'stale-side': { inject: staleSideWaits, outage: true },
  'killed-ring': { inject: killedRingIsRestarted, outage: false },
  'dead-ring': { inject: deadRingIsReset, outage: true },
  hang: { inject: hangIsSurvived, outage: true },
  'unclean-replica': { inject: uncleanReplicaIsKept, outage: true },
  cut: { inject: partitionFencesPassiveNode, outage: null },
  'interrupted-reset': { inject: interruptedResetCompletes, outage: null },
  'half-copy': { inject: inconsistentReplicaCannotTakeOver, outage: false },
  upgrade: { inject: standbyIsUpgraded, outage: false },
  'split-brain': { inject: splitBrainIsResolved, outage: false, promotesBoth: true },
  'older-data': { inject: outdatedReplicaWaits, outage: true },
  // These come last, because some of the others need the volume's original name.
  ...ROUTINE_WORK,
};

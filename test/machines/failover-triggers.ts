/** The four failover triggers of the reference stack, and a standby. Each starts and ends with two healthy guests. */
import {
  checkRoles,
  checkServes,
  hasDrbdState,
  isSyncedSecondary,
  statusOf,
  submitChange,
  write,
} from './disk-checks.ts';
import { eventually, report } from './findings.ts';
import { ignoredSenders } from './observers.ts';
import { powerOnByHand, rebootedAfterFencing } from './power-on.ts';
import { withSiteOnVolume } from './site-on-volume.ts';
import { failOver } from './time-account.ts';
import { dataDiskTable } from './user-mode/disks.ts';
import type { Guest } from './user-mode/guest.ts';

export interface Fault {
  /** Runs the scenario. `holder` is the machine that runs the service at the start. */
  inject(holder: Guest, other: Guest): Promise<void>;
  /** Whether an outage alert is expected; `null` if that depends on how long a move or an I/O freeze takes. */
  readonly outage: boolean | null;
  /** Set if the scenario deliberately promotes the second replica, so that both are primary for a moment. */
  readonly promotesBoth?: true;
}

export async function comesBack(machine: Guest, holder: Guest): Promise<void> {
  await write(holder, 'after the peer was fenced');
  await rebootedAfterFencing(machine, holder);
  await catchesUp(machine, holder);
}

export async function catchesUp(machine: Guest, holder: Guest): Promise<void> {
  await eventually('the machine rejoins and its replica resynchronizes', () => isSyncedSecondary(machine));
  await checkRoles(holder, machine);
  await checkServes(holder, 'the service did not move');
}

/**
 * Checks that Nyx ends DRBD's connection during `fault`, and leaves DRBD waiting for the peer. A guest fences slowly, so
 * DRBD gets its longest timeouts. They last until the connection is configured again.
 */
export async function disconnectsFencedPeer(survivor: Guest, fault: () => Promise<void>): Promise<void> {
  await survivor.must('drbdadm net-options --ping-int=120 --ping-timeout=300 --ko-count=0 data && dmesg --clear');
  await fault();
  const [, next] = /conn\( Connected -> (\w+)/.exec(await survivor.must('dmesg')) ?? [];
  report('Nyx disconnected the fenced peer before DRBD timed out', next === 'Disconnecting', next);
  await eventually('DRBD waits for the peer to return', () => hasDrbdState(survivor, 'cs:WFConnection'));
}

async function powerCutIsSurvived(holder: Guest, other: Guest): Promise<void> {
  await disconnectsFencedPeer(other, async () => {
    const events = await failOver(other, () => holder.powerOff());
    const first = events.find(({ kind, data }) => kind === 'fencing-succeeded' || data.operation === 'promote');
    report('the BMC verified the fencing before the promotion', first?.data.agent === 'fence_ipmilan');
  });
  await checkServes(other, 'after a power cut the other machine runs the service');
  await write(other, 'while the peer was off');
  await powerOnByHand(holder);
  await catchesUp(holder, other);
}

/**
 * Blocks both links, and the active machine's access to the BMCs. The active machine loses the fence race while a
 * client is still writing to it.
 */
async function partitionedWriterIsFenced(holder: Guest, other: Guest): Promise<void> {
  // During a partition each node sends its own alerts, so those of the loser are not duplicates.
  ignoredSenders.add(holder.addressOn('service'));
  await failOver(other, () => holder.disconnect('bmc', 'link0', 'link1'));
  ignoredSenders.clear();
  holder.reconnect();
  await checkServes(other, 'the machine that can fence its peer takes over');
  await comesBack(holder, other);
}

/** Kills nginx and breaks its configuration, so that it cannot be restarted on the same node. */
async function brokenResourceMoves(holder: Guest, other: Guest): Promise<void> {
  const broken = '/etc/nginx/conf.d/broken.conf';
  await failOver(other, () => holder.must(`echo broken >${broken} && kill -KILL -$(cat /run/nginx.pid)`));
  await checkServes(other, 'the promoted role and the service leave the node with the broken web server');
  const failures = (await statusOf(other))?.failures ?? [];
  report(
    'the status shows the failure',
    failures.some(({ resource, node }) => resource === 'page' && node === holder.name),
  );
  await holder.must(`rm ${broken} && sync`);
  await submitChange(other, 'resources/page/cleanup');
  await checkRoles(other, holder);
}

const setDisk = (guest: Guest, state: 'working' | 'failed'): Promise<string> =>
  guest.must(`dmsetup load data-disk --table '${dataDiskTable(state)}' && dmsetup resume --noflush data-disk`);

async function failedDiskMovesService(holder: Guest, other: Guest): Promise<void> {
  await write(holder, 'just before the disk failed');
  // DRBD detects the failure on the writer's next write, and completes that write on the peer's disk.
  await failOver(other, () => setDisk(holder, 'failed'));
  await checkServes(other, 'the node with the working disk is promoted and runs the service');
  await eventually(
    'the status shows which disk has failed',
    async () =>
      (await statusOf(other))?.verdict.problems.some(
        ({ code, summary }) => code === 'NYX_CLUSTER_DATA_DISK_LOST' && summary.startsWith(holder.name),
      ) === true,
  );
  await eventually(
    'the status shows that only the other node has up-to-date data',
    async () => (await statusOf(other))?.overrides.some(({ node }) => node === other.name) === true,
  );
  await setDisk(holder, 'working');
  await holder.must('drbdadm attach data');
  await eventually('the repaired disk resynchronizes', () => isSyncedSecondary(holder));
}

async function standbyMoves(holder: Guest, other: Guest): Promise<void> {
  await failOver(other, () => submitChange(holder, `nodes/${holder.name}/standby`));
  await checkServes(other, 'standby moves the promoted role and the service');
  await write(other, 'while the peer was in standby');
  await submitChange(other, `nodes/${holder.name}/unstandby`);
  await eventually('the replica resynchronizes after unstandby', () => isSyncedSecondary(holder));
  await checkRoles(other, holder);
}

/** The scenarios that CI runs, by the name that selects them on the command line. */
export const FAILOVER_TRIGGERS: Readonly<Record<string, Fault>> = {
  'host-down': { inject: powerCutIsSurvived, outage: true },
  'heartbeat-down': { inject: partitionedWriterIsFenced, outage: true },
  'resource-broken': { inject: brokenResourceMoves, outage: true },
  'disk-error': { inject: failedDiskMovesService, outage: null },
  standby: {
    inject: (holder, other) => withSiteOnVolume(holder, other, () => standbyMoves(holder, other)),
    outage: null,
  },
};

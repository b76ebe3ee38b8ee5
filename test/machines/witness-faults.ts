/** Faults for a DRBD cluster with a witness. No fault runs an operator's command, and each ends with both guests on. */
import { checkServes, hasDrbdState, servicePartsOn, statusOf, write } from './disk-checks.ts';
import { eventually, report } from './findings.ts';
import type { Guest } from './user-mode/guest.ts';

export interface WitnessFault {
  readonly inject: (active: Guest, standby: Guest) => Promise<void>;
  /** True if the watchdog must reset the active host. Any other reset is a failure. */
  readonly resetsActive?: true;
}

/** Kills the ring process, and waits until its manager has exited. */
const KILL_DAEMON = `manager=$(pgrep -f 'nyx-[m]anager') && systemctl kill --kill-whom=main --signal=KILL nyxd &&
  while kill -0 $manager; do sleep 1; done`;

const witnessState = async (guest: Guest): Promise<string | undefined> => (await statusOf(guest))?.witness?.state;

/** Checks that `active` accepts writes after `fault`, and that its web server was not restarted. */
async function checkUndisturbed(active: Guest, fault: () => Promise<unknown>): Promise<void> {
  const webServer = (): Promise<string> => active.must('cat /proc/sys/kernel/random/boot_id /run/nginx.pid');
  const before = await webServer();
  await fault();
  await write(active, 'undisturbed');
  await checkServes(active, 'the active host accepts writes');
  report('the service was not restarted', (await webServer()) === before);
}

async function checkTakeover(lost: Guest, survivor: Guest): Promise<void> {
  await checkServes(survivor, 'the standby takes over');
  report('the formerly active host is down', !lost.isRunning);
  await write(survivor, 'after a takeover');
  await lost.plugIn();
}

async function activeLosesPower(active: Guest, standby: Guest): Promise<void> {
  await active.unplug();
  await checkTakeover(active, standby);
}

async function standbyLosesPower(active: Guest, standby: Guest): Promise<void> {
  await checkUndisturbed(active, () => standby.unplug());
  await standby.plugIn();
}

async function daemonRestarts(active: Guest, standby: Guest, command: string): Promise<void> {
  await checkUndisturbed(active, async () => {
    await active.must(command);
    await eventually(
      'the witness is ready after the restart',
      async () => (await witnessState(active)) === 'ready' && (await witnessState(standby)) === 'ready',
    );
  });
}

async function linksFail(active: Guest, standby: Guest): Promise<void> {
  await checkUndisturbed(active, async () => {
    standby.disconnect('link0', 'link1');
    await eventually('the standby loses at the witness', async () => (await witnessState(standby)) === 'blocked');
  });
  report('the standby is not powered off', standby.isRunning);
  await standby.plugIn();
}

/** DRBD freezes I/O on the partitioned host, which therefore cannot unmount the volume before its watchdog expires. */
async function activeIsPartitioned(active: Guest, standby: Guest): Promise<void> {
  active.stopBmc();
  active.disconnect('service', 'bmc', 'link0', 'link1');
  await checkTakeover(active, standby);
}

/** The service and DRBD keep running, so only the watchdog stops them. */
async function daemonHangs(active: Guest, standby: Guest): Promise<void> {
  active.stopBmc();
  await active.must("pkill -STOP -f '^/usr/lib/nyx/bin/node|^nyx'");
  await checkTakeover(active, standby);
}

async function bothLosePower(active: Guest, standby: Guest): Promise<void> {
  await Promise.all([active.unplug(), standby.unplug()]);
  await standby.plugIn();
  await checkTakeover(active, standby);
}

/** Writes to `active` alone, cuts all power, and boots the outdated `standby` first. */
async function outdatedHostReturns(active: Guest, standby: Guest, decision: 'alone' | 'blocked'): Promise<void> {
  await write(active, 'not replicated');
  await Promise.all([active.unplug(), standby.unplug()]);
  await standby.plugIn();
  await eventually(
    `the outdated host is ${decision} at the witness`,
    async () => (await witnessState(standby)) === decision,
  );
  if (decision === 'alone') {
    await eventually('it starts DRBD, counts its peer as fenced and settles', async () => {
      if (!(await hasDrbdState(standby, 'cs:WFConnection'))) return false;
      const status = await statusOf(standby);
      return status?.settled === true && status.nodes.some(({ state }) => state === 'fenced');
    });
  }
  const isIdle = !(await hasDrbdState(standby, 'ro:Primary/')) && (await servicePartsOn(standby)) === '';
  report('the outdated replica is not promoted', isIdle);
  await active.plugIn();
}

/** The witness's record names only the active host. */
async function outdatedNodeWaits(active: Guest, standby: Guest): Promise<void> {
  await standby.unplug();
  await outdatedHostReturns(active, standby, 'blocked');
}

/** The witness's record names both hosts, so only the promotion claim protects the data. */
async function outdatedReplicaWaits(active: Guest, standby: Guest): Promise<void> {
  standby.disconnect('link0');
  await outdatedHostReturns(active, standby, 'alone');
}

export const WITNESS_FAULTS: Readonly<Record<string, WitnessFault>> = {
  'dead-active': { inject: activeLosesPower },
  'dead-standby': { inject: standbyLosesPower },
  restart: { inject: (...pair) => daemonRestarts(...pair, 'systemctl restart nyxd') },
  'hung-daemon': { inject: daemonHangs, resetsActive: true },
  blackout: { inject: bothLosePower },
  'outdated-replica': { inject: outdatedReplicaWaits },
  'partitioned-active': { inject: activeIsPartitioned, resetsActive: true },
  'killed-daemon': { inject: (...pair) => daemonRestarts(...pair, KILL_DAEMON) },
  cut: { inject: linksFail },
  'outdated-node': { inject: outdatedNodeWaits },
};

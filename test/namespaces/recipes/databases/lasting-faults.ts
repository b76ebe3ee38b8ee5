/**
 * Faults that last until they are repaired. Each is followed once by a switchover and once by a power cut of the primary,
 * while it lasts. With a stale replica, a refused switchover and a waiting failover are right.
 */
import { machinesOf } from '../../../../tools/lab/topology.ts';
import type { Roles } from './database.ts';
import { DATA_DISK } from './set-up.ts';
import { causeFailure, cutPower, type Fault, freeze, type Trial } from './trial.ts';

interface Damage {
  repair(): Promise<unknown>;
  /** No client may be able to write until the repair. */
  readonly mayStopWrites?: boolean;
  /** Even a current replica may be unable to serve until the repair. */
  readonly mayStopTakeover?: boolean;
}

/** Returns `null` if the database does not have this fault. */
type Injection = (trial: Trial, roles: Roles) => Promise<Damage | null>;

const PASSES_BY_ITSELF: Damage = { repair: async () => {} };

const blockedPort: Injection = async ({ database, pair }, { replica }) => {
  await pair.dropPackets(replica, [`ip daddr != 192.168.2.0/24 ip daddr != 127.0.0.0/8 tcp dport ${database.port}`]);
  await pair.untilCopy(replica, 'broken');
  return { repair: () => pair.dropPackets(replica, []) };
};

const stoppedApply: Injection = async ({ database: { stopApplying }, pair }, { replica }) => {
  if (!stopApplying) return null;
  await pair.run(replica, stopApplying.begin);
  return { repair: () => pair.ask(replica, stopApplying.end) };
};

const onReplica =
  (script: 'delayReplica' | 'backup' | 'flush'): Injection =>
  async ({ database, pair }, { replica }) => {
    if (database[script] === undefined) return null;
    await pair.run(replica, database[script]);
    return PASSES_BY_ITSELF;
  };

/** The cluster kills the server, so the fault is over once it has been noticed. */
const frozen =
  (role: keyof Roles): Injection =>
  async (trial, roles) => {
    await causeFailure(trial, roles[role], freeze(trial.database));
    return PASSES_BY_ITSELF;
  };

const fullDisk =
  (role: keyof Roles): Injection =>
  async ({ database, pair }, roles) => {
    const ballast = `${DATA_DISK}/ballast`;
    await pair.ask(roles[role], `fallocate -l 100G ${ballast}; cat /dev/zero >>${ballast}`);
    // A server has allocated some space in advance.
    await pair.ask(roles.primary, `timeout 20 sh <<'GROW'\n${database.grow(64)}\nGROW`);
    const repair = async (): Promise<void> => {
      await pair.host(roles[role]).until(`rm ${ballast}`);
      // A start that has failed is not repeated at once.
      await pair.host(roles[role]).until('nyxctl cleanup');
    };
    return { repair, mayStopWrites: role === 'primary', mayStopTakeover: true };
  };

const withoutServiceNetwork =
  (role: keyof Roles): Injection =>
  async ({ pair }, roles) => {
    const host = pair.host(roles[role]);
    await pair.site.plugService(host, false);
    if (role === 'primary') await pair.untilPromoted(roles.primary);
    // A switchover that comes before the cluster has noticed the fault succeeds, and is turned back.
    await pair.untilStatus('no takeover', ({ takeoverGaps }) => Boolean(takeoverGaps?.length));
    return { repair: () => pair.site.plugService(host, true), mayStopTakeover: true };
  };

/** Either host may survive the partition. */
const withoutLinks =
  (role: keyof Roles): Injection =>
  async ({ pair }, roles) => {
    const { interfaces = [] } = machinesOf(2).find(({ name }) => name === roles[role]) ?? {};
    const links = interfaces.filter(({ network }) => network !== 'service');
    pair.fencingsAllowed = 1;
    await pair.dropPackets(
      roles[role],
      links.flatMap(({ name }) => [`iifname "${name}"`, `oifname "${name}"`]),
    );
    await pair.untilStatus(
      'a survivor',
      ({ nodes, settled }) => settled && nodes.some(({ state }) => state === 'fenced'),
    );
    const repair = async (): Promise<void> => {
      await pair.dropPackets(roles[role], []);
      // A fence device leaves the host off.
      for (const node of pair.nodes) if (!pair.host(node).isRunning) pair.powerOn(node);
    };
    return { repair };
  };

/** Runs while the fault lasts, and repairs it. Returns what has happened. */
type Ending = (trial: Trial, damage: Damage, roles: Roles) => Promise<string>;

const switchover: Ending = async ({ database, pair, check }, damage, { primary }) => {
  const { status } = await pair.host(primary).run(pair.documented(`nyxctl move ${database.id}`));
  if (status === 0) await pair.untilPromoted(primary);
  if (!damage.mayStopWrites) await check(status === 0 ? 'switchover' : 'refused switchover');
  await damage.repair();
  return 'repair';
};

const powerCut: Ending = async (trial, damage, { primary }) => {
  const { pair, check } = trial;
  const isPromised = pair.isRedundant(await pair.untilStatus('a status')) && !damage.mayStopTakeover;
  await (isPromised ? cutPower(trial, primary) : pair.powerOff(primary));
  if (isPromised) await check('takeover');
  pair.powerOn(primary);
  await damage.repair();
  return 'repair and boot';
};

const followedBy =
  (inject: Injection, end: Ending): Fault =>
  async (trial, before) => {
    const { pair, check } = trial;
    const damage = await inject(trial, before);
    if (damage === null) return;
    if (!damage.mayStopWrites) await check('fault');
    const event = await end(trial, damage, damage.mayStopWrites ? before : await pair.untilPromoted());
    await pair.untilRedundant();
    await check(event);
    pair.fencingsAllowed = 0;
  };

const withEndings = (injections: Readonly<Record<string, Injection>>): Readonly<Record<string, Fault>> =>
  Object.fromEntries(
    Object.entries(injections).flatMap(([name, inject]) => [
      [`${name}/switchover`, followedBy(inject, switchover)],
      [`${name}/power-cut`, followedBy(inject, powerCut)],
    ]),
  );

export const LASTING_FAULTS = withEndings({
  'blocked-port': blockedPort,
  'stopped-apply': stoppedApply,
  'lagging-apply': onReplica('delayReplica'),
  'backup-on-replica': onReplica('backup'),
  'flush-on-replica': onReplica('flush'),
  'frozen-primary': frozen('primary'),
  'frozen-replica': frozen('replica'),
  'unplugged-primary': withoutServiceNetwork('primary'),
  'unplugged-replica': withoutServiceNetwork('replica'),
  'partitioned-primary': withoutLinks('primary'),
  'partitioned-replica': withoutLinks('replica'),
});

/** These need a site with a data disk. */
export const DISK_FAULTS = withEndings({
  'full-primary': fullDisk('primary'),
  'full-replica': fullDisk('replica'),
});

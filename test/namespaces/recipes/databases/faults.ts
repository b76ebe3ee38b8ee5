/** The faults that every database recipe must survive. Each begins and ends with a primary and a current replica. */
import { expect } from 'vitest';
import { waitFor } from '../../../../tools/lab/deadline.ts';
import { HAS_BOOTED, HOLD } from '../services/host-cluster.ts';
import { type Database, type DatabasePair, RECOVERY_DEADLINE_MS, type Roles } from './database.ts';
import type { Writer } from './writer.ts';

export interface Trial {
  readonly database: Database;
  readonly pair: DatabasePair;
  readonly writer: Writer;
  /** Waits until writes succeed, prints the figures since the previous check, and fails if a write is lost. */
  check(event: string): Promise<void>;
}

type Fault = (trial: Trial, roles: Roles) => Promise<void>;

/** Kills the server on `node`, and waits until the cluster has noticed. */
async function crash({ database, pair }: Trial, node: string): Promise<void> {
  const before = (await pair.untilStatus('a status')).lastEvent;
  await pair.run(node, database.kill);
  await waitFor(`a failure on ${node}`, RECOVERY_DEADLINE_MS, async () =>
    (await pair.eventsAfter(before)).some(({ kind }) => kind === 'failure'),
  );
  await pair.untilStatus('the end of the recovery', ({ settled }) => settled);
}

/** Cuts the power of `node`, and waits until its peer has fenced it. */
async function cutPower({ pair }: Trial, node: string): Promise<void> {
  await pair.powerOff(node);
  await pair.untilStatus(
    `${node} fenced`,
    ({ nodes, settled }) => settled && nodes.some(({ name, state }) => name === node && state === 'fenced'),
  );
}

/** Waits for redundancy after a failure of the primary `former`, which the recipe may restart or replace. */
async function recoverFrom({ database, pair }: Trial, former: string): Promise<void> {
  const roles = await pair.untilPromoted();
  if (roles.primary !== former) await database.rejoin?.(pair, roles);
  await pair.untilRedundant();
}

const killedPrimary: Fault = async (trial, { primary }) => {
  await crash(trial, primary);
  await recoverFrom(trial, primary);
  await trial.check('primary killed');
};

const primaryWithoutPower: Fault = async (trial, { primary }) => {
  await cutPower(trial, primary);
  await trial.check('power cut of the primary');
  trial.pair.powerOn(primary);
  await recoverFrom(trial, primary);
  await trial.check('return of the old primary');
};

const replicaWithoutPower: Fault = async (trial, roles) => {
  await cutPower(trial, roles.replica);
  await trial.check('power cut of the replica');
  trial.pair.powerOn(roles.replica);
  expect(await trial.pair.untilRedundant()).toEqual(roles);
  await trial.check('return of the replica');
};

const switchover: Fault = async ({ database, pair, check }, roles) => {
  await database.switchOver(pair, roles);
  await pair.untilPromoted(roles.primary);
  await pair.untilRedundant();
  await check('switchover');
  expect((await pair.untilRedundant()).primary).toBe(roles.replica);
};

/** The command waits for redundancy, so it suits only a database whose old primary returns by itself. */
const failoverTest: Fault = async ({ database, pair, check }, { primary, replica }) => {
  if (database.rejoin) return;
  await pair.powerCycle(primary, () => pair.run(replica, 'nyxctl failover test --yes'));
  expect((await pair.untilRedundant()).primary).toBe(replica);
  await check('failover test');
};

const killedReplica: Fault = async (trial, roles) => {
  await crash(trial, roles.replica);
  expect(await trial.pair.untilRedundant()).toEqual(roles);
  await trial.check('replica killed');
};

const primaryKilledTwice: Fault = async (trial, { primary }) => {
  await crash(trial, primary);
  await trial.writer.untilProgress();
  const second = (await trial.pair.untilPromoted()).primary;
  await crash(trial, second);
  await recoverFrom(trial, primary);
  await trial.check('primary killed, and the next primary too');
};

/** The replica has received acknowledged writes, but has not applied them when the primary fails. */
const whileReplicaLags =
  (fault: Fault): Fault =>
  async (trial, roles) => {
    const { database, pair, writer, check } = trial;
    if (database.delayReplica === undefined) return;
    await pair.run(roles.replica, database.delayReplica);
    await writer.untilProgress();
    await fault({ ...trial, check: (event) => check(`${event}, with a lagging replica`) }, roles);
  };

const primaryKilledAlone: Fault = async (trial, roles) => {
  const { database, pair, writer, check } = trial;
  await cutPower(trial, roles.replica);
  await writer.untilProgress();
  await crash(trial, roles.primary);
  await database.resumeAlone?.(pair, roles.primary);
  await check('primary killed while the replica is off');
  pair.powerOn(roles.replica);
  expect(await pair.untilRedundant()).toEqual(roles);
};

const primaryKilledBeforeReplicaConnects: Fault = async (trial, roles) => {
  const { database, pair, writer, check } = trial;
  if (!database.startsUnconnected) return;
  const { primary, replica } = roles;
  const route = `unreachable $(getent hosts ${primary} | cut -d ' ' -f 1)`;
  await pair.run(replica, `nyxctl standby ${replica} --yes; ip route add ${route}`);
  await writer.untilProgress();
  await pair.run(replica, `nyxctl unstandby ${replica}`);
  await pair.untilRunning(replica);
  await crash(trial, primary);
  await pair.run(replica, `ip route del ${route}`);
  await check('primary killed before the returning replica has connected');
  expect(await pair.untilRedundant()).toEqual(roles);
};

/** After a failover the old primary is the stale node, and its own disk says that it is the primary. */
const staleNodeBootsFirst: Fault = async (trial, { primary: stale, replica: current }) => {
  const { pair } = trial;
  await cutPower(trial, stale);
  await trial.writer.untilProgress();
  await pair.powerOff(current);
  pair.powerOn(stale);
  await pair.untilStatus(`${stale} waiting for its peer`, ({ seenBy }) => seenBy === stale);
  pair.powerOn(current);
  await recoverFrom(trial, stale);
  await trial.check('both off, and the stale node boots first');
};

/** The stale node stays a member and may run resources alone, so only the agent can prevent its promotion. */
const leaveStaleReplicaAlone: Fault = async (trial, roles) => {
  const { pair, writer } = trial;
  await pair.run(roles.replica, `nyxctl standby ${roles.replica} --yes`);
  await writer.untilProgress();
  await cutPower(trial, roles.primary);
  // The command reports that the service stays down.
  await pair.ask(roles.replica, `nyxctl unstandby ${roles.replica}`);
  await pair.untilRunning(roles.replica);
};

const staleReplicaStartsAlone: Fault = async (trial, roles) => {
  await leaveStaleReplicaAlone(trial, roles);
  trial.pair.powerOn(roles.primary);
  expect(await trial.pair.untilRedundant()).toEqual(roles);
  await trial.check('stale replica starts while the primary is off');
};

/** This loses writes on purpose, so it must be the last fault. */
const abandonedPrimary: Fault = async (trial, roles) => {
  if (!trial.database.promoteStale) return;
  await leaveStaleReplicaAlone(trial, roles);
  await trial.database.promoteStale(trial.pair, roles.replica);
  await trial.pair.untilPromoted(roles.primary);
  await trial.writer.untilProgress();
};

const rebuiltReplica: Fault = async (trial, roles) => {
  const { database, pair, check } = trial;
  if (!database.breakReplica) return;
  await database.breakReplica(pair, roles);
  await check('broken replication');
  // The step must also work after a boot, when a failure keeps Nyx from starting the replica.
  await cutPower(trial, roles.replica);
  pair.powerOn(roles.replica);
  await pair.untilStatus(
    `the return of ${roles.replica}`,
    ({ nodes, settled }) => settled && nodes.every(({ state }) => state === 'online'),
  );
  await pair.rebuild(roles);
  expect(await pair.untilRedundant()).toEqual(roles);
  await check('new copy for the replica');
};

const blackout: Fault = async (trial, { primary }) => {
  const { pair } = trial;
  await Promise.all(pair.nodes.map((node) => pair.powerOff(node)));
  for (const node of pair.nodes) pair.powerOn(node);
  // The database must come back without a command.
  await trial.writer.untilProgress();
  await recoverFrom(trial, primary);
  await trial.check('blackout');
};

/** The server ignores every request, and only SIGKILL ends it. */
const stopOfFrozenReplica: Fault = async ({ database, pair, check }, roles) => {
  const { replica } = roles;
  await pair.run(replica, `nyxctl resource set ${database.id} operations.stop.timeout=20s --yes`);
  await pair.run(replica, database.kill.replace('-KILL', '-STOP'));
  await pair.ask(replica, `nyxctl standby ${replica} --yes --timeout 200s`);
  await pair.untilStatus('the end of the stop', ({ settled }) => settled);
  await pair.run(replica, `nyxctl unstandby ${replica} && nyxctl cleanup`);
  expect(await pair.untilRedundant()).toEqual(roles);
  await check('stop of a frozen replica');
};

/** Shell scripts that change the data of stopped nodes, by node. */
type Damage = Readonly<Record<string, string | undefined>>;

const BACKUP = '/mnt/shared/site.nyx-backup';

/** Runs `outage`, which leaves both hosts off. Then boots them, and restores Nyx on `nodes` after their `damage`. */
async function restore({ pair }: Trial, nodes: readonly string[], outage: () => Promise<unknown>, damage: Damage) {
  await pair.run(pair.nodes[0] ?? '', `nyxctl backup ${BACKUP}`);
  for (const node of nodes) await pair.run(node, `touch ${HOLD}; sync`);
  await outage();
  for (const node of pair.nodes) pair.powerOn(node);
  for (const node of nodes) {
    await pair.host(node).until(HAS_BOOTED);
    await pair.run(node, `rm -rf ${HOLD} /etc/nyx/* /var/lib/nyx/*\n${damage[node] ?? ''}`);
  }
  for (const node of nodes) await pair.run(node, `nyxctl restore ${BACKUP} --yes`);
}

/** Follows the status and the recipe until the nodes have these roles. The primary has the newest data. */
async function recoverAs(trial: Trial, roles: Roles, damage: Damage): Promise<void> {
  const { database, pair } = trial;
  if (database.sortKeyOf) await choosePrimary(trial);
  else if (damage[roles.replica] === database.erase) await database.resumeAlone?.(pair, roles.primary);
  expect(await pair.untilPromoted()).toEqual(roles);
  const needsCopy = database.breakReplica && Object.keys(damage).length > 0;
  await (needsCopy ? pair.rebuild(roles) : database.rejoin?.(pair, roles));
  await pair.untilRedundant();
}

/** Compares the data and chooses a node as the status says, unless a current standby takes over by itself. */
async function choosePrimary({ database, pair }: Trial, knownNewest?: string): Promise<void> {
  const step = await pair.untilAdvisedOrPromoted(`”. ${pair.nodes[1]} has “`);
  if (!step) return void (await pair.ask(pair.nodes[0] ?? '', 'nyxctl cleanup'));
  const keyOf = (node: string): string =>
    database.sortKeyOf?.(step.text.match(new RegExp(`${node} has “(.*?)”`))?.[1] ?? '') ?? '';
  const chosen = knownNewest ?? pair.nodes.toSorted((one, other) => (keyOf(one) > keyOf(other) ? -1 : 1))[0] ?? '';
  // The cleanup reports a former primary that needs a new copy as a failure.
  await pair.ask(chosen, step.commands.join('\n').replaceAll('NODE', chosen));
}

/** Cuts the power of the future replica, lets its peer commit more, and cuts its power too. Then restores the cluster. */
async function restoreAs(trial: Trial, roles: Roles, damage: Damage = {}): Promise<void> {
  const outage = async (): Promise<void> => {
    await cutPower(trial, roles.replica);
    await trial.writer.untilProgress();
    await trial.pair.powerOff(roles.primary);
  };
  await restore(trial, trial.pair.nodes, outage, damage);
  await recoverAs(trial, roles, damage);
}

const swapped = ({ primary, replica }: Roles): Roles => ({ primary: replica, replica: primary });

const restoreAfterFailover: Fault = async (trial, roles) => {
  await restoreAs(trial, swapped(roles));
  await trial.check('restore with a stale former primary');
};

const restoreAfterDivergence: Fault = async (trial, roles) => {
  if (!trial.database.diverge) return;
  await restoreAs(trial, swapped(roles), { [roles.primary]: trial.database.diverge });
  await trial.check('restore with a former primary that has more commits');
};

const restoreOfBaseBackup: Fault = async (trial, roles) => {
  if (!trial.database.baseBackup) return;
  await restoreAs(trial, swapped(roles), { [roles.replica]: trial.database.baseBackup });
  await trial.check('restore of a base backup, beside a stale former primary');
};

const restoreWithEmptyHost: Fault = async (trial, roles) => {
  await restoreAs(trial, roles, { [roles.replica]: trial.database.erase });
  await trial.check('restore with an empty replica');
};

/** The other node keeps its state, which names the empty node as the last primary. */
const restoreOfEmptyPrimary: Fault = async (trial, roles) => {
  const { database, pair } = trial;
  const damage = { [roles.primary]: database.erase };
  await restore(trial, [roles.primary], () => Promise.all(pair.nodes.map((node) => pair.powerOff(node))), damage);
  await recoverAs(trial, swapped(roles), damage);
  await trial.check('blackout, and restore of the last primary without its data');
};

/** Stops the database, changes its files, and starts it. Nyx keeps its state. */
async function whileStopped({ database, pair }: Trial, damage: Damage): Promise<void> {
  const [first = ''] = pair.nodes;
  await pair.run(first, `nyxctl stop ${database.id} --yes`);
  for (const node of pair.nodes) await pair.run(node, damage[node] ?? '');
  // The command reports a node that waits for a choice.
  await pair.ask(first, `nyxctl start ${database.id}`);
}

/** Copies the data of `node` to `/root/older`, and lets the database commit more. */
async function keepOlderData(trial: Trial, roles: Roles, node: string): Promise<void> {
  const copy = `rsync -a --delete ${trial.database.directory}/ /root/older/`;
  await whileStopped(trial, { [node]: `command -v rsync || apt-get install -y rsync; ${copy}` });
  expect(await trial.pair.untilRedundant()).toEqual(roles);
  await trial.writer.untilProgress();
}

/** The descriptions cannot tell that the last primary's data is older, so the operator chooses the replica. */
async function damagePrimary(trial: Trial, roles: Roles, script: string): Promise<void> {
  await whileStopped(trial, { [roles.primary]: script });
  await choosePrimary(trial, roles.replica);
  expect(await trial.pair.untilRedundant()).toEqual(swapped(roles));
}

const olderDataOnPrimary: Fault = async (trial, roles) => {
  const { directory } = trial.database;
  if (!directory) return;
  await keepOlderData(trial, roles, roles.primary);
  await damagePrimary(trial, roles, `rsync -a --delete /root/older/ ${directory}/`);
  await trial.check('older data copied over that of the primary');
};

const primaryLosesData: Fault = async (trial, roles) => {
  if (!trial.database.loseData) return;
  await damagePrimary(trial, roles, trial.database.loseData);
  await trial.check('data files of the primary deleted');
};

const olderDataOnReplica: Fault = async (trial, roles) => {
  const { directory } = trial.database;
  if (!directory) return;
  await keepOlderData(trial, roles, roles.replica);
  const replaced = `cd ${directory}; find . -mindepth 1 -delete; cp -a /root/older/. .`;
  const copied = `rm -rf /root/older; cp -a ${directory} /root/older; ${replaced}`;
  await whileStopped(trial, { [roles.primary]: copied, [roles.replica]: replaced });
  await choosePrimary(trial);
  expect(await trial.pair.untilRedundant()).toEqual(roles);
  await trial.check('both directories replaced, that of the replica with older data');
};

/** One fault at a time. */
export const SINGLE_FAULTS: readonly Fault[] = [killedPrimary, primaryWithoutPower, replicaWithoutPower, switchover];

/**
 * The rarer faults, mostly a second one before the first is repaired. The last switchover makes the rebuilt replica the
 * primary, so that its copy is checked, and runs with the promotion scores that agents set after a cold start.
 */
export const FURTHER_FAULTS: readonly Fault[] = [
  primaryKilledBeforeReplicaConnects,
  blackout,
  restoreAfterFailover,
  restoreAfterDivergence,
  restoreOfBaseBackup,
  restoreWithEmptyHost,
  restoreOfEmptyPrimary,
  olderDataOnPrimary,
  primaryLosesData,
  olderDataOnReplica,
  stopOfFrozenReplica,
  failoverTest,
  killedReplica,
  primaryKilledTwice,
  whileReplicaLags(killedPrimary),
  whileReplicaLags(primaryWithoutPower),
  primaryKilledAlone,
  staleNodeBootsFirst,
  staleReplicaStartsAlone,
  rebuiltReplica,
  switchover,
  abandonedPrimary,
];

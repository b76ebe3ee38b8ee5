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

/**
 * Cuts the power of `stale`, lets its peer commit more, and cuts its power too. Then restores the cluster on the crashed data,
 * after running `damage` on `stale`.
 */
async function restoreWithout(trial: Trial, stale: string, damage = ''): Promise<void> {
  const { database, pair, writer } = trial;
  const [current = ''] = pair.nodes.filter((node) => node !== stale);
  await pair.run(current, 'nyxctl backup /mnt/shared/site.nyx-backup');
  for (const node of pair.nodes) await pair.run(node, `touch ${HOLD}`);
  await cutPower(trial, stale);
  await writer.untilProgress();
  await pair.powerOff(current);
  for (const node of pair.nodes) pair.powerOn(node);
  for (const node of pair.nodes) {
    await pair.host(node).until(HAS_BOOTED);
    await pair.run(node, `rm -rf ${HOLD} /etc/nyx/* /var/lib/nyx/*\n${node === stale ? damage : ''}`);
  }
  for (const node of pair.nodes) await pair.run(node, 'nyxctl restore /mnt/shared/site.nyx-backup --yes');
  await choosePrimary(trial);
  expect((await pair.untilPromoted()).primary).toBe(current);
  const roles = { primary: current, replica: stale };
  await (damage === database.diverge ? pair.rebuild(roles) : database.rejoin?.(pair, roles));
  await pair.untilRedundant();
}

/** Compares the data and chooses a node as the status says, if the agent leaves that to the operator. */
async function choosePrimary({ database: { sortKeyOf }, pair }: Trial): Promise<void> {
  if (!sortKeyOf) return;
  const { text, commands } = await pair.untilAdvised(`”. ${pair.nodes[1]} has “`);
  const keyOf = (node: string): string => sortKeyOf(text.match(new RegExp(`${node} has “(.*?)”`))?.[1] ?? '');
  const [chosen = ''] = pair.nodes.toSorted((one, other) => (keyOf(one) > keyOf(other) ? -1 : 1));
  // The cleanup reports a former primary that needs a new copy as a failure.
  await pair.ask(chosen, commands.join('\n').replaceAll('NODE', chosen));
}

const restoreAfterFailover: Fault = async (trial, { primary }) => {
  await restoreWithout(trial, primary);
  await trial.check('restore with a stale former primary');
};

const restoreAfterDivergence: Fault = async (trial, { primary }) => {
  if (!trial.database.diverge) return;
  await restoreWithout(trial, primary, trial.database.diverge);
  await trial.check('restore with a former primary that has more commits');
};

const restoreWithEmptyHost: Fault = async (trial, { replica }) => {
  await restoreWithout(trial, replica, trial.database.erase);
  await trial.check('restore with a stale or empty replica');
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
  restoreWithEmptyHost,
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

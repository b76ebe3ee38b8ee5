/** The faults that every database recipe must survive. Each begins and ends with a primary and a current replica. */
import { expect } from 'vitest';
import { waitFor } from '../../../../tools/lab/deadline.ts';
import { runOn } from '../../support/recipes.ts';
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
async function crash({ database, pair: { session } }: Trial, node: string): Promise<void> {
  const before = (await session.status())?.lastEvent ?? 0;
  await runOn(session, node, database.kill);
  await waitFor(`a failure on ${node}`, RECOVERY_DEADLINE_MS, async () =>
    (await session.eventsAfter(before)).some(({ kind }) => kind === 'failure'),
  );
  await session.untilStatus('the end of the recovery', RECOVERY_DEADLINE_MS, ({ settled }) => settled);
}

/** Cuts the power of `node`, and waits until its peer has fenced it. */
async function cutPower({ pair: { session } }: Trial, node: string): Promise<void> {
  await session.lab.kill(node);
  await session.untilStatus(
    `${node} fenced`,
    RECOVERY_DEADLINE_MS,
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
  await trial.pair.session.lab.start(primary);
  await recoverFrom(trial, primary);
  await trial.check('return of the old primary');
};

const replicaWithoutPower: Fault = async (trial, roles) => {
  await cutPower(trial, roles.replica);
  await trial.check('power cut of the replica');
  await trial.pair.session.lab.start(roles.replica);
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
const failoverTest: Fault = async ({ database, pair, check }, { replica }) => {
  if (database.rejoin) return;
  await runOn(pair.session, replica, 'nyxctl failover test --yes');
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
    await runOn(pair.session, roles.replica, database.delayReplica);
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
  await pair.session.lab.start(roles.replica);
  expect(await pair.untilRedundant()).toEqual(roles);
};

/** After a failover the old primary is the stale node, and its own disk says that it is the primary. */
const staleNodeBootsFirst: Fault = async (trial, { primary: stale, replica: current }) => {
  const { session } = trial.pair;
  await cutPower(trial, stale);
  await trial.writer.untilProgress();
  await session.lab.kill(current);
  await session.lab.start(stale);
  await session.untilStatus(`${stale} waiting for its peer`, RECOVERY_DEADLINE_MS, ({ seenBy }) => seenBy === stale);
  await session.lab.start(current);
  await recoverFrom(trial, stale);
  await trial.check('both off, and the stale node boots first');
};

/** The stale node stays a member and may run resources alone, so only the agent can prevent its promotion. */
const leaveStaleReplicaAlone: Fault = async (trial, roles) => {
  const { pair, writer } = trial;
  const api = pair.session.lab.api(roles.replica);
  await api.standby([roles.replica], true, { timeoutMs: RECOVERY_DEADLINE_MS });
  await writer.untilProgress();
  await cutPower(trial, roles.primary);
  await api.unstandby([roles.replica], { timeoutMs: RECOVERY_DEADLINE_MS });
  await pair.untilRunning(roles.replica);
};

const staleReplicaStartsAlone: Fault = async (trial, roles) => {
  await leaveStaleReplicaAlone(trial, roles);
  await trial.pair.session.lab.start(roles.primary);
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

const rebuiltReplica: Fault = async ({ database, pair, check }, roles) => {
  if (!database.rebuild) return;
  if (database.breakReplica) {
    await database.breakReplica(pair, roles);
    await check('broken replication');
  }
  await database.rebuild(pair, roles);
  expect(await pair.untilRedundant()).toEqual(roles);
  await check('new copy for the replica');
};

/** One fault at a time. */
export const SINGLE_FAULTS: readonly Fault[] = [killedPrimary, primaryWithoutPower, replicaWithoutPower, switchover];

/**
 * The rarer faults, mostly a second one before the first is repaired. The last switchover makes the rebuilt replica the
 * primary, so that its copy is checked, and runs with the promotion scores that agents set after a cold start.
 */
export const FURTHER_FAULTS: readonly Fault[] = [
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

/** The crashes and power cuts that every database must survive. */
import { expect } from 'vitest';
import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import { recipe } from '../../support/recipes.ts';
import type { Roles } from './database.ts';
import { crash, cutPower, type Fault, freeze, promote, rebuild, swapped, type Trial } from './trial.ts';

const killedPrimary: Fault = async (trial, { primary }) => {
  await crash(trial, primary);
  await trial.pair.untilRedundant();
  await trial.check('primary killed');
};

const primaryWithoutPower: Fault = async (trial, roles) => {
  await cutPower(trial, roles.primary);
  await trial.check('power cut of the primary');
  trial.pair.powerOn(roles.primary);
  expect(await trial.pair.untilRedundant()).toEqual(swapped(roles));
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
  await pair.run(roles.primary, pair.documented(`nyxctl move ${database.id}`));
  expect(await pair.untilRedundant()).toEqual(swapped(roles));
  await check('switchover');
};

const failoverTest: Fault = async ({ pair, check }, roles) => {
  pair.fencingsAllowed = 1;
  await pair.run(roles.replica, 'nyxctl failover test --yes');
  await pair.untilRedundant();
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
  await crash(trial, (await trial.pair.untilPromoted()).primary);
  await trial.pair.untilRedundant();
  await trial.check('primary killed, and the next primary too');
};

/** The replica has received acknowledged writes, but has not applied them. */
const primaryKilledWhileReplicaLags: Fault = async (trial, roles) => {
  if (trial.database.delayReplica === undefined) return;
  await trial.pair.run(roles.replica, trial.database.delayReplica);
  await trial.writer.untilProgress();
  await killedPrimary(trial, roles);
};

const primaryKilledAlone: Fault = async (trial, roles) => {
  const { pair, writer, check } = trial;
  await cutPower(trial, roles.replica);
  await writer.untilProgress();
  await crash(trial, roles.primary);
  await check('primary killed while the replica is off');
  pair.powerOn(roles.replica);
  expect(await pair.untilRedundant()).toEqual(roles);
};

const primaryKilledBeforeReplicaConnects: Fault = async (trial, roles) => {
  const { database, pair, writer, check } = trial;
  const { primary, replica } = roles;
  await pair.run(replica, `nyxctl standby ${replica} --yes`);
  await pair.dropPackets(replica, [`ip daddr != 127.0.0.0/8 tcp dport ${database.port}`]);
  await writer.untilProgress();
  await pair.ask(replica, `nyxctl unstandby ${replica}`);
  await pair.untilCopy(replica, 'broken');
  await crash(trial, primary);
  await pair.dropPackets(replica, []);
  await check('primary killed before the returning replica has connected');
  expect(await pair.untilRedundant()).toEqual(roles);
};

/** After a failover the old primary is the stale node, and its own disk says that it is the primary. */
const staleNodeBootsFirst: Fault = async (trial, roles) => {
  const { pair } = trial;
  const { primary: stale, replica: current } = roles;
  await cutPower(trial, stale);
  await trial.writer.untilProgress();
  await pair.powerOff(current);
  pair.powerOn(stale);
  await pair.untilStatus(`${stale} waiting for its peer`, ({ seenBy }) => seenBy === stale);
  pair.powerOn(current);
  expect(await pair.untilRedundant()).toEqual(swapped(roles));
  await trial.check('both off, and the stale node boots first');
};

/** The stale node stays a member and may run resources alone, so only the record prevents its promotion. */
async function leaveStaleReplicaAlone(trial: Trial, { primary, replica }: Roles): Promise<void> {
  const { pair, writer } = trial;
  await pair.run(replica, `nyxctl standby ${replica} --yes`);
  await writer.untilProgress();
  await cutPower(trial, primary);
  // The command reports that the service stays down.
  await pair.ask(replica, `nyxctl unstandby ${replica}`);
  await pair.untilCopy(replica, 'outdated');
}

const staleReplicaStartsAlone: Fault = async (trial, roles) => {
  await leaveStaleReplicaAlone(trial, roles);
  trial.pair.powerOn(roles.primary);
  expect(await trial.pair.untilRedundant()).toEqual(roles);
  await trial.check('stale replica starts while the primary is off');
};

/** The operator gives up writes, so the copy that has them must not discard them by itself. */
const abandonedPrimary: Fault = async (trial, roles) => {
  const { pair, writer } = trial;
  await leaveStaleReplicaAlone(trial, roles);
  writer.forgetWrites();
  await promote(trial, roles.replica);
  await trial.check('stale replica promoted');
  pair.powerOn(roles.primary);
  await pair.untilStatus('both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
  await pair.untilCopy(roles.primary, 'held');
  await rebuild(trial, roles.primary);
  expect(await pair.untilRedundant()).toEqual(swapped(roles));
  await trial.check('new copy for the abandoned primary');
};

const discardedLog: Fault = async (trial, roles) => {
  const { database, pair, writer, check } = trial;
  const { primary, replica } = roles;
  if (database.discardLog === undefined) return;
  await pair.run(replica, `nyxctl standby ${replica} --yes`);
  await writer.untilProgress();
  await pair.run(primary, database.discardLog);
  await pair.ask(replica, `nyxctl unstandby ${replica}`);
  await pair.untilStatus('the rebuild as the next step', ({ verdict }) =>
    verdict.problems.some(({ nextStep }) => nextStep?.text.includes('nyxctl database rebuild')),
  );
  await check('log discarded');
  await rebuild(trial, replica);
  expect(await pair.untilRedundant()).toEqual(roles);
  await check('new copy for the replica');
};

const blackout: Fault = async ({ pair, check }) => {
  await Promise.all(pair.nodes.map((node) => pair.powerOff(node)));
  for (const node of pair.nodes) pair.powerOn(node);
  await pair.untilRedundant();
  await check('blackout');
};

/** The server ignores every request, and only SIGKILL ends it. */
const stopOfFrozenReplica: Fault = async ({ database, pair, check }, roles) => {
  const { replica } = roles;
  await pair.run(replica, freeze(database));
  await pair.ask(replica, `nyxctl standby ${replica} --yes --timeout 200s`);
  await pair.untilStatus('the end of the stop', ({ settled }) => settled);
  await pair.run(replica, `nyxctl unstandby ${replica} && nyxctl cleanup`);
  expect(await pair.untilRedundant()).toEqual(roles);
  await check('stop of a frozen replica');
};

/** It ends the cluster, so no fault can follow. */
export const leaveNyx: Fault = async ({ database, pair, check }, { primary, replica }) => {
  const isDebian13 = (await pair.run(primary, 'cat /etc/debian_version')).startsWith('13');
  const { text } = recipe(database.id, isDebian13 ? database.onDebian13 : undefined);
  const [, commands = 'false'] = text.match(/^## Leave Nyx\n.*?^((?: {4}[^\n]*\n)+)/ms) ?? [];
  for (const node of [replica, primary]) await pair.run(node, 'systemctl stop nyxd');
  await pair.run(primary, `${commands}ip address add ${SERVICE_ADDRESS}/24 dev enp2s0`);
  await check('server without Nyx');
};

/** One fault at a time. */
export const SINGLE_FAULTS = {
  'killed-primary': killedPrimary,
  'primary-power-cut': primaryWithoutPower,
  'replica-power-cut': replicaWithoutPower,
  switchover,
};

/** The rarer faults, mostly a second one before the first is repaired. */
export const FURTHER_FAULTS = {
  'killed-replica': killedReplica,
  'killed-twice': primaryKilledTwice,
  'killed-while-lagging': primaryKilledWhileReplicaLags,
  'killed-alone': primaryKilledAlone,
  'killed-before-connection': primaryKilledBeforeReplicaConnects,
  blackout,
  'stale-boots-first': staleNodeBootsFirst,
  'stale-starts-alone': staleReplicaStartsAlone,
  'stop-of-frozen-replica': stopOfFrozenReplica,
  'failover-test': failoverTest,
  'discarded-log': discardedLog,
  'abandoned-primary': abandonedPrimary,
};

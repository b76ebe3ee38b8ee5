/** Faults in which the cluster is restored from a backup, or the files of a database are replaced. */
import type { StatusView } from '@nyx/contract';
import { expect } from 'vitest';
import { HAS_BOOTED, HOLD } from '../services/host-cluster.ts';
import type { Roles } from './database.ts';
import { cutPower, type Fault, promote, rebuild, swapped, type Trial } from './trial.ts';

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

/** Does what the status asks until the nodes have these roles. The primary has the newest data. */
async function recoverAs(trial: Trial, roles: Roles): Promise<void> {
  const { pair } = trial;
  const untilAdvisedOr = async (command: string, isDone: (status: StatusView) => boolean): Promise<boolean> => {
    const isAdvised = ({ settled, verdict }: StatusView): boolean =>
      settled && verdict.problems.some(({ nextStep }) => nextStep?.text.includes(`nyxctl database ${command}`));
    await pair.untilStatus('both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
    return !isDone(await pair.untilStatus(`the step ${command}`, (status) => isDone(status) || isAdvised(status)));
  };
  if (await untilAdvisedOr('promote', (status) => pair.rolesIn(status) !== null)) await promote(trial, roles.primary);
  expect(await pair.untilPromoted()).toEqual(roles);
  if (await untilAdvisedOr('rebuild', (status) => pair.isRedundant(status))) await rebuild(trial, roles.replica);
  expect(await pair.untilRedundant()).toEqual(roles);
}

/** Cuts the power of the future replica, lets its peer commit more, and cuts its power too. Then restores the cluster. */
async function restoreAs(trial: Trial, roles: Roles, damage: Damage = {}): Promise<void> {
  const outage = async (): Promise<void> => {
    await cutPower(trial, roles.replica);
    await trial.writer.untilProgress();
    await trial.pair.powerOff(roles.primary);
  };
  await restore(trial, trial.pair.nodes, outage, damage);
  await recoverAs(trial, roles);
}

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
  const outage = async (): Promise<void> => {
    // The replica then has commits that it has only received. Redis confirms none that it has not applied.
    if (database.id !== 'redis') await pair.run(roles.replica, database.stopApplying?.begin ?? '');
    await trial.writer.untilProgress();
    await Promise.all(pair.nodes.map((node) => pair.powerOff(node)));
  };
  await restore(trial, [roles.primary], outage, { [roles.primary]: database.erase });
  await recoverAs(trial, swapped(roles));
  await trial.check('blackout, and restore of the last primary without its data');
};

/** Stops the database, changes its files, and starts it. Nyx keeps its state. */
async function whileStopped({ database, pair }: Trial, damage: Damage): Promise<void> {
  const [first = ''] = pair.nodes;
  await pair.run(first, `nyxctl stop ${database.id} --yes`);
  for (const node of pair.nodes) await pair.run(node, damage[node] ?? '');
  // The command reports a database that waits for an operator.
  await pair.ask(first, `nyxctl start ${database.id}`);
}

/** Copies the data of each node to `/root/older`, and lets the database commit more. Returns the roles after the restart. */
async function keepOlderData(trial: Trial): Promise<Roles> {
  const copy = `command -v rsync || apt-get install -y rsync; rsync -a --delete ${trial.database.directory}/ /root/older/`;
  await whileStopped(trial, Object.fromEntries(trial.pair.nodes.map((node) => [node, copy])));
  const roles = await trial.pair.untilRedundant();
  await trial.writer.untilProgress();
  return roles;
}

const olderDataOnPrimary: Fault = async (trial) => {
  const roles = await keepOlderData(trial);
  await whileStopped(trial, { [roles.primary]: `rsync -a --delete /root/older/ ${trial.database.directory}/` });
  await recoverAs(trial, swapped(roles));
  await trial.check('older data copied over that of the primary');
};

const primaryLosesData: Fault = async (trial, roles) => {
  if (!trial.database.loseData) return;
  await whileStopped(trial, { [roles.primary]: trial.database.loseData });
  await recoverAs(trial, swapped(roles));
  await trial.check('data files of the primary deleted');
};

const olderDataOnReplica: Fault = async (trial) => {
  const { directory } = trial.database;
  const roles = await keepOlderData(trial);
  const replaced = `cd ${directory}; find . -mindepth 1 -delete; cp -a /root/older/. .`;
  const copied = `rm -rf /root/older; cp -a ${directory}/. /root/older; ${replaced}`;
  await whileStopped(trial, { [roles.primary]: copied, [roles.replica]: replaced });
  await recoverAs(trial, roles);
  await trial.check('both directories replaced, that of the replica with older data');
};

export const REPLACED_DATA_FAULTS = {
  'restore-after-failover': restoreAfterFailover,
  'restore-after-divergence': restoreAfterDivergence,
  'restore-of-base-backup': restoreOfBaseBackup,
  'restore-with-empty-replica': restoreWithEmptyHost,
  'restore-of-empty-primary': restoreOfEmptyPrimary,
  'older-data-on-primary': olderDataOnPrimary,
  'primary-loses-data': primaryLosesData,
  'older-data-on-replica': olderDataOnReplica,
};

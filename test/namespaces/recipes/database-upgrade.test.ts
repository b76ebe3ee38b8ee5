/**
 * Upgrades sites that were built from the package and the database recipes of 1.0.0-rc.5, with a client that checks every
 * acknowledged write.
 *
 * `NYX_TEST_RECIPE` selects the cases. A list of databases, or `all`, runs both upgrades of each. A number, by default 0,
 * selects one case in rotation.
 */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { skipReasonForHosts } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS, currentPackage } from '../support/nyx-package.ts';
import { canRunSoftware } from '../support/permission.ts';
import { RELEASE, releasedPackage, skipReasonForRelease } from '../support/released-package.ts';
import type { Roles } from './databases/database.ts';
import { SINGLE_FAULTS } from './databases/faults.ts';
import { checker } from './databases/matrix.ts';
import {
  RELEASED_DATABASES,
  type ReleasedDatabase,
  setUpRelease,
  untilReplicating,
} from './databases/released-site.ts';
import { swapped, type Trial } from './databases/trial.ts';
import { Writer } from './databases/writer.ts';

/** The hosts share a disk, on which the synchronous writes of a package would hold up the commits. */
const UPGRADE = 'dpkg --force-unsafe-io --install /mnt/shared/newer.deb';

/** Returns the roles that the upgraded site must have. */
type Upgrade = (trial: Trial & { readonly database: ReleasedDatabase }, roles: Roles) => Promise<Roles>;

/** The last primary was started by the release, and gets the rule while it runs. */
const rolling: Upgrade = async ({ database, pair, check }, roles) => {
  const switchOver = async ({ primary }: Roles): Promise<void> => {
    await pair.run(primary, database.movesByStandby ? `nyxctl standby ${primary} --yes` : `nyxctl move ${database.id}`);
    await pair.untilPromoted(primary);
    if (database.movesByStandby) await pair.run(primary, `nyxctl unstandby ${primary}`);
    await untilReplicating(pair, database, primary);
  };
  const upgrade = async (node: string): Promise<void> => {
    const serverOf = () => pair.run(node, `head -n 1 ${database.pidFile}`);
    const before = await serverOf();
    await pair.run(node, UPGRADE);
    await pair.untilStatus('both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
    expect(await untilReplicating(pair, database)).toEqual(roles);
    await check(`upgrade of ${node === roles.primary ? 'the primary' : 'the replica'}`);
    expect(await serverOf()).toBe(before);
  };
  await upgrade(roles.replica);
  await switchOver(roles);
  await check('switchover to this version');
  await switchOver(swapped(roles));
  await check('switchover to the release');
  await upgrade(roles.primary);
  return roles;
};

const afterFullStop: Upgrade = async ({ pair }, roles) => {
  const onBoth = (script: string) => Promise.all(pair.nodes.map((node) => pair.run(node, script)));
  await pair.run(roles.primary, 'nyxctl cluster stop --all --yes');
  await onBoth('systemctl stop nyxd');
  await onBoth(UPGRADE);
  await onBoth('systemctl start nyxd');
  await pair.host(roles.primary).until('nyxctl cluster start --all');
  return roles;
};

const CASES = RELEASED_DATABASES.flatMap((database) => [
  { id: database.id, database, title: 'a rolling upgrade', upgrade: rolling },
  { id: database.id, database, title: 'an upgrade after a full stop', upgrade: afterFullStop },
]);

const selection = process.env.NYX_TEST_RECIPE || '0';
const selected = CASES.filter(({ id }, index) =>
  /^\d+$/.test(selection)
    ? index === Number(selection) % CASES.length
    : selection === 'all' || selection.split(',').includes(id),
);

const reason =
  skipReasonForRelease() ?? skipReasonForHosts() ?? (selected.length > 0 ? null : 'no database is selected');
if (reason !== null)
  process.stderr.write(`the upgrades of the databases of ${RELEASE.version} are skipped: ${reason}\n`);

describe.skipIf(!canRunSoftware || reason !== null).each(reason === null ? selected : CASES)(
  `$id of ${RELEASE.version}`,
  ({ database, title, upgrade }) => {
    const site = useHosts();

    beforeAll(() => {
      copyFileSync(releasedPackage(), join(site().shared, 'nyx.deb'));
      copyFileSync(currentPackage(), join(site().shared, 'newer.deb'));
    }, 2 * BUILD_DEADLINE_MS);

    it(`has the rule after ${title}, without a loss or a new copy`, { timeout: 3_600_000 }, async () => {
      const pair = await setUpRelease(site(), database);
      const writer = new Writer(site(), database, () => pair.describe());
      const trial = { database, pair, writer, check: checker(pair, writer, `${database.id}, ${title}`) };
      await trial.check('no fault');
      const roles = await upgrade(trial, await untilReplicating(pair, database));
      expect(await pair.untilRedundant()).toEqual(roles);
      await trial.check('current replica');
      for (const node of pair.nodes) expect(await pair.ask(node, `ls -d ${database.directory}.replaced-*`)).toBe('');

      // The release would promote this replica.
      await pair.dropPackets(roles.replica, [`ip daddr != 127.0.0.0/8 tcp dport ${database.port}`]);
      await pair.untilCopy(roles.replica, 'broken');
      await trial.check('blocked replication');
      expect((await pair.host(roles.primary).run(`nyxctl move ${database.id}`)).status).not.toBe(0);
      await pair.dropPackets(roles.replica, []);
      for (const fault of [SINGLE_FAULTS.switchover, SINGLE_FAULTS['primary-power-cut']])
        await fault(trial, await pair.untilRedundant());
    });
  },
);

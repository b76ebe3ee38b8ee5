/**
 * Runs the recipes as `docs/guides/recipes` prints them, on hosts with systemd, with a client that checks every acknowledged
 * write. For a database, it prints how long writes paused. `NYX_TEST_RELEASE` selects the hosts' Debian release.
 *
 * `NYX_TEST_RECIPE` selects the recipes. A list of pages such as `redis,nfs`, or `all`, runs every fault. A number, by default
 * 0, selects one recipe in rotation, and runs only the single faults of a database.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFailed } from 'vitest';
import { commandLinesIn } from '../../documentation/command-lines.ts';
import { Share } from '../../documentation/shares.ts';
import type { HostSite } from '../host-site.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { canMakeDisks, canRunSoftware } from '../support/permission.ts';
import { recipe } from '../support/recipes.ts';
import { skipReasonForSystemd } from '../systemd-host.ts';
import { type Database, DatabasePair, PASSWORD } from './databases/database.ts';
import { FURTHER_FAULTS, SINGLE_FAULTS } from './databases/faults.ts';
import { mariadb } from './databases/mariadb.ts';
import { postgresql } from './databases/postgresql.ts';
import { redis } from './databases/redis.ts';
import { Writer } from './databases/writer.ts';
import { docker } from './services/docker.ts';
import { installSoftware, startOnHosts, startOnSharedDisk } from './services/host-cluster.ts';
import { scheduledJob } from './services/scheduled-job.ts';
import { addResources, testService } from './services/service.ts';
import { testWarmStandby } from './services/warm-standby.ts';

const DATABASES: readonly Database[] = [redis, mariadb, postgresql];
const SERVICES = [
  { id: 'docker', on: docker },
  { id: 'scheduled-job', on: scheduledJob },
];
/** These recipes need a kernel of their own. Their programs are in `test/machines`. */
const IN_GUESTS = [{ id: 'nfs' }];
const WARM_STANDBY = { id: 'warm-standby' };
/** Each wait has its own deadline. On a busy machine, all faults of MariaDB together take more than half an hour. */
const LONG_DEADLINE_MS = 3_600_000;
const NAMES = [...DATABASES, ...SERVICES, ...IN_GUESTS, WARM_STANDBY].map(({ id }) => id);

const selection = process.env.NYX_TEST_RECIPE || '0';
const isRotating = /^\d+$/.test(selection);
const selected = isRotating ? NAMES[Number(selection) % NAMES.length] : selection;
const isSelected = ({ id }: { readonly id: string }): boolean =>
  selected === 'all' || selected?.split(',').includes(id) === true;
if (!NAMES.some((id) => isSelected({ id }))) throw new Error(`NYX_TEST_RECIPE names no recipe: ${selection}`);
const faults = isRotating ? SINGLE_FAULTS : [...SINGLE_FAULTS, ...FURTHER_FAULTS];

/** Leaves the command lines that only other recipes have to the runs of those recipes. */
function skipOtherRecipes(pages: Share, database: Database): void {
  const linesOf = (name: string): readonly string[] => commandLinesIn(recipe(name).text);
  const own = linesOf(database.id);
  for (const line of NAMES.flatMap(linesOf)) if (!own.includes(line)) pages.take(line);
}

const canRunHosts = canRunSoftware && canMakeDisks && skipReasonForSystemd() === null;

/** Starts a cluster, and follows the database's recipe until the replica is current. */
async function setUpDatabase(site: HostSite, database: Database, pages: Share): Promise<DatabasePair> {
  const cluster = await startOnHosts(site, '', '');
  const isDebian13 = (await site.first.must('cat /etc/debian_version')).startsWith('13');
  const page = recipe(database.id, isDebian13 ? database.onDebian13 : undefined);
  const pair = new DatabasePair(site, cluster, database, page, pages);
  onTestFailed(async () => {
    for (const { at, message } of await pair.eventsAfter(0)) process.stderr.write(`${at} ${message}\n`);
  });
  await installSoftware(site, page);
  await pair.untilStatus('both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
  await pair.runBlock(site.first.name, 'secret set', { nyxctl: `echo ${PASSWORD} | nyxctl` });
  await database.setUp(pair);
  await addResources(site.first, await site.first.must('nyxctl config show'), page.documents.join('\n'));
  await pair.untilRedundant();
  // A backup has the database's secret, also if the configuration does not use it.
  expect(await pair.run(site.first.name, 'nyxctl backup /run/first.nyx-backup 2>&1')).toContain(database.id);
  return pair;
}

describe.skipIf(!canRunHosts).each(DATABASES.filter(isSelected))('the recipe $id', (database) => {
  const site = useHosts();

  it('loses no acknowledged write, and gets no healthy host fenced', { timeout: LONG_DEADLINE_MS }, async () => {
    const pages = new Share('recipes');
    skipOtherRecipes(pages, database);
    const pair = await setUpDatabase(site(), database, pages);
    const writer = new Writer(site(), database);
    const check = async (event: string): Promise<void> => {
      const { acknowledged, lost, pauseMs } = await writer.tally();
      const pause = `longest pause ${(pauseMs / 1000).toFixed(1)} s at load ${loadavg()[0]?.toFixed(1)}`;
      process.stdout.write(`${database.id}, ${event}: ${acknowledged} acknowledged, ${lost.length} lost, ${pause}\n`);
      expect({ lost, fenced: pair.fenced }, event).toEqual({ lost: [], fenced: [] });
    };
    await check('no fault');
    for (const fault of faults) await fault({ database, pair, writer, check }, await pair.untilRedundant());
    expect(pages.left).toEqual([]);
    if (!isRotating) expect(pair.untried).toEqual([]);
  });
});

describe.skipIf(!canRunHosts).each(SERVICES.filter(isSelected))('the recipe $id', ({ id, on }) => {
  const site = useHosts();

  it('survives a switchover, a reboot and a power cut, and the return of a host restarts nothing', async () => {
    const cluster = await startOnSharedDisk(site());
    await installSoftware(site(), recipe(id));
    await testService(cluster, recipe(id), on(site()));
  });
});

describe.skipIf(!canRunHosts).each([WARM_STANDBY].filter(isSelected))('the recipe $id', () => {
  const site = useHosts();

  it('keeps its nginx process through a move and a power cut', () => testWarmStandby(site()));
});

describe.skipIf(!canRunSoftware).each(IN_GUESTS.filter(isSelected))('the recipe $id', ({ id }) => {
  it('passes every check in guests with DRBD', { timeout: LONG_DEADLINE_MS }, async ({ signal }) => {
    const program = join(import.meta.dirname, '..', '..', 'machines', `${id}-recipe.ts`);
    const child = spawn(process.execPath, [program], {
      stdio: ['ignore', 'inherit', 'inherit'],
      signal,
      killSignal: 'SIGKILL',
    });
    expect(await once(child, 'exit')).toEqual([0, null]);
  });
});

/**
 * Runs the recipes for databases and for services on the cluster's file system as `docs/guides/recipes` prints them, with a
 * client that checks every acknowledged write. For a database, it prints how long writes paused.
 *
 * `NYX_TEST_RECIPE` selects the recipes. A list of pages such as `redis,nfs`, or `all`, runs every fault. A number, by default
 * 0, selects one recipe in rotation, and runs only the single faults of a database.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFailed, onTestFinished } from 'vitest';
import { nodesConfiguration } from '../../../tools/lab/cluster-files.ts';
import type { ClusterSession } from '../../../tools/lab/cluster-session.ts';
import { commandLinesIn } from '../../documentation/command-lines.ts';
import { Share } from '../../documentation/shares.ts';
import { DEADLINE_MS, useCluster, useHosts } from '../support/lab-fixture.ts';
import { canMakeDisks, canRunSoftware } from '../support/permission.ts';
import { applyResources, recipe } from '../support/recipes.ts';
import { skipReasonForSystemd } from '../systemd-host.ts';
import { type Database, DatabasePair, PASSWORD } from './databases/database.ts';
import { FURTHER_FAULTS, SINGLE_FAULTS } from './databases/faults.ts';
import { mariadb } from './databases/mariadb.ts';
import { postgresql } from './databases/postgresql.ts';
import { redis } from './databases/redis.ts';
import { Writer } from './databases/writer.ts';
import { docker } from './services/docker.ts';
import { startOnSharedDisk } from './services/host-cluster.ts';
import { scheduledJob } from './services/scheduled-job.ts';
import { testService } from './services/service.ts';

const DATABASES: readonly Database[] = [redis, mariadb, postgresql];
const SERVICES = [
  { id: 'docker', on: docker },
  { id: 'scheduled-job', on: scheduledJob },
];
/** These recipes need a kernel of their own. Their programs are in `test/machines`. */
const IN_GUESTS = [{ id: 'nfs' }];
const GUESTS_DEADLINE_MS = 1_800_000;
const NAMES = [...DATABASES, ...SERVICES, ...IN_GUESTS].map(({ id }) => id);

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

async function printEvents(session: ClusterSession): Promise<void> {
  for (const { at, message } of await session.eventsAfter(0)) process.stderr.write(`${at} ${message}\n`);
}

describe.skipIf(!canRunSoftware).each(DATABASES.filter(isSelected))('the recipe $id', (database) => {
  const cluster = useCluster(
    { isWatched: false, configuration: nodesConfiguration({ nodes: 2, fencingTakesSeconds: 0 }) },
    (session) =>
      session.untilStatus('all nodes online', DEADLINE_MS, ({ nodes }) =>
        nodes.every(({ state }) => state === 'online'),
      ),
  );

  it('loses no acknowledged write', async () => {
    const session = cluster();
    onTestFailed(() => printEvents(session));
    const pages = new Share('recipes');
    skipOtherRecipes(pages, database);
    const pair = new DatabasePair(session, database, pages);
    await pair.runBlock('nyx-primary', 'secret set', { nyxctl: `echo ${PASSWORD} | nyxctl` });
    await database.setUp(pair);
    await applyResources(session, pair.recipe.documents.join('\n'));
    await pair.untilRedundant();

    const writer = await Writer.begin(session, database);
    onTestFinished(() => writer.end());
    const check = async (event: string): Promise<void> => {
      const { acknowledged, lost, pauseMs } = await writer.tally();
      const pause = `longest pause ${(pauseMs / 1000).toFixed(1)} s at load ${loadavg()[0]?.toFixed(1)}`;
      process.stdout.write(`${database.id}, ${event}: ${acknowledged} acknowledged, ${lost.length} lost, ${pause}\n`);
      expect(lost, event).toEqual([]);
    };
    await check('no fault');
    for (const fault of faults) await fault({ database, pair, writer, check }, await pair.untilRedundant());
    expect(pages.left).toEqual([]);
  });
});

const canRunHosts = canRunSoftware && canMakeDisks && skipReasonForSystemd() === null;

describe.skipIf(!canRunHosts).each(SERVICES.filter(isSelected))('the recipe $id', ({ id, on }) => {
  const site = useHosts();

  it('survives a switchover, a reboot and a power cut, and the return of a host restarts nothing', async () => {
    await testService(await startOnSharedDisk(site()), recipe(id), on(site()));
  });
});

describe.skipIf(!canRunSoftware).each(IN_GUESTS.filter(isSelected))('the recipe $id', ({ id }) => {
  it('passes every check in guests with DRBD', { timeout: GUESTS_DEADLINE_MS }, async ({ signal }) => {
    const program = join(import.meta.dirname, '..', '..', 'machines', `${id}-recipe.ts`);
    const child = spawn(process.execPath, [program], {
      stdio: ['ignore', 'inherit', 'inherit'],
      signal,
      killSignal: 'SIGKILL',
    });
    expect(await once(child, 'exit')).toEqual([0, null]);
  });
});

/**
 * Runs the database recipes of `docs/guides/recipes.md` as printed, with a client that checks every acknowledged write.
 * It prints how long writes paused.
 *
 * `NYX_TEST_RECIPE` selects the recipes. A resource ID such as `redis`, or `all`, runs every fault. A number, by default
 * 0, selects one recipe in rotation and runs only the single faults.
 */
import { loadavg } from 'node:os';
import { describe, expect, it, onTestFailed, onTestFinished } from 'vitest';
import { nodesConfiguration } from '../../tools/lab/cluster-files.ts';
import type { ClusterSession } from '../../tools/lab/cluster-session.ts';
import { commandLinesIn } from '../documentation/command-lines.ts';
import { Share } from '../documentation/shares.ts';
import { DEADLINE_MS, useCluster } from './bed.ts';
import { type Database, DatabasePair } from './databases/database.ts';
import { FURTHER_FAULTS, SINGLE_FAULTS } from './databases/faults.ts';
import { mariadb } from './databases/mariadb.ts';
import { postgresql } from './databases/postgresql.ts';
import { redis } from './databases/redis.ts';
import { Writer } from './databases/writer.ts';
import { canRunSoftware } from './permission.ts';
import { applyResources, recipe } from './recipes.ts';

const DATABASES: readonly Database[] = [redis, mariadb, postgresql];

const selection = process.env.NYX_TEST_RECIPE || '0';
const isRotating = /^\d+$/.test(selection);
const selected = DATABASES.filter(({ id }, index) =>
  isRotating ? index === Number(selection) % DATABASES.length : selection === id || selection === 'all',
);
if (selected.length === 0) throw new Error(`NYX_TEST_RECIPE names no recipe: ${selection}`);
const faults = isRotating ? SINGLE_FAULTS : [...SINGLE_FAULTS, ...FURTHER_FAULTS];

/** Leaves the command lines that only other recipes have to the runs of those recipes. */
function skipOtherRecipes(pages: Share, database: Database): void {
  const linesOf = ({ heading }: Database): readonly string[] => commandLinesIn(recipe(heading).text);
  const own = linesOf(database);
  for (const line of DATABASES.flatMap(linesOf)) if (!own.includes(line)) pages.take(line);
}

async function printEvents(session: ClusterSession): Promise<void> {
  for (const { at, message } of await session.eventsAfter(0)) process.stderr.write(`${at} ${message}\n`);
}

describe.skipIf(!canRunSoftware).each(selected)('the recipe for $heading', (database) => {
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
    const pages = new Share('databases');
    skipOtherRecipes(pages, database);
    const pair = new DatabasePair(session, database, pages);
    await database.setUp(pair);
    await applyResources(session, pair.recipe.documents.join('\n'));
    await pair.untilRedundant();

    const writer = await Writer.begin(session, database);
    onTestFinished(() => writer.end());
    const check = async (event: string): Promise<void> => {
      const { acknowledged, lost, pauseMs } = await writer.tally();
      const pause = `longest pause ${(pauseMs / 1000).toFixed(1)} s at load ${loadavg()[0]?.toFixed(1)}`;
      process.stdout.write(
        `${database.heading}, ${event}: ${acknowledged} acknowledged, ${lost.length} lost, ${pause}\n`,
      );
      expect(lost, event).toEqual([]);
    };
    await check('no fault');
    for (const fault of faults) await fault({ database, pair, writer, check }, await pair.untilRedundant());
    expect(pages.left).toEqual([]);
  });
});

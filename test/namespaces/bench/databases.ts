/**
 * `pnpm bench databases [--runs N] [--only ROW,...]` measures how long the writes to a replicated database pause in a
 * switchover, after a killed server, and after a power cut of the primary. It needs root, and the packages of
 * `pnpm lab packages --install --software`.
 *
 * The rows are `postgresql`, `mariadb` and `redis` with Nyx, and `patroni` and `patroni-fastest`. Each gets two new hosts.
 * The benchmark prints one JSON object for each row, and fails if an acknowledged write is lost.
 */
import { loadavg } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { spreadOf } from '../../../tools/bench/statistics.ts';
import { HostSite } from '../host-site.ts';
import type { Roles } from '../recipes/databases/database.ts';
import { mariadb } from '../recipes/databases/mariadb.ts';
import { postgresql } from '../recipes/databases/postgresql.ts';
import { redis } from '../recipes/databases/redis.ts';
import { Writer } from '../recipes/databases/writer.ts';
import { nyxWith } from './nyx-database.ts';
import { patroniWith, SHORTEST_TIMING } from './patroni.ts';
import type { Product, ReplicatedDatabase } from './replicated-database.ts';

const ROWS: Readonly<Record<string, Product>> = {
  postgresql: nyxWith(postgresql),
  patroni: patroniWith(),
  'patroni-fastest': patroniWith(SHORTEST_TIMING),
  mariadb: nyxWith(mariadb),
  redis: nyxWith(redis),
};

const EVENTS: Readonly<Record<string, (product: ReplicatedDatabase, roles: Roles) => Promise<unknown>>> = {
  switchover: (product, roles) => product.switchOver(roles),
  'killed server': ({ run, database }, { primary }) => run(primary, `kill -KILL "$(head -n 1 ${database.pidFile})"`),
  'power cut': (product, { primary }) => product.powerOff(primary),
};

/** The longest interval at which a product looks at its server. The runs spread their faults evenly over it. */
const CYCLE_MS = 10_000;

async function measure(site: HostSite, product: ReplicatedDatabase, runs: number) {
  await product.run((await product.untilRedundant()).primary, product.database.createTable);
  const writer = new Writer(site, product.database, product.describe);
  const longestPauseMs = async (): Promise<number> => {
    const { lost, pauseMs } = await writer.tally();
    if (lost.length > 0) throw new Error(`${lost.length} acknowledged writes are lost`);
    return Math.round(pauseMs);
  };
  const pausesMs = new Map<string, number[]>();
  for (let run = 0; run < runs; run++) {
    for (const [event, cause] of Object.entries(EVENTS)) {
      const roles = await product.untilRedundant();
      await pause(((run + 0.5) / runs) * CYCLE_MS);
      await longestPauseMs();
      await cause(product, roles);
      pausesMs.getOrInsert(event, []).push(await longestPauseMs());
      if (event === 'power cut') product.powerOn(roles.primary);
    }
  }
  return Object.fromEntries(pausesMs.entries().map(([event, each]) => [event, spreadOf(each)]));
}

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '5' }, only: { type: 'string', default: Object.keys(ROWS).join() } },
});
const runs = Number(values.runs);
const rows = Object.entries(ROWS).filter(([name]) => values.only.split(',').includes(name));
if (!Number.isInteger(runs) || runs < 1 || rows.length !== values.only.split(',').length || process.getuid?.() !== 0) {
  process.stderr.write(`Run this as root, with a positive --runs, and --only of: ${Object.keys(ROWS).join(', ')}\n`);
  process.exit(2);
}

for (const [row, begin] of rows) {
  const site = await HostSite.begin();
  try {
    const pauseMs = await measure(site, await begin(site), runs);
    process.stdout.write(`${JSON.stringify({ row, runs, load: Math.round(loadavg()[1] ?? 0), pauseMs })}\n`);
  } finally {
    await site.end();
  }
}

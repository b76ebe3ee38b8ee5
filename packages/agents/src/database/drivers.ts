/** The drivers of the replicated databases, keyed by full agent name. */
import type { DatabaseDriver } from './driver.ts';
import { mariadbDriver } from './mariadb/mariadb-driver.ts';
import { postgresqlDriver } from './postgresql/postgresql-driver.ts';
import { redisDriver } from './redis/redis-driver.ts';

export const DATABASE_DRIVERS: ReadonlyMap<string, DatabaseDriver> = new Map([
  ['ocf:nyx:mariadb', mariadbDriver],
  ['ocf:nyx:pgsqlms', postgresqlDriver],
  ['ocf:nyx:redis', redisDriver],
]);

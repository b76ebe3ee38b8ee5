/** The agent `ocf:nyx:pgsqlms`: a PostgreSQL primary and its standby. See `docs/guides/recipes/postgresql.md`. */
import { type DatabaseDriver, driverParameter } from '../driver.ts';
import { Installation } from './installation.ts';
import { PostgresqlServer } from './postgresql-server.ts';

const ACTION = { intervalMs: null, depth: 0, role: null, automatic: false };

export const postgresqlDriver: DatabaseDriver = {
  metadata: {
    name: 'pgsqlms',
    version: '2.0',
    shortDescription: 'Manages a PostgreSQL primary and its synchronous standby',
    parameters: [
      driverParameter('bindir', 'The directory of postgres and psql'),
      driverParameter('pgdata', 'The directory of postgresql.conf'),
      driverParameter('datadir', 'The data directory'),
      driverParameter('system_user', 'The user that runs the server', 'postgres'),
      driverParameter('pghost', 'The directory of the socket', '/var/run/postgresql'),
      driverParameter('pgport', 'The port of the server', '5432', 'integer'),
      driverParameter('start_opts', 'Further arguments of the server', ''),
    ],
    actions: [
      ...['start', 'stop', 'promote', 'demote'].map((name) => ({ ...ACTION, name, timeoutMs: 120_000 })),
      { ...ACTION, name: 'monitor', role: 'Promoted', intervalMs: 2000, timeoutMs: 60_000 },
      { ...ACTION, name: 'monitor', role: 'Unpromoted', intervalMs: 5000, timeoutMs: 60_000 },
    ],
  },
  open: (settings) => new PostgresqlServer(new Installation(settings)),
};

/** Connects the PostgreSQL recipe to the test of the recipes. */
import { SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { runOn, withLocalPostgres } from '../recipes.ts';
import type { Database } from './database.ts';

const CLIENT = `psql 'host=${SERVICE_ADDRESS} user=application password=application' -qAt -v ON_ERROR_STOP=1`;

const APPLICATION = `CREATE ROLE application LOGIN PASSWORD 'application';
CREATE DATABASE application OWNER application;
\\connect application
SET ROLE application;
CREATE TABLE written (n int PRIMARY KEY);`;

export const postgresql: Database = {
  heading: 'PostgreSQL',
  id: 'postgresql',
  write: `sed 's/.*/INSERT INTO written VALUES (&) RETURNING n;/' | ${CLIENT}`,
  read: `${CLIENT} -c 'SELECT n FROM written'`,
  kill: withLocalPostgres('kill -KILL "$(head -n 1 /var/lib/postgresql/15/main/postmaster.pid)"'),

  async setUp(pair) {
    const { session } = pair;
    const [first = '', second = ''] = session.nodes;
    const installed = withLocalPostgres('rm -rf /etc/postgresql/15\npg_createcluster 15 main -- --no-sync >&2');
    await Promise.all(session.nodes.map((node) => runOn(session, node, installed)));
    await runOn(session, first, withLocalPostgres('pg_ctlcluster 15 main start'));
    await pair.runBlock(first, 'CREATE ROLE');
    await runOn(session, first, `runuser -u postgres -- psql -v ON_ERROR_STOP=1 <<'END'\n${APPLICATION}\nEND`);
    for (const node of session.nodes) await pair.runBlock(node, '.pgpass');
    await pair.runBlock(second, 'pg_basebackup -h nyx-primary');
    await runOn(session, first, withLocalPostgres('pg_ctlcluster 15 main stop'));
  },

  async isReplicating(pair, { replica }) {
    const query = `/run/nyx/programs/crm_attribute -l forever -N ${replica} -n postgresql-data-status -G -q`;
    return (await pair.ask(replica, query)) === 'STREAMING|SYNC';
  },

  async switchOver(pair, { primary }) {
    await pair.runBlock(primary, 'PGSQL.lock');
  },

  async rejoin(pair, { replica }) {
    await pair.runBlock(replica, 'PGSQL.lock');
  },
};

/** Connects the PostgreSQL recipe to the test of the recipes. */
import { DEADLINE_MS } from '../../../../tools/lab/deadline.ts';
import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import { runOn, withLocalPostgres } from '../../support/recipes.ts';
import type { Database, DatabasePair, Roles } from './database.ts';

/** Bypasses Debian's wrapper and TLS, which cost more CPU time than the writes. */
const CLIENT = withLocalPostgres(
  `/usr/lib/postgresql/15/bin/psql 'host=${SERVICE_ADDRESS} user=application password=application sslmode=disable' -qAt -v ON_ERROR_STOP=1`,
);

const APPLICATION = `CREATE ROLE application LOGIN PASSWORD 'application';
CREATE DATABASE application OWNER application;
\\connect application
SET ROLE application;
CREATE TABLE written (n int PRIMARY KEY);`;

/** Gives a lab node what a host has: the socket directory and the package's database. */
const INSTALLED = withLocalPostgres(`cat >/srv/at-boot <<END
install -d -o postgres -g postgres /run/postgresql
END
sh -e /srv/at-boot
rm -rf /etc/postgresql/15
pg_createcluster 15 main -- --no-sync >&2`);

async function rebuild(pair: DatabasePair, { replica }: Roles): Promise<void> {
  await pair.runBlock(replica, 'nyxctl cleanup');
}

export const postgresql: Database = {
  id: 'postgresql',
  write: `sed 's/.*/INSERT INTO written VALUES (&) RETURNING n;/' | ${CLIENT}`,
  read: `${CLIENT} -c 'SELECT n FROM written'`,
  kill: withLocalPostgres('kill -KILL "$(head -n 1 /var/lib/postgresql/15/main/postmaster.pid)"'),
  delayReplica: `runuser -u postgres -- psql -c 'SELECT pg_wal_replay_pause()' -c 'SELECT pg_sleep(15)' -c 'SELECT pg_wal_replay_resume()' >/dev/null 2>&1 &`,

  async setUp(pair) {
    const { session } = pair;
    const [first = '', second = ''] = session.nodes;
    await Promise.all(session.nodes.map((node) => runOn(session, node, INSTALLED)));
    await runOn(session, first, withLocalPostgres('pg_ctlcluster 15 main start'));
    for (const node of session.nodes) await pair.runBlock(node, 'pg_hba.conf');
    await pair.runBlock(first, 'CREATE ROLE');
    await runOn(session, first, `runuser -u postgres -- psql -v ON_ERROR_STOP=1 <<'END'\n${APPLICATION}\nEND`);
    await pair.runBlock(second, 'PRIMARY', { PRIMARY: first });
    await pair.runLine(first, withLocalPostgres('pg_ctlcluster 15 main stop'));
  },

  async isReplicating(pair, { primary, replica }) {
    const script = `cd /run/nyx/programs
      ./crm_attribute -q -l forever -N ${replica} -n postgresql-outdated
      ./crm_master -q -l forever -N ${replica} -r postgresql
      runuser -u postgres -- psql -Atc 'SELECT sync_state FROM pg_stat_replication'`;
    return (await pair.ask(primary, script)) === 'no\n1000\nsync';
  },

  async switchOver(pair, { primary }) {
    await pair.runLine(primary, 'nyxctl move postgresql');
  },

  async rejoin(pair, roles) {
    // After an interrupted crash recovery, PAF promotes the standby, and the former primary is already a standby itself.
    const wasDemoted = (await pair.ask(roles.replica, 'ls /var/lib/postgresql/15/main/standby.signal')) !== '';
    if (!wasDemoted)
      await pair.session.untilStatus('a refused start on the former primary', DEADLINE_MS, ({ failures }) =>
        failures.some(({ node, reason }) => node === roles.replica && reason.includes('needs a new copy')),
      );
    await rebuild(pair, roles);
  },

  rebuild,
};

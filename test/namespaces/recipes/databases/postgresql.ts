/** Connects the PostgreSQL recipe to the test of the recipes. */
import { expect } from 'vitest';
import { POSTGRESQL_VERSION } from '../../../../tools/lab/packages.ts';
import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import type { Database } from './database.ts';

/** Bypasses Debian's wrapper and TLS, which cost more CPU time than the writes. */
const CLIENT = `/usr/lib/postgresql/${POSTGRESQL_VERSION}/bin/psql 'host=${SERVICE_ADDRESS} user=application password=application sslmode=disable' -qAt -v ON_ERROR_STOP=1`;

const APPLICATION = `CREATE ROLE application LOGIN PASSWORD 'application';
CREATE DATABASE application OWNER application;
\\connect application
SET ROLE application;
CREATE TABLE written (n int PRIMARY KEY);`;

/** Has the effect of more writes than `wal_keep_size`. */
const REMOVE_WAL = `ALTER SYSTEM SET wal_keep_size = 0;
SELECT pg_reload_conf();
${'CHECKPOINT; SELECT pg_switch_wal();\n'.repeat(3)}CHECKPOINT;
ALTER SYSTEM RESET wal_keep_size;
SELECT pg_reload_conf();`;

const SETTINGS = '/var/lib/postgresql/*/main/postgresql.auto.conf';

const asSuperuser = (statements: string): string =>
  `runuser -u postgres -- psql -v ON_ERROR_STOP=1 <<'END'\n${statements}\nEND`;

export const postgresql: Database = {
  id: 'postgresql',
  write: `sed 's/.*/INSERT INTO written VALUES (&) RETURNING n;/' | ${CLIENT}`,
  read: `${CLIENT} -c 'SELECT n FROM written'`,
  kill: 'kill -KILL "$(head -n 1 /var/lib/postgresql/*/main/postmaster.pid)"',
  erase: `cd /var/lib/postgresql/*/; rm -r main; runuser -u postgres -- /usr/lib/postgresql/*/bin/initdb --no-sync main`,
  directory: '/var/lib/postgresql/*/main',
  delayReplica: `runuser -u postgres -- psql -c 'SELECT pg_wal_replay_pause()' -c 'SELECT pg_sleep(15)' -c 'SELECT pg_wal_replay_resume()' >/dev/null 2>&1 &`,

  onDebian13: (page) => page.replaceAll(/\b15\b/g, '17'),

  sortKeyOf: (description) =>
    description.startsWith('timeline') ? description.replace(/\b[\dA-F]+\b/g, (number) => number.padStart(8, '0')) : '',

  async setUp(pair) {
    const [first = '', second = ''] = pair.nodes;
    const [stop = ''] = pair.recipe.text.match(/pg_ctlcluster \d+ main stop/) ?? [];
    for (const node of pair.nodes) await pair.runBlock(node, 'pg_hba.conf');
    await pair.runBlock(first, 'CREATE ROLE');
    await pair.run(first, asSuperuser(APPLICATION));
    await pair.runBlock(second, 'PRIMARY', { PRIMARY: first });
    await pair.runLine(first, stop);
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

  rejoin: (pair, roles) => pair.rebuild(roles),

  async breakReplica(pair, { primary, replica }) {
    const untilRebuildFor = (reason: string) =>
      pair.untilStatus(
        `the rebuild as the step for: ${reason}`,
        ({ settled, verdict }) =>
          settled &&
          verdict.problems.some(
            (each) => JSON.stringify(each).includes(reason) && each.nextStep?.text.includes('rebuild-replica'),
          ),
      );
    await pair.run(replica, `nyxctl standby ${replica} --yes; echo 'max_wal_senders = 5' | tee -a ${SETTINGS}`);
    expect(await pair.ask(replica, `nyxctl unstandby ${replica}; nyxctl status --details`)).toMatch(
      /max_wal_senders\s+is\s+lower/,
    );
    await pair.run(replica, `sed -i '$d' ${SETTINGS}; nyxctl standby ${replica} --yes; nyxctl cleanup`);
    await pair.run(primary, asSuperuser(REMOVE_WAL));
    // This command and the cleanup report the failed start.
    await pair.ask(replica, `nyxctl unstandby ${replica}`);
    await untilRebuildFor('cannot stream');
    await pair.ask(replica, 'truncate -s 0 /var/lib/postgresql/*/main/global/pg_control; nyxctl cleanup');
    await untilRebuildFor('does not start');
    await pair.ask(replica, 'rm -r /var/lib/postgresql/*/main; nyxctl cleanup');
    await untilRebuildFor('has no data');
  },
};

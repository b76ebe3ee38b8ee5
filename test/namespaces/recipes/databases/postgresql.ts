/** Connects the PostgreSQL recipe to the test of the recipes. */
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

const asSuperuser = (statements: string): string =>
  `runuser -u postgres -- psql -v ON_ERROR_STOP=1 <<'END'\n${statements}\nEND`;

const inBackground = (command: string): string =>
  `(cd /; runuser -u postgres -- ${command}) </dev/null >/dev/null 2>&1 &`;

const DIRECTORY = '/var/lib/postgresql/*/main';

/** Runs `commands` beside a server that is started by hand, as a primary. */
const byHand = (commands: string): string => `version=$(ls /etc/postgresql); rm -f ${DIRECTORY}/standby.signal
  pg_ctlcluster --skip-systemctl-redirect $version main start -- -o '-c listen_addresses= -c synchronous_commit=local'
  ${commands}
  pg_ctlcluster --skip-systemctl-redirect $version main stop`;

export const postgresql: Database = {
  id: 'postgresql',
  port: 5432,
  directory: DIRECTORY,
  pidFile: `${DIRECTORY}/postmaster.pid`,
  // A copy of this machine may lack the links that the package creates.
  prepare: 'systemctl enable postgresql.service',
  createTable: asSuperuser(APPLICATION),
  write: `sed 's/.*/INSERT INTO written VALUES (&) RETURNING n;/' | ${CLIENT}`,
  read: `${CLIENT} -c 'SELECT n FROM written'`,
  grow: (mebibytes) =>
    asSuperuser(`CREATE TABLE IF NOT EXISTS ballast (text text);
      INSERT INTO ballast SELECT repeat('x', 1000) FROM generate_series(1, ${mebibytes * 900});`),
  stopApplying: {
    begin: asSuperuser('SELECT pg_wal_replay_pause();'),
    end: asSuperuser('SELECT pg_wal_replay_resume();'),
  },
  delayReplica: inBackground(
    `psql -c 'SELECT pg_wal_replay_pause()' -c 'SELECT pg_sleep(15)' -c 'SELECT pg_wal_replay_resume()'`,
  ),
  backup: inBackground('pg_basebackup --checkpoint=fast --max-rate=2M --pgdata=/tmp/backup-$$'),
  discardLog: asSuperuser(REMOVE_WAL),
  erase: `cd /var/lib/postgresql/*/; rm -r main; runuser -u postgres -- /usr/lib/postgresql/*/bin/initdb --no-sync main`,
  loseData: `rm -r ${DIRECTORY}`,
  baseBackup: `cd /var/lib/postgresql/*/
    ${byHand('runuser -u postgres -- pg_basebackup --checkpoint=fast --pgdata=restored')}
    rm -r main; mv restored main`,
  onDebian13: (page) => page.replaceAll(/\b15\b/g, '17'),
  diverge: byHand(asSuperuser('CREATE TABLE unreplicated AS SELECT generate_series(1, 200000);')),
};

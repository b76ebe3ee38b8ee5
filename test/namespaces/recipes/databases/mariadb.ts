/** Connects the MariaDB recipe to the test of the recipes. */

import { expect } from 'vitest';
import { waitFor } from '../../../../tools/lab/deadline.ts';
import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import { procedureOf } from '../../../documentation/procedures.ts';
import { type Database, type DatabasePair, RECOVERY_DEADLINE_MS } from './database.ts';

const CLIENT = `mariadb -h ${SERVICE_ADDRESS} -u application -papplication --skip-reconnect --unbuffered -N application`;

const APPLICATION = `CREATE DATABASE application;
CREATE TABLE application.written (n int PRIMARY KEY);
GRANT ALL ON application.* TO application IDENTIFIED BY 'application';`;

/** Runs `script` on `node`, and waits for a new error 1236 in the event log and for that error in the status. */
async function causeError1236(pair: DatabasePair, node: string, script: string): Promise<void> {
  const before = (await pair.untilStatus('a status')).lastEvent;
  await pair.ask(node, script);
  await waitFor('error 1236 in the event log', RECOVERY_DEADLINE_MS, async () =>
    (await pair.eventsAfter(before)).some(({ kind, message }) => kind === 'failure' && message.includes('(1236)')),
  );
  await waitFor('error 1236 in the status', RECOVERY_DEADLINE_MS, async () =>
    (await pair.ask(node, 'nyxctl status')).includes('(1236)'),
  );
}

export const mariadb: Database = {
  id: 'mariadb',
  write: `sed 's/.*/INSERT INTO written VALUES (&); SELECT &;/' | ${CLIENT}`,
  read: `${CLIENT} -e 'SELECT n FROM written'`,
  kill: 'kill -KILL "$(cat /run/mysqld/mysqld.pid)"',
  delayReplica: `mariadb -e 'LOCK TABLES application.written READ; DO SLEEP(15)' >/dev/null 2>&1 &`,
  startsUnconnected: true,
  erase: 'rm -r /var/lib/mysql; mariadb-install-db --user=mysql --skip-test-db --skip-log-bin',
  baseBackup: `apt-get install --yes mariadb-backup
    service mariadb start
    for step in backup prepare; do mariadb-backup --$step --target-dir=/var/tmp/base; done
    service mariadb stop
    rm -r /var/lib/mysql
    mariadb-backup --move-back --target-dir=/var/tmp/base
    chown -R mysql: /var/lib/mysql`,
  diverge: `service mariadb start
    mariadb -e 'SET GLOBAL innodb_flush_log_at_trx_commit = 0; CREATE TABLE application.unreplicated (n int)'
    seq 20000 | sed 's/.*/INSERT INTO unreplicated VALUES (&);/' | mariadb application
    service mariadb stop`,

  async setUp(pair) {
    const [first = '', second = ''] = pair.nodes;
    for (const node of pair.nodes) await pair.runBlock(node, '90-cluster.cnf');
    await pair.runBlock(first, 'CREATE USER');
    await pair.run(first, `mariadb -e "${APPLICATION}"`);
    await pair.runBlock(second, 'mariadb-dump', { PRIMARY: first });
    await pair.runLine(first, 'service mariadb stop');
  },

  async isReplicating(pair, { primary, replica }) {
    const source = await pair.ask(primary, `mariadb -N -e "SHOW STATUS LIKE 'Rpl_semi_sync_master_status'"`);
    const threads = await pair.ask(replica, `mariadb -e 'SHOW SLAVE STATUS\\G'`);
    const wanted = ['Slave_IO_Running: Yes', 'Slave_SQL_Running: Yes', 'Seconds_Behind_Master: 0'];
    return source.endsWith('ON') && wanted.every((line) => threads.includes(line));
  },

  async switchOver(pair, { primary }) {
    await pair.runLine(primary, 'nyxctl standby NODE --yes');
    await pair.untilPromoted(primary);
    await pair.runLine(primary, 'nyxctl unstandby NODE');
  },

  async resumeAlone(pair, primary) {
    await pair.untilRunning(primary);
    await pair.runBlock(primary, 'crm_attribute');
  },

  async breakReplica(pair, { replica }) {
    // Root may write to a read-only server, so the replica gets a commit that the primary lacks.
    await causeError1236(pair, replica, "mariadb -e 'STOP SLAVE; CREATE DATABASE stray; START SLAVE'");
    // Troubleshooting says that this command does not help, and refers to the recipe for the rest.
    expect(procedureOf('A MariaDB replica fails with error 1236').commands).toEqual(['nyxctl cleanup']);
    await causeError1236(pair, replica, 'nyxctl cleanup');
  },
};

/** Connects the MariaDB recipe to the test of the recipes. */

import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import type { Database } from './database.ts';

/** On Debian 13, five TLS handshakes a second would load the machine, and lengthen the measured pauses. */
const CLIENT = `mariadb --skip-ssl -h ${SERVICE_ADDRESS} -u application -papplication --skip-reconnect --unbuffered -N application`;

const APPLICATION = `CREATE DATABASE application;
CREATE TABLE application.written (n int PRIMARY KEY);
GRANT ALL ON application.* TO application IDENTIFIED BY 'application';`;

/** The units are masked, so the server is started by hand. */
const withServer = (script: string): string => `install -d -o mysql /run/mysqld
  mariadbd --user=mysql --skip-networking --innodb-flush-log-at-trx-commit=0 >/dev/null 2>&1 &
  until mariadb-admin ping >/dev/null 2>&1; do kill -0 $!; sleep 0.2; done
  ${script}
  mariadb-admin shutdown; wait`;

export const mariadb: Database = {
  id: 'mariadb',
  write: `sed 's/.*/INSERT INTO written VALUES (&); SELECT &;/' | ${CLIENT}`,
  read: `${CLIENT} -e 'SELECT n FROM written'`,
  port: 3306,
  directory: '/var/lib/mysql',
  pidFile: '/run/mysqld/mysqld.pid',
  createTable: `mariadb -e "${APPLICATION}"`,
  grow: (mebibytes) => `mariadb application -e "CREATE TABLE IF NOT EXISTS ballast (n serial, text text);
    INSERT INTO ballast (text) SELECT repeat('x', 1000) FROM seq_1_to_${mebibytes * 900}"`,
  stopApplying: { begin: `mariadb -e 'STOP SLAVE SQL_THREAD'`, end: `mariadb -e 'START SLAVE SQL_THREAD'` },
  flush: `mariadb -e 'FLUSH PRIVILEGES'`,
  backup: `mariadb -e 'FLUSH TABLES WITH READ LOCK; DO SLEEP(15)' >/dev/null 2>&1 &`,
  delayReplica: `mariadb -e 'LOCK TABLES application.written READ; DO SLEEP(15)' >/dev/null 2>&1 &`,
  erase: 'rm -r /var/lib/mysql; mariadb-install-db --user=mysql --skip-test-db --skip-log-bin',
  discardLog: `first() { mariadb -Ne 'SHOW BINARY LOGS' | head -n 1 | cut -f 1; }
    needed=$(mariadb -Ne 'SHOW MASTER STATUS' | cut -f 1)
    mariadb -e '/*M!110401 SET GLOBAL slave_connections_needed_for_purge = 0 */; FLUSH BINARY LOGS'
    until [ "$(first)" \\> "$needed" ]; do mariadb -e 'PURGE BINARY LOGS BEFORE NOW()'; sleep 0.5; done`,
  baseBackup: `apt-get install --yes mariadb-backup
    ${withServer('for step in backup prepare; do mariadb-backup --$step --target-dir=/var/tmp/base; done')}
    rm -r /var/lib/mysql
    mariadb-backup --move-back --target-dir=/var/tmp/base
    chown -R mysql: /var/lib/mysql`,
  diverge: withServer(`mariadb -e 'CREATE TABLE application.unreplicated (n int)'
    seq 2000 | sed 's/.*/INSERT INTO unreplicated VALUES (&);/' | mariadb application`),
};

/** Connects the MariaDB recipe to the test of the recipes. */

import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import type { Database } from './database.ts';

const CLIENT = `mariadb -h ${SERVICE_ADDRESS} -u application -papplication --skip-reconnect --unbuffered -N application`;

const APPLICATION = `CREATE DATABASE application;
CREATE TABLE application.written (n int PRIMARY KEY);
GRANT ALL ON application.* TO application IDENTIFIED BY 'application';`;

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
  backup: `mariadb -e 'FLUSH TABLES WITH READ LOCK; DO SLEEP(15)' >/dev/null 2>&1 &`,
  delayReplica: `mariadb -e 'LOCK TABLES application.written READ; DO SLEEP(15)' >/dev/null 2>&1 &`,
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
};

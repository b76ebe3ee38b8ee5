/** Connects the MariaDB recipe to the test of the recipes. */
import { SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { runOn } from '../recipes.ts';
import type { Database } from './database.ts';

const CLIENT = `mariadb -h ${SERVICE_ADDRESS} -u application -papplication --skip-reconnect --unbuffered -N application`;

/** Lab nodes have the package's directories in `/var`, but not its files. */
const FRESH_PACKAGE = 'rm -rf /var/lib/mysql; mariadb-install-db --user=mysql --skip-test-db';

const APPLICATION = `CREATE DATABASE application;
CREATE TABLE application.written (n int PRIMARY KEY);
GRANT ALL ON application.* TO application IDENTIFIED BY 'application';`;

export const mariadb: Database = {
  id: 'mariadb',
  write: `sed 's/.*/INSERT INTO written VALUES (&); SELECT &;/' | ${CLIENT}`,
  read: `${CLIENT} -e 'SELECT n FROM written'`,
  kill: 'kill -KILL "$(cat /run/mysqld/mysqld.pid)"',
  delayReplica: `mariadb -e 'LOCK TABLES application.written READ; DO SLEEP(15)' >/dev/null 2>&1 &`,

  async setUp(pair) {
    const [first = '', second = ''] = pair.session.nodes;
    await runOn(pair.session, first, FRESH_PACKAGE);
    for (const node of pair.session.nodes) await pair.runBlock(node, '90-cluster.cnf');
    await pair.runBlock(first, 'secret set', { nyxctl: 'echo r7Lc2xWp | nyxctl' });
    await pair.runBlock(first, 'CREATE USER');
    await runOn(pair.session, first, `mariadb -e "${APPLICATION}"`);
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

  async rebuild(pair, { primary, replica }) {
    await pair.runLine(replica, 'nyxctl standby NODE');
    await pair.runBlock(replica, 'mariadb-dump', { PRIMARY: primary });
    await pair.runLine(replica, 'nyxctl unstandby NODE');
  },
};

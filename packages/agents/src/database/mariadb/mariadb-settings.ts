/** The parameters of `ocf:nyx:mariadb`. */
import { driverParameter, type ServerLayout } from '../driver.ts';

const DESCRIPTIONS = {
  replication_user: ['The database user for replication', 'replicator'],
  replication_passwd: ['The password of the replication user'],
  replication_port: ['The port of the servers', '3306', 'integer'],
  node_list: ["If set, the replica connects to the primary's node by its name instead of its link address", ''],
  primary_address: ['Has no effect', ''],
  binary: ['The server program', '/usr/sbin/mariadbd'],
  additional_parameters: ['Further arguments of the server', ''],
  config: ['The configuration file', '/etc/mysql/my.cnf'],
  datadir: ['The data directory', '/var/lib/mysql'],
  log: ['The error log', '/var/log/mysql/error.log'],
  pid: ['The PID file', '/var/run/mysqld/mysqld.pid'],
  socket: ['The socket', '/var/run/mysqld/mysqld.sock'],
  test_user: ['The database user that monitors the server and sets its variables', 'root'],
  test_passwd: ['The password of the test user', ''],
} as const satisfies Record<string, readonly [string, string?, 'integer'?]>;

export type MariadbSettings = Readonly<Record<keyof typeof DESCRIPTIONS, string>>;

export const MARIADB_PARAMETERS = Object.entries(DESCRIPTIONS).map(([name, [text, defaultValue, type]]) =>
  driverParameter(name, text, defaultValue, type),
);

export const layoutOf = ({ datadir, pid }: MariadbSettings): ServerLayout => ({
  directory: datadir,
  user: 'mysql',
  pidFile: pid,
  processNames: ['mariadbd', 'mysqld'],
  stopSignal: 'SIGTERM',
});

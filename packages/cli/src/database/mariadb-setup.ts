/** Prepares a host for MariaDB. The driver sets all that the rule for two copies needs when it starts the server. */
import { crc32 } from 'node:zlib';
import type { DatabaseSetup, DatabaseSite, SetupHost } from './database-setup.ts';

const CONFIG = '/etc/mysql/mariadb.conf.d/90-cluster.cnf';
const SERVER = '/usr/sbin/mariadbd';
const USER = 'replicator';
/** For replication, and for the dump of a rebuild. */
const PRIVILEGES = 'REPLICATION SLAVE, BINLOG MONITOR, RELOAD, SELECT, SHOW VIEW, TRIGGER, EVENT';
const SYSTEM_DIRECTORIES = ['mysql', 'performance_schema', 'sys', 'lost+found'];
const OTHER_USERS = `SELECT user FROM mysql.user WHERE user NOT IN ('root', 'mysql', 'mariadb.sys', 'PUBLIC', '${USER}')`;

const configuration = ({ self }: DatabaseSite): string => `# Written by nyxctl database add.
[mariadbd]
bind_address = *
# Otherwise the server blocks a node after 100 connections of the client probe.
skip_name_resolve
# Otherwise the server logs each of those connections.
log_warnings = 1
server_id = ${crc32(self.name) || 1}
log_bin = binlog
binlog_format = ROW
log_slave_updates
# Only Nyx makes this server a primary or a replica.
read_only
skip_slave_start
`;

/** Returns the paths and the port that the server's configuration selects. */
async function settingsOn(host: SetupHost) {
  const options = await host.ask(['my_print_defaults', '--mysqld']);
  const last = (name: string) => [...options.matchAll(new RegExp(`^--${name}=([/\\d].*)`, 'gm'))].at(-1)?.[1];
  return {
    datadir: last('datadir') ?? '/var/lib/mysql',
    socket: last('socket') ?? '/run/mysqld/mysqld.sock',
    pid: last('pid[-_]file') ?? '/run/mysqld/mysqld.pid',
    log: last('log[-_]error'),
    port: Number(last('port') ?? 3306),
  };
}

/** Returns the words of a client that signs in as the driver does, or `null` if no server listens. */
async function clientOn(host: SetupHost, program = 'mariadb'): Promise<string[] | null> {
  const options = ['--no-defaults', '-S', (await settingsOn(host)).socket];
  return host.ask(['mariadb-admin', ...options, 'ping']).then(
    () => [program, ...options],
    () => null,
  );
}

export const mariadbSetup: DatabaseSetup = {
  title: 'MariaDB',
  packages: 'mariadb-server',

  async release(host) {
    const version = await host.ask([SERVER, '--version']).catch(() => '');
    return /Ver (\d+\.\d+)/.exec(version)?.[1] ?? null;
  },

  async hasUserData(host) {
    const list = '[ ! -e "$0" ] || find "$0/" -mindepth 1 -maxdepth 1 -xtype d ! -name ".*" -printf "%f\\n"';
    const directories = (await host.ask(['sh', '-c', list, (await settingsOn(host)).datadir])).split('\n');
    if (directories.some((name) => name !== '' && !SYSTEM_DIRECTORIES.includes(name))) return true;
    const client = await clientOn(host);
    return client !== null && (await host.ask([...client, '-Ne', OTHER_USERS])).trim() !== '';
  },

  /** The operator may have edited the file, and another server ID would disown this copy's transactions. */
  async configure(host, site) {
    if ((await host.read(CONFIG)) === null) await host.write(CONFIG, configuration(site));
  },

  /** Nothing is logged, because a GTID would suggest that a new installation shares a history with the primary. */
  async createUser(host, { self, peer, password }) {
    const accounts = [...self.addresses, ...peer.addresses].map((address) => `${USER}@'${address}'`);
    const statements = accounts.map(
      (account) =>
        `CREATE OR REPLACE USER ${account} IDENTIFIED BY '${password}';\nGRANT ${PRIVILEGES} ON *.* TO ${account};\n`,
    );
    const step = `Create the database user ${USER}`;
    const client = await clientOn(host);
    const input = ['SET sql_log_bin = 0;\n', ...statements].join('');
    if (client) await host.run([...client, '--loose-skip-print-query-on-error'], { input, step });
    // This mode reads the users only after the flush.
    else
      await host.run([SERVER, '--user=mysql', '--bootstrap', '--skip-log-bin'], {
        input: `FLUSH PRIVILEGES;\n${input}`,
        step,
      });
  },

  async retire(host, stops) {
    // After a boot, a socket unit would take the port, and start a server for the first client.
    await host.retireUnits(['mariadb.socket', 'mariadb-extra.socket', 'mariadb.service']);
    const admin = stops ? await clientOn(host, 'mariadb-admin') : null;
    if (admin) await host.run([...admin, 'shutdown']);
  },

  async resource(host, { name }) {
    const { datadir, socket, pid, log, port } = await settingsOn(host);
    return {
      agent: 'ocf:nyx:mariadb',
      port,
      parameters: {
        replication_passwd: { secret: name },
        ...(port !== 3306 && { replication_port: port }),
        ...(datadir !== '/var/lib/mysql' && { datadir }),
        ...(socket !== '/run/mysqld/mysqld.sock' && { socket }),
        ...(pid !== '/run/mysqld/mysqld.pid' && { pid }),
        ...(log !== undefined && { log }),
      },
    };
  },
};

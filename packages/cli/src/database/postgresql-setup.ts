/** Prepares a host for PostgreSQL as Debian packages it. The driver sets everything else that replication needs. */
import { isIPv6 } from 'node:net';
import { NyxError } from '@nyx/foundation';
import type { DatabaseSetup, DatabaseSite, SetupHost } from './database-setup.ts';

const USER = 'postgres';
const DEFAULT_PORT = 5432;
const HEADING = '# Written by nyxctl database add.';
const RULES_END = '# End of the rules of Nyx.';

/** A server that Debian's tools know, and call a cluster. */
interface Server {
  readonly version: string;
  readonly name: string;
  readonly port: number;
  readonly isRunning: boolean;
  readonly datadir: string;
  readonly pgdata: string;
}

/** Of several servers, it returns the one that clients reach by default. After an upgrade of Debian, that one has the data. */
async function findServer(host: SetupHost): Promise<Server | null> {
  const listing = await host.ask(['pg_lsclusters', '--no-header']).catch(() => '');
  const servers = [...listing.matchAll(/^(\S+) +(\S+) +(\d+) +(\S+) +\S+ +(\S+)/gm)].map(
    ([, version = '', name = '', port, status = '', datadir = '']) => ({
      ...{ version, name, datadir, port: Number(port), isRunning: status.startsWith('online') },
      pgdata: `/etc/postgresql/${version}/${name}`,
    }),
  );
  if (servers.length <= 1) return servers[0] ?? null;
  const [usual, ...others] = servers.filter(({ port }) => port === DEFAULT_PORT);
  if (usual && others.length === 0) return usual;
  throw new NyxError('NYX_CLI_DATABASE_FAILED', 'This host has several PostgreSQL servers.', {
    remedy: `Give the port ${DEFAULT_PORT} only to the server that Nyx is to run. pg_lsclusters lists them.`,
  });
}

async function serverOf(host: SetupHost): Promise<Server> {
  const server = await findServer(host);
  if (server === null) throw new NyxError('NYX_CLI_DATABASE_FAILED', 'pg_lsclusters lists no PostgreSQL server.');
  return server;
}

const psql = ({ version, name }: Server): string[] => [
  ...['psql', '--cluster', `${version}/${name}`, '--no-psqlrc', '--no-password', '-qAt'],
  ...['--set', 'ON_ERROR_STOP=1', '--set', 'VERBOSITY=terse'],
];

/** The unit may be masked already. */
const control = ({ version, name }: Server, action: string): string[] => [
  ...['pg_ctlcluster', '--skip-systemctl-redirect', version, name, action],
  ...['--', '--timeout=3600'],
];

/**
 * Lists a database, table, tablespace or large object of a user. `initdb` uses only numbers below 16384. Files tell that
 * without a start of the server, which would change a former primary's data.
 */
const FIND_USER_FILE = `[ -e "$0/PG_VERSION" ] || exit 0; cd "$0"
find base pg_tblspc -printf '%f %s\\n' | awk '$1 + 0 >= 16384 || ($1 == "2613" && $2 > 0)' | head -n 1`;

const FIND_USER_ROLE = "SELECT rolname FROM pg_roles WHERE oid >= 16384 AND rolname <> 'replicator' LIMIT 1";

/** The replication user may read the server's files, so it gets in only from the other node. */
function accessRules({ peer, clientNetwork }: DatabaseSite): string {
  const links = peer.addresses.map((address) => `${address}/${isIPv6(address) ? 128 : 32}`);
  const rules = [
    ...links.map((link) => `host replication,postgres replicator ${link} scram-sha-256`),
    'host all replicator all reject',
    `host all all ${clientNetwork} scram-sha-256`,
  ];
  return `${[HEADING, ...rules, RULES_END].join('\n')}\n`;
}

/** The empty `primary_conninfo` replaces one from a setup by hand, so that the standby uses the links. */
const SETTINGS = `${HEADING}\nlisten_addresses = '*'\nprimary_conninfo = ''\n`;

async function writePassword(host: SetupHost, { port }: Server, password: string): Promise<void> {
  const path = `${(await host.ask(['getent', 'passwd', USER])).split(':')[5]}/.pgpass`;
  const start = `*:${port}:*:replicator:`;
  // Root must not copy a file that this user has linked to.
  const lines = (await host.ask(['sh', '-c', '[ ! -e "$0" ] || cat "$0"', path], { user: USER })).split('\n');
  const others = lines.filter((line) => line !== '' && !line.startsWith(start));
  const text = `${[start + password.replaceAll(':', '\\:'), ...others].join('\n')}\n`;
  await host.write(path, text, { owner: USER, mode: 0o600 });
}

export const postgresqlSetup: DatabaseSetup = {
  title: 'PostgreSQL',
  packages: 'postgresql',

  release: async (host) => (await findServer(host))?.version ?? null,

  async hasUserData(host) {
    const server = await serverOf(host);
    if ((await host.ask(['sh', '-ec', FIND_USER_FILE, server.datadir])) !== '') return true;
    return server.isRunning && (await host.ask(psql(server), { user: USER, input: FIND_USER_ROLE })) !== '';
  },

  async configure(host, site) {
    const server = await serverOf(host);
    const [settingsFile, rulesFile] = [`${server.pgdata}/conf.d/nyx.conf`, `${server.pgdata}/pg_hba.conf`];
    const before = await host.ask(['cat', rulesFile], { user: USER });
    const own = new RegExp(`${RegExp.escape(HEADING)}\n.*?${RegExp.escape(RULES_END)}\n`, 's');
    const rules = own.test(before)
      ? before.replace(own, accessRules(site))
      : `${before.trimEnd()}\n\n${accessRules(site)}`;
    await writePassword(host, server, site.password);
    await host.write(settingsFile, SETTINGS, { owner: USER, mode: 0o644 });
    await host.write(rulesFile, rules, { owner: USER, mode: 0o640 });
    if (server.isRunning && rules !== before)
      await host.run(psql(server), { user: USER, input: 'SELECT pg_reload_conf()', step: 'reload PostgreSQL' });
  },

  async createUser(host, { password }) {
    const server = await serverOf(host);
    // Such a host has no data that could become the source, and gets a copy.
    if ((await host.read(`${server.datadir}/PG_VERSION`)) === null) return;
    if (!server.isRunning) await host.run(control(server, 'start'), { step: 'start PostgreSQL' });
    // A standby gets the user from its primary. The settings keep the password out of the log.
    const input = `SELECT NOT pg_is_in_recovery() AS is_primary \\gset
      \\if :is_primary
      SET synchronous_commit = local; SET password_encryption = 'scram-sha-256';
      SET log_statement = none; SET log_min_duration_statement = -1; SET log_min_error_statement = panic;
      SELECT 'CREATE ROLE replicator' WHERE to_regrole('replicator') IS NULL \\gexec
      ALTER ROLE replicator REPLICATION LOGIN PASSWORD '${password}';
      \\endif\n`;
    await host.run(psql(server), { user: USER, input, step: 'create the user replicator' });
  },

  async retire(host, stops) {
    const { version, name } = await serverOf(host);
    await host.retireUnits([`postgresql@${version}-${name}.service`]);
    // Otherwise the checks of this host, such as those of a restore, would find that it starts the database at boot.
    await host.disableGroup('postgresql.service');
    const server = await serverOf(host);
    if (stops && server.isRunning) await host.run(control(server, 'stop'), { step: 'stop PostgreSQL' });
  },

  async resource(host) {
    const { version, pgdata, datadir, port } = await serverOf(host);
    const directories = { bindir: `/usr/lib/postgresql/${version}/bin`, pgdata, datadir };
    return {
      agent: 'ocf:nyx:pgsqlms',
      port,
      parameters: { ...directories, ...(port !== DEFAULT_PORT && { pgport: port }) },
    };
  },
};

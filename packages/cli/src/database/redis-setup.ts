/** Prepares a host for Redis as Debian packages it. Clients and the replica share one password. */
import { existsSync } from 'node:fs';
import { glob, stat } from 'node:fs/promises';
import { type RedisConfig, readRedisConfig, redisPaths, renamedCommand } from '@nyx/agents';
import { marked, NyxError } from '@nyx/foundation';
import type { DatabaseSetup, SetupHost } from './database-setup.ts';

const CONFIG = '/etc/redis/redis.conf';
const OWN_CONFIG = '/etc/redis/nyx.conf';
const PID_FILE = '/run/redis/redis-server.pid';
const USER = 'redis';

const portOf = (config: RedisConfig): number => Number(config.get('port') ?? 6379);

/** Returns `null` if no server runs the command. */
function askServer(host: SetupHost, config: RedisConfig, command: string): Promise<string | null> {
  const password = config.get('requirepass');
  const environment = password ? { REDISCLI_AUTH: password } : {};
  const words = ['redis-cli', '-e', '-p', String(portOf(config)), ...command.split(' ')];
  return host.ask(words, { user: USER, environment }).catch(() => null);
}

/** A new installation has files too, without keys. */
async function hasStoredKeys(host: SetupHost, config: RedisConfig): Promise<boolean> {
  const { snapshot, appendDirectory, singleAppendFile } = redisPaths(config, CONFIG);
  for await (const file of glob([snapshot, singleAppendFile, `${appendDirectory}/*.{aof,rdb}`])) {
    if ((await stat(file)).size === 0) continue;
    const report = await host.ask(['redis-check-rdb', file], { user: USER }).catch(() => '');
    if (!/\b0 keys read/.test(report)) return true;
  }
  return false;
}

/** Makes the snapshot the only copy of the data, unless the server already keeps append-only files. */
async function prepareSnapshot(host: SetupHost, config: RedisConfig): Promise<void> {
  const info = await askServer(host, config, 'INFO');
  if (info === null ? config.get('appendonly') === 'yes' : info.includes('aof_enabled:1')) return;
  // Without a save point, the shutdown would write no snapshot.
  if (info !== null) await askServer(host, config, 'CONFIG SET shutdown-on-sigterm save');
  const { appendDirectory, singleAppendFile } = redisPaths(config, CONFIG);
  for (const stale of [appendDirectory, singleAppendFile].filter(existsSync))
    await host.run(['mv', '-T', '--backup=numbered', stale, `${stale}.unused`], { user: USER });
}

export const redisSetup: DatabaseSetup = {
  title: 'Redis',
  packages: 'redis-server',

  async release(host) {
    const version = await host.ask(['redis-server', '--version']).catch(() => '');
    return /v=(\d+\.\d+)/.exec(version)?.[1] ?? null;
  },

  async hasUserData(host) {
    const config = await readRedisConfig(CONFIG);
    const info = await askServer(host, config, 'INFO');
    if (info !== null) return /^(db\d+:|loading:1|number_of_functions:[1-9])/m.test(info);
    // A server that cannot be asked may have keys that it has not stored yet.
    const isRunning = await host.ask(['start-stop-daemon', '--status', '--name', 'redis-server']).then(
      () => true,
      () => false,
    );
    return isRunning || hasStoredKeys(host, config);
  },

  async configure(host, { name, password }) {
    const config = await readRedisConfig(CONFIG);
    const [text, include] = [(await host.read(CONFIG)) ?? '', `include ${OWN_CONFIG}`];
    const isIncluded = text.split('\n').includes(include);
    if (!isIncluded && (config.get('requirepass') || password) !== password)
      throw new NyxError('NYX_CLI_DATABASE_FAILED', `Redis has a password that differs from the secret ${name}.`, {
        remedy: marked`Enter the password that the clients use, and then repeat the command on both hosts: [[nyxctl secret set ${name}]]`,
      });
    const command = renamedCommand(config);
    if (command !== null)
      throw new NyxError('NYX_CLI_DATABASE_FAILED', `${CONFIG} renames the command ${command}, which Nyx needs.`, {
        remedy: `Delete that rename-command line, and repeat the command. To keep ${command} from clients, give them an ACL user.`,
      });
    if (!isIncluded) await prepareSnapshot(host, config);
    const lines = [
      '# Written by nyxctl database add.',
      'bind * -::*',
      `requirepass ${password}`,
      `masterauth ${password}`,
      'appendonly yes',
      'appendfsync always',
    ];
    await host.write(OWN_CONFIG, `${lines.join('\n')}\n`, { owner: USER, mode: 0o640 });
    if (!isIncluded) await host.write(CONFIG, `${text.trimEnd()}\n${include}\n`);
  },

  async createUser() {},

  async retire(host, stops) {
    await host.retireUnits(['redis-server.service']);
    if (!stops) return;
    const stop = ['start-stop-daemon', '--stop', '--oknodo', '--retry', 'TERM/600'];
    const server = ['--pidfile', PID_FILE, '--name', 'redis-server', '--user', USER];
    if (existsSync(PID_FILE)) await host.run([...stop, ...server], { step: 'stop Redis' });
    // If the setup is abandoned and Redis is started by hand, it would now ignore its snapshot, and then overwrite it.
    const { snapshot, manifest, singleAppendFile } = redisPaths(await readRedisConfig(CONFIG), CONFIG);
    if (existsSync(snapshot) && ![manifest, singleAppendFile].some(existsSync))
      await host.run(['ln', snapshot, singleAppendFile], { user: USER });
  },

  async resource() {
    const port = portOf(await readRedisConfig(CONFIG));
    return { agent: 'ocf:nyx:redis', port, parameters: port === 6379 ? {} : { port } };
  },
};

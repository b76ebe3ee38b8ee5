/** Reads Redis's configuration file, in the format that the comments of `redis.conf` describe. */
import { basename, dirname, join, matchesGlob, resolve } from 'node:path';
import { t } from '@nyx/foundation';
import { OCF_EXIT } from '../../core/ocf-exit-code.ts';
import { listDirectory, readSmallFile } from '../database-files.ts';
import { DriverError } from '../driver.ts';

/** Ends a file that includes itself. */
const FILE_COUNT_MAX = 100;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };

/** The first argument of each directive's last occurrence, by the directive's name in lower case. See also {@link renamedCommand}. */
export type RedisConfig = ReadonlyMap<string, string>;

function firstArgument(text: string): string {
  const [, double, single, plain] = /^(?:"((?:\\.|[^"\\])*)"|'((?:\\'|[^'])*)'|(\S*))/.exec(text) ?? [];
  const unescaped = double?.replace(/\\x(\p{AHex}{2})|\\(.)/gu, (_all, hex?: string, character = '') =>
    hex ? String.fromCharCode(Number.parseInt(hex, 16)) : (ESCAPES[character] ?? character),
  );
  return unescaped ?? single?.replaceAll("\\'", "'") ?? plain ?? '';
}

async function filesMatching(pattern: string): Promise<string[]> {
  if (!/[*?[]/.test(basename(pattern))) return [pattern];
  const names = (await listDirectory(dirname(pattern), FILE_COUNT_MAX)) ?? [];
  return names.filter((name) => matchesGlob(name, basename(pattern))).map((name) => join(dirname(pattern), name));
}

/** Reads `file` and the files that it includes. Throws a {@link DriverError} if one of them cannot be read. */
export async function readRedisConfig(file: string): Promise<RedisConfig> {
  const config = new Map<string, string>();
  let fileCount = 0;
  const read = async (path: string): Promise<void> => {
    fileCount += 1;
    const text = fileCount > FILE_COUNT_MAX ? null : (await readSmallFile(path))?.text;
    if (typeof text !== 'string') throw new DriverError(OCF_EXIT.notInstalled, t`${path} cannot be read`);
    for (const [, directive = '', rest = ''] of text.matchAll(/^[ \t]*([a-z][\w-]*)[ \t]+(.*)/gim)) {
      const [name, value] = [directive.toLowerCase(), firstArgument(rest)];
      if (name === 'rename-command') config.set(`${name} ${value.toUpperCase()}`, value);
      else if (name !== 'include') config.set(name, value);
      else for (const each of await filesMatching(resolve(config.get('dir') ?? '/', value))) await read(each);
    }
  };
  await read(file);
  return config;
}

/** Returns a command that the driver sends and that the configuration has renamed or disabled, or `null`. */
export const renamedCommand = (config: RedisConfig): string | null =>
  ['CLIENT', 'CONFIG', 'ECHO', 'INFO', 'REPLICAOF'].find((name) => config.has(`rename-command ${name}`)) ?? null;

/** Returns the paths of the data. Throws a {@link DriverError} unless the configuration names its directory. */
export function redisPaths(config: RedisConfig, file: string) {
  const directory = config.get('dir');
  if (!directory?.startsWith('/'))
    throw new DriverError(OCF_EXIT.notInstalled, t`${file} must set dir to an absolute path`);
  const appendName = config.get('appendfilename') ?? 'appendonly.aof';
  const appendDirectory = join(directory, config.get('appenddirname') ?? 'appendonlydir');
  return {
    directory: resolve(directory),
    snapshot: join(directory, config.get('dbfilename') ?? 'dump.rdb'),
    appendDirectory,
    manifest: join(appendDirectory, `${appendName}.manifest`),
    /** The format before Redis 7. A server without a manifest loads this file, which may also be a snapshot. */
    singleAppendFile: join(directory, appendName),
    /** Takes the writes while the first append-only file of a new copy is being written. */
    firstAppendFile: join(appendDirectory, `temp-${appendName}.incr`),
  };
}

export type RedisPaths = ReturnType<typeof redisPaths>;

/** Sends commands to a Redis server through one `redis-cli`. */
import { ClientSession } from '../client-programs.ts';

/**
 * `redis-cli` outlives its connection, and only prints an error for each further command. So its first line of error
 * output ends it.
 */
const UNTIL_FIRST_ERROR = '{ "$0" --raw "$@" 2>&1 >&3 | { head -n 1 >&2; kill 0; }; } 3>&1';
/** The server's errors begin with a code such as `ERR`. `-e` has no effect on commands that `redis-cli` reads from its input. */
const ERROR_REPLY = /^[A-Z]{3,} /;

export interface RedisLogin {
  readonly program: string;
  readonly user: string;
  /** The options of `redis-cli` that select the server. */
  readonly options: readonly string[];
  readonly password: string | undefined;
}

/** The fields of `INFO`. */
export type RedisInfo = Readonly<Record<string, string>>;

export const parseInfo = (lines: readonly string[]): RedisInfo =>
  Object.fromEntries(lines.map((line) => /^(\w+):(.*)/.exec(line)?.slice(1) ?? []));

export const openSession = (login: () => Promise<RedisLogin>): ClientSession =>
  new ClientSession(
    async () => {
      const { program, user, options, password } = await login();
      const environment = password ? { REDISCLI_AUTH: password } : {};
      return { user, environment, words: ['sh', '-c', UNTIL_FIRST_ERROR, program, ...options] };
    },
    (word) => `ECHO ${word}`,
    ERROR_REPLY,
  );

export const askInfo = async (session: ClientSession, signal: AbortSignal): Promise<RedisInfo> =>
  parseInfo(await session.ask('INFO', signal));

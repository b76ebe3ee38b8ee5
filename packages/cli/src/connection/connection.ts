/** Locates the API and the ring process from the global options. Connections are opened on first use. */

import { statSync } from 'node:fs';
import { userInfo } from 'node:os';
import { type ApiClient, createApiClient, type Endpoint } from '@nyx/api/client';
import { codePointName, firstLookAlike, marked, NyxError } from '@nyx/foundation';
import type { RingStatus } from '@nyx/membership/client';
import { MIB, readInputFile } from '../arguments/input-file.ts';
import { UsageError } from '../arguments/usage-error.ts';
import type { CommandContext, GivenOptions } from '../command.ts';
import type { Terminal } from '../terminal/terminal.ts';

const API_SOCKET_PATH = '/run/nyx/api.sock';

function readTokenFile(path: string, terminal: Terminal): string {
  const token = readInputFile(path, MIB).trim();
  if (((statSync(path, { throwIfNoEntry: false })?.mode ?? 0) & 0o077) !== 0) {
    terminal.note(
      marked`${terminal.noteStyles.warn('warning:')} the token file ${path} is accessible to other users. Restrict it with \`chmod 0600\`.`,
    );
  }
  const [stray] = /[^ -~]/u.exec(token) ?? [];
  if (stray === undefined) return token;
  const name = firstLookAlike(stray)?.name ?? codePointName(stray);
  throw new NyxError('NYX_CLI_FILE_UNREADABLE', `The token file ${path} has a character that no token has: ${name}.`, {
    remedy: 'Write only the token into the file.',
  });
}

function remoteEndpoint(url: string, options: GivenOptions, terminal: Terminal): Endpoint {
  if (!URL.canParse(url) || new URL(url).protocol !== 'https:') {
    throw new UsageError(`Invalid value for --url: ${url}.`, 'Use the form https://NODE:2224');
  }
  const tokenFile = options.value('token-file');
  const fingerprint = options.value('fingerprint');
  if (tokenFile === null || fingerprint === null) {
    throw new UsageError(
      '--url requires --token-file and --fingerprint.',
      marked`To get a token and the fingerprint, run on the node: [[nyxctl token create NAME]]`,
    );
  }
  if (!/^(sha-?256[:=])?([0-9a-f]{2}:?){32}$/i.test(fingerprint.trim())) {
    throw new UsageError(
      'The value of --fingerprint is not a SHA-256 fingerprint.',
      'A fingerprint consists of 32 pairs of hexadecimal digits.',
    );
  }
  return { url, token: readTokenFile(tokenFile, terminal), fingerprint };
}

/** Returns the name of the logged-in user, even under sudo. */
export function userName(): string {
  const { SUDO_USER } = process.env;
  if (SUDO_USER !== undefined) return SUDO_USER;
  try {
    return userInfo().username;
  } catch {
    // Fall back to the numeric user ID, which may have no user name in a container.
    return `user ${process.getuid?.()}`;
  }
}

/** Returns `nyxctl` followed by the connection options that were given, as the prefix for suggested commands. */
function repeated(options: GivenOptions): string {
  const names = ['socket', 'ring-socket', 'url', 'token-file', 'fingerprint'];
  const given = names.flatMap((name) => {
    const value = options.value(name);
    return value === null ? [] : [`--${name} ${/^[\w./:-]+$/.test(value) ? value : `'${value}'`}`];
  });
  return ['nyxctl', ...given].join(' ');
}

/** Returns the connections that the global options select. Throws a {@link UsageError} if the options conflict. */
export function connectionOf(
  options: GivenOptions,
  terminal: Terminal,
): Pick<CommandContext, 'api' | 'promptApi' | 'ringStatus' | 'withRing' | 'isRemote' | 'program'> {
  const url = options.value('url');
  if (url !== null && options.value('socket') !== null)
    throw new UsageError('--url and --socket cannot be used together.');
  if (url === null && (options.value('token-file') ?? options.value('fingerprint')) !== null) {
    throw new UsageError('--token-file and --fingerprint require --url.');
  }
  const endpoint: Endpoint =
    url === null
      ? { socketPath: options.value('socket') ?? API_SOCKET_PATH, user: userName() }
      : remoteEndpoint(url, options, terminal);
  // The files and the systemd unit of this host say nothing about the daemon behind another socket.
  const isOwnDaemon = url === null && options.value('socket') === null;
  const clientWith = (onFailure: (error: NyxError) => Promise<void>): ApiClient =>
    createApiClient(isOwnDaemon ? { ...endpoint, onFailure } : endpoint, options.value('reason') ?? '');
  const prompt = clientWith(async (error) => {
    throw (await import('./daemon-start.ts')).explained(error);
  });
  let wait: ((error: NyxError) => Promise<void>) | undefined;
  const waiting = clientWith(async (error) => {
    const { waitForStart } = await import('./daemon-start.ts');
    wait ??= waitForStart(prompt, terminal);
    return wait(error);
  });
  return {
    api: () => waiting,
    promptApi: () => prompt,
    async ringStatus(): Promise<RingStatus> {
      const { askRing } = await import('./ring-socket.ts');
      return askRing(options.value('ring-socket'));
    },
    async withRing(use) {
      const { withRing } = await import('./ring-socket.ts');
      return withRing(options.value('ring-socket'), use);
    },
    isRemote: url !== null,
    program: repeated(options),
  };
}

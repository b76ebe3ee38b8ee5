/** `nyx-witness`, and `nyxd witness` on a node: runs the witness server, or manages its tokens. It reads no cluster configuration or key. */
import { once } from 'node:events';
import { isIPv6 } from 'node:net';
import { hostname } from 'node:os';
import { parseArgs } from 'node:util';
import { isNyxError, NyxError } from '@nyx/foundation';
import { VERSION } from '@nyx/foundation/version';
import { ClusterTokens, enterStateDirectory, loadServerIdentity, startWitnessServer } from '@nyx/witness/server';
import { errorText } from './kernel/availability.ts';
import { openLog } from './logging.ts';

export const WITNESS_PORT = 2225;

const OPTIONS = {
  'state-dir': { type: 'string', default: '/var/lib/nyx-witness' },
  address: { type: 'string' },
  port: { type: 'string', default: String(WITNESS_PORT) },
  json: { type: 'boolean', default: false },
  version: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
} as const;

export const WITNESS_USAGE = `Usage: nyx-witness [COMMAND] [options]

Run a witness server for two-node clusters in the foreground, or manage its tokens.

  token NAME        create the token of a cluster, and print the command that adds this witness
  list              list the clusters that have a token
  remove NAME       revoke the token of a cluster, and keep its records

  --state-dir DIR   certificate, tokens and records (${OPTIONS['state-dir'].default})
  --address ADDRESS address to listen on            (all)
  --port PORT       TCP port                        (${OPTIONS.port.default})
  --json            print JSON
  --version         print the version
`;

function parse(words: readonly string[]) {
  try {
    const { values, positionals } = parseArgs({ args: [...words], options: OPTIONS, allowPositionals: true });
    if (!values.help && !/^(|list|(token|remove) \S+)$/.test(positionals.join(' ')))
      throw new Error(`Invalid command "${positionals.join(' ')}". Use one of: token NAME, list, remove NAME`);
    const port = Number(values.port);
    if (!/^\d+$/.test(values.port) || port > 65_535) throw new Error(`Invalid value "${values.port}" for --port`);
    return { ...values, port, command: positionals[0], name: positionals[1] ?? '' };
  } catch (error) {
    throw new NyxError('NYX_HOST_WRONG_OPTION', errorText(error), { remedy: 'See: nyx-witness --help' });
  }
}
type Options = ReturnType<typeof parse>;

async function serve({ address, port, json }: Options): Promise<void> {
  const journal = process.env.JOURNAL_STREAM !== undefined;
  const log = openLog({ format: json ? 'json' : 'readable', level: 'info', journal, file: 'witness.log' });
  if (process.getuid?.() === 0)
    log.log('warn', 'the witness runs as root. Use nyx-witness.service, or give the state directory to another user.');
  await startWitnessServer({ directory: '.', address, port, log });
  await Promise.race([once(process, 'SIGTERM'), once(process, 'SIGINT')]);
}

async function createToken(
  tokens: ClusterTokens,
  { name, address = hostname(), port, json }: Options,
): Promise<string> {
  const { fingerprint } = await loadServerIdentity('.');
  const token = await tokens.create(name);
  const url = `https://${isIPv6(address) ? `[${address}]` : address}:${port}`;
  if (json) return JSON.stringify({ token, url, fingerprint });
  return `Created the token for ${name}. It is shown only once:

  ${token}

Run this command on either node of the cluster, and enter the token when asked:

  nyxctl witness add ${url} --store-fingerprint ${fingerprint}`;
}

/** Runs a token command, and returns its output. */
async function manageTokens(options: Options): Promise<string> {
  const { command, name, json } = options;
  const tokens = new ClusterTokens('.');
  if (command === 'token') return createToken(tokens, options);
  if (command === 'remove') {
    const revoked = await tokens.revoke(name);
    return json ? JSON.stringify({ revoked }) : `Revoked the token for ${revoked}.`;
  }
  const clusters = await tokens.list();
  if (json) return JSON.stringify({ clusters });
  return clusters.join('\n') || 'No cluster has a token. Create one with: nyx-witness token NAME';
}

/** Takes the words after the command. Rejects with `NYX_HOST_WRONG_OPTION` or `NYX_WITNESS_SERVER_FAILED`. */
export async function runWitnessMode(words: readonly string[]): Promise<void> {
  const options = parse(words);
  if (options.help) return void process.stdout.write(WITNESS_USAGE);
  if (options.version) return void process.stdout.write(`nyx-witness ${VERSION}\n`);
  try {
    await enterStateDirectory(options['state-dir']);
    if (options.command === undefined) await serve(options);
    else process.stdout.write(`${await manageTokens(options)}\n`);
  } catch (error) {
    if (isNyxError(error)) throw error;
    throw new NyxError(
      'NYX_WITNESS_SERVER_FAILED',
      `the witness in ${options['state-dir']} failed: ${errorText(error)}`,
    );
  }
}

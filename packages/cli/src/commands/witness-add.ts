/** `witness add`: tests a store, keeps its credentials as a secret on both nodes, and makes it the cluster's witness. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  type ClusterConfiguration,
  type DocumentEdit,
  editDocument,
  SECRETS_DIRECTORY,
  shortestWatchdogMs,
  toWitness,
  WITNESS_BACKENDS,
  type WitnessConfiguration,
  type WitnessLocation,
  witnessEntry,
} from '@nyx/config';
import { prepareWitness } from '@nyx/doctor';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { durationOption } from '../duration-option.ts';
import { readInputFile } from '../input-file.ts';
import { audited } from '../local-audit.ts';
import { readOwn } from '../node-files.ts';
import { WATCHDOG_LIMITS, WITNESS_PRICE } from '../protection.ts';
import { hangingText } from '../screens/text.ts';
import { UsageError } from '../usage-error.ts';
import { changeWitness, parsedConfiguration, WITNESS_OPTIONS } from '../witness-change.ts';

const PROMPTS = {
  nyx: 'Token (from nyxd witness token): ',
  etcd: 'USER:PASSWORD for etcd (empty if it needs none): ',
  s3: 'ACCESS_KEY:SECRET_KEY for the bucket: ',
} as const;

const secretName = (options: GivenOptions): string => options.value('secret') ?? 'witness';

function requestedWitness(url: string, options: GivenOptions, { timing }: ClusterConfiguration): WitnessConfiguration {
  const backend = WITNESS_BACKENDS.find((name) => name === (options.value('backend') ?? 'nyx'));
  if (!backend) throw new UsageError(`Unknown backend "${options.value('backend')}".`, 'Use nyx, etcd or s3.');
  if (options.has('no-watchdog') && (options.has('watchdog-device') || options.has('watchdog-timeout')))
    throw new UsageError('--no-watchdog cannot be used with another watchdog option.');
  const defaults = toWitness({ backend, url, ...(!options.has('no-watchdog') && { watchdog: {} }) });
  const timeoutMs = durationOption(options, 'request-timeout', defaults.location.timeoutMs);
  const caFile = options.value('ca-file');
  return {
    location: {
      ...defaults.location,
      secret: secretName(options),
      fingerprint: options.value('store-fingerprint'),
      caFile: caFile && resolve(caFile),
      region: options.value('region'),
      timeoutMs,
    },
    watchdog: defaults.watchdog && {
      device: options.value('watchdog-device') ?? defaults.watchdog.device,
      timeoutMs: durationOption(options, 'watchdog-timeout', shortestWatchdogMs(timeoutMs, timing)),
    },
    isDisarmed: false,
  };
}

function editsFor(witness: WitnessConfiguration, current: ClusterConfiguration): readonly DocumentEdit[] {
  const entry = witnessEntry(witness);
  if (current.witness && JSON.stringify(witnessEntry(current.witness)) === JSON.stringify(entry)) return [];
  const set = (path: readonly string[], value: unknown): readonly DocumentEdit[] => {
    const below = typeof value === 'object' ? Object.entries(value ?? {}) : [];
    if (below.length > 0) return below.flatMap(([key, each]) => set([...path, key], each));
    return [{ type: 'set', path, text: JSON.stringify(value) }];
  };
  return [
    ...(current.fencing.enabled ? [] : set(['fencing'], {})),
    ...(current.witness ? [{ type: 'remove', path: ['witness'] } as const] : []),
    ...set(['witness'], entry),
  ];
}

/** Returns `null` for an etcd without authentication. */
async function readCredentials(
  { terminal }: CommandContext,
  options: GivenOptions,
  { backend }: WitnessLocation,
): Promise<string | null> {
  const [file, stored] = [options.value('credentials-file'), join(SECRETS_DIRECTORY, secretName(options))];
  if (file === null && existsSync(stored)) {
    terminal.note(`Using the credentials in ${stored}. For other credentials, pass --secret with a new name.`);
    return readOwn(stored).trim();
  }
  const text = (file === null ? await terminal.askSecret(PROMPTS[backend]) : readInputFile(file)).trim();
  if (text !== '' || backend === 'etcd') return text || null;
  throw new UsageError('The witness needs credentials.', 'Type them when asked, or pass them on standard input.');
}

export const witnessAdd: Command = {
  argumentsUsage: 'URL',
  argumentCount: [1, 1],
  options: {
    backend: { value: 'KIND', help: 'Kind of store: nyx (default), etcd or s3' },
    'store-fingerprint': { value: 'SHA256', help: 'Accept only the certificate with this fingerprint' },
    'ca-file': { value: 'FILE', help: 'CA certificate of the store, at this path on both nodes' },
    region: { value: 'REGION', help: 'S3 region (default: us-east-1)' },
    'credentials-file': { value: 'FILE', help: 'Read the credentials from this file' },
    secret: { value: 'NAME', help: 'Secret that holds the credentials (default: witness)' },
    'request-timeout': { value: 'DURATION', help: 'Time limit of a request to the store (default: 1500ms)' },
    'watchdog-device': { value: 'FILE', help: 'Watchdog device (default: /dev/watchdog)' },
    'watchdog-timeout': { value: 'DURATION', help: 'Watchdog timeout (default: the shortest allowed, usually 3s)' },
    'no-watchdog': { help: 'Rely on fence devices, or on requires: quorum' },
    ...WITNESS_OPTIONS,
  },
  details: [
    'Asks for the credentials, or reads them from standard input, and tests that the store does compare-and-swap. Then ' +
      'replaces any earlier witness and fencing: unfenced, and waits until the witness is in effect. No service is interrupted.',
    'Run it as root on either node, while both are online. Both nodes test the store and then save the credentials.',
    WITNESS_PRICE,
    WATCHDOG_LIMITS,
  ],
  examples: ['nyxctl witness add https://etcd.example.org:2379 --backend etcd'],
  async run(context, [url = ''], options) {
    if (context.isRemote) throw new UsageError('witness add must run on a node and does not work with --url.');
    const { terminal } = context;
    const current = await context.api().configuration();
    const configuration = parsedConfiguration(current.document);
    const requested = requestedWitness(url, options, configuration);
    // Reject invalid options before the operator types the credentials.
    parsedConfiguration(editDocument(current.document, editsFor(requested, configuration)));
    const credentials = await readCredentials(context, options, requested.location);
    const location = { ...requested.location, ...(credentials === null && { secret: null }) };
    const { cluster, nodes } = configuration;
    await audited(context, 'prepareWitness', () =>
      context.withRing((ring) => prepareWitness(ring, { cluster, nodes, location, credentials })),
    );
    terminal.print('The witness passed the compare-and-swap test on both nodes.');
    for (const text of [WITNESS_PRICE, ...(requested.watchdog ? [WATCHDOG_LIMITS] : [])])
      for (const line of hangingText('Note: ', text, terminal.columns)) terminal.print(line);
    const edits = editsFor({ ...requested, location }, configuration);
    return changeWitness(context, options, { verb: 'add', current, edits });
  },
};

/** `witness add`: tests a store, keeps its credentials as a secret on both nodes, and makes it the cluster's witness. */
import { resolve } from 'node:path';
import {
  type ClusterConfiguration,
  type DocumentEdit,
  editDocument,
  expectedTakeoverMs,
  SECRETS_DIRECTORY,
  shortestWatchdogMs,
  toWitness,
  WITNESS_BACKENDS,
  type WitnessConfiguration,
  witnessSections,
} from '@nyx/config';
import { outageCost, prepareWitness } from '@nyx/doctor';
import { durationOption } from '../arguments/duration-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { changeWitness, parsedConfiguration, WITNESS_OPTIONS, witnessRemoval } from '../changes/witness-change.ts';
import { readCredentials } from '../changes/witness-credentials.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { audited } from '../host/local-audit.ts';
import { WATCHDOG_LIMITS, WITNESS_PRICE } from '../host/protection.ts';
import { hangingText } from '../screens/text.ts';
import { noteMissingValue } from './secret.ts';

function requestedWitness(
  url: string,
  options: GivenOptions,
  { timing, watchdog }: ClusterConfiguration,
): WitnessConfiguration {
  const backend = WITNESS_BACKENDS.find((name) => name === (options.value('backend') ?? 'nyx'));
  if (!backend) throw new UsageError(`Unknown backend "${options.value('backend')}".`, 'Use nyx, etcd or s3.');
  if (options.has('no-watchdog') && (options.has('watchdog-device') || options.has('watchdog-timeout')))
    throw new UsageError('--no-watchdog cannot be used with another watchdog option.');
  if (watchdog && !options.has('no-watchdog'))
    throw new UsageError(
      'The nodes already feed a watchdog without self-fencing.',
      'First remove `watchdog` from the configuration, and restart nyxd on one node after the other.',
    );
  const defaults = toWitness({ backend, url }, options.has('no-watchdog') ? undefined : {});
  const timeoutMs = durationOption(options, 'request-timeout', defaults.location.timeoutMs);
  const caFile = options.value('ca-file');
  return {
    location: {
      ...defaults.location,
      secret: options.value('secret') ?? 'witness',
      fingerprint: options.value('store-fingerprint'),
      caFile: caFile && resolve(caFile),
      region: options.value('region'),
      timeoutMs,
    },
    watchdog: defaults.watchdog && {
      device: options.value('watchdog-device') ?? defaults.watchdog.device,
      timeoutMs: durationOption(options, 'watchdog-timeout', shortestWatchdogMs(timeoutMs, timing)),
    },
    checkIntervalMs: durationOption(options, 'check-interval', defaults.checkIntervalMs),
    isDisarmed: false,
  };
}

function editsFor(witness: WitnessConfiguration, current: ClusterConfiguration): readonly DocumentEdit[] {
  const sections = witnessSections(witness);
  if (current.witness && JSON.stringify(witnessSections(current.witness)) === JSON.stringify(sections)) return [];
  const set = (path: readonly string[], value: unknown): readonly DocumentEdit[] => {
    const below = typeof value === 'object' ? Object.entries(value ?? {}) : [];
    if (below.length > 0) return below.flatMap(([key, each]) => set([...path, key], each));
    return [{ type: 'set', path, text: JSON.stringify(value) }];
  };
  return [...(current.fencing.enabled ? [] : set(['fencing'], {})), ...witnessRemoval(current), ...set([], sections)];
}

/** Prints how long a failover takes, and the ways in which the configured witness can itself cause an outage. */
async function printCosts(context: CommandContext, configuration: ClusterConfiguration): Promise<void> {
  const { terminal } = context;
  const print = (label: string, text: string): void => {
    for (const line of hangingText(label, text, terminal.columns)) terminal.print(line);
  };
  print('Note: ', WITNESS_PRICE);
  const cost = outageCost(configuration, (await context.api().events(0)).events);
  const watchdog = configuration.witness?.watchdog;
  if (!cost || !watchdog) return;
  const seconds = Math.round(expectedTakeoverMs(watchdog.timeoutMs, configuration.timing) / 100) / 10;
  print(
    'Note: ',
    `Without a working fence device, a failover begins ${seconds} s after the last heartbeat of the lost node, or later with the watchdog of a BMC. A failover test usually shortens that wait.`,
  );
  print('Note: ', WATCHDOG_LIMITS);
  print(cost.outcome === 'reset' ? 'Warning: ' : 'Note: ', `With this witness, ${cost.message}. ${cost.remedy}`.trim());
}

export const witnessAdd: Command = {
  argumentsUsage: 'URL',
  options: {
    backend: { value: 'KIND', help: 'Kind of store: nyx (default), etcd or s3' },
    'store-fingerprint': { value: 'SHA256', help: 'Accept only the certificate with this fingerprint' },
    'ca-file': { value: 'FILE', help: 'CA certificate of the store, at this path on both nodes' },
    region: { value: 'REGION', help: 'S3 region (default: us-east-1)' },
    'credentials-file': { value: 'FILE', help: 'Read the credentials from this file' },
    secret: { value: 'NAME', help: 'Secret that holds the credentials (default: witness, witness-2, ...)' },
    'request-timeout': { value: 'DURATION', help: 'Time limit of a request to the store (default: 1500ms)' },
    'check-interval': { value: 'DURATION', help: 'Time between two checks of the store (default: 2s)' },
    'watchdog-device': { value: 'FILE', help: 'Watchdog device (default: /dev/watchdog)' },
    'watchdog-timeout': { value: 'DURATION', help: 'Watchdog timeout (default: the shortest allowed, usually 3s)' },
    'no-watchdog': { help: 'Rely on fence devices, or on requires: quorum' },
    ...WITNESS_OPTIONS,
  },
  details: [
    'Asks for the credentials, or reads them from standard input, and tests that the store does compare-and-swap. Then ' +
      'replaces any earlier witness and fencing: unfenced, and waits until the witness is in effect. No service is interrupted.',
    'Run it as root on either node, while both are online. Both nodes test the store and then save the credentials. ' +
      'Enter nothing to keep the saved ones.',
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
    const { secret, credentials } = await readCredentials(terminal, {
      backend: requested.location.backend,
      current: configuration.witness?.location,
      secret: options.value('secret'),
      file: options.value('credentials-file'),
      directory: SECRETS_DIRECTORY,
    });
    const location = { ...requested.location, secret };
    const { cluster, nodes } = configuration;
    await audited(context, 'prepareWitness', () =>
      context.withRing((ring) => prepareWitness(ring, { cluster, nodes, location, credentials })),
    );
    terminal.print('The witness passed the compare-and-swap test on both nodes.');
    if (secret !== null && credentials !== null) {
      // A node that lacks the secret refuses the new configuration.
      noteMissingValue(context, (await context.api().setSecret(secret, credentials)).missingOn);
      terminal.print(`Its credentials are stored as the secret ${secret}.`);
    }
    const edits = editsFor({ ...requested, location }, configuration);
    await printCosts(context, parsedConfiguration(editDocument(current.document, edits)));
    return changeWitness(context, options, { verb: 'add', current, edits });
  },
};

/** The `witness` section of the configuration: its schema, and the conversions to and from its parsed form. */

import { formatDuration, parseDurationMs, t } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import type { TimingConfiguration } from '../model/cluster-configuration.ts';
import { WATCHDOG_DEVICE } from '../model/defaults.ts';
import { detectionExcessMs, ringFormationExcessMs, suspicionTimeoutOf } from '../model/ring-timing.ts';
import {
  CONTEST_DELAY_MS,
  WITNESS_BACKENDS,
  WITNESS_CHECK_INTERVAL_MS,
  type WitnessConfiguration,
  type WitnessLocation,
} from '../model/witness-settings.ts';
import { Duration, Flag, Mapping, OneOf, Text } from './schema-vocabulary.ts';

const REQUEST_TIMEOUT_MS = 1500;
const WATCHDOG_TIMEOUT_MS = 3000;
export const WATCHDOG_TIMEOUT_MAX_MS = 255_000;

export const WitnessSchema = Mapping(
  {
    backend: OneOf(WITNESS_BACKENDS, 'The kind of store: a Nyx witness server, etcd, or an S3-compatible store.'),
    url: Text('verbatim', 'The URL of the server. For S3, the URL of the bucket.'),
    credentials: Type.Optional(
      Mapping(
        { secret: Text('secret-name', 'The name of a file in /etc/nyx/secrets on every node.') },
        { description: 'The token for `nyx`, USER:PASSWORD for `etcd`, or ACCESS_KEY:SECRET_KEY for `s3`.' },
      ),
    ),
    fingerprint: Type.Optional(Text('verbatim', 'Accept only the server certificate with this SHA-256 fingerprint.')),
    'ca-file': Type.Optional(Text('path', "The CA certificate that verifies the server. Default: the system's CAs.")),
    region: Type.Optional(Text('verbatim', 'The S3 region. Default: us-east-1.')),
    timeout: Type.Optional(Duration('How long a node waits for the witness. Default: 1500ms.', 200, 60_000)),
    'check-interval': Type.Optional(Duration('How often each node checks the witness. Default: 2s.', 1000, 3_600_000)),
    disarmed: Flag('Suspend the witness and its watchdogs, for planned network work. Default: false.'),
  },
  {
    description: 'The witness, which decides which of two nodes continues.',
    nyx: {
      keysInstead: { watchdog: () => t`Write \`watchdog: { self-fencing: true }\` at the top level of the file.` },
    },
  },
);
type WitnessValue = Static<typeof WitnessSchema>;

/** `watchdog` is the top-level section, if the nodes fence themselves with it. */
export const toWitness = (
  value: WitnessValue,
  watchdog?: { device?: string; timeout?: string },
): WitnessConfiguration => ({
  location: {
    backend: value.backend,
    url: value.url,
    secret: value.credentials?.secret ?? null,
    fingerprint: value.fingerprint ?? null,
    caFile: value['ca-file'] ?? null,
    region: value.region ?? null,
    timeoutMs: parseDurationMs(value.timeout ?? '') ?? REQUEST_TIMEOUT_MS,
  },
  watchdog: watchdog
    ? {
        device: watchdog.device ?? WATCHDOG_DEVICE,
        timeoutMs: parseDurationMs(watchdog.timeout ?? '') ?? WATCHDOG_TIMEOUT_MS,
      }
    : null,
  checkIntervalMs: parseDurationMs(value['check-interval'] ?? '') ?? WITNESS_CHECK_INTERVAL_MS,
  isDisarmed: value.disarmed ?? false,
});

/** The file form, without default values. */
const witnessEntry = ({ location, checkIntervalMs, isDisarmed }: WitnessConfiguration): WitnessValue => ({
  backend: location.backend,
  url: location.url,
  ...(location.secret !== null && { credentials: { secret: location.secret } }),
  ...(location.fingerprint !== null && { fingerprint: location.fingerprint }),
  ...(location.caFile !== null && { 'ca-file': location.caFile }),
  ...(location.region !== null && { region: location.region }),
  ...(location.timeoutMs !== REQUEST_TIMEOUT_MS && { timeout: formatDuration(location.timeoutMs) }),
  ...(checkIntervalMs !== WITNESS_CHECK_INTERVAL_MS && { 'check-interval': formatDuration(checkIntervalMs) }),
  ...(isDisarmed && { disarmed: true }),
});

/** The top-level sections that describe the witness and its watchdog. */
export function witnessSections(witness: WitnessConfiguration) {
  const { watchdog } = witness;
  return {
    witness: witnessEntry(witness),
    ...(watchdog && {
      watchdog: {
        'self-fencing': true,
        ...(watchdog.device !== WATCHDOG_DEVICE && { device: watchdog.device }),
        ...(watchdog.timeoutMs !== WATCHDOG_TIMEOUT_MS && { timeout: formatDuration(watchdog.timeoutMs) }),
      },
    }),
  };
}

/**
 * The shortest watchdog timeout, rounded up to whole seconds, in which a node that has lost its peer can form a ring, wait for
 * its turn, hear from the witness, and then spend `stopMs` on stopping its resources. Detecting the loss adds nothing, because
 * the ring feeds the watchdog meanwhile.
 */
export function shortestWatchdogMs(requestTimeoutMs: number, timing: TimingConfiguration, stopMs = 0): number {
  const turnMs = CONTEST_DELAY_MS.impaired + detectionExcessMs(timing);
  const neededMs = ringFormationExcessMs(timing) + turnMs + requestTimeoutMs + stopMs;
  return Math.max(WATCHDOG_TIMEOUT_MS, Math.ceil(neededMs / 1000) * 1000);
}

/** The ring feeds the watchdog for twice the suspicion timeout, and the last feed may take this much longer. */
const FEED_GRACE_MS = 150;

/**
 * Predicts how long after its last heartbeat a node counts as fenced by a watchdog that has not been tested: the last feed, two
 * countdowns, and a tenth for clock rates. The real wait comes from the node's promise. A simulator test compares the two.
 */
export const expectedTakeoverMs = (watchdogTimeoutMs: number, timing: TimingConfiguration): number =>
  Math.ceil(1.1 * (2 * suspicionTimeoutOf(timing) + FEED_GRACE_MS + 2 * watchdogTimeoutMs));

/** Returns the first reason why no client could use the location, or `null`. The message never repeats the URL. */
export function locationProblem({ backend, url, fingerprint, caFile, region }: WitnessLocation) {
  const problem = (key: keyof WitnessValue, message: string, remedy: string) => ({ key, message, remedy });
  if (/^[^/]*\/\/[^/]*@|[?#]/.test(url))
    return problem(
      'url',
      t`the URL of the witness contains credentials or a query`,
      t`Remove them. Nyx reads the credentials from a secret.`,
    );
  if (!/^https?:\/\/\S+$/i.test(url) || !URL.canParse(url))
    return problem('url', t`the URL of the witness is not valid`, t`Write it like https://witness.example.org:2225.`);
  if (/^http:/i.test(url) && (backend === 'nyx' || fingerprint !== null || caFile !== null))
    return problem('url', t`a Nyx witness server, a fingerprint and a CA file all need TLS`, t`Use an https:// URL.`);
  if (fingerprint !== null && !/^(sha256:)?([0-9a-f]{2}:?){32}$/i.test(fingerprint))
    return problem(
      'fingerprint',
      t`the fingerprint of the witness is not a SHA-256 fingerprint`,
      t`Give all 64 hexadecimal digits.`,
    );
  if (fingerprint !== null && caFile !== null)
    return problem('ca-file', t`the witness has both a fingerprint and a CA file`, t`Remove one of the two.`);
  if (region !== null && backend !== 's3')
    return problem('region', t`only an S3 witness has a region`, t`Remove the region, or choose the backend s3.`);
  return null;
}

/** The `witness` section of the configuration: its schema, and the conversions to and from its parsed form. */

import { formatDuration, parseDurationMs } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { WATCHDOG_DEVICE } from './defaults.ts';
import { Duration, Mapping, OneOf, Text } from './schema-vocabulary.ts';
import { WITNESS_BACKENDS, type WitnessConfiguration } from './witness-settings.ts';

const REQUEST_TIMEOUT_MS = 1500;
const WATCHDOG_TIMEOUT_MS = 3000;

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
    watchdog: Type.Optional(
      Mapping(
        {
          device: Type.Optional(Text('path', 'The watchdog device. Default: /dev/watchdog.')),
          timeout: Type.Optional(Duration('The timeout of the device. Default: 3s.', 3000, 255_000)),
        },
        {
          description: 'The watchdog that resets a node which has lost its peer and cannot win or stop its resources.',
        },
      ),
    ),
    disarmed: Type.Optional(
      Type.Boolean({ description: 'Suspend the witness and its watchdogs, for planned network work. Default: false.' }),
    ),
  },
  { description: 'The witness, which decides which of two nodes continues.', nyx: { since: 3 } },
);
type WitnessValue = Static<typeof WitnessSchema>;

export const toWitness = (value: WitnessValue): WitnessConfiguration => ({
  location: {
    backend: value.backend,
    url: value.url,
    secret: value.credentials?.secret ?? null,
    fingerprint: value.fingerprint ?? null,
    caFile: value['ca-file'] ?? null,
    region: value.region ?? null,
    timeoutMs: parseDurationMs(value.timeout ?? '') ?? REQUEST_TIMEOUT_MS,
  },
  watchdog: value.watchdog
    ? {
        device: value.watchdog.device ?? WATCHDOG_DEVICE,
        timeoutMs: parseDurationMs(value.watchdog.timeout ?? '') ?? WATCHDOG_TIMEOUT_MS,
      }
    : null,
  isDisarmed: value.disarmed ?? false,
});

/** The file form, without default values. */
export const witnessEntry = ({ location, watchdog, isDisarmed }: WitnessConfiguration): WitnessValue => ({
  backend: location.backend,
  url: location.url,
  ...(location.secret !== null && { credentials: { secret: location.secret } }),
  ...(location.fingerprint !== null && { fingerprint: location.fingerprint }),
  ...(location.caFile !== null && { 'ca-file': location.caFile }),
  ...(location.region !== null && { region: location.region }),
  ...(location.timeoutMs !== REQUEST_TIMEOUT_MS && { timeout: formatDuration(location.timeoutMs) }),
  ...(watchdog && {
    watchdog: {
      ...(watchdog.device !== WATCHDOG_DEVICE && { device: watchdog.device }),
      ...(watchdog.timeoutMs !== WATCHDOG_TIMEOUT_MS && { timeout: formatDuration(watchdog.timeoutMs) }),
    },
  }),
  ...(isDisarmed && { disarmed: true }),
});

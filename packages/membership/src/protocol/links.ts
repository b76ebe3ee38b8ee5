/** Field tables for link-layer messages. `proto/links.proto` documents each message. */
import { bool, bytes, fixed32, list, message, oneOf, optional, string, uint32, uint64 } from '@nyx/foundation/protobuf';

const Timing = message({
  heartbeatIntervalMs: [1, uint32],
  suspicionTimeoutMs: [2, uint32],
  tokenHoldMs: [3, uint32],
  tokenRetransmitMs: [4, uint32],
  joinTimeoutMs: [5, uint32],
  mergeIntervalMs: [6, uint32],
});

const Hello = message({
  incarnation: [1, uint64],
  challenge: [2, bytes],
  echo: [3, bytes],
  acceptedSession: [4, bytes],
  formats: [5, list(uint32)],
  settingsDigest: [6, bytes],
  keyIds: [7, list(bytes)],
  timing: [8, Timing],
});

const MulticastProbe = message({ round: [1, uint64], padding: [2, bytes] });

const MulticastReport = message({ round: [1, uint64], longestArrived: [2, uint32] });

const Heartbeat = message({
  seq: [1, uint64],
  echoSeq: [2, uint64],
  echoHeldUs: [3, uint64],
  padding: [4, bytes],
  longestArrived: [5, uint32],
  echoSession: [6, fixed32],
  asks: [7, bool],
  multicast: [8, MulticastReport],
  flooded: [9, bool],
  contactAgeMs: [10, uint64],
});

const Fragment = message({
  frameSeq: [1, uint64],
  index: [2, optional(uint32)],
  count: [3, uint32],
  bytes: [4, optional(bytes)],
});

const SettingsReport = message({
  echo: [1, bytes],
  settings: [2, list(message({ name: [1, string], value: [2, string] }))],
  quorate: [3, bool],
  denies: [4, bool],
});

export const LinkMessage = message({
  body: oneOf({
    hello: [1, Hello],
    heartbeat: [2, Heartbeat],
    'settings-report': [4, SettingsReport],
    'multicast-probe': [5, MulticastProbe],
  }),
  fragments: [3, list(Fragment)],
});

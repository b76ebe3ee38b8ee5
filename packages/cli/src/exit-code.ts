/**
 * The exit codes of `nyxctl`. Scripts rely on these numbers.
 *
 * Also maps each error to an exit code, depending on whether the daemon was unreachable, refused the request, or
 * failed.
 */
import { isNyxError, type NyxErrorCode } from '@nyx/foundation';

export const EXIT = {
  done: 0,
  failed: 1,
  usage: 2,
  unreachable: 3,
  refused: 4,
  timedOut: 5,
  outcomeUnknown: 6,
} as const;
export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

const UNREACHABLE: ReadonlySet<NyxErrorCode> = new Set<NyxErrorCode>([
  'NYX_API_UNREACHABLE',
  'NYX_API_CERTIFICATE_MISMATCH',
  'NYX_RING_UNREACHABLE',
  'NYX_RING_CONNECTION_LOST',
]);

/** Refusals that have no HTTP status: they come from `nyxctl` itself, or from the ring process over its own socket. */
const REFUSED: ReadonlySet<NyxErrorCode> = new Set<NyxErrorCode>([
  'NYX_API_LISTENER_DOWN',
  'NYX_CLUSTER_CONFIRMATION',
  'NYX_CLUSTER_NODE_IN_USE',
  'NYX_CLUSTER_NOT_MANAGED',
  'NYX_CLUSTER_NOT_READY',
  'NYX_CLUSTER_UNKNOWN_ALERT',
  'NYX_CLUSTER_UNKNOWN_DEVICE',
  'NYX_CLUSTER_UNKNOWN_NODE',
  'NYX_CLUSTER_UNKNOWN_RESOURCE',
  'NYX_CLUSTER_UNKNOWN_USER',
  'NYX_CLUSTER_FAILOVER_TEST_REFUSED',
  'NYX_CLUSTER_MEASUREMENT_REFUSED',
  'NYX_CLUSTER_POWER_ON_REFUSED',
  'NYX_CONFIG_LOOK_ALIKE',
  'NYX_CONFIG_NOTHING_STARTS',
  'NYX_CONFIG_NOT_TEXT',
  'NYX_CONFIG_TOO_LARGE',
  'NYX_CLI_ALREADY_MEMBER',
  'NYX_CLI_ENTRY_EXISTS',
  'NYX_CLI_FILE_EXISTS',
  'NYX_CLI_HOST_NOT_READY',
  'NYX_CLI_NO_NETWORK',
  'NYX_CLI_NOT_ADOPTED',
  'NYX_CLI_NOT_EDITED',
  'NYX_HOST_CONFIGURATION_UNUSABLE',
  'NYX_HOST_RESTART_NEEDED',
  'NYX_HOST_SECRET_IN_USE',
  'NYX_RING_KEY_NOT_REPLACED',
  'NYX_RING_LEAVING',
  'NYX_RING_QUORUM_IMPOSSIBLE',
  'NYX_RING_REGISTRY_FULL',
  'NYX_RING_REGISTRY_INVALID',
  'NYX_RING_REGISTRY_READ_ONLY',
  'NYX_RING_REGISTRY_UNKNOWN_KEY',
  'NYX_RING_REQUEST_INVALID',
]);

export function exitCodeOf(error: unknown): ExitCode {
  if (!isNyxError(error)) return EXIT.failed;
  if (UNREACHABLE.has(error.code)) return EXIT.unreachable;
  if (error.code === 'NYX_API_TIMED_OUT') return EXIT.timedOut;
  if (error.code === 'NYX_CLUSTER_OUTCOME_UNKNOWN') return EXIT.outcomeUnknown;
  if (REFUSED.has(error.code)) return EXIT.refused;
  const { status } = error.data;
  if (status === 503) return EXIT.unreachable;
  if (typeof status === 'number' && status >= 400 && status < 500) return EXIT.refused;
  return EXIT.failed;
}

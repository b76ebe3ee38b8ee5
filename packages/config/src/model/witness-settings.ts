/** The parsed form of the `witness` section of the configuration. */

export const WITNESS_BACKENDS = ['nyx', 'etcd', 's3'] as const;

/** Where the witness is, and how a node authenticates to it. */
export interface WitnessLocation {
  readonly backend: (typeof WITNESS_BACKENDS)[number];
  readonly url: string;
  /** The name of the secret with the credentials, or `null` if the store needs none. */
  readonly secret: string | null;
  /** The SHA-256 fingerprint of the store's certificate, if it is pinned. */
  readonly fingerprint: string | null;
  /** The path of the CA certificate that verifies the store, or `null` for the system's CAs. */
  readonly caFile: string | null;
  /** The S3 region, if it is not the default. */
  readonly region: string | null;
  /** The time limit of one request, and how long a node that has lost its peer tries before it stops its resources. */
  readonly timeoutMs: number;
}

export interface WitnessConfiguration {
  readonly location: WitnessLocation;
  /** The watchdog with which each node fences itself, or `null` if the nodes have none. */
  readonly watchdog: { readonly device: string; readonly timeoutMs: number } | null;
  /** The time between two checks of the witness by one node. */
  readonly checkIntervalMs: number;
  /** True during planned network work: no watchdog is armed, and the witness decides nothing. */
  readonly isDisarmed: boolean;
}

export const WITNESS_CHECK_INTERVAL_MS = 2000;

/**
 * How long a node lets its peer try first. Safety does not depend on these delays. After a restart or a boot, the peer is
 * probably about to appear.
 */
export const CONTEST_DELAY_MS = {
  holder: 0,
  standby: 1000,
  impaired: 1300,
  givingUp: 1600,
  restart: 1000,
  boot: 5000,
} as const;

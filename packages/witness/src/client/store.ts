/** The interface that all witness stores have in common. */

export interface StoreLocation {
  readonly backend: 'nyx' | 'etcd' | 's3';
  readonly url: string;
  /** The SHA-256 fingerprint of the store's certificate, in hexadecimal. If set, it replaces verification by a CA. */
  readonly fingerprint: string | null;
  /** The path of the CA certificate, or `null` for the system's CAs. */
  readonly caFile: string | null;
  readonly region: string | null;
  readonly timeoutMs: number;
}

export interface VersionedText {
  readonly text: string;
  readonly version: string;
}

/** Each call ends within the location's timeout, and rejects only with a `NyxError` that contains no secret. */
export interface WitnessStore {
  /** A linearizable read. Resolves to `null` if there is no record. */
  read(key: string): Promise<VersionedText | null>;
  /**
   * Writes `text` if the record has `version`, or is missing if that is `null`. Resolves to whether it did. The caller must
   * never use the same text twice. After a rejection, the write may still take effect.
   */
  swap(key: string, version: string | null, text: string): Promise<boolean>;
  /** Deletes a test record that a faulty store has created. Only S3 stores need this. */
  discard?(key: string): Promise<void>;
  /** Closes the connections. Pending and later calls reject. */
  close(): void;
}

/** The protocol of one kind of store. A call may consist of several HTTP requests, which share the deadline. */
export interface StoreProtocol {
  read(key: string, deadline: AbortSignal): Promise<VersionedText | null>;
  swap(key: string, version: string | null, text: string, deadline: AbortSignal): Promise<boolean>;
  discard?(key: string, deadline: AbortSignal): Promise<void>;
}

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
   * never use the same text twice. After a rejection, the write may still take effect. A write is never delayed, and
   * is repeated while the store throttles it.
   */
  swap(key: string, version: string | null, text: string): Promise<boolean>;
  /** Deletes a test record that a faulty store has created. Only S3 stores need this. */
  discard?(key: string): Promise<void>;
  /** Runs the proof, and from then on writes in the form that has passed it. Call it through `proveStore`, which has no timeout. */
  chooseForm?(scratchKey: string): Promise<void>;
  /** Closes the connections. Pending and later calls reject. */
  close(): void;
}

/** How a write names the version that it replaces. See `condition-forms.ts`. */
export type ConditionForm = 'standard' | 'unquoted';

/** `refused`: the store has found the condition false. `contended`: another write to the record was in progress. */
type WriteOutcome = 'stored' | 'refused' | 'contended';

/** The protocol of one kind of store. A call may consist of several HTTP requests, which share the deadline. */
export interface StoreProtocol {
  /** The default is the standard form alone. */
  readonly forms?: readonly ConditionForm[];
  read(key: string, deadline: AbortSignal): Promise<VersionedText | null>;
  swap(
    key: string,
    version: string | null,
    text: string,
    deadline: AbortSignal,
    form: ConditionForm,
  ): Promise<WriteOutcome>;
  discard?(key: string, deadline: AbortSignal): Promise<void>;
}

/** The state of a DRBD volume and its peers, as reported by DRBD on this host. States and counters use DRBD's names. */

/** Counters by their DRBD names, such as `al-writes`. Data sizes are in KiB. */
export type ReplicationCounters = Readonly<Record<string, number>>;

export interface VolumeCopy {
  /** The peer's DRBD node id; empty if this DRBD version has no node ids. */
  readonly nodeId: string;
  readonly role: string;
  readonly disk: string;
  readonly counters: ReplicationCounters;
}

export interface ReplicatedVolume {
  /** The DRBD resource name. */
  readonly resource: string;
  readonly volume: string;
  readonly role: string;
  readonly disk: string;
  /** Null if this DRBD version does not support quorum. */
  readonly quorate: boolean | null;
  readonly counters: ReplicationCounters;
  readonly copies: readonly VolumeCopy[];
}

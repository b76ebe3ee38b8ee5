/** What this host's DRBD says of one volume, and of the copies on other hosts. States and counters have DRBD's own words. */

/** By their names there, such as `al-writes`. Amounts of data are in KiB. */
export type ReplicationCounters = Readonly<Record<string, number>>;

export interface VolumeCopy {
  /** DRBD's id of the host; empty where its version has none. */
  readonly nodeId: string;
  readonly role: string;
  readonly disk: string;
  readonly counters: ReplicationCounters;
}

export interface ReplicatedVolume {
  /** What DRBD calls the resource. */
  readonly resource: string;
  readonly volume: string;
  readonly role: string;
  readonly disk: string;
  /** Null where DRBD's version has no quorum. */
  readonly quorate: boolean | null;
  readonly counters: ReplicationCounters;
  readonly copies: readonly VolumeCopy[];
}

/** Describes a database to the fault matrix. Every script is a shell script, and runs as root on a node unless it says otherwise. */

export interface Database {
  /** The name of the recipe's page, and of the promotable resource. Its floating address is the resource `ID-ip`. */
  readonly id: string;
  readonly port: number;
  /** The data directory. It may be a pattern of the shell. */
  readonly directory: string;
  /** The file whose first line has the server's PID. It may be a pattern of the shell. */
  readonly pidFile: string;
  /** Runs on both hosts before `nyxctl database add`, for example to set the secret to {@link PASSWORD}. */
  readonly prepare?: string;
  /** Runs on the first primary, and creates what `write` needs. */
  readonly createTable: string;
  /**
   * A Bash script for the client. It writes each number on its input through the floating address, and prints the number
   * once the database has acknowledged it.
   */
  readonly write: string;
  /** A script for the client that prints all stored numbers, one per line. */
  readonly read: string;
  /** Runs on the primary, and adds about so much other data. */
  grow(mebibytes: number): string;
  /** Make a replica receive writes without applying them, until `end` runs. `begin` returns at once. */
  readonly stopApplying?: { readonly begin: string; readonly end: string };
  /** Makes a replica apply its writes late, for about 15 s. It returns at once. */
  readonly delayReplica?: string;
  /** An administrator's statement on the replica that the server logs, but that changes no data. */
  readonly flush?: string;
  /** Starts a backup of the replica's own server that takes about 15 s. It returns at once. */
  readonly backup: string;
  /** Runs on the primary while the replica is stopped, and discards the log that the replica needs. Only a rebuild helps then. */
  readonly discardLog?: string;
  /** Leaves a stopped node with the data of a new installation. */
  readonly erase: string;
  /** Deletes a stopped node's data, but not Nyx's own files beside it. */
  readonly loseData?: string;
  /** Replaces a stopped node's data with a base backup of it. */
  readonly baseBackup?: string;
  /** Gives a stopped former primary more commits than its successor has. */
  readonly diverge?: string;
  /** Makes the replacements that the page asks for on Debian 13. */
  onDebian13?(page: string): string;
}

/** The nodes by their role. */
export interface Roles {
  readonly primary: string;
  readonly replica: string;
}

/** A password for `prepare`. */
export const PASSWORD = 'r7Lc2xWp';

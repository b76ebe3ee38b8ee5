/** What the benchmark needs from a product that runs a replicated database on two hosts. */
import type { HostSite } from '../host-site.ts';
import type { Database, Roles } from '../recipes/databases/database.ts';

export interface ReplicatedDatabase {
  /** The server, and the scripts of its client. */
  readonly database: Database;
  /** Waits until the replica could take over without a loss. */
  untilRedundant(): Promise<Roles>;
  switchOver(roles: Roles): Promise<unknown>;
  powerOff(node: string): Promise<void>;
  powerOn(node: string): void;
  /** Runs a shell script, and throws if it fails. */
  run(node: string, script: string): Promise<string>;
  /** The product's status, for a wait that has timed out. */
  describe(): Promise<string>;
}

/** Boots the hosts of `site`, and sets the database up on them. */
export type Product = (site: HostSite) => Promise<ReplicatedDatabase>;

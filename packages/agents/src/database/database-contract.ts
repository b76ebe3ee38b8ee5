/**
 * What the manager and a database's driver tell each other. The driver reports facts and carries out orders. The rule
 * that chooses the orders is in `packages/crm/src/member/databases`; see `docs/internals/crm/databases.md`.
 */

/** A place in a primary's log. Offsets can be compared only within one `history`. */
export interface LogPosition {
  readonly history: string;
  readonly offset: number;
}

/**
 * Why a replica does not replicate, with the server's own message.
 *
 * - `link`: it has no connection to the primary. It keeps what it has received, and could still be promoted.
 * - `apply`: an error keeps it from applying what it has received.
 * - `history`: its data does not fit the primary's log, so only a new copy helps.
 */
export interface ReplicationFault {
  readonly kind: 'link' | 'apply' | 'history';
  readonly message: string;
}

/** What the files of a copy show, also while no server runs. */
export interface FileFacts {
  /** Identifies these files. It outlasts restarts and changes when they are replaced. `null` if there is no data. */
  readonly data: string | null;
  /** Whether these files were promoted, and have not replicated from a primary since. */
  readonly wasPrimary: boolean;
  /** The birth time of the file `nyx-promoted`, in seconds. A cluster at feature level 1 names the last primary by it. */
  readonly promotionMark: string | null;
}

/** What a running server reports in either role. */
interface ServerFacts {
  /** On a primary, the end of its durable log. On a replica, the end of what it has received. */
  readonly position: LogPosition | null;
  /** A short text by which an operator can compare two copies, such as a timeline and a position. */
  readonly description: string;
  /** Whether the server has only what a new installation has. */
  readonly isEmpty: boolean;
}

export interface PrimaryFacts extends ServerFacts {
  readonly role: 'primary';
  /** True only if every commit that begins from now on is acknowledged after the replica has it, without any timeout. */
  readonly isSynchronous: boolean;
  /** Whether the peer's replica is connected, and receives the log. */
  readonly hasReplica: boolean;
  /** How long the oldest commit has been waiting for the replica, or 0. */
  readonly waitingMs: number;
  /** The offset up to which the replica has confirmed the log, if the server knows it. */
  readonly confirmedOffset: number | null;
}

export interface ReplicaFacts extends ServerFacts {
  readonly role: 'replica';
  /** Changes whenever the server may have dropped something that it had acknowledged, for example in a restart. */
  readonly run: string;
  /** `none`: it has no source, and connects only after the order `follow`. `connecting` includes a first copy. */
  readonly link: 'none' | 'connecting' | 'streaming';
  readonly fault: ReplicationFault | null;
  /** The age of the oldest change that it knows of and has not applied, in whole seconds. */
  readonly lagSeconds: number;
  /** It was demoted with acknowledged writes that its replica has not confirmed. Only Redis replies before it replicates. */
  readonly isAhead?: boolean;
  /** Present while the server receives a full copy from the primary by itself. */
  readonly copiedBytes?: number;
  /**
   * Present if the data has never been a primary or a replica in a cluster. Two such copies with the same `lineage` are
   * equal, or one `isCopy` of the other.
   */
  readonly unused: { readonly lineage: string; readonly isCopy: boolean } | null;
}

/** The server has processes, but does not serve. */
export interface SilentFacts {
  readonly role: 'silent';
  readonly reason: string;
  /** The server is not just slow, so a monitor does not wait for it. */
  readonly hasFailed?: boolean;
}

export type RoleFacts = PrimaryFacts | ReplicaFacts | SilentFacts | { readonly role: 'stopped' };

/** The state of this node's copy of a database. */
export type DatabaseFacts = FileFacts & RoleFacts;

/** What the manager tells a driver with each operation and order. */
export interface DatabaseContext {
  /** The other node of the pair, with the addresses of its links. `null` if there is no such single node. */
  readonly peer: { readonly name: string; readonly addresses: readonly string[] } | null;
  /** A node works at feature level 1, so the server keeps the timeouts that end synchronous mode. */
  readonly isMixed: boolean;
  /** The other node has become the primary, so a crash recovery may discard the commits that were never acknowledged. */
  readonly rejoins: boolean;
  /** Why the server must not be started, or `null`. */
  readonly startRefusal: string | null;
  /** What the copy must still be when it is promoted. A missing field is not checked. `null` forbids the promotion. */
  readonly promotable: { readonly data?: string; readonly run?: string } | null;
}

/** Work beside the resource's operations. A start, stop, promotion or demotion cancels it, except a copy in progress. */
export type DatabaseOrder =
  | { readonly type: 'observe' }
  /** On a primary. With `false`, the waiting commits and all later ones are acknowledged without the replica. */
  | { readonly type: 'synchronize'; readonly isOn: boolean }
  /** On a replica: replicate from the peer. Without `mayDiscard`, nothing that the copy has may be lost. */
  | { readonly type: 'follow'; readonly mayDiscard: boolean }
  | { readonly type: 'disconnect' }
  /** On a replica whose primary is gone: apply the backlog, also if an operator had paused that. */
  | { readonly type: 'apply' }
  /** Replace the files with a new copy from the peer, and keep the former ones in another directory. */
  | { readonly type: 'rebuild' };

export interface RebuildProgress {
  readonly copiedBytes: number;
  /** An estimate. */
  readonly totalBytes: number;
}

/** How an order has ended. */
export interface OrderEnd {
  /** `null` after a success. */
  readonly error: string | null;
  /** Where a rebuild has put the former files. */
  readonly formerDirectory: string | null;
}

export interface DatabaseListener {
  /** Called after each order and operation, before its result. */
  onFacts(resource: string, facts: DatabaseFacts): void;
  onProgress(resource: string, progress: RebuildProgress): void;
}

/** Gives orders to the databases on this node. */
export interface DatabasePort {
  /** Never rejects. Fails for a resource that has had no operation yet, because that brings the parameters. */
  carryOut(resource: string, order: DatabaseOrder, context: DatabaseContext): Promise<OrderEnd>;
  listen(listener: DatabaseListener): void;
}

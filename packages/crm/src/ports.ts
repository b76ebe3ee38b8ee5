/**
 * What the resource manager needs of the outside: who runs agents, who runs fence agents, who delivers
 * alerts, where secrets lie, what the networks show.
 *
 * Decides nothing. The daemon gives the real ones. Every promise of an executor is settled with a value: an
 * agent that fails, hangs, is missing or prints garbage is a result and never an exception. What arrives is checked
 * nevertheless, so that a broken port costs one failed operation and no more.
 */

import type { AgentExecutor, AlertSender, FenceExecutor } from '@nyx/agents/contract';
import type { ServiceAddress } from './configuration/cluster-configuration.ts';
import type { ReplicatedVolume } from './contract/replicated-volume.ts';

/** Runs resource agents on this node: actions of one resource one at a time, different resources side by side. */
export type OperationExecutorPort = Omit<AgentExecutor, 'close'>;

/** Runs fence agents on this node: one attempt a call. */
export type FenceExecutorPort = Omit<FenceExecutor, 'close'>;

/** What an agent advertises of one action. Durations in milliseconds. */
export interface AdvertisedOperation {
  readonly name: string;
  readonly timeoutMs: number | null;
  readonly intervalMs: number | null;
  /** `OCF_CHECK_LEVEL` of a monitor. */
  readonly depth: number;
  readonly role: string | null;
}

/** What an agent advises for its operations: timeouts and monitors. */
export interface AgentAdvice {
  readonly agent: string;
  readonly operations: readonly AdvertisedOperation[];
}

/** Reads what agents of this node advertise. `null` where an agent is missing or its metadata cannot be read. */
export type DescribeAgent = (agent: string) => Promise<AgentAdvice | null>;

/** The value of a secret; throws a `NyxError` where it is missing or readable by others. */
export type ResolveSecret = (name: string) => string | Promise<string>;

/** Delivers alerts: one attempt a call. */
export type AlertPort = AlertSender;

/** An address that moves with the service, and the interface that its agent is told to use, where it is told one. */
export interface FloatingAddress {
  readonly address: string;
  readonly interfaceName: string | null;
}

/** Whose networks are watched: the addresses that move with the service, and those of the links of this node and of all others. */
export interface WatchedAddresses {
  readonly floating: readonly FloatingAddress[];
  readonly linkAddresses: readonly string[];
  readonly peerAddresses: readonly string[];
}

/** Why this node's own networks are the broken ones. */
export interface NetworkTrouble {
  /** In words that go on after the node's name and a colon. */
  readonly reason: string;
  /** Clients do not reach the service through this node. */
  readonly affectsClients: boolean;
}

/** This node's copy of a disk that is replicated between hosts. The states are DRBD's own words. */
export interface ReplicatedCopy {
  /** What DRBD calls the resource. */
  readonly name: string;
  /** The state of the data here: `UpToDate`, `Inconsistent` while they are copied, `Diskless`, ... */
  readonly disk: string;
  /** The worst state of the connections to other copies; `Connected` where all is well. */
  readonly connection: string;
  /** While copies are brought together: how far that is. */
  readonly donePercent: number | null;
  /** How much the copies differ, as far as is known here. */
  readonly differingKib: number;
  /** It has lost its peer, and neither reads nor writes until it has the claim to the latest data. */
  readonly frozen?: boolean;
}

/** Tells of the copies that this node has of replicated disks. */
export interface ReplicationPort {
  /** Watches, from now on, the disks that DRBD knows by these names. */
  watch(names: readonly string[]): void;
  /** Calls `listener` with all copies whenever one has changed. Returns the function that ends this. */
  onChange(listener: (copies: readonly ReplicatedCopy[]) => void): () => void;
  /** The volumes of the watched disks as they are now; none where DRBD does not answer. */
  volumes(): Promise<readonly ReplicatedVolume[]>;
  /** Lets a frozen copy go on. Rejects where DRBD refuses. */
  thaw(name: string): Promise<void>;
}

/** Asks services as their clients do. */
export interface ClientPort {
  /** Asks there from now on, and nowhere else. An address that cannot be asked is left out. */
  watch(addresses: readonly ServiceAddress[]): void;
  /** Calls `listener` with each answer that follows on silence, and with how long that was. Returns the function that ends this. */
  onSilence(listener: (service: string, silentMs: number) => void): () => void;
}

/**
 * What the kernel of a host says to questions that no process has to answer: `answers` proves that the host lives. `silent` says that it used
 * to answer, and does not on any network; `unknown` that it never did, or that this node cannot tell now.
 */
export type KernelAnswer = 'answers' | 'silent' | 'unknown';

/** What this node's kernel can tell of its networks and of the hosts there. */
export interface NetworkEvidencePort {
  /** Watches the networks of these addresses from now on, and no others. */
  watch(addresses: WatchedAddresses): void;
  /**
   * Looks now whether this node's own networks are the broken ones; `null` where nothing says so. Settles within 200 ms, and never
   * rejects.
   */
  impairment(): Promise<NetworkTrouble | null>;
  /** Calls `listener` whenever what {@link impairment} says has changed. Returns the function that ends this. */
  onImpairment(listener: (trouble: NetworkTrouble | null) => void): () => void;
  /** Asks the kernel of a peer with these addresses. Settles within half a second, as a rule within 50 ms, and never rejects. */
  kernelAnswer(addresses: readonly string[]): Promise<KernelAnswer>;
  /**
   * How a host answers on any of `addresses`, in words, or `null` where none does within 3 s: evidence that a host
   * lives, also where its cluster software is gone. Never rejects.
   */
  answersOf(addresses: readonly string[]): Promise<string | null>;
}

/**
 * The interfaces through which the resource manager reaches the outside world: resource agents, fence agents, alert
 * delivery, secrets and network probes.
 *
 * The daemon supplies the implementations. An executor never rejects: an agent that fails, hangs, is missing or prints
 * garbage produces a result. Results are validated anyway, so a broken implementation costs only one failed operation.
 */

import type { AgentExecutor, AlertSender, FenceExecutor } from '@nyx/agents/contract';
import type { FloatingAddress, ServiceAddress, WitnessLocation } from '@nyx/config';
import type { ReplicatedVolume } from '@nyx/contract';
import type { ResponseReport } from '@nyx/foundation';
import type { AgentRecommendations, ReplicatedCopy } from './replicated/messages/agent-messages.ts';

/** Runs resource agents on this node. Actions are serial for one resource and parallel across resources. */
export type OperationExecutorPort = Omit<AgentExecutor, 'close'>;

/** Runs fence agents on this node, one attempt per call. */
export type FenceExecutorPort = Omit<FenceExecutor, 'close'>;

/**
 * Reads the metadata of an agent on this node. Returns `null` if the agent is missing or the metadata is unreadable.
 */
export type DescribeAgent = (agent: string) => Promise<AgentRecommendations | null>;

/** Returns a secret's value. Throws a `NyxError` if the file is missing or readable by other users. */
export type ResolveSecret = (name: string) => string | Promise<string>;

/** Delivers alerts, one attempt per call. */
export type AlertPort = AlertSender;

/** The addresses whose networks are monitored: floating IPs, this node's links, and the other nodes' links. */
export interface WatchedAddresses {
  readonly floating: readonly FloatingAddress[];
  readonly linkAddresses: readonly string[];
  readonly peerAddresses: readonly string[];
}

/** Evidence that a network failure is local to this node. */
export interface LocalNetworkFailure {
  /** A phrase that is printed after the node's name and a colon. */
  readonly reason: string;
  /** True if clients cannot reach the service through this node. */
  readonly affectsClients: boolean;
}

/** Reports the state of this node's DRBD resources. */
export interface ReplicationPort {
  /** Sets the DRBD resources to watch. */
  watch(names: readonly string[]): void;
  /** Calls `listener` with all watched resources whenever one changes. Returns a function that unsubscribes. */
  onChange(listener: (copies: readonly ReplicatedCopy[]) => void): () => void;
  /** Queries the current volumes of the watched resources. Returns none if DRBD does not respond. */
  volumes(): Promise<readonly ReplicatedVolume[]>;
  /** Queries the current state of the watched resources. Returns none if DRBD does not respond. */
  copies(): Promise<readonly ReplicatedCopy[]>;
  /** Resumes I/O on a frozen resource. Rejects if DRBD refuses. Stays pending for as long as the request can take effect. */
  thaw(name: string): Promise<void>;
  /**
   * Drops the connection to the resource's only peer as a timeout would, and lets DRBD wait for that peer again. Does
   * nothing unless the resource is connected. Rejects if DRBD refuses.
   */
  resetConnection(name: string): Promise<void>;
  /** Declares the local disk up to date, whatever it contains, which also promotes it. Rejects if DRBD refuses. */
  forcePrimary(name: string): Promise<void>;
}

/** The new result of a client probe. */
export type ProbeChange = ServiceAddress & ResponseReport;

export interface ProbeListener {
  onChange(change: ProbeChange): void;
  /** The recovery of the service that a request, if it is sent now, would confirm. */
  recoveredMs(service: string): number | null;
}

/** Probes services the way their clients access them. */
export interface ClientPort {
  /** Sets the addresses to probe. An address that cannot be probed is skipped. */
  watch(addresses: readonly ServiceAddress[]): void;
  listen(listener: ProbeListener): void;
}

/**
 * The result of probes that a host's kernel answers without any process.
 *
 * - `answers`: the host is alive.
 * - `silent`: the host used to answer and now does not on any network.
 * - `unknown`: the host never answered, or this node cannot probe it now.
 */
export type KernelAnswer = 'answers' | 'silent' | 'unknown';

/** Kernel-level evidence about this node's networks and the hosts on them. */
export interface NetworkEvidencePort {
  /** Sets the addresses whose networks are monitored. */
  watch(addresses: WatchedAddresses): void;
  /**
   * Checks now whether this node's own networks have failed. Returns `null` if there is no sign of that. Resolves
   * within 200 ms and never rejects.
   */
  impairment(): Promise<LocalNetworkFailure | null>;
  /** Calls `listener` whenever the result of {@link impairment} changes. Returns a function that unsubscribes. */
  onImpairment(listener: (failure: LocalNetworkFailure | null) => void): () => void;
  /**
   * Starts looking for other hosts that use a floating IPv4 address of this node. Calls `listener` with all conflicts
   * whenever they change, some seconds after the change.
   */
  watchConflicts(listener: (conflicts: readonly AddressConflict[]) => void): void;
  /** Probes a peer's kernel at these addresses. Resolves within 500 ms, typically 50 ms, and never rejects. */
  kernelAnswer(addresses: readonly string[]): Promise<KernelAnswer>;
  /**
   * Describes how a host responds on any of `addresses`, or returns `null` if it does not within 3 s. A response proves
   * that the host is alive even if its cluster daemon is not. Never rejects.
   */
  answersOf(addresses: readonly string[]): Promise<string | null>;
}

/** A client of the witness's store. Each request has the location's time limit, and rejects with a `NyxError`. */
export interface WitnessPort {
  read(key: string): Promise<{ readonly text: string; readonly version: string } | null>;
  /** Resolves to false if the record does not have `version`. */
  swap(key: string, version: string | null, text: string): Promise<boolean>;
  /** Rejects unless the store does compare-and-swap on the scratch record `key`. */
  prove(key: string): Promise<void>;
  close(): void;
}

/** Creates a client without connecting. Rejects with a `NyxError` if the URL or the credentials are malformed. */
export type OpenWitnessPort = (location: WitnessLocation, credentials: string | null) => Promise<WitnessPort>;

/** Another host, with this MAC address, answers for a floating address that this node has on this interface. */
export interface AddressConflict {
  readonly address: string;
  readonly hardwareAddress: string;
  readonly interfaceName: string;
}

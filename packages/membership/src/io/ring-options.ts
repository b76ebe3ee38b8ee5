/** Options for starting a ring, and the interface of a running ring. */
import type { Log, MonotonicClock, NodeName, Random, WallClock } from '@nyx/foundation';
import type { RingStatus, TimingView } from '../contract.ts';
import type { LinkedNode, LinkPolicy } from '../core/links/links-io.ts';
import type { SupervisionReport } from '../core/supervision/terms.ts';
import type { FindStarter } from './process-control.ts';
import type { ProtocolStep } from './protocol-steps.ts';
import type { WatchdogDevice, WatchdogHost } from './watchdog.ts';

/** The default port of link 0. Link `n` uses this port plus `n`. */
export const DEFAULT_RING_PORT = 290;

export interface RingQuorumOptions {
  readonly twoNode: boolean;
  readonly waitForAll: boolean;
  /** Votes by node name. Nodes that are not listed have one vote. */
  readonly votes?: Readonly<Record<string, number>>;
}

/** Settings of the multicast transport. */
export interface MulticastOptions {
  /** The group for the links of its address family. Other links use a group that is derived from the cluster name. */
  readonly group: string | null;
  /** The group's port on link 0, or `null` for the ring's port. Link `n` uses this port plus `n`. */
  readonly port: number | null;
  /** The IP time to live, from 1 to 255. With 1, routers do not forward the datagrams. */
  readonly ttl: number;
}

/**
 * Operator commands that the ring's host process implements. Each resolves to sentences that describe what was done.
 */
export interface OperatorActions {
  /** Reloads this node's configuration and key files. */
  readonly 'reload-files': () => Promise<readonly string[]>;
  /** Rejects with the reason if this node could not rejoin its peers after a restart of the ring process. */
  readonly 'check-restart': () => Promise<readonly string[]>;
  /** Resolves to one text instead: the settings that the process uses now, in a format of its choice. */
  readonly 'running-settings': () => Promise<readonly string[]>;
  /** Rotates the cluster key on all nodes. */
  readonly 'rotate-key': () => Promise<readonly string[]>;
}

export interface RingOptions {
  readonly cluster: string;
  /** This node's name, which must be in {@link nodes}. */
  readonly self: NodeName;
  readonly nodes: readonly LinkedNode[];
  /** Defaults to {@link DEFAULT_RING_PORT}. */
  readonly port?: number;
  /**
   * Cluster keys of 32 bytes each. The first is used for encryption, and all are accepted for decryption. See
   * `readKeyFile`.
   */
  readonly keys: readonly Uint8Array[];
  readonly timing: TimingView;
  readonly linkPolicy?: LinkPolicy;
  /** Enables the multicast transport. */
  readonly multicast?: MulticastOptions | null;
  readonly quorum: RingQuorumOptions;
  /** Directory for state that survives a reboot, normally `/var/lib/nyx/ring`. Created if missing. */
  readonly stateDirectory: string;
  /** Directory for state that survives a process restart but not a reboot, normally `/run/nyx`. Created if missing. */
  readonly runDirectory: string;
  /** Called for each protocol step. It must not block or throw. */
  readonly onStep?: (step: ProtocolStep) => void;
  /** Path of the client socket. Defaults to `ring.sock` in {@link runDirectory}. */
  readonly socketPath?: string;
  readonly log: Log;
  /** Whether the process has real-time priority. Read for each status request. */
  readonly realtime: RingStatus['realtime'];
  /** Without these, a host on any network can flood a link or keep the process busy. */
  readonly socketOptions?: SocketOptions;
  /** Returns the manager's state. Called for each status request. */
  readonly manager: () => RingStatus['manager'];
  /** The watchdog device, which resets this host unless it is fed. */
  readonly watchdog?: WatchdogDevice;
  /** Provides the watchdog that a client arms at run time. Without it, such requests fail. */
  readonly watchdogHost?: WatchdogHost;
  /**
   * If true, a lost node counts as fenced once its watchdog must have reset it. Rejected with `two-node`, because each
   * node is then quorate on its own and neither is reset.
   */
  readonly selfFencing?: boolean;
  /** Handlers for operator commands from clients. Without them, such commands are rejected. */
  readonly operator?: OperatorActions;
  /** Called for every supervision event. It runs inside a step, so it must not throw or block. */
  readonly onSupervision?: (report: SupervisionReport) => void;
  /** Without this, the ring restarts every supervised program itself. */
  readonly findStarter?: FindStarter;
  /** For tests: replacement clocks and random source, and a filter that drops datagrams. */
  readonly clock?: MonotonicClock;
  readonly wallClock?: WallClock;
  readonly random?: Random;
  readonly passesDatagram?: (datagram: DatagramInFlight) => boolean;
}

/** An incoming or outgoing datagram, as passed to the test filter. */
export interface DatagramInFlight {
  readonly direction: 'in' | 'out';
  readonly link: number;
  readonly address: string;
  readonly bytes: Uint8Array;
}

/** A ring that runs in this process. */
export interface RunningRing {
  /** Path of the client socket. */
  readonly socketPath: string;
  /** Returns the current ring status, as shown by `nyxctl`. */
  status(): RingStatus;
  /** Returns why the state directory would keep a restarted ring process from forming a ring, or `null`. */
  restartProblem(): Promise<string | null>;
  /** Leaves the cluster gracefully, so that peers see this node as `left`, and then stops like {@link close}. */
  leave(): Promise<void>;
  /** Stops immediately without a leave message. Peers see this node as lost. */
  close(): Promise<void>;
  /** Resolves when the ring has stopped after `leave`, `close` or a client's `leaveCluster`. */
  readonly ended: Promise<'left' | 'closed'>;
  /**
   * Adds, changes and removes nodes and links at runtime, and resolves once the sockets are open. Sessions continue,
   * provided that each pair of nodes always shares a link. Members can apply the change one at a time: a new node joins
   * only with members that already list it. A quorate partition does not wait for added nodes.
   *
   * Throws `NYX_RING_ADDRESS_INVALID` or `NYX_RING_QUORUM_IMPOSSIBLE` without changing anything if the settings are
   * invalid.
   */
  changeNodes(nodes: readonly LinkedNode[], quorum: RingQuorumOptions): Promise<void>;
  /**
   * Switches to multicast, or to unicast with `null`, without a membership change. Nodes can switch one at a time. If
   * the group cannot be used, the ring keeps using unicast, and the status of its links says so.
   */
  changeTransport(multicast: MulticastOptions | null): void;
  /** Switches to new cluster keys at runtime. See the procedure in docs/internals/membership/protection.md. */
  replaceKeys(keys: readonly Uint8Array[]): void;
  /**
   * Disconnects a supervised process that the caller has killed, so that it leaves its groups. A process with a thread in
   * uninterruptible sleep runs no more code, but keeps its sockets open. May be called from `onSupervision`.
   */
  disconnectSupervised(name: string): void;
}

/** Options of a UDP socket that Node.js cannot set. Each function takes the descriptor, and throws on failure. */
export interface SocketOptions {
  /** Accepts only datagrams that arrive on the named interface, or on any if `name` is `null`. */
  bindToInterface(fd: number, name: string | null): void;
  /**
   * Drops a datagram with a wrong checksum before it is queued. By default it wakes the process and is dropped during
   * the read, where no budget can count it.
   */
  verifyChecksumsOnArrival(fd: number): void;
  /** Keeps ICMP errors from a connected socket. Any host can send them, and each one makes the next read fail. */
  ignoreIcmpErrors(fd: number): void;
}

/** The messages between the lab's command line and its controller, and the types that `--json` prints. */
import type { NyxErrorCode } from '@nyx/foundation';
import type { Fault } from './controller/faults.ts';
import type { NetworkName } from './topology.ts';

/** Puts each node's /etc, /var and /srv on a block device of its own. Needs root. */
export interface SystemDisks {
  /** An ext4 image of which each disk is a copy (`system-image.ts`). Its /usr replaces the host's. */
  readonly image?: string;
  /** Whether the `limit` request can be used. That needs the memory and I/O controllers of cgroups. */
  readonly hasLimits?: boolean;
}

/** `full`: no block is free. `frozen`: writes hang, until a power cut at the latest. `failed`: all I/O returns EIO, for good. */
export type DiskState = 'working' | 'full' | 'frozen' | 'failed';

/** The size of a node's memory, including its page cache, and the speed of its system disk. */
export interface MachineLimits {
  readonly memoryBytes: number;
  readonly readsPerSecond: number;
  readonly readBytesPerSecond: number;
}

/** The settings of a lab. Written once, by `up`. */
export interface LabSpecification {
  readonly nodes: number;
  /** The shell command that init keeps running on each node. */
  readonly service: string;
  /** Host paths that must stay visible in every machine: the source tree and the Node.js installation. */
  readonly keep: readonly string[];
  /** The mount point of cgroup2 in the machines, or null if they have no control groups. */
  readonly cgroupMount: string | null;
  /** The path of the parent of the machines' control groups, as seen by the controller, or null. */
  readonly cgroupDirectory: string | null;
  readonly systemDisks: SystemDisks | null;
  readonly mode: 'root' | 'user';
  /** Descriptions of the features that are unavailable on this host or for this user. */
  readonly missing: readonly string[];
}

export type PowerState = 'on' | 'off';

export interface MachineStatus {
  readonly name: string;
  readonly kind: 'node' | 'client';
  readonly power: PowerState;
  readonly paused: boolean;
  /** How many times the machine has booted since the lab started. */
  readonly boots: number;
  /**
   * When the machine last lost power or shut down, in milliseconds since the epoch. Its switch ports were down by then.
   */
  readonly offAtMs: number | null;
  /** The PID of the machine's init in the lab's PID namespace. Null while the machine is off. */
  readonly pid: number | null;
  /** The identifier of the machine's network namespace. Null while the machine is off. */
  readonly networkNamespace: string | null;
  readonly processes: number;
  readonly interfaces: readonly {
    readonly network: NetworkName;
    readonly name: string;
    readonly address: string;
    /** The state of the switch port that this interface is connected to. */
    readonly port: 'up' | 'down';
  }[];
}

export interface LabStatus {
  readonly up: true;
  readonly directory: string;
  readonly mode: 'root' | 'user';
  readonly missing: readonly string[];
  readonly machines: readonly MachineStatus[];
  readonly faults: readonly Fault[];
  /** Whether fencing works in the lab. It is `broken` after `pnpm lab break-fencing`. */
  readonly fencing: 'working' | 'broken';
}

/** A request to the lab controller. */
export type LabRequest =
  | { readonly command: 'kill' | 'start' | 'pause' | 'resume'; readonly node: string }
  | { readonly command: 'stop'; readonly node: string; readonly timeoutMs: number }
  | {
      readonly command: 'fault';
      readonly node: string;
      readonly peer: string | null;
      readonly networks: readonly NetworkName[];
      readonly percent: number;
      readonly oneWay: boolean;
    }
  /**
   * Cuts a node's network for `durationMs`. The controller replies as soon as the cut begins, and the kernel ends the
   * cut. `heal` does not end it, and the lab status does not list it.
   */
  | {
      readonly command: 'timed-cut';
      readonly node: string;
      readonly networks: readonly NetworkName[];
      readonly durationMs: number;
    }
  | { readonly command: 'disk'; readonly node: string; readonly state: DiskState }
  | ({ readonly command: 'limit'; readonly node: string } & MachineLimits)
  | { readonly command: 'heal' | 'boot' | 'status' }
  /** The node's BMC stops responding, until `heal`. PDUs are not affected. */
  | { readonly command: 'kill-bmc'; readonly node: string }
  | { readonly command: 'fencing'; readonly works: boolean }
  /**
   * Sets the power controller's minimum response time for all requests. With `saysOn`, it reports every node as on,
   * even one that is off.
   */
  | { readonly command: 'power-answers'; readonly afterMs: number; readonly saysOn?: boolean };

/** The reply to every request except `status`. */
export interface LabOutcome {
  readonly done: string;
  /**
   * When the request took effect, in milliseconds since the epoch. For `kill`, when the node's switch ports went down.
   */
  readonly atMs: number;
}

export interface LabErrorReply {
  readonly code: NyxErrorCode;
  readonly message: string;
  readonly remedy: string;
}

/** The cluster options that affect scheduling. `DEFAULT_OPTIONS` holds Pacemaker's defaults. */

export type NoQuorumPolicy = 'stop' | 'freeze' | 'ignore' | 'demote';
export type PlacementStrategy = 'default' | 'utilization' | 'minimal' | 'balanced';
export type NodeHealthStrategy = 'none' | 'migrate-on-red' | 'only-green' | 'progressive' | 'custom';

export interface ClusterOptions {
  /** How a partition without quorum treats its resources. */
  readonly noQuorumPolicy: NoQuorumPolicy;
  /** If true, resources may run on any node unless a constraint bans them (an opt-out cluster). */
  readonly symmetricCluster: boolean;
  readonly maintenanceMode: boolean;
  /** Whether lost nodes are fenced. If false, a lost node is assumed to have shut down cleanly. */
  readonly fencingEnabled: boolean;
  readonly fencingAction: 'reboot' | 'off';
  readonly fencingTimeoutMs: number;
  readonly concurrentFencing: boolean;
  /** Whether nodes that have not been seen since the cluster started are fenced. */
  readonly startupFencing: boolean;
  /** The timeout for watchdog-based self-fencing, or 0 if it is not used. */
  readonly watchdogTimeoutMs: number;
  readonly haveWatchdog: boolean;
  readonly priorityFencingDelayMs: number;
  /** How long a node may stay `joining` before it is fenced. 0 means no limit. */
  readonly nodePendingTimeoutMs: number;
  readonly startFailureIsFatal: boolean;
  readonly stopRemovedResources: boolean;
  readonly cancelRemovedActions: boolean;
  readonly placementStrategy: PlacementStrategy;
  readonly nodeHealthStrategy: NodeHealthStrategy;
  readonly nodeHealthBase: number;
  readonly nodeHealthGreen: number;
  readonly nodeHealthYellow: number;
  readonly nodeHealthRed: number;
  /** The timeout for operations that do not configure one. */
  readonly defaultOperationTimeoutMs: number;
}

export const DEFAULT_OPTIONS: ClusterOptions = {
  noQuorumPolicy: 'stop',
  symmetricCluster: true,
  maintenanceMode: false,
  fencingEnabled: true,
  fencingAction: 'reboot',
  fencingTimeoutMs: 60_000,
  concurrentFencing: true,
  startupFencing: true,
  watchdogTimeoutMs: 0,
  haveWatchdog: false,
  priorityFencingDelayMs: 0,
  nodePendingTimeoutMs: 0,
  startFailureIsFatal: true,
  stopRemovedResources: true,
  cancelRemovedActions: true,
  placementStrategy: 'default',
  nodeHealthStrategy: 'none',
  nodeHealthBase: 0,
  nodeHealthGreen: 0,
  nodeHealthYellow: 0,
  nodeHealthRed: -1_000_000,
  defaultOperationTimeoutMs: 20_000,
};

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
  readonly startFailureIsFatal: boolean;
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
  startFailureIsFatal: true,
  placementStrategy: 'default',
  nodeHealthStrategy: 'none',
  nodeHealthBase: 0,
  nodeHealthGreen: 0,
  nodeHealthYellow: 0,
  nodeHealthRed: -1_000_000,
  defaultOperationTimeoutMs: 20_000,
};

/** The settings of resources and clones. `docs/reference/configuration.md` defines each one. */

/** What a primitive inherits from its group, its clone and the defaults. */
export interface ResourceSettings {
  readonly priority: number;
  /** A score. */
  readonly stickiness: number;
  /** `null` if only a fatal failure bans the resource. In a CIB, 0 says that none does. */
  readonly migrationThreshold: number | null;
  /** `null` if failures never expire. */
  readonly failureTimeoutMs: number | null;
  readonly targetRole: 'Started' | 'Unpromoted' | 'Stopped';
  readonly isManaged: boolean;
  readonly maintenance: boolean;
  readonly critical: boolean;
  /** `null` for the most that the cluster's fence devices can do. */
  readonly requires: 'nothing' | 'quorum' | 'fencing' | 'unfencing' | null;
  readonly multipleActive: 'stop-start' | 'stop-unexpected' | 'stop-only' | 'block';
  readonly liveMigration: boolean;
  /** Only passed on to the node that runs the agent. */
  readonly builtIn: boolean;
  /** Only a CIB sets it. */
  readonly toleratesBadHealth: boolean;
}

/** What a clone sets, or inherits from the defaults. */
export interface CloneOptions {
  /** `null` for one on each node. */
  readonly instances: number | null;
  readonly perNode: number;
  readonly minimum: number;
  /** `null` for true exactly if a node may have several instances. */
  readonly unique: boolean | null;
  readonly interleave: boolean;
  readonly ordered: boolean;
  readonly notify: boolean;
  readonly promotable: boolean;
  readonly promoted: number;
  readonly promotedPerNode: number;
  readonly hasPromotionScores: boolean;
}

export type AllSettings = ResourceSettings & CloneOptions;

/** The settings that one resource, or the defaults, set. */
export type Settings = Partial<AllSettings>;

/** The values that apply if nothing sets them. They are those of a CIB: a Nyx configuration has defaults of its own. */
export const DEFAULT_SETTINGS: AllSettings = {
  priority: 0,
  stickiness: 0,
  migrationThreshold: null,
  failureTimeoutMs: null,
  targetRole: 'Started',
  isManaged: true,
  maintenance: false,
  critical: true,
  requires: null,
  multipleActive: 'stop-start',
  liveMigration: false,
  builtIn: true,
  toleratesBadHealth: false,
  instances: null,
  perNode: 1,
  minimum: 0,
  unique: null,
  interleave: false,
  ordered: false,
  notify: false,
  promotable: false,
  promoted: 1,
  promotedPerNode: 1,
  hasPromotionScores: true,
};

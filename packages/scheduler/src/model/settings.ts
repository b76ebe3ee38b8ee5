/** The settings of resources and clones. `docs/reference/configuration.md` defines each one. */

/** What a primitive inherits from its group, its clone and the defaults. */
export interface ResourceSettings {
  /** If not all resources can run, those with a higher priority are placed first. They also start first. */
  readonly priority: number;
  /** How strongly the resource prefers to stay on its current node, as a score. */
  readonly stickiness: number;
  /** The number of failures on a node after which the resource moves away. `null` if only a fatal failure bans it. */
  readonly migrationThreshold: number | null;
  /** How long after the last failure the fail count expires. `null` means never. */
  readonly failureTimeoutMs: number | null;
  /** `Unpromoted` keeps a promotable resource running without promoting it. */
  readonly targetRole: 'Started' | 'Unpromoted' | 'Stopped';
  /** If false, the resource is monitored but never started or stopped. */
  readonly isManaged: boolean;
  /** If true, the resource is not started, stopped or monitored. */
  readonly maintenance: boolean;
  /** If false, a failing resource stops instead of making the resources that it is colocated with move. */
  readonly critical: boolean;
  /** The precondition for a start. `null` for the most that the cluster's fence devices can do. */
  readonly requires: 'nothing' | 'quorum' | 'fencing' | 'unfencing' | null;
  /** The recovery policy if the resource is found active on more nodes than allowed. */
  readonly multipleActive: 'stop-start' | 'stop-unexpected' | 'stop-only' | 'block';
  /** If true, the resource moves without stopping, using its agent's `migrate_to` and `migrate_from`. */
  readonly liveMigration: boolean;
  /** If false, the agent's script runs even if Nyx has a built-in implementation of the agent. */
  readonly builtIn: boolean;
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

/** The values that apply if nothing sets them, as in a CIB. The defaults of a Nyx configuration change some. */
export const RESOURCE_DEFAULTS: ResourceSettings = {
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
};

export const DEFAULT_SETTINGS: AllSettings = {
  ...RESOURCE_DEFAULTS,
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

/** Returns what a resource sets or inherits. `lineage` has its own settings and then those of its parents. The nearest wins. */
export const inherit = <Values extends object>(defaults: Values, lineage: readonly Partial<Values>[]): Values =>
  Object.assign({}, defaults, ...lineage.toReversed());

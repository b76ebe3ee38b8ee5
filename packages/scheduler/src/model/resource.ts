/**
 * The configured resources: a tree of primitives, groups and clones.
 *
 * Meta attributes keep their Pacemaker names, which operators know: `target-role`, `is-managed`, `migration-threshold`,
 * `failure-timeout`, `resource-stickiness`, `priority`, `multiple-active`, `requires`, `allow-migrate`, `critical`,
 * `maintenance`; for clones `clone-max`, `clone-node-max`, `clone-min`, `promoted-max`, `promoted-node-max`,
 * `promotable`, `globally-unique`, `interleave`, `ordered`, `notify`. Only Nyx has `promotion-scores`.
 * Durations in meta attributes are strings with a unit.
 */
import type { OnFail } from './on-fail.ts';

export type Role = 'Stopped' | 'Started' | 'Unpromoted' | 'Promoted';

export type Parameters = Readonly<Record<string, string>>;
export type MetaAttributes = Readonly<Record<string, string>>;

export interface ResourceAgent {
  /** The resource class: `ocf`, `systemd`, `lsb`, `service` or `stonith`. */
  readonly class: string;
  readonly provider?: string;
  readonly type: string;
}

/** A configured operation. An entry with `intervalMs` 0 holds the settings for the one-time operation of that name. */
export interface OperationModel {
  readonly id?: string;
  readonly name: string;
  readonly intervalMs: number;
  readonly timeoutMs?: number;
  readonly startDelayMs?: number;
  /**
   * The reference time for a recurring operation's interval (`interval-origin`), in milliseconds since the Unix epoch.
   */
  readonly intervalOriginMs?: number;
  readonly onFail?: OnFail;
  /**
   * True if `on-fail` was set in the operation's meta attributes instead of on the operation itself. A demote normally
   * inherits a monitor's `on-fail`, but not in this case.
   */
  readonly onFailInMeta?: boolean;
  /**
   * The role in which a recurring monitor runs. By default it runs wherever the resource is active and not promoted.
   */
  readonly role?: Role;
  /** Set to false to disable a recurring operation. */
  readonly enabled?: boolean;
  readonly requires?: string;
  /** Additional meta attributes of the operation, which are passed to the agent. */
  readonly meta?: MetaAttributes;
  /** Parameters that apply only to this operation, such as `OCF_CHECK_LEVEL`. */
  readonly parameters?: Parameters;
}

/**
 * Parameters that apply only on certain nodes or at certain times. For each name, the first block whose condition
 * matches wins.
 */
export interface ConditionalParameters {
  readonly parameters: Parameters;
  readonly condition: import('./rule.ts').Condition;
}

/**
 * Meta attributes that apply while a time-based condition matches. They override the unconditional ones, and the first
 * matching block wins.
 */
export interface ConditionalMeta {
  readonly meta: MetaAttributes;
  readonly condition: import('./rule.ts').Condition;
}

/**
 * An `on-fail` default for the operations that match the condition, or for all operations if the condition is `null`.
 */
export interface ConditionalOnFail {
  readonly onFail: OnFail;
  readonly condition: import('./rule.ts').Condition | null;
}

export interface PrimitiveModel {
  readonly kind: 'primitive';
  readonly id: string;
  readonly agent: ResourceAgent;
  readonly parameters: Parameters;
  /** Parameters that depend on the node or the time. They override `parameters`. */
  readonly conditionalParameters?: readonly ConditionalParameters[];
  readonly meta: MetaAttributes;
  readonly conditionalMeta?: readonly ConditionalMeta[];
  readonly operations: readonly OperationModel[];
  readonly utilization?: Readonly<Record<string, number>>;
}

export interface GroupModel {
  readonly kind: 'group';
  readonly id: string;
  readonly meta: MetaAttributes;
  readonly conditionalMeta?: readonly ConditionalMeta[];
  readonly members: readonly PrimitiveModel[];
}

/**
 * A clone, which is promotable if its `promotable` meta attribute is true. The cloned resource may have the same ID as
 * the clone; that ID then refers to both.
 */
export interface CloneModel {
  readonly kind: 'clone';
  readonly id: string;
  readonly meta: MetaAttributes;
  readonly conditionalMeta?: readonly ConditionalMeta[];
  readonly child: PrimitiveModel | GroupModel;
}

export type ResourceModel = PrimitiveModel | GroupModel | CloneModel;

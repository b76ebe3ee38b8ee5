/** The configured resources: a tree of primitives, groups and clones. */
import type { OnFail } from './on-fail.ts';
import type { Settings } from './settings.ts';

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
   * The role in which a recurring monitor runs. By default it runs wherever the resource is active and not promoted.
   */
  readonly role?: Role;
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

/** Settings that apply while a time-based condition matches. They override the unconditional ones, and the first match wins. */
export interface ConditionalSettings {
  readonly settings: Settings;
  readonly condition: import('./rule.ts').Condition;
}

/** What each kind of resource sets itself, without what it inherits. */
interface OwnSettings {
  readonly settings: Settings;
  readonly conditionalSettings?: readonly ConditionalSettings[];
  /** The meta attributes of a CIB that are no settings, such as `provides`. Only the import reads them. */
  readonly otherMeta?: MetaAttributes;
}

export interface PrimitiveModel extends OwnSettings {
  readonly kind: 'primitive';
  readonly id: string;
  readonly agent: ResourceAgent;
  readonly parameters: Parameters;
  /** Parameters that depend on the node or the time. They override `parameters`. */
  readonly conditionalParameters?: readonly ConditionalParameters[];
  readonly operations: readonly OperationModel[];
  /** Only the import reads these. */
  readonly disabledOperations?: readonly OperationModel[];
  readonly utilization?: Readonly<Record<string, number>>;
}

export interface GroupModel extends OwnSettings {
  readonly kind: 'group';
  readonly id: string;
  readonly members: readonly PrimitiveModel[];
}

/** The cloned resource may have the same ID as the clone. That ID then refers to both. */
export interface CloneModel extends OwnSettings {
  readonly kind: 'clone';
  readonly id: string;
  readonly child: PrimitiveModel | GroupModel;
}

export type ResourceModel = PrimitiveModel | GroupModel | CloneModel;

/** The comparison of the nodes that decided where a resource runs. `docs/reference/scheduling.md` states its rules. */

import type { PlanReason } from '../model/plan-reason.ts';

/** One node that was considered for running a resource, or for promoting it. */
export interface Candidate {
  readonly node: string;
  /** True if the node can currently run resources. */
  readonly available: boolean;
  /** Why the resource cannot be there. Empty if it can. */
  readonly bans: readonly Ban[];
  /** The scores that were counted for the node, including those of the resources that follow this one. */
  readonly preferences: readonly Preference[];
  /** The sum of the preferences, saturating at either infinity. */
  readonly score: number;
  /** Why the chosen node is better. `null` for the chosen node, and for a node that did not take part. */
  readonly lostBy: LostBy | null;
}

/** A reason that forbids a node. No preference outweighs it. */
export interface Ban {
  /**
   * | kind | meaning | `source` |
   * |---|---|---|
   * | `unavailable` | The node runs no resources now. | the node |
   * | `target-role` | The resource is to be stopped, or not to be promoted. | the role |
   * | `unmanaged` | The cluster does not control the resource, which is not on the node in this role. | the slot |
   * | `failures` | See `reason`. | the `BanCause` |
   * | `location` | A location constraint forbids the node. | the constraint |
   * | `discovery` | Constraints with `discovery: exclusive` name only other nodes. | the resource that they name |
   * | `opt-in` | No location constraint names the node. | the resource |
   * | `health` | The node is unhealthy. | the strategy |
   * | `fabric-fenced` | The resource needs unfencing, which has failed. | the error |
   * | `negative-total` | The scores add up to less than 0. | the sum |
   * | `no-promotion-score` | The agent has set no score, and no constraint may stand in for it. | the clone |
   * | `role-in-doubt` | An instance that the cluster does not control may still be promoted. | that slot |
   * | `quorum-freeze` | The partition has no quorum, so it keeps its promotions where they are. | the clone |
   * | `negative-priority` | A member of the cloned group has a negative priority. | that primitive |
   * | `colocation`, `interleave` | The primary is absent, or present although the two must be apart. | the constraint |
   * | `instance` | The node has no complete instance to promote. | the clone |
   * | `group` | The previous member of the group does not run there. | that slot |
   * | `clone-limit` | The node has as many instances, or promoted instances, as it may. | the clone |
   * | `retry` | A separated resource runs there, and does not give way to a retry. | the retried primitive |
   * | `utilization` | The node lacks capacity. | the name of the capacity |
   */
  readonly kind:
    | 'unavailable'
    | 'target-role'
    | 'unmanaged'
    | 'failures'
    | 'location'
    | 'discovery'
    | 'opt-in'
    | 'health'
    | 'fabric-fenced'
    | 'negative-total'
    | 'no-promotion-score'
    | 'role-in-doubt'
    | 'quorum-freeze'
    | 'negative-priority'
    | 'colocation'
    | 'interleave'
    | 'instance'
    | 'group'
    | 'clone-limit'
    | 'retry'
    | 'utilization';
  readonly source: string;
  /** Present if the source is not a setting that an operator would recognize. */
  readonly reason?: PlanReason;
}

/** A score for or against a node. */
export interface Preference {
  readonly kind: 'location' | 'stickiness' | 'colocation' | 'promotion' | 'health';
  /** The resource that has the preference, without an instance number. */
  readonly resource: string;
  /** The node that it is for. A resource that follows the compared one can be on another node than that one. */
  readonly node: string;
  /** A constraint's ID or the health strategy. Otherwise the resource. */
  readonly source: string;
  /** Present if the source is not a setting that an operator would recognize. */
  readonly reason?: PlanReason;
  readonly score: number;
}

/** True if the preference comes from `nyxctl move`. */
export const isMove = ({ reason }: Preference): boolean => reason?.code === 'move';

/**
 * The steps of the comparison, in their order. `place/criteria.ts` defines them. The last three keep a resource on its node although
 * another one has won: `priority` if that would only serve a separated resource of lower priority, `outranked` if it would displace
 * one of higher priority, and `postponed` until the node is ready.
 */
export type Criterion =
  | 'retry'
  | 'dependents'
  | 'failed-promotion'
  | 'move'
  | 'must-stay'
  | 'spread'
  | 'must-prefer'
  | 'others'
  | 'score'
  | 'stay'
  | 'no-influence'
  | 'load'
  | 'name'
  | 'priority'
  | 'outranked'
  | 'postponed';

/** The first step of the comparison in which a node was worse than the chosen one. */
export interface LostBy {
  readonly criterion: Criterion;
  /** The resource that made the difference, without an instance number. */
  readonly resource: string;
  /** If the node lost because `resource` would not run: what would have kept it off that node. */
  readonly loss: { readonly role: 'Promoted' | null; readonly bans: readonly Ban[] } | null;
}

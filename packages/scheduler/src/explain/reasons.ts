/**
 * The result types of `why`, `why-not` and `what-if`. They are plain data for display and serialization. Sentences use
 * the configured names and have no final period.
 */
import type { Ban, Preference } from '../plan/comparison.ts';
import type { ActionKind, AssignedRole, SummaryEntry } from '../plan/schedule.ts';
import type { PredictedPlacement } from './predicted-placements.ts';

/** An entry of a plan's summary, with its reason in words. */
export interface DescribedEntry extends Omit<SummaryEntry, 'reason'> {
  readonly reason: string | null;
}

/** A preference, or a ban with the score -INFINITY, and its description. */
export interface ScorePart {
  readonly kind: Ban['kind'] | Preference['kind'];
  readonly source: string;
  readonly score: number;
  readonly sentence: string;
}

/** The evaluation of one candidate node for running or promoting a primitive or instance. */
export interface CandidateReasons {
  readonly node: string;
  /** `possible` means that the resource could run on this node, but another node is preferred. */
  readonly verdict: 'chosen' | 'possible' | 'forbidden' | 'unavailable';
  /** The sum of the contributions. It saturates at INFINITY, and -INFINITY overrides everything else. */
  readonly score: number;
  readonly parts: readonly ScorePart[];
  /** Why a `possible` node was not chosen. `null` if its lower score says it, and for other nodes. */
  readonly lostBecause: string | null;
}

/** The current node, assigned node and candidate nodes of one primitive or instance (`id:N`). */
export interface MemberReasons {
  readonly resource: string;
  readonly currentRole: AssignedRole;
  readonly currentNodes: readonly string[];
  readonly nextRole: AssignedRole;
  readonly nextNode: string | null;
  readonly managed: boolean;
  readonly candidates: readonly CandidateReasons[];
}

/** A planned action, with its purpose and prerequisites. */
export interface ActionReason {
  readonly action: string;
  readonly kind: ActionKind;
  /** The action as text, such as `stop web on alpha`. */
  readonly sentence: string;
  /** Why the action is scheduled. */
  readonly purpose: string;
  /** The actions that must finish first. Empty if this action can start immediately. */
  readonly waitsFor: readonly string[];
}

/** One sentence of an explanation. */
export interface Reason {
  readonly sentence: string;
  /** The nesting level: 0 for a direct reason, 1 for a reason that explains the preceding direct reason, and so on. */
  readonly depth: number;
}

/** A suggested next step for the operator. */
export interface Remedy {
  /** Instructions for any manual steps, or `null`. */
  readonly instructions: string | null;
  /** The `nyxctl` arguments that apply the fix in a live cluster, or `null`. */
  readonly command: string | null;
  /** A `what-if` assumption that previews the effect of the fix, or `null`. */
  readonly assumption: string | null;
}

/** The fields shared by the answers to `why` and `why-not`. */
interface Explanation {
  readonly resource: string;
  /**
   * The summary: the resource's placement and planned changes, or whether it could run on the node. For a healthy
   * resource this is the whole answer.
   */
  readonly sentence: string;
  readonly reasons: readonly Reason[];
  /** Warnings about constraints on the resource that have no effect. */
  readonly remarks: readonly string[];
  readonly suggestion: Remedy | null;
  /** True if node scores decided the outcome, so they are worth displaying. */
  readonly decidedByScore: boolean;
  readonly members: readonly MemberReasons[];
  /** The promotion scores of a promotable clone's instances, best first. Empty for other resources. */
  readonly promotions: readonly CandidateReasons[];
}

/** The answer to `why`: the reasons for a resource's placement and its planned actions. */
export interface WhyAnswer extends Explanation {
  /** The fencing actions that the resource waits for, followed by its own actions. */
  readonly actions: readonly ActionReason[];
  /** Descriptions of the ordering constraints that apply to the resource. */
  readonly orders: readonly string[];
}

/** The answer to `why-not`: why a resource is not assigned to a node or, if it is assigned there, why it is. */
export interface WhyNotAnswer extends Explanation {
  readonly node: string;
  /** The role that the `why-not` question asks about, or `null` for any active role. */
  readonly role: 'Promoted' | null;
  readonly assigned: boolean;
}

/** The answer to `what-if`: what the cluster would do under the given assumptions. */
export interface WhatIfAnswer {
  /** The parsed assumptions, one sentence each. */
  readonly assumed: readonly string[];
  /** The resources whose placement would differ from the plan for the actual cluster state. */
  readonly differences: readonly {
    readonly resource: string;
    readonly before: string;
    readonly after: string;
    /** True if every member of the resource runs on some node in the real plan, without the `what-if` assumptions. */
    readonly runsBefore: boolean;
    /** True if every member of the resource would run on some node under the `what-if` assumptions. */
    readonly runsAfter: boolean;
  }[];
  readonly placements: readonly PredictedPlacement[];
  /** The nodes that are unreachable under the assumptions. */
  readonly lostNodes: readonly string[];
  /** Added for a live cluster: the impact on each service, and the nodes that serve it before and after. */
  readonly services:
    | readonly {
        readonly id: string;
        readonly impact: PredictedPlacement['impact'];
        readonly alreadyDown: boolean;
        readonly from: readonly string[];
        readonly to: readonly string[];
      }[]
    | null;
  /** Added for a live cluster: a known problem that would prevent the failover. */
  readonly obstacle: string | null;
  /** Added for a live cluster: the services that would stop may fail over instead. `obstacle` says why. */
  readonly uncertain: boolean;
  /** Every change in the resulting plan, one sentence each, fencing first. */
  readonly changes: readonly string[];
  readonly summary: readonly DescribedEntry[];
  /** Added by the manager of a cluster with a witness: which node would continue, and when it would take over. */
  readonly witness: string | null;
  /** The resources whose required actions would be blocked, each with the reason. */
  readonly blocked: readonly { readonly resource: string; readonly sentence: string }[];
}

/**
 * What the scheduler says about its decisions. Plain data, made to be shown and to be sent: sentences are in the
 * configuration's own names and end without a full stop.
 */
import type { ActionKind, AssignedRole, ScoreContribution, SummaryEntry } from '../plan/schedule.ts';
import type { FactKind } from './facts/fact.ts';

/** One fact on which something rests. */
export interface ReasonFact {
  readonly id: string;
  readonly kind: FactKind;
  /** What is so: `nyx-primary is in standby`. */
  readonly sentence: string;
  readonly resources: readonly string[];
  readonly nodes: readonly string[];
}

/** Facts that decide together: without all of them the decision would be another, and none of them can be left out. */
export interface ReasonSet {
  readonly facts: readonly ReasonFact[];
  /** What would be so without them: `res_nginx stays on nyx-primary`. */
  readonly otherwise: string;
  /** `each-fact` where the set was too large to make sure that no smaller part of it decides too. */
  readonly minimal: 'every-subset' | 'each-fact';
}

/** What a decision rests on. */
export interface Because {
  /** Each set alone decides. Empty where nothing could be found that would have to be different. */
  readonly sets: readonly ReasonSet[];
  /** False where the search was ended early, because the cluster is large. */
  readonly complete: boolean;
}

/** One part of a score in words. */
export interface ScorePart extends ScoreContribution {
  readonly sentence: string;
}

/** How a node stands as a place for one primitive or instance, or for its promotion. */
export interface CandidateReasons {
  readonly node: string;
  /** `possible`: it could run there, another node is preferred. */
  readonly verdict: 'chosen' | 'possible' | 'forbidden' | 'unavailable';
  /** The sum of the parts; it saturates at INFINITY, and -INFINITY beats all. */
  readonly score: number;
  readonly parts: readonly ScorePart[];
}

/** Where one primitive or instance (`id:N`) is, shall be, and could be. */
export interface MemberReasons {
  readonly resource: string;
  readonly currentRole: AssignedRole;
  readonly currentNodes: readonly string[];
  readonly nextRole: AssignedRole;
  readonly nextNode: string | null;
  readonly managed: boolean;
  readonly candidates: readonly CandidateReasons[];
}

/** An action of the plan. */
export interface ActionReason {
  readonly action: string;
  readonly kind: ActionKind;
  /** What is done: `stop web on alpha`. */
  readonly sentence: string;
  /** What it is done for. */
  readonly purpose: string;
  /** What must have ended before; empty where it begins at once. */
  readonly waitsFor: readonly string[];
}

/** One sentence of an explanation. */
export interface Reason {
  readonly sentence: string;
  /** 0 for what explains the matter itself; 1 for what explains the reason above it, and so on. */
  readonly depth: number;
}

/** What a person can do next. */
export interface Remedy {
  /** What has to be done where no command does it all, or `null`. */
  readonly instructions: string | null;
  /** The arguments of `nyxctl` that do it in a live cluster, or `null`. */
  readonly command: string | null;
  /** The assumption with which `what-if` shows what would follow, or `null`. */
  readonly assumption: string | null;
}

/** What both questions are answered with. */
interface Explanation {
  readonly resource: string;
  /** Where it is and what becomes of it, or whether it could be on the node. Where all is well, this is the whole answer. */
  readonly sentence: string;
  readonly reasons: readonly Reason[];
  /** What the decision was found to rest on, where no reason can be named; else `null`. */
  readonly because: Because | null;
  /** What else one should know: constraints on the resource that have no effect. */
  readonly remarks: readonly string[];
  readonly suggestion: Remedy | null;
  /** Whether scores decide, so that they are worth a look. */
  readonly isDecidedByScore: boolean;
  readonly members: readonly MemberReasons[];
  /** What the promotion of each instance of a promotable clone is decided by, the best first; empty for all else. */
  readonly promotions: readonly CandidateReasons[];
}

/** Why a resource is where it is, and what is done about it. */
export interface WhyAnswer extends Explanation {
  /** Fencing that its actions wait for, then the actions on it. */
  readonly actions: readonly ActionReason[];
  /** What the order constraints that name it ask for. */
  readonly orders: readonly string[];
}

/** Why a resource is not to be on a node (or, where it is, why it is). */
export interface WhyNotAnswer extends Explanation {
  readonly node: string;
  /** The role asked about; `null`: any in which it is active. */
  readonly role: 'Promoted' | null;
  readonly isAssigned: boolean;
}

/** What would follow if something were different. */
export interface WhatIfAnswer {
  /** The assumptions as they were understood. */
  readonly assumed: readonly string[];
  /** What would change for resources, compared with the plan of the cluster as it is. */
  readonly differences: readonly {
    readonly resource: string;
    readonly before: string;
    readonly after: string;
    /** True if every member of the resource runs on some node without the assumptions. */
    readonly runsBefore: boolean;
    /** True if every member runs on some node with the assumptions. */
    readonly runsAfter: boolean;
  }[];
  /** Everything that the plan would do, as one sentence each, fencing first. */
  readonly changes: readonly string[];
  readonly summary: readonly SummaryEntry[];
  /** What would be wanted and could not be done. */
  readonly blocked: readonly { readonly resource: string; readonly sentence: string }[];
}

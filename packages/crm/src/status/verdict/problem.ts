/** A problem while the verdict is computed, and the selectors that recognize one. See docs/internals/crm/verdict.md. */

import type { HealthState, Warning } from '@nyx/contract';
import type { ProblemDraft } from '@nyx/contract/problems';
import type { NyxErrorCode } from '@nyx/foundation';
import type { GapCause, OutageCause, RecordedGap } from '../../reporting/service-events.ts';
import type { StatedCondition } from './wording.ts';

/** Top-level resources that should be running, and are not known to be, for the same reason. */
export interface Outage {
  readonly resources: readonly string[];
  readonly condition: StatedCondition;
  readonly state: HealthState;
  readonly cause: OutageCause | null;
  /** The absent node that the resources wait for. */
  readonly awaited: string | null;
}

/** What a problem is about. `member` is a node's place in the cluster, and `host` anything else on that node. */
export type Subject =
  | { readonly type: 'cluster' | 'membership' | 'single-node' }
  | { readonly type: 'member' | 'host'; readonly node: string }
  | { readonly type: 'resources' | 'ban'; readonly resources: readonly string[] }
  | { readonly type: 'check'; readonly resource: string }
  | { readonly type: 'claim'; readonly resource: string; readonly isOnlyReplica: boolean }
  | { readonly type: 'launch'; readonly resource: string; readonly node: string }
  | { readonly type: 'device'; readonly device: string; readonly fault: 'unsafe' | 'distrusted' | 'failing' }
  | { readonly type: 'link'; readonly link: number }
  | { readonly type: 'sender'; readonly nameOrAddress: string }
  | { readonly type: 'secrets'; readonly names: readonly string[] }
  | ({ readonly type: 'outage' } & Outage)
  | { readonly type: 'gap'; readonly gap: RecordedGap; readonly reason: GapCause | 'settings' | 'watchdog' };

export interface Problem extends ProblemDraft {
  readonly subject: Subject;
  /** The problems that this one has absorbed. */
  readonly effects?: readonly Problem[];
  /** The problem that causes this one, if both are shown. */
  readonly root?: Problem;
}

/** A warning, with the fields in which its problem differs from the default. */
export type DetailedWarning = Warning & { readonly problem?: Partial<Problem> };

export type About<Type extends Subject['type']> = Problem & { readonly subject: { readonly type: Type } };

export const about =
  <Type extends Subject['type']>(type: Type) =>
  (problem: Problem): problem is About<Type> =>
    problem.subject.type === type;

export const ofKind =
  (...kinds: readonly Problem['kind'][]) =>
  ({ kind }: Problem): boolean =>
    kinds.includes(kind);

export const withCode = (code: NyxErrorCode) => (problem: Problem) => problem.code === code;

export const isOn = ({ nodes = [] }: Problem, node: string | null): boolean => node !== null && nodes.includes(node);
export const isAbsence = ofKind('quorum', 'fencing', 'node');
export const isUnfit = withCode('NYX_CLUSTER_NODE_UNFIT');

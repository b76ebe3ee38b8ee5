/**
 * Why a plan has an action, a blocked action or a score. A plan is the same in every language, so it records codes.
 * `explain/words.ts` has the text for each.
 */
export type PlanReason =
  | { readonly code: PlainReasonCode }
  | {
      readonly code:
        | 'needs-unfencing'
        | 'primary-blocked'
        | 'active-there'
        | 'failed-there'
        | 'move'
        | 'ban'
        | 'launch-failure';
      readonly resource: string;
    }
  | { readonly code: 'failure' | 'unfit' | 'unfenced'; readonly node: string }
  /** Too few of the alternatives that an order constraint names can run. */
  | { readonly code: 'too-few'; readonly constraint: string }
  | { readonly code: 'clients-reach'; readonly resource: string; readonly node: string }
  /** An operation of `resource` forces or blocks this action. */
  | { readonly code: 'required' | 'unrunnable'; readonly resource: string; readonly task: string }
  | { readonly code: 'stopped-by-failure'; readonly resource: string; readonly task: string }
  | { readonly code: 'operation-failed'; readonly resource: string; readonly task: string; readonly node: string }
  /** A message from the manager, which is only displayed. */
  | { readonly code: 'stated'; readonly text: string };

export type PlainReasonCode =
  | 'no-node'
  | 'parameters-changed'
  | 'no-quorum'
  | 'quorum-freeze'
  | 'prerequisite-blocked'
  | 'node-lost'
  | 'unclean'
  | 'fencing-requested'
  | 'failure-expired'
  | 'changed-since-failure'
  | 'removed'
  | 'unmanaged';

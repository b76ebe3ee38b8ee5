/**
 * The `on-fail` policies, and how long each stays in effect after the failure. This is the only list of them: code that
 * treats the policies differently looks them up in a `Record<OnFail, ...>`, so a new policy fails to compile until every
 * such table has an entry for it.
 */

export interface OnFailPolicy {
  /** The policy stays in effect after the resource has been stopped on the node. */
  readonly survivesStop: boolean;
  /**
   * The policy stays in effect when the resource is probed again, for example after a restart of the node's manager.
   * For the other policies, the result of the probe decides whether the resource still needs recovery.
   */
  readonly survivesProbe: boolean;
  /** The resource may be tried again on the node when failures have left it no other. */
  readonly allowsRetry: boolean;
}

export const ON_FAIL_POLICIES = {
  ignore: { survivesStop: false, survivesProbe: false, allowsRetry: true },
  block: { survivesStop: false, survivesProbe: true, allowsRetry: false },
  demote: { survivesStop: false, survivesProbe: false, allowsRetry: true },
  stop: { survivesStop: true, survivesProbe: true, allowsRetry: false },
  restart: { survivesStop: false, survivesProbe: false, allowsRetry: true },
  standby: { survivesStop: true, survivesProbe: true, allowsRetry: false },
  fence: { survivesStop: false, survivesProbe: false, allowsRetry: false },
} as const satisfies Readonly<Record<string, OnFailPolicy>>;

export type OnFail = keyof typeof ON_FAIL_POLICIES;

export const isOnFail = (text: unknown): text is OnFail =>
  typeof text === 'string' && Object.hasOwn(ON_FAIL_POLICIES, text);

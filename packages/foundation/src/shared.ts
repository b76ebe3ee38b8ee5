/** Bounds the work that API clients can cause by repeating a request. */

/**
 * Returns a function whose concurrent callers, and callers within `validMs` after completion, share one result of `load`,
 * or one rejection. So `load` never runs twice at once, and at most once per `validMs`.
 */
export function shared<Result>(validMs: number, load: () => Promise<Result>): () => Promise<Result> {
  let latest: Promise<Result> | null = null;
  return () => {
    latest ??= load().finally(() => setTimeout(() => (latest = null), validMs).unref());
    return latest;
  };
}

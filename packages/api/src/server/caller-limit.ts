/** Limits the queries that one caller has in progress, so that a read-only user cannot build up a backlog. */
import { NyxError } from '@nyx/foundation';

/**
 * Returns a function that runs a caller's query, or rejects with `NYX_CLUSTER_TOO_MANY_QUERIES` and `message` if the caller
 * already has `max` queries. A query counts until it ends, even if its caller has disconnected.
 */
export function limitPerCaller(max: number, message: string) {
  const open = new Set<{ readonly caller: string }>();
  return async <Answer>(caller: string, ask: () => Promise<Answer>): Promise<Answer> => {
    if ([...open].filter((each) => each.caller === caller).length >= max) {
      throw new NyxError('NYX_CLUSTER_TOO_MANY_QUERIES', message, { data: { retryAfterS: 5 } });
    }
    const query = { caller };
    open.add(query);
    return ask().finally(() => open.delete(query));
  };
}

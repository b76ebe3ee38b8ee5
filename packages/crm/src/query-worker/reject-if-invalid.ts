/** Validates a configuration before it is submitted to the cluster. */

import type { ConfigurationChange, ConfigurationCheck } from '@nyx/contract';
import { isNyxError, NyxError } from '@nyx/foundation';
import type { QueryWorker } from './query-worker.ts';

/**
 * Rejects if the configuration is invalid or too large to parse, so that it never reaches the main thread of any node.
 *
 * `check` also inspects this host. If that times out, for example on a hung file system, the configuration is validated
 * without the host checks, so that the change is not blocked.
 */
export async function rejectIfInvalid(
  queryWorker: QueryWorker,
  caller: string,
  { document, origin }: ConfigurationChange,
  check: () => Promise<ConfigurationCheck>,
): Promise<void> {
  const { valid, problems } = await check().catch((error: unknown) => {
    if (!isNyxError(error) || error.code !== 'NYX_CLUSTER_QUERY_TOO_COSTLY') throw error;
    return queryWorker.ask(caller, 'checkAlone', () => [document, origin]);
  });
  const errors = problems.filter((problem) => problem.severity === 'error');
  const [first] = errors;
  if (valid || !first) return;
  const message = errors.map((problem) => problem.rendered).join('\n\n');
  throw new NyxError(first.code as ConstructorParameters<typeof NyxError>[0], message, { remedy: first.remedy });
}

/** What is asked of a document before it may be put in force. */
import { isNyxError, NyxError } from '@nyx/foundation';
import type { ConfigurationChange } from '../contract/commands.ts';
import type { ConfigurationCheck } from '../contract/configuration-check.ts';
import type { Advisor } from './advisor.ts';

/**
 * Rejects with the mistakes of the document, and for one that is too large to be read: nothing of that kind is given to the thread that decides,
 * here or on other nodes. `check` also looks at this host. Where that cannot be done in time, because a file system hangs, it keeps no change
 * back: then the document counts by itself.
 */
export async function refuseMistakes(
  advisor: Advisor,
  caller: string,
  { document, origin }: ConfigurationChange,
  check: () => Promise<ConfigurationCheck>,
  storedDocument = '',
): Promise<void> {
  const { valid, problems } = await check().catch((error: unknown) => {
    if (!isNyxError(error) || error.code !== 'NYX_CLUSTER_ADVICE_TOO_COSTLY') throw error;
    return advisor.ask(caller, 'checkAlone', () => [document, origin, storedDocument]);
  });
  const mistakes = problems.filter((problem) => problem.severity === 'error');
  const [first] = mistakes;
  if (valid || !first) return;
  const message = mistakes.map((problem) => problem.rendered).join('\n\n');
  throw new NyxError(first.code as ConstructorParameters<typeof NyxError>[0], message, { remedy: first.remedy });
}

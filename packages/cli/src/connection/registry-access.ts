/** Reaches a node's registry: through the ring socket locally, which needs no manager, and through the API with `--url`. */
import type { Registry, RegistryWatch } from '@nyx/membership/client';
import type { CommandContext } from '../command.ts';

export const withRegistry = <Value>(
  context: CommandContext,
  use: (registry: Registry) => Promise<Value>,
): Promise<Value> => (context.isRemote ? use(context.api().registry) : context.withRing((ring) => use(ring.registry)));

/** Starts a watch that ends when `signal` aborts. */
export async function watchUntilAborted(
  registry: Registry,
  prefix: string,
  signal: AbortSignal,
): Promise<RegistryWatch> {
  const watch = await registry.watch(prefix);
  if (signal.aborted) watch.close();
  else signal.addEventListener('abort', watch.close, { once: true });
  return watch;
}

/** Waits for a command's outcome by watching the event log, which records everything that can complete a command. */
import type { ClusterService, CommandOutcome } from '@nyx/contract';

/** Resolves to `now()` once that outcome is settled, the timeout expires, or the manager ends. */
export function awaitOutcome(
  manager: Pick<ClusterService, 'onEvent'> & { readonly ended: Promise<unknown> },
  now: () => CommandOutcome,
  timeoutMs: number,
): Promise<CommandOutcome> {
  const waiting = Promise.withResolvers<CommandOutcome>();
  const stopListening = manager.onEvent((entry) => {
    if (entry.kind === 'settled' && now().settled) waiting.resolve(now());
  });
  const timer = setTimeout(() => waiting.resolve(now()), timeoutMs);
  void manager.ended.then(() => waiting.resolve(now()));
  if (now().settled) waiting.resolve(now());
  return waiting.promise.finally(() => {
    clearTimeout(timer);
    stopListening();
  });
}

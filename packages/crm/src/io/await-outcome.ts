/** Waits until the cluster has carried out a command. */
import { addAbortListener } from 'node:events';
import type { ClusterService, CommandOutcome } from '@nyx/contract';

/**
 * Resolves to `now()` once that outcome is settled, the timeout expires, or this node stops or is being fenced.
 *
 * `endSignal` aborts when the manager ends. A promise would not do: it keeps each of its callbacks, and with it the command,
 * for as long as the manager runs.
 */
export function awaitOutcome(
  manager: Pick<ClusterService, 'onEvent' | 'status'> & { readonly endSignal: AbortSignal },
  isIdle: boolean,
  now: () => CommandOutcome,
  timeoutMs: number,
): Promise<CommandOutcome> {
  const waiting = Promise.withResolvers<CommandOutcome>();
  // An exception in a timer would end the manager.
  const finishIf = (isDue: (outcome: CommandOutcome) => boolean | undefined): void => {
    try {
      const outcome = now();
      if (isDue(outcome)) waiting.resolve(outcome);
    } catch (error) {
      waiting.reject(error);
    }
  };
  const stopListening = manager.onEvent(({ kind }) => {
    if (kind === 'settled' || kind === 'powered-on' || kind === 'power-on-failed') finishIf(({ settled }) => settled);
    // This is the last chance to tell the requester why the host loses power.
    if (kind === 'fencing-started')
      finishIf(({ errors }) => errors.some(({ node }) => node === manager.status().seenBy));
  });
  const timer = setTimeout(() => finishIf(() => true), timeoutMs);
  const endListener = addAbortListener(manager.endSignal, () => finishIf(() => true));
  // An outcome examines every resource, which would delay the plan for the command.
  if (isIdle) finishIf(({ settled }) => settled);
  return waiting.promise.finally(() => {
    clearTimeout(timer);
    stopListening();
    endListener[Symbol.dispose]();
  });
}

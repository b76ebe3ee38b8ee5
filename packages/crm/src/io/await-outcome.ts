/** Waits until the cluster has carried out a command. */
import type { ClusterService, CommandOutcome } from '@nyx/contract';

/** Resolves to `now()` once that outcome is settled, the timeout expires, or this node stops or is being fenced. */
export function awaitOutcome(
  manager: Pick<ClusterService, 'onEvent' | 'status'> & { readonly ended: Promise<unknown> },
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
  void manager.ended.then(() => finishIf(() => true));
  // An outcome examines every resource, which would delay the plan for the command.
  if (isIdle) finishIf(({ settled }) => settled);
  return waiting.promise.finally(() => {
    clearTimeout(timer);
    stopListening();
  });
}

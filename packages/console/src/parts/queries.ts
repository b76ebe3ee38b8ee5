/** Requests whose answers depend on the cluster state, and are repeated when it changes. */

import { to } from '@nyx/api/requests';
import type { CommandRefusals, PlannedCommand } from '@nyx/contract';
import { computed } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { liveStatus } from '../live.ts';
import { ApiError, ask } from '../session.ts';

const RETRY_MS = 1000;
/** The API's limit of commands in one check. */
const BATCH_MAX = 16;

/** Changes with the cluster state, but not with each operation of a transition, when the nodes are busiest. */
export const stateRevision = computed(() => {
  if (liveStatus.value === null) return '';
  const { settled, lastEvent, quorum, manager, configuration, nodes, failures } = liveStatus.value;
  const states = [manager.state, ...nodes.map(({ state, unfit }) => [state, unfit])];
  return [settled && lastEvent, quorum.quorate, configuration.version, failures.length, states].join();
});

/**
 * Resolves with the answer or the API's error, and rejects once `signal` aborts. Retries while the node is busy or does
 * not respond: a phone that switches networks loses its pending requests.
 */
export async function untilAnswered<Answer>(
  attempt: () => Promise<Answer>,
  signal: AbortSignal,
): Promise<Answer | ApiError> {
  for (;;) {
    signal.throwIfAborted();
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (error.status !== 0 && error.status !== 429) return error;
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

/** Returns a signal that aborts when the component is removed. */
export function useRemovalSignal(): AbortSignal {
  const [own] = useState(() => new AbortController());
  useEffect(() => () => own.abort(), []);
  return own.signal;
}

/** Returns the latest answer to the question that `key` identifies, or `null` before the first. */
export function useQuery<Answer>(
  key: string,
  load: (signal: AbortSignal) => Promise<Answer>,
): Answer | ApiError | null {
  const [latest, setLatest] = useState<{ key: string; answer: Answer | ApiError } | null>(null);
  useEffect(() => {
    const own = new AbortController();
    untilAnswered(() => load(own.signal), own.signal).then(
      (answer) => own.signal.aborted || setLatest({ key, answer }),
      () => {},
    );
    return () => own.abort();
  }, [key, stateRevision.value]);
  return latest?.key === key ? latest.answer : null;
}

let batch: { readonly commands: PlannedCommand[]; readonly answer: Promise<CommandRefusals> } | null = null;

/** Asks the manager whether it would refuse the command. The checks of one redraw share a request. */
export async function checkCommand(command: PlannedCommand | null): Promise<CommandRefusals[number]> {
  if (command === null) return null;
  if (batch === null || batch.commands.length === BATCH_MAX) {
    const commands: PlannedCommand[] = [];
    const answer = Promise.resolve().then(() => {
      batch = null;
      return ask(to('POST plan/refusals', { body: { commands } })).then(({ refusals }) => refusals);
    });
    batch = { commands, answer };
  }
  const index = batch.commands.push(command) - 1;
  return (await batch.answer)[index] ?? null;
}

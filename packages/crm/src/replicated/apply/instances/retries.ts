/** Applies the DC's decisions about retries. An attempt only waives bans; the next plan starts the resources. */

import type { RetryProgress, RetryUpdate } from '../../messages/retry-messages.ts';
import { isHardError, isWaivable } from '../../rules/waivers.ts';
import type { ClusterState } from '../../state/cluster-state.ts';
import { findInstance, sendEvent, waiveFailures } from '../../state/instance.ts';
import { entriesAbout, trigger, writeEntry, writeTrigger } from '../../state/journal.ts';
import type { ApplyContext } from '../context.ts';

export function applyRetry(context: ApplyContext, { changed, ended, waived }: RetryUpdate): void {
  const { state, writer, configuration } = context;
  const retries = new Map(state.retries.map((retry) => [retry.service, retry]));
  let attemptSeq: number | null = null;
  for (const progress of changed) {
    const {
      seq = writeBeginning(context, progress),
      hasFenced = false,
      attempts = 0,
    } = retries.get(progress.service) ?? {};
    if (progress.attempts > attempts) attemptSeq = seq;
    retries.set(progress.service, { ...progress, seq, hasFenced });
  }
  for (const service of ended) {
    const { attempts = 0, seq: cause = null } = retries.get(service) ?? {};
    retries.delete(service);
    if (attempts > 0)
      writeTrigger(state, writer, {
        code: 'retries-ended',
        parameters: { service, attempts },
        resource: service,
        cause,
      });
  }
  state.retries = [...retries.values()];
  for (const { resource, node } of waived) {
    const instance = findInstance(state, resource, node);
    if (!instance || !configuration || !isWaivable({ state, configuration }, instance)) continue;
    waiveFailures(instance);
    // If the software is still missing, the probe says so. A start would fail, and so might the stop after it.
    if (instance.history.some(isHardError)) sendEvent(instance, 'REPROBE');
  }
  if (attemptSeq !== null) triggerAttempt(state, attemptSeq);
}

function writeBeginning({ state, writer }: ApplyContext, { service, resources }: RetryProgress): number {
  const cause = entriesAbout(state, resources).findLast(({ kind }) => kind === 'failure')?.seq ?? null;
  return writeEntry(state, writer, { code: 'retries-began', parameters: { service }, resource: service, cause });
}

/** Like `trigger`, for an event of a retried resource. Work that is in progress for another reason stays logged in full. */
export function triggerAttempt(state: ClusterState, seq: number): void {
  const isAttempt = state.settled || state.transition.isAttempt;
  trigger(state, seq);
  state.transition.isAttempt = isAttempt;
}

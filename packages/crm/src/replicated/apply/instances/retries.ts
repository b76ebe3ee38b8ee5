/** Applies the DC's decisions about retries. An attempt only waives bans; the next plan starts the resources. */

import { isHardError } from '@nyx/scheduler/replay';
import type { RetryUpdate } from '../../messages/retry-messages.ts';
import { recordBookmark, recordFirstRetry, writeTrigger } from '../../reporting/record.ts';
import { followSuspensions } from '../../rules/failure-expiry.ts';
import { isWaivable } from '../../rules/waivers.ts';
import type { ClusterState } from '../../state/cluster-state.ts';
import { unsettle } from '../../state/cluster-state.ts';
import { findInstance, sendEvent, waiveFailures } from '../../state/instance.ts';
import type { ApplyContext } from '../context.ts';

export function applyRetry(context: ApplyContext, { changed, ended, waived }: RetryUpdate): void {
  const { state, writer, configuration } = context;
  const retries = new Map(state.retries.map((retry) => [retry.service, retry]));
  let attempted: string | null = null;
  for (const progress of changed) {
    if (!retries.has(progress.service)) recordFirstRetry(context, progress);
    const { attempts = 0 } = retries.get(progress.service) ?? {};
    if (progress.attempts > attempts) attempted = progress.service;
    retries.set(progress.service, progress);
  }
  for (const service of ended) {
    const { attempts = 0 } = retries.get(service) ?? {};
    retries.delete(service);
    if (attempts === 0) continue;
    unsettle(state);
    writeTrigger(state, writer, {
      code: 'retries-ended',
      parameters: { service, attempts },
      resource: service,
      cause: `retry ${service}`,
    });
  }
  state.retries = [...retries.values()];
  if (configuration) followSuspensions({ state, configuration });
  for (const { resource, node } of waived) {
    const instance = findInstance(state, resource, node);
    if (!instance || !configuration || !isWaivable({ state, configuration }, instance)) continue;
    waiveFailures(instance, 'retry');
    // If the software is still missing, the probe says so. A start would fail, and so might the stop after it.
    if (instance.history.some(isHardError)) sendEvent(instance, 'REPROBE');
  }
  if (attempted === null) return;
  unsettleForAttempt(state);
  recordBookmark(state, 'trigger', `retry ${attempted}`);
}

/** Like `unsettle`, for a retried resource. Work that is in progress for another reason stays logged in full. */
export function unsettleForAttempt(state: ClusterState): void {
  const isAttempt = state.settled || state.transition.isAttempt;
  unsettle(state);
  state.transition.isAttempt = isAttempt;
}

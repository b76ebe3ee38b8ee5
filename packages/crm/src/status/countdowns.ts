/** Computes when the wait for an absent node or for a retry ends. */

import { suspicionTimeoutOf } from '@nyx/config';
import type { Countdown } from '@nyx/contract';
import { listed, t } from '@nyx/foundation';
import { absenceTimeoutMs } from '../dc/fencing/absence-watch.ts';
import { fencingObstacle } from '../health/readiness.ts';
import { toEpochMs } from '../replicated/messages/moment.ts';
import { entryAgeMs, findEntry, seqAt } from '../replicated/reporting/journal.ts';
import { findNode } from '../replicated/state/cluster-state.ts';
import { mayRunSomething } from '../replicated/state/instance-queries.ts';
import { isInAttempt, nextAttemptMs, retriesOf } from '../replicated/state/retries.ts';
import { selfFencingMs } from '../replicated/state/witness-terms.ts';
import { isoTime } from '../replicated/state/writer.ts';
import type { StatusInput } from './view-input.ts';
import { awaitsWatchdogOf } from './witness-status.ts';

/** Returns `null` unless Nyx acts by itself when the wait for the node ends. */
export function countdownFor(input: StatusInput, name: string): Countdown | null {
  const { state, configuration, isCurrent } = input;
  if (configuration && input.unresponsive.includes(name)) {
    const silentMs = Math.min(
      ...input.links.flatMap(({ peer, unansweredMs }) => (peer === name && unansweredMs) || []),
    );
    const endsAt = isoTime(input.epochMs + Math.max(0, suspicionTimeoutOf(configuration.timing) - silentMs));
    return { label: t`Time left for the node to respond`, endsAt };
  }
  const turnAtMs = input.witness?.turnAtMs;
  if (turnAtMs !== undefined && !input.members.includes(name))
    return { label: t`Time until this node asks the witness`, endsAt: isoTime(toEpochMs(input, Math.ceil(turnAtMs))) };
  const node = findNode(state, name);
  const absence = node && findEntry(state, seqAt(state, `node ${node.name}`));
  if (!node || !absence || !configuration || !isCurrent) return null;
  const noticedMs = input.epochMs - entryAgeMs(absence, input.clusterMs);
  if (node.condition === 'manager-gone' && mayRunSomething(state, configuration, name)) {
    const endsAt = isoTime(noticedMs + absenceTimeoutMs('manager-gone', configuration));
    return { label: t`Time left for the manager to return`, endsAt };
  }
  if (node.condition !== 'lost') return null;
  const { fencing } = node;
  if (awaitsWatchdogOf(input, name)) {
    const { silentMs } = absence.data;
    const heardMs = noticedMs - (typeof silentMs === 'number' ? silentMs : 0);
    const endsAt = isoTime(heardMs + (selfFencingMs(state, name) ?? 0));
    return { label: t`Longest time until the takeover`, endsAt };
  }
  if (fencing?.phase !== 'delayed' || fencing.delayMs === 0 || fencingObstacle({ state, configuration }, name))
    return null;
  return {
    label: t`Time until fencing`,
    endsAt: isoTime(toEpochMs(input, fencing.sinceMs + Math.ceil(fencing.delayMs))),
  };
}

/** Returns `null` unless an attempt for the primitive is scheduled or running. A running one has no countdown. */
export function attemptFor(input: StatusInput, resource: string): { readonly countdown?: Countdown } | null {
  const atMs = nextAttemptMs(input.state, resource);
  if (atMs === null) return isInAttempt(input.state, resource) ? {} : null;
  const next = retriesOf(input.state, resource).find(({ sinceMs, durationMs }) => sinceMs + durationMs === atMs);
  const label = t`Time until the next attempt on ${listed(next?.nodes ?? [])}`;
  return { countdown: { label, endsAt: isoTime(toEpochMs(input, atMs)) } };
}

/** Describes the absent nodes that are about to return, for which the status advises no repair yet. */

import type { ProblemDraft } from '@nyx/contract/problems';
import { t } from '@nyx/foundation';
import { returnWaitOf } from '../health/return-wait.ts';
import { entriesOfKind } from '../replicated/reporting/journal.ts';
import { findNode } from '../replicated/state/cluster-state.ts';
import { isoTime } from '../replicated/state/writer.ts';
import { hasEventCode, type StoredEntry } from '../reporting/catalog.ts';
import { describeRequest } from '../reporting/template.ts';
import { rejectionOf } from './rejected-peers.ts';
import type { StatusInput } from './view-input.ts';

/** Returns `null` unless Nyx is waiting for the host to boot. */
export function expectedReturnOf(
  input: StatusInput,
  name: string,
): Pick<ProblemDraft, 'summary' | 'causes' | 'countdown'> | null {
  const node = findNode(input.state, name);
  // A host that the ring rejects has booted, and will not join by itself.
  if (!input.isCurrent || !node || rejectionOf(input, name)) return null;
  if (node.condition === 'fenced' && node.fencing?.phase === 'powering-on')
    return { summary: t`${name} is being powered on again`, causes: [] };
  const wait = returnWaitOf(input, node);
  if (!wait) return null;
  const countdown = { label: t`Time left for the node to rejoin`, endsAt: isoTime(input.epochMs + wait.leftMs) };
  if (node.condition === 'fenced')
    return {
      summary: t`${name} was powered on, and is booting.`,
      causes: [describePowerOn(input, wait.since)],
      countdown,
    };
  const by = input.state.committed.attributes[name]?.request?.by;
  const summary = by
    ? t`${name} has shut down during the standby that ${by} requested.`
    : t`${name} has shut down during its standby.`;
  return { summary, causes: [], countdown };
}

function describePowerOn({ state }: StatusInput, { node, seq }: StoredEntry): string {
  const earlier = entriesOfKind(state, 'command', 'fencing-succeeded').filter((each) => each.seq < seq);
  const fencedSeq = earlier.findLast((each) => each.kind === 'fencing-succeeded' && each.node === node)?.seq ?? 0;
  const request = earlier
    .filter((each) => hasEventCode(each, 'power-on-requested'))
    .findLast((each) => each.seq > fencedSeq && each.parameters.node === node);
  const { requester } = request?.parameters ?? {};
  return request && requester
    ? describeRequest({ ...requester, at: request.at })
    : t`Nyx has powered it on after its fencing.`;
}

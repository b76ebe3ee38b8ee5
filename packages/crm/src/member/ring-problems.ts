/** The problems that this node finds with its links, and with the peers that cannot join it. */

import { type NodeProblem, problemOn } from '@nyx/contract/problems';
import { t } from '@nyx/foundation';
import type { LinkView, RingStatus } from '@nyx/membership/client';
import type { Agreement } from '../replicated/agreement/primary-component.ts';
import { renderPhrase } from '../reporting/phrases.ts';
import { warning } from '../reporting/warning.ts';
import type { RingWatch } from './ring-watch.ts';

export const remedyOfUnusableLink = (node: string): string =>
  t`On ${node}, restore the address if it is missing. If another process holds the port, stop it. The log then names it: [[${node}# journalctl -u nyxd]]`;

/** The subject of an unusable link is its number, by which the verdict makes it the cause of that link's outage. */
export function linkProblems(self: string, links: readonly LinkView[]): readonly NodeProblem[] {
  const unusable = new Map(links.flatMap(({ link, localProblem }) => (localProblem ? [[link, localProblem]] : [])));
  return [...unusable].map(([link, reason]) => ({
    ...warning('NYX_CLUSTER_LINK_UNUSABLE', t`${self} cannot use link ${link}: ${reason}`, remedyOfUnusableLink(self)),
    nodes: [self],
    subject: String(link),
  }));
}

/** Converts the ring's rejection of a peer into a refusal. The manager gets no messages from such a peer. */
export function refusalByRing({ peer, reason, cause }: RingStatus['refusedPeers'][number]) {
  if (cause === 'duplicate-node') return { code: 'NYX_CLUSTER_DUPLICATE_NODE', reason } as const;
  if (cause === 'unauthenticated') {
    const message = t`unauthenticated datagrams that claim to be from ${peer} are dropped: ${reason}`;
    return { code: 'NYX_CLUSTER_DATAGRAMS_REJECTED', reason: message } as const;
  }
  const code = cause === 'ring-state-unwritable' ? 'NYX_CLUSTER_STATE_UNWRITABLE' : 'NYX_CLUSTER_SETTINGS_DIFFER';
  return { code, reason: t`${peer} is not allowed to join: ${reason}` } as const;
}

/** Reports a former node with its own quorum, and rejected or incompatible peers. Several members may report the same. */
export function peerProblems(self: string, agreement: Agreement | null, ring: RingWatch): readonly NodeProblem[] {
  const finding = ring.formerNodes.finding && renderPhrase(ring.formerNodes.finding);
  const isReasonOfWait = agreement?.kind === 'waiting' && agreement.reason === finding;
  return [
    ...(finding === null || isReasonOfWait ? [] : [warning('NYX_CLUSTER_FORMER_NODE', finding)]),
    ...(agreement?.refused ?? []).map(({ code, reason }) => warning(code, reason)),
    ...ring.refusedPeers.map((refused) => {
      const { code, reason } = refusalByRing(refused);
      return { ...problemOn(self, warning(code, reason)), subject: refused.peer };
    }),
    // Without that member's summary there is no agreement, and without an agreement no member starts anything.
    ...[...(agreement === null ? ring.unreadablePeers : [])].map(([peer, reason]) => {
      const message = t`no resources are started or recovered, because ${peer} runs an incompatible release of Nyx (${reason})`;
      return { ...warning('NYX_CLUSTER_MESSAGE_INVALID', message), isCritical: true };
    }),
  ].map((problem) => ({ ...problem, nodes: [] }));
}

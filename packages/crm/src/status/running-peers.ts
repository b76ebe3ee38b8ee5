/**
 * The advice for an absent node that shows a sign of life. Its host is running, so a recovery would be a false confirmation,
 * and the usual cause is a firewall or a stopped `nyxd`.
 */

import { inSteps, listedInFull, t } from '@nyx/foundation';
import { hasCode } from '../reporting/phrases.ts';
import type { StatusInput } from './view-input.ts';

/** Returns the steps that bring `peer` back, or `null` if it shows no sign of life or this node knows another cause. */
export function runningPeerSteps(input: StatusInput, peer: string): readonly string[] | null {
  const { self, answeringPeers, refusedPeers, witness } = input;
  const links = input.links.filter((link) => link.peer === peer);
  const isExplained =
    hasCode(witness?.defeat, ['installation-replaced']) ||
    refusedPeers.some((refused) => refused.peer === peer) ||
    links.every(({ localProblem }) => localProblem) ||
    links.some(({ state, unansweredMs }) => state === 'up' && unansweredMs === undefined);
  if (isExplained) return null;
  const ports = listedInFull(links.map(({ link }) => String(self.ringPort + link)));
  if (links.some(({ isHeard }) => isHeard))
    return [
      t`nyxd runs on ${peer}, but does not receive the heartbeats of ${self.name}. Allow UDP port ${ports} in the firewall of ${peer}. Also check the outgoing rules of ${self.name}, and any firewall on the way.`,
    ];
  if (!answeringPeers.includes(peer)) return null;
  return [
    t`${peer} is powered on, but does not answer the heartbeats. If nyxd does not run there, run: [[${peer}# systemctl start nyxd]].`,
    t`If nyxd runs there, a firewall drops the heartbeats. Allow UDP port ${ports} on ${self.name} and on ${peer}.`,
  ];
}

/** Returns the advice for the first of `peers` that has such steps, or `null`. */
export function runningPeerAdvice(input: StatusInput, peers: readonly string[]): string | null {
  const steps = peers.map((peer) => runningPeerSteps(input, peer)).find((each) => each !== null);
  return steps ? inSteps(steps) : null;
}

/**
 * The advice for an absent node whose datagrams arrive, and are rejected. Such a node probably runs, so starting it does not
 * help, and a recovery would be a false confirmation.
 */

import { DEFAULT_KEY_FILE } from '@nyx/config';
import { inSteps, t } from '@nyx/foundation';
import { refusalByRing } from '../member/ring-problems.ts';
import { warning } from '../reporting/warning.ts';
import type { StatusInput } from './view-input.ts';

export interface Rejection {
  readonly peer: string;
  readonly cause: string;
  readonly remedy: string;
  /** The name and addresses whose own warnings about dropped datagrams would only repeat this. */
  readonly covers: readonly string[];
}

/** The steps that give `outdated` the key of `current`. The operator must judge whether it may have that key. */
const keyReplacement = ({ configuration }: StatusInput, outdated: string, current: string): readonly string[] => [
  t`The key of ${outdated} may have been revoked on purpose. Continue only if that host was not removed, replaced or compromised.`,
  t`Copy ${configuration?.keyFile ?? DEFAULT_KEY_FILE} from ${current} to ${outdated} over an encrypted connection, with mode 0600.`,
  t`Run on ${outdated}: [[${outdated}# systemctl restart nyxd]]`,
];

function keyRemedy(input: StatusInput, peer: string): string {
  const { self, isCurrent, partitionRole } = input;
  if (isCurrent && partitionRole === 'primary') return inSteps(keyReplacement(input, peer, self.name));
  // Two waiting nodes cannot tell whose key is older.
  return inSteps([
    t`Continue only if ${self.name} has the old key, because it was restored or has missed a key rotation. Otherwise follow the status of ${peer}.`,
    ...keyReplacement(input, self.name, peer),
  ]);
}

/** Returns why this node has rejected `peer` within the last minute, or `null` if it has not. */
export function rejectionOf(input: StatusInput, peer: string): Rejection | null {
  const refused = input.refusedPeers.find((each) => each.peer === peer);
  if (!refused) return null;
  const { code, reason } = refusalByRing(refused);
  if (!refused.hasOtherKey) return { peer, cause: reason, remedy: warning(code, reason).remedy, covers: [] };
  return {
    peer,
    cause: t`${peer} and ${input.self.name} have different cluster keys`,
    remedy: keyRemedy(input, peer),
    covers: [peer, ...(input.configuration?.nodes.find(({ name }) => name === peer)?.links ?? [])],
  };
}

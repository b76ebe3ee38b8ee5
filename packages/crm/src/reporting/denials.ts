/** The reasons for which a partition may not act, and their texts. The status and refused commands use the same text. */

import { listed, t } from '@nyx/foundation';
import { phraseText } from './phrases.ts';
import type { Refusal } from './refusals.ts';
import type { Names } from './template.ts';

/** Why an intent is denied. */
export type Denial =
  | 'no-quorum'
  | 'frozen'
  /** One of two nodes has lost its peer, which may be running the cluster too. */
  | 'peer-not-fenced'
  /** One of two nodes is absent, and the other has not won at the witness. */
  | 'witness-not-won'
  /** The node has promised a watchdog, but has not reported it armed. */
  | 'watchdog-not-armed'
  /** A later primary partition might not know that it has to fence the node. */
  | 'membership-not-durable';

const REASONS: Readonly<Record<Denial, (lost: Names) => string>> = {
  'no-quorum': () => t`this partition does not have quorum`,
  frozen: () => t`the cluster state is inconsistent`,
  'peer-not-fenced': (lost) =>
    t`${listed(lost)} is unreachable and not fenced, so it may still be running the cluster on its own`,
  'witness-not-won': () => t`this node has lost its peer, and the witness has not allowed it to continue alone`,
  'watchdog-not-armed': () => t`the node has not armed its watchdog yet`,
  'membership-not-durable': () => phraseText('membership-not-durable'),
};

/** Explains a denial. `lost` are the nodes that are unreachable and not fenced. */
export const denialReason = (denial: Denial, lost: Names): string => REASONS[denial](lost);

/** Returns the refusal of a command in a partition that may not commit a change. */
export function denialRefusal(denial: Denial, lost: Names, isFencingSuspended: boolean): Refusal {
  const message = denialReason(denial, lost);
  if (denial !== 'peer-not-fenced') {
    // The usual remedy suggests `recover`, but the peer may have won. Only the status knows.
    const remedy = denial === 'witness-not-won' && { remedy: t`To see how to proceed, run: [[nyxctl status]]` };
    return { code: 'NYX_CLUSTER_NOT_QUORATE', message: t`${message}, so it cannot change the cluster`, ...remedy };
  }
  const code = 'NYX_CLUSTER_PEER_LOST';
  if (!isFencingSuspended) return { code, message };
  const peer = listed(lost);
  return {
    code,
    message: t`${message}; automatic fencing is suspended while all resources are unmanaged or in maintenance mode`,
    remedy: t`Fence it with: [[nyxctl node fence ${peer} --confirm=${peer}]]. A change that makes any resource managed again also fences it.`,
  };
}

/** The advice of an observer that lacks a node. Pacemaker recovers the resources, so `recover` would not help. */
export const observerRemedy = (): string =>
  t`Start Nyx on every node. If a handover was interrupted and a node has died, run: [[nyxctl adopt --undo]]`;

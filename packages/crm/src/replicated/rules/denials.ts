/** Explains a denial of `authority.ts`. The status and refused commands use the same text. */

import { listed, t } from '@nyx/foundation';
import { phraseText } from '../../reporting/phrases.ts';
import type { Refusal } from '../../reporting/refusals.ts';
import { mayTakeOver } from '../state/overrides.ts';
import { type Denial, denialOf, type Partition } from './authority.ts';

const lostNodes = ({ state }: Pick<Partition, 'state'>): string =>
  listed(state.nodes.filter(({ condition }) => condition === 'lost').map(({ name }) => name));

const REASONS: Readonly<Record<Denial, (partition: Pick<Partition, 'state'>) => string>> = {
  'no-quorum': () => t`this partition does not have quorum`,
  frozen: () => t`the cluster state is inconsistent`,
  'peer-not-fenced': (partition) =>
    t`${lostNodes(partition)} is unreachable and not fenced, so it may still be running the cluster on its own`,
  'witness-not-won': () => t`this node has lost its peer, and the witness has not allowed it to continue alone`,
  'watchdog-not-armed': () => t`the node has not armed its watchdog yet`,
  'membership-not-durable': () => phraseText('membership-not-durable'),
};

export const denialReason = (partition: Pick<Partition, 'state'>, denial: Denial): string => REASONS[denial](partition);

/** Returns the refusal of a command if the partition may not commit a change, or else `null`. */
export function commitRefusal(partition: Partition): Refusal | null {
  const denial = denialOf(partition, { kind: 'commit' });
  if (denial === null) return null;
  const message = denialReason(partition, denial);
  if (denial !== 'peer-not-fenced') {
    return { code: 'NYX_CLUSTER_NOT_QUORATE', message: t`${message}, so it cannot change the cluster` };
  }
  const { state, configuration } = partition;
  const code = 'NYX_CLUSTER_PEER_LOST';
  if (configuration === null || mayTakeOver(state, configuration)) return { code, message };
  const peer = lostNodes(partition);
  return {
    code,
    message: t`${message}; automatic fencing is suspended while all resources are unmanaged or in maintenance mode`,
    remedy: t`Fence it with: nyxctl fence ${peer} --confirm=${peer}. A change that makes any resource managed again also fences it.`,
  };
}

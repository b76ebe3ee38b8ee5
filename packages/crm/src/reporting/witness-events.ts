/** The events of the witness and of self-fencing with two nodes. */
import { describeDuration, listed, t } from '@nyx/foundation';
import { type Phrase, renderPhrase } from './phrases.ts';
import { event, type Names, ofCluster, ofNode, ofTarget, type With } from './template.ts';

export const WITNESS_EVENTS = {
  'witness-won': event<With<'node'>>(
    'witness',
    ({ node }) => t`the witness has recorded that ${node} continues alone`,
    ofNode,
  ),
  'witness-ready': event<Record<never, never>>('witness', () => t`the witness can decide for either node`, ofCluster),
  'witness-unusable': event<With<'node'> & { problem: Phrase }>(
    'witness',
    ({ node, problem }) => t`${node} cannot use the witness: ${renderPhrase(problem)}`,
    ofNode,
  ),
  'record-deleted': event<With<'node'>>(
    'witness',
    ({ node }) => t`The cluster's record at the witness was deleted, and ${node} has written it again.`,
    ofNode,
  ),
  'record-overwritten': event<With<'node'>>(
    'witness',
    ({ node }) =>
      t`The cluster's record at the witness was overwritten, and ${node} has repaired it. Check whether the witness was restored from a backup, or a former host of this cluster is running.`,
    ofNode,
  ),
  'record-overruled': event<With<'node'>>(
    'witness',
    ({ node }) =>
      t`${node} stops its resources, because the witness now allows another host to continue. Reconnect the nodes.`,
    ofNode,
  ),
  'casting-vote-given': event<With<'node'>>(
    'witness',
    ({ node }) => t`${node} has the casting vote: if the nodes lose contact, only ${node} continues`,
    ofNode,
  ),
  'arbitration-by-fencing': event<Record<never, never>>(
    'witness',
    () => t`no witness is in use: if the nodes lose contact, only the \`fencing\` configuration applies`,
    ofCluster,
  ),
  'self-reset-ordered': event<With<'target'>>(
    'fencing-started',
    ({ target }) => t`${target} has no fence device, so it stops feeding its watchdog, which resets it`,
    ofTarget,
  ),
  'takeover-waits': event<{ awaited: 'witness' | 'watchdog'; waiting: Names; blocked: Names }>(
    'settled',
    ({ awaited, waiting, blocked }) => {
      const wait =
        awaited === 'witness'
          ? t`the takeover of ${listed(waiting)} is waiting for a win at the witness`
          : t`the takeover of ${listed(waiting)} is waiting for the lost node's watchdog`;
      return blocked.length === 0 ? wait : t`${wait}; blocked: ${listed(blocked)}`;
    },
    ({ waiting }) => ({ resources: waiting }),
  ),
  'self-fenced': event<With<'target'> & { silentMs: number }>(
    'fencing-succeeded',
    ({ target, silentMs }) =>
      t`${target} counts as fenced: after ${describeDuration(silentMs)} without contact, it has stopped its exclusive resources or its watchdog has reset it`,
    ofTarget,
  ),
};

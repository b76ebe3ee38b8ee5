/** The events of the witness and of self-fencing with two nodes. */
import { describeDuration, listed, t } from '@nyx/foundation';
import { type Phrase, renderPhrase } from './phrases.ts';
import { event, type Names, type With } from './template.ts';

export const WITNESS_EVENTS = {
  'witness-won': event<With<'node'>>('witness', ({ node }) => t`the witness has recorded that ${node} continues alone`),
  'witness-ready': event<Record<never, never>>('witness', () => t`the witness can decide for either node`),
  'witness-unusable': event<With<'node'> & { problem: Phrase }>(
    'witness',
    ({ node, problem }) => t`${node} cannot use the witness: ${renderPhrase(problem)}`,
  ),
  'record-deleted': event<With<'node'>>(
    'witness',
    ({ node }) => t`The cluster's record at the witness was deleted, and ${node} has written it again.`,
  ),
  'record-overwritten': event<With<'node'>>(
    'witness',
    ({ node }) =>
      t`The cluster's record at the witness was overwritten, and ${node} has repaired it. Check whether the witness was restored from a backup, or a former host of this cluster is running.`,
  ),
  'record-overruled': event<With<'node'>>(
    'witness',
    ({ node }) =>
      t`${node} stops its resources, because the witness now allows another host to continue. Reconnect the nodes.`,
  ),
  'casting-vote-given': event<With<'node'>>(
    'witness',
    ({ node }) => t`${node} has the casting vote: if the nodes lose contact, only ${node} continues`,
  ),
  'arbitration-by-fencing': event<Record<never, never>>(
    'witness',
    () => t`no witness is in use: if the nodes lose contact, only the \`fencing\` configuration applies`,
  ),
  'self-reset-ordered': event<With<'target'>>(
    'fencing-started',
    ({ target }) => t`${target} has no fence device, so it stops feeding its watchdog, which resets it`,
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
  ),
  'self-fenced': event<With<'target'> & { silentMs: number }>(
    'fencing-succeeded',
    ({ target, silentMs }) =>
      t`${target} counts as fenced: after ${describeDuration(silentMs)} without contact, it has stopped its exclusive resources or its watchdog has reset it`,
  ),
};

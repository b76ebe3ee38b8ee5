/**
 * Keeps two commands that were given at the same moment, on two nodes, from emptying the cluster: each was weighed before it was sent
 * (`submissions.ts`), and knew nothing of the other. No plan is made here, so it only sees that no node at all would be left, or too few votes.
 */

import type { ClusterConfiguration } from '../../configuration/index.ts';
import { wouldHaveQuorum } from '../authority/authority.ts';
import { activityOf } from '../planning/activity.ts';
import { refusalFor } from '../reporting/refusals.ts';
import { counts, isLeaving } from '../state/cluster-state.ts';
import type { ApplyContext, Refusal } from './context.ts';

/** Why the nodes `names` may not be emptied unasked, or `null`; `command` says by what. A standby that is not in force yet counts. */
export function lastNodeRefusal(
  context: ApplyContext,
  configuration: ClusterConfiguration,
  names: readonly string[],
  command: 'standby' | 'leave',
): Refusal | null {
  const { state } = context;
  const { attributes } = state.proposals.at(-1) ?? state;
  const isAnyLeft = state.nodes.some(
    ({ name, condition }) =>
      (condition === 'online' || condition === 'joining') && !attributes[name]?.standby && !names.includes(name),
  );
  return isAnyLeft ? null : endOfServices(context, configuration, `last-node-${command}`, names);
}

/** Why the sender may not take its vote away unasked while others are leaving, or `null`. */
export function lastVoteRefusal(context: ApplyContext, configuration: ClusterConfiguration): Refusal | null {
  const { state, sender } = context;
  if (configuration.defaults.withoutQuorum !== 'stop') return null;
  const others = state.nodes.filter((node) => counts(node) && node.name !== sender);
  const staying = others.filter((node) => !isLeaving(node)).map(({ name }) => name);
  if (staying.length === others.length || wouldHaveQuorum(configuration, { voters: staying })) return null;
  return endOfServices(context, configuration, 'last-vote', [sender]);
}

/** The refusal that names everything that is managed and runs, or `null` where there is no such thing. */
function endOfServices(
  { state, writer, standing }: ApplyContext,
  configuration: ClusterConfiguration,
  code: 'last-node-standby' | 'last-node-leave' | 'last-vote',
  nodes: readonly string[],
): Refusal | null {
  if (standing !== 'primary') return null;
  const present = state.nodes.filter(counts).map(({ name }) => name);
  const ended = [...activityOf(state, configuration, writer.epochMs).values()]
    .filter(({ instances }) =>
      instances.some(({ managed, activeOn }) => managed && activeOn.some((name) => present.includes(name))),
    )
    .map(({ id }) => id);
  if (ended.length === 0) return null;
  return refusalFor(code, { resources: ended, nodes });
}

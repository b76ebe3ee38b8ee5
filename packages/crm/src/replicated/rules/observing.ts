/** The commands that are refused while Nyx only observes the resources of Pacemaker (decision 0109). */
import type { ClusterConfiguration } from '@nyx/config';
import type { ClusterCommand } from '@nyx/contract';
import { type Refusal, refusalFor } from '../../reporting/refusals.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { mayRunOn } from '../state/instance-queries.ts';

/** These would act on a resource or a host, now or as soon as the handover is done. */
const ACTING: readonly ClusterCommand['type'][] = [
  'start',
  'stop',
  'restart',
  'move',
  'fence',
  'power-on',
  'test-failover',
  'measure-fencing',
  'use-local-data',
  'promote-database',
  'rebuild-database',
];

/** A standby is accepted only for a node that runs nothing, because the handover needs it where Pacemaker has one. */
export function observerRefusal(
  state: ClusterState,
  configuration: ClusterConfiguration | null,
  command: ClusterCommand,
): Refusal | null {
  if (!configuration?.observing) return null;
  if (ACTING.includes(command.type)) return refusalFor('only-observing', {});
  if (command.type !== 'standby') return null;
  const nodes = command.nodes === 'all' ? configuration.nodes.map(({ name }) => name) : command.nodes;
  const node = nodes.find((name) => mayRunOn(state, name).length > 0);
  return node === undefined ? null : refusalFor('observed-node-busy', { node });
}

/** Refuses an edit that would put two cluster managers in control, or none. */
export const observingEditRefusal = (before: ClusterConfiguration, after: ClusterConfiguration): Refusal | null =>
  Boolean(before.observing) === Boolean(after.observing) ? null : refusalFor('observing-edited', {});

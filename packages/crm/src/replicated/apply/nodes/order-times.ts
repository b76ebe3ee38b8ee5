/** Applies the nodes' reports of the times that their fence agents need, and the steps that put them into effect. */

import type { ClusterConfiguration } from '@nyx/config';
import type { MessageOf } from '../../messages/messages.ts';
import type { ClusterState } from '../../state/cluster-state.ts';
import {
  areSameTimes,
  isEndedByLowerId,
  longestTimes,
  NO_ORDER_TIMES,
  ORDER_TIMES_LEVEL,
  type OrderTimes,
} from '../../state/order-times.ts';
import type { ApplyContext } from '../context.ts';

/** A node that has never joined may run the previous release, and these records would lock it out. */
export const supportsOrderTimes = ({ nodes }: ClusterState): boolean =>
  nodes.every(({ featureLevel }) => featureLevel !== null && featureLevel >= ORDER_TIMES_LEVEL);

export function applyOrderTimes({ state, configuration, sender }: ApplyContext, body: MessageOf<'order-times'>): void {
  if (!configuration || !(state.orderTimes || supportsOrderTimes(state))) return;
  const record = state.orderTimes ?? NO_ORDER_TIMES;
  store(state, configuration, { ...record, reported: { ...record.reported, [sender]: body.times } });
}

export function applyOrderTimesSeen(
  { state, configuration, sender }: ApplyContext,
  { revision, step }: MessageOf<'order-times-seen'>,
): void {
  const record = state.orderTimes;
  const change = record?.change;
  if (!configuration || change?.revision !== revision || change.step !== step || !record) return;
  const [lower] = configuration.nodes.toSorted((one, other) => one.id - other.id);
  if ((sender === lower?.name) !== isEndedByLowerId(step)) return;
  if (step === 'switched') return store(state, configuration, { ...record, agreed: change.next, change: null });
  state.orderTimes = { ...record, change: { ...change, step: step === 'proposed' ? 'limited' : 'switched' } };
}

/** Forgets the reports of removed nodes and about removed devices, after a change of the configuration. */
export function updateOrderTimes(state: ClusterState, configuration: ClusterConfiguration): void {
  if (state.orderTimes) store(state, configuration, state.orderTimes);
}

/** Begins the next change, if one is due. An empty record is removed, so that the previous release can read the state. */
function store(state: ClusterState, { nodes, quorum, fencing }: ClusterConfiguration, record: OrderTimes): void {
  const isDevice = ([device]: readonly [string, unknown]): boolean => fencing.devices.some(({ id }) => id === device);
  const reported = Object.fromEntries(
    Object.entries(record.reported)
      .filter(([node]) => nodes.some(({ name }) => name === node))
      .map(([node, times]) => [node, Object.fromEntries(Object.entries(times).filter(isDevice))] as const)
      .filter(([, times]) => Object.keys(times).length > 0),
  );
  const next = longestTimes(Object.values(reported));
  const takesTurns = quorum.twoNode && fencing.enabled;
  const agreed = takesTurns ? record.agreed : next;
  const due = areSameTimes(agreed, next) ? null : ({ next, step: 'proposed', revision: state.revision } as const);
  const change = takesTurns ? (record.change ?? due) : null;
  if (change === null && Object.keys(agreed).length === 0) delete state.orderTimes;
  else state.orderTimes = { reported, agreed, change };
}

/** Decides whether an administrator may power a node on now, and with which fencing level (decision 0115). */

import { devicesFor, type FenceDevice, levelDefect, restoresPower } from '@nyx/config';
import { type Refusal, refusalFor } from '../../reporting/refusals.ts';
import { type ConfiguredState, findNode } from '../state/cluster-state.ts';
import { isFencingRequested, isPending } from '../state/fencing-operation.ts';

/** Returns the first device of the level that would power the node on, or the refusal. `wanted` names that device. */
export function powerOnDevice(
  { state, configuration }: ConfiguredState,
  name: string,
  wanted?: string,
): FenceDevice | Refusal {
  const node = findNode(state, name);
  const operation = node?.fencing;
  if (isFencingRequested(state, name) || (operation && isPending(operation)))
    return refusalFor('power-on-during-fencing', { name });
  if (node?.condition !== 'fenced') return refusalFor('power-on-not-fenced', { name });
  // A late `off` would hit the host after it has rejoined, and perhaps runs a service.
  if (operation) return refusalFor(operation.phase === 'ended' ? 'power-order-unsettled' : 'power-on-begun', { name });
  // A distrusted device may switch another host.
  const usable = devicesFor(configuration, name).filter(
    (each) =>
      restoresPower(configuration, each) &&
      !levelDefect(configuration, each) &&
      !state.devices[each.id]?.distrustReason,
  );
  const [first] = usable;
  if (!first) return refusalFor('power-on-without-device', { name });
  // Only the level that has cut the power can restore it: a BMC is dead while the outlets of its host are off.
  const named = usable.find(({ id }) => id === (wanted ?? node.lastFenced?.device));
  if (named) return named;
  if (wanted === undefined) return usable.find(({ id }) => state.devices[id]?.state !== 'failing') ?? first;
  return refusalFor('power-on-with-other-device', { name, device: wanted, devices: usable.map(({ id }) => id) });
}

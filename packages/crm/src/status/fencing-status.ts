/** The status of fencing: the devices, the delay that would apply now, and the pending operations. */

import { deviceDefects, devicesFor, type FenceDevice } from '@nyx/config';
import type { FencingStatus } from '@nyx/contract';
import { t } from '@nyx/foundation';
import {
  fencingDelay,
  fencingGracePeriodOf,
  fencingTimesOf,
  impairmentOf,
  withDelayOfDevice,
  withGracePeriod,
} from '../dc/fencing/delay.ts';
import { isGivingUp, servingWeights } from '../dc/fencing/ranking.ts';
import { fencingObstacle } from '../health/readiness.ts';
import { isOnline } from '../replicated/machines/node-machine.ts';
import type { ClusterState } from '../replicated/state/cluster-state.ts';
import { pendingFencing } from '../replicated/state/fencing-operation.ts';
import { mayTakeOver } from '../replicated/state/overrides.ts';
import { usesFenceRace } from '../replicated/state/witness-terms.ts';
import { phrase, renderPhrase } from '../reporting/phrases.ts';
import type { StatusInput } from './view-input.ts';
import { awaitsWatchdogOf } from './witness-status.ts';

/**
 * Returns whether an online node may need the device, and therefore checks it. If not, the last check is out of date.
 */
export const isChecked = ({ nodes }: ClusterState, { targets }: FenceDevice): boolean =>
  nodes.some((node) => isOnline(node) && targets.some((target) => target !== node.name));

export function fencingStatus(input: StatusInput): FencingStatus {
  const { state, configuration } = input;
  const devices = configuration?.fencing.devices ?? [];
  return {
    enabled: configuration?.fencing.enabled ?? true,
    devices: devices.map((device) => {
      const record = state.devices[device.id];
      const durations = record?.offDurationsMs ?? [];
      return {
        id: device.id,
        agent: device.agent,
        targets: [...device.targets],
        state:
          record?.distrustReason || deviceDefects(devices).has(device.id)
            ? 'failing'
            : input.isCurrent && isChecked(state, device)
              ? (record?.state ?? 'unknown')
              : 'unknown',
        lastOffMs: durations.length === 0 ? null : Math.max(...durations),
      };
    }),
    delay: { ...currentDelay(input), except: unfencedNodes(input) },
    pending: pendingFencing(state).map((operation) => ({
      target: operation.target,
      attempt: operation.attempt,
      state:
        operation.phase !== 'running' && awaitsWatchdogOf(input, operation.target) ? 'self-fencing' : operation.phase,
      reason: renderPhrase(operation.reason),
      lastError: operation.lastError && renderPhrase(operation.lastError),
    })),
  };
}

function unfencedNodes({ state, configuration }: StatusInput): string[] {
  if (!configuration) return [];
  const fences = configuration.fencing.enabled && mayTakeOver(state, configuration);
  const hasDevice = (name: string): boolean =>
    devicesFor(configuration, name).length > 0 && fencingObstacle({ state, configuration }, name) === null;
  return configuration.nodes.map(({ name }) => name).filter((name) => !fences || !hasDevice(name));
}

/** Returns how long this node would wait before fencing its peer, if it lost the peer now. */
function currentDelay(input: StatusInput): Omit<FencingStatus['delay'], 'except'> {
  const { state, configuration, self } = input;
  if (!configuration) return { ms: 0, origin: t`the cluster has no configuration yet` };
  if (!configuration.fencing.enabled)
    return {
      ms: fencingGracePeriodOf(configuration),
      origin: t`fencing is disabled, so a takeover waits only for the grace period`,
    };
  const peer = configuration.nodes.find((node) => node.name !== self.name);
  if (!peer) return { ms: 0, origin: t`there is no peer` };
  // The resource locations on disk may be out of date, so the holder is unknown.
  if (!input.isCurrent) return { ms: 0, origin: t`this node is not an active cluster member` };
  const held = servingWeights({ state, configuration });
  const inRace = fencingDelay(
    {
      twoNode: configuration.quorum.twoNode,
      selfId: self.id,
      peerId: peer.id,
      selfHeld: held.get(self.name) ?? 0,
      peerHeld: held.get(peer.name) ?? 0,
      isGivingUp: isGivingUp({ state, configuration }, self.name, false),
      ownImpairment: impairmentOf(input, input.ownFitness, input.ownNetworkFailure),
    },
    fencingTimesOf(state, configuration, { self: self.name, peer: peer.name }, input.detectionSkewMs),
  );
  const delay = usesFenceRace(state) ? inRace : { ms: 0, origin: phrase('witness-replaces-race') };
  const { ms, origin } = withGracePeriod(withDelayOfDevice(delay, configuration, peer.name), configuration, 0);
  return { ms, origin: renderPhrase(origin) };
}

/** Requests to isolate a node: by themselves, and as the beginning of a rehearsal. */
import type { ClusterConfiguration } from '../../configuration/index.ts';
import { type ClusterState, counts } from '../state/cluster-state.ts';
import type { RequestOutcome } from './context.ts';
import { unknownNode } from './names.ts';

export function decideFence(
  state: ClusterState,
  configuration: ClusterConfiguration,
  name: string,
  confirm: string,
): RequestOutcome {
  const known = configuration.nodes.map((node) => node.name as string);
  if (!known.includes(name)) return unknownNode(name, known);
  if (confirm !== name) {
    return {
      code: 'NYX_CLUSTER_CONFIRMATION',
      message: `fencing powers off ${name} and must be confirmed with that name${confirm ? `, not with ${confirm}` : ''}`,
      remedy: `Confirm it with: nyxctl fence ${name} --confirm=${name}`,
    };
  }
  if (!configuration.fencing.devices.some((device) => (device.targets as readonly string[]).includes(name))) {
    return { code: 'NYX_CLUSTER_NO_FENCE_DEVICE', message: `no fence device is configured for ${name}` };
  }
  const others = state.nodes.filter((node) => counts(node) && node.name !== name);
  if (others.length === 0) {
    return {
      code: 'NYX_CLUSTER_NO_FENCE_DEVICE',
      message: `no other node is online to fence ${name}`,
      remedy: 'A node cannot fence itself.',
    };
  }
  return {
    summary: { code: 'fencing-requested', parameters: { node: name } },
    node: name,
    durable: true,
    then(seq) {
      state.fenceRequests.push({ target: name, seq, reason: 'requested by an operator', isRehearsal: false });
    },
  };
}

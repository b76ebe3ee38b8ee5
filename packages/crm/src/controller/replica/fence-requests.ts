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
      message: `fencing cuts the power of a node; the confirmation names ${confirm || 'nothing'} and not ${name}`,
      remedy: `Confirm it with: nyxctl fence ${name} --confirm=${name}`,
    };
  }
  if (!configuration.fencing.devices.some((device) => (device.targets as readonly string[]).includes(name))) {
    return { code: 'NYX_CLUSTER_NO_FENCE_DEVICE', message: `no fence device of the configuration can isolate ${name}` };
  }
  const others = state.nodes.filter((node) => counts(node) && node.name !== name);
  if (others.length === 0) {
    return {
      code: 'NYX_CLUSTER_NO_FENCE_DEVICE',
      message: `no other node is there that could isolate ${name}`,
      remedy: 'A node cannot fence itself.',
    };
  }
  return {
    summary: `an operator asked to fence ${name}`,
    node: name,
    durable: true,
    then(seq) {
      state.fenceRequests.push({ target: name, seq, reason: 'an operator asked for it', isRehearsal: false });
    },
  };
}

/** Validates requests to fence a node, both from `nyxctl fence` and as the first step of a failover test. */

import type { ClusterConfiguration } from '@nyx/config';
import { phrase } from '../../../reporting/phrases.ts';
import { refusalFor } from '../../../reporting/refusals.ts';
import { isOnline } from '../../machines/node-machine.ts';
import { canResetItself } from '../../rules/self-reset.ts';
import { type ClusterState, findNode } from '../../state/cluster-state.ts';
import type { RequestOutcome } from '../context.ts';
import { unknownNode } from '../names.ts';

export function decideFence(
  state: ClusterState,
  configuration: ClusterConfiguration,
  name: string,
  confirm: string,
): RequestOutcome {
  const known = configuration.nodes.map((node) => node.name as string);
  if (!known.includes(name)) return unknownNode(name, known);
  if (confirm !== name) return refusalFor('fencing-unconfirmed', { name, confirm });
  const hasDevice = configuration.fencing.devices.some(({ targets }) => (targets as readonly string[]).includes(name));
  if (!hasDevice && !canResetItself(state, configuration, name)) return refusalFor('no-fence-device', { name });
  const others = state.nodes.filter((node) => isOnline(node) && node.name !== name);
  if (others.length === 0) return refusalFor('no-node-to-fence-from', { name });
  return {
    summary: { code: 'fencing-requested', parameters: { node: name } },
    node: name,
    durable: true,
    then(seq) {
      findNode(state, name)?.fenceRequests.push({ seq, reason: phrase('target-requested'), isFailoverTest: false });
    },
  };
}

/** The initial configuration of a new single-node cluster: minimal, with explanatory comments. */
import type { TimingProfile } from '@nyx/membership';
import { PORTS } from '../model/defaults.ts';
import type { LinkCandidate } from './host-interfaces.ts';

export interface FirstNode {
  readonly cluster: string;
  readonly node: string;
  readonly links: readonly LinkCandidate[];
  /** True if the operator has chosen to run without fencing. */
  readonly isUnfenced: boolean;
  readonly timing?: TimingProfile | undefined;
}

export const initialDocument = ({ cluster, node, links, isUnfenced, timing }: FirstNode): string => `\
# Cluster configuration. Change it with nyxctl config edit on any node; Nyx then updates this file automatically.
# For the available keys, see man nyx.yaml. For editor completion, see nyxctl config schema.
cluster: ${cluster}

nodes:
  # One address per link. The first link is used as long as it works.
  ${node}: { id: 1, links: [${links.map(({ address }) => (address.includes(':') ? JSON.stringify(address) : address)).join(', ')}] }
${timing ? `\ntiming: ${timing}\n` : ''}
# The UDP port of the first link. Each further link uses the next port. Open them in the firewall between the nodes.
ring-port: ${PORTS.ring}

# Fencing powers off an unreachable node before its resources fail over. To add a device, see nyxctl fence-device add --help.
# No resource starts without a device or a witness (nyxctl witness add URL), unless this is set to unfenced.
# Then fencing is disabled, and a service can run on two nodes at once.
fencing: ${isUnfenced ? 'unfenced' : '{}'}
`;

/** The initial configuration of a new single-node cluster: minimal, with explanatory comments. */
import type { FitAddress } from './host-interfaces.ts';

export interface Founder {
  readonly cluster: string;
  readonly node: string;
  readonly links: readonly FitAddress[];
}

export const foundingDocument = ({ cluster, node, links }: Founder): string => `\
# The configuration of this cluster. Change it with nyxctl edit, on any node: this file follows by itself.
# What can stand here: man nyxctl, and nyxctl config schema for editors.
cluster: ${cluster}
nodes:
  # One address for each link; the first one is used while it works.
  ${node}: { id: 1, links: [${links.map(({ address }) => (address.includes(':') ? JSON.stringify(address) : address)).join(', ')}] }
# What switches a node off that has fallen silent, before others go on with what it ran: nyxctl fence add.
# While this says unfenced nothing does, and a service may run on two nodes at once.
fencing: unfenced
`;

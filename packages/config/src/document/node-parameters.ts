/** Determines from the configuration alone which parameters a resource has on a node, and which interfaces they need. */

import type {
  ClusterConfiguration,
  ConfiguredParameters,
  PrimitiveConfiguration,
} from '../model/cluster-configuration.ts';
import { placedPrimitives } from '../model/effective-meta.ts';
import { isAddressAgent } from '../model/floating-addresses.ts';
import { includesNode, isExcludedFrom } from '../model/node-exclusion.ts';
import { nodesNamed } from './text-forms.ts';

/** `effective` has the overrides that certainly apply on `node`. `possible` are those that depend on the cluster state. */
export function parametersOnNode(
  configuration: ClusterConfiguration,
  { parameters, parametersOn }: PrimitiveConfiguration,
  node: string,
): { readonly effective: ConfiguredParameters; readonly possible: readonly ConfiguredParameters[] } {
  const effective = { ...parameters };
  const possible: ConfiguredParameters[] = [];
  for (const [written, overrides] of Object.entries(parametersOn)) {
    const named = nodesNamed(written);
    const applies = named && includesNode(configuration, 'node' in named ? named.node : named.condition, node);
    if (applies === true) Object.assign(effective, overrides);
    else if (applies === null) possible.push(overrides);
  }
  return { effective, possible };
}

export interface NeededInterface {
  readonly resource: string;
  readonly address: string;
  /** `null` if the agent takes the interface whose network contains the address. */
  readonly interfaceName: string | null;
}

/** Returns the floating addresses that the configuration could let `node` add in its host's network namespace. */
export const neededInterfaces = (configuration: ClusterConfiguration, node: string): readonly NeededInterface[] =>
  placedPrimitives(configuration).flatMap((placed) => {
    const { id: resource, agent } = placed.primitive;
    if (!isAddressAgent(agent)) return [];
    const { ip, ipv6addr, nic, network_namespace } = parametersOnNode(configuration, placed.primitive, node).effective;
    const address = ip ?? ipv6addr;
    if (typeof address !== 'string' || network_namespace || isExcludedFrom(configuration, placed, node)) return [];
    const interfaceName = (typeof nic === 'string' && nic.split(':', 1)[0]) || null;
    return { resource, address: address.replace(/\/.*/, ''), interfaceName };
  });

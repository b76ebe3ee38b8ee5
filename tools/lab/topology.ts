/**
 * The lab's machines, networks and addresses. They match the reference deployment, with optional extra nodes. This
 * module only describes them.
 */

/** The networks, in the order of a node's interfaces. `link-0` and `link-1` are the cluster links. */
export const NETWORKS = ['service', 'link-0', 'link-1'] as const;
export type NetworkName = (typeof NETWORKS)[number];

export const CLIENT_NAME = 'client';
/** The floating IP address of the cluster's service. */
export const SERVICE_ADDRESS = '192.168.2.235';
/** The URL at which the client machine receives webhooks. */
export const WEBHOOK_URL = 'http://192.168.2.10:8065/hooks/nyx';
/** The maximum number of nodes. The node ID must fit in the last octet of each address. */
export const NODES_MAX = 16;

interface NetworkInterface {
  readonly network: NetworkName;
  /** The interface name inside the machine, at most 15 characters. */
  readonly name: string;
  /** The name of the switch's end of the veth pair, at most 15 characters. */
  readonly port: string;
  readonly address: string;
  readonly prefixLength: number;
  readonly mac: string;
}

export interface Machine {
  readonly name: string;
  readonly kind: 'node' | 'client';
  /** The cluster node ID, or 0 for the client. */
  readonly id: number;
  readonly interfaces: readonly NetworkInterface[];
}

const twoHexDigits = (value: number): string => value.toString(16).padStart(2, '0');

function interfaceOf(network: NetworkName, id: number, port: string): NetworkInterface {
  const hex = twoHexDigits(id);
  switch (network) {
    case 'service':
      return {
        network,
        name: 'enp2s0',
        port,
        address: `192.168.2.${id === 0 ? 10 : 120 + id}`,
        prefixLength: 24,
        mac: `02:00:c0:a8:02:${hex}`,
      };
    case 'link-0':
      return {
        network,
        name: 'enp0s25',
        port,
        address: `10.0.1.${id}`,
        prefixLength: 24,
        mac: `02:00:0c:00:01:${hex}`,
      };
    case 'link-1':
      // This link imitates a USB adapter, whose interface name is derived from its MAC address.
      return {
        network,
        name: `enx00e04c6801${hex}`,
        port,
        address: `10.77.1.${id}`,
        prefixLength: 24,
        mac: `00:e0:4c:68:01:${hex}`,
      };
  }
}

/** Returns the name of node `id`. IDs start at 1. */
function nodeNameOf(id: number): string {
  return id === 1 ? 'nyx-primary' : id === 2 ? 'nyx-secondary' : `nyx-${id}`;
}

/** Returns nodes 1 to `nodes`, followed by the client. */
export function machinesOf(nodes: number): readonly Machine[] {
  const machines: Machine[] = [];
  for (let id = 1; id <= nodes; id += 1) {
    machines.push({
      name: nodeNameOf(id),
      kind: 'node',
      id,
      interfaces: NETWORKS.map((network) => interfaceOf(network, id, `n${id}-${network}`)),
    });
  }
  machines.push({
    name: CLIENT_NAME,
    kind: 'client',
    id: 0,
    interfaces: [interfaceOf('service', 0, 'client-service')],
  });
  return machines;
}

/** Returns the name of the bridge for `network`. */
export const bridgeOf = (network: NetworkName): string => `br-${network}`;

/** Returns the parameters of `fence_ipmilan` for the simulated BMC of node `id`. They are the README's, with lab addresses. */
export const ipmiParametersOf = (id: number) =>
  ({ ip: `192.168.2.${200 + id}`, username: 'nyx', password: 'bmc-password', lanplus: '1', cipher: '3' }) as const;

/** The networks of the user-mode Linux guests: one bridge each, with a tap device per guest. */
import { run } from '../image.ts';

/** The user and group ID of the guests' kernels: `nobody`. */
export const GUEST_USER = 65_534;

export const GUEST_NAMES = ['nyx-primary', 'nyx-secondary'] as const;
/** The nodes, and a client for protocols that need a kernel. */
export const ALL_GUEST_NAMES = [...GUEST_NAMES, 'client'] as const;

const SUBNETS = { management: '10.0.2', link0: '10.0.1', link1: '10.77.1', service: '192.168.2', bmc: '10.0.9' };
export type Network = keyof typeof SUBNETS;
export const NETWORKS = Object.keys(SUBNETS) as readonly Network[];

export const guestAddress = (network: Network, index: number): string => `${SUBNETS[network]}.${11 + index}`;
export const bmcAddress = (index: number): string => `${SUBNETS.bmc}.${1 + index}`;
/** The address at which the guests reach servers that the test runs. */
export const hostAddress = (network: Network): string => `${SUBNETS[network]}.254`;
export const tapDevice = (network: Network, index: number): string => `${network}-${index}`;

const ip = (command: string): string => run('ip', command.split(' '));

/** Creates the networks in the current network namespace. */
export function createNetworks(): void {
  ip('link set lo up');
  for (const [position, network] of NETWORKS.entries()) {
    // Without a fixed MAC address, a bridge changes its address when a port is removed.
    ip(`link add name ${network} address 52:54:00:00:0${position}:fe up type bridge`);
    ip(`address add ${hostAddress(network)}/24 dev ${network}`);
    for (const index of ALL_GUEST_NAMES.keys()) {
      ip(`tuntap add ${tapDevice(network, index)} mode tap user ${GUEST_USER}`);
      setConnected(network, index, true);
    }
  }
  for (const index of [0, 1]) ip(`address add ${bmcAddress(index)}/24 dev bmc`);
}

/** Connects or disconnects a guest at the switch. Its interface keeps its carrier. */
export function setConnected(network: Network, index: number, isConnected: boolean): void {
  ip(`link set dev ${tapDevice(network, index)} up ${isConnected ? `master ${network}` : 'nomaster'}`);
}

/** Client library for the ring: membership, quorum, process groups and status over a Unix socket. */
export type * from '../contract.ts';
export { parseRegistryValue } from '../core/registry/values.ts';
export type * from '../registry-contract.ts';
export { connectRing, DEFAULT_RING_SOCKET, MESSAGE_BYTES_MAX } from './connect-ring.ts';
export type { GroupHandle, RingClient, RingClientOptions } from './ring-client.ts';
export { ringConnections } from './ring-connections.ts';
export type { SupervisedProcess, SupervisionOptions } from './supervised-process.ts';

/** The limits that a server puts on its clients. The API listener and the witness server share them. */
export { clientNetworkOf } from './client-network.ts';
export { ConnectionSlots, endpointOf } from './connection-slots.ts';
export { FairQueue } from './fair-queue.ts';
export { PipeliningGuard } from './pipelining-guard.ts';

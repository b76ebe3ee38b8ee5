/** The witness server and its administration, which `nyx-witness` exposes. */
export { loadServerIdentity } from './identity.ts';
export { enterStateDirectory } from './state-directory.ts';
export { ClusterTokens } from './tokens.ts';
export { startWitnessServer } from './witness-server.ts';

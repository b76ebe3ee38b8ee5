/** Pure functions for creating a cluster and adding nodes. They can be used before a cluster exists. */
export { type Founder, foundingDocument } from './founding-document.ts';
export { type FitAddress, type FitNetworks, fitNetworks, type HostInterface } from './host-interfaces.ts';
export { roomFor, withNewcomer } from './newcomer.ts';

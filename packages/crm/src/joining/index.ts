/** How clusters begin and grow: pure functions, also for programs that have no cluster yet. */
export { type Founder, foundingDocument } from './founding-document.ts';
export { type FitAddress, type FitNetworks, fitNetworks, type HostInterface } from './host-interfaces.ts';
export { roomFor, withNewcomer } from './newcomer.ts';

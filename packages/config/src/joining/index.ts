/** Pure functions for creating a cluster and adding nodes. They can be used before a cluster exists. */

export { TIMING_PROFILES } from '../model/timing-keys.ts';
export { type HostInterface, type LinkCandidate, type LinkSelection, selectLinkInterfaces } from './host-interfaces.ts';
export { type FirstNode, initialDocument } from './initial-document.ts';
export { roomFor, withJoiningNode, withReplacedHost } from './newcomer.ts';

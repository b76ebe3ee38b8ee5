/** Builds the summaries that members exchange at the start of an epoch. */
import type { Summary } from '../../src/replicated/messages/messages.ts';

export const NODES = ['alpha', 'beta', 'gamma'].map((name, index) => ({ name, id: index + 1, votes: 1 }));
export const component = (ringSeq: number, ...members: string[]): Summary['component'] => ({
  lastDataChoiceMs: 0,
  recoveries: 0,
  ringSeq,
  change: 0,
  majority: { ringSeq, change: 0 },
  members,
});

export const summary = (name: string, changes: Partial<Summary> = {}): Summary => ({
  type: 'summary',
  epoch: 'e',
  name,
  incarnation: 1,
  cameFrom: null,
  component: component(1, 'alpha', 'beta'),
  survivorOnDisk: null,
  revision: 1,
  primaryRevision: 1,
  lastSeq: 1,
  lastEventAt: null,
  proposals: [],
  bootstrap: { digest: 'f', author: 'alpha', documentDigest: 'd' },
  lineage: [{ sequence: 1, digest: 'one' }],
  file: { path: '/etc/nyx/nyx.yaml', digest: 'd', document: null },
  shared: { cluster: 'nyx' },
  nodes: NODES.slice(0, 2),
  proposedNodes: [],
  twoNode: true,
  waitForAll: true,
  fencing: true,
  silentMs: {},
  absent: [],
  alertedOutsidePrimary: [],
  notifications: [],
  installation: null,
  generation: 0,
  boot: 'first',
  unobservedPeers: [],
  mayBeFabricFenced: false,
  isListening: false,
  nodeListConflict: null,
  nyxVersion: '1.0.0',
  featureLevel: 1,
  requiredLevel: 1,
  hasFault: false,
  ...changes,
});

/** The member's manager has been running since the last epoch. */
export const LIVE = { cameFrom: 'x', revision: 7 };

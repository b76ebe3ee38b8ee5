/** The reference shape: a file system, an address and nginx on DRBD, with a client probe and the agents' own timeouts. */
import { assert } from '@nyx/foundation';
import { managedCheckers, witnessCheckers } from '../checkers/all-checkers.ts';
import { AVAILABLE_WITHIN_MS, ServiceIsAvailable } from '../checkers/availability.ts';
import { describeUnreadyWitness } from '../scenario/full-recovery.ts';
import { SimulatedClients } from '../world/clients.ts';
import { shareStateDisks } from '../world/differing-settings.ts';
import {
  agentOf,
  DATA,
  deviceOf,
  nameOfNode,
  SERVICE,
  SERVICE_ADDRESS,
  SERVICE_MEMBERS,
  WITNESS,
  witnessSection,
} from '../world/documents.ts';
import { DrbdVolume } from '../world/drbd-volume.ts';
import { CellCluster } from './cell.ts';
import { HOME, PEER } from './shapes.ts';

/** Every host has a BMC. A witness comes with watchdogs. A third node has no replica, and only votes and fences. */
export const ARBITERS = ['bmc', 'witness', 'three-nodes'] as const;
export type Arbiter = (typeof ARBITERS)[number];

const idsOf = (arbiter: Arbiter): readonly number[] => (arbiter === 'three-nodes' ? [1, 2, 3] : [1, 2]);

export function referenceDocument(arbiter: Arbiter): string {
  const ids = idsOf(arbiter);
  const bans = ids
    .slice(2)
    .flatMap((id) =>
      [DATA, SERVICE].map((resource) => `  - { locate: ${resource}, avoid: ${nameOfNode(id)}, score: must }`),
    );
  const operations = '{ monitor: { interval: 10s }, start: { timeout: 60s }, stop: { timeout: 60s } }';
  return [
    'cluster: simulated',
    'nodes:',
    ...ids.map((id) => `  ${nameOfNode(id)}: { id: ${id}, links: [10.1.0.${id}] }`),
    'key-file: /etc/nyx/cluster.key',
    ...(arbiter === 'witness' ? [witnessSection(WITNESS)] : []),
    'fencing:',
    ...ids.map((id) => `  ${deviceOf(id)}: { agent: fence_lab, targets: [${nameOfNode(id)}], action: reboot }`),
    'alerts: { chat: { to: webhook, webhook: "http://10.1.0.100/chat" } }',
    'resources:',
    `  ${DATA}:`,
    '    promotable: { notify: true, instances: 2 }',
    '    primitive:',
    `      agent: ${agentOf(DATA)}`,
    `      parameters: { drbd_resource: ${DATA}${arbiter === 'witness' ? ', adjust_master_score: 5 10 1000 10000' : ''} }`,
    '      operations:',
    '        monitor: [{ interval: 20s, role: Unpromoted }, { interval: 10s, role: Promoted }]',
    '        promote: { timeout: 90s }',
    '        demote: { timeout: 90s }',
    '        stop: { timeout: 100s }',
    `  ${SERVICE}:`,
    `    clients: "${SERVICE_ADDRESS}"`,
    '    group:',
    ...SERVICE_MEMBERS.map((id) => `      ${id}: { agent: "${agentOf(id)}", operations: ${operations} }`),
    'constraints:',
    `  - { colocate: ${SERVICE}, with: promoted ${DATA} }`,
    `  - { order: [promote ${DATA}, ${SERVICE}] }`,
    ...bans,
    '',
  ].join('\n');
}

export class ReferenceCluster extends CellCluster {
  readonly active = this.cluster.host(HOME);
  readonly idle = this.cluster.host(PEER);
  readonly volume: DrbdVolume;
  readonly availability: ServiceIsAvailable;

  /** Boots the cluster, and advances time until the service runs on `active` and the status promises a takeover. */
  constructor(arbiter: Arbiter, dc: string, onTrace?: (line: string) => void) {
    super(referenceDocument(arbiter), { nodeCount: idsOf(arbiter).length, dc }, onTrace);
    const { cluster } = this;
    const volume = new DrbdVolume(cluster, { promotesConsistent: arbiter === 'witness' });
    const resources = [DATA, ...SERVICE_MEMBERS];
    const availability = new ServiceIsAvailable(cluster, { resources, boundMs: AVAILABLE_WITHIN_MS, volume });
    this.volume = volume;
    this.availability = availability;
    this.behavior.fault = (node, operation) => volume.gateOf(cluster.host(node), operation);
    shareStateDisks(cluster);
    const clients = new SimulatedClients(cluster);
    const ofWitness = arbiter === 'witness' ? witnessCheckers(cluster) : [];
    for (const checker of [volume, availability, ...managedCheckers(cluster), ...ofWitness])
      cluster.addChecker(checker);
    this.boot();
    this.runUntil(() => availability.isRunning, 'the service runs');
    if (clients.server !== this.active) this.ask({ type: 'move', resource: SERVICE, node: HOME });
    this.runUntil(() => clients.server === this.active, `the service runs on ${HOME}`);
    this.settle();
    this.runUntil(() => describeUnreadyWitness(cluster) === null, 'the witness is ready');
    this.runUntil(() => availability.promises().length > 0, 'a takeover is promised');
    assert(this.active.manager?.core.state.dc === dc, `${dc} is the DC`);
  }
}

/** One host of a managed cluster: its power, its ring process, its manager, its disk, and what runs on it. */
import type { NodeId } from '@nyx/foundation';
import type { SimulatedNode } from '../../world/simulated-node.ts';
import { nameOfNode } from './documents.ts';
import type { HostAgents } from './host-agents.ts';
import type { ManagerProcess } from './manager-process.ts';
import type { RingConnection } from './ring-connection.ts';
import type { StateDisk } from './state-disk.ts';

export class ManagedHost {
  readonly name: string;
  readonly ring: SimulatedNode;
  readonly disk: StateDisk;
  /** The configuration file of the host, of which each start reads the local part. */
  document: string;
  /** What runs since it was last switched on; `null` without power. */
  agents: HostAgents | null = null;
  /** When it was last switched on. */
  poweredSinceMs = 0;
  /** Until then not even its kernel runs. */
  frozenUntilMs = 0;
  /** Its ring took leave in order, and has not started since. */
  hasLeft = false;
  manager: ManagerProcess | null = null;
  connection: RingConnection | null = null;
  /** Since when no manager of the host has taken part, or `null` where one does. */
  awaySinceMs: number | null = 0;
  /** Its ring has started since the host was switched on. */
  hasStartedRing = false;
  /** Its present manager has been a member of the cluster, and may have been told to start something. */
  hasTakenPart = false;
  /** By how much its civil time is ahead of others'. */
  readonly clockSkewMs: number;

  constructor(ring: SimulatedNode, disk: StateDisk, document: string, clockSkewMs: number) {
    this.name = nameOfNode(ring.id);
    this.ring = ring;
    this.disk = disk;
    this.document = document;
    this.clockSkewMs = clockSkewMs;
  }

  get id(): NodeId {
    return this.ring.id;
  }

  get isPowered(): boolean {
    return this.agents !== null;
  }

  /** Whether its manager runs and does not stand still. */
  get answers(): boolean {
    return this.manager !== null && !this.manager.isOver && this.manager.stalledSinceMs === null && this.ring.answers;
  }
}

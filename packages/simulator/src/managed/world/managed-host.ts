/** One host of a simulated cluster: its power state, ring daemon, manager, disk and resources. */
import type { Environment, InheritedCheckpoint, OperationInFlight } from '@nyx/crm/core';
import type { NodeId } from '@nyx/foundation';
import type { SimulatedNode } from '../../world/simulated-node.ts';
import type { AlertRoute } from './alert-sender.ts';
import { nameOfNode } from './documents.ts';
import type { HostAgents, LaunchError } from './host-agents.ts';
import type { ManagerProcess } from './manager-process.ts';
import type { RingConnection } from './ring-connection.ts';
import type { StateDisk } from './state-disk.ts';

export class ManagedHost {
  readonly name: string;
  readonly ring: SimulatedNode;
  readonly disk: StateDisk;
  /** The host's configuration file. Each starting manager reads its local settings from this file. */
  document: string;
  /** Turns the production environment into that of the Nyx release on this host. Read when a manager starts. */
  release = (environment: Environment): Environment => environment;
  /** The host's resources and agents since its last boot, or `null` while it is powered off. */
  agents: HostAgents | null = null;
  /** The files that its managers have left in the run directory since the last boot. */
  readonly runFiles = new Map<string, string>();
  /** True while an operator is replacing the host. Once it is off or shut down, it stays so. */
  isUnplugged = false;
  /** When the host was last powered on. */
  poweredSinceMs = 0;
  /** The whole host, including its kernel, is frozen until this time. */
  frozenUntilMs = 0;
  /** True if the ring daemon shut down gracefully and has not been started since. */
  hasLeft = false;
  /** True if the ring daemon has given up a graceful shutdown and has not been started since. */
  hasExitedUncleanly = false;
  /** What an operator is stopping, until the ring daemon has exited. */
  stopping: 'daemon' | 'host' | null = null;
  manager: ManagerProcess | null = null;
  connection: RingConnection | null = null;
  /** Since when the host has had no manager that is a cluster member, or `null` if it has one. */
  awaySinceMs: number | null = 0;
  /** True if the ring daemon has started since the host was powered on. */
  hasStartedRing = false;
  /** True if the current manager has been a cluster member, and so may have started resources. */
  hasTakenPart = false;
  /** The secrets that the host cannot read. */
  readonly missingSecrets = new Set<string>();
  /** The resources whose agent is not installed. */
  readonly missingAgents = new Set<string>();
  /** The resources whose agents cannot be launched on this host. `all` stands for every resource, as with a full `/run`. */
  readonly unlaunchable = new Set<string>();
  alertRoute: AlertRoute = 'working';
  launchesFenceAgents = true;
  /** False if `nyxd` cannot be read from the system disk. */
  canStartDaemon = true;
  /** The adapter of the second link, in the scenario that has one. `changedMs` is -1 until it first fails. */
  spareLink = { isCut: false, changedMs: -1 };
  /** How far the host's wall clock is ahead of the simulated time. */
  clockSkewMs: number;
  /** The watchdog that the host uses with a witness. By default it is as slow as the assumptions allow. */
  readonly watchdog = {
    isMissing: false,
    /** The time from the last feed to the reset, in timeouts. */
    slowness: 2,
    /** True if each feed reaches the device as late as the ring's promise allows. */
    feedsLate: true,
    /** The rate of the device's timer, of the clock that measures the peer's silence, and of the witness procedures. */
    clockRate: 1,
  };

  constructor(ring: SimulatedNode, disk: StateDisk, document: string, clockSkewMs: number) {
    this.name = nameOfNode(ring.id);
    this.ring = ring;
    this.disk = disk;
    this.document = document;
    this.clockSkewMs = clockSkewMs;
  }

  get checkpoint(): InheritedCheckpoint {
    const { note = null, state = null, ...operations } = Object.fromEntries(this.runFiles);
    return { note, state, operations: Object.values(operations), clockShiftMs: 0 };
  }

  get id(): NodeId {
    return this.ring.id;
  }

  /** Returns why the operation would not reach its agent now, or `null` if it would. */
  launchError({ resource, secrets }: OperationInFlight): LaunchError | null {
    const notLaunched = (exitReason: string): LaunchError => ({ status: 'not-launched', exitCode: 1, exitReason });
    const secret = Object.values(secrets).find((name) => this.missingSecrets.has(name));
    if (secret !== undefined) return notLaunched(`the secret ${secret} does not exist`);
    if (this.missingAgents.has(resource)) return { status: 'not-installed', exitCode: 5, exitReason: 'no such agent' };
    const isFull = this.unlaunchable.has('all') || this.unlaunchable.has(resource);
    return isFull ? notLaunched('no space is left in /run') : null;
  }

  get canLaunch(): boolean {
    return !this.unlaunchable.has('all');
  }

  /** True if the host can store state and launch agents now, whatever its manager has noticed. */
  get isFit(): boolean {
    return this.disk.isWritable && this.canLaunch;
  }

  get isPowered(): boolean {
    return this.agents !== null;
  }

  /** True if the host's manager and ring daemon are running and not stalled. */
  get answers(): boolean {
    return this.manager !== null && !this.manager.isOver && this.manager.stalledSinceMs === null && this.ring.answers;
  }
}

/**
 * Checks that a node which has accepted its shutdown starts nothing, and that it leaves gracefully only after it has
 * stopped all of its managed resources.
 */
import { type ManagerCore, mayRun, type OperationInFlight, stoppingBefore } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { nodesAllowedFor } from '../world/documents.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { type ManagedChecker, managedResources } from './checker.ts';

export class ResourcesStopBeforeShutdown implements ManagedChecker {
  readonly property = 'a node that shuts down starts nothing, and leaves gracefully only without managed resources';
  evaluations = 0;
  /** The ring process of each host whose shutdown has begun. */
  readonly #leaving = new Map<ManagedHost, number | null>();

  onStep(host: ManagedHost): void {
    const own = host.manager?.core.state.nodes.find(({ name }) => name === host.name);
    if (own?.condition === 'leaving' && host.hasTakenPart) this.#leaving.set(host, own.incarnation);
  }

  /** A manager hands `nyxctl daemon stop` to the next one in the run directory, which may be full. */
  onRecovered(host: ManagedHost): void {
    if (host.checkpoint.note === null && host.stopping === null) this.#leaving.delete(host);
  }

  onOperation(host: ManagedHost, { kind, resource }: OperationInFlight): void {
    if (this.#leaving.get(host) === host.ring.incarnation && (kind === 'start' || kind === 'promote'))
      throw new Violation(this.property, `${host.name} began the ${kind} of ${resource} during its shutdown`);
  }

  onLeave({ name, agents, manager }: ManagedHost): void {
    const configuration = manager?.core.configuration;
    if (!manager || !configuration || !agents) return;
    this.evaluations++;
    const { core } = manager;
    const managed = managedResources(core, name).filter((resource) => !isUnmanagedElsewhere(core, resource));
    const mayRunHere = (id: string): boolean =>
      [...agents.active].some((each) => each.split(':')[0] === id) || recordedNodes(core, id).includes(name);
    // A resource cannot be stopped under an unmanaged one, which the node leaves running.
    const isNeeded = (resource: string): boolean =>
      stoppingBefore(configuration)(resource).some(
        (dependent) => !managed.includes(dependent) && mayRunHere(dependent),
      );
    // Without fencing, only the record of a resource that was left running keeps it from starting elsewhere.
    const isLeftOnRecord = (resource: string): boolean =>
      !configuration.fencing.enabled && recordedNodes(core, resource).includes(name);
    const running = managed.filter((each) => agents.active.has(each) && !isNeeded(each) && !isLeftOnRecord(each));
    if (running.length > 0)
      throw new Violation(this.property, `${name} shut down while still running ${running.join(', ')}`);
  }
}

/** The nodes on which the cluster cannot rule the primitive out. It does not notice a crash in maintenance mode. */
const recordedNodes = ({ state }: ManagerCore, primitive: string): readonly string[] =>
  state.instances.filter((each) => each.resource.split(':')[0] === primitive && mayRun(each)).map(({ node }) => node);

/** A resource that may run on a node in maintenance mode, as after a failed live migration, is unmanaged on all nodes. */
const isUnmanagedElsewhere = (core: ManagerCore, primitive: string): boolean =>
  nodesAllowedFor(primitive) === 1 &&
  recordedNodes(core, primitive).some((node) => !managedResources(core, node).includes(primitive));

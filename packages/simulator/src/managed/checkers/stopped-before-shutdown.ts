/** Checks that a node has stopped all of its managed resources before it shuts down gracefully. */
import { stoppingBefore } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { type ManagedChecker, managedResources } from './checker.ts';

export class ResourcesStopBeforeShutdown implements ManagedChecker {
  readonly property = 'a node stops all managed resources before it shuts down gracefully';
  evaluations = 0;

  onLeave({ name, agents, manager }: ManagedHost): void {
    if (!manager?.core.configuration || !agents) return;
    this.evaluations++;
    const managed = managedResources(manager.core, name);
    const dependentsOf = stoppingBefore(manager.core.configuration);
    // A failed operation, such as a probe that timed out, does not prove that the resource has stopped. And the cluster
    // cannot know that a resource in maintenance mode has crashed, because it is not monitored.
    const believed = manager.core.state.instances.filter(
      ({ node, state }) => node === name && ['failed', 'started', 'promoted'].includes(state),
    );
    const mayRun = (id: string): boolean =>
      [...agents.active, ...believed.map(({ resource }) => resource)].some((name) => name.split(':')[0] === id);
    // A resource cannot be stopped under an unmanaged one, which the node leaves running.
    const isNeeded = (resource: string): boolean =>
      dependentsOf(resource).some((dependent) => !managed.includes(dependent) && mayRun(dependent));
    const running = managed.filter((resource) => agents.active.has(resource) && !isNeeded(resource));
    if (running.length > 0)
      throw new Violation(this.property, `${name} shut down while still running ${running.join(', ')}`);
  }
}

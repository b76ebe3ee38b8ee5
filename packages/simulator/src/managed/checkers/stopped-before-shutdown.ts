/** Checks that a node has stopped all of its managed resources before it shuts down gracefully. */
import { Violation } from '../../checkers/checker.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { type ManagedChecker, managedResources } from './checker.ts';

export class ResourcesStopBeforeShutdown implements ManagedChecker {
  readonly property = 'a node stops all managed resources before it shuts down gracefully';
  evaluations = 0;

  onLeave({ name, agents, manager }: ManagedHost): void {
    if (!manager?.core.configuration || !agents) return;
    this.evaluations++;
    const running = managedResources(manager.core, name).filter((resource) => agents.active.has(resource));
    if (running.length > 0)
      throw new Violation(this.property, `${name} shut down while still running ${running.join(', ')}`);
  }
}

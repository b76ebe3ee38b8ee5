/** Checks that the preview of a command lists exactly the interruptions that follow it. It reads the operator's text. */
import { type ClusterCommand, dryRunCommand, type OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

const INTERRUPTION = /^(stop|move|restart|recover|demote|re-promote) ([\w-]+)\S* (?:on|from) ([\w-]+)/;

export class PreviewsAreTrue implements ManagedChecker {
  readonly property = 'a preview lists exactly the interruptions that the change causes';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The verb of each announced interruption, by `RESOURCE on NODE`. `null` while no preview applies. */
  #announced: Map<string, string> | null = null;
  readonly #happened = new Set<string>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  /** Previews a command that is about to be sent to the host. */
  preview({ manager, name }: ManagedHost, command: ClusterCommand): void {
    if (!manager) return;
    this.evaluations++;
    // The query worker gets a copy too.
    const basis = structuredClone(manager.core.dryRunBasis());
    const { consequences } = dryRunCommand(basis, this.#cluster.environment, command, { by: name, reason: '' });
    this.#announced = new Map();
    this.#happened.clear();
    for (const { interrupts, sentence, actions } of consequences?.changes ?? []) {
      for (const action of actions ?? [sentence]) {
        this.#cluster.say(`PREVIEW: ${action}`);
        const [, verb, resource, node] = INTERRUPTION.exec(action) ?? [];
        if (interrupts && verb) this.#announced.set(`${resource} on ${node}`, verb);
      }
    }
  }

  onOperation({ name, agents }: ManagedHost, { operation, resource }: OperationInFlight): void {
    if (!this.#announced || (operation !== 'stop' && operation !== 'demote') || !agents?.active.has(resource)) return;
    const instance = `${resource.split(':')[0]} on ${name}`;
    const verb = this.#announced.get(instance);
    this.#happened.add(instance);
    if (!verb || (operation === 'stop' && (verb === 'demote' || verb === 're-promote')))
      throw new Violation(this.property, `the preview omits the ${operation} of ${instance}`);
  }

  /** Ends the comparison. Call it once the cluster has settled. */
  conclude(): void {
    for (const [instance, verb] of this.#announced ?? [])
      if (!this.#happened.has(instance)) throw new Violation(this.property, `"${verb} ${instance}" did not happen`);
    this.discard();
  }

  /** Ends the comparison early, because a preview cannot foresee a fault or the operator's next step. */
  discard(): void {
    this.#announced = null;
  }
}

/** Checks that the old host of a replaced node stays passive. It watches a `ReplacedHost`, not the cluster. */
import type { Effects, InputBody } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

export class ReplacedHostsStayPassive implements ManagedChecker {
  readonly property = 'a replaced host never runs a resource, fences a node or wins at the witness';
  evaluations = 0;

  onActive({ name }: ManagedHost, resource: string): void {
    throw new Violation(this.property, `${resource} runs on the old host of ${name}`);
  }

  onFencing({ name }: ManagedHost, { target }: FenceOrder): void {
    throw new Violation(this.property, `the old host of ${name} is fencing ${target}`);
  }

  onStep({ name, manager }: ManagedHost, _input: InputBody, effects: Effects): void {
    this.evaluations++;
    if (effects.witness.some(({ kind }) => kind === 'swap'))
      throw new Violation(this.property, `the old host of ${name} is writing the witness's record`);
    if (manager?.core.mayStartNewResources)
      throw new Violation(this.property, `the old host of ${name} acts as the primary partition`);
  }
}

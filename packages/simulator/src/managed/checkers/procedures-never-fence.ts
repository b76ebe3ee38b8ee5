/** Checks that no fence order is sent. Applies only to a healthy cluster on which an operator performs documented procedures. */
import type { Effects, InputBody } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

export class ProceduresNeverFence implements ManagedChecker {
  readonly property = 'no documented procedure fences a node';
  evaluations = 0;

  onReset({ name }: ManagedHost): void {
    throw new Violation(this.property, `the watchdog resets ${name}`);
  }

  /** Reads the effects, because `onFencing` is not called for fabric fencing. */
  onStep(host: ManagedHost, input: InputBody, { agents }: Effects): void {
    if (input.type === 'membership') this.evaluations++;
    for (const work of agents) {
      if (work.type === 'fence' && work.action !== 'on')
        throw new Violation(this.property, `${host.name} is fencing ${work.target}`);
    }
  }
}

/** Checks that a node never runs the fence agent against itself, because it could not report the result. */
import { Violation } from '../../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

export class NoNodeFencesItself implements ManagedChecker {
  readonly property = 'no node fences itself';
  evaluations = 0;

  onFencing({ name }: ManagedHost, { target }: FenceOrder): void {
    this.evaluations++;
    if (name === target) throw new Violation(this.property, `${name} asked its own fence device to fence it`);
  }
}

import type { RingFrame } from '@nyx/membership/core/ring/frames';
import {
  type Checker,
  type CoreStep,
  entryOf,
  ringName,
  type SimulatedProcess,
  Violation,
  type WorldTruth,
} from './checker.ts';

/** Checks that a delayed join message, sent before its sender committed to a ring, does not break up that ring. */
export class StaleJoinsAreIgnored implements Checker {
  readonly property = 'a join message sent before a ring was formed does not break up that ring';
  evaluations = 0;
  readonly #truth: WorldTruth;
  readonly #ring = new Map<string, string>();
  /** When each process committed to each ring. Keyed by process name and ring. */
  readonly #agreedMs = new Map<string, number>();
  /** When each process last sent each distinct join message. Keyed by process name, then by the message's content. */
  readonly #sentMs = new Map<string, Map<string, number>>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onStep(process: SimulatedProcess, { input, effects, sent, received }: CoreStep): void {
    for (const frame of sent) {
      const join = joinOf(frame);
      if (join !== null) entryOf(this.#sentMs, process.name, () => new Map()).set(join, this.#truth.nowMs());
    }
    const { trace } = effects;
    const ended = trace.some(
      (each) => each.type === 'gather' && each.from === 'operational' && each.reason === 'join-received',
    );
    if (ended && input.type === 'peer-frame' && received)
      this.#check(process, `${input.from}/${input.incarnation}`, received);
    for (const each of trace) {
      if (each.type === 'recovery') this.#agreedMs.set(`${process.name} ${ringName(each.ring)}`, this.#truth.nowMs());
      if (each.type === 'installed') this.#ring.set(process.name, ringName(each.ring));
    }
  }

  #check(process: SimulatedProcess, sender: string, frame: RingFrame): void {
    const join = joinOf(frame);
    const agreedMs = this.#agreedMs.get(`${sender} ${this.#ring.get(process.name)}`);
    const sentMs = join === null ? undefined : this.#sentMs.get(sender)?.get(join);
    if (agreedMs === undefined || sentMs === undefined) return;
    this.evaluations++;
    if (sentMs >= agreedMs) return;
    const details =
      `${process.name} left ring ${this.#ring.get(process.name)} because of a join that ${sender} sent at ` +
      `${sentMs} ms, before committing at ${agreedMs} ms`;
    throw new Violation(this.property, details);
  }
}

/** Returns the content of a join message as a string, or `null` for any other frame. */
const joinOf = (frame: RingFrame): string | null => (frame.type === 'join' ? JSON.stringify(frame) : null);

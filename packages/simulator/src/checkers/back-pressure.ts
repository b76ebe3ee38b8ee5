import {
  type Checker,
  entryOf,
  type SimulatedProcess,
  Violation,
  type WorkloadMessage,
  type WorldTruth,
} from './checker.ts';

/** The maximum number of bytes that encoding adds to a message. */
const OVERHEAD_BYTES = 600;

/**
 * Checks that a client is throttled while its send backlog exceeds the limit, and released when the backlog falls to
 * half the limit.
 */
export class BackloggedClientsAreThrottled implements Checker {
  readonly property = 'a client is throttled while its backlog exceeds the limit, and released afterward';
  evaluations = 0;
  readonly #truth: WorldTruth;
  readonly #waiting = new Map<string, Map<string, number>>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onSubmitted(process: SimulatedProcess, message: WorkloadMessage, bytes: number): void {
    entryOf(this.#waiting, process.name, () => new Map()).set(message.id, bytes);
  }

  onMessage(process: SimulatedProcess, message: WorkloadMessage): void {
    this.#waiting.get(process.name)?.delete(message.id);
  }

  onTick(running: readonly SimulatedProcess[]): void {
    for (const process of running) if (!this.#truth.isStalled(process.node)) this.#check(process);
  }

  #check(process: SimulatedProcess): void {
    const waiting = this.#waiting.get(process.name);
    if (waiting === undefined) return;
    for (const id of waiting.keys()) if (this.#truth.placeOf(id) !== null) waiting.delete(id);
    const bytes = [...waiting.values()].reduce((sum, each) => sum + each, 0);
    const bytesMax = this.#truth.scenario.limits.clientBacklogBytesMax;
    const isHeldBack = this.#truth.clients.isThrottled(process);
    if (bytes > bytesMax || isHeldBack) this.evaluations++;
    if (bytes > bytesMax && !isHeldBack)
      throw new Violation(this.property, `${process.name} has a backlog of ${bytes} bytes but is not throttled`);
    if (isHeldBack && bytes + waiting.size * OVERHEAD_BYTES <= bytesMax / 2)
      throw new Violation(this.property, `${process.name} has a backlog of only ${bytes} bytes but is still throttled`);
  }
}

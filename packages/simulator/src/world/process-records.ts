/** Records every incarnation of every simulated node: when it started, and when and how it ended. */
import { type Incarnation, incarnation, type NodeId } from '@nyx/foundation';
import type { SimulatedProcess } from '../checkers/checker.ts';
import type { SeededRandom } from './seeded-random.ts';

const INCARNATION_BOUND = 2 ** 47;

export interface ProcessRecord {
  readonly process: SimulatedProcess;
  /** The start order across all nodes, beginning at 1. Incarnation numbers are random and imply no order. */
  readonly order: number;
  readonly startedMs: number;
  readonly endedMs: number | null;
  /** True if the process was asked to shut down gracefully. */
  readonly hasShutDown: boolean;
  /** True if the process ran with local settings that differ from its peers'. */
  readonly isStale: boolean;
}

export const processName = (node: NodeId, started: Incarnation): string => `${node}/${started}`;

export class ProcessRecords {
  readonly #records = new Map<string, ProcessRecord>();

  /** Records the start of a process. See {@link ProcessRecord.isStale} for `isStale`. */
  started(node: NodeId, drawn: Incarnation, isStale: boolean, nowMs: number): SimulatedProcess {
    const process = { node, incarnation: drawn, name: processName(node, drawn) };
    const order = this.#records.size + 1;
    this.#records.set(process.name, { process, order, startedMs: nowMs, endedMs: null, hasShutDown: false, isStale });
    return process;
  }

  ended(name: string, nowMs: number): void {
    this.#change(name, { endedMs: nowMs });
  }

  shutsDown(name: string): void {
    this.#change(name, { hasShutDown: true });
  }

  /** Returns the record of the named process, or `null` if it never existed. */
  of(name: string): ProcessRecord | null {
    return this.#records.get(name) ?? null;
  }

  /** Draws a random, previously unused incarnation number, as production does. */
  drawIncarnation(random: SeededRandom): Incarnation {
    for (;;) {
      const drawn = incarnation(1 + random.below(INCARNATION_BOUND));
      if (!this.#isUsed(drawn)) return drawn;
    }
  }

  #isUsed(drawn: Incarnation): boolean {
    for (const life of this.#records.values()) if (life.process.incarnation === drawn) return true;
    return false;
  }

  #change(name: string, change: Partial<ProcessRecord>): void {
    const life = this.#records.get(name);
    if (life) this.#records.set(name, { ...life, ...change });
  }
}

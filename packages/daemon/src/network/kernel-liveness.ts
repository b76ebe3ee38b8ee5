/**
 * Decides from the results of kernel liveness probes whether a host is alive.
 *
 * One reply proves that the host is alive. A missing reply counts only if the probe was sent and the host has replied
 * on that path before, because a firewall may drop probes. Even then it is weak evidence: a partitioned host does not
 * reply either.
 */
import type { KernelAnswer } from '@nyx/crm';

/** The result of one probe. The outcome is `impossible` if the probe could not be sent. */
export interface ProbeResult {
  /** Identifies the probe's path, that is, the probe method and the target address. */
  readonly way: string;
  readonly outcome: 'answered' | 'nothing' | 'impossible';
  /** Time until the reply, if there was one. */
  readonly tookMs: number;
}

/** Minimum number of unanswered probes before a host counts as silent. Fewer could be plain packet loss. */
const PROBES_MIN = 3;
const WAIT_MIN_MS = 20;
const WAIT_MAX_MS = 400;
/** How long to wait for a reply to a liveness probe, as a multiple of the fastest reply time seen. */
const WAIT_FACTOR = 4;

export class KernelLiveness {
  /**
   * The fastest reply time seen for each combination of probe method and target address. Slower samples are discarded,
   * because they only show that this process read the reply late.
   */
  readonly #answerMs = new Map<string, number>();

  /** Records reply times from routine probes of live hosts. They determine the timeout of later liveness probes. */
  learn(asked: readonly ProbeResult[]): void {
    for (const { way, outcome, tookMs } of asked) {
      if (outcome === 'answered') this.#answerMs.set(way, Math.min(tookMs, this.#answerMs.get(way) ?? tookMs));
    }
  }

  /** Returns how long to wait for replies to liveness probes on the given paths (probe method and target address). */
  waitMs(ways: readonly string[]): number {
    const slowestMs = Math.max(0, ...ways.map((way) => this.#answerMs.get(way) ?? 0));
    return Math.min(WAIT_MAX_MS, Math.max(WAIT_MIN_MS, WAIT_FACTOR * slowestMs));
  }

  judge(asked: readonly ProbeResult[]): KernelAnswer {
    if (asked.some(({ outcome }) => outcome === 'answered')) return 'answers';
    const unanswered = asked.filter(({ way, outcome }) => outcome === 'nothing' && this.#answerMs.has(way));
    return unanswered.length >= PROBES_MIN ? 'silent' : 'unknown';
  }
}

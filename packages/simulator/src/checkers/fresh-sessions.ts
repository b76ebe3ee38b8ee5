import { CHALLENGE_LIFETIME_MS } from '@nyx/membership/core/protection/handshake';
import type { BodyEffects } from '../world/body.ts';
import { type Checker, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/**
 * The maximum time from generating a session handshake challenge until a valid answer arrives, including network delay.
 */
const LATE_MS = 2 * CHALLENGE_LIFETIME_MS + 200;

/**
 * Checks that a node accepts a session only from a peer process that was alive when the node generated its handshake
 * challenge, so that replayed packets cannot establish a session. The node generates a new challenge after each
 * accepted session.
 */
export class SessionsRequireALivePeer implements Checker {
  readonly property = 'a session is accepted only from a process that was alive when it was challenged';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** When each simulated process last accepted a session from each peer. Keyed by process name and peer ID. */
  readonly #acceptedMs = new Map<string, number>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onTrace(process: SimulatedProcess, trace: BodyEffects['trace'][number]): void {
    if (trace.type !== 'session-accepted') return;
    const node = this.#truth.nodes.find((id) => trace.peer === `node-${id}`);
    if (node === undefined) return;
    this.evaluations++;
    const { incarnation } = trace;
    const peer = this.#truth.recordOf({ node, incarnation, name: `${node}/${incarnation}` });
    const key = `${process.name} ${node}`;
    const nowMs = this.#truth.nowMs();
    const acceptedMs = this.#acceptedMs.get(key) ?? Number.NEGATIVE_INFINITY;
    this.#acceptedMs.set(key, nowMs);
    const drawnMs = Math.max(this.#truth.recordOf(process)?.startedMs ?? 0, nowMs - LATE_MS, acceptedMs);
    if (peer !== null && (peer.endedMs === null || peer.endedMs >= drawnMs)) return;
    const end = peer === null ? 'never existed' : `ended at ${peer.endedMs?.toFixed(1)} ms`;
    throw new Violation(this.property, `${process.name} accepted a session from ${node}/${incarnation}, which ${end}`);
  }
}

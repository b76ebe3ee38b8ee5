import type { RingConfiguration } from '@nyx/membership';
import type { RingFrame, TokenFrame } from '@nyx/membership/core/ring/frames';
import {
  type Checker,
  type CoreStep,
  entryOf,
  ringName,
  type SimulatedProcess,
  Violation,
  type WorldTruth,
} from './checker.ts';

/** Checks that a member stays within the flow control limits each time it holds the token. */
export class FlowControlHolds implements Checker {
  readonly property = 'a member sends no more per token visit than flow control allows';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** By ring: the tokens sent on that ring, by token sequence number. */
  readonly #tokens = new Map<string, Map<number, TokenFrame>>();

  readonly #sizes = new Map<string, number>();
  /** By process: the latest frame that the process originated. */
  readonly #newest = new Map<SimulatedProcess, { readonly ring: string; readonly seq: number }>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onConfiguration(_process: SimulatedProcess, { kind, ring, members }: RingConfiguration): void {
    if (kind === 'regular') this.#sizes.set(ringName(ring), members.length);
  }

  onStep(process: SimulatedProcess, { sent }: CoreStep): void {
    for (const frame of sent) if (frame.type === 'token') this.#onToken(process, frame);
    this.#checkVisit(process, sent);
  }

  /** Checks the new and retransmitted frames of one step. A step contains at most one token visit. */
  #checkVisit(process: SimulatedProcess, sent: readonly RingFrame[]): void {
    const token = sent.find((frame) => frame.type === 'token');
    if (token === undefined) return;
    const messages = sent.filter((frame) => frame.type === 'message');
    const { framesPerVisitMax, bytesPerVisitMax } = this.#truth.scenario.limits;
    if (messages.length > framesPerVisitMax) this.#fail(process, token, `${messages.length} frames in one token visit`);
    const ring = ringName(token.ring);
    const before = this.#newest.get(process);
    const newestBefore = before?.ring === ring ? before.seq : 0;
    const fresh = messages.filter(({ seq, sender }) => sender === process.node && seq > newestBefore);
    const last = fresh.at(-1);
    if (last === undefined) return;
    this.#newest.set(process, { ring, seq: last.seq });
    const bytes = fresh.reduce((sum, { encoded }) => sum + encoded.length, -last.encoded.length);
    // The last frame is not counted, because the frame that reaches the byte limit may still be sent.
    if (bytes >= bytesPerVisitMax) this.#fail(process, token, `more than ${bytes} bytes in one token visit`);
  }

  #onToken(process: SimulatedProcess, token: TokenFrame): void {
    const tokens = entryOf(this.#tokens, ringName(token.ring), () => new Map());
    if (tokens.has(token.tokenSeq)) return;
    tokens.set(token.tokenSeq, token);
    const before = tokens.get(token.tokenSeq - 1);
    if (before === undefined) return;
    const { framesOutstandingMax, framesPerVisitMax, framesPerRotationMax } = this.#truth.scenario.limits;
    const sent = token.seq - before.seq;
    this.evaluations++;
    if (sent > framesPerVisitMax) this.#fail(process, token, `${sent} frames in one token visit`);
    if (sent > 0 && token.seq - before.aru > framesOutstandingMax)
      this.#fail(process, token, `${token.seq - before.aru} frames not yet received by all members`);
    const size = this.#sizes.get(ringName(token.ring));
    const rotation = size && tokens.get(token.tokenSeq - size);
    // Each member may send at least one frame per rotation, even if the others have used up the limit.
    if (rotation && token.seq - rotation.seq > framesPerRotationMax + size)
      this.#fail(process, token, `${token.seq - rotation.seq} frames in one token rotation`);
  }

  #fail(process: SimulatedProcess, { ring }: TokenFrame, words: string): never {
    throw new Violation(this.property, `${process.name} exceeded a limit in ring ${ringName(ring)}: ${words}`);
  }
}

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
  /** The tokens sent on each ring. Keyed by ring name, then by token sequence number. */
  readonly #tokens = new Map<string, Map<number, TokenFrame>>();

  readonly #sizes = new Map<string, number>();
  /**
   * The ring and sequence number of the last new message frame that each process sent, not counting retransmissions.
   */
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

  /**
   * Checks that the frames sent in one state machine step stay within the limits for one token visit. A step handles
   * the token at most once.
   */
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
    // The byte total excludes the last frame, because a member may exceed the byte limit with the last frame of a token
    // visit.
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

/**
 * Records which links to one peer are flooded with forged datagrams, at either end.
 *
 * A flooded link can pass enough heartbeats to stay up while it loses the token several times in a row, so the failure
 * detector alone would not move the traffic to another link.
 */

/** How long a link counts as flooded after the last sign of it. This also covers a flood that comes in bursts. */
export const FLOOD_MEMORY_MS = 5000;

export class FloodedLinks {
  readonly #localUntilMs: number[] = [];
  readonly #isRemote: boolean[] = [];

  noteLocal(link: number, nowMs: number): void {
    this.#localUntilMs[link] = nowMs + FLOOD_MEMORY_MS;
  }

  /** Records the peer's latest report about its own end. */
  noteRemote(link: number, isFlooded: boolean): void {
    this.#isRemote[link] = isFlooded;
  }

  /** True if this node's end is flooded. Heartbeats report only that, or the two nodes would confirm each other forever. */
  isLocal(link: number, nowMs: number): boolean {
    return nowMs < (this.#localUntilMs[link] ?? nowMs);
  }

  has(link: number, nowMs: number): boolean {
    return this.isLocal(link, nowMs) || this.#isRemote[link] === true;
  }
}

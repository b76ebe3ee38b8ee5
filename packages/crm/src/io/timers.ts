/** Named timers. Arming a timer again replaces the earlier one. */
export class Timers {
  readonly #armed = new Map<string, NodeJS.Timeout>();
  readonly #fire: (id: string) => void;

  constructor(fire: (id: string) => void) {
    this.#fire = fire;
  }

  arm(id: string, delayMs: number): void {
    this.cancel(id);
    // After a stall, handle pending I/O before overdue timers, because that I/O may cancel them.
    const timer = setTimeout(
      () =>
        setImmediate(() => {
          if (this.#armed.get(id) !== timer) return;
          this.#armed.delete(id);
          this.#fire(id);
        }),
      Math.min(delayMs, 2 ** 31 - 1),
    );
    this.#armed.set(id, timer);
  }

  cancel(id: string): void {
    clearTimeout(this.#armed.get(id));
    this.#armed.delete(id);
  }

  close(): void {
    for (const timer of this.#armed.values()) clearTimeout(timer);
    this.#armed.clear();
  }
}

/** Sends ARP probes to hosts on the local networks. All callers share one socket. */
import type { MonotonicClock } from '@nyx/foundation';
import type { ArpSocket } from '../kernel/arp-socket.ts';
import type { OwnInterface } from './own-interfaces.ts';

export interface AddressProbe {
  readonly on: OwnInterface;
  readonly address: string;
}

/** An ARP reply: the probed address and the MAC address that replied. */
export interface Answer extends AddressProbe {
  readonly hardwareAddress: string;
}

/** Number of times the ARP probes are sent if no host replies. */
const TRIES = 3;
const FIRST_PAUSE_MS = 1;
const PAUSE_MAX_MS = 20;
const KNOWN_MAX = 1000;
/** Number of recent ARP requesters to remember per interface. */
const SPEAKERS_MAX = 4;

const keyOf = (interfaceIndex: number, address: string): string => `${interfaceIndex} ${address}`;

export class ArpProber {
  readonly #socket: ArpSocket;
  readonly #clock: MonotonicClock;
  /** For each probed address, the MAC address and time of the last reply. */
  readonly #known = new Map<string, { hardwareAddress: string | null; atMs: number }>();
  readonly #speakers = new Map<number, readonly string[]>();

  constructor(socket: ArpSocket, clock: MonotonicClock) {
    this.#socket = socket;
    this.#clock = clock;
  }

  /**
   * Sends the probes and returns the replies once `isEnough` is true, all probes are answered, or `limitMs` has
   * elapsed. Replies that arrived in time count even if this process reads them late.
   */
  async ask(
    questions: readonly AddressProbe[],
    limitMs: number,
    isEnough: (answers: readonly Answer[]) => boolean,
  ): Promise<readonly Answer[]> {
    this.#hear();
    if (this.#known.size > KNOWN_MAX) this.#known.clear();
    const startedMs = this.#clock.nowMs();
    let tries = 0;
    for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MAX_MS)) {
      const elapsedMs = this.#clock.nowMs() - startedMs;
      this.#hear();
      const answers = this.#answersSince(questions, startedMs);
      if (answers.length === questions.length || isEnough(answers) || elapsedMs >= limitMs) return answers;
      if (answers.length === 0 && tries < TRIES && elapsedMs >= (tries * limitMs) / TRIES) {
        for (const question of questions) this.#send(question, tries > 0);
        tries += 1;
      }
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
    }
  }

  /** Returns the addresses of hosts that recently sent ARP requests on this interface. */
  speakersOn({ index }: OwnInterface): readonly string[] {
    this.#hear();
    return this.#speakers.get(index) ?? [];
  }

  /** Sends one probe. The first attempt is unicast to the last known MAC address, to avoid broadcast traffic. */
  #send({ on, address }: AddressProbe, everyone: boolean): void {
    const [own] = on.addresses;
    if (!own) return;
    const key = keyOf(on.index, address);
    const known = this.#known.get(key) ?? { hardwareAddress: null, atMs: Number.NEGATIVE_INFINITY };
    this.#known.set(key, known);
    const sender = { address: own.address, hardwareAddress: on.hardwareAddress };
    const hardwareAddress = everyone ? null : known.hardwareAddress;
    this.#socket.ask({ interfaceIndex: on.index, sender, address, hardwareAddress });
  }

  #hear(): void {
    for (let message = this.#socket.receive(); message !== null; message = this.#socket.receive()) {
      const { interfaceIndex, sender } = message;
      if (message.kind === 'reply') {
        const known = this.#known.get(keyOf(interfaceIndex, sender.address));
        if (!known) continue;
        known.hardwareAddress = sender.hardwareAddress;
        known.atMs = this.#clock.nowMs();
      } else if (sender.address !== '0.0.0.0') {
        const others = (this.#speakers.get(interfaceIndex) ?? []).filter((address) => address !== sender.address);
        this.#speakers.set(interfaceIndex, [sender.address, ...others].slice(0, SPEAKERS_MAX));
      }
    }
  }

  #answersSince(questions: readonly AddressProbe[], sinceMs: number): readonly Answer[] {
    return questions.flatMap((question) => {
      const known = this.#known.get(keyOf(question.on.index, question.address));
      return known?.hardwareAddress && known.atMs >= sinceMs
        ? [{ ...question, hardwareAddress: known.hardwareAddress }]
        : [];
    });
  }
}

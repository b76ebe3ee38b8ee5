/**
 * Sends kernel liveness probes to other hosts: TCP connections to a closed port, which a kernel refuses within a
 * millisecond at any load, and ARP requests on every local network. `kernel-liveness.ts` interprets the results.
 */
import { connect, isIPv4 } from 'node:net';
import type { KernelAnswer } from '@nyx/crm';
import type { MonotonicClock } from '@nyx/foundation';
import type { ArpProber } from './arp-prober.ts';
import { KernelLiveness, type ProbeResult } from './kernel-liveness.ts';
import { ownInterfaces } from './own-interfaces.ts';
import { UNUSED_ADDRESS } from './service-network.ts';

/** The `discard` port, which is almost always closed. An accepted connection also counts as a reply. */
const PORT = 9;
/** Number of staggered connection attempts per address, to tolerate packet loss. */
const CONNECTIONS = 3;
/**
 * The interval between calibration probes doubles up to the maximum. Early probes are repeated soon, because a manager
 * that is starting reads replies late and overestimates the latency.
 */
const LEARN_PAUSE_FIRST_MS = 1_000;
const LEARN_PAUSE_MAX_MS = 30_000;
const LEARN_WAIT_MS = 500;
/**
 * Errors that mean the probe never left this host. `EHOSTUNREACH` is not listed: it means that the target did not
 * reply.
 */
const OWN_ERRORS: readonly string[] = [
  'ENETUNREACH',
  'ENETDOWN',
  'EADDRNOTAVAIL',
  'EACCES',
  'EPERM',
  'EMFILE',
  'EINVAL',
];
const REFUSALS: readonly string[] = ['ECONNREFUSED', 'ECONNRESET'];

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export class KernelProber {
  readonly #clock: MonotonicClock;
  readonly #survey: ArpProber | null;
  readonly #liveness = new KernelLiveness();
  #learnAtMs = Number.NEGATIVE_INFINITY;
  #learnPauseMs = LEARN_PAUSE_FIRST_MS;

  constructor(clock: MonotonicClock, survey: ArpProber | null) {
    this.#clock = clock;
    this.#survey = survey;
  }

  /**
   * Probes the hosts at these addresses to learn which probe methods they answer, and how fast. Does nothing if it was
   * called too recently.
   */
  async learn(addresses: readonly string[]): Promise<void> {
    if (this.#clock.nowMs() < this.#learnAtMs) return;
    this.#learnAtMs = this.#clock.nowMs() + this.#learnPauseMs;
    this.#learnPauseMs = Math.min(2 * this.#learnPauseMs, LEARN_PAUSE_MAX_MS);
    this.#liveness.learn(await this.#ask(addresses, LEARN_WAIT_MS));
  }

  async answerOf(addresses: readonly string[]): Promise<KernelAnswer> {
    return this.#liveness.judge(await this.#ask(addresses, this.#liveness.waitMs(addresses.map(wayByTcp))));
  }

  async #ask(addresses: readonly string[], waitMs: number): Promise<readonly ProbeResult[]> {
    const connections = addresses.flatMap((address) =>
      Array.from({ length: CONNECTIONS }, (_, index) => this.#connect(address, waitMs, index / (2 * CONNECTIONS))),
    );
    return (await Promise.all([...connections, this.#askByArp(addresses, waitMs)])).flat();
  }

  /** Probes one address over TCP after the fraction `beginsAt` of `waitMs` has elapsed. */
  async #connect(address: string, waitMs: number, beginsAt: number): Promise<readonly ProbeResult[]> {
    await pause(waitMs * beginsAt);
    const startedMs = this.#clock.nowMs();
    const outcome = await connection(address, waitMs * (1 - beginsAt));
    return [{ way: wayByTcp(address), outcome, tookMs: this.#clock.nowMs() - startedMs }];
  }

  async #askByArp(addresses: readonly string[], waitMs: number): Promise<readonly ProbeResult[]> {
    const survey = this.#survey;
    if (survey === null) return [];
    const startedMs = this.#clock.nowMs();
    const asked = ownInterfaces().map(async (on): Promise<readonly ProbeResult[]> => {
      const own = on.addresses.map(({ address }) => address);
      const sought = addresses.filter((address) => isIPv4(address) && !own.includes(address));
      const questions = [...sought, UNUSED_ADDRESS].map((address) => ({ on, address }));
      const answers = await survey.ask(questions, waitMs, (heard) =>
        heard.some(({ address }) => address !== UNUSED_ADDRESS),
      );
      const proxy = answers.find(({ address }) => address === UNUSED_ADDRESS)?.hardwareAddress;
      const tookMs = this.#clock.nowMs() - startedMs;
      return sought.map((address) => {
        const answer = answers.find((each) => each.address === address);
        const isGenuine = answer !== undefined && answer.hardwareAddress !== proxy;
        return { way: `arp ${on.name} ${address}`, outcome: isGenuine ? 'answered' : 'nothing', tookMs };
      });
    });
    return (await Promise.all(asked)).flat();
  }
}

const wayByTcp = (address: string): string => `tcp ${address}`;

function connection(address: string, waitMs: number): Promise<ProbeResult['outcome']> {
  return new Promise((resolve) => {
    const socket = connect({ host: address, port: PORT });
    const settle = (outcome: ProbeResult['outcome']): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(outcome);
    };
    // If this process was delayed, a reply may be waiting in the socket. setImmediate lets it be read before the
    // timeout is reported.
    const timer = setTimeout(() => setImmediate(() => settle('nothing')), waitMs);
    socket.on('connect', () => settle('answered'));
    socket.on('error', ({ code = '' }: NodeJS.ErrnoException) =>
      settle(REFUSALS.includes(code) ? 'answered' : OWN_ERRORS.includes(code) ? 'impossible' : 'nothing'),
    );
  });
}

/**
 * Monitors the service from the client machine: records valid HTTP and ping responses, and computes outages from them.
 */
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { waitFor } from '../deadline.ts';
import type { Lab } from '../lab-client.ts';
import { CLIENT_NAME, SERVICE_ADDRESS } from '../topology.ts';
import { inOrder, longestGapMs, type PageAnswer } from './outage.ts';

/** The number of responses to keep, which is more than any measurement needs. Older responses are discarded. */
const ANSWERS_MAX = 120_000;

export interface Outage {
  readonly pingOutageMs: number;
  readonly httpOutageMs: number;
}

export class WatchSession {
  /** When monitoring started. */
  readonly sinceMs = Date.now();
  readonly #child: ChildProcess;
  #pings: number[] = [];
  #pages: PageAnswer[] = [];
  #complaint: string | null = null;

  /** `child` must print lines in the format of `client-watch.ts`, and exit when its stdin is closed. */
  constructor(child: ChildProcess) {
    this.#child = child;
    child.stdin?.on('error', () => {});
    if (child.stdout) createInterface({ input: child.stdout }).on('line', (line) => this.#take(line));
  }

  /** Starts monitoring the service address from the lab's client. */
  static async begin(lab: Lab): Promise<WatchSession> {
    const command = ['nyx-client-watch', SERVICE_ADDRESS];
    return new WatchSession(await lab.spawnIn(CLIENT_NAME, command, { stdio: ['pipe', 'pipe', 'ignore'] }));
  }

  /** The last error reported by the monitoring process, or null. */
  get complaint(): string | null {
    return this.#complaint;
  }

  get isEnded(): boolean {
    return this.#child.stdin?.writableEnded === true;
  }

  get pings(): readonly number[] {
    return this.#pings;
  }

  get pages(): readonly PageAnswer[] {
    return this.#pages;
  }

  /** Returns the first HTTP response after `sinceMs` from `node`, or from any node if `node` is null. */
  firstPage(node: string | null, sinceMs: number): PageAnswer | null {
    return this.#pages.find((page) => page.atMs > sinceMs && (node === null || page.node === node)) ?? null;
  }

  /** Resolves once HTTP and ping responses have arrived for `forMs` with no gap of 100 ms or more. */
  async untilSteady(forMs: number, deadlineMs: number): Promise<void> {
    const isSteady = (times: readonly number[]): boolean => {
      const to = Date.now();
      return longestGapMs(times, to - forMs, to) < Math.min(100, forMs) && (times[0] ?? to) < to - forMs;
    };
    await waitFor(
      'steady responses from the service',
      deadlineMs,
      () => isSteady(this.#times()) && isSteady(this.#pings),
      () => this.#describe(),
    );
  }

  /** Returns the longest ping and HTTP outages that overlap the window from `fromMs` to `toMs`. */
  outage(fromMs: number, toMs: number): Outage {
    return {
      pingOutageMs: Math.round(longestGapMs(this.#pings, fromMs, toMs)),
      httpOutageMs: Math.round(longestGapMs(this.#times(), fromMs, toMs)),
    };
  }

  async end(): Promise<void> {
    const ended = new Promise((resolve) => this.#child.on('exit', resolve));
    this.#child.stdin?.end();
    if (this.#child.exitCode === null && this.#child.signalCode === null) await ended;
  }

  /** Describes the most recent responses, for a timeout error. */
  #describe(): string {
    const agoOf = (atMs: number | undefined): string =>
      atMs === undefined ? 'never' : `${Math.round(Date.now() - atMs)} ms ago`;
    const page = this.#pages.at(-1);
    const answers =
      `last ping ${agoOf(this.#pings.at(-1))}, ` +
      `last HTTP response ${agoOf(page?.atMs)} from ${page?.node ?? 'no node'}`;
    return this.#complaint === null ? answers : `${answers}; ${this.#complaint}`;
  }

  #times(): readonly number[] {
    return inOrder(this.#pages.map(({ atMs }) => atMs));
  }

  #take(line: string): void {
    const [kind, at, node] = line.split(' ');
    if (kind === 'P') this.#pings.push(Number(at));
    else if (kind === 'H') this.#pages.push({ atMs: Number(at), node: node ?? '' });
    else this.#complaint = line.slice(2);
    if (this.#pings.length > ANSWERS_MAX) this.#pings = this.#pings.slice(ANSWERS_MAX / 2);
    if (this.#pages.length > ANSWERS_MAX) this.#pages = this.#pages.slice(ANSWERS_MAX / 2);
  }
}

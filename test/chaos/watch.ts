/**
 * Continuously monitors a cluster from outside. Checks that the service never runs on two nodes, and measures the
 * downtime that clients see.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { ContainerCluster } from './container-cluster.ts';

const POLL_INTERVAL_MS = 200;

export class OutsideWatch {
  readonly violations: string[] = [];
  readonly #cluster: ContainerCluster;
  readonly #ended: Promise<unknown>;
  #isOver = false;
  #servedMs = performance.now();
  #longestMs = 0;

  constructor(cluster: ContainerCluster) {
    this.#cluster = cluster;
    this.#ended = Promise.all([this.#repeat(() => this.#lookForTwo()), this.#repeat(() => this.#ask())]);
  }

  /** Returns the longest outage since the previous call. */
  outageMs(): number {
    const longest = Math.max(this.#longestMs, performance.now() - this.#servedMs);
    this.#longestMs = 0;
    return Math.round(longest);
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await this.#ended;
  }

  async #repeat(look: () => Promise<void>): Promise<void> {
    while (!this.#isOver) {
      await look();
      await pause(POLL_INTERVAL_MS);
    }
  }

  async #ask(): Promise<void> {
    if ((await this.#cluster.page()) === null) return;
    const nowMs = performance.now();
    this.#longestMs = Math.max(this.#longestMs, nowMs - this.#servedMs);
    this.#servedMs = nowMs;
  }

  /**
   * Records a violation if two nodes run the web server. Sampling several nodes is not atomic, so a failover could look
   * like an overlap. A server therefore counts only if it has the same PID in two consecutive samples.
   */
  async #lookForTwo(): Promise<void> {
    const look = async (): Promise<ReadonlyMap<string, string>> => {
      const servers = await Promise.all(
        this.#cluster.nodes.map(async (name) => [name, await this.#cluster.serverOf(name)] as const),
      );
      return new Map(servers.flatMap(([name, server]) => (server === null ? [] : [[name, server] as const])));
    };
    const first = await look();
    if (first.size < 2) return;
    const second = await look();
    const both = [...first].filter(([name, server]) => second.get(name) === server).map(([name]) => name);
    if (both.length > 1) this.violations.push(`the service runs on ${both.join(' and on ')}`);
  }
}

/**
 * Watches on which nodes the service's address is, by the kernel's own notifications, so that two holders at
 * one moment cannot go unseen between two looks.
 */
import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { ClusterSession } from './cluster-session.ts';
import { endCommand } from './lab-client.ts';
import { SERVICE_ADDRESS } from './topology.ts';

/** A time during which a node had the address, in milliseconds since the epoch. */
export interface Holding {
  readonly node: string;
  readonly fromMs: number;
  toMs: number | null;
}

/** Where commands run among the network interfaces of a node. */
export interface WatchedNodes {
  readonly nodes: readonly string[];
  spawnIn(node: string, command: readonly string[], options: SpawnOptions): Promise<ChildProcess> | ChildProcess;
  /** When the power of the node was last cut without anybody taking its addresses away, in milliseconds since the epoch. */
  offAtMs(node: string): Promise<number | null>;
}

export class AddressWatch {
  readonly #watched: WatchedNodes;
  readonly #children: ChildProcess[] = [];
  readonly #holdings: Holding[] = [];

  private constructor(watched: WatchedNodes) {
    this.#watched = watched;
  }

  /** Watches every node of the lab that is on; a node that boots later is not watched. */
  static begin({ lab, nodes }: ClusterSession): Promise<AddressWatch> {
    return AddressWatch.on({
      nodes,
      spawnIn: (node, command, options) => lab.spawnIn(node, command, options),
      offAtMs: async (node) => {
        const { offAtMs, boots } = await lab.machine(node);
        return boots > 0 ? offAtMs : null;
      },
    });
  }

  static async on(watched: WatchedNodes): Promise<AddressWatch> {
    const watch = new AddressWatch(watched);
    for (const node of watched.nodes) await watch.#watchNode(node);
    return watch;
  }

  /** The pairs of holdings on two nodes that overlapped in time: empty where all is well. Ends the watch. */
  async overlaps(): Promise<readonly (readonly [Holding, Holding])[]> {
    for (const holding of this.#holdings) {
      const offAtMs = await this.#watched.offAtMs(holding.node);
      // What a node had when its power was cut it has no more, although its kernel told nobody.
      if (holding.toMs === null && offAtMs !== null && offAtMs >= holding.fromMs) holding.toMs = offAtMs;
    }
    for (const child of this.#children) endCommand(child);
    const end = ({ toMs }: Holding) => toMs ?? Number.POSITIVE_INFINITY;
    return this.#holdings.flatMap((one, index) =>
      this.#holdings
        .slice(index + 1)
        .filter((other) => one.node !== other.node && one.fromMs < end(other) && other.fromMs < end(one))
        .map((other) => [one, other] as const),
    );
  }

  async #watchNode(node: string): Promise<void> {
    const monitor = ['ip', '-tshort', '-oneline', 'monitor', 'address'];
    const read = { stdio: ['ignore', 'pipe', 'ignore'] } satisfies SpawnOptions;
    const child = await this.#watched.spawnIn(node, ['env', 'TZ=UTC', ...monitor], read);
    this.#children.push(child);
    if (child.stdout) createInterface({ input: child.stdout }).on('line', (line) => this.#take(node, line));
    const now = await this.#watched.spawnIn(node, ['ip', '-oneline', '-4', 'address'], read);
    const addresses = now.stdout ? await text(now.stdout) : '';
    if (addresses.includes(`${SERVICE_ADDRESS}/`)) this.#holdings.push({ node, fromMs: Date.now(), toMs: null });
  }

  #take(node: string, line: string): void {
    const said = /^\[([^\]]+)\] *(Deleted)?.*\binet (\S+)\//.exec(line);
    if (!said || said[3] !== SERVICE_ADDRESS) return;
    const atMs = Date.parse(`${said[1]}Z`);
    const open = this.#holdings.find((holding) => holding.node === node && holding.toMs === null);
    if (said[2] === 'Deleted') {
      if (open) open.toMs = atMs;
    } else if (!open) this.#holdings.push({ node, fromMs: atMs, toMs: null });
  }
}

/**
 * Tracks which nodes have the service address. It uses kernel notifications instead of polling, so it cannot miss a
 * short period in which two nodes have the address.
 */
import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { ClusterSession } from '../cluster-session.ts';
import { endCommand } from '../lab-client.ts';
import { SERVICE_ADDRESS } from '../topology.ts';

/** A period during which a node had the address, in milliseconds since the epoch. */
export interface Holding {
  readonly node: string;
  readonly fromMs: number;
  toMs: number | null;
}

/** The nodes to watch, and a way to run commands in their network namespaces. */
export interface WatchedNodes {
  readonly nodes: readonly string[];
  spawnIn(node: string, command: readonly string[], options: SpawnOptions): Promise<ChildProcess> | ChildProcess;
  /**
   * Returns when the node last lost power, in milliseconds since the epoch. A power loss produces no address
   * notification.
   */
  offAtMs(node: string): Promise<number | null>;
}

export class AddressWatch {
  readonly #watched: WatchedNodes;
  readonly #children: ChildProcess[] = [];
  readonly #holdings: Holding[] = [];

  private constructor(watched: WatchedNodes) {
    this.#watched = watched;
  }

  /** Watches every lab node that is powered on. Nodes that boot later are not watched. */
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

  /**
   * Stops watching, and returns each pair of periods in which two nodes had the address at once. The result should be
   * empty.
   */
  async overlaps(): Promise<readonly (readonly [Holding, Holding])[]> {
    for (const holding of this.#holdings) {
      const offAtMs = await this.#watched.offAtMs(holding.node);
      // A node loses the address when it loses power, although the kernel sends no notification.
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

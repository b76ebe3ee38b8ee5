/** Continuous ring traffic for lab tests that must lose no message and no member. */
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { ClusterSession } from '../../../tools/lab/cluster-session.ts';
import type { ClientLine } from '../../../tools/soak/client.ts';

const CLIENT = fileURLToPath(new URL('../../../tools/soak/client.ts', import.meta.url));

/** Runs a ring client on every node that multicasts numbered messages, and records any gap or membership change. */
export class Traffic {
  readonly faults: string[] = [];
  readonly #clients: ChildProcess[] = [];
  /** The last message number for each pair of receiver and sender. */
  readonly #last = new Map<string, number>();
  readonly #members = new Map<string, number>();

  async join({ lab }: ClusterSession, node: string): Promise<void> {
    const command = [process.execPath, CLIENT, '/run/nyx/ring.sock', node];
    const client = await lab.spawnIn(node, command, { stdio: ['ignore', 'pipe', 'ignore'] });
    this.#clients.push(client);
    if (client.stdout) createInterface({ input: client.stdout }).on('line', (line) => this.#take(node, line));
  }

  /**
   * Returns the highest message number that every node has received from every node, or 0 until all pairs have
   * communicated.
   */
  lowest(nodeCount: number): number {
    return this.#last.size < nodeCount * nodeCount ? 0 : Math.min(...this.#last.values());
  }

  end(): void {
    for (const client of this.#clients) client.kill('SIGKILL');
  }

  #take(node: string, text: string): void {
    const line = JSON.parse(text) as ClientLine;
    if (line.session > 1) this.faults.push(`${node} has lost its ring`);
    if ('configuration' in line) this.#configured(node, line.configuration.split(' ').length - 2);
    if (!('message' in line)) return;
    const [sender = '', digits] = line.message.split(':');
    const key = `${node} from ${sender}`;
    const last = this.#last.get(key);
    const number = Number(digits);
    if (last !== undefined && number !== last + 1) this.faults.push(`${key}: ${number} after ${last}`);
    this.#last.set(key, number);
  }

  #configured(node: string, members: number): void {
    if (members < (this.#members.get(node) ?? 0)) this.faults.push(`${node} saw a member leave`);
    this.#members.set(node, members);
  }
}

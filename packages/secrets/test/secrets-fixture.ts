/** Nodes that keep their secrets in real directories, joined by a process group that the test can partition. */
import { EventEmitter, on } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { NodeProblem, SecretUse } from '@nyx/contract';
import { silentLog } from '@nyx/foundation';
import type { GroupHandle } from '@nyx/membership/client';
import { SharedSecrets } from '../src/io/shared-secrets.ts';

export const NODES = ['a', 'b', 'c'] as const;
export type Node = (typeof NODES)[number];

interface Member {
  readonly secrets: SharedSecrets;
  readonly events: EventEmitter;
  side: number;
}

const idOf = (node: Node): number => NODES.indexOf(node) + 1;

export class SecretsFixture {
  /** Every message and log line, for the search for values. */
  readonly seen: string[] = [];
  readonly uses: Record<Node, SecretUse[] | null> = { a: [], b: [], c: [] };
  readonly clockOffsetMs: Record<Node, number> = { a: 0, b: 0, c: 0 };
  /** The last problems that each node has passed to its manager. */
  readonly reported = new Map<Node, readonly NodeProblem[]>();
  readonly everReported: NodeProblem[] = [];
  /** The nodes that the others have removed from their configuration. */
  readonly removed = new Set<Node>();
  /** Called after each message has been delivered. */
  onMessage: (sender: Node, text: string) => void = () => {};
  readonly #root = mkdtempSync(join(tmpdir(), 'nyx-secrets-'));
  readonly #members = new Map<Node, Member>();
  #ticks = 0;

  get running(): Node[] {
    return [...this.#members.keys()].sort();
  }

  on(node: Node): SharedSecrets {
    const member = this.#members.get(node);
    if (!member) throw new Error(`${node} is not running`);
    return member.secrets;
  }

  pathOf = (node: Node, ...parts: string[]): string => join(this.#root, node, ...parts);

  /** Returns the content of the secret's file on each node. */
  values(name = 'bmc'): (string | null)[] {
    const paths = NODES.map((node) => this.pathOf(node, 'secrets', name));
    return paths.map((path) => (existsSync(path) ? readFileSync(path, 'utf8') : null));
  }

  problems = (node: Node): string[] =>
    (this.reported.get(node) ?? []).map(({ message, remedy }) => `${message}. ${remedy}`);

  writeByHand(node: Node, text: string): void {
    mkdirSync(this.pathOf(node, 'secrets'), { recursive: true, mode: 0o700 });
    writeFileSync(this.pathOf(node, 'secrets', 'bmc'), text, { mode: 0o600 });
  }

  /** Copies the node's disk, and returns the function that puts the copy back. */
  image(node: Node): () => void {
    cpSync(this.pathOf(node), this.pathOf(node, '..', 'image'), { recursive: true, preserveTimestamps: true });
    return () => {
      this.erase(node);
      cpSync(this.pathOf(node, '..', 'image'), this.pathOf(node), { recursive: true, preserveTimestamps: true });
    };
  }

  erase(node: Node): void {
    rmSync(this.pathOf(node), { recursive: true, force: true });
  }

  async start(...nodes: Node[]): Promise<void> {
    for (const node of nodes) {
      const events = new EventEmitter();
      mkdirSync(this.pathOf(node), { recursive: true, mode: 0o700 });
      const secrets = await SharedSecrets.open(this.#groupOf(node, events), {
        directory: this.pathOf(node, 'secrets'),
        versionsFile: this.pathOf(node, 'versions.json'),
        nodes: () =>
          NODES.filter((name) => name === node || !this.removed.has(name)).map((name) => ({ name, id: idOf(name) })),
        uses: () => this.uses[node],
        onProblems: (problems) => {
          this.reported.set(node, problems);
          this.everReported.push(...problems);
        },
        wallClock: { epochMs: () => 1_800_000_000_000 + 1000 * this.#ticks++ + this.clockOffsetMs[node] },
        log: { ...silentLog, log: (...line) => void this.seen.push(`${node} ${JSON.stringify(line)}`) },
      });
      this.#members.set(node, { secrets, events, side: 0 });
      this.#announceMembers();
    }
    await this.settle();
  }

  stop(...nodes: Node[]): void {
    for (const node of nodes) {
      this.on(node).close();
      this.#members.get(node)?.events.emit('close');
      this.#members.delete(node);
    }
    this.#announceMembers();
  }

  /** Separates `nodes` from the others. Without arguments, merges all partitions. */
  async partition(...nodes: Node[]): Promise<void> {
    for (const [node, member] of this.#members) member.side = Number(nodes.includes(node));
    this.#announceMembers();
    await this.settle();
  }

  /** Resolves when every node has had a complete exchange with its partition. */
  async settle(): Promise<void> {
    for (const node of this.running) await this.on(node).list();
  }

  async close(): Promise<void> {
    await this.settle();
    this.stop(...this.running);
    rmSync(this.#root, { recursive: true, force: true, maxRetries: 5 });
  }

  #groupOf(node: Node, events: EventEmitter): GroupHandle {
    const self = { node: idOf(node), client: 1 };
    const delivered = on(events, 'event', { close: ['close'] });
    const multicast = async (payload: Uint8Array): Promise<void> => {
      const sender = this.#members.get(node);
      if (sender?.events !== events) throw new Error('the ring connection is lost');
      this.seen.push(Buffer.from(payload).toString());
      for (const member of this.#members.values())
        if (member.side === sender.side) member.events.emit('event', { type: 'message', sender: self, payload });
      this.onMessage(node, Buffer.from(payload).toString());
    };
    async function* unwrapped() {
      for await (const [event] of delivered) yield event;
    }
    return { self, events: unwrapped(), multicast } as unknown as GroupHandle;
  }

  #announceMembers(): void {
    for (const { events, side } of this.#members.values()) {
      const members = [...this.#members].flatMap(([node, each]) => (each.side === side ? { node: idOf(node) } : []));
      events.emit('event', { type: 'configuration', kind: 'regular', members });
    }
  }
}

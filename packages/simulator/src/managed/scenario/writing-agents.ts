/**
 * Simulates resource agents that continually write node attributes, one write at a time, as monitors do. Checks that an
 * agent reads its own writes, and that the value persists unless the node or its manager restarts.
 */
import { type AttributeChange, type Effects, findAttribute, type InputBody } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagerProcess } from '../world/manager-process.ts';

interface Written {
  readonly change: AttributeChange;
  readonly manager: ManagerProcess;
  isAnswered: boolean;
  /** The write is permanent, and another partition of an unfenced cluster may replace it (agent-programs.md). */
  mayBeOverruled: boolean;
}

const SCOPES = ['transient', 'private', 'permanent'] as const;
/** A simulated agent stops waiting for an attribute write after this time, and writes again later. */
const TIMEOUT_MS = 5000;

export class WritingAgents implements ManagedChecker {
  readonly property = 'an agent reads its own attribute writes';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #random: SeededRandom;
  /** The latest attribute write of each host in each attribute scope. */
  readonly #latest = new Map<string, Written>();
  readonly #open = new Map<string, Written>();
  #count = 0;
  #untilMs = 0;

  constructor(cluster: ManagedCluster, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
  }

  /**
   * Starts the simulated agents' attribute writes. They stop at `untilMs`, so that all of them have propagated by the
   * time the cluster settles.
   */
  begin(untilMs: number): void {
    this.#untilMs = untilMs;
    for (const host of this.#cluster.hosts) for (const scope of SCOPES) this.#writeLater(host, scope);
  }

  #writeLater(host: ManagedHost, scope: (typeof SCOPES)[number]): void {
    // Wait a random time before the next attribute write. Short delays imitate writes from a monitor, and long ones
    // writes from a start or a promotion.
    this.#cluster.queue.after(this.#random.pick([20, 300, 3000, 30_000]) * (0.5 + this.#random.unit()), () => {
      if (this.#cluster.queue.nowMs > this.#untilMs) return;
      const writeId = this.#write(host, scope);
      if (writeId === null) return this.#writeLater(host, scope);
      const giveUpMs = this.#cluster.queue.nowMs + TIMEOUT_MS;
      const look = (): void => {
        const isOver = !this.#open.has(writeId) || this.#cluster.queue.nowMs > giveUpMs;
        if (isOver) this.#writeLater(host, scope);
        else this.#cluster.queue.after(20, look);
      };
      look();
    });
  }

  #write(host: ManagedHost, scope: (typeof SCOPES)[number]): string | null {
    const { manager } = host;
    if (manager === null) return null;
    this.#count += 1;
    const writeId = `write-${this.#count}`;
    const value = this.#random.chance(0.1) ? null : String(this.#count);
    const delayMs = scope === 'transient' && this.#random.chance(0.1) ? 1000 : null;
    const change: AttributeChange = {
      scope,
      owner: host.name,
      name: scope === 'transient' ? 'master-db' : `${scope}-word`,
      value,
      delayMs,
    };
    const written: Written = { change, manager, isAnswered: false, mayBeOverruled: false };
    this.#open.set(writeId, written);
    this.#latest.set(`${host.name} ${scope}`, written);
    manager.take({ type: 'write-attributes', writeId, changes: [change] });
    return writeId;
  }

  onStep(host: ManagedHost, _input: InputBody, effects: Effects): void {
    for (const { writeId, refusal } of effects.attributesWritten) {
      const written = this.#open.get(writeId);
      this.#open.delete(writeId);
      if (!written || refusal !== null) continue;
      written.isAnswered = true;
      written.mayBeOverruled = written.change.scope === 'permanent' && this.#isPartitioned(host);
      if (this.#latest.get(`${host.name} ${written.change.scope}`) === written) this.#compare(host, written);
    }
  }

  /**
   * Checks that the last attribute values written by the agents are on every node. The cluster has settled, so no write
   * is still in flight.
   */
  atRest(): void {
    for (const written of this.#latest.values()) {
      const host = this.#cluster.host(written.change.owner);
      if (!written.isAnswered || written.mayBeOverruled || host.manager !== written.manager) continue;
      for (const each of this.#cluster.hosts) if (each.hasTakenPart) this.#compare(each, written);
    }
  }

  /** Whether the host continues without a node that it has lost and not fenced, and that may continue too. */
  #isPartitioned({ manager }: ManagedHost): boolean {
    if (manager?.core.configuration?.fencing.enabled !== false) return false;
    const { nodes, primary } = manager.core.state;
    const isLost = (name: string): boolean => nodes.some((node) => node.name === name && node.condition === 'lost');
    return this.#cluster.hosts.some(({ name }) => isLost(name) && !primary.component.members.includes(name));
  }

  #compare(reader: ManagedHost, { change }: Written): void {
    const { manager } = reader;
    if (manager === null) return;
    this.evaluations += 1;
    const value = findAttribute(manager.core.state.agentAttributes, change)?.value ?? null;
    if (value === change.value) return;
    const { name, owner } = change;
    throw new Violation(
      this.property,
      `${reader.name} reads ${value} for attribute ${name} of ${owner}, but ${change.value} was written`,
    );
  }
}

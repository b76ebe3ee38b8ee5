/** Checks that the managers of one ring converge on one DC and one state. */

import { isDeepStrictEqual } from 'node:util';
import type { ClusterState, Effects, InputBody } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

/** Managers that have been in the same ring for this long must agree on the DC and the cluster state. */
const AGREEMENT_MS = 15_000;
/** How long after the last lost packet a message may still be under way. That covers a retransmission in every profile. */
const DELIVERY_MS = 2000;
/**
 * How many token timeouts it may take while packets are being lost. Once one member has delivered a message, the token needs at
 * most two more rotations for the others: one to retransmit it, and one to show that it is safe. A longer rotation ends the ring.
 */
const DELIVERY_TIMEOUTS = 2;

export class ARingHasOneState implements ManagedChecker {
  readonly property = 'the managers of a ring have one DC and the same state';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The time since which each set of managers has been in the same ring. */
  readonly #since = new Map<string, number>();
  /** The time since which the managers of a ring have been at rest with different states, until they agree again. */
  readonly #differsSince = new Map<string, number>();
  #before: ReadonlyMap<string, string> = new Map();
  /**
   * Identifies the manager and state revision of the last full state comparison, so that the comparison is not
   * repeated.
   */
  #compared = '';
  /** The epochs that each manager has begun. */
  readonly #epochs = new WeakMap<object, readonly string[]>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  /** A manager that begins an epoch twice takes the summaries of the first agreement for those of the second. */
  onStep({ name, manager }: ManagedHost, input: InputBody, { send }: Effects): void {
    const epoch = input.type === 'group' && send.findLast((body) => body.type === 'summary')?.epoch;
    if (!epoch || !manager) return;
    const earlier = this.#epochs.get(manager) ?? [];
    if (earlier.includes(epoch)) throw new Violation(this.property, `${name} began the epoch ${epoch} twice`);
    this.#epochs.set(manager, [...earlier, epoch]);
  }

  onLook(): void {
    const groups = this.#groups();
    for (const key of this.#since.keys()) if (!groups.has(key)) this.#since.delete(key);
    const { nowMs } = this.#cluster.queue;
    const marks = new Map<string, string>();
    for (const [key, hosts] of groups) {
      const sinceMs = this.#since.get(key) ?? nowMs;
      this.#since.set(key, sinceMs);
      for (const host of hosts) marks.set(host.name, markOf(host));
      if (hosts.length > 1 && nowMs - sinceMs > AGREEMENT_MS) this.#judge(key, hosts, marks);
    }
    this.#before = marks;
  }

  atRest(): void {
    for (const hosts of this.#groups().values()) this.#compare(hosts);
  }

  /** Groups the running managers by ring. The key identifies the ring and the manager processes. */
  #groups(): ReadonlyMap<string, readonly ManagedHost[]> {
    const byRing = new Map<string, ManagedHost[]>();
    for (const host of this.#cluster.hosts) {
      const ring = host.ring.body?.membership.ring();
      if (!ring || !host.answers || host.manager?.toleratesFaults) continue;
      const key = `${ring.seq}.${ring.representative}`;
      byRing.set(key, [...(byRing.get(key) ?? []), host]);
    }
    return new Map(
      [...byRing].map(([ring, hosts]) => [`${ring} ${hosts.map(({ manager }) => manager?.client).join()}`, hosts]),
    );
  }

  /**
   * Checks that the managers of a ring have the same state. Skips the check if any manager's state has changed since
   * the previous one, because messages in flight cause brief differences.
   */
  #judge(key: string, all: readonly ManagedHost[], marks: ReadonlyMap<string, string>): void {
    if (all.some(({ name }) => this.#before.get(name) !== marks.get(name))) return;
    // A status is expensive, and not needed if these states have been found equal.
    const isAgreed = new Set(all.map(({ name }) => marks.get(name))).size === 1;
    if (isAgreed && !this.#differsSince.has(key) && this.#compared === revisionOf(all[0])) return;
    // Without quorum, compare only the managers that have joined the cluster. A restarted manager may still be waiting
    // with the state from its own disk, even beside active managers if its state is newer.
    const live = all.filter(takesPart);
    if (live.length === 0) return;
    const hosts = live.some(({ manager }) => manager?.core.status().quorum.quorate) ? all : live;
    this.evaluations++;
    if (new Set(hosts.map(({ name }) => marks.get(name))).size === 1) {
      this.#differsSince.delete(key);
      return this.#compare(hosts);
    }
    const { nowMs } = this.#cluster.queue;
    const sinceMs = this.#differsSince.get(key) ?? nowMs;
    this.#differsSince.set(key, sinceMs);
    const { ring, terms } = this.#cluster;
    const dueMs = Math.max(sinceMs, ring.network.droppedMs) + DELIVERY_MS;
    if (nowMs < Math.min(dueMs, sinceMs + DELIVERY_TIMEOUTS * terms.ring.timing.tokenTimeoutMs)) return;
    const words = hosts.map((host) => `${host.name} has ${marks.get(host.name)}`);
    throw new Violation(this.property, words.join('; '));
  }

  /**
   * Compares the managers' full states, once per revision. Equal revision numbers are not enough, because diverged
   * states can have the same number.
   */
  #compare([first, ...others]: readonly ManagedHost[]): void {
    const state = first?.manager?.core.state;
    if (!state || this.#compared === revisionOf(first)) return;
    this.#compared = revisionOf(first);
    for (const { name, manager } of others) {
      const other = manager?.core.state;
      // Compare two managers' states only at the same revision. Different revisions just mean that a message is still
      // in flight.
      const part = other?.revision === state.revision ? differingPart(state, other) : null;
      if (part === null || (part === 'reporting' && manager?.toleratesDamagedReporting)) continue;
      throw new Violation(this.property, `${first.name} and ${name} have the same revision but differ in "${part}"`);
    }
  }
}

const revisionOf = (host?: ManagedHost): string => `${host?.manager?.client} ${host?.manager?.core.state.revision}`;

const takesPart = ({ manager }: ManagedHost): boolean =>
  ['member', 'dc'].includes(manager?.core.status().manager.state ?? '');

function differingPart(one: Readonly<ClusterState>, other: Readonly<ClusterState>): string | null {
  // A difference in the reporting part must not hide one in the safety data.
  const parts = [...Object.keys(one).filter((key) => key !== 'reporting'), 'reporting'] as (keyof ClusterState)[];
  return parts.find((part) => !isDeepStrictEqual(one[part], other[part])) ?? null;
}

/** Returns a summary of the host's state that is cheap to compare. Equal states have equal summaries. */
function markOf({ manager }: ManagedHost): string {
  const state = manager?.core.state;
  if (!state) return 'nothing';
  const nodes = state.nodes.map(({ name, condition }) => `${name} ${condition}`);
  const attributes = JSON.stringify(state.agentAttributes);
  return `revision ${state.revision}, DC ${state.dc ?? 'none'}, ${nodes.join(', ')}, ` + `${attributes}`;
}

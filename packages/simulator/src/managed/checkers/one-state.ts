/** The managers of one ring have one DC and one state, once they have had time to agree. */
import { isDeepStrictEqual } from 'node:util';
import type { ClusterState } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

/** Managers that have been together for so long have agreed. */
const AGREEMENT_MS = 15_000;

export class ARingHasOneState implements ManagedChecker {
  readonly property = 'one DC acts in a ring, and its managers have one state';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** Who is in a ring with whom, and since when that is so. */
  readonly #since = new Map<string, number>();
  #before: ReadonlyMap<string, string> = new Map();
  /** The latest state that was compared as a whole: whose, and of which revision. */
  #compared = '';

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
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
      if (hosts.length > 1 && nowMs - sinceMs > AGREEMENT_MS) this.#judge(hosts, marks);
    }
    this.#before = marks;
  }

  atRest(): void {
    for (const hosts of this.#groups().values()) this.#compare(hosts);
  }

  /** Managers that run, by the ring they are in and who they are. */
  #groups(): ReadonlyMap<string, readonly ManagedHost[]> {
    const byRing = new Map<string, ManagedHost[]>();
    for (const host of this.#cluster.hosts) {
      const ring = host.ring.body?.membership.ring();
      if (!ring || !host.answers) continue;
      const key = `${ring.seq}.${ring.representative}`;
      byRing.set(key, [...(byRing.get(key) ?? []), host]);
    }
    return new Map(
      [...byRing].map(([ring, hosts]) => [`${ring} ${hosts.map(({ manager }) => manager?.client).join()}`, hosts]),
    );
  }

  /** Messages on their way make a difference for a moment: it counts where nobody has moved since the last look. */
  #judge(all: readonly ManagedHost[], marks: ReadonlyMap<string, string>): void {
    if (all.some(({ name }) => this.#before.get(name) !== marks.get(name))) return;
    // Without a majority, managers that have begun anew wait, each with what its disk has: beside live ones too, if that is later.
    const live = all.filter(takesPart);
    if (live.length === 0) return;
    const hosts = live.some(({ manager }) => manager?.core.status().quorum.quorate) ? all : live;
    this.evaluations++;
    if (new Set(hosts.map(({ name }) => marks.get(name))).size === 1) return this.#compare(hosts);
    const words = hosts.map((host) => `${host.name} has ${marks.get(host.name)}`);
    throw new Violation(this.property, words.join('; '));
  }

  /** Two histories can be as long as each other, so what they have led to is compared too: once for each revision that a ring rests at. */
  #compare([first, ...others]: readonly ManagedHost[]): void {
    const state = first?.manager?.core.state;
    if (!state || this.#compared === `${first.manager?.client} ${state.revision}`) return;
    this.#compared = `${first.manager?.client} ${state.revision}`;
    for (const { name, manager } of others) {
      const other = manager?.core.state;
      // Where one has heard more, a message is on its way.
      const part = other?.revision === state.revision ? differingPart(state, other) : null;
      if (part === null) continue;
      throw new Violation(this.property, `${first.name} and ${name} have heard as much, and differ in "${part}"`);
    }
  }
}

const takesPart = ({ manager }: ManagedHost): boolean =>
  ['member', 'dc'].includes(manager?.core.status().manager.state ?? '');

function differingPart(one: Readonly<ClusterState>, other: Readonly<ClusterState>): string | null {
  const parts = Object.keys(one) as (keyof ClusterState)[];
  return parts.find((part) => !isDeepStrictEqual(one[part], other[part])) ?? null;
}

/** What two equal states have in common, short enough to be compared often. */
function markOf({ manager }: ManagedHost): string {
  const state = manager?.core.state;
  if (!state) return 'nothing';
  const nodes = state.nodes.map(({ name, condition, caughtUp }) => `${name} ${condition}${caughtUp ? '' : ', behind'}`);
  const attributes = JSON.stringify(state.agentAttributes);
  return `revision ${state.revision}, entry ${state.lastSeq}, ${state.dc ?? 'nobody'} as DC, ${nodes.join(', ')}, ${attributes}`;
}

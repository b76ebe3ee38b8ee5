/** An operator who replaces hosts as `docs/guides/nodes.md` describes, while faults go on. Each old host boots again later. */
import type { ClusterCommand } from '@nyx/crm/core';
import type { SeededRandom } from '../../world/seeded-random.ts';
import { type ManagedChecker, type OperatorRequest, refusalOf } from '../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { replaceHost } from '../world/replaced-host.ts';

const RETRY_MS = 700;
/** After this long without the cluster's consent, the operator puts the old host back. */
const GIVE_UP_MS = 25_000;

/** Returns the commands of `nyxctl invitation create --replace` and of `nyxctl join`. */
export function replacementCommands(id: string, node: string): readonly [ClusterCommand, ClusterCommand] {
  const times = { created: '2026-01-01T00:00:00.000Z', expires: '2026-01-01T01:00:00.000Z' };
  const secret = { sha256: '0'.repeat(64), keyId: 'key' };
  const invitation = {
    ...times,
    ...secret,
    id,
    user: 'root',
    isOwned: false,
    parent: null,
    node: null,
    replaces: node,
  };
  return [
    { type: 'create-invitation', invitation, sessionSecret: null },
    { type: 'use-invitation', id, node },
  ];
}

/**
 * Without a witness, a host whose disk says that it ran last continues once its peer is off. Only `nyxctl recover`
 * leaves such a disk behind, and the guide then requires the operator to erase it.
 */
function mustBeErased({ name, disk }: ManagedHost): boolean {
  const state = disk.read();
  return state?.primary.component.members.join() === name && !state.arbitration?.terms.witness;
}

export class Replacements {
  readonly #cluster: ManagedCluster;
  readonly #random: SeededRandom;
  readonly #checker: ManagedChecker;
  readonly #untilMs: number;
  #count = 0;

  /** `checker` watches the old hosts. No replacement goes on after `untilMs`. */
  constructor(cluster: ManagedCluster, checker: ManagedChecker, random: SeededRandom, untilMs: number) {
    this.#cluster = cluster;
    this.#checker = checker;
    this.#random = random;
    this.#untilMs = untilMs;
  }

  /** Replaces one host after another. */
  begin(): void {
    const { queue, hosts } = this.#cluster;
    queue.after(2000 + this.#random.unit() * 8000, () => {
      if (queue.nowMs >= this.#untilMs) return;
      const off = hosts.filter(({ isPowered }) => !isPowered);
      const host = this.#random.pick(off.length > 0 ? off : hosts);
      this.#cluster.say(`an operator begins to replace ${host.name}`);
      host.isUnplugged = true;
      // With `none`, the operator tries to replace a running host, which the cluster must refuse.
      const way = this.#random.pick(['power', 'power', 'shutdown', 'none'] as const);
      if (way === 'power') this.#cluster.cutPower(host, 'it is being replaced');
      if (way === 'shutdown') this.#cluster.ask(host, { type: 'leave', stopServices: true });
      const deadlineMs = Math.min(this.#untilMs, queue.nowMs + (way === 'none' ? 3 * RETRY_MS : GIVE_UP_MS));
      this.#send(host, replacementCommands(`replacement-${++this.#count}`, host.name), null, deadlineMs);
    });
  }

  /** Repeats each command until it is accepted. `last` is the previous attempt of the first command. */
  #send(
    host: ManagedHost,
    commands: readonly ClusterCommand[],
    last: OperatorRequest | null,
    deadlineMs: number,
  ): void {
    const { queue, hosts } = this.#cluster;
    const isAccepted = last !== null && last.answer !== null && refusalOf(last) === null;
    const remaining = isAccepted ? commands.slice(1) : commands;
    const [next] = remaining;
    if (next === undefined) this.#swap(host);
    if (next === undefined || queue.nowMs > deadlineMs) {
      host.isUnplugged = false;
      return this.begin();
    }
    const request = this.#cluster.ask(this.#random.pick(hosts.filter((each) => each !== host)), next);
    queue.after(RETRY_MS, () => this.#send(host, remaining, request, deadlineMs));
  }

  /** Gives the node an empty disk. A host that has rejoined since the cluster's consent is not replaced, as in `admit`. */
  #swap(host: ManagedHost): void {
    const cluster = this.#cluster;
    if (host.ring.isUp && host.manager !== null) return;
    cluster.cutPower(host, 'it is being replaced');
    const random = this.#random.stream(`old host ${this.#count}`);
    const mayReturn = !mustBeErased(host);
    const old = replaceHost(cluster, host, random);
    old.addChecker(this.#checker);
    host.isUnplugged = false;
    cluster.boot(host);
    if (mayReturn) cluster.queue.after(random.pick([0, 3000, 10_000]) * random.unit(), () => old.boot(old.own));
  }
}

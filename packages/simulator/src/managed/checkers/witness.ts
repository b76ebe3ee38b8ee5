/** The properties of two nodes with a witness. See `docs/internals/crm/witness.md`. */
import type { InputBody } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';
import { exclusiveResources } from './unfenced-starts.ts';
import { continuesByWitness, hasWitness } from './votes.ts';

export class OneNodeContinues implements ManagedChecker {
  readonly property = 'with a witness, at most one node continues alone between two meetings, and only it fences';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The host that has continued alone, until its peer gets its state or an operator recovers the peer. */
  #survivor: { readonly host: ManagedHost; readonly hasWitness: boolean } | null = null;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onStep(host: ManagedHost, input: InputBody): void {
    const core = host.manager?.core;
    if (!core?.state.arbitration || this.#cluster.hosts.length !== 2) return;
    const other = this.#survivor?.host === host ? null : this.#survivor;
    if (other && input.type === 'message' && input.body.type === 'snapshot') this.#survivor = null;
    const { members } = core.state.primary.component;
    if (members.length > 1 || !core.mayStartNewResources) return;
    this.evaluations++;
    if (other && (other.hasWitness || hasWitness(core)) && !this.#wasRecovered(host))
      throw new Violation(this.property, `${host.name} continues alone, although ${other.host.name} has done so`);
    this.#survivor = { host, hasWitness: hasWitness(core) };
  }

  #wasRecovered({ name }: ManagedHost): boolean {
    return this.#cluster.requests.findLast(({ command }) => command.type === 'recover')?.host === name;
  }

  onFencing({ name, manager }: ManagedHost, { target }: FenceOrder): void {
    if (!manager || !hasWitness(manager.core)) return;
    const { nodes, primary, arbitration } = manager.core.state;
    // Between a witness and fencing, a win gives the casting vote, but the winner continues alone only after it has fenced.
    const versions = [arbitration?.terms, arbitration?.change?.terms];
    if (versions.some((terms) => terms?.witness === null) && versions.some((terms) => terms?.castingVote === name))
      return;
    const isLost = nodes.some((node) => node.name === target && node.condition === 'lost');
    if (isLost && !manager.sees(this.#cluster.host(target).id) && primary.component.members.length > 1)
      throw new Violation(this.property, `${name} is fencing the lost ${target} without a win`);
  }
}

export class PromisesAreKept implements ManagedChecker {
  readonly property = 'a node with a watchdog promise starts an exclusive resource only while its watchdog is armed';
  evaluations = 0;
  readonly #cluster: ManagedCluster;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onActive(host: ManagedHost, resource: string): void {
    const core = host.manager?.core;
    if (!core?.state.arbitration?.terms.watchdogs[host.name] || !exclusiveResources(host, core).includes(resource))
      return;
    this.evaluations++;
    if (!this.#cluster.watchdogs.isArmed(host))
      throw new Violation(this.property, `${resource} is active on ${host.name}`);
  }

  onPromoted(host: ManagedHost, resource: string): void {
    this.onActive(host, resource);
  }
}

/** A manager that has had a reason to disarm for this long must have disarmed. */
const DISARM_MS = 1500;

export class NoNeedlessReset implements ManagedChecker {
  readonly property = 'a watchdog resets no host that has won, or is known to run nothing exclusive';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** When each host's watchdog was last needed, or its manager was last unable to disarm it. */
  readonly #neededMs = new Map<ManagedHost, number>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onLook(): void {
    for (const host of this.#cluster.hosts) this.onStep(host);
  }

  onStep(host: ManagedHost): void {
    const { watchdogs, queue } = this.#cluster;
    if (!watchdogs.isArmed(host) || !this.#couldDisarm(host)) this.#neededMs.set(host, queue.nowMs);
  }

  #couldDisarm(host: ManagedHost): boolean {
    const { manager, answers, hasTakenPart, name } = host;
    if (!manager || !answers || !hasTakenPart) return false;
    if (this.#cluster.hosts.every(({ id }) => manager.sees(id))) return false;
    if (continuesByWitness(manager.core)) return true;
    const operations = manager.core.state.instances.flatMap(({ pending }) => pending);
    if (operations.some(({ migration }) => migration?.target === name)) return false;
    const own = manager.core.state.instances.filter(({ node }) => node === name);
    // A manager that waits with only its stored state does not learn that a resource has crashed.
    const isKnown =
      own.length > 0 &&
      own.every(
        ({ resource, state, isConfirmedUnpromoted, pending }) =>
          pending.length === 0 && (state === 'stopped' || (isConfirmedUnpromoted && host.agents?.active.has(resource))),
      );
    return isKnown && manager.core.state.settled && exclusiveResources(host, manager.core).length === 0;
  }

  onReset(host: ManagedHost, isOrdered: boolean): void {
    this.evaluations++;
    this.onStep(host);
    if (!isOrdered && this.#cluster.queue.nowMs - (this.#neededMs.get(host) ?? 0) > DISARM_MS)
      throw new Violation(
        this.property,
        `${host.name} is reset, although its manager could have disarmed the watchdog`,
      );
  }
}

/** A margin for the delivery of the report. */
const REPORT_MS = 1000;
/** A check makes two attempts, and the check before it may end with a slow read. */
const NOTICE_TIMEOUTS = 2.6;

export class ReadyMeansWinnable implements ManagedChecker {
  readonly property = 'the witness is not shown as ready while a node could not win there';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** When a host was last unable to check the witness or to report. */
  #disturbedMs = 0;
  #document = '';

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onLook(): void {
    const { hosts, queue, witness } = this.#cluster;
    const isInContact = ({ answers, manager }: ManagedHost): boolean =>
      answers && hosts.every(({ id }) => manager?.sees(id)) && manager?.core.state.arbitration?.recorded.length === 2;
    // A check that is under way keeps the old interval and timeout.
    const document = hosts[0]?.manager?.core.state.committed.document ?? '';
    if (!hosts.every(isInContact) || document !== this.#document) this.#disturbedMs = queue.nowMs;
    this.#document = document;
    for (const { name, manager } of hosts) {
      const configured = manager?.core.configuration?.witness;
      const forMs = Math.min(witness.unusableForMs(name), queue.nowMs - this.#disturbedMs);
      if (!configured || forMs === 0) continue;
      this.evaluations++;
      const limitMs = configured.checkIntervalMs + NOTICE_TIMEOUTS * configured.location.timeoutMs + REPORT_MS;
      if (forMs > limitMs && manager?.core.status().witness?.state === 'ready')
        throw new Violation(this.property, `${name} has been unable to win for ${forMs.toFixed(0)} ms`);
    }
  }
}

/**
 * Simulates operators and booth granting and revoking tickets during the fault phase. Afterward, grants all tickets so
 * that every resource can run.
 */

import { type Effects, type InputBody, listFailures, type TicketState, ticketChanges } from '@nyx/crm/core';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { TicketTerms } from '../world/tickets.ts';
import { describeUnsettled } from './full-recovery.ts';

/** The ticket states to draw from. Grants outnumber revocations, or resources would rarely run. */
const TICKET_STATES: readonly TicketState[] = [
  'granted',
  'granted',
  'granted',
  'active',
  'active',
  'revoked',
  'revoked',
  'standby',
];
/**
 * How often the simulated operator retries its cleanups and ticket grants after the fault phase. A request can be
 * rejected, or lost when its manager exits.
 */
const REPEAT_MS = 5000;

export class TicketOperators implements ManagedChecker {
  readonly property = 'no property: this checker only listens for replies';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #needs: readonly TicketTerms[];
  readonly #random: SeededRandom;
  /** The IDs of commands and attribute writes that revoke a ticket or put it in standby. */
  readonly #takings = new Set<string>();
  #strike: () => void = () => {};
  #count = 0;
  #repeatMs = 0;
  #hasStopped = false;

  constructor(cluster: ManagedCluster, needs: readonly TicketTerms[], random: SeededRandom) {
    this.#cluster = cluster;
    this.#needs = needs;
    this.#random = random;
  }

  /**
   * Starts changing tickets. `strike` injects a fault, and is called around ticket requests and replies so that faults
   * often coincide with them.
   */
  begin(untilMs: number, strike: () => void): void {
    this.#strike = strike;
    for (const { ticket } of this.#needs) this.#speakLater(ticket, untilMs, 'granted');
  }

  #speakLater(ticket: string, untilMs: number, state: TicketState): void {
    const random = this.#random;
    const { queue, hosts } = this.#cluster;
    queue.after(random.pick([10, 300, 3000, 6000]) * (0.5 + random.unit()), () => {
      if (queue.nowMs > untilMs) return;
      if (random.chance(0.1)) this.#strike();
      const id = this.#say(random.pick(hosts), ticket, state, random.chance(0.5));
      if (id !== null && (state === 'revoked' || state === 'standby')) this.#takings.add(id);
      this.#speakLater(ticket, untilMs, random.pick(TICKET_STATES));
    });
  }

  #say(host: ManagedHost, ticket: string, state: TicketState, isBooth: boolean): string | null {
    const writeId = `ticket-${++this.#count}`;
    this.#cluster.say(
      `${isBooth ? `booth (${writeId})` : 'an operator'} sets ticket ${ticket} to ${state} on ${host.name}`,
    );
    if (!isBooth) return this.#cluster.ask(host, { type: 'ticket', ticket, state })?.id ?? null;
    host.manager?.take({ type: 'write-attributes', writeId, changes: ticketChanges(ticket, state, 0) });
    return writeId;
  }

  onStep(host: ManagedHost, _input: InputBody, { replies, attributesWritten }: Effects): void {
    for (const { writeId, refusal } of attributesWritten) {
      if (writeId.startsWith('ticket-'))
        this.#cluster.say(`${host.name} answers ${writeId}: ${refusal?.message ?? 'done'}`);
    }
    for (const id of [
      ...replies.map(({ commandId }) => commandId),
      ...attributesWritten.map(({ writeId }) => writeId),
    ]) {
      if (this.#takings.delete(id) && this.#random.chance(0.4)) this.#cluster.queue.after(0, this.#strike);
    }
  }

  /**
   * Runs after the faults are repaired: cleans up failures, waits until resources without a ticket have stopped, then
   * grants all tickets. Returns a description of the pending step, or `null` when done.
   */
  tidyUp(): string | null {
    const { hosts, queue } = this.#cluster;
    const host = hosts.find(({ answers }) => answers);
    const core = host?.manager?.core;
    if (!host || !core) return 'no manager is responding';
    const isDue = queue.nowMs >= this.#repeatMs;
    if (isDue) this.#repeatMs = queue.nowMs + REPEAT_MS;
    if (listFailures(core.state).length > 0) {
      if (isDue) this.#cluster.ask(host, { type: 'cleanup', resource: null, node: null });
      return 'failures have not been cleaned up';
    }
    const { tickets } = core.status();
    const withheld = this.#needs.flatMap((need) => {
      const { granted = false, standby = false } = tickets.find(({ id }) => id === need.ticket) ?? {};
      return granted && !standby ? [] : [{ need, granted }];
    });
    if (!this.#hasStopped) {
      const ending = withheld.filter(({ need, granted }) => granted || need.onLoss !== 'freeze');
      const words = describeUnsettled(this.#cluster) ?? ending.flatMap(({ need }) => this.#stillRuns(need))[0];
      if (words !== undefined) return words;
      this.#hasStopped = true;
      this.#repeatMs = 0;
    }
    for (const { need, granted } of isDue ? withheld : []) {
      this.#say(host, need.ticket, 'active', false);
      if (!granted) this.#say(host, need.ticket, 'granted', false);
    }
    return withheld.length === 0 ? null : 'a ticket could not be granted';
  }

  #stillRuns({ ticket, resources, isForPromotion }: TicketTerms): readonly string[] {
    return this.#cluster.hosts.flatMap(({ name, agents }) =>
      resources
        .filter((resource) => (isForPromotion ? agents?.promoted : agents?.active)?.has(resource))
        .map(
          (resource) =>
            `${resource} ${isForPromotion ? 'is promoted' : 'runs'} on ${name} without the ticket ${ticket}`,
        ),
    );
  }
}

/**
 * Once it is acknowledged that a ticket is revoked or in standby, it stays so until somebody says otherwise, and what needs it ends, and is not
 * started or promoted. It is all one whether a person has said so, or booth.
 *
 * Words overlap, and of some nobody knows what became of them. A ticket is surely withheld where that was acknowledged, and every word to the
 * contrary had ended before that was asked.
 */
import { type Effects, findAttribute, type InputBody, type OperationInFlight, ticketChanges } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagerProcess } from '../world/manager-process.ts';
import type { TicketTerms } from '../world/tickets.ts';
import type { ManagedChecker } from './checker.ts';

/** The attributes of a ticket, and whether their being true withholds it. */
const WITHHOLDS_IF = { granted: false, standby: true } as const;
type Aspect = keyof typeof WITHHOLDS_IF;
const ASPECTS: readonly Aspect[] = ['granted', 'standby'];

interface Word {
  readonly ticket: string;
  readonly aspect: Aspect;
  readonly withholds: boolean;
  readonly manager: ManagerProcess;
  readonly askedMs: number;
  /** When it was answered, or its manager was found to have ended. */
  endedMs: number | null;
  isAcknowledged: boolean;
  /** Managers that were out of reach when it was acknowledged, and have not heard of it since. */
  unaware: readonly ManagerProcess[];
}

const isWithheldFor = ({ core }: ManagerProcess, owner: string, name: Aspect): boolean =>
  (findAttribute(core.state.agentAttributes, { scope: 'ticket', owner, name })?.value === 'true') ===
  WITHHOLDS_IF[name];

/** The DC has planned by then. */
const LOOKS_TO_PLAN = 2;
const STARTS: readonly string[] = ['start', 'migrate_to'];

export class TicketsAreHeeded implements ManagedChecker {
  readonly property =
    'a ticket that was taken away stays away, and what needs it stops, and is not started or promoted';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #needs: readonly TicketTerms[];
  /** By the id of the command or the write. */
  readonly #words = new Map<string, Word>();
  #looksRunningOn = 0;

  constructor(cluster: ManagedCluster, needs: readonly TicketTerms[]) {
    this.#cluster = cluster;
    this.#needs = needs;
  }

  onStep(host: ManagedHost, input: InputBody, effects: Effects): void {
    const { manager } = host;
    if (manager === null) return;
    if (input.type === 'write-attributes') this.#note(input.writeId, manager, input.changes);
    if (input.type === 'submit' && input.command.type === 'ticket')
      this.#note(input.commandId, manager, ticketChanges(input.command.ticket, input.command.state, 0));
    for (const { writeId, refusal } of effects.attributesWritten) this.#end(writeId, refusal === null);
    for (const reply of effects.replies) this.#end(reply.commandId, 'acceptance' in reply);
    for (const word of this.#words.values()) {
      if (word.manager.isOver) word.endedMs ??= this.#cluster.queue.nowMs;
      if (word.unaware.includes(manager) && isWithheldFor(manager, word.ticket, word.aspect))
        word.unaware = word.unaware.filter((each) => each !== manager);
    }
  }

  #note(id: string, manager: ManagerProcess, changes: ReturnType<typeof ticketChanges>): void {
    const askedMs = this.#cluster.queue.nowMs;
    for (const { scope, owner: ticket, name, value } of changes) {
      const aspect = ASPECTS.find((each) => each === name);
      if (scope !== 'ticket' || aspect === undefined) continue;
      const withholds = (value === 'true') === WITHHOLDS_IF[aspect];
      const open = { endedMs: null, isAcknowledged: false, unaware: [] };
      this.#words.set(id, { ticket, aspect, withholds, manager, askedMs, ...open });
    }
  }

  #end(id: string, isAcknowledged: boolean): void {
    const word = this.#words.get(id);
    if (!word) return;
    word.endedMs = this.#cluster.queue.nowMs;
    word.isAcknowledged = isAcknowledged;
    const members = word.manager.core.state.nodes.filter(({ condition }) => condition === 'member');
    word.unaware = this.#cluster.hosts.flatMap(({ name, manager }) =>
      manager === null || members.some((member) => member.name === name) ? [] : [manager],
    );
  }

  /** Whether the manager has to know that the ticket is withheld in this way. So it is before anybody has granted it. */
  #isSurelyWithheld(ticket: string, aspect: Aspect, manager: ManagerProcess): boolean {
    const words = [...this.#words.values()].filter((word) => word.ticket === ticket && word.aspect === aspect);
    const ends = words.filter(({ withholds }) => !withholds).map(({ endedMs }) => endedMs ?? Number.POSITIVE_INFINITY);
    if (aspect === 'granted' && ends.length === 0) return true;
    const allowedMs = Math.max(0, ...ends);
    return words.some(
      (word) => word.withholds && word.isAcknowledged && word.askedMs > allowedMs && !word.unaware.includes(manager),
    );
  }

  onOperation({ name, manager }: ManagedHost, { operation, resource }: OperationInFlight): void {
    for (const { ticket, resources, isForPromotion } of this.#needs) {
      const isNeeded = operation === 'promote' || (!isForPromotion && STARTS.includes(operation));
      if (manager === null || !isNeeded || !resources.includes(resource)) continue;
      this.evaluations++;
      const aspect = ASPECTS.find((each) => this.#isSurelyWithheld(ticket, each, manager));
      if (aspect)
        throw new Violation(this.property, `${name} is to ${operation} ${resource}, and ${stateWords(ticket, aspect)}`);
    }
  }

  onLook(): void {
    this.#refuseReturns();
    const words = this.#runsOn();
    this.#looksRunningOn = words === null ? 0 : this.#looksRunningOn + 1;
    if (words !== null && this.#looksRunningOn > LOOKS_TO_PLAN) throw new Violation(this.property, words);
  }

  /** What goes on without its ticket although nothing is in the way of its end, and the cluster says that nothing is left to do. */
  #runsOn(): string | null {
    const { hosts } = this.#cluster;
    const isFree = ({ manager, answers }: ManagedHost): boolean => {
      if (manager === null || !answers || !manager.core.mayStartAnew) return false;
      const { settled, holds, failures, fencing } = manager.core.state;
      // An isolation that nobody could carry out is tried again after a pause, in which nothing is left to do.
      return settled && holds.length + failures.length + fencing.length === 0;
    };
    if (!hosts.every(isFree)) return null;
    for (const { name, manager, agents } of hosts) {
      for (const { ticket, resources, isForPromotion, onLoss } of this.#needs) {
        const resource = resources.find((each) => (isForPromotion ? agents?.promoted : agents?.active)?.has(each));
        if (manager === null || resource === undefined) continue;
        const isFrozen = onLoss === 'freeze' && isWithheldFor(manager, ticket, 'granted');
        const aspect = ASPECTS.find((each) => this.#isSurelyWithheld(ticket, each, manager));
        if (aspect && !isFrozen) return `${resource} goes on on ${name}, and ${stateWords(ticket, aspect)}`;
      }
    }
    return null;
  }

  #refuseReturns(): void {
    for (const { name, manager, answers } of this.#cluster.hosts) {
      if (manager === null || !answers || !manager.core.mayStartAnew) continue;
      for (const { ticket } of this.#needs) {
        for (const aspect of ASPECTS.filter((each) => this.#isSurelyWithheld(ticket, each, manager))) {
          this.evaluations++;
          if (!isWithheldFor(manager, ticket, aspect))
            throw new Violation(this.property, `${stateWords(ticket, aspect)}, and ${name} decides as if it were not`);
        }
      }
    }
  }
}

const stateWords = (ticket: string, aspect: Aspect): string =>
  `the ticket ${ticket} is ${aspect === 'granted' ? 'revoked' : 'in standby'}`;

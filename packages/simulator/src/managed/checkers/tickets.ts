/**
 * Once it is acknowledged that a ticket is revoked or in standby, it stays so until somebody says otherwise, and nothing that needs it is started or
 * promoted. It is all one whether a person has said so, or booth.
 *
 * Words overlap, and of some nobody knows what became of them. A ticket is surely withheld where that was acknowledged, and every word to the
 * contrary had ended before that was asked.
 */
import { type Effects, findAttribute, type InputBody, type OperationInFlight, ticketChanges } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagerProcess } from '../world/manager-process.ts';
import type { TicketNeed } from '../world/tickets.ts';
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

const STARTS: readonly string[] = ['start', 'migrate_to'];

export class TicketsAreHeeded implements ManagedChecker {
  readonly property = 'a ticket that was taken away stays away, and nothing that needs it is started or promoted';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #needs: readonly TicketNeed[];
  /** By the id of the command or the write. */
  readonly #words = new Map<string, Word>();

  constructor(cluster: ManagedCluster, needs: readonly TicketNeed[]) {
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
        throw new Violation(this.property, `${name} is to ${operation} ${resource}, and ${words(ticket, aspect)}`);
    }
  }

  onLook(): void {
    for (const { name, manager, answers } of this.#cluster.hosts) {
      if (manager === null || !answers || !manager.core.mayStartAnew) continue;
      for (const { ticket } of this.#needs) {
        for (const aspect of ASPECTS.filter((each) => this.#isSurelyWithheld(ticket, each, manager))) {
          this.evaluations++;
          if (!isWithheldFor(manager, ticket, aspect))
            throw new Violation(this.property, `${words(ticket, aspect)}, and ${name} decides as if it were not`);
        }
      }
    }
  }
}

const words = (ticket: string, aspect: Aspect): string =>
  `the ticket ${ticket} is ${aspect === 'granted' ? 'revoked' : 'in standby'}`;

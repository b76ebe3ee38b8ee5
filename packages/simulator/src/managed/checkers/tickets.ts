/**
 * Checks that a ticket stays revoked or in standby once that is acknowledged, until a later request changes it.
 * Resources that depend on the ticket must stop and must not be started or promoted. Requests from operators and from
 * booth count equally.
 *
 * Requests overlap, and the outcome of some is unknown. So a ticket counts as withheld only if a request to withhold it
 * was acknowledged, and every opposite request had finished before that one was sent.
 */
import {
  type Effects,
  findAttribute,
  type InputBody,
  isMember,
  listFailures,
  type OperationInFlight,
  pendingFencing,
  ticketChanges,
} from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagerProcess } from '../world/manager-process.ts';
import type { TicketTerms } from '../world/tickets.ts';
import type { ManagedChecker } from './checker.ts';

/** For each ticket attribute, the value that forbids the dependent resources to run: not granted, or in standby. */
const WITHHOLDS_IF = { granted: false, standby: true } as const;
type Aspect = keyof typeof WITHHOLDS_IF;
const ASPECTS: readonly Aspect[] = ['granted', 'standby'];

interface TicketRequest {
  readonly ticket: string;
  readonly aspect: Aspect;
  readonly withholds: boolean;
  readonly manager: ManagerProcess;
  readonly askedMs: number;
  /** When the request was answered, or its manager was found to have exited. */
  endedMs: number | null;
  isAcknowledged: boolean;
  /** Managers that were unreachable when the request was acknowledged and have not learned of it since. */
  unaware: readonly ManagerProcess[];
}

const isWithheldFor = ({ core }: ManagerProcess, owner: string, name: Aspect): boolean =>
  (findAttribute(core.state.agentAttributes, { scope: 'ticket', owner, name })?.value === 'true') ===
  WITHHOLDS_IF[name];

/**
 * A resource may keep running without its ticket for this many periodic checks, which gives the DC time to plan its
 * stop.
 */
const LOOKS_TO_PLAN = 2;
const STARTS: readonly string[] = ['start', 'migrate_to'];

export class TicketsAreEnforced implements ManagedChecker {
  readonly property = 'a withheld ticket stays withheld, and dependent resources stop and are not started or promoted';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #needs: readonly TicketTerms[];
  /** Ticket requests by command ID or write ID. */
  readonly #requests = new Map<string, TicketRequest>();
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
    for (const word of this.#requests.values()) {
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
      this.#requests.set(id, { ticket, aspect, withholds, manager, askedMs, ...open });
    }
  }

  #end(id: string, isAcknowledged: boolean): void {
    const word = this.#requests.get(id);
    if (!word) return;
    word.endedMs = this.#cluster.queue.nowMs;
    word.isAcknowledged = isAcknowledged;
    const members = word.manager.core.state.nodes.filter(isMember);
    word.unaware = this.#cluster.hosts.flatMap(({ name, manager }) =>
      manager === null || members.some((member) => member.name === name) ? [] : [manager],
    );
  }

  /**
   * True if the manager must know by now that the ticket is revoked or in standby, whichever `aspect` selects. A ticket
   * that was never granted counts as revoked.
   */
  #isSurelyWithheld(ticket: string, aspect: Aspect, manager: ManagerProcess): boolean {
    const words = [...this.#requests.values()].filter((word) => word.ticket === ticket && word.aspect === aspect);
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
        throw new Violation(
          this.property,
          `${name} is about to ${operation} ${resource}, but ${stateWords(ticket, aspect)}`,
        );
    }
  }

  onLook(): void {
    this.#refuseReturns();
    const words = this.#runsOn();
    this.#looksRunningOn = words === null ? 0 : this.#looksRunningOn + 1;
    if (words !== null && this.#looksRunningOn > LOOKS_TO_PLAN) throw new Violation(this.property, words);
  }

  /**
   * Describes a resource that still runs without its ticket although the cluster has settled and nothing blocks its
   * stop. Returns `null` if there is none.
   */
  #runsOn(): string | null {
    const { hosts } = this.#cluster;
    const isFree = ({ manager, answers }: ManagedHost): boolean => {
      if (manager === null || !answers || !manager.core.mayStartNewResources) return false;
      const { settled, committed } = manager.core.state;
      const fencing = pendingFencing(manager.core.state);
      // Also require that no fencing is pending. The cluster appears settled while it waits to retry failed fencing.
      return settled && committed.overrides.length + listFailures(manager.core.state).length + fencing.length === 0;
    };
    if (!hosts.every(isFree)) return null;
    for (const { name, manager, agents } of hosts) {
      for (const { ticket, resources, isForPromotion, onLoss } of this.#needs) {
        const resource = resources.find((each) => (isForPromotion ? agents?.promoted : agents?.active)?.has(each));
        if (manager === null || resource === undefined) continue;
        const isFrozen = onLoss === 'freeze' && isWithheldFor(manager, ticket, 'granted');
        const aspect = ASPECTS.find((each) => this.#isSurelyWithheld(ticket, each, manager));
        if (aspect && !isFrozen) return `${resource} is still active on ${name}, but ${stateWords(ticket, aspect)}`;
      }
    }
    return null;
  }

  #refuseReturns(): void {
    for (const { name, manager, answers } of this.#cluster.hosts) {
      if (manager === null || !answers || !manager.core.mayStartNewResources) continue;
      for (const { ticket } of this.#needs) {
        for (const aspect of ASPECTS.filter((each) => this.#isSurelyWithheld(ticket, each, manager))) {
          this.evaluations++;
          if (!isWithheldFor(manager, ticket, aspect))
            throw new Violation(
              this.property,
              `${stateWords(ticket, aspect)}, but the state of ${name} does not show that`,
            );
        }
      }
    }
  }
}

const stateWords = (ticket: string, aspect: Aspect): string =>
  `the ticket ${ticket} is ${aspect === 'granted' ? 'revoked' : 'in standby'}`;

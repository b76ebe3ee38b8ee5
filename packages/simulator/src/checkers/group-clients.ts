import type { GroupConfiguration, GroupMember } from '@nyx/membership';
import type { GroupDelivery } from '@nyx/membership/core/ring/effects';
import { GUEST, GUEST_GROUP } from '../world/workload.ts';
import {
  type Checker,
  type GroupsAtAMoment,
  type GuestAct,
  type SimulatedProcess,
  Violation,
  type WorldTruth,
} from './checker.ts';

const namesOf = (members: readonly GroupMember[]): string =>
  members.map(({ node, incarnation, client }) => `${node}/${incarnation}/${client}`).join(' ');

/**
 * Checks that a group's events are delivered once to each client in the group and to no other, and that leave reasons
 * are correct.
 */
export class GroupEventsReachOnlyMembers implements Checker {
  readonly property = 'group events reach only the members of the group, with correct leave reasons';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** Every action that each process's guest client has ever taken. */
  readonly #acts = new Set<string>();
  /** By process and group: the member list last delivered to the process. */
  readonly #members = new Map<string, readonly GroupMember[]>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  /** Guest clients that have left their group and have not yet received the confirmation. */
  readonly #leavers = new Set<string>();

  onGuest(process: SimulatedProcess, act: GuestAct): void {
    this.#acts.add(`${process.name} ${act}`);
    if (act === 'leaves') this.#leavers.add(process.name);
  }

  /** Checks that both the clients that left and those that stayed were notified of every change. */
  atEnd(
    running: readonly SimulatedProcess[],
    groupsOf: (process: SimulatedProcess) => readonly GroupsAtAMoment[],
  ): void {
    for (const process of running) {
      if (this.#leavers.has(process.name))
        throw new Violation(
          this.property,
          `the guest client of ${process.name} left its group and received no confirmation`,
        );
      for (const { group, members } of groupsOf(process)) {
        if (!members.some(({ node }) => node === process.node)) continue;
        this.evaluations++;
        const reported = namesOf(this.#members.get(`${process.name} ${group}`) ?? []);
        if (reported === namesOf(members)) continue;
        throw new Violation(
          this.property,
          `${process.name} last received the members [${reported}] for ${group}, but they are [${namesOf(members)}]`,
        );
      }
    }
  }

  onGroupDelivery(process: SimulatedProcess, { group, clients, event }: GroupDelivery): void {
    this.evaluations++;
    const key = `${process.name} ${group}`;
    const members = event.type === 'configuration' ? event.members : (this.#members.get(key) ?? []);
    const expected = members.filter(({ node }) => node === process.node).map(({ client }) => client);
    if (event.type === 'configuration') {
      this.#members.set(key, event.members);
      // A client that leaves voluntarily also receives the configuration that removes it.
      for (const { node, client, reason } of event.left) {
        if (node !== process.node || reason !== 'leave') continue;
        expected.push(client);
        if (group === GUEST_GROUP) this.#leavers.delete(process.name);
      }
      for (const left of event.left) this.#checkReason(process, group, left);
    }
    expected.sort((left, right) => left - right);
    if (expected.join() === clients.join()) return;
    const details =
      `${process.name} delivered a ${event.type} of ${group} to clients ${clients.join()}; ` +
      `expected clients ${expected.join()}`;
    throw new Violation(this.property, details);
  }

  #checkReason(process: SimulatedProcess, group: string, left: GroupConfiguration['left'][number]): void {
    const { node, incarnation, client, reason } = left;
    const name = `${node}/${incarnation}`;
    const isGuest = group === GUEST_GROUP && client === GUEST;
    const life = this.#truth.recordOf({ node, incarnation, name });
    const isTrue =
      (reason === 'leave' && isGuest && this.#acts.has(`${name} leaves`)) ||
      (reason === 'process-died' && isGuest && this.#acts.has(`${name} dies`)) ||
      (reason === 'node-left' && life?.hasShutDown === true) ||
      (reason === 'node-down' && node !== process.node);
    if (isTrue) return;
    throw new Violation(
      this.property,
      `${process.name} received the wrong reason for ${name}/${client} leaving ${group}: ${reason}`,
    );
  }
}

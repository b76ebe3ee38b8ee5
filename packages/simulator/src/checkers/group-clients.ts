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
  /**
   * Records which actions (such as joining, leaving or dying) the simulated guest client of each process has ever
   * taken.
   */
  readonly #acts = new Set<string>();
  /** The member list of each group, as last delivered to each process. Keyed by process name and group. */
  readonly #members = new Map<string, readonly GroupMember[]>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  /**
   * The processes whose simulated guest client has asked to leave its group and has not yet received the confirmation.
   */
  readonly #leavers = new Set<string>();

  onGuest(process: SimulatedProcess, act: GuestAct): void {
    this.#acts.add(`${process.name} ${act}`);
    if (act === 'leaves') this.#leavers.add(process.name);
  }

  /**
   * Checks at the end of the run that every client that left a group received a confirmation, and that the remaining
   * clients received the final member list.
   */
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
      // A client that leaves a group voluntarily still receives the membership change that removes it.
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

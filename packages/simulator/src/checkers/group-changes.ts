import type { GroupConfiguration, GroupMember, RingConfiguration } from '@nyx/membership';
import { GROUP, GUEST, GUEST_GROUP, PERMANENT_CLIENT } from '../world/workload.ts';
import { type Checker, type GroupsAtAMoment, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

const nameOf = ({ node, incarnation, client }: GroupMember): string => `${node}/${incarnation}/${client}`;
const namesOf = (members: readonly GroupMember[]): string => members.map(nameOf).sort().join(' ');

/**
 * Checks that each group configuration equals the previous one plus the joins and minus the leaves, that clients on
 * nodes that left the ring are removed, and that the final groups match what the clients requested.
 */
export class GroupConfigurationsFollowFromEachOther implements Checker {
  readonly property = 'a group configuration follows from the previous one, the ring membership and client requests';
  evaluations = 0;
  readonly #truth: WorldTruth;
  readonly #members = new Map<string, readonly GroupMember[]>();
  readonly #transitional = new Map<string, readonly number[]>();
  readonly #lastKind = new Map<string, GroupConfiguration['kind']>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onConfiguration(process: SimulatedProcess, configuration: RingConfiguration): void {
    const nodes = configuration.members.map((member) => member.node);
    if (configuration.kind === 'transitional') {
      this.#transitional.set(process.name, nodes);
      return;
    }
    const stayed = this.#transitional.get(process.name);
    const members = this.#members.get(process.name);
    if (stayed === undefined || members === undefined) return;
    this.evaluations++;
    const ghost = members.find((member) => !stayed.includes(member.node));
    if (ghost)
      throw new Violation(
        this.property,
        `${process.name} still has ${nameOf(ghost)} in the group, although that node left the ring`,
      );
  }

  onGroupConfiguration(process: SimulatedProcess, configuration: GroupConfiguration): void {
    const { kind, members, joined, left } = configuration;
    const hasChanged = joined.length + left.length > 0 || this.#lastKind.get(process.name) === 'transitional';
    this.#lastKind.set(process.name, kind);
    if (!hasChanged)
      throw new Violation(this.property, `${process.name} received a group configuration that changes nothing`);
    const before = this.#members.get(process.name);
    this.#members.set(process.name, members);
    if (before === undefined) return;
    this.evaluations++;
    const gone = new Set(left.map(nameOf));
    const expected = namesOf([...before.filter((member) => !gone.has(nameOf(member))), ...joined]);
    const unknown = left.find((member) => !before.some((other) => nameOf(other) === nameOf(member)));
    if (expected === namesOf(members) && unknown === undefined) return;
    throw new Violation(
      this.property,
      `${process.name} received the members [${namesOf(members)}] with [${namesOf(left)}] leaving; ` +
        `expected [${expected}]`,
    );
  }

  atEnd(
    running: readonly SimulatedProcess[],
    groupsOf: (process: SimulatedProcess) => readonly GroupsAtAMoment[],
  ): void {
    const permanentClients = running.map(({ node, incarnation }) => ({ node, incarnation, client: PERMANENT_CLIENT }));
    const guests = running
      .filter((process) => this.#truth.clients.isGuestIn(process))
      .map(({ node, incarnation }) => ({ node, incarnation, client: GUEST }));
    for (const process of running) {
      for (const [group, expected] of [
        [GROUP, permanentClients],
        [GUEST_GROUP, guests],
      ] as const) {
        const members = groupsOf(process).find((each) => each.group === group)?.members ?? [];
        this.evaluations++;
        if (namesOf(members) === namesOf(expected)) continue;
        throw new Violation(
          this.property,
          `${process.name} ends with [${namesOf(members)}] in ${group}; expected [${namesOf(expected)}]`,
        );
      }
    }
  }
}

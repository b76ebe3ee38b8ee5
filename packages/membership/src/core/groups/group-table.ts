/** Process group membership table. It changes only in agreed order, so it is identical on all members of a ring. */
import type { NodeId } from '@nyx/foundation';
import type { GroupMember } from '../../contract.ts';

export const sameMember = (left: GroupMember, right: GroupMember): boolean =>
  left.node === right.node && left.client === right.client && left.incarnation === right.incarnation;

const byNodeThenClient = (left: GroupMember, right: GroupMember): number =>
  left.node - right.node || left.client - right.client;

const NO_MEMBERS: readonly GroupMember[] = [];

export class GroupTable {
  #groups = new Map<string, readonly GroupMember[]>();

  /** Returns the group's members sorted by node and client ID, or an empty list if the group does not exist. */
  members(group: string): readonly GroupMember[] {
    return this.#groups.get(group) ?? NO_MEMBERS;
  }

  /** Returns the sorted names of all non-empty groups. */
  names(): readonly string[] {
    return [...this.#groups.keys()].sort();
  }

  /** Adds a member. Returns false if it is already in the group. */
  add(group: string, member: GroupMember): boolean {
    const members = this.members(group);
    if (members.some((other) => sameMember(other, member))) return false;
    this.#groups.set(group, [...members, member].sort(byNodeThenClient));
    return true;
  }

  /** Removes a member. Returns false if it was not in the group. */
  remove(group: string, member: GroupMember): boolean {
    const left = this.members(group).filter((other) => !sameMember(other, member));
    if (left.length === this.members(group).length) return false;
    if (left.length > 0) this.#groups.set(group, left);
    else this.#groups.delete(group);
    return true;
  }

  /** Returns one node's clients, by group. */
  ofNode(node: NodeId): readonly { readonly group: string; readonly clients: readonly number[] }[] {
    return this.names()
      .map((group) => ({ group, clients: this.#clientsOf(group, node) }))
      .filter(({ clients }) => clients.length > 0);
  }

  #clientsOf(group: string, node: NodeId): readonly number[] {
    return this.members(group)
      .filter((member) => member.node === node)
      .map((member) => member.client);
  }
}

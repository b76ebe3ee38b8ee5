/**
 * An epoch identifies a group change, and is the same on every member. It consists of the ring, the number of the
 * change in that ring, and every member with its connection. The number distinguishes the same members before and after
 * another member joined and left. The members distinguish the partitions of a ring that is breaking up, each of which
 * counts changes separately. So no epoch is used twice.
 */
import type { GroupConfiguration, GroupMember } from '@nyx/membership/client';

export const ringText = (ring: GroupConfiguration['ring']): string => `${ring.seq}.${ring.representative}`;

const memberText = (member: GroupMember): string => `${member.node}:${member.incarnation}:${member.client}`;

export const epochOf = ({ ring, change, members }: Pick<GroupConfiguration, 'ring' | 'change' | 'members'>): string =>
  `${ringText(ring)}/${change}/${members.map(memberText).join(',')}`;

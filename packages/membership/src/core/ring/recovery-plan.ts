/**
 * Computes which old-ring messages each member retransmits during recovery.
 *
 * The complete commit token lists every member's messages, so all members compute the same plan (deviation D2). A
 * message that some members of an old ring are missing is sent by the lowest-numbered member that has it. Recovery ends
 * when every member has received the planned number of messages.
 */
import type { NodeId } from '@nyx/foundation';
import type { RingId } from '../../contract.ts';
import type { CommitMember, OldRingHoldings } from './frames.ts';
import { ringKey } from './frames.ts';

export interface RecoveryPlan {
  /** Total number of messages that all members send during recovery. */
  readonly messageCount: number;
  /** Sequence numbers of the old-ring messages that this node sends, in ascending order. */
  readonly own: readonly number[];
  /** The members from this node's old ring, including this node, in ascending order. */
  readonly transitional: readonly NodeId[];
  /** The highest old-ring sequence number that any transitional member knows to have reached all old members. */
  readonly safeUpTo: number;
}

/** The members that come from the same old ring, and the messages that each has. */
interface OldRingGroup {
  readonly ring: RingId;
  readonly members: { readonly node: NodeId; readonly holdings: OldRingHoldings }[];
}

/** Maximum number of messages to recover per old ring. It exceeds what flow control allows to be outstanding. */
const MESSAGES_PER_RING_MAX = 65_536;

/**
 * Returns the plan for `self`, or `null` if the members' reports are implausible. The commit token must be complete.
 */
export function planRecovery(self: NodeId, members: readonly CommitMember[]): RecoveryPlan | null {
  const groups = groupByOldRing(members);
  let messageCount = 0;
  let plan: Omit<RecoveryPlan, 'messageCount'> | null = null;
  for (const group of groups) {
    const toRecover = messagesToRecover(group);
    if (toRecover === null) return null;
    messageCount += toRecover.length;
    if (!group.members.some((member) => member.node === self)) continue;
    plan = {
      own: toRecover.filter(({ holder }) => holder === self).map(({ seq }) => seq),
      transitional: group.members.map((member) => member.node),
      safeUpTo: Math.max(...group.members.map((member) => member.holdings.safe)),
    };
  }
  return plan && { messageCount, ...plan };
}

function groupByOldRing(members: readonly CommitMember[]): readonly OldRingGroup[] {
  const groups = new Map<string, OldRingGroup>();
  for (const { node, holdings } of members) {
    if (holdings === null) continue;
    const key = ringKey(holdings.oldRing);
    const group = groups.get(key) ?? { ring: holdings.oldRing, members: [] };
    group.members.push({ node, holdings });
    groups.set(key, group);
  }
  return [...groups.values()];
}

function messagesToRecover({ members }: OldRingGroup): readonly { seq: number; holder: NodeId }[] | null {
  const low = Math.min(...members.map((member) => member.holdings.aru));
  const high = Math.max(...members.map((member) => member.holdings.high));
  if (high - low > MESSAGES_PER_RING_MAX) return null;
  const toRecover: { seq: number; holder: NodeId }[] = [];
  for (let seq = low + 1; seq <= high; seq++) {
    const holders = members.filter(({ holdings }) => holds(holdings, seq));
    const [holder] = holders;
    if (holder !== undefined && holders.length < members.length) toRecover.push({ seq, holder: holder.node });
  }
  return toRecover;
}

const holds = ({ aru, high, missing }: OldRingHoldings, seq: number): boolean =>
  seq <= aru || (seq <= high && !missing.some((run) => run.first <= seq && seq <= run.last));

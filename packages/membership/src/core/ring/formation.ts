/** State of a ring that is being formed, in the Commit and Recovery phases. */
import type { NodeId } from '@nyx/foundation';
import type { RingId } from '../../contract.ts';
import type { TokenRing } from '../ordering/token-ring.ts';
import type { CommitMember, CommitTokenFrame, OldRingHoldings } from './frames.ts';
import { sameRing } from './frames.ts';
import type { RecoveryPlan } from './recovery-plan.ts';

/** Commit state: the commit token is on its first rotation, or this node is waiting for the second. */
export interface Committing {
  readonly phase: 'commit';
  readonly ring: RingId;
  readonly members: readonly NodeId[];
  /** The commit token that this node forwarded. It is retransmitted until its arrival is confirmed. */
  readonly sent: CommitTokenFrame;
}

/** Recovery state: members exchange the messages of their old rings. */
export interface Recovering {
  readonly phase: 'recovery';
  readonly ring: RingId;
  readonly members: readonly NodeId[];
  readonly sent: CommitTokenFrame;
  readonly plan: RecoveryPlan;
  readonly tokenRing: TokenRing;
  /** True once this node has received or created the new ring's regular token. */
  tokenSeen: boolean;
}

export type Formation = Committing | Recovering;

/** Returns the commit token with this node's old-ring state filled in. */
export function fillCommitToken(token: CommitTokenFrame, self: NodeId, holdings: OldRingHoldings): CommitTokenFrame {
  const members = token.members.map((member) => (member.node === self ? { node: self, holdings } : member));
  return { ...token, members };
}

export const isFilled = (members: readonly CommitMember[]): boolean =>
  members.every((member) => member.holdings !== null);

/** Returns the member that receives the token after `self`. */
export function nextMember(members: readonly NodeId[], self: NodeId): NodeId {
  return members[members.indexOf(self) + 1] ?? (members[0] as NodeId);
}

/** True if the commit token has the same ring ID and members as this formation. */
export function isOwnCommit(formation: Formation, token: CommitTokenFrame): boolean {
  return (
    sameRing(formation.ring, token.ring) &&
    formation.members.length === token.members.length &&
    token.members.every((member, index) => member.node === formation.members[index])
  );
}

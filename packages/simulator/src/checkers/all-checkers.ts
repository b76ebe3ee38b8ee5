/** Returns a new instance of every ring checker, for one simulation run. */
import { AbsentPeerReportsAreTrue } from './absent-peers.ts';
import { AgreedDeliveriesArePrefixesOfOneSequence } from './agreed-prefix.ts';
import { BackloggedClientsAreThrottled } from './back-pressure.ts';
import { MessagesComeAfterTheirCauses } from './causal-delivery.ts';
import type { Checker, WorldTruth } from './checker.ts';
import { RingsAreCommittedOnce } from './commits-once.ts';
import { MessagesArriveAsTheyWereSent } from './contents-arrive.ts';
import { DatagramsAreAcceptedOnce } from './datagrams-once.ts';
import { MessagesAreDeliveredOnceInTheSendersOrder } from './delivered-once.ts';
import { RingIdsAreReservedBeforeTheyAreUsed } from './durable-ring-ids.ts';
import { ExpectedVotesAreDurableBeforeTheyCount } from './expected-votes.ts';
import { WatchdogsAreFedWithAQuorum } from './fed-watchdogs.ts';
import { FlowControlHolds } from './flow-control.ts';
import { FramesArriveWhole } from './frames-arrive-whole.ts';
import { SessionsRequireALivePeer } from './fresh-sessions.ts';
import { GroupConfigurationsFollowFromEachOther } from './group-changes.ts';
import { GroupEventsReachOnlyMembers } from './group-clients.ts';
import { GroupViewsAgree } from './group-views.ts';
import { FailedLinksNeedSeveralReplies } from './link-hysteresis.ts';
import { NoNonceIsUsedTwice } from './nonces-once.ts';
import { OldRingIsFrozenAfterCommit } from './old-ring-frozen.ts';
import { OneMemberSetPerRingId } from './one-member-set.ts';
import { NoTwoProcessesDeliverInOppositeOrders } from './one-order.ts';
import { AtMostOnePartitionIsQuorate } from './one-quorate-partition.ts';
import { WithTwoNodesOneSideActs } from './one-side-acts.ts';
import { OwnStallsCauseNoSuspicion } from './own-stall.ts';
import { QuorumFollowsTheRule } from './quorum-rule.ts';
import { FramesComeFromReachablePeers } from './reachable-peers.ts';
import { ReceivingMembersAreNotEvicted } from './reception.ts';
import { ReplayedDatagramsAreRejected } from './replay-window.ts';
import { RingIdsOnlyGrowAtANode } from './ring-ids-grow.ts';
import { SafeMessagesAreReceivedByEveryMember } from './safe-is-received-by-all.ts';
import { OwnMessagesAreDelivered } from './self-delivery.ts';
import { SelfFencingIsWaitedFor } from './self-fencing-waits.ts';
import { NoMessageIsLostToAContinuingMember } from './sequence-without-gaps.ts';
import { MembersHaveTheSameSettings } from './settings-agree.ts';
import { SilenceIsNoticedInTime } from './silence-is-noticed.ts';
import { StaleJoinsAreIgnored } from './stale-joins.ts';
import { SuspicionWidensWithOwnStalls } from './suspicion-widens.ts';
import { TokenTimeoutsAreRespected } from './token-timeout.ts';
import { TransitionalMembersComeFromOneOldRing } from './transitional-members.ts';
import { ProcessesThatMoveTogetherDeliverTheSame } from './virtual-synchrony.ts';

export const allCheckers = (truth: WorldTruth): readonly Checker[] => [
  new AbsentPeerReportsAreTrue(truth),
  new AgreedDeliveriesArePrefixesOfOneSequence(),
  new BackloggedClientsAreThrottled(truth),
  new MessagesComeAfterTheirCauses(truth),
  new RingsAreCommittedOnce(),
  new MessagesArriveAsTheyWereSent(),
  new DatagramsAreAcceptedOnce(),
  new MessagesAreDeliveredOnceInTheSendersOrder(),
  new RingIdsAreReservedBeforeTheyAreUsed(truth),
  new ExpectedVotesAreDurableBeforeTheyCount(truth),
  new WatchdogsAreFedWithAQuorum(truth),
  new FlowControlHolds(truth),
  new FramesArriveWhole(truth),
  new GroupConfigurationsFollowFromEachOther(truth),
  new GroupEventsReachOnlyMembers(truth),
  new GroupViewsAgree(),
  new OldRingIsFrozenAfterCommit(truth),
  new FailedLinksNeedSeveralReplies(truth),
  new SessionsRequireALivePeer(truth),
  new ProcessesThatMoveTogetherDeliverTheSame(),
  new NoNonceIsUsedTwice(),
  new OneMemberSetPerRingId(),
  new NoTwoProcessesDeliverInOppositeOrders(truth),
  new AtMostOnePartitionIsQuorate(truth),
  new WithTwoNodesOneSideActs(truth),
  new OwnStallsCauseNoSuspicion(truth),
  new FramesComeFromReachablePeers(),
  new QuorumFollowsTheRule(truth),
  new ReplayedDatagramsAreRejected(truth),
  new RingIdsOnlyGrowAtANode(),
  new ReceivingMembersAreNotEvicted(truth),
  new SafeMessagesAreReceivedByEveryMember(truth),
  new SelfFencingIsWaitedFor(truth),
  new OwnMessagesAreDelivered(),
  new NoMessageIsLostToAContinuingMember(truth),
  new MembersHaveTheSameSettings(truth),
  new SilenceIsNoticedInTime(truth),
  new StaleJoinsAreIgnored(truth),
  new SuspicionWidensWithOwnStalls(truth),
  new TokenTimeoutsAreRespected(truth),
  new TransitionalMembersComeFromOneOldRing(),
];

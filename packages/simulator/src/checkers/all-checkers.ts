/** Returns a new instance of every ring checker, for one simulation run. */
import { AbsentPeersAreWhatTheyAreToldToBe } from './absent-peers.ts';
import { AgreedDeliveriesArePrefixesOfOneSequence } from './agreed-prefix.ts';
import { FloodsAreHeldBack } from './back-pressure.ts';
import { MessagesComeAfterTheirCauses } from './causal-delivery.ts';
import type { Checker, WorldTruth } from './checker.ts';
import { RingsAreAgreedToOnce } from './commits-once.ts';
import { MessagesArriveAsTheyWereSent } from './contents-arrive.ts';
import { DatagramsAreTakenInOnce } from './datagrams-once.ts';
import { MessagesAreDeliveredOnceInTheSendersOrder } from './delivered-once.ts';
import { RingIdsAreReservedBeforeTheyAreUsed } from './durable-ring-ids.ts';
import { ExpectedVotesAreDurableBeforeTheyCount } from './expected-votes.ts';
import { WatchdogsAreFedWithAQuorum } from './fed-watchdogs.ts';
import { FlowControlHolds } from './flow-control.ts';
import { FramesArriveWhole } from './frames-arrive-whole.ts';
import { OnlyTheLivingAreBelieved } from './fresh-sessions.ts';
import { GroupConfigurationsFollowFromEachOther } from './group-changes.ts';
import { GroupsTellTheirMembersAlone } from './group-clients.ts';
import { GroupViewsAgree } from './group-views.ts';
import { LinksRiseAfterSeveralAnswers } from './link-hysteresis.ts';
import { NoNonceIsUsedTwice } from './nonces-once.ts';
import { WhatWasToldOfTheOldRingStaysTrue } from './old-ring-frozen.ts';
import { OneMemberSetPerRingId } from './one-member-set.ts';
import { NoTwoProcessesDeliverInOppositeOrders } from './one-order.ts';
import { AtMostOnePartitionIsQuorate } from './one-quorate-partition.ts';
import { WithTwoNodesOneSideActs } from './one-side-acts.ts';
import { OwnStallsAccuseNobody } from './own-stall.ts';
import { QuorumFollowsTheRule } from './quorum-rule.ts';
import { OnlyPeersInReachAreListenedTo } from './reachable-peers.ts';
import { WhoReceivesIsNotGivenUp } from './reception.ts';
import { RepeatedDatagramsAreTurnedAway } from './replay-window.ts';
import { RingIdsOnlyGrowAtANode } from './ring-ids-grow.ts';
import { SafeMessagesAreReceivedByEveryMember } from './safe-is-received-by-all.ts';
import { OwnMessagesAreDelivered } from './self-delivery.ts';
import { SelfFencingIsWaitedFor } from './self-fencing-waits.ts';
import { NoMessageIsLostToAContinuingMember } from './sequence-without-gaps.ts';
import { MembersHaveTheSameSettings } from './settings-agree.ts';
import { SilenceIsNoticedInTime } from './silence-is-noticed.ts';
import { JoinsOfThePastEndNoRing } from './stale-joins.ts';
import { SuspicionWidensWithOwnStalls } from './suspicion-widens.ts';
import { TokensAreWaitedFor } from './token-timeout.ts';
import { TransitionalMembersComeFromOneOldRing } from './transitional-members.ts';
import { ProcessesThatMoveTogetherDeliverTheSame } from './virtual-synchrony.ts';

export const allCheckers = (truth: WorldTruth): readonly Checker[] => [
  new AbsentPeersAreWhatTheyAreToldToBe(truth),
  new AgreedDeliveriesArePrefixesOfOneSequence(),
  new FloodsAreHeldBack(truth),
  new MessagesComeAfterTheirCauses(truth),
  new RingsAreAgreedToOnce(),
  new MessagesArriveAsTheyWereSent(),
  new DatagramsAreTakenInOnce(),
  new MessagesAreDeliveredOnceInTheSendersOrder(),
  new RingIdsAreReservedBeforeTheyAreUsed(truth),
  new ExpectedVotesAreDurableBeforeTheyCount(truth),
  new WatchdogsAreFedWithAQuorum(truth),
  new FlowControlHolds(truth),
  new FramesArriveWhole(truth),
  new GroupConfigurationsFollowFromEachOther(truth),
  new GroupsTellTheirMembersAlone(truth),
  new GroupViewsAgree(),
  new WhatWasToldOfTheOldRingStaysTrue(truth),
  new LinksRiseAfterSeveralAnswers(truth),
  new OnlyTheLivingAreBelieved(truth),
  new ProcessesThatMoveTogetherDeliverTheSame(),
  new NoNonceIsUsedTwice(),
  new OneMemberSetPerRingId(),
  new NoTwoProcessesDeliverInOppositeOrders(truth),
  new AtMostOnePartitionIsQuorate(truth),
  new WithTwoNodesOneSideActs(truth),
  new OwnStallsAccuseNobody(truth),
  new OnlyPeersInReachAreListenedTo(),
  new QuorumFollowsTheRule(truth),
  new RepeatedDatagramsAreTurnedAway(truth),
  new RingIdsOnlyGrowAtANode(),
  new WhoReceivesIsNotGivenUp(truth),
  new SafeMessagesAreReceivedByEveryMember(truth),
  new SelfFencingIsWaitedFor(truth),
  new OwnMessagesAreDelivered(),
  new NoMessageIsLostToAContinuingMember(truth),
  new MembersHaveTheSameSettings(truth),
  new SilenceIsNoticedInTime(truth),
  new JoinsOfThePastEndNoRing(truth),
  new SuspicionWidensWithOwnStalls(truth),
  new TokensAreWaitedFor(truth),
  new TransitionalMembersComeFromOneOldRing(),
];

/** Returns a new instance of every cluster checker, for one simulation run. */

import type { ManagedCluster } from '../world/managed-cluster.ts';
import { AcknowledgedChangesStay } from './acknowledged.ts';
import { AnnouncedWaitsAreTrue } from './announced-wait.ts';
import type { ManagedChecker } from './checker.ts';
import { FallbacksAreEarned } from './earned-fallbacks.ts';
import { FailuresLastTheirTimeout } from './failure-expiry.ts';
import { NoNodeFencesItself } from './fenced-by-others.ts';
import { LostNodesAreFencedFirst } from './fenced-first.ts';
import { GracePeriodFollowsQuorum } from './grace-period.ts';
import { RetriesDoNoHarm } from './harmless-retries.ts';
import { ReturnsStopNothing } from './harmless-returns.ts';
import { HistoryFollowsConstraints } from './history.ts';
import { LaunchFailureAloneNeverFences } from './launch-failures.ts';
import { NoNeedlessFencing } from './needless-fencing.ts';
import { OperationsDoNotLoop } from './no-loops.ts';
import { AcknowledgedChangesAreOnDisk } from './on-disk.ts';
import { TheJournalOnlyGrows } from './one-journal.ts';
import { OneNodeSurvives } from './one-node-survives.ts';
import { ExclusiveResourcesRunOnce, ResourcesArePromotedOnce } from './one-place.ts';
import { ARingHasOneState } from './one-state.ts';
import { RedundancyComesBack } from './redundancy.ts';
import { TurnsNeverOverlap } from './separate-turns.ts';
import { ResourcesStopBeforeShutdown } from './stopped-before-shutdown.ts';
import { AlertsAreTrue } from './true-alerts.ts';
import { ReportedStatusIsTrue } from './true-status.ts';
import { verdictCheckers } from './true-verdict.ts';
import { NoNeedlessReset, OneNodeContinues, PromisesAreKept, ReadyMeansWinnable } from './witness.ts';
import { OfferedStepsAreSafe } from './working-advice.ts';

export const managedCheckers = (cluster: ManagedCluster): readonly ManagedChecker[] => [
  new AcknowledgedChangesStay(cluster),
  new AnnouncedWaitsAreTrue(cluster),
  new ARingHasOneState(cluster),
  new ExclusiveResourcesRunOnce(cluster),
  new LaunchFailureAloneNeverFences(cluster),
  new LostNodesAreFencedFirst(cluster),
  new HistoryFollowsConstraints(cluster),
  new NoNodeFencesItself(),
  new OneNodeSurvives(cluster),
  new TurnsNeverOverlap(cluster),
  new RedundancyComesBack(cluster),
  new FailuresLastTheirTimeout(cluster),
  new OperationsDoNotLoop(cluster),
  new RetriesDoNoHarm(cluster),
  new FallbacksAreEarned(),
  new ResourcesStopBeforeShutdown(),
  new ReturnsStopNothing(cluster),
  new NoNeedlessFencing(cluster),
  new GracePeriodFollowsQuorum(),
  new AlertsAreTrue(cluster),
  new ResourcesArePromotedOnce(cluster),
  new TheJournalOnlyGrows(cluster),
  new AcknowledgedChangesAreOnDisk(cluster),
  new ReportedStatusIsTrue(cluster),
  new OfferedStepsAreSafe(),
  ...verdictCheckers(cluster),
];

/** The checkers that apply only once a cluster has a witness. */
export const witnessCheckers = (cluster: ManagedCluster): readonly ManagedChecker[] => [
  new OneNodeContinues(cluster),
  new NoNeedlessReset(cluster),
  new PromisesAreKept(cluster),
  new ReadyMeansWinnable(cluster),
];

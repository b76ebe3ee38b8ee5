/** Returns a new instance of every cluster checker, for one simulation run. */
import type { ManagedCluster } from '../world/managed-cluster.ts';
import { AcknowledgedChangesStay } from './acknowledged.ts';
import type { ManagedChecker } from './checker.ts';
import { NodesAreIsolatedByOthers } from './isolated-by-others.ts';
import { LostNodesAreIsolatedFirst } from './isolated-first.ts';
import { NothingIsLeftBehind } from './left-behind.ts';
import { MembersStartInOrder } from './members-in-order.ts';
import { OnlyTheUnreachableAreIsolated } from './needless-isolation.ts';
import { NothingGoesInCircles } from './no-circles.ts';
import { WhatIsAcknowledgedIsOnDisk } from './on-disk.ts';
import { TheJournalOnlyGrows } from './one-journal.ts';
import { ExclusiveResourcesRunOnce, ResourcesArePromotedOnce } from './one-place.ts';
import { ARingHasOneState } from './one-state.ts';
import { PeopleAreToldTheTruth } from './true-news.ts';
import { WhatIsSaidIsSo } from './true-words.ts';

export const managedCheckers = (cluster: ManagedCluster): readonly ManagedChecker[] => [
  new AcknowledgedChangesStay(cluster),
  new ARingHasOneState(cluster),
  new ExclusiveResourcesRunOnce(cluster),
  new LostNodesAreIsolatedFirst(cluster),
  new MembersStartInOrder(cluster),
  new NodesAreIsolatedByOthers(),
  new NothingGoesInCircles(cluster),
  new NothingIsLeftBehind(),
  new OnlyTheUnreachableAreIsolated(cluster),
  new PeopleAreToldTheTruth(cluster),
  new ResourcesArePromotedOnce(cluster),
  new TheJournalOnlyGrows(cluster),
  new WhatIsAcknowledgedIsOnDisk(cluster),
  new WhatIsSaidIsSo(cluster),
];

/** Returns a new instance of every cluster checker, for one simulation run. */
import type { ManagedCluster } from '../world/managed-cluster.ts';
import { AcknowledgedChangesStay } from './acknowledged.ts';
import type { ManagedChecker } from './checker.ts';
import { NodesAreIsolatedByOthers } from './fenced-by-others.ts';
import { LostNodesAreIsolatedFirst } from './fenced-first.ts';
import { MembersStartInOrder } from './members-in-order.ts';
import { OnlyTheUnreachableAreIsolated } from './needless-fencing.ts';
import { NothingGoesInCircles } from './no-loops.ts';
import { WhatIsAcknowledgedIsOnDisk } from './on-disk.ts';
import { TheJournalOnlyGrows } from './one-journal.ts';
import { ExclusiveResourcesRunOnce, ResourcesArePromotedOnce } from './one-place.ts';
import { ARingHasOneState } from './one-state.ts';
import { NothingIsLeftBehind } from './stopped-before-shutdown.ts';
import { PeopleAreToldTheTruth } from './true-alerts.ts';
import { WhatIsSaidIsSo } from './true-status.ts';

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

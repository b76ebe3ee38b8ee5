/** The features of DRBD that Nyx does not support. Its promotion claims assume two hosts, and a primary that can write alone. */
import { t } from '@nyx/foundation';
import { argumentOf, type DrbdStatement, hostSections, statementsIn, withKeyword } from './drbd-conf.ts';

export const UNSUPPORTED_DRBD_FEATURES = ['third-host', 'quorum'] as const;
export type UnsupportedDrbdFeature = (typeof UNSUPPORTED_DRBD_FEATURES)[number];

export interface UnsupportedDrbd {
  /** The DRBD resource name. */
  readonly name: string;
  readonly feature: UnsupportedDrbdFeature;
}

/** Returns the unsupported features of a `resource` section. `inherited` has the statements of its `common` section. */
export function unsupportedFeaturesOf(
  resource: DrbdStatement,
  inherited: readonly DrbdStatement[],
): UnsupportedDrbdFeature[] {
  const own = statementsIn(resource);
  // A stacked resource replicates from the two hosts of the lower one to a further host.
  const hostCount = hostSections(resource).length + 2 * withKeyword(own, 'stacked-on-top-of').length;
  const quorums = [own, inherited].map((all) => withKeyword(all, 'quorum')).find(({ length }) => length > 0) ?? [];
  const isUsed = { 'third-host': hostCount > 2, quorum: quorums.some((each) => argumentOf(each) !== 'off') };
  return UNSUPPORTED_DRBD_FEATURES.filter((feature) => isUsed[feature]);
}

/** Returns a clause that names the feature and its risk, and a remedy in whole sentences. Both also hold under Pacemaker. */
export const describeUnsupportedDrbd = ({ name, feature }: UnsupportedDrbd): { message: string; remedy: string } =>
  feature === 'third-host'
    ? {
        message: t`the DRBD resource ${name} has a third host, which Nyx does not support: while that host is off, a failover can be ruled out`,
        remedy: t`While both replicas are up to date, take DRBD down on the third host. Then remove that host from DRBD's configuration on both nodes, and run there: [[*# drbdadm adjust ${name}]]`,
      }
    : {
        message: t`the DRBD resource ${name} uses DRBD's own quorum, which Nyx does not support: a broken replication link can keep the service down`,
        remedy: t`On both nodes, set fencing to resource-and-stonith with the fence-peer handler of your cluster manager, set quorum to off, and run: [[*# drbdadm adjust ${name}]]`,
      };

/** Recognizes the resources whose data is corrupted, or diverges, if two nodes run them at once. */
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitives } from './effective-meta.ts';
import { isWritableLocalFilesystem } from './requirements.ts';

/** Agents that open a replicated or shared disk. */
export const DISK_AGENTS =
  /^ocf:[^:]+:(drbd|LVM|LVM-activate|crypt|Raid1|mdraid|ZFS|iscsi|iSCSILogicalUnit|rbd|VirtualDomain|Xen)$/;
/** A database replicates its data if it is promotable, and otherwise finds it on shared storage. */
const DATABASE_AGENTS = /^ocf:[^:]+:(pgsql|pgsqlms|mysql|mariadb|galera|redis|db2|oracle|SAPHana)$/;
/** `none` is a bind mount. */
export const DISKLESS_FILE_SYSTEMS: readonly unknown[] = ['tmpfs', 'ramfs', 'none'];

const holdsData = ({ primitive }: PlacedPrimitive): boolean =>
  DISK_AGENTS.test(primitive.agent) ||
  DATABASE_AGENTS.test(primitive.agent) ||
  (isWritableLocalFilesystem(primitive) && !DISKLESS_FILE_SYSTEMS.includes(primitive.parameters.fstype));

/** Returns the IDs of the primitives with replicated or shared data. A site's own agents are not recognized. */
export const dataResources = (configuration: ClusterConfiguration): readonly string[] =>
  placedPrimitives(configuration)
    .filter(holdsData)
    .map(({ primitive }) => primitive.id);

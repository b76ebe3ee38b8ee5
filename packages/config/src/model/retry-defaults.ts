/**
 * Decides which resources are retried if `retry` is not set: all whose data an attempt cannot harm (decision 0094).
 *
 * A ban may be all that keeps a stale replica from being promoted, or a shared disk from being mounted while another host
 * repairs it. DRBD has neither risk: Nyx tracks which disk is current, and only the promoted node can open the device.
 */
import { memoized } from '@nyx/foundation';
import type { ClusterConfiguration, ConfiguredParameters } from './cluster-configuration.ts';
import { DISK_AGENTS, DISKLESS_FILE_SYSTEMS } from './data-resources.ts';
import { type PlacedPrimitive, placedPrimitives } from './effective-meta.ts';
import { DRBD_AGENT } from './replicated-disks.ts';
import { NETWORK_FILE_SYSTEMS } from './requirements.ts';
import { serviceLayout } from './service-layout.ts';

/** Names of disks, partitions and multipath devices. A logical volume, a label or a UUID does not show what is below it. */
const PHYSICAL_DEVICE =
  /^\/dev\/((s|v|xv)d[a-z]+\d*$|(nvme|loop|rbd)\d|mapper\/(mpath|3[\da-f]{16})|disk\/by-(path\/|id\/(?!dm-name|dm-uuid-LVM)))/;

/** Whether the primitive is tried again when failures have left it without a node. */
export function allowsRetry(configuration: ClusterConfiguration, { primitive, clone, meta }: PlacedPrimitive): boolean {
  const { id, agent, parameters, parametersOn } = primitive;
  if (meta.retry !== null) return meta.retry;
  if (agent === DRBD_AGENT) return true;
  if (clone?.promotion || /^ocf:[^:]+:(iscsi|rbd)$/.test(agent)) return false;
  const needsDrbd = dependentsOfDrbd(configuration).has(id);
  if (DISK_AGENTS.test(agent) || /^systemd:.*\.mount$/.test(agent)) return needsDrbd;
  if (!/^ocf:[^:]+:Filesystem$/.test(agent)) return true;
  return ![{}, ...Object.values(parametersOn)].some((local) =>
    mayMountSharedDisk({ ...parameters, ...local }, needsDrbd),
  );
}

function mayMountSharedDisk({ device, fstype, options }: ConfiguredParameters, needsDrbd: boolean): boolean {
  if ([...DISKLESS_FILE_SYSTEMS, ...NETWORK_FILE_SYSTEMS].includes(fstype)) return false;
  const source = typeof device === 'string' ? device : '';
  const isBindMount = typeof options === 'string' && /(^|,)r?bind(,|$)/.test(options);
  const isRemote = /^(\/\/|[^/]+:\/)/.test(source);
  if (isBindMount || isRemote || source.startsWith('/dev/drbd')) return false;
  return !needsDrbd || PHYSICAL_DEVICE.test(source);
}

/** The primitives that can run only on the node of a promoted DRBD volume. */
const dependentsOfDrbd = memoized((configuration: ClusterConfiguration): ReadonlySet<string> => {
  const { neededBy } = serviceLayout(configuration);
  const volumes = placedPrimitives(configuration).filter(({ primitive }) => primitive.agent === DRBD_AGENT);
  const found = new Set<string>(volumes.map(({ primitive }) => primitive.id));
  for (const id of found)
    for (const { dependent, by, acceptsUnpromoted } of neededBy.get(id) ?? [])
      if (by !== 'order' && !acceptsUnpromoted) found.add(dependent);
  return found;
});

/** Passes the knowledge that a DRBD disk is outdated from one cluster manager to the other. */
import type { ReplicatedDisk } from '@nyx/config';
import type { StatusView } from '@nyx/contract';
import { readCib } from '@nyx/scheduler';
import { convertCluster } from './convert-cluster.ts';
import { readCorosyncConf } from './corosync-conf.ts';

type Status = Pick<StatusView, 'replicas' | 'overrides' | 'resources' | 'nodes'>;

/** Returns the volumes whose replicas are not known to be connected and up to date, each with a sentence that says so. */
export const partedVolumes = (disks: readonly ReplicatedDisk[], { replicas }: Status) =>
  disks.flatMap((volume) => {
    const own = replicas.filter(({ resource }) => resource === volume.resource);
    if (own.length > 1 && own.every(({ connection, disk }) => connection === 'Connected' && disk === 'UpToDate'))
      return [];
    const states =
      own.map(({ node, connection, disk }) => `${node}: ${connection}, ${disk}`).join('; ') || 'it is down';
    return {
      ...volume,
      obstacle: `The DRBD resource ${volume.name} must be connected and synchronized first (${states})`,
    };
  });

/**
 * Returns the volumes that only one node may promote: the node with the claim, or else a Primary with an up-to-date disk
 * whose peer has parted. DRBD's handler may not have run yet, or there may be none.
 */
export const soleHolders = (disks: readonly ReplicatedDisk[], status: Status) =>
  disks.flatMap((volume) => {
    const claim = status.overrides.find(({ kind, resource }) => kind === 'promotion' && resource === volume.resource);
    if (claim?.node) return { ...volume, node: claim.node };
    // Nyx remembers that a node has written alone, even if that node has died since.
    const outdated = status.replicas.filter((each) => each.resource === volume.resource && each.outdated);
    const [ahead, ...alike] = status.nodes.filter(({ name }) => !outdated.some(({ node }) => node === name));
    if (outdated.length > 0 && ahead && alike.length === 0) return { ...volume, node: ahead.name };
    const instances = status.resources.find(({ id }) => id === volume.primitive)?.instances ?? [];
    const [primary, ...others] = instances.filter(({ role }) => role === 'Promoted');
    const replica = status.replicas.find(
      ({ resource, node }) => resource === volume.resource && node === primary?.node,
    );
    const isAlone = others.length === 0 && partedVolumes([volume], status).length > 0;
    return isAlone && replica?.disk === 'UpToDate' ? { ...volume, node: replica.node } : [];
  });

/**
 * Returns the constraint that keeps Pacemaker from promoting the volume on another node, under the ID by which
 * `crm-unfence-peer.sh` removes it. Returns `null` if Pacemaker does not have the volume.
 */
export function banFor(cib: string, { resource, name, node }: ReplicatedDisk & { readonly node: string }) {
  const model = readCib(cib, { nowMs: 0, omitsUnsupported: true });
  const { nameOf, nodeNameOf } = convertCluster(model, readCorosyncConf(''));
  const clone = model.resources.find(({ id }) => nameOf(id) === resource)?.id;
  if (clone === undefined) return null;
  const holder = model.nodes.find((each) => nodeNameOf(each.name) === node)?.name ?? node;
  const [, major = '4', minor = '0'] = /validate-with="pacemaker-(\d+)\.(\d+)"/.exec(cib) ?? [];
  // Schema 3.7 introduced the new name of the role.
  const role = Number(major) * 100 + Number(minor) >= 307 ? 'Promoted' : 'Master';
  const prefix = `drbd-fence-by-handler-${name}`;
  const id = `${prefix}-${clone}`;
  const expression = `<expression attribute="#uname" operation="ne" value="${holder}" id="${prefix}-expr-${clone}"/>`;
  const rule = `<rule role="${role}" score="-INFINITY" id="${prefix}-rule-${clone}">${expression}</rule>`;
  return { id, xml: `<rsc_location rsc="${clone}" id="${id}">${rule}</rsc_location>` };
}

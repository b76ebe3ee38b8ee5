/** Finds the DRBD resources in a configuration. */
import { t } from '@nyx/foundation';
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { argumentOf, parseDrbdConf, statementsIn, withKeyword } from './drbd-conf.ts';
import { placedPrimitives } from './effective-meta.ts';
import { unsupportedFeaturesOf } from './unsupported-drbd.ts';

export const DRBD_AGENT = 'ocf:linbit:drbd';
/** The file in which `nyxctl replicate` keeps the kernel settings that DRBD needs. */
export const DRBD_SYSCTL_FILE = '/etc/sysctl.d/nyx-replication.conf';

/** The handlers from drbd-utils that call Pacemaker's programs, and so do not work in a Nyx cluster. */
export const PACEMAKER_DRBD_HANDLERS: readonly string[] = [
  'crm-fence-peer.sh',
  'crm-fence-peer.9.sh',
  'crm-unfence-peer.sh',
  'crm-unfence-peer.9.sh',
  'stonith_admin-fence-peer.sh',
];

/** How to replace {@link PACEMAKER_DRBD_HANDLERS}, as whole sentences. */
export const drbdHandlerRemedy = () =>
  t`Once Nyx manages the volume, set fence-peer to "/run/nyx/programs/drbd-fence-peer NAME" on every node, remove the unfence handler, and run \`drbdadm adjust NAME\`. In both places, NAME is the name of the DRBD resource (the parameter drbd_resource, such as r0).`;

export interface ReplicatedDisk {
  /** The resource ID shown to operators: the clone's ID if the resource is cloned. */
  readonly resource: string;
  /** The ID of the primitive that runs the DRBD agent. */
  readonly primitive: string;
  /** The DRBD resource name (`drbd_resource`). */
  readonly name: string;
}

export const replicatedDisks = (configuration: ClusterConfiguration): readonly ReplicatedDisk[] =>
  placedPrimitives(configuration).flatMap(({ primitive: { id, agent, parameters }, clone }) => {
    const name = parameters.drbd_resource;
    return agent === DRBD_AGENT && typeof name === 'string' ? [{ resource: clone?.id ?? id, primitive: id, name }] : [];
  });

/**
 * Returns the fencing policy of each DRBD resource, its unsupported features, and the program of its `fence-peer` handler
 * without the arguments, which may contain a secret. `dump` is the output of `drbdadm dump`.
 */
export function drbdPoliciesIn(dump: string) {
  const top = parseDrbdConf(dump);
  const common = withKeyword(top, 'common').flatMap(statementsIn);
  return withKeyword(top, 'resource').map((resource) => {
    const option = (key: string) => withKeyword([...statementsIn(resource), ...common], key).map(argumentOf)[0];
    return {
      name: argumentOf(resource),
      fencing: option('fencing') ?? 'dont-care',
      handler: option('fence-peer')?.match(/[^\s;]+/)?.[0] ?? null,
      unsupported: unsupportedFeaturesOf(resource, common),
    };
  });
}

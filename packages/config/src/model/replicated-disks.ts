/** Finds the DRBD resources in a configuration. */
import { t } from '@nyx/foundation';
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { placedPrimitives } from './effective-meta.ts';

export const DRBD_AGENT = 'ocf:linbit:drbd';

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
  t`Once Nyx manages the volume, set fence-peer to "/run/nyx/programs/drbd-fence-peer NAME" on every node, remove the unfence handler, and run drbdadm adjust NAME. In both places, NAME is the name of the DRBD resource (the parameter drbd_resource, such as r0).`;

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
 * Returns the fencing policy of each DRBD resource, and the program of its `fence-peer` handler without the arguments, which
 * may contain a secret. `dump` is the output of `drbdadm dump`, in which only the top-level sections are not indented.
 */
export function drbdPoliciesIn(dump: string): { name: string; fencing: string; handler: string | null }[] {
  const common = /^common \{.*?^\}/ms.exec(dump)?.[0] ?? '';
  return [...dump.matchAll(/^resource "?([^\s"]+)"? \{.*?^\}/gms)].map(([own, name = '']) => {
    const option = (key: string) => new RegExp(`^\\s+${key}\\s+"?([^\\s";]+)`, 'm').exec(own + common)?.[1];
    return { name, fencing: option('fencing') ?? 'dont-care', handler: option('fence-peer') ?? null };
  });
}

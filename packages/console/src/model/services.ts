/** Groups resources into services. A service is a resource group, or a resource outside any group. */
import type { ResourceStatus, StatusView } from '@nyx/crm/contract';

export interface Service {
  readonly id: string;
  /** The resources of the service, in start order. */
  readonly members: readonly ResourceStatus[];
  /**
   * `changing`: a member is starting or stopping. `stopped`: stopped by an operator. `maintenance`: in maintenance mode.
   */
  readonly state: 'running' | 'changing' | 'down' | 'stopped' | 'maintenance';
  /** The node on which all members run; `null` if there is no single such node. */
  readonly node: string | null;
  /** The ISO timestamp since which all members have been running on that node. */
  readonly since: string | null;
}

const isStopped = ({ overrides }: StatusView, { id, group }: ResourceStatus): boolean =>
  overrides.some(({ kind, resource }) => kind === 'stop' && (resource === id || resource === group));

function stateOf(status: StatusView, members: readonly ResourceStatus[]): Service['state'] {
  if (status.replicas.some(({ frozen, resource }) => frozen && members.some(({ id }) => id === resource)))
    return 'down';
  if (members.every(({ state }) => state === 'started')) return 'running';
  const missing = members.filter(({ state }) => state !== 'started' && state !== 'maintenance');
  if (missing.every((member) => isStopped(status, member) && member.state === 'stopped'))
    return members.some(({ state }) => state === 'maintenance') ? 'maintenance' : 'stopped';
  return missing.some(({ state }) => state === 'starting' || state === 'stopping') ? 'changing' : 'down';
}

/** Returns the services in configuration order. */
export function servicesOf(status: StatusView): readonly Service[] {
  const byId = Map.groupBy(status.resources, ({ id, group }) => group ?? id);
  return [...byId].map(([id, members]) => {
    const [first] = members;
    const node = first?.node ?? null;
    const isTogether = members.every((member) => member.state === 'started' && member.node === node);
    const since = members.flatMap((member) => member.since ?? []).sort();
    return {
      id,
      members,
      state: stateOf(status, members),
      node: isTogether ? node : null,
      since: isTogether ? (since.at(-1) ?? null) : null,
    };
  });
}

/** True if the resource is running, starting or stopping on the node, or was last seen there. */
export const isAt = ({ instances, node }: ResourceStatus, name: string): boolean =>
  instances === null || instances.length === 0 ? node === name : instances.some((instance) => instance.node === name);

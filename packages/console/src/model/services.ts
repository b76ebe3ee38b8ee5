/** What people call a service: a group, or a resource that is in none. */
import type { ResourceStatus, StatusView } from '@nyx/crm/contract';

export interface Service {
  readonly id: string;
  /** In the order in which they are started. */
  readonly members: readonly ResourceStatus[];
  /** `changing`: something is done with it that ends by itself. `stopped`: people want it so. */
  readonly state: 'running' | 'changing' | 'down' | 'stopped' | 'left-alone';
  /** Where it runs as a whole, or `null`. A clone runs in several places. */
  readonly node: string | null;
  /** Since when it runs there as a whole; an ISO date. */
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
    return members.some(({ state }) => state === 'maintenance') ? 'left-alone' : 'stopped';
  return missing.some(({ state }) => state === 'starting' || state === 'stopping') ? 'changing' : 'down';
}

/** The services in the order of the configuration. */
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

/** Whether a resource has something on the node: runs there, is started or stopped there, or was last seen there. */
export const isAt = ({ instances, node }: ResourceStatus, name: string): boolean =>
  instances === null || instances.length === 0 ? node === name : instances.some((instance) => instance.node === name);

/** Sorts and searches the rows of the table of services. */
import type { HealthSeverity, HealthState, ResourceStatus, ServiceStatus, StatusView } from '@nyx/contract';
import { presencesOf, type Tone, toneOfHealth } from './placement.ts';

export interface ServiceRow {
  readonly service: ServiceStatus;
  /** The resources of the service in start order, followed by its dependencies. */
  readonly members: readonly ResourceStatus[];
  /** The members that match the search. Empty if the name, a node or an address of the service already match. */
  readonly matches: readonly ResourceStatus[];
}

const URGENCY: readonly HealthSeverity[] = ['critical', 'unknown', 'warning', 'ok'];
const OUTAGES: readonly HealthState[] = ['unknown', 'down'];

const byUrgency = (a: ServiceStatus, b: ServiceStatus): number =>
  OUTAGES.indexOf(b.state) - OUTAGES.indexOf(a.state) || URGENCY.indexOf(a.severity) - URGENCY.indexOf(b.severity);

/** Failed fencing is critical for every service. Those that still run must not look like those that are down. */
export const toneOfService = (service: ServiceStatus): Tone =>
  service.state === 'no-redundancy' ? 'warn' : toneOfHealth(service);

/**
 * Returns the services that match every word of `query`, ignoring case: the most urgent first, and otherwise in the
 * manager's order. A word matches part of the name of a service, group, resource, node or agent,
 * or of a floating address.
 */
export function serviceRowsOf(status: StatusView, query: string): readonly ServiceRow[] {
  const words = query.toLowerCase().split(/\s+/);
  const isMatch = (names: readonly (string | null)[]): boolean =>
    words.every((word) => names.some((name) => name?.toLowerCase().includes(word)));
  const byId = new Map(status.resources.map((resource) => [resource.id, resource]));
  return status.services.toSorted(byUrgency).flatMap((service) => {
    const members = [...service.resources, ...service.dependencies].flatMap((id) => byId.get(id) ?? []);
    if (isMatch([service.id, ...service.nodes, ...service.addresses])) return [{ service, members, matches: [] }];
    const matches = members.filter((each) =>
      isMatch([service.id, each.id, each.group, each.agent, ...presencesOf(status, each).map(({ node }) => node)]),
    );
    return matches.length === 0 ? [] : [{ service, members, matches }];
  });
}

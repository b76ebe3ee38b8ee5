/** Finds the time from which the clock on the Cluster screen counts. */
import type { JournalEntry, ServiceStatus } from '@nyx/crm/contract';

type Service = Pick<ServiceStatus, 'id' | 'resources' | 'dependencies'>;

/**
 * Returns the start of the current outage according to the event log: the lost node's last response, or the resource's
 * failure.
 */
export function outageStartMs(journal: readonly JournalEntry[], services: readonly Service[]): number | null {
  const names = services.flatMap(({ id, resources, dependencies }) => [id, ...resources, ...dependencies]);
  const back = journal.findLastIndex(({ kind }) => kind === 'settled');
  // An ongoing outage may have begun before the last `settled` event, because the cluster also logs that event when it
  // is blocked and can do nothing more.
  const lastServiceEvent = journal.findLast(
    ({ kind, resource }) => kind.startsWith('service-') && names.includes(resource ?? ''),
  );
  const lasting =
    lastServiceEvent?.kind === 'service-down'
      ? (journal.find(({ seq }) => seq === lastServiceEvent.cause) ?? lastServiceEvent)
      : undefined;
  const cause =
    lasting ??
    journal
      .slice(back + 1)
      .find(
        ({ kind, resource, data }) =>
          kind === 'node-lost' ||
          (resource !== null && names.includes(resource) && (kind === 'failure' || data.operation === 'stop')),
      );
  if (!cause) return null;
  const { silentMs = 0 } = cause.data;
  return Date.parse(cause.at) - (typeof silentMs === 'number' ? silentMs : 0);
}

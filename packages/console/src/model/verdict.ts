/** Determines the headline of the Cluster screen: the most important fact about the cluster, and its severity. */
import type { JournalEntry, StatusView } from '@nyx/crm/contract';
import { type Service, servicesOf } from './services.ts';

/** The headline as data. The translations turn it into a sentence. */
export type ClusterVerdict =
  | { readonly type: 'runs'; readonly tone: 'good' | 'warn'; readonly services: readonly Service[] }
  | {
      readonly type: 'down';
      readonly tone: 'bad' | 'busy';
      readonly services: readonly Service[];
      readonly sinceMs: number | null;
      /**
       * False if the state of the services is unknown: an unreachable node may be partitioned and still serving
       * clients.
       */
      readonly isCertain: boolean;
    }
  | { readonly type: 'apart'; readonly tone: 'warn' | 'bad'; readonly reason: string }
  | { readonly type: 'stopped' | 'unwatched'; readonly tone: 'warn'; readonly services: readonly Service[] }
  | { readonly type: 'maintenance'; readonly tone: 'warn' }
  | { readonly type: 'empty'; readonly tone: 'good' };

/**
 * Returns the start of the current outage according to the event log: the lost node's last response, or the resource's
 * failure.
 */
export function outageStartMs(journal: readonly JournalEntry[], services: readonly Service[]): number | null {
  const names = services.flatMap(({ id, members }) => [id, ...members.map((member) => member.id)]);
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

export const isClusterInMaintenance = ({ overrides }: StatusView): boolean =>
  overrides.some(({ kind, node, resource }) => kind === 'maintenance' && node === null && resource === null);

const mayRun = ({ members }: Service): boolean =>
  members.some(({ state }) => state === 'unknown') &&
  members.every(({ state }) => state === 'unknown' || state === 'started');

export function clusterVerdictOf(status: StatusView, journal: readonly JournalEntry[]): ClusterVerdict {
  const { manager, quorum, nodes } = status;
  const services = servicesOf(status);
  if (manager.state === 'down' || manager.state === 'refused')
    return { type: 'apart', tone: 'bad', reason: manager.reason };
  if (manager.state === 'joining') return { type: 'apart', tone: 'warn', reason: manager.reason };
  if (!quorum.quorate) return { type: 'apart', tone: 'bad', reason: quorum.reason };
  const missing = services.filter(({ state }) => state === 'down' || state === 'changing');
  if (missing.length > 0) {
    const tone = missing.every(({ state }) => state === 'changing') ? 'busy' : 'bad';
    const away = missing.filter((service) => !mayRun(service));
    const isCertain = away.length > 0;
    const named = isCertain ? away : missing;
    return { type: 'down', tone, services: named, sinceMs: outageStartMs(journal, named), isCertain };
  }
  if (isClusterInMaintenance(status)) {
    return { type: 'maintenance', tone: 'warn' };
  }
  if (services.length === 0) return { type: 'empty', tone: 'good' };
  const unwatched = services.filter(({ state }) => state === 'maintenance');
  if (unwatched.length > 0) return { type: 'unwatched', tone: 'warn', services: unwatched };
  const running = services.filter(({ state }) => state !== 'stopped');
  if (running.length === 0) return { type: 'stopped', tone: 'warn', services };
  const isSafe = nodes.every(({ state }) => state === 'online') && status.takeoverGaps?.length === 0;
  return { type: 'runs', tone: isSafe && status.warnings.length === 0 ? 'good' : 'warn', services: running };
}

/** Returns the key of the short status label that is shown above the headline and in the tab title. */
export function statusLabelOf(verdict: ClusterVerdict): ClusterVerdict['tone'] | 'uncertain' | 'held' {
  if (verdict.type === 'down' && !verdict.isCertain) return 'uncertain';
  return ['stopped', 'unwatched', 'maintenance'].includes(verdict.type) ? 'held' : verdict.tone;
}

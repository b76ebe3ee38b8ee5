/** The one sentence that is true of the cluster now, and how much it matters. */
import type { JournalEntry, StatusView } from '@nyx/crm/contract';
import { type Service, servicesOf } from './services.ts';

/** What there is to say first; the texts make the sentence of it. */
export type Truth =
  | { readonly type: 'runs'; readonly tone: 'good' | 'warn'; readonly services: readonly Service[] }
  | {
      readonly type: 'down';
      readonly tone: 'bad' | 'busy';
      readonly services: readonly Service[];
      readonly sinceMs: number | null;
      /** False where nothing is known of them: a node that is silent may be cut off, and serve on. */
      readonly isCertain: boolean;
    }
  | { readonly type: 'apart'; readonly tone: 'warn' | 'bad'; readonly reason: string }
  | { readonly type: 'stopped' | 'unwatched'; readonly tone: 'warn'; readonly services: readonly Service[] }
  | { readonly type: 'left-alone'; readonly tone: 'warn' }
  | { readonly type: 'empty'; readonly tone: 'good' };

/** When the service was last there, by the journal: the last sign of life of a node, or the failure itself. */
export function awaySinceMs(journal: readonly JournalEntry[], services: readonly Service[]): number | null {
  const names = services.flatMap(({ id, members }) => [id, ...members.map((member) => member.id)]);
  const back = journal.findLastIndex(({ kind }) => kind === 'settled');
  // A cluster that can do no more has settled too, and the outage goes on.
  const told = journal.findLast(({ kind, resource }) => kind.startsWith('service-') && names.includes(resource ?? ''));
  const lasting = told?.kind === 'service-down' ? (journal.find(({ seq }) => seq === told.cause) ?? told) : undefined;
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

export const isClusterLeftAlone = ({ overrides }: StatusView): boolean =>
  overrides.some(({ kind, node, resource }) => kind === 'maintenance' && node === null && resource === null);

const mayRun = ({ members }: Service): boolean =>
  members.some(({ state }) => state === 'unknown') &&
  members.every(({ state }) => state === 'unknown' || state === 'started');

export function truthOf(status: StatusView, journal: readonly JournalEntry[]): Truth {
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
    return { type: 'down', tone, services: named, sinceMs: awaySinceMs(journal, named), isCertain };
  }
  if (isClusterLeftAlone(status)) {
    return { type: 'left-alone', tone: 'warn' };
  }
  if (services.length === 0) return { type: 'empty', tone: 'good' };
  const unwatched = services.filter(({ state }) => state === 'left-alone');
  if (unwatched.length > 0) return { type: 'unwatched', tone: 'warn', services: unwatched };
  const running = services.filter(({ state }) => state !== 'stopped');
  if (running.length === 0) return { type: 'stopped', tone: 'warn', services };
  const isSafe = nodes.every(({ state }) => state === 'online') && status.takeoverGaps?.length === 0;
  return { type: 'runs', tone: isSafe && status.warnings.length === 0 ? 'good' : 'warn', services: running };
}

/** The truth in a word. */
export function moodOf(truth: Truth): Truth['tone'] | 'uncertain' | 'held' {
  if (truth.type === 'down' && !truth.isCertain) return 'uncertain';
  return ['stopped', 'unwatched', 'left-alone'].includes(truth.type) ? 'held' : truth.tone;
}

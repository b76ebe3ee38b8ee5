/** The events that operators are alerted to by default: whether the services run, and whether they could fail over. */
import { listed } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { Phrase, renderPhrase } from './phrases.ts';
import { describeUnavailable, type UnavailableNode } from './resource-phrases.ts';
import { type EventOf, event, isOrAre, type Names } from './template.ts';

/** A takeover gap as it is replicated. The status shows it with its reason rendered. */
export const RecordedGap = Type.Object({ node: Type.String(), resources: Type.Array(Type.String()), why: Phrase });
export type RecordedGap = Static<typeof RecordedGap>;

/** Why a service is down. */
export type OutageCause = Readonly<
  | { type: 'replica-frozen'; reason: Phrase; remedy: Phrase }
  | { type: 'unreachable'; node: string; reason: string }
  | { type: 'node-lost'; node: string; awaitsFencing: boolean }
  | { type: 'awaits-witness' | 'awaits-watchdog'; node: string }
  | { type: 'failed'; resource: string; node: string; operation: string; reason: string }
  | { type: 'no-node'; nodes: readonly UnavailableNode[] }
  | {
      type: 'stopped';
      lastNode: string | null;
      lastNodeState: UnavailableNode['state'] | null;
      startingOn: string | null;
      /** The reason, if the resource is blocked. */
      blockedBy: Phrase | null;
    }
>;

function describeCause(cause: OutageCause): string {
  switch (cause.type) {
    case 'replica-frozen':
      return `${renderPhrase(cause.reason)}. ${renderPhrase(cause.remedy)}.`;
    case 'unreachable':
      return `Clients cannot reach ${cause.node}: ${cause.reason}.`;
    case 'node-lost':
      return cause.awaitsFencing
        ? `It was running on ${cause.node}, which is not responding and has not been fenced yet. If ${cause.node} is powered off, run: nyxctl recover.`
        : `It was running on ${cause.node}, which is not responding.`;
    case 'awaits-witness':
      return `${cause.node} is absent, and the witness has not allowed its peer to continue alone. Check the witness, and run on both nodes: nyxctl status.`;
    case 'awaits-watchdog':
      return `It was running on ${cause.node}, which is not responding. Nyx takes over when the watchdog of ${cause.node} has expired.`;
    case 'failed':
      return cause.operation === 'monitor'
        ? `${cause.resource} failed on ${cause.node}: ${cause.reason}.`
        : `${cause.resource} failed to ${cause.operation} on ${cause.node}: ${cause.reason}.`;
    case 'no-node':
      return `No node can run it: ${cause.nodes.map(describeUnavailable).join(', ')}.`;
    case 'stopped': {
      const { lastNode: node, lastNodeState: state, startingOn } = cause;
      const blockedBy = cause.blockedBy && renderPhrase(cause.blockedBy);
      const but = node !== null && state !== null ? `, but ${describeUnavailable({ node, state })}` : '';
      const last = node === null ? 'It has never been started.' : `It was running on ${node}${but}.`;
      if (startingOn !== null) return `${last} It is starting on ${startingOn}.`;
      return blockedBy === null ? last : `${last} ${blockedBy.charAt(0).toUpperCase()}${blockedBy.slice(1)}.`;
    }
  }
}

/** Rounds to one unit: `6 seconds`, `3 minutes`. */
function roundedDuration(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const [count, unit] =
    seconds < 120
      ? [seconds, 'second']
      : seconds < 7200
        ? [Math.round(seconds / 60), 'minute']
        : [Math.round(seconds / 3600), 'hour'];
  return `${count} ${unit}${count === 1 ? '' : 's'}`;
}

function describeDowntime(ms: number | null, isEstimated: boolean): string {
  if (ms === null) return 'The downtime is unknown.';
  const time = ms < 1000 ? 'less than a second' : `${isEstimated ? 'about ' : ''}${roundedDuration(ms)}`;
  return isEstimated ? `Estimated downtime: ${time}.` : `Clients got no response for ${time}.`;
}

/** An alert may be read on a phone, so it gives only the first reasons. */
const REASONS_MAX = 2;

export const SERVICE_EVENTS = {
  'service-down': event<{ services: Names; isCertain: boolean; causes: readonly OutageCause[] }>(
    'service-down',
    ({ services, isCertain, causes }) => {
      const all = [...new Set(causes.map(describeCause))];
      // Resources that were lost together can differ only in a sentence at the end, such as where they are starting.
      const isRepeated = (reason: string): boolean => all.some((other) => other.startsWith(`${reason} `));
      const reasons = all.filter((reason) => !isRepeated(reason)).slice(0, REASONS_MAX);
      return `${listed(services)} ${isCertain ? isOrAre(services) : 'may be'} down. ${reasons.join(' ')}`;
    },
  ),
  'service-back': event<{ services: Names; nodes: Names; downtimeMs: number | null; isEstimated: boolean }>(
    'service-back',
    ({ services, nodes, downtimeMs, isEstimated }) => {
      const where = nodes.length === 0 ? '' : ` on ${listed(nodes)}`;
      return downtimeMs === 0
        ? `${listed(services)} ${isOrAre(services)} running${where}. There was no outage.`
        : `${listed(services)} ${isOrAre(services)} running again${where}. ${describeDowntime(downtimeMs, isEstimated)}`;
    },
  ),
  'redundancy-lost': event<{ gaps: readonly RecordedGap[] }>('redundancy-lost', ({ gaps }) =>
    gaps
      .slice(0, REASONS_MAX)
      .map(
        ({ node, resources, why }) =>
          `No failover is possible for ${listed(resources)} on ${node}: ${renderPhrase(why)}.`,
      )
      .join(' '),
  ),
  'redundancy-back': event('redundancy-back', () => 'Failover is possible again.'),
  'witness-lost': event<{ reason: Phrase; consequence: Phrase }>(
    'witness-lost',
    ({ reason, consequence }) => `${renderPhrase(reason)}. Until that is fixed, ${renderPhrase(consequence)}.`,
  ),
  'witness-back': event('witness-back', () => 'Both nodes can use the witness again.'),
};

export type ServiceEvent = EventOf<typeof SERVICE_EVENTS>;

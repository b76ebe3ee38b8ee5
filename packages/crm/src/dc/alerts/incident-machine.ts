/**
 * The state machine of one incident. Its input is the health of its subject at each review.
 *
 * | state        | meaning                                                                             |
 * |--------------|-------------------------------------------------------------------------------------|
 * | `suspected`  | The service's node is unreachable. The service may still be running there.          |
 * | `reappeared` | The resources of a suspected service run, and the client probe has yet to confirm.  |
 * | `down`       | The service is down, or the problem is present.                                     |
 * | `stopped`    | The service is stopped on purpose, which is an outage but causes no alert.          |
 * | `confirming` | The resources run again, and the client probe has yet to confirm.                   |
 * | `ended`      | The subject is healthy. `incidents.ts` removes the incident once that has lasted.   |
 */

import type { ServiceHealth } from '../../health/services.ts';
import type { ServiceIncident } from '../../replicated/messages/alert-messages.ts';
import type { Moment } from '../../replicated/messages/moment.ts';
import {
  blankIncident,
  isAlerted,
  isOpen,
  isRoutine,
  isService,
  isUncertain,
} from '../../replicated/state/incidents.ts';

/** How much later than an outage its cause can seem to have begun. */
const SAME_FAULT_MS = 3000;
/** How much the offset between a steady wall clock and cluster time can vary. */
const SAME_CLOCK_MS = 500;

type State = ServiceIncident['state'];
/** `unreachable` is an uncertain `down`. `running` is `up` before the client probe has confirmed it. */
type Input = ServiceHealth['is'] | 'unreachable' | 'running';
type Guard = (incident: ServiceIncident, health: ServiceHealth) => boolean;

interface Transition {
  readonly from: readonly State[];
  readonly on: readonly Input[];
  readonly when?: readonly Guard[];
  /** `closed` ends and removes the incident at once, so that a later outage gets a record of its own. */
  readonly to: State | 'closed';
}

const isUnalerted: Guard = (incident) => !isAlerted(incident);
const isProblem: Guard = ({ subject }) => !isService(subject);
const hadNoDowntime: Guard = ({ lastHealthyMs, recoveredMs }) => lastHealthyMs === recoveredMs;
const placesOf = (health: ServiceHealth): readonly string[] => (health.is === 'maintenance' && health.lastSeenOn) || [];
const isSeen: Guard = (_, health) => placesOf(health).length > 0;
const isSeenInPlace: Guard = ({ node }, health) => placesOf(health).includes(node ?? '');
const hasOtherCause: Guard = ({ causeSeq }, health) =>
  health.is === 'down' &&
  (health.causeSeq === null ? health.isSudden && health.cause?.type === 'unanswered' : health.causeSeq !== causeSeq);

const UNCERTAIN: readonly State[] = ['suspected', 'reappeared'];
const OPEN: readonly State[] = [...UNCERTAIN, 'down', 'stopped', 'confirming'];
const ANY: readonly State[] = [...OPEN, 'ended'];

/** The first row that matches applies. Without one, the incident stays as it is. */
const TRANSITIONS: readonly Transition[] = [
  // A relapse continues the incident, unless it has another cause or follows planned work.
  { from: ['ended'], on: ['down', 'unreachable'], when: [hasOtherCause], to: 'closed' },
  { from: ['ended'], on: ['down', 'unreachable', 'stopped', 'maintenance'], when: [isRoutine], to: 'closed' },
  { from: ['ended'], on: ['unreachable'], when: [hadNoDowntime], to: 'suspected' },
  // An outage that has been certain stays certain.
  { from: UNCERTAIN, on: ['unreachable'], to: 'suspected' },
  { from: ANY, on: ['down', 'unreachable'], to: 'down' },

  // The problem no longer needs an operator.
  { from: ANY, on: ['stopped'], when: [isProblem, isUnalerted], to: 'closed' },
  // The suspicion was wrong.
  { from: UNCERTAIN, on: ['stopped'], when: [isUnalerted], to: 'closed' },
  { from: UNCERTAIN, on: ['maintenance'], when: [isUnalerted, isSeenInPlace], to: 'closed' },
  // An interruption that stayed open would count the whole maintenance window as downtime.
  { from: OPEN, on: ['maintenance'], when: [isRoutine, isSeen], to: 'closed' },
  // Stopping a failed service does not bring it back for its clients, so that outage stays `down`.
  { from: OPEN, on: ['stopped', 'maintenance'], when: [isRoutine], to: 'stopped' },

  { from: ['suspected'], on: ['running'], to: 'reappeared' },
  { from: ['down', 'stopped'], on: ['running'], to: 'confirming' },
  { from: ['reappeared'], on: ['unknown', 'stopped', 'maintenance'], to: 'suspected' },
  { from: ['confirming'], on: ['unknown', 'stopped', 'maintenance'], to: 'down' },
  { from: OPEN, on: ['up'], to: 'ended' },
];

function inputOf(health: ServiceHealth): Input {
  if (health.is === 'down' && health.isUncertain) return 'unreachable';
  return health.is === 'unknown' && health.isRecovering ? 'running' : health.is;
}

/** Returns the incident that begins with this health, or `null` if none does. */
export function openIncident(subject: string, health: ServiceHealth, now: Moment): ServiceIncident | null {
  const blank = blankIncident(subject, now);
  if (health.is === 'stopped' && health.stop)
    return { ...blank, ...health.stop, state: 'stopped', origin: 'planned', lastHealthyMs: now.clusterMs };
  if (health.is !== 'down') return null;
  return {
    ...blank,
    state: health.isUncertain ? 'suspected' : 'down',
    origin: health.isSudden ? 'unplanned' : 'planned',
    lastHealthyMs: health.lastUpAgoMs === null ? null : now.clusterMs - health.lastUpAgoMs,
    node: health.node,
    causeSeq: health.causeSeq,
  };
}

/** Takes one transition. The returned incident is `before` itself if nothing has changed. */
export function stepIncident(before: ServiceIncident, health: ServiceHealth, now: Moment) {
  const input = inputOf(health);
  const to = TRANSITIONS.find(
    ({ from, on, when = [] }) =>
      from.includes(before.state) && on.includes(input) && when.every((holds) => holds(before, health)),
  )?.to;
  const after = to ? enter(to, before, health, now) : before;
  const isSame = Object.entries(after).every(([key, value]) => Reflect.get(before, key) === value);
  return { incident: isSame ? before : after, isClosed: to === 'closed' };
}

/** Ends an incident, at the time since which its resources have been running, or else now. */
export function endIncident(incident: ServiceIncident, { epochMs, clusterMs }: Moment): ServiceIncident {
  if (!isOpen(incident)) return incident;
  const recoveredMs = incident.recoveredMs ?? clusterMs;
  // The history should show the beginning that the first alert has named, unless that was by another clock.
  const isSameClock = Math.abs(epochMs - clusterMs - incident.epochOffsetMs) < SAME_CLOCK_MS;
  const epochOffsetMs = isSameClock ? incident.epochOffsetMs : epochMs - clusterMs;
  return { ...incident, state: 'ended', recoveredMs, epochOffsetMs };
}

function enter(state: Transition['to'], before: ServiceIncident, health: ServiceHealth, now: Moment): ServiceIncident {
  // The time for which a service was stopped on purpose does not count toward its alert.
  const notedMs = before.state === 'stopped' ? now.clusterMs : before.notedMs;
  switch (state) {
    case 'suspected':
    case 'down':
      return { ...withFault(before, health, now), state, notedMs, recoveredMs: null };
    case 'stopped':
      return { ...before, state, recoveredMs: null };
    case 'reappeared':
    case 'confirming':
      return { ...before, state, notedMs, recoveredMs: now.clusterMs };
    case 'ended':
    case 'closed': {
      const ended = endIncident(before, now);
      // A service that is found where it was, or is stopped in order, has kept running while its node was unreachable.
      const hasKeptRunning = isUncertain(before) && (health.is !== 'up' || before.node === health.node);
      return hasKeptRunning ? { ...ended, origin: 'planned', lastHealthyMs: ended.recoveredMs } : ended;
    }
  }
}

/** A fault makes an incident unplanned, and may supply its cause. */
function withFault(incident: ServiceIncident, health: ServiceHealth, now: Moment): ServiceIncident {
  // A silent probe is only a symptom, and a service may take a while to answer after a planned start.
  if (health.is !== 'down' || !health.isSudden || health.cause?.type === 'unanswered') return incident;
  // A node that is lost during a hang did not cause it. A failed monitor is taken for the same fault, however late.
  const beganMs = now.clusterMs - (health.lastUpAgoMs ?? Infinity);
  const isSameFault = health.cause?.type === 'failed' || beganMs <= incident.notedMs + SAME_FAULT_MS;
  // A probe can notice a failure before the monitor, and the loss of a node is detected before its event is logged.
  return { ...incident, origin: 'unplanned', causeSeq: incident.causeSeq ?? (isSameFault ? health.causeSeq : null) };
}

/**
 * Computes when the result of a time-based condition may next change, so that the scheduler can run again at that time.
 */
import type { Condition, DateCondition, DateSpec } from '../model/rule.ts';
import { boundsOf } from './evaluate.ts';
import { type Clock, offsetLastsUntil, utcOffsetMs } from './time-zone.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/**
 * Returns the first time after the clock's at which the condition's result may change, in milliseconds since the Unix
 * epoch, or `null` if it never will.
 */
export function nextChange(condition: Condition, clock: Clock): number | null {
  const moments = momentsOf(condition, clock).filter((moment) => moment > clock.nowMs);
  return moments.length === 0 ? null : Math.min(...moments);
}

function momentsOf(condition: Condition, clock: Clock): readonly number[] {
  switch (condition.kind) {
    case 'and':
    case 'or':
      return condition.parts.flatMap((part) => momentsOf(part, clock));
    case 'date':
      return momentsOfDate(condition, clock);
    default:
      return [];
  }
}

/**
 * Dates are compared in whole seconds, so a condition with an inclusive bound changes its result one second after that
 * bound.
 */
function momentsOfDate(condition: DateCondition, clock: Clock): readonly number[] {
  const { operation, spec } = condition;
  if (operation === 'date-spec') return spec ? [nextOf(stepOf(spec), clock)] : [];
  const [startMs, endMs] = boundsOf(condition, clock.timeZone);
  const second = (moment: number | undefined, after: number): readonly number[] =>
    moment === undefined ? [] : [(Math.floor(moment / SECOND) + after) * SECOND];
  if (operation === 'gt') return second(startMs, 1);
  if (operation === 'lt') return second(endMs, 0);
  return [...second(startMs, 0), ...second(endMs, 1)];
}

/** Returns when local time reaches the next multiple of `step`, or jumps for daylight saving time before that. */
function nextOf(step: number, { nowMs, timeZone }: Clock): number {
  const offset = utcOffsetMs(nowMs, timeZone);
  return offsetLastsUntil(nowMs, (Math.floor((nowMs + offset) / step) + 1) * step - offset, timeZone);
}

/** Returns the shortest interval of local time at which the fields of a date specification can change. */
function stepOf({ seconds, minutes, hours }: DateSpec): number {
  if (seconds) return SECOND;
  if (minutes) return MINUTE;
  return hours ? HOUR : DAY;
}

/**
 * Computes when the result of a time-based condition may next change, so that the scheduler can run again at that time.
 */
import type { Condition, DateCondition, DateSpec } from '../model/rule.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/**
 * Returns the first time after `nowMs` at which the condition's result may change, in milliseconds since the Unix
 * epoch, or `null` if it never will.
 */
export function nextChange(condition: Condition, nowMs: number): number | null {
  const moments = momentsOf(condition, nowMs).filter((moment) => moment > nowMs);
  return moments.length === 0 ? null : Math.min(...moments);
}

function momentsOf(condition: Condition, nowMs: number): readonly number[] {
  switch (condition.kind) {
    case 'and':
    case 'or':
      return condition.parts.flatMap((part) => momentsOf(part, nowMs));
    case 'date':
      return momentsOfDate(condition, nowMs);
    default:
      return [];
  }
}

/**
 * Dates are compared in whole seconds, so a condition with an inclusive bound changes its result one second after that
 * bound.
 */
function momentsOfDate({ operation, startMs, endMs, spec }: DateCondition, nowMs: number): readonly number[] {
  if (operation === 'date-spec') return spec ? [nextOf(stepOf(spec), nowMs)] : [];
  const second = (moment: number | undefined, after: number): readonly number[] =>
    moment === undefined ? [] : [(Math.floor(moment / SECOND) + after) * SECOND];
  if (operation === 'gt') return second(startMs, 1);
  if (operation === 'lt') return second(endMs, 0);
  return [...second(startMs, 0), ...second(endMs, 1)];
}

const nextOf = (step: number, nowMs: number): number => (Math.floor(nowMs / step) + 1) * step;

/**
 * Returns the shortest interval at which the fields of a date specification can change. In UTC all days have the same
 * length.
 */
function stepOf({ seconds, minutes, hours }: DateSpec): number {
  if (seconds) return SECOND;
  if (minutes) return MINUTE;
  return hours ? HOUR : DAY;
}

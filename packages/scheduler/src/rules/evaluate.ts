/**
 * Evaluates a rule condition against node attributes, the time, a resource and an operation. The caller applies the
 * outcome, such as a score or a parameter.
 */
import { assertNever } from '@nyx/foundation';
import type { ResourceAgent } from '../model/resource.ts';
import type { AttributeCondition, CalendarRange, Condition, DateCondition } from '../model/rule.ts';
import { attributeMatches } from './attribute-comparison.ts';
import { calendarFields } from './calendar.ts';
import { type Clock, instantOf, type TimeZone, utcOffsetMs } from './time-zone.ts';

/** The data that conditions are evaluated against. A condition on a missing field is false. */
export interface RuleContext extends Clock {
  /** Returns the value of a node attribute, including built-in ones such as `#uname`, or `null` if it is not set. */
  readonly nodeAttribute?: (name: string) => string | null;
  readonly agent?: ResourceAgent;
  readonly operation?: { readonly name: string; readonly intervalMs: number };
  readonly parameters?: Readonly<Record<string, string>>;
  readonly meta?: Readonly<Record<string, string>>;
}

export function holds(condition: Condition, context: RuleContext): boolean {
  switch (condition.kind) {
    case 'and':
      return condition.parts.every((part) => holds(part, context));
    case 'or':
      return condition.parts.some((part) => holds(part, context));
    case 'attribute':
      if (!context.nodeAttribute) return false;
      return attributeMatches(context.nodeAttribute(condition.attribute), condition, operandOf(condition, context));
    case 'date':
      return dateHolds(condition, context);
    case 'resource': {
      const agent = context.agent;
      if (!agent) return false;
      const matches = (wanted: string | undefined, actual: string | undefined) =>
        wanted === undefined || wanted === actual;
      return (
        matches(condition.class, agent.class) &&
        matches(condition.provider, agent.provider) &&
        matches(condition.type, agent.type)
      );
    }
    case 'operation': {
      const operation = context.operation;
      if (!operation || operation.name !== condition.name) return false;
      return condition.intervalMs === undefined || condition.intervalMs === operation.intervalMs;
    }
    default:
      return assertNever(condition, 'unhandled kind of rule condition');
  }
}

/** True if the result of the condition can differ between nodes. */
export function dependsOnNode(condition: Condition): boolean {
  if (condition.kind === 'attribute') return true;
  return (condition.kind === 'and' || condition.kind === 'or') && condition.parts.some(dependsOnNode);
}

/** True if the condition depends on the time, and not on the resource or operation. */
export function dependsOnTime(condition: Condition): boolean {
  const kinds = new Set(kindsIn(condition));
  return kinds.has('date') && !kinds.has('resource') && !kinds.has('operation');
}

const kindsIn = (condition: Condition): readonly Condition['kind'][] =>
  condition.kind === 'and' || condition.kind === 'or' ? condition.parts.flatMap(kindsIn) : [condition.kind];

/** Returns the value to compare with: the condition's own, or that of the parameter or meta attribute that it names. */
function operandOf({ value, valueSource = 'literal' }: AttributeCondition, context: RuleContext): string | null {
  if (value === undefined || valueSource === 'literal') return value ?? null;
  const settings = (valueSource === 'param' ? context.parameters : context.meta) ?? {};
  return Object.hasOwn(settings, value) ? (settings[value] ?? null) : null;
}

/** Returns the start and the end of a date condition as instants, in milliseconds since the Unix epoch. */
export function boundsOf(
  { startMs, endMs, isStartLocal, isEndLocal }: DateCondition,
  zone: TimeZone | undefined,
): readonly [startMs: number | undefined, endMs: number | undefined] {
  const resolved = (ms: number | undefined, isLocal = false) =>
    ms !== undefined && isLocal ? instantOf(ms, zone) : ms;
  return [resolved(startMs, isStartLocal), resolved(endMs, isEndLocal)];
}

function dateHolds(condition: DateCondition, { nowMs, timeZone }: Clock): boolean {
  const nowSecond = Math.floor(nowMs / 1000);
  const [start, end] = boundsOf(condition, timeZone).map((ms) => (ms === undefined ? ms : Math.floor(ms / 1000)));
  switch (condition.operation) {
    case 'gt':
      return start !== undefined && nowSecond > start;
    case 'lt':
      return end !== undefined && nowSecond < end;
    case 'in-range':
      return (start === undefined || nowSecond >= start) && (end === undefined || nowSecond <= end);
    default:
      return specHolds(condition, nowMs + utcOffsetMs(nowMs, timeZone));
  }
}

function specHolds(condition: DateCondition, localMs: number): boolean {
  const spec = condition.spec;
  if (!spec) return false;
  const fields = calendarFields(localMs);
  const inside = (range: CalendarRange | undefined, value: number): boolean =>
    range === undefined || (value >= (range.from ?? -Infinity) && value <= (range.to ?? Infinity));
  return (
    inside(spec.seconds, fields.seconds) &&
    inside(spec.minutes, fields.minutes) &&
    inside(spec.hours, fields.hours) &&
    inside(spec.monthdays, fields.day) &&
    inside(spec.weekdays, fields.weekday) &&
    inside(spec.yeardays, fields.yearDay) &&
    inside(spec.months, fields.month) &&
    inside(spec.weeks, fields.week) &&
    inside(spec.years, fields.year) &&
    inside(spec.weekyears, fields.weekYear)
  );
}

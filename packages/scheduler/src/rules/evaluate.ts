/**
 * Evaluates a rule condition against node attributes, the time, a resource and an operation. The caller applies the
 * outcome, such as a score or a parameter.
 */
import { assertNever } from '@nyx/foundation';
import type { ResourceAgent } from '../model/resource.ts';
import type { AttributeCondition, CalendarRange, Condition, DateCondition } from '../model/rule.ts';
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
      return context.nodeAttribute !== undefined && attributeHolds(condition, context, context.nodeAttribute);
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

function referenceValue(condition: AttributeCondition, context: RuleContext): string | null {
  const value = condition.value ?? null;
  if (value === null) return null;
  const ownOf = (values: Readonly<Record<string, string>> = {}): string | null =>
    Object.hasOwn(values, value) ? (values[value] ?? null) : null;
  if (condition.valueSource === 'param') return ownOf(context.parameters);
  if (condition.valueSource === 'meta') return ownOf(context.meta);
  return value;
}

function attributeHolds(
  condition: AttributeCondition,
  context: RuleContext,
  attribute: (name: string) => string | null,
): boolean {
  const actual = attribute(condition.attribute);
  switch (condition.comparison) {
    case 'defined':
      return actual !== null;
    case 'notDefined':
      return actual === null;
    default: {
      const reference = referenceValue(condition, context);
      const order = compareValues(actual, reference, condition);
      return order !== null && comparisonHolds(condition.comparison, order, actual === null || reference === null);
    }
  }
}

function comparisonHolds(comparison: AttributeCondition['comparison'], order: number, missing: boolean): boolean {
  switch (comparison) {
    case 'eq':
      return order === 0;
    case 'ne':
      return order !== 0;
    case 'lt':
      return !missing && order < 0;
    case 'lte':
      return !missing && order <= 0;
    case 'gt':
      return !missing && order > 0;
    case 'gte':
      return !missing && order >= 0;
    default:
      return false;
  }
}

const isNumeric = (text: string): boolean => /^\s*[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?\s*$/.test(text);
const sign = (value: number): number => (value < 0 ? -1 : value > 0 ? 1 : 0);

function compareValues(actual: string | null, reference: string | null, condition: AttributeCondition): number | null {
  if (actual === null || reference === null) return actual === reference ? 0 : actual === null ? -1 : 1;
  const ordering = condition.comparison !== 'eq' && condition.comparison !== 'ne';
  let type = condition.valueType ?? 'string';
  if (condition.valueType === undefined && ordering) {
    const decimal = actual.includes('.') || reference.includes('.');
    type = decimal ? 'number' : 'integer';
  }
  if ((type === 'number' || type === 'integer') && isNumeric(actual) && isNumeric(reference)) {
    const cut = type === 'integer' ? Math.trunc : (value: number) => value;
    return sign(cut(Number(actual)) - cut(Number(reference)));
  }
  if (type === 'version') return compareVersions(actual, reference);
  const left = actual.toLowerCase();
  const right = reference.toLowerCase();
  return left < right ? -1 : left > right ? 1 : 0;
}

export function compareVersions(left: string, right: string): number {
  const a = left.split('.').map((part) => Number.parseInt(part, 10) || 0);
  const b = right.split('.').map((part) => Number.parseInt(part, 10) || 0);
  for (let index = 0; index < Math.max(a.length, b.length); index += 1) {
    const difference = (a[index] ?? 0) - (b[index] ?? 0);
    if (difference !== 0) return sign(difference);
  }
  return 0;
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

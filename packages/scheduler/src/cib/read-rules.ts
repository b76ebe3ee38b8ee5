/** Reads rules from a CIB: `<rule>`, `<expression>`, `<date_expression>`, `<rsc_expression>` and `<op_expression>`. */
import {
  type AttributeComparison,
  CALENDAR_FIELDS,
  type CalendarRange,
  type Condition,
  type DateCondition,
  type DateSpec,
} from '../model/rule.ts';
import { addDuration, type CalendarDuration, parseDate } from '../rules/calendar.ts';
import { type CibDocument, readInterval, resolveReference } from './document.ts';
import { childOf, errorAt, type XmlElement } from './xml-tree.ts';

const COMPARISONS = new Map<string, AttributeComparison>(
  Object.entries({
    lt: 'lt',
    gt: 'gt',
    lte: 'lte',
    gte: 'gte',
    eq: 'eq',
    ne: 'ne',
    defined: 'defined',
    not_defined: 'notDefined',
  }),
);

/** Returns the rule's element, with references resolved, and its condition. */
export function readRule(document: CibDocument, written: XmlElement): RuleRead {
  return readNested(document, written, { depth: 0, parts: { count: 0 } });
}

interface RuleRead {
  readonly element: XmlElement;
  readonly condition: Condition;
}

/**
 * Tracks the depth and size of the rule being read. Both are limited because references can expand a short document
 * into a huge rule.
 */
interface Within {
  readonly depth: number;
  /** The number of expressions and nested rules read so far in the whole rule. */
  readonly parts: { count: number };
}

const DEPTH_MAX = 50;
const PARTS_MAX = 10_000;

function readNested(document: CibDocument, written: XmlElement, { depth, parts: read }: Within): RuleRead {
  if (depth > DEPTH_MAX) throw errorAt(written, `rules are nested more than ${DEPTH_MAX} deep`);
  const element = resolveReference(document, written);
  const parts: Condition[] = [];
  for (const child of element.children) {
    read.count += 1;
    if (read.count > PARTS_MAX) throw errorAt(written, `the rule has more than ${PARTS_MAX} parts`);
    const part = readPart(document, child, { depth: depth + 1, parts: read });
    if (part) parts.push(part);
  }
  const kind = element.attributes['boolean-op'] === 'or' ? 'or' : 'and';
  return { element, condition: { kind, parts } };
}

function readPart(document: CibDocument, written: XmlElement, within: Within): Condition | null {
  switch (written.name) {
    case 'rule':
      return readNested(document, written, within).condition;
    case 'expression':
      return readExpression(resolveReference(document, written));
    case 'date_expression':
      return readDate(resolveReference(document, written));
    case 'rsc_expression': {
      const { class: agentClass, provider, type } = written.attributes;
      return {
        kind: 'resource',
        ...(agentClass === undefined ? {} : { class: agentClass }),
        ...(provider === undefined ? {} : { provider }),
        ...(type === undefined ? {} : { type }),
      };
    }
    case 'op_expression': {
      const interval = written.attributes.interval;
      return {
        kind: 'operation',
        name: written.attributes.name ?? '',
        ...(interval === undefined ? {} : { intervalMs: readInterval(interval) }),
      };
    }
    default:
      return null;
  }
}

function readExpression(element: XmlElement): Condition {
  const { attribute, operation, value, type } = element.attributes;
  const comparison = COMPARISONS.get(operation ?? '');
  if (attribute === undefined || comparison === undefined) {
    throw errorAt(
      element,
      'an expression needs an attribute and an operation (lt, gt, lte, gte, eq, ne, defined, not_defined)',
    );
  }
  const source = element.attributes['value-source'];
  return {
    kind: 'attribute',
    attribute,
    comparison,
    ...(value === undefined ? {} : { value }),
    ...(type === 'integer' || type === 'number' || type === 'version' || type === 'string' ? { valueType: type } : {}),
    ...(source === 'param' || source === 'meta' ? { valueSource: source } : {}),
  };
}

/** As in Pacemaker, a time without an offset is local time, but a date without a time is midnight UTC. */
function readMoment(element: XmlElement, name: 'start' | 'end') {
  const text = element.attributes[name];
  if (text === undefined) return undefined;
  const date = parseDate(text);
  if (date === null)
    throw errorAt(element, `"${text}" is not a date; use a format such as 2030-01-31 or 2030-01-31T08:00:00Z`);
  return { ms: date.ms, offsetMs: date.offsetMs, isLocal: date.hasTime && !date.hasOffset };
}

/** Reads a `<date_expression>`. Throws `NYX_SCHEDULER_INVALID_CIB` if a date or a range is invalid. */
export function readDate(element: XmlElement): DateCondition {
  const start = readMoment(element, 'start');
  let end = readMoment(element, 'end');
  const duration = childOf(element, 'duration');
  // Months count from the date as written, which may be in another month than the date in UTC.
  if (duration && start && !end)
    end = { ...start, ms: addDuration(start.ms + start.offsetMs, readDuration(duration)) - start.offsetMs };
  const written = (element.attributes.operation ?? 'in_range').replace('_', '-');
  const operation = written === 'gt' || written === 'lt' || written === 'date-spec' ? written : 'in-range';
  const spec = childOf(element, 'date_spec');
  return {
    kind: 'date',
    operation,
    ...(start && { startMs: start.ms }),
    ...(end && { endMs: end.ms }),
    ...(start?.isLocal && { isStartLocal: true }),
    ...(end?.isLocal && { isEndLocal: true }),
    ...(spec ? { spec: readSpec(spec) } : {}),
  };
}

function readDuration(element: XmlElement): CalendarDuration {
  const fields = ['years', 'months', 'weeks', 'days', 'hours', 'minutes', 'seconds'] as const;
  return Object.fromEntries(
    fields.flatMap((field) => {
      const text = element.attributes[field];
      return text === undefined ? [] : [[field, Number.parseInt(text, 10) || 0]];
    }),
  );
}

function readSpec(element: XmlElement): DateSpec {
  const spec: { -readonly [Field in keyof DateSpec]: CalendarRange } = {};
  for (const field of CALENDAR_FIELDS) {
    const text = element.attributes[field];
    if (text === undefined) continue;
    const match = /^(\d*)(-?)(\d*)$/.exec(text.trim());
    if (!match || text.trim() === '')
      throw errorAt(element, `"${text}" is not a range; use a format such as 9, 9-17, 9- or -17`);
    const [, from, dash, to] = match as unknown as [string, string, string, string];
    spec[field] = {
      ...(from === '' ? {} : { from: Number(from) }),
      ...(dash === '' ? { to: Number(from) } : to === '' ? {} : { to: Number(to) }),
    };
  }
  return spec;
}

/**
 * Parses and formats the text syntax of rule conditions, such as `rack = a and (pingd >= 1000 or not defined pingd)` or
 * `hours 9-17 and weekdays 1-5`.
 *
 * `docs/reference/configuration.md` describes the syntax. Double quotes are needed around a name or value that contains
 * spaces or operator characters, and around an attribute name that is a keyword.
 */
import { t } from '@nyx/foundation';
import {
  type AttributeComparison,
  type AttributeCondition,
  CALENDAR_FIELDS,
  type Condition,
  type DateCondition,
  type DateSpec,
} from '../model/rule.ts';
import { calendarFields, parseDate } from './calendar.ts';

export type ConditionReading =
  | { readonly ok: true; readonly condition: Condition }
  /**
   * `expected` is a noun phrase for the missing token. `found` is the text at that position, or empty at the end of the
   * input.
   */
  | { readonly ok: false; readonly expected: string; readonly found: string };

const OPERATORS: Readonly<Record<string, AttributeComparison>> = {
  '=': 'eq',
  '!=': 'ne',
  '<': 'lt',
  '<=': 'lte',
  '>': 'gt',
  '>=': 'gte',
};
const SIGNS = new Map(Object.entries(OPERATORS).map(([sign, comparison]) => [comparison, sign]));

/** Keywords that stand for built-in node attributes. */
const BUILT_IN: Readonly<Record<string, string>> = { node: '#uname' };

const VALUE_TYPES = ['text', 'integer', 'number', 'version'] as const;
const VALUE_SOURCES = ['parameter', 'meta'] as const;

/** The keywords that compare the current time with a date. `from` and `until` are inclusive. */
const MOMENTS = ['from', 'until', 'after', 'before'] as const;

interface Token {
  readonly text: string;
  readonly isQuoted: boolean;
}

const TOKEN = /\s*(?:"([^"]*)"|([()]|!=|<=|>=|[=<>])|([^\s()"=<>!]+))/y;
/** The maximum nesting depth of parentheses. */
const DEPTH_MAX = 20;

/** Parses a condition. On a syntax error, returns what was expected and what was found instead of throwing. */
export function readCondition(text: string): ConditionReading {
  const tokens: Token[] = [];
  TOKEN.lastIndex = 0;
  while (text.slice(TOKEN.lastIndex).trim() !== '') {
    const start = TOKEN.lastIndex;
    const match = TOKEN.exec(text);
    if (!match) return { ok: false, expected: t`a name, a value or an operator`, found: text.slice(start).trim() };
    const [, quoted, sign, word] = match;
    tokens.push({ text: quoted ?? sign ?? word ?? '', isQuoted: quoted !== undefined });
  }
  try {
    return { ok: true, condition: new ConditionReader(tokens).whole() };
  } catch (error) {
    if (error instanceof ConditionSyntaxError) return { ok: false, expected: error.expected, found: error.found };
    throw error;
  }
}

/** A syntax error. It aborts the parser and is always caught in `readCondition`. */
class ConditionSyntaxError extends Error {
  readonly expected: string;
  readonly found: string;
  constructor(expected: string, found: string) {
    super(expected);
    this.expected = expected;
    this.found = found;
  }
}

class ConditionReader {
  readonly #tokens: readonly Token[];
  #next = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  whole(): Condition {
    const condition = this.#combined('or', 0);
    if (this.#next < this.#tokens.length) this.#fail(t`\`and\` or \`or\``);
    return condition;
  }

  /** `and` has higher precedence than `or`. */
  #combined(kind: 'and' | 'or', depth: number): Condition {
    const part = (): Condition => (kind === 'or' ? this.#combined('and', depth) : this.#part(depth));
    const first = part();
    const parts = [first];
    while (this.#take(kind)) parts.push(part());
    return parts.length === 1 ? first : { kind, parts };
  }

  #part(depth: number): Condition {
    if (this.#take('(')) {
      if (depth === DEPTH_MAX) this.#fail(t`at most ${DEPTH_MAX} levels of parentheses`);
      const condition = this.#combined('or', depth + 1);
      if (!this.#take(')')) this.#fail('`)`');
      return condition;
    }
    if (this.#isComparison()) return this.#comparison();
    if (this.#take('not')) {
      if (!this.#take('defined')) this.#fail(t`\`defined\` after \`not\``);
      return { kind: 'attribute', attribute: this.#name(), comparison: 'notDefined' };
    }
    if (this.#take('defined')) return { kind: 'attribute', attribute: this.#name(), comparison: 'defined' };
    const moment = MOMENTS.find((word) => this.#take(word));
    if (moment !== undefined) return this.#moment(moment);
    const field = CALENDAR_FIELDS.find((word) => this.#take(word));
    if (field !== undefined) return { kind: 'date', operation: 'date-spec', spec: { [field]: this.#range() } };
    this.#name();
    return this.#fail(t`one of =, !=, <, <=, >, >=`);
  }

  /**
   * True if the token after the next one is a comparison operator. Checking this first lets an attribute have the same
   * name as a keyword.
   */
  #isComparison(): boolean {
    const after = this.#tokens[this.#next + 1];
    return after !== undefined && !after.isQuoted && Object.hasOwn(OPERATORS, after.text);
  }

  #comparison(): AttributeCondition {
    const attribute = this.#name();
    const comparison = OPERATORS[this.#tokens[this.#next++]?.text ?? ''] ?? this.#fail(t`a comparison`);
    const isValueNext = this.#tokens[this.#next + 1] !== undefined && !this.#isEnd(this.#next + 1);
    const type = isValueNext ? VALUE_TYPES.find((word) => this.#take(word)) : undefined;
    const source = isValueNext ? VALUE_SOURCES.find((word) => this.#take(word)) : undefined;
    return {
      kind: 'attribute',
      attribute,
      comparison,
      value: this.#word(t`a value`).text,
      ...(type === undefined ? {} : { valueType: type === 'text' ? 'string' : type }),
      ...(source === undefined ? {} : { valueSource: source === 'parameter' ? 'param' : source }),
    };
  }

  #isEnd(index: number): boolean {
    const token = this.#tokens[index];
    return token !== undefined && !token.isQuoted && ['and', 'or', ')'].includes(token.text);
  }

  #moment(word: (typeof MOMENTS)[number]): DateCondition {
    const date = parseDate(this.#tokens[this.#next]?.text ?? '');
    if (date === null) return this.#fail(t`a date such as 2030-01-31 or 2030-01-31T18:00Z`);
    this.#next += 1;
    const start = { startMs: date.ms, ...(date.hasOffset ? {} : { isStartLocal: true as const }) };
    const end = { endMs: date.ms, ...(date.hasOffset ? {} : { isEndLocal: true as const }) };
    switch (word) {
      case 'from':
        return { kind: 'date', operation: 'in-range', ...start };
      case 'until':
        return { kind: 'date', operation: 'in-range', ...end };
      case 'after':
        return { kind: 'date', operation: 'gt', ...start };
      case 'before':
        return { kind: 'date', operation: 'lt', ...end };
    }
  }

  #range(): NonNullable<DateSpec['hours']> {
    const [, from = '', dash = '', to = ''] = /^(\d*)(-?)(\d*)$/.exec(this.#tokens[this.#next]?.text ?? '') ?? [];
    if (from === '' && to === '') return this.#fail(t`a number or a range such as 9-17`);
    // A descending range would never match.
    if (to !== '' && Number(from) > Number(to))
      return this.#fail(t`an ascending range (for a night, write hours 22-23 or hours 0-5)`);
    this.#next += 1;
    return {
      ...(from === '' ? {} : { from: Number(from) }),
      ...(dash === '' ? { to: Number(from) } : to === '' ? {} : { to: Number(to) }),
    };
  }

  #name(): string {
    const { text, isQuoted } = this.#word(t`the name of an attribute`);
    return isQuoted || !Object.hasOwn(BUILT_IN, text) ? text : (BUILT_IN[text] ?? text);
  }

  #word(expected: string): Token {
    const token = this.#tokens[this.#next];
    const isSign = token !== undefined && !token.isQuoted && /^[()=<>!]/.test(token.text);
    if (token === undefined || isSign) return this.#fail(expected);
    this.#next += 1;
    return token;
  }

  #take(word: string): boolean {
    const token = this.#tokens[this.#next];
    if (token === undefined || token.isQuoted || token.text !== word) return false;
    this.#next += 1;
    return true;
  }

  #fail(expected: string): never {
    throw new ConditionSyntaxError(expected, this.#tokens[this.#next]?.text ?? '');
  }
}

const WORDS: ReadonlySet<string> = new Set([
  ...['and', 'or', 'not', 'defined', 'node'],
  ...MOMENTS,
  ...CALENDAR_FIELDS,
  ...VALUE_TYPES,
  ...VALUE_SOURCES,
]);

/** Formats a name or value, with quotes if it could be parsed as something else. */
const plainWord = (text: string): string =>
  /^[^\s()"=<>!#][^\s()"=<>!]*$/.test(text) && !WORDS.has(text) ? text : `"${text}"`;

const attributeName = (name: string): string =>
  Object.keys(BUILT_IN).find((word) => BUILT_IN[word] === name) ?? plainWord(name);

/**
 * Formats a condition in the syntax of {@link readCondition}. Agent and operation conditions, which that syntax lacks,
 * are printed in a similar style.
 */
export function conditionText(condition: Condition): string {
  switch (condition.kind) {
    case 'and':
    case 'or': {
      if (condition.parts.length === 0) return condition.kind === 'and' ? 'always' : 'never';
      const parts = condition.parts.map((part) => {
        const needsBrackets = condition.kind === 'and' && part.kind === 'or' && part.parts.length > 1;
        return needsBrackets ? `(${conditionText(part)})` : conditionText(part);
      });
      return parts.join(` ${condition.kind} `);
    }
    case 'attribute':
      return comparisonText(condition);
    case 'date':
      return dateText(condition);
    case 'resource': {
      const { class: agentClass = '*', provider = '*', type = '*' } = condition;
      return `agent ${agentClass}:${provider}:${type}`;
    }
    case 'operation':
      return `operation ${condition.name}${condition.intervalMs === undefined ? '' : ` every ${condition.intervalMs}ms`}`;
  }
}

function comparisonText({ attribute, comparison, value, valueType, valueSource }: AttributeCondition): string {
  const name = attributeName(attribute);
  if (comparison === 'defined') return `defined ${name}`;
  if (comparison === 'notDefined') return `not defined ${name}`;
  const type = valueType === undefined ? '' : `${valueType === 'string' ? 'text' : valueType} `;
  const source = valueSource === 'param' ? 'parameter ' : valueSource === 'meta' ? 'meta ' : '';
  return `${name} ${SIGNS.get(comparison)} ${type}${source}${plainWord(value ?? '')}`;
}

function dateText({ operation, startMs, endMs, isStartLocal, isEndLocal, spec = {} }: DateCondition): string {
  switch (operation) {
    case 'gt':
      return `after ${momentText(startMs, isStartLocal)}`;
    case 'lt':
      return `before ${momentText(endMs, isEndLocal)}`;
    case 'in-range': {
      const bounds = [
        ...(startMs === undefined ? [] : [`from ${momentText(startMs, isStartLocal)}`]),
        ...(endMs === undefined ? [] : [`until ${momentText(endMs, isEndLocal)}`]),
      ];
      return bounds.join(' and ') || 'always';
    }
    case 'date-spec': {
      const ranges = CALENDAR_FIELDS.flatMap((field) => {
        const range = spec[field];
        if (range === undefined) return [];
        const { from = '', to = '' } = range;
        return [`${field} ${from === to ? from : `${from}-${to}`}`];
      });
      return ranges.join(' and ') || 'always';
    }
  }
}

function momentText(epochMs = 0, isLocal = false): string {
  const { year, month, day, hours, minutes, seconds } = calendarFields(epochMs);
  const two = (value: number): string => String(value).padStart(2, '0');
  const date = `${String(year).padStart(4, '0')}-${two(month)}-${two(day)}`;
  if (isLocal && hours + minutes + seconds === 0) return date;
  return `${date}T${two(hours)}:${two(minutes)}:${two(seconds)}${isLocal ? '' : 'Z'}`;
}

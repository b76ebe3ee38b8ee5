/**
 * Marks messages for translation, and renders them for a reader. As in gettext, the English template stays in the code and
 * is the key of its translations. See docs/decisions/0081-translating-messages.md.
 *
 * A daemon creates most messages before their reader is known. It keeps them as data: a string in which marks delimit the
 * message and each of its values. With brackets for the marks, `[(alpha) joined the cluster]` has the key
 * `{0} joined the cluster` and the value `alpha`. A value can contain messages. Text without marks is never changed.
 *
 * This module imports no translations, so programs that print only English do not load them.
 */

import { withCommandMarks, withoutCommandMarks } from './commands.ts';

export type MessageLanguage = 'en' | 'ja';

export interface Reader {
  readonly language: MessageLanguage;
  /** Returns the translation of a key, or `null`. In the key, `{0}`, `{1}`, ... stand for the values. */
  render(key: string, values: readonly string[]): string | null;
}

/** The marks are noncharacters, which Unicode reserves for a program's internal use (The Unicode Standard, 23.7). */
const [MESSAGE, VALUE, END] = ['\ufdd0', '\ufdd1', '\ufdd2'];
const MARK = /([\ufdd0-\ufdd2])/;
const MARKS = /[\ufdd0-\ufdd2]/g;
/** Each level copies the text inside it, so unlimited nesting would let a client's text stall the manager. */
const DEPTH_MAX = 200;

export const ENGLISH_READER: Reader = { language: 'en', render: () => null };

let reader: Reader | null = null;
let keepsData = false;
let marksCommands = false;

/**
 * From now on, this thread keeps a message as data unless a reader is selected. Every output must then pass through
 * {@link translated} or {@link toEnglish}. Returns a function that returns to plain English.
 */
export function keepMessagesAsData(): () => void {
  const unmark = keepCommandMarks();
  keepsData = true;
  return () => {
    keepsData = false;
    unmark();
  };
}

/**
 * From now on, the messages of this thread keep the marks of their commands. Every output must then pass through
 * `withoutCommandMarks` or {@link toEnglish}. Returns a function that undoes the call.
 */
export function keepCommandMarks(): () => void {
  const before = marksCommands;
  marksCommands = true;
  return () => {
    marksCommands = before;
  };
}

export const keepsCommandMarks = (): boolean => marksCommands;

const withMarks = (parts: readonly string[]): readonly string[] =>
  parts.some((part) => /\[\[|`/.test(part)) ? withCommandMarks(parts.join('\0')).split('\0') : parts;

const asWanted = (text: string): string => (marksCommands ? text : withoutCommandMarks(text));

/** Returns the key of a message from the literal parts of its template: `{0} is running on {1}`. */
export const messageKey = (parts: readonly string[]): string =>
  parts.reduce((key, part, index) => `${key}{${index - 1}}${part}`);

const interleave = (parts: readonly string[], values: readonly string[]): string =>
  parts.reduce((text, part, index) => `${text}${values[index - 1]}${part}`);

const render = (parts: readonly string[], values: readonly string[]): string =>
  reader?.render(messageKey(parts), values) ?? interleave(parts, values);

/**
 * Creates a message in the language of the selected reader, or in English if the translation is missing. Without a reader,
 * the result is data in a daemon, and English in other programs. So never search it or cut it; see {@link truncated}.
 *
 * Tag whole sentences, because word order differs between languages. A translation may reorder the values, and omit
 * those that only English grammar needs.
 */
export function t(template: readonly string[], ...values: readonly (string | number | null)[]): string {
  const parts = withMarks(template);
  if (reader !== null || !keepsData) return asWanted(render(parts, values.map(String).map(translated)));
  const delimited = values.map((value) => `${VALUE}${value}${END}`);
  return `${MESSAGE}${interleave(parts, delimited)}${END}`;
}

/** Marks the commands in a text that is not translated, as {@link t} does. */
export const marked = (template: readonly string[], ...values: readonly unknown[]): string =>
  asWanted(interleave(withMarks(template), values.map(String)));

/** Renders the messages in `text` as plain English, which needs no catalog. Also works on JSON. */
export const toEnglish = (text: string): string => withoutCommandMarks(text.replace(MARKS, ''));

/** A message or a value whose end has not been reached. Only a message has values. */
interface OpenText {
  readonly mark: string;
  readonly parts: string[];
  readonly values: string[];
  lastPart: string;
}

/** Returns `null` if the marks do not match. */
function renderMarked(text: string): string | null {
  const outer: OpenText[] = [];
  let open: OpenText = { mark: VALUE, parts: [], values: [], lastPart: '' };
  for (const token of text.split(MARK)) {
    if (token === MESSAGE || token === VALUE) {
      if (outer.push(open) > DEPTH_MAX) return null;
      open = { mark: token, parts: [], values: [], lastPart: '' };
    } else if (token === END) {
      const parent = outer.pop();
      if (!parent) return null;
      if (open.mark === MESSAGE) parent.lastPart += render([...open.parts, open.lastPart], open.values);
      else if (parent.mark !== MESSAGE) return null;
      else {
        parent.parts.push(parent.lastPart);
        parent.values.push(open.lastPart);
        parent.lastPart = '';
      }
      open = parent;
    } else open.lastPart += token;
  }
  return outer.length === 0 ? open.lastPart : null;
}

/** Renders the messages that `text` contains as data, as {@link t} would create them now. Other text is unchanged. */
export function translated(text: string): string {
  if (!MARK.test(text) || (reader === null && keepsData)) return asWanted(text);
  return asWanted((reader !== null && reader.language !== 'en' ? renderMarked(text) : null) ?? text.replace(MARKS, ''));
}

/**
 * Returns a copy of a JSON value with each string {@link translated}. Fields named `parameters` or `data` are for programs,
 * and are in English for every reader.
 */
export function translatedResponse<Value>(value: Value): Value {
  if (typeof value === 'string') return translated(value) as Value;
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
  if (Array.isArray(value)) return value.map(translatedResponse) as Value;
  const fields = Object.entries(value).map(([name, each]) => {
    const isForPrograms = reader !== null && (name === 'parameters' || name === 'data');
    return [name, isForPrograms ? forPrograms(each) : translatedResponse(each)];
  });
  return Object.fromEntries(fields);
}

/** Returns a copy of a JSON value in plain English. */
export function forPrograms<Value>(value: Value): Value {
  const before = marksCommands;
  marksCommands = false;
  try {
    return inEnglish(() => translatedResponse(value));
  } finally {
    marksCommands = before;
  }
}

/** Returns the first `length` characters of a text and `ellipsis`, and ends the messages that the cut has left open. */
export function truncated(text: string, length: number, ellipsis: string): string {
  const start = text.slice(0, length);
  const depth = (start.match(MARKS) ?? []).reduce((sum, mark) => sum + (mark === END ? -1 : 1), 0);
  return `${start}${ellipsis}${END.repeat(Math.max(0, depth))}`;
}

/** Returns the language of the selected reader, or `null` if none is selected. */
export const selectedLanguage = (): MessageLanguage | null => reader?.language ?? null;

/** Calls `compute` with a reader selected, or with none. The selection ends when it returns. */
export function withReader<Result>(selected: Reader | null, compute: () => Result): Result {
  const outer = reader;
  reader = selected;
  try {
    return compute();
  } finally {
    reader = outer;
  }
}

/** Calls `compute` with no reader selected, because its result is stored or cached. */
export const forAnyReader = <Result>(compute: () => Result): Result => withReader(null, compute);

/** Calls `compute` for a reader of English. Its result cannot be translated later. */
export const inEnglish = <Result>(compute: () => Result): Result => withReader(ENGLISH_READER, compute);

/** Finds and replaces code by its tokens, so that comments, formatting and the position in the file do not matter. */
import jsTokens from 'js-tokens';

interface Token {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** The start and the end of a piece of code, as offsets into its source. */
export type Span = readonly [start: number, end: number];

const NOT_CODE = new Set(['WhiteSpace', 'LineTerminatorSequence', 'SingleLineComment', 'MultiLineComment']);
const CLOSING = new Set([')', ']', '}', '>']);

function tokenize(code: string): readonly Token[] {
  const tokens: Token[] = [];
  let start = 0;
  for (const { type, value } of jsTokens(code)) {
    if (!NOT_CODE.has(type)) tokens.push({ text: value, start, end: start + value.length });
    start += value.length;
  }
  return tokens;
}

/** The formatter adds and removes trailing commas when it wraps lines. */
const withoutTrailingCommas = (tokens: readonly Token[]): readonly Token[] =>
  tokens.filter(({ text }, index) => text !== ',' || !CLOSING.has(tokens[index + 1]?.text ?? ')'));

/**
 * Returns every span of `source` that has the tokens of `code`, ignoring comments, white space and trailing commas.
 * If `code` ends with a comma, the span includes the comma that follows the match, if there is one.
 */
export function findCode(source: string, code: string): readonly Span[] {
  const allSourceTokens = tokenize(source);
  const sourceTokens = withoutTrailingCommas(allSourceTokens);
  const codeTokens = tokenize(code);
  const wanted = withoutTrailingCommas(codeTokens);
  const endsWithComma = codeTokens.at(-1)?.text === ',';
  return sourceTokens.flatMap((first, index): readonly Span[] => {
    const last = sourceTokens[index + wanted.length - 1];
    if (last === undefined || wanted.length === 0) return [];
    if (!wanted.every(({ text }, offset) => sourceTokens[index + offset]?.text === text)) return [];
    const next = allSourceTokens[allSourceTokens.indexOf(last) + 1];
    return [[first.start, endsWithComma && next?.text === ',' ? next.end : last.end]];
  });
}

/** Replaces a span. Spaces keep the new code from merging with the tokens next to it. */
export const replaceSpan = (source: string, [start, end]: Span, code: string): string =>
  `${source.slice(0, start)} ${code} ${source.slice(end)}`;

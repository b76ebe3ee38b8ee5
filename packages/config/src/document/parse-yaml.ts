/**
 * Parses YAML and rewords the parser's errors for operators.
 *
 * It uses YAML 1.2 with the core schema. Only one document is allowed, and no aliases, so that each value is visible
 * where it applies.
 */
import { RecentResults, t } from '@nyx/foundation';
import {
  Composer,
  CST,
  type Document,
  Lexer,
  type ParsedNode,
  Parser,
  parseDocument,
  visit,
  YAMLParseError,
} from 'yaml';
import { ERRORS_MAX, LIMITS } from '../model/limits.ts';
import { lineStart, type Place } from './document-text.ts';
import type { DocumentProblem } from './problem.ts';
import type { ProblemList } from './problem-list.ts';

/** Returns the root of the single YAML document in `text`. On failure, reports the errors and returns `null`. */
export function parseYaml(text: string, problems: ProblemList): ParsedNode | null {
  const { documents, beyond } = documentsOf(text);
  if (beyond) {
    problems.report(beyond.place, beyond.problem());
    return null;
  }
  if (documents.some((document) => document.errors.length + document.warnings.length > 0)) {
    reportSyntax(text, documents, problems);
    return null;
  }
  const [first, second] = documents;
  if (!first || first.contents === null) {
    problems.report({ start: 0, end: 1 }, emptyDocument());
    return null;
  }
  if (second) {
    const start = text.lastIndexOf('---', second.range[0]);
    problems.report({ start: Math.max(0, start), end: Math.max(0, start) + 3 }, secondDocument());
    return null;
  }
  return first.contents;
}

/** The position at which a size limit was exceeded, and the error to report. */
interface Beyond {
  readonly place: Place;
  readonly problem: () => DocumentProblem;
}

interface Syntax {
  readonly documents: readonly Document.Parsed[];
  readonly beyond: Beyond | null;
}

/** Each step of an edit or a validation reads the text before the change or the text after it. */
const recent = new RecentResults<Syntax>(2);

function documentsOf(text: string): Syntax {
  // The single values of an edit would displace the files.
  if (!text.includes('\n')) return parseWithinLimits(text);
  return recent.get(text) ?? recent.keep(text, parseWithinLimits(text));
}

/**
 * Returns the syntax tree of any text, with its errors. A text past a limit has an error and no content. The tree is
 * shared, so callers must not modify it.
 */
export function syntaxTreeOf(text: string): Document.Parsed {
  const { documents, beyond } = documentsOf(text);
  const [first, second] = documents;
  if (first && !second && !beyond) return first;
  const tree = parseDocument(beyond ? '' : text, { uniqueKeys: false, logLevel: 'error' });
  if (beyond) tree.errors.push(new YAMLParseError([0, 0], 'RESOURCE_EXHAUSTION', 'the text exceeds a limit'));
  return tree;
}

/** True for a token that the lexer inserts, and that is not part of the text. */
export const isMarker = (token: string): boolean =>
  token === CST.SCALAR || token === CST.DOCUMENT || token === CST.FLOW_END;

/** Returns the tokens of the text, up to the first one past the limit. */
export const tokensOf = (text: string): readonly string[] =>
  new Lexer()
    .lex(text)
    .take(LIMITS.tokens + 1)
    .toArray();

/** True if the text has too many characters or tokens to be parsed. */
export const isOversized = (text: string): boolean =>
  text.length > LIMITS.characters || tokensOf(text).length > LIMITS.tokens;

/**
 * Parses at most two YAML documents. To bound the cost, the size is checked first, and parsing stops if the nesting is
 * too deep or after too many errors.
 */
function parseWithinLimits(text: string): Syntax {
  if (text.length > LIMITS.characters)
    return { documents: [], beyond: { place: { start: 0, end: 0 }, problem: tooLong } };
  const lexed = tokensOf(text);
  if (lexed.length > LIMITS.tokens) {
    const start = lexed.slice(0, -1).reduce((offset, token) => offset + (isMarker(token) ? 0 : token.length), 0);
    return { documents: [], beyond: { place: { start, end: start + 1 }, problem: tooLong } };
  }
  let beyond: Beyond | null = null;
  function* tokens(): Generator<CST.Token> {
    const parser = new Parser();
    let errors = 0;
    for (const token of lexed) {
      const place = { start: parser.offset, end: parser.offset + 1 };
      for (const part of parser.next(token)) {
        if (part.type === 'error' || part.type === 'directive') errors += 1;
        yield part;
      }
      if (errors > ERRORS_MAX) return;
      if (parser.stack.length > LIMITS.nesting) beyond = { place, problem: tooDeep };
      if (beyond) return;
    }
    yield* parser.end();
  }
  const composer = new Composer({ version: '1.2', schema: 'core', uniqueKeys: false, logLevel: 'silent' });
  const documents: Document.Parsed[] = [];
  for (const document of composer.compose(tokens())) if (documents.push(document) === 2) break;
  return { documents, beyond };
}

const emptyDocument = (): DocumentProblem => ({
  code: 'NYX_CONFIG_EMPTY',
  message: t`the configuration is empty`,
  allowed: t`a mapping with at least the keys cluster and nodes`,
  remedy: t`Write a cluster configuration. See \`docs/reference/configuration.md\` for an example.`,
});

const secondDocument = (): DocumentProblem => ({
  code: 'NYX_CONFIG_MULTIPLE_DOCUMENTS',
  message: t`a second YAML document starts here`,
  allowed: t`one YAML document per file`,
  remedy: t`Keep only one YAML document, and remove the line with ---.`,
});

const tooDeep = (): DocumentProblem => ({
  code: 'NYX_CONFIG_TOO_LARGE',
  message: t`the configuration is nested too deeply here`,
  allowed: t`at most ${LIMITS.nesting} levels`,
  remedy: t`Remove the extra brackets.`,
});

const tooLong = (): DocumentProblem => ({
  code: 'NYX_CONFIG_TOO_LARGE',
  message: t`the configuration is too long; parsing stopped here`,
  allowed: t`at most ${LIMITS.tokens} YAML tokens`,
  remedy: t`Check that this is the right file.`,
});

interface Complaint {
  readonly code: string;
  readonly pos: readonly [number, number];
  readonly message: string;
}

/** Reports only the first syntax error on each line, because the others are consequences of it. */
function reportSyntax(text: string, documents: readonly Document.Parsed[], problems: ProblemList): void {
  const lines = new Set<number>();
  for (const document of documents) {
    for (const complaint of [...document.errors, ...document.warnings]) {
      const place = placeOf(complaint, document);
      const start = lineStart(text, place.start);
      if (lines.has(start)) continue;
      lines.add(start);
      const tab = tabInIndentation(text, start);
      if (tab) problems.report(tab, tabIndent());
      else problems.report(place, syntaxProblem(complaint));
      // Stop reporting after an unclosed bracket or quote: the parser took the rest of the file as its content, so
      // later errors are spurious.
      if (unclosed(complaint.message)) return;
    }
  }
}

/** The parser reports an unclosed quote at the end of the file. Point to the opening quote instead. */
function placeOf(complaint: Complaint, document: Document.Parsed): Place {
  const [start, end] = complaint.pos;
  let opened: number | null = null;
  if (complaint.message.startsWith('Missing closing')) {
    visit(document, {
      Scalar(_, { type, range }) {
        if (type?.startsWith('QUOTE') && range && range[0] < start && range[1] >= start) opened = range[0];
      },
    });
  }
  return opened === null ? { start, end: Math.max(start + 1, end) } : { start: opened, end: opened + 1 };
}

const tabIndent = (): DocumentProblem => ({
  code: 'NYX_CONFIG_TAB',
  message: t`the line is indented with a tab, which YAML does not allow`,
  allowed: t`spaces`,
  remedy: t`Replace the tab with spaces.`,
});

function tabInIndentation(text: string, start: number): Place | null {
  const indentation = /^[ \t]*/.exec(text.slice(start, start + 1000))?.[0] ?? '';
  const tab = indentation.indexOf('\t');
  return tab === -1 ? null : { start: start + tab, end: start + tab + 1 };
}

/** The message and the fix for each error code of the YAML parser. */
const syntaxTexts = (): Readonly<Partial<Record<string, readonly [message: string, remedy: string]>>> => ({
  BAD_INDENT: [t`the indentation does not match the lines above`, t`Indent keys of the same mapping equally.`],
  BAD_ALIAS: [t`the alias name is invalid`, t`Quote the value if it should begin with * or &.`],
  MISSING_CHAR: [
    t`a character is missing here, such as a closing bracket or quote, a colon or a comma`,
    t`Close all brackets and quotes, and separate entries with commas.`,
  ],
  UNEXPECTED_TOKEN: [
    t`unexpected text at this position`,
    t`Check for a missing or extra bracket, quote or comma before it.`,
  ],
  BLOCK_AS_IMPLICIT_KEY: [
    t`a nested mapping cannot be on the same line as its key`,
    t`Begin a new line after the colon, or use braces: { key: value }.`,
  ],
  BLOCK_IN_FLOW: [
    t`block-style YAML is not allowed inside brackets or braces`,
    t`Use brackets or braces for the nested value too.`,
  ],
  MULTILINE_IMPLICIT_KEY: [t`a key cannot span several lines`, t`Check for a missing colon.`],
  IMPOSSIBLE: [t`this line cannot be parsed`, t`Correct the line.`],
  TAG_RESOLVE_FAILED: [
    t`YAML tags (words that begin with !) are not supported`,
    t`Quote the value if it should begin with !.`,
  ],
  BAD_SCALAR_START: [t`an unquoted value cannot begin with this character`, t`Quote the value.`],
  RESOURCE_EXHAUSTION: [t`the configuration is nested too deeply to be parsed`, t`Remove the extra brackets.`],
});

function syntaxProblem({ code, message }: Complaint): DocumentProblem {
  const [what, remedy] = unclosed(message) ??
    syntaxTexts()[code] ?? [t`invalid YAML: ${message}`, t`Correct the line.`];
  return { code: 'NYX_CONFIG_SYNTAX', message: what, remedy };
}

/** Recognizes an unclosed bracket or quote. The parser reports an unclosed bracket as an indentation error. */
function unclosed(message: string): readonly [string, string] | null {
  const bracket = /end with a ([\]}])$/.exec(message)?.[1];
  if (bracket !== undefined) {
    return [
      t`the closing \`${bracket}\` is missing`,
      bracket === ']' ? t`Add \`]\` at the end of the list.` : t`Add \`}\` at the end of the mapping.`,
    ];
  }
  const quote = /^Missing closing (.)/.exec(message)?.[1];
  return quote === undefined
    ? null
    : [t`this quote is never closed`, t`Add a closing \`${quote}\` at the end of the value.`];
}

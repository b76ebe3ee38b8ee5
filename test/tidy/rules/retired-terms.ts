/**
 * Names, messages, comments and documents use the field's standard terms. This rule rejects the terms that Nyx has
 * retired. It cannot tell whether a sentence is clear: see "Writing" in CONTRIBUTING.md.
 */
import { type RepositoryFile, type SourceFile, type SyntaxNode, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

/** Each term as a pattern over lower-case words, with its replacement. */
type Terms = readonly (readonly [pattern: string, replacement: string])[];

const RETIRED_TERMS: Terms = [
  ['isolat(?:e|es|ed|ing|ions?)', 'fence, fenced or fencing'],
  ['(?:management )?boards?', 'BMC'],
  ['in charge', 'DC'],
  ['in force', 'current, committed or applied'],
  ['in step', 'in sync'],
  ['left alone', 'unmanaged, or in maintenance mode'],
  ['(?:take|takes|taking|took) leave|farewells?', 'graceful shutdown'],
  ['found(?:s|ed|ing)', 'create or bootstrap'],
  ['go(?:es)? on alone', 'become the primary partition'],
  ['anew', 'again'],
  ['mend(?:s|ed|ing)?', 'fix or repair'],
  ['amiss', 'wrong'],
  ['troubles?', 'error or incident'],
  ['patience', 'grace period or timeout'],
  ['rehears(?:e|es|ed|ing|als?)', 'failover test or dry run'],
  ['estrange(?:d|ment)', 'conflicting node list'],
  ['rivals?', 'peer'],
  ['dut(?:y|ies)', 'handler or reconciler'],
  ['askers?', 'principal or requester'],
  ['advisors?', 'query worker'],
  ['beds?', 'fixture, or testbed for the hosts of a benchmark'],
  ['seats?', 'connection slot'],
  ['stor(?:y|ies)', 'incident or timeline'],
  ['whoever|somebody|a person|the word of', 'the operator, the node or whichever noun is meant'],
];

/** Vague words, and the terms of other cluster software. Prose may mention them, but names in a package may not. */
const RETIRED_IN_NAMES: Terms = [
  ['master', 'promoted'],
  ['slave', 'unpromoted'],
  ['stonith', 'fencing'],
  ['suicide', 'self-fencing'],
  ['(?<!session |group )leader', 'DC, or representative for a ring'],
  ['baton|lease', 'token'],
  ['wish', 'score'],
  ['nack', 'retransmit list'],
  ['utils?|helpers?|misc|stuff', 'a word for the subject of the code'],
];

const patternsOf = (terms: Terms) =>
  terms.map(([term, replacement]) => [new RegExp(`(?<![\\w/.-])(?:${term})(?![\\w/-])`, 'gi'), replacement] as const);
const PATTERNS = patternsOf(RETIRED_TERMS);
const NAME_PATTERNS = [...PATTERNS, ...patternsOf(RETIRED_IN_NAMES)];

/** Code that reads or writes external names: Pacemaker's configuration and the OCF environment. */
const FOREIGN_NAMES = /^packages\/(scheduler\/src\/cib\/|agents\/src\/core\/ocf-|import\/src\/)/;

/** These files must spell out retired terms: the rule itself, and the lists of renamed settings and commands. */
const EXEMPT = /^(?:test\/tidy\/rules(?:\/retired-terms|\.test)\.ts|docs\/guides\/upgrade\.md)$/;

interface Text {
  readonly text: string;
  readonly line: number;
}

export function retiredTerms({ path, text, source }: RepositoryFile): readonly Violation[] {
  if (EXEMPT.test(path)) return [];
  const prose = source ? [...messagesOf(source), ...commentsOf(source)] : [];
  if (path.endsWith('.md')) prose.push({ text, line: 1 });
  const names = [{ text: wordsOf(path), line: 1 }, ...(source ? declaredNamesOf(source) : [])];
  const hasOwnNames = /^packages\/[^/]+\/src\//.test(path) && !FOREIGN_NAMES.test(path);
  return [
    ...prose.flatMap((each) => violationsIn(path, PATTERNS, each)),
    ...names.flatMap((each) => violationsIn(path, hasOwnNames ? NAME_PATTERNS : PATTERNS, each)),
  ];
}

/** Splits a name into words: `startOfRing2` gives `start of ring`. */
const wordsOf = (name: string): string =>
  name
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .replace(/[^A-Za-z]+/g, ' ')
    .toLowerCase();

function violationsIn(path: string, patterns: typeof PATTERNS, { text, line }: Text): readonly Violation[] {
  // Skip single words in backticks. They name a stored field or an identifier, which is checked for retired terms where
  // it is declared.
  const prose = text.replaceAll(/`[^`\s]+`/g, '');
  return patterns.flatMap(([pattern, replacement]) =>
    [...prose.matchAll(pattern)].map(({ 0: term, index }) => ({
      path,
      line: line + prose.slice(0, index).split('\n').length - 1,
      rule: 'retired-terms',
      message: `"${term}" is a retired term`,
      remedy: `Rewrite the name or sentence with: ${replacement}.`,
    })),
  );
}

/**
 * Returns the file's string literals that contain a space and so are probably messages. Strings without a space are
 * taken to be keys or stored values.
 */
function messagesOf({ root, lineAt }: SourceFile): readonly Text[] {
  const texts: Text[] = [];
  walk(root, (node) => {
    const text = node.type === 'TemplateElement' ? (node.value as { raw: string }).raw : node.value;
    if (typeof text === 'string' && text.includes(' ')) texts.push({ text, line: lineAt(node.start) });
  });
  return texts;
}

const commentsOf = ({ comments, lineAt }: SourceFile): readonly Text[] =>
  comments.map(({ value, start }) => ({ text: value, line: lineAt(start) }));

/**
 * Returns the identifiers that the file declares, split into words. Imports and object literal keys are skipped,
 * because they only refer to names declared elsewhere.
 */
function declaredNamesOf({ root, lineAt }: SourceFile): readonly Text[] {
  const texts: Text[] = [];
  const declares = (parent: SyntaxNode | null, property: string): boolean =>
    property === 'id' ||
    property === 'params' ||
    // In a destructuring such as `const { theirs: ours } = …`, the declared name is the property's value, `ours`.
    property === (parent?.type === 'Property' ? 'value' : 'key') ||
    parent?.type === 'ArrayPattern';
  walk(root, (node, parent, property) => {
    if (!node.type.endsWith('Identifier') || typeof node.name !== 'string' || !declares(parent, property)) return;
    texts.push({ text: wordsOf(node.name), line: lineAt(node.start) });
  });
  return texts;
}

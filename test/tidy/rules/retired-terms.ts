/**
 * Names, messages, comments and documents use the field's standard terms. This rule rejects the terms that Nyx has
 * retired. It cannot tell whether a sentence is clear: see "Writing" in CONTRIBUTING.md.
 */
import { isNode, type RepositoryFile, type SourceFile, type SyntaxNode, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';
import { wordsOf } from './words.ts';

/** Each retired term as a pattern over lower-case words, with its replacement. */
const RETIRED_TERMS: readonly (readonly [pattern: string, replacement: string])[] = [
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
  ['seats?', 'connection slot'],
  ['stor(?:y|ies)', 'incident or timeline'],
  ['whoever|somebody|a person|the word of', 'the operator, the node or whichever noun is meant'],
];

const PATTERNS = RETIRED_TERMS.map(
  ([pattern, replacement]) => [new RegExp(`(?<![\\w/.-])(?:${pattern})(?![\\w/-])`, 'gi'), replacement] as const,
);

/** These files must spell out retired terms: the rule itself, and the lists of renamed settings and commands. */
const EXEMPT = /^(?:test\/tidy\/rules(?:\/retired-terms|\.test)\.ts|docs\/guides\/upgrade\.md)$/;

interface Text {
  readonly text: string;
  readonly line: number;
}

export function retiredTerms({ path, text, source }: RepositoryFile): readonly Violation[] {
  if (EXEMPT.test(path)) return [];
  const texts: Text[] = [];
  if (path.endsWith('.md')) texts.push({ text, line: 1 });
  if (source) texts.push(...messagesOf(source));
  texts.push({ text: wordsOf(path).join(' '), line: 1 });
  if (source) texts.push(...commentsOf(source), ...declaredNamesOf(source));
  return texts.flatMap((each) => violationsIn(path, each));
}

function violationsIn(path: string, { text, line }: Text): readonly Violation[] {
  // Skip single words in backticks. They name a stored field or an identifier, which is checked for retired terms where
  // it is declared.
  const prose = text.replaceAll(/`[^`\s]+`/g, '');
  return PATTERNS.flatMap(([pattern, replacement]) =>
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
    property === 'id' || property === 'params' || (property === 'key' && isNode(parent) && parent.type !== 'Property');
  walk(root, (node, parent, property) => {
    if (!node.type.endsWith('Identifier') || typeof node.name !== 'string' || !declares(parent, property)) return;
    texts.push({ text: wordsOf(node.name).join(' '), line: lineAt(node.start) });
  });
  return texts;
}

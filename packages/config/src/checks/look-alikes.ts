/**
 * Finds invisible and look-alike characters where YAML takes them as part of a key or a value. Comments, quoted strings
 * and descriptions may contain any character.
 */
import { firstLookAlike, t } from '@nyx/foundation';
import { CST, type Document, isScalar, visit } from 'yaml';
import type { Place } from '../document/document-text.ts';
import { isMarker, syntaxTreeOf, tokensOf } from '../document/parse-yaml.ts';
import type { DocumentProblem } from '../document/problem.ts';

export interface FoundLookAlike {
  readonly place: Place;
  readonly problem: DocumentProblem;
  /** True if the previous configuration does not have the same key or value. */
  readonly isNew: boolean;
}

/** Returns the first such character of each key and value. The text may have syntax errors. */
export function lookAlikesIn(text: string, previous: string): readonly FoundLookAlike[] {
  const words = suspectWords(text);
  if (words.length === 0) return [];
  const known = Map.groupBy(previous === text ? words : suspectWords(previous), ({ word }) => word);
  return words.map(({ word, start, name }) => ({
    place: { start, end: start + 1 },
    isNew: known.get(word)?.pop() === undefined,
    problem: {
      code: 'NYX_CONFIG_LOOK_ALIKE',
      message: t`this character is invisible, or only looks like ASCII: ${name}`,
      remedy: t`Replace the character with its ASCII form, such as a plain space, or delete it if it has no width. If the value needs it, put the value in double quotes.`,
    },
  }));
}

function suspectWords(text: string): readonly { word: string; start: number; name: string }[] {
  if (firstLookAlike(text) === null) return [];
  const tree = syntaxTreeOf(text);
  const { errors } = tree;
  if (errors.some(({ code }) => code === 'RESOURCE_EXHAUSTION')) return [];
  const complaints = new Set(errors.map(({ pos }) => pos[0]));
  const descriptions = descriptionStarts(tree);
  const words: { word: string; start: number; name: string }[] = [];
  let [end, isUnquoted, isDescription] = [0, false, false];
  for (const token of tokensOf(text)) {
    if (isMarker(token)) {
      isUnquoted = token === CST.SCALAR;
      continue;
    }
    let start = end;
    end += token.length;
    // A block scalar begins with its header, which is a token of its own.
    isDescription ||= descriptions.has(start);
    const isQuoted = !isUnquoted && /^["']/.test(token);
    // A string that ends with a typographic quote is not closed there, so the parser complains where it does end.
    const isFree = isQuoted ? !complaints.has(end) : isUnquoted ? isDescription : token.startsWith('#');
    if (isQuoted || isUnquoted) isDescription = false;
    isUnquoted = false;
    for (const line of isFree ? [] : token.split('\n', isQuoted ? 1 : undefined)) {
      const found = firstLookAlike(line);
      if (found) words.push({ word: line.replace(/^ +|\r$/g, ''), start: start + found.index, name: found.name });
      start += line.length + 1;
    }
  }
  return words;
}

/** Returns the offsets at which the values of keys named `description` begin. */
function descriptionStarts(tree: Document): ReadonlySet<number> {
  const starts = new Set<number>();
  visit(tree, {
    Pair(_, { key, value }) {
      if (isScalar(key) && key.value === 'description' && isScalar(value) && value.source && value.range)
        starts.add(value.range[0]);
    },
  });
  return starts;
}

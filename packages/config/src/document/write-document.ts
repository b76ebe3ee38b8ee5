/** Serializes a configuration as readable YAML. A collection that fits is written on one line. */
import { firstLookAlike, toEnglish } from '@nyx/foundation';
import { Document, isCollection, isMap, isPair, isScalar, type Node, type ParsedNode, visit } from 'yaml';
import type { Path } from './places.ts';
import type { DocumentPart } from './to-document.ts';

/** A comment to insert before the entry at `path`. */
export interface DocumentComment {
  readonly path: Path;
  readonly text: string;
}

const LINE_LENGTH = 120;

export function writeDocument(
  value: { readonly [key: string]: DocumentPart },
  { heading = '', comments = [] }: { readonly heading?: string; readonly comments?: readonly DocumentComment[] } = {},
): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  const places = new Map<string, string[]>();
  for (const { path, text: message } of comments) {
    const text = toEnglish(message);
    const key = JSON.stringify(path);
    places.set(key, [...(places.get(key) ?? []), text]);
  }
  // Validation accepts a look-alike character only in quotes.
  visit(document, {
    Scalar(_, scalar) {
      if (typeof scalar.value === 'string' && firstLookAlike(scalar.value)) scalar.type = 'QUOTE_DOUBLE';
    },
  });
  layOut(document.contents as Node, [], places);
  if (heading !== '') document.commentBefore = commentText(heading);
  return document.toString({ lineWidth: 0, flowCollectionPadding: true });
}

const commentText = (text: string): string =>
  text
    .split('\n')
    .map((line) => (line === '' ? '' : ` ${line}`))
    .join('\n');

/** Uses flow style for each collection that fits on one line and contains no comments. */
function layOut(node: Node, path: Path, comments: ReadonlyMap<string, readonly string[]>): void {
  if (!isCollection(node)) return;
  const isLong = JSON.stringify(node.toJSON()).length + 2 * path.length > LINE_LENGTH;
  const within = JSON.stringify(path).slice(0, -1);
  const hasComments = [...comments.keys()].some((key) => key.startsWith(within) && key !== `${within}]`);
  // A top-level section that contains collections always uses block style.
  const isSection = path.length < 2 && node.items.some((item) => isCollection(isPair(item) ? item.value : item));
  if (path.length > 0 && !isSection && !isLong && !hasComments) {
    node.flow = true;
    return;
  }
  if (isMap(node)) {
    for (const { key, value } of node.items as { key: Node; value: Node | null }[]) {
      const place = [...path, isScalar(key) ? String(key.value) : ''];
      const before = comments.get(JSON.stringify(place));
      if (before) key.commentBefore = before.map(commentText).join('\n');
      if (value) layOut(value, place, comments);
    }
    return;
  }
  for (const [index, item] of (node.items as ParsedNode[]).entries()) {
    const before = comments.get(JSON.stringify([...path, index]));
    if (before) item.commentBefore = before.map(commentText).join('\n');
    layOut(item, [...path, index], comments);
  }
}

/**
 * Parses XML text into a tree.
 *
 * The input is untrusted: a DOCTYPE declaration (and thus any custom entity) is rejected, depth and size are limited,
 * and every error gives the line and column.
 */
import { firstLookAlike, NyxError } from '@nyx/foundation';
import { SaxesParser } from 'saxes';
import type { XmlElement } from './xml-tree.ts';

const DEPTH_MAX = 100;
const ELEMENTS_MAX = 5_000_000;

type Position = Pick<XmlElement, 'line' | 'column'>;

/** The parser takes everything up to the next semicolon for an entity, and would report an unrelated error far away. */
function bareAmpersandIn(text: string): Position | null {
  for (const { 0: match, index } of text.matchAll(/<!--.*?(?:-->|$)|<!\[CDATA\[.*?(?:\]\]>|$)|&(?![\w#]+;)/gs)) {
    if (match !== '&') continue;
    const before = text.slice(0, index);
    return { line: before.split('\n').length, column: index - before.lastIndexOf('\n') };
  }
  return null;
}

/** Returns the root element. Throws `NYX_SCHEDULER_INVALID_CIB` if the XML is not well-formed. */
export function parseXml(text: string): XmlElement {
  const parser = new SaxesParser({ xmlns: false, position: true });
  const open: XmlElement[] = [];
  let root: XmlElement | null = null;
  let count = 0;
  // Collect attributes one by one into plain objects of a uniform shape. The parser's own attribute tables are slow to
  // copy and to retain.
  let attributes: Record<string, string> = {};
  const fail = (message: string, { line, column }: Position = parser): never => {
    throw new NyxError('NYX_SCHEDULER_INVALID_CIB', `line ${line}, column ${column}: ${message}`, {
      data: { line, column },
    });
  };
  parser.on('error', (error) => {
    const ampersand = bareAmpersandIn(text.slice(0, parser.position));
    if (ampersand) fail('"&" must be written as "&amp;"', ampersand);
    const found = firstLookAlike(text.charAt(parser.position - 1));
    if (found) fail(`this character is invisible, or only looks like ASCII: ${found.name}`);
    fail(error.message.replace(/^\d+:\d+:\s*/, ''));
  });
  parser.on('doctype', () => fail('a DOCTYPE declaration is not allowed'));
  parser.on('attribute', ({ name, value }) => {
    attributes[name] = value;
  });
  parser.on('opentag', (tag) => {
    count += 1;
    if (count > ELEMENTS_MAX) fail(`the document has more than ${ELEMENTS_MAX} elements`);
    if (open.length >= DEPTH_MAX) fail(`elements are nested more than ${DEPTH_MAX} deep`);
    const element: XmlElement = {
      name: tag.name,
      attributes,
      children: [],
      line: parser.line,
      column: parser.column,
    };
    attributes = {};
    open.at(-1)?.children.push(element);
    root ??= element;
    open.push(element);
  });
  parser.on('closetag', () => {
    open.pop();
  });
  parser.write(text).close();
  return root ?? fail('the document has no root element');
}

/** Writes XML in Pacemaker's layout, with one tag per line, because agents search it line by line. */

export interface XmlElementText {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string | number | boolean>>;
  readonly children: readonly XmlElementText[];
}

/** Creates an element. Attributes keep their order, because agents' search patterns depend on it. */
export const element = (
  name: string,
  attributes: XmlElementText['attributes'],
  children: readonly XmlElementText[] = [],
): XmlElementText => ({ name, attributes, children });

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** XML 1.0 forbids control characters other than tab, LF and CR, so those are escaped and the rest are dropped. */
const escapeValue = (text: string): string =>
  Array.from(text, (character) => {
    if (character >= ' ') return ENTITIES[character] ?? character;
    return '\t\n\r'.includes(character) ? `&#${character.charCodeAt(0)};` : '';
  }).join('');

export function xmlText({ name, attributes, children }: XmlElementText, indent = ''): string {
  const words = Object.entries(attributes).map(([key, value]) => ` ${key}="${escapeValue(String(value))}"`);
  const opening = `${indent}<${name}${words.join('')}`;
  if (children.length === 0) return `${opening}/>\n`;
  return `${opening}>\n${children.map((child) => xmlText(child, `${indent}  `)).join('')}${indent}</${name}>\n`;
}

/** Wraps `parts` in the result document that Pacemaker's commands print for `--output-as=xml`. */
export const programResult = (program: string, words: readonly string[], parts: readonly XmlElementText[]): string =>
  documentText(
    element('pacemaker-result', { 'api-version': '2.38', request: [program, ...words].join(' ') }, [
      ...parts,
      element('status', { code: 0, message: 'OK' }),
    ]),
  );

export const documentText = (root: XmlElementText): string => `<?xml version="1.0"?>\n${xmlText(root)}`;

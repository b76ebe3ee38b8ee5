/** A minimal mutable XML tree, with functions to build, traverse, copy and serialize it. */

/** A mutable XML element. Children are not shared with other elements. */
export interface Element {
  readonly name: string;
  attributes: Record<string, string>;
  children: Element[];
}

/** Creates an element, omitting attributes whose value is undefined. */
export function element(
  name: string,
  attributes: Readonly<Record<string, string | number | boolean | undefined>> = {},
  children: readonly Element[] = [],
): Element {
  const written: Record<string, string> = {};
  for (const [key, value] of Object.entries(attributes)) if (value !== undefined) written[key] = String(value);
  return { name, attributes: written, children: [...children] };
}

const ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
const escaped = (text: string): string => text.replace(/[&<>"]/g, (character) => ESCAPES[character] ?? character);

/** Serializes the tree as XML, indented by two spaces per level. */
export function write(root: Element, indent = ''): string {
  const attributes = Object.entries(root.attributes).map(([key, value]) => ` ${key}="${escaped(value)}"`);
  const open = `${indent}<${root.name}${attributes.join('')}`;
  if (root.children.length === 0) return `${open}/>\n`;
  const inside = root.children.map((child) => write(child, `${indent}  `)).join('');
  return `${open}>\n${inside}${indent}</${root.name}>\n`;
}

/** Returns a deep copy. */
export const copyOf = (root: Element): Element => ({
  name: root.name,
  attributes: { ...root.attributes },
  children: root.children.map(copyOf),
});

/** Yields the element and all its descendants in document order. */
export function* walk(root: Element): Generator<Element> {
  yield root;
  for (const child of root.children) yield* walk(child);
}

/**
 * What may be written at a place of the configuration, by the schema that editors get. The place is found by indentation, as people write such files;
 * a half-written line has no syntax tree.
 */

export interface OfferSchema {
  readonly description?: string;
  readonly properties?: Readonly<Record<string, OfferSchema>>;
  readonly patternProperties?: Readonly<Record<string, OfferSchema>>;
  readonly anyOf?: readonly OfferSchema[];
  readonly items?: OfferSchema;
  readonly const?: unknown;
  readonly type?: string | readonly string[];
}

export interface Offer {
  readonly word: string;
  readonly description: string;
  /** A key takes a colon; a value stands for itself. */
  readonly isKey: boolean;
}

const KEY = /^(\s*)(?:- )?([\w.#/-]+|"[^"]*"):/;

/** The keys that lead to the line, from the outside: what is indented less, going up. */
export function pathTo(lines: readonly string[], line: number): readonly string[] {
  const path: string[] = [];
  let indent = /^\s*/.exec(lines[line] ?? '')?.[0].length ?? 0;
  for (let above = line - 1; above >= 0 && indent > 0; above--) {
    const [, space = '', key = ''] = KEY.exec(lines[above] ?? '') ?? [];
    if (key === '' || space.length >= indent) continue;
    indent = space.length;
    path.unshift(key.replaceAll('"', ''));
  }
  return path;
}

/** Every schema that the same place may have. */
const variantsOf = (node: OfferSchema): readonly OfferSchema[] =>
  node.anyOf === undefined ? [node] : node.anyOf.flatMap(variantsOf);

const below = (node: OfferSchema, key: string): readonly OfferSchema[] =>
  variantsOf(node).flatMap((variant) => {
    const { properties = {}, patternProperties = {}, items } = variant;
    const named = properties[key];
    const found = named === undefined ? Object.values(patternProperties) : [named];
    return found.length > 0 || items === undefined ? found : below(items, key);
  });

/** The offers for the line as far as it is written: keys before a colon, words of the schema after it. */
export function offersAt(schema: OfferSchema, lines: readonly string[], line: number): readonly Offer[] {
  const written = lines[line] ?? '';
  const [, , key] = KEY.exec(written) ?? [];
  const path = key === undefined ? pathTo(lines, line) : [...pathTo(lines, line), key];
  const nodes = path.reduce<readonly OfferSchema[]>((at, name) => at.flatMap((node) => below(node, name)), [schema]);
  const variants = nodes.flatMap(variantsOf);
  if (key !== undefined) {
    const words = variants.flatMap((node) =>
      typeof node.const === 'string' ? [node.const] : node.type === 'boolean' ? ['true', 'false'] : [],
    );
    return [...new Set(words)].map((word) => ({ word, description: '', isKey: false }));
  }
  const all = variants.flatMap((node) => Object.entries((node.items ?? node).properties ?? {}));
  const offers = new Map(all.map(([word, { description = '' }]) => [word, { word, description, isKey: true }]));
  return [...offers.values()];
}

/** Recognizes a key that is invalid where it is, but would be valid with another indentation. */
import { t } from '@nyx/foundation';
import { isMap, isPair, isScalar, isSeq, type Pair, type ParsedNode } from 'yaml';
import { DocumentSchema } from '../schema/document-schema.ts';
import { type SchemaNode, schemaNode } from '../schema/schema-vocabulary.ts';
import { lineStart } from './document-text.ts';
import { type Path, showPath } from './places.ts';
import { variantsOf } from './schema-words.ts';
import { quoted } from './text-forms.ts';

type Item = Pair<ParsedNode, ParsedNode | null> | ParsedNode;

/** A value in the file, with the schemas that it may follow. */
interface Level {
  readonly path: Path;
  readonly node: ParsedNode | null;
  readonly schemas: readonly SchemaNode[];
}

const itemsOf = ({ node }: Level): readonly Item[] => ((isMap(node) || isSeq(node)) && !node.flow ? node.items : []);
const stepOf = (item: Item, index: number): string | number => (isPair(item) ? String(item.key) : index);
const declares = (schema: SchemaNode, key: string | number): boolean => Object.hasOwn(schema.properties ?? {}, key);
const entrySchemas = (schema: SchemaNode): readonly SchemaNode[] => Object.values(schema.patternProperties ?? {});

function childOf(level: Level, index: number): Level | null {
  const item = itemsOf(level)[index];
  if (item === undefined) return null;
  const step = stepOf(item, index);
  const node = isPair(item) ? item.value : item;
  const variants = level.schemas
    .flatMap((schema) => schema.properties?.[step] ?? schema.items ?? entrySchemas(schema))
    .flatMap(variantsOf);
  const chosen = variants.findLast(({ nyx }) => nyx?.chosenBy && isMap(node) && node.has(nyx.chosenBy));
  return { path: [...level.path, step], node, schemas: chosen ? [chosen] : variants };
}

/** True if `node` could be the value of a named entry with this schema, such as a resource or a parameter. */
function resembles(node: ParsedNode | null, schema: SchemaNode): boolean {
  const variants = variantsOf(schema);
  if (isMap(node)) return variants.some((each) => node.items.some(({ key }) => declares(each, String(key))));
  const isEmpty = node === null || (isScalar(node) && node.value === null);
  return !isSeq(node) && isEmpty === variants.every(({ type }) => type === 'object');
}

/** Returns the entry at `path`, its parent, and the other values that a different indentation could put it in. */
function surroundingsOf(root: Level, path: Path): { entry: Level; parent: Level; others: Level[] } | null {
  const ancestors: Level[] = [];
  let [entry, index]: [Level | null, number] = [root, -1];
  for (const step of path) {
    ancestors.unshift(entry);
    index = itemsOf(entry).findIndex((item, at) => stepOf(item, at) === step);
    entry = childOf(entry, index);
    if (entry === null) return null;
  }
  const [parent, ...outer] = ancestors;
  if (!parent || !isMap(parent.node)) return null;
  const inner: Level[] = [];
  for (let open = childOf(parent, index - 1); open; open = childOf(open, itemsOf(open).length - 1)) inner.unshift(open);
  return { entry, parent, others: [...inner, ...outer] };
}

/** Returns a function that describes the entry at a path as wrongly indented, or returns `null` if it does not seem so. */
export const indentationHints = (text: string, root: ParsedNode) => (path: Path) => {
  const found = surroundingsOf({ path: [], node: root, schemas: [schemaNode(DocumentSchema)] }, path);
  const key = String(path.at(-1));
  if (found === null || found.parent.schemas.some((schema) => declares(schema, key))) return null;
  const open = found.others.filter(({ node }) =>
    isMap(node) ? !node.flow && !node.has(key) : isScalar(node) && node.value === null,
  );
  const accepts = ({ schemas }: Level): boolean =>
    schemas.flatMap(entrySchemas).some((schema) => resembles(found.entry.node, schema));
  const home =
    open.find(({ schemas }) => schemas.some((schema) => declares(schema, key))) ??
    (accepts(found.parent) ? undefined : open.find(accepts));
  if (!home?.node) return null;
  // An empty value is on the line of its key.
  const [start] = home.node.range;
  const before = text.slice(lineStart(text, start), start);
  const spaces = isMap(home.node) ? before.length : before.search(/[^ -]/) + 2;
  return {
    message: t`the key ${quoted(key)} is not valid at this indentation`,
    remedy:
      home.path.length === 0
        ? t`It is a top-level key of the file, so its line must not begin with spaces.`
        : t`If it belongs in ${`\`${showPath(home.path)}\``}, start its line with ${spaces} spaces.`,
  };
};

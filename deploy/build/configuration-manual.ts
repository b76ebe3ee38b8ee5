/** Generates the man page nyx.yaml(5) from the schema of the configuration, so that it lists exactly the valid keys. */
import { editorSchema } from '../../packages/config/src/index.ts';
import { bold, italic, plain } from './roff.ts';

/** The parts of JSON Schema that the configuration uses. */
interface Schema {
  readonly type?: string | readonly string[];
  readonly description?: string;
  readonly const?: string;
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
}

/** A place in the file, such as `nodes.NAME`, with the forms of mapping that are valid there. */
interface Place {
  readonly path: string;
  readonly forms: readonly Schema[];
}

const unique = <Item>(items: readonly Item[]): Item[] => [...new Set(items)];
const variantsOf = (schema: Schema): readonly Schema[] => schema.anyOf?.flatMap(variantsOf) ?? [schema];
const prose = (text: string): string => plain(text).replace(/\\\(ga(.*?)\\\(ga/gu, '\\fB$1\\fR');

function typeOf({ type, const: word, pattern, minimum, maximum, items, properties }: Schema): string {
  if (word !== undefined) return bold(word);
  if (items) return `list of (${typesOf([items])})`.replace(/\(([^|]*)\)$/u, '$1');
  if (type === 'object') return italic(properties ? 'mapping' : 'mapping by name');
  if (Array.isArray(type)) return italic('value');
  if (pattern !== undefined && new RegExp(pattern, 'u').test('1min')) return italic('duration');
  const hasRange = minimum !== undefined && maximum !== undefined && maximum < Number.MAX_SAFE_INTEGER;
  return `${italic(String(type))}${hasRange ? plain(` from ${minimum} to ${maximum}`) : ''}`;
}

const typesOf = (schemas: readonly Schema[]): string => unique(schemas.flatMap(variantsOf).map(typeOf)).join(' | ');

/** A schema without a description of its own is described by its alternatives. */
const descriptionsOf = ({ description, anyOf = [] }: Schema): readonly string[] =>
  description === undefined ? anyOf.flatMap(descriptionsOf) : [description];

/** Returns the nearest places with fixed keys in the value at `path`, looking through lists and mappings by name. */
function placesIn(path: string, schemas: readonly Schema[]): readonly Place[] {
  if (schemas.length === 0) return [];
  const variants = schemas.flatMap(variantsOf);
  const forms = variants.filter(({ properties }) => properties);
  const named = variants.flatMap(({ patternProperties = {} }) => Object.values(patternProperties));
  const listed = variants.flatMap(({ items }) => items ?? []);
  return [
    ...(forms.length > 0 ? [{ path, forms }] : []),
    ...placesIn(`${path}.NAME`, named),
    ...placesIn(`${path}[]`, listed),
  ];
}

/**
 * Returns the section of a place, and those of the places below it. Many places accept the same options, so a key that
 * `described` already maps to a path is only named.
 */
function sectionsOf({ path, forms }: Place, described: Map<string, string>): readonly string[] {
  const lines = [path === '' ? '.SH TOP LEVEL' : `.SS ${plain(path)}`];
  const repeated: { key: string; at: string }[] = [];
  const below: Place[] = [];
  for (const key of unique(forms.flatMap(({ properties = {} }) => Object.keys(properties)))) {
    const schemas = forms.flatMap(({ properties }) => properties?.[key] ?? []);
    const isRequired = forms.every(({ required }) => required?.includes(key));
    const identity = JSON.stringify([key, isRequired, unique(schemas.map((schema) => JSON.stringify(schema)))]);
    const at = described.get(identity);
    if (at !== undefined) {
      repeated.push({ key, at });
      continue;
    }
    described.set(identity, path);
    lines.push('.TP', `${bold(key)}: ${typesOf(schemas)}${isRequired ? ' (required)' : ''}`);
    // Each description is that of one alternative.
    lines.push(unique(schemas.flatMap(descriptionsOf)).map(prose).join('\n.br\nOr: ') || '\\&');
    below.push(...placesIn(path === '' ? key : `${path}.${key}`, schemas));
  }
  for (const [at, keys] of Map.groupBy(repeated, (each) => each.at))
    lines.push('.PP', `As in ${bold(at || 'the top level')}: ${keys.map(({ key }) => bold(key)).join(', ')}.`);
  if (path === '') lines.push('.SH NESTED KEYS');
  return [...lines, ...below.flatMap((place) => sectionsOf(place, described))];
}

const INTRODUCTION = [
  '`/etc/nyx/nyx.yaml` is a YAML file that describes a cluster. At the first start it creates the cluster. After that, change ' +
    'the configuration with `nyxctl config edit` or `nyxctl config apply FILE` on any node, and Nyx updates the file on all ' +
    'nodes. `nyxctl config check FILE` validates a file.',
  'In the headings below, `NAME` is a name that you choose, and `[]` is an entry of a list. A duration is a number with one of ' +
    'the units `ms`, `s`, `min`, `h` and `d`. A value is a string, a number or a boolean.',
];

/** Returns the lines of the page, without its header. */
export const configurationManual = (): readonly string[] => [
  // Hyphenation would break keys, and justification would stretch the lists of them.
  ...['.nh', '.ad l', '.SH DESCRIPTION'],
  INTRODUCTION.map(prose).join('\n.PP\n'),
  ...sectionsOf({ path: '', forms: [editorSchema()] }, new Map()),
  '.SH SEE ALSO',
  ...['.BR nyxctl (8),', '.BR nyxd (8)', '.PP'],
  `${bold('/usr/share/doc/nyx-cluster/reference/configuration.md')} explains the keys with examples.`,
];

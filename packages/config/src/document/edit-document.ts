/**
 * Edits single entries of a configuration file and preserves its comments, order and layout.
 *
 * An inserted value is written on one line, in flow style (`{ key: value }`) if it is nested. Each edit is verified by
 * parsing the old and new text, and is rejected if anything other than the requested entry changed.
 */
import { NyxError, t } from '@nyx/foundation';
import { isMap, isScalar, isSeq, Lexer, type Pair, type ParsedNode, type YAMLMap, type YAMLSeq } from 'yaml';
import { syntaxTreeOf } from './parse-yaml.ts';

/** A path of mapping keys and zero-based list indices. */
export type DocumentPath = readonly (string | number)[];

export type DocumentEdit =
  /** Sets a value. `text` is one line of YAML. Missing parent mappings are created, with `isBlock` on their own lines. */
  | { readonly type: 'set'; readonly path: DocumentPath; readonly text: string; readonly isBlock?: boolean }
  /** Appends an item to the list at `path`. A missing list is created. */
  | { readonly type: 'add'; readonly path: DocumentPath; readonly text: string }
  /** Removes an entry. Comments on neighboring lines are kept, and with `keepsComments` those on its own lines too. */
  | { readonly type: 'remove'; readonly path: DocumentPath; readonly keepsComments?: boolean }
  /** Moves an entry with its comments to the end of the mapping `to`. A missing mapping is created. */
  | { readonly type: 'move'; readonly path: DocumentPath; readonly to: DocumentPath }
  /** Puts all entries of a mapping in the order of `keys`. Each keeps the comments above and beside it. */
  | { readonly type: 'reorder'; readonly path: DocumentPath; readonly keys: readonly string[] };

type Collection = YAMLMap.Parsed | YAMLSeq.Parsed;

/** Applies the edits in order and returns the new text. Throws `NYX_CLI_NOT_EDITED` if an edit cannot be made. */
export const editDocument = (document: string, edits: readonly DocumentEdit[]): string =>
  edits.reduce(edited, document);

/** Parses YAML into plain data. Returns `undefined` if the text is empty, or has a syntax error, an alias or a duplicate key. */
export function readValue(document: string): unknown {
  const { contents, errors } = syntaxTreeOf(document);
  return errors.length === 0 && contents !== null ? dataOf(contents) : undefined;
}

function dataOf(node: ParsedNode | null): unknown {
  if (node === null) return null;
  if (isScalar(node)) {
    // Agents receive parameters as they are written, so `1.10`, `007` and `True` stay text.
    const isConverted = typeof node.value === 'number' || typeof node.value === 'boolean';
    return isConverted && String(node.value) !== node.source ? node.source : node.value;
  }
  if (isSeq(node)) {
    const items = node.items.map(dataOf);
    return items.includes(undefined) ? undefined : items;
  }
  if (!isMap(node)) return undefined;
  const entries = new Map<string, unknown>();
  for (const { key, value } of node.items) {
    const name = String(isScalar(key) ? (dataOf(key) ?? '') : key);
    const data = dataOf(value);
    if (data === undefined || entries.has(name)) return undefined;
    entries.set(name, data);
  }
  return Object.fromEntries(entries);
}

/** Matches text that needs no quotes in YAML, even inside brackets. */
const PLAIN = /^-?[\w./+=][\w./+=:-]*(?: [\w./+=][\w./+=:-]*)*$/;

/** Quotes text if YAML requires it. Numbers and booleans stay unquoted. */
export const scalarText = (text: string): string =>
  PLAIN.test(text) && !/:( |$)|^null$|^\.\.\./i.test(text) ? text : JSON.stringify(text);

/** Formats plain data as one line of YAML, from which {@link readValue} returns the same data. */
export function flowYaml(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowYaml).join(', ')}]`;
  if (typeof value === 'string')
    return readValue(scalarText(value)) === value ? scalarText(value) : JSON.stringify(value);
  if (typeof value !== 'object' || value === null) return String(value);
  const entries = Object.entries(value).map(([key, inner]) => `${keyText(key)}: ${flowYaml(inner)}`);
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
}

function edited(document: string, edit: DocumentEdit): string {
  // In plain data, these keys would lead to objects that the whole process shares.
  const isSafe = [...edit.path, ...(edit.type === 'move' ? edit.to : [])].every((key) => !(key in Object.prototype));
  const before = readValue(document);
  const after = isSafe && before !== undefined ? apply(document, edit) : null;
  const value = after === null ? undefined : readValue(after);
  if (after !== null && value !== undefined && JSON.stringify(value) === JSON.stringify(change(before, edit)))
    return after;
  throw new NyxError('NYX_CLI_NOT_EDITED', t`${edit.path.join('.')} cannot be edited automatically.`);
}

type Data = Record<string | number, unknown>;

/** Returns the collection at `path`, and creates the mappings that are missing. */
const descend = (root: unknown, path: DocumentPath): Data =>
  path.reduce((parent, key) => {
    parent[key] ??= {};
    return parent[key] as Data;
  }, root as Data);

/** Applies the edit to plain data, to get the expected result. */
function change(root: unknown, edit: DocumentEdit): unknown {
  const parent = descend(root, edit.path.slice(0, -1));
  const last = edit.path.at(-1) ?? '';
  const old = parent[last];
  if (edit.type === 'move') descend(root, edit.to)[last] = old;
  if (edit.type === 'set') parent[last] = readValue(edit.text) ?? null;
  else if (edit.type === 'add') parent[last] = [...(Array.isArray(old) ? old : []), readValue(edit.text) ?? null];
  else if (edit.type === 'reorder')
    parent[last] = Object.fromEntries(edit.keys.map((key) => [key, (old as Data)[key]]));
  else if (Array.isArray(parent)) parent.splice(Number(last), 1);
  else delete parent[last];
  return root;
}

const rootOf = (document: string): ParsedNode | null => syntaxTreeOf(document).contents;

function apply(document: string, edit: DocumentEdit): string | null {
  const text = new DocumentText(document, edit.type === 'set' && edit.isBlock === true);
  if (edit.type === 'reorder') return text.reorder(edit.path, edit.keys);
  if (edit.type === 'move') return text.move(edit.path, edit.to);
  if (edit.type === 'remove') {
    const after = text.remove(edit.path);
    return after !== null && edit.keepsComments ? withLostComments(document, after) : after;
  }
  const root = rootOf(document);
  return isMap(root) ? text.put(root as YAMLMap.Parsed, edit.path, edit.text, edit.type === 'add') : null;
}

const commentsIn = (text: string): string[] => [...new Lexer().lex(text)].filter((token) => token.startsWith('#'));

/** Inserts the comments that only `before` has, above the first line that differs. */
function withLostComments(before: string, after: string): string {
  const lost = commentsIn(before);
  for (const comment of commentsIn(after)) if (lost.includes(comment)) lost.splice(lost.indexOf(comment), 1);
  const [old, lines] = [before.split('\n'), after.split('\n')];
  const at = old.findIndex((line, index) => line !== lines[index]);
  const indent = /^ */.exec(old[at] ?? '')?.[0];
  return lines.toSpliced(at, 0, ...lost.map((comment) => `${indent}${comment}`)).join('\n');
}

type ParsedPair = Pair<ParsedNode, ParsedNode | null>;
type Span = readonly [start: number, end: number];

const pairOf = (map: YAMLMap.Parsed, key: string | number): ParsedPair | undefined =>
  map.items.find(({ key: each }) => isScalar(each) && String(each.value) === String(key));

const isEmpty = (node: ParsedNode | null): boolean =>
  node === null || (isScalar(node) && node.value === null && node.range[0] === node.range[1]);

/** Formats a key, in quotes if it is not a plain word (a condition, for example). */
const keyText = (key: string | number): string =>
  /^[\w.-]+$/.test(String(key)) ? String(key) : JSON.stringify(String(key));

const nested = (keys: DocumentPath, text: string): string =>
  keys.reduceRight<string>((inner, key) => `{ ${keyText(key)}: ${inner} }`, text);

class DocumentText {
  readonly #text: string;
  readonly #isBlock: boolean;

  constructor(text: string, isBlock = false) {
    this.#isBlock = isBlock;
    this.#text = text;
  }

  #replace([start, end]: Span, by: string): string {
    return this.#text.slice(0, start) + by + this.#text.slice(end);
  }

  #lineStart(at: number): number {
    return at === 0 ? 0 : this.#text.lastIndexOf('\n', at - 1) + 1;
  }

  #lineEnd(at: number): number {
    const end = this.#text.indexOf('\n', at);
    return end === -1 ? this.#text.length : end;
  }

  /** Returns the offset at which a YAML node ends, excluding trailing comments and whitespace. */
  #endOf(node: ParsedNode): number {
    const last = (isMap(node) || isSeq(node)) && !node.flow ? node.items.at(-1) : undefined;
    if (last !== undefined) return this.#spanOf(last as ParsedPair | ParsedNode)[1];
    let end = node.range[1];
    while (end > node.range[0] && /[ \t\r\n]/.test(this.#text[end - 1] ?? '')) end -= 1;
    return end;
  }

  #colonOf({ key }: ParsedPair): number {
    return this.#text.indexOf(':', key.range[1]) + 1;
  }

  /** Returns the range of a mapping entry, including its key, or of a list item. */
  #spanOf(item: ParsedPair | ParsedNode): Span {
    if (!('key' in item)) return [item.range[0], this.#endOf(item)];
    const { key, value } = item;
    return [key.range[0], value === null || isEmpty(value) ? this.#colonOf(item) : this.#endOf(value)];
  }

  /** Sets the value at `path` to `text`, or appends `text` to the list at `path` if `isItem` is true. */
  put(map: YAMLMap.Parsed, path: DocumentPath, text: string, isItem: boolean): string | null {
    const [key, ...rest] = path;
    if (key === undefined) return null;
    const pair = pairOf(map, key);
    const value = pair?.value ?? null;
    if (!pair || isEmpty(value)) return this.#begin(map, pair, path, text, isItem);
    if (rest.length === 0) {
      if (isItem) return isSeq(value) ? this.#append(value as YAMLSeq.Parsed, text) : null;
      return this.#replaceValue(pair, text);
    }
    const [inner, below] = isSeq(value) ? [value.items[Number(rest[0])], rest.slice(1)] : [value, rest];
    return isMap(inner) ? this.put(inner as YAMLMap.Parsed, below, text, isItem) : null;
  }

  /** Inserts a value for a missing or empty key. The content of a top-level section starts on a new line. */
  #begin(
    map: YAMLMap.Parsed,
    pair: ParsedPair | undefined,
    [key = '', ...rest]: DocumentPath,
    text: string,
    isItem: boolean,
  ): string {
    const start = map.items[0]?.key.range[0] ?? 0;
    const column = start - this.#lineStart(start);
    const isSection = !map.flow && column === 0;
    const blockDepth = this.#isBlock && !map.flow ? rest.length : Number(isSection);
    const lines = rest
      .slice(0, blockDepth)
      .map((each, depth) => `\n${' '.repeat(column + 2 * (depth + 1))}${keyText(each)}:`);
    const value =
      isSection && isItem && rest.length === 0
        ? `\n  - ${text}`
        : `${lines.join('')} ${nested(rest.slice(blockDepth), isItem ? `[ ${text} ]` : text)}`;
    if (pair) return this.#replace([this.#colonOf(pair), this.#colonOf(pair)], value);
    return this.#append(map, `${keyText(key)}:${value}`);
  }

  #replaceValue(pair: ParsedPair, text: string): string {
    const colon = this.#colonOf(pair);
    const [, end] = this.#spanOf(pair);
    const start = pair.value?.range[0] ?? colon;
    if (text === '') return this.#replace([colon, end], '');
    const isBeside = !this.#text.slice(colon, start).includes('\n');
    return isBeside ? this.#replace([start, end], text) : this.#replace([colon, end], ` ${text}`);
  }

  /** Appends to a collection that is either non-empty or in flow style. */
  #append(collection: Collection, text: string): string {
    const last = collection.items.at(-1) as ParsedPair | ParsedNode | undefined;
    if (last === undefined) {
      const [start, end] = collection.range;
      return this.#replace([start + 1, end - 1], ` ${text} `);
    }
    const [, end] = this.#spanOf(last);
    if (collection.flow) return this.#replace([end, end], `, ${text}`);
    const start = this.#startOf(collection, last);
    const indent = ' '.repeat(start - this.#lineStart(start));
    // Comments that are indented below the last entry belong to it.
    const own = new RegExp(`^(?:\\s*\\n${indent} +#.*)*`).exec(this.#text.slice(this.#lineEnd(end)))?.[0] ?? '';
    const at = this.#lineEnd(this.#lineEnd(end) + own.length);
    return this.#replace([at, at], `\n${indent}${isSeq(collection) ? '- ' : ''}${text}`);
  }

  /** Returns the offset at which an entry starts, including the dash of a list item. */
  #startOf(collection: Collection, item: ParsedPair | ParsedNode): number {
    const [start] = this.#spanOf(item);
    return isSeq(collection) && !collection.flow ? this.#text.lastIndexOf('-', start - 1) : start;
  }

  /** Returns the collection at `path`, and the mapping entry whose value it is. */
  #collectionAt(path: DocumentPath): { collection: Collection; owner: ParsedPair | null } | null {
    let owner: ParsedPair | null = null;
    let node: unknown = rootOf(this.#text);
    for (const key of path) {
      owner = isMap(node) ? (pairOf(node as YAMLMap.Parsed, key) ?? null) : null;
      node = isSeq(node) ? node.items[Number(key)] : owner?.value;
    }
    return isMap(node) || isSeq(node) ? { collection: node as Collection, owner } : null;
  }

  /** Returns the whole lines of an entry in a block mapping. `start` includes the comment lines directly above it. */
  #linesOf(pair: ParsedPair): { start: number; keyLine: number; end: number; column: number } {
    const [key, end] = this.#spanOf(pair);
    const keyLine = this.#lineStart(key);
    const comment = new RegExp(`^ {0,${key - keyLine}}#`);
    let start = keyLine;
    while (start > 0 && comment.test(this.#text.slice(this.#lineStart(start - 1), start)))
      start = this.#lineStart(start - 1);
    return { start, keyLine, end: this.#lineEnd(end), column: key - keyLine };
  }

  /** Returns `null` unless `path` leads to an entry of a block mapping. */
  #linesAt(path: DocumentPath) {
    const map = this.#collectionAt(path.slice(0, -1))?.collection;
    const pair = isMap(map) && !map.flow ? pairOf(map as YAMLMap.Parsed, path.at(-1) ?? '') : undefined;
    return pair ? this.#linesOf(pair) : null;
  }

  reorder(path: DocumentPath, keys: readonly string[]): string | null {
    const map = this.#collectionAt(path)?.collection;
    if (!isMap(map)) return null;
    const spanOf = (pair: ParsedPair): Span =>
      map.flow ? this.#spanOf(pair) : [this.#linesOf(pair).start, this.#linesOf(pair).end];
    const texts = keys.flatMap((key) => pairOf(map, key) ?? []).map((pair) => this.#text.slice(...spanOf(pair)));
    return map.items
      .map(spanOf)
      .reduceRight((text, [start, end], index) => text.slice(0, start) + texts[index] + text.slice(end), this.#text);
  }

  /** Between two block mappings, the lines move as they are. Otherwise the entry is rewritten on one line. */
  move(from: DocumentPath, to: DocumentPath): string | null {
    const key = from.at(-1) ?? '';
    const path = [...to, key];
    const source = this.#linesAt(from);
    const text = flowYaml(descend(readValue(this.#text), from.slice(0, -1))[key]);
    const bare = source ? this.#replace([source.start, source.keyLine], '') : this.#text;
    const copied = apply(bare, { type: 'set', path, text, isBlock: true });
    const moved = copied === null ? null : new DocumentText(copied).remove(from);
    if (moved === null) return null;
    const target = new DocumentText(moved).#linesAt(path);
    if (!source || !target) return withLostComments(this.#text, moved);
    const lines = this.#text
      .slice(source.start, source.end)
      .replace(new RegExp(`^ {0,${source.column}}(?=.)`, 'gm'), ' '.repeat(target.column));
    return moved.slice(0, target.keyLine) + lines + moved.slice(target.end);
  }

  remove(path: DocumentPath): string | null {
    const found = this.#collectionAt(path.slice(0, -1));
    if (found === null) return null;
    const { collection, owner } = found;
    const last = path.at(-1) ?? '';
    const items = collection.items as readonly (ParsedPair | ParsedNode)[];
    const index = isMap(collection)
      ? items.indexOf(pairOf(collection as YAMLMap.Parsed, last) as ParsedPair)
      : Number(last);
    const item = items[index];
    return item === undefined ? null : this.#cut(collection, owner, items, index, item);
  }

  #cut(
    collection: Collection,
    owner: ParsedPair | null,
    items: readonly (ParsedPair | ParsedNode)[],
    index: number,
    item: ParsedPair | ParsedNode,
  ): string {
    const [start, end] = this.#spanOf(item);
    const [before, after] = [items[index - 1], items[index + 1]];
    if (collection.flow) {
      if (before) return this.#replace([this.#spanOf(before)[1], end], '');
      if (after) return this.#replace([start, this.#spanOf(after)[0]], '');
      return this.#replace([collection.range[0] + 1, collection.range[1] - 1], '');
    }
    // The first key of a list item shares its line with the dash.
    if (after && isMap(collection) && this.#text.slice(this.#lineStart(start), start).includes('-'))
      return this.#replace([start, this.#spanOf(after)[0]], '');
    const cut = this.#replace([this.#lineStart(this.#startOf(collection, item)), this.#lineEnd(end) + 1], '');
    if (items.length > 1 || owner === null) return cut;
    // Write `[]` or `{}` for an emptied collection, because a key without a value would be parsed as null.
    const colon = this.#colonOf(owner);
    return `${cut.slice(0, colon)} ${isSeq(collection) ? '[]' : '{}'}${cut.slice(colon)}`;
  }
}

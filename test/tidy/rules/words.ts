/** Rejects names with a word that is vague, or that other cluster software uses where Nyx has a different term. */
import { isNode, type RepositoryFile, type SyntaxNode, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

/** Words that are forbidden in identifiers, each with its replacement. */
const FORBIDDEN_WORDS: Readonly<Record<string, string>> = {
  master: 'promoted',
  slave: 'unpromoted',
  stonith: 'fencing',
  suicide: 'self-fencing',
  leader: 'DC, or representative for a ring',
  baton: 'token',
  wish: 'score',
  lease: 'token',
  nack: 'retransmit list',
  util: 'a name for the subject of the functions',
  utils: 'a name for the subject of the functions',
  helper: 'a name that says what the code does',
  helpers: 'a name that says what the code does',
  misc: 'a name for the subject of the code',
  stuff: 'a name that describes the contents',
};

/** Code that is exempt because it reads or writes external names: Pacemaker's configuration and the OCF environment. */
const FOREIGN_NAMES: readonly RegExp[] = [
  /^packages\/scheduler\/src\/cib\//,
  /^packages\/agents\/src\/core\/ocf-/,
  /^packages\/import\/src\//,
];

/** Operating system terms that are allowed although they contain a forbidden word. */
const TERMS = /sessionLeader|groupLeader/gi;

export function words(file: RepositoryFile): readonly Violation[] {
  const { path, source } = file;
  if (!path.startsWith('packages/') || !path.includes('/src/')) return [];
  const named = wordsOf(path.slice(path.lastIndexOf('/') + 1).replace(/\..*$/, ''));
  const inPath = named.flatMap((word) => violationOf(path, 1, 'the file name', word));
  if (!source || FOREIGN_NAMES.some((pattern) => pattern.test(path))) return inPath;
  const inNames: Violation[] = [];
  walk(source.root, (node, parent, property) => {
    if (node.type !== 'Identifier' || typeof node.name !== 'string' || !isNaming(parent, property)) return;
    const { name } = node;
    for (const word of wordsOf(name.replace(TERMS, '')))
      inNames.push(...violationOf(path, source.lineAt(node.start), name, word));
  });
  return [...inPath, ...inNames];
}

function violationOf(path: string, line: number, name: string, word: string): readonly Violation[] {
  const instead = Object.hasOwn(FORBIDDEN_WORDS, word) ? FORBIDDEN_WORDS[word] : undefined;
  if (instead === undefined) return [];
  return [
    { path, line, rule: 'words', message: `${name} contains the forbidden word "${word}"`, remedy: `Use ${instead}.` },
  ];
}

/** Splits a name into lower-case words: `startOfRing2` gives `start`, `of`, `ring`. */
export const wordsOf = (name: string): readonly string[] =>
  name
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .split(/[^A-Za-z]+/)
    .map((word) => word.toLowerCase())
    .filter((word) => word !== '');

/** True if the identifier declares a name, rather than referring to a name declared elsewhere. */
function isNaming(parent: SyntaxNode | null, property: string): boolean {
  if (!parent) return false;
  if (property === 'id' || property === 'params' || property === 'local') return parent.type !== 'TSTypeReference';
  if (property === 'key') return parent.computed !== true && !isPattern(parent) && !isTranslation(parent);
  // In a destructuring such as `const { theirs: ours } = …`, the declared name is the property's value, `ours`.
  if (property === 'value') return parent.type === 'Property';
  return property === 'elements' && parent.type === 'ArrayPattern';
}

/** True for a property such as `{ theirs: 'ours' }`, which maps an external term to Nyx's term. */
const isTranslation = ({ type, value }: SyntaxNode): boolean =>
  type === 'Property' && isNode(value) && (value.type === 'Literal' || value.type === 'MemberExpression');

const isPattern = (node: SyntaxNode): boolean =>
  node.type === 'Property' && isNode(node.value) && node.shorthand === true;

/** Rejects English text without the `t` tag in the code whose messages reach the console or an alert. */
import { isNode, isTest, type RepositoryFile, type SourceFile, type SyntaxNode, walk } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const TRANSLATED = [
  /^packages\/agents\/src\/(host\/|io\/|core\/(alert|unit-state|unit-hazards|fence-protocol))/,
  /^packages\/api\/src\/(access\/|create-api|listener\/(?!servers)|http\/problem|server\/)(?!.*(metrics|openapi))/,
  /^packages\/api\/src\/(io\/remote-access|tls\/(site-)?certificate|routes\/(?!health|registry|resource-routes))/,
  /^packages\/config\/src\/checks\//,
  /^packages\/contract\/src\/problems/,
  /^packages\/crm\/src\/(?!agent-programs\/|io\/|storage\/|replicated\/state\/invariants)/,
  /^packages\/daemon\/src\/(equipment|network\/)/,
  /^packages\/doctor\/src\/core\/(?!preflight)/,
  /^packages\/membership\/src\/core\/(links|quorum)\//,
];

/** Three words in a row, or two next to a value. `_` stands for a value. */
const PROSE = /[a-z_]+[,:;]? [a-z]+[,:;]? [a-z_]|[a-z]+ _ [a-z]/i;
/** Shell commands, lists of keywords and the name of an access level. */
const VERBATIM = /^(nyxctl|systemctl|journalctl|drbdadm|update-rc\.d) |^(\S+, )+\S+$|^viewer or peer$/;

/** Calls whose text is for developers, the log or a shell. */
const ENGLISH_CALL =
  /^(assert\w*|invariant|Error|guard|guarded|recorder|raise|change|adoptState|log|createMachine|acceptAt)$/;
const ENGLISH_NAME = /^(command|description|HARMLESS_\w+|logLine|meta|schema|untriedBecause)$/;

const nameOf = (node: unknown): string => (isNode(node) ? String(node.name ?? nameOf(node.property)) : '');

function textOf({ type, value, quasis }: SyntaxNode): string {
  if (type === 'TemplateLiteral')
    return (quasis as { value: { raw: string } }[]).map(({ value }) => value.raw).join('_');
  return type === 'Literal' && typeof value === 'string' ? value : '';
}

interface Prose {
  readonly node: SyntaxNode;
  readonly text: string;
  readonly isTagged: boolean;
}

/** Returns the literals that are English text for operators. */
export function proseIn({ root }: SourceFile): readonly Prose[] {
  const found: Prose[] = [];
  const exempt = new Set<SyntaxNode | null>();
  walk(root, (node, parent) => {
    const isInExempt = exempt.has(parent) && !node.type.endsWith('FunctionExpression');
    if (
      isInExempt ||
      ENGLISH_CALL.test(nameOf(node.callee)) ||
      ENGLISH_NAME.test(nameOf(node.key ?? (node.init && node.id)))
    )
      exempt.add(node);
    const text = textOf(node);
    if (!exempt.has(node) && PROSE.test(text)) found.push({ node, text, isTagged: nameOf(parent?.tag) === 't' });
  });
  return found;
}

export function untranslated({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path) || !TRANSLATED.some((pattern) => pattern.test(path))) return [];
  return proseIn(source)
    .filter(({ text, isTagged }) => !isTagged && !VERBATIM.test(text))
    .map(({ node, text }) => ({
      path,
      line: source.lineAt(node.start),
      rule: 'untranslated',
      message: `"${text}" would appear in English in every language`,
      remedy: 'Tag the whole sentence with `t`, and run pnpm gen messages.',
    }));
}

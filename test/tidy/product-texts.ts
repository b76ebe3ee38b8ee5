/** Finds every string of the product that names a `nyxctl` command, whether or not it is marked for translation. */
import { withCommandMarks, withoutCommandMarks } from '@nyx/foundation/commands';
import { repositoryFiles } from './repository.ts';
import { isTest, type SourceFile, type SyntaxNode, walk } from './source-file.ts';

export interface ProductText {
  readonly path: string;
  readonly line: number;
  /** A value that is known only at run time is `{0}`. */
  readonly text: string;
}

/** Returns a template as a reader sees it. */
export const plainTextOf = (template: string): string => withoutCommandMarks(withCommandMarks(template));

/** Returns the texts that an expression can have, with each branch of its conditions. */
function textsOf(node: SyntaxNode, source: SourceFile): readonly string[] {
  if (node.type === 'Literal') return [typeof node.value === 'string' ? node.value : '{0}'];
  if (node.type === 'ConditionalExpression')
    return [node.consequent, node.alternate].flatMap((branch) => textsOf(branch as SyntaxNode, source));
  if (node.type !== 'TemplateLiteral') {
    const isOwnName = /^(context\.)?program$/.test(source.text.slice(node.start, node.end));
    return [isOwnName && source.path.startsWith('packages/cli/') ? 'nyxctl' : '{0}'];
  }
  const [first = '', ...rest] = (node.quasis as { value: { cooked: string } }[]).map(({ value }) => value.cooked);
  return (node.expressions as SyntaxNode[]).reduce(
    (heads, value, index) => heads.flatMap((head) => textsOf(value, source).map((text) => head + text + rest[index])),
    [first],
  );
}

/** The properties and variables that hold a command line without the program's name, by package. */
const BARE_COMMANDS: Readonly<Record<string, string>> = { scheduler: 'command', cli: 'next' };

function textsIn(source: SourceFile): readonly ProductText[] {
  const { path } = source;
  const [, owner = ''] = path.split('/');
  const found: ProductText[] = [];
  let helpEnd = 0;
  walk(source.root, (node, parent) => {
    const name = ((parent?.key ?? parent?.id) as SyntaxNode | undefined)?.name ?? '';
    if (owner === 'cli' && (name === 'details' || name === 'examples')) helpEnd = Math.max(helpEnd, node.end);
    if (node.start < helpEnd || !/^(Literal|TemplateLiteral|ConditionalExpression)$/.test(node.type)) return;
    for (const each of textsOf(node, source)) {
      const text = name === BARE_COMMANDS[owner] && /^[a-z]+ /.test(each) ? `nyxctl ${each}` : each;
      if (text.includes('nyxctl ')) found.push({ path, line: source.lineAt(node.start), text: plainTextOf(text) });
    }
  });
  return found;
}

/** Omits the help of `nyxctl`, which describes commands, and the console, whose advice comes from the manager. */
export const productTexts = (): readonly ProductText[] =>
  repositoryFiles()
    .filter(({ path }) => /^packages\/(?!console)/.test(path) && !isTest(path))
    .filter(({ text }) => /nyxctl |program\}|(command|next)(:| =)/.test(text))
    .flatMap(({ source }) => (source ? textsIn(source) : []));

/** Finds the messages that the source code marks for translation with the `t` tag. */
import { join } from 'node:path';
import { ERROR_CATALOGUE } from '@nyx/foundation';
import { messageKey } from '@nyx/foundation/language';
import { ROOT, repositoryFiles } from './repository.ts';
import { isTest, type SyntaxNode, walk } from './source-file.ts';

export const JAPANESE_FILE = join(ROOT, 'packages/foundation/src/language/ja.json');

export interface MarkedMessage {
  readonly key: string;
  /** `path:line`. */
  readonly place: string;
  /** False if the message is rendered when its module loads, and therefore always in English. */
  readonly isInFunction: boolean;
}

/** The remedies of the error catalog are constants, which `defaultRemedy` makes messages. Only a terminal shows the omitted ones. */
const defaultRemedies = (): readonly MarkedMessage[] =>
  Object.entries(ERROR_CATALOGUE)
    .filter(([code]) => !/^NYX_(CLI|LAB)_/.test(code))
    .map(([code, { remedy }]) => ({ key: remedy, place: code, isInFunction: true }));

/** Returns every use of the tag in product code, in source order, followed by the default remedies of errors. */
export function markedMessages(): readonly MarkedMessage[] {
  const found: MarkedMessage[] = [];
  for (const file of repositoryFiles()) {
    const source = file.path.startsWith('packages/') && !isTest(file.path) && /\bt`/.test(file.text) && file.source;
    if (!source) continue;
    const functions: SyntaxNode[] = [];
    walk(source.root, (node) => {
      if (/Function(Declaration|Expression)$|^PropertyDefinition$/.test(node.type)) functions.push(node);
      if (node.type !== 'TaggedTemplateExpression' || (node.tag as SyntaxNode).name !== 't') return;
      const { quasis } = node.quasi as { quasis: readonly { value: { cooked: string } }[] };
      found.push({
        key: messageKey(quasis.map(({ value }) => value.cooked)),
        place: `${file.path}:${source.lineAt(node.start)}`,
        isInFunction: functions.some(({ start, end }) => start <= node.start && node.end <= end),
      });
    });
  }
  return [...found, ...defaultRemedies()];
}

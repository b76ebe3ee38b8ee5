/** Rejects English text in the parts of the manager that decide. They produce codes, and `reporting` has the text. */
import { isTest, type RepositoryFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';
import { proseIn } from './untranslated.ts';

const DECIDING =
  /^packages\/crm\/src\/(replicated\/(?!state\/invariants)|scheduling\/|dc\/(?!alerts\/)|member\/fencing\/)/;

export function messageCatalog({ path, source }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path) || !DECIDING.test(path)) return [];
  return proseIn(source).map(({ node, text }) => ({
    path,
    line: source.lineAt(node.start),
    rule: 'message-catalog',
    message: `"${text}" is English text in code that decides`,
    remedy: 'Use a code with parameters, and put its text in packages/crm/src/reporting.',
  }));
}

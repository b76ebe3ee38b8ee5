/**
 * Keeps the code that receives a user's text from decoding it. Node.js replaces invalid bytes silently, and keeps a byte
 * order mark, so a password or a path would be stored with other characters than the user typed.
 */
import { isTest, type RepositoryFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const INPUT_CODE =
  /^packages\/(config\/src\/|import\/src\/|api\/src\/(routes\/|create-api)|cli\/src\/(arguments|changes|connection|terminal)\/)/;
const DECODER = /\bTextDecoder\b|(readFile(Sync)?|toString)\([^\n]*'utf-?8'|parseAs: 'string'/g;

export function textDecoding({ path, source, text }: RepositoryFile): readonly Violation[] {
  if (!source || isTest(path) || !INPUT_CODE.test(path)) return [];
  return [...text.matchAll(DECODER)].map(({ index }) => ({
    path,
    line: source.lineAt(index),
    rule: 'text-decoding',
    message: 'this decoder accepts text that is not UTF-8',
    remedy: 'Use decodeText from @nyx/foundation, or readInputFile in nyxctl.',
  }));
}

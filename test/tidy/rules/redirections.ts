/**
 * Rejects advice that redirects output onto a file that Nyx needs. The shell empties the file before the command runs, so the
 * node cannot start again if the command fails.
 */
import type { RepositoryFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';

const ADVICE = /^(docs\/|deploy\/|README|SECURITY|packages\/[^/]+\/src\/)/;
/** The path in a message is a value, so any redirection of the configuration counts. */
const REDIRECTION =
  /(?<![->])(> ?|\| ?(sudo )?tee )\/(etc|var\/lib)\/nyx\/|nyxctl config show ?(>|\| ?(sudo )?(tee|install) )/;

export function redirections({ path, text }: RepositoryFile): readonly Violation[] {
  if (!ADVICE.test(path) || path.endsWith('.test.ts')) return [];
  return text.split('\n').flatMap((line, index) =>
    REDIRECTION.test(line)
      ? {
          path,
          line: index + 1,
          rule: 'redirections',
          message: 'a redirection can leave a file of Nyx empty',
          remedy: 'Use a command that replaces the file atomically, such as nyxctl config show --output FILE.',
        }
      : [],
  );
}

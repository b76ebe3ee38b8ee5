/** Reads the steps of `.ci/run --full`, so that the simulations are listed only in that script. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

/** Turns the title of a step into its name. Drops the seeds, because they change with each commit. */
const nameOf = (title: string): string =>
  title
    .replace(/(, \d+ seeds)? from \d+$|, (seed|part) .*/g, '')
    .replace(/\W+/g, '-')
    .toLowerCase();

export function ciSteps(): readonly { readonly name: string; readonly command: string }[] {
  const listed = execFileSync(join(import.meta.dirname, '../../.ci/run'), ['--list'], { encoding: 'utf8' });
  return listed
    .trim()
    .split('\n')
    .map((line) => {
      const [title = '', ...words] = line.split('\t');
      return { name: nameOf(title), command: words.join(' ').replace(/^(counted|pnpm --silent) /, 'pnpm ') };
    });
}

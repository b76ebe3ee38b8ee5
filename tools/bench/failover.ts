/**
 * `pnpm bench failover` measures service downtime, as seen by a client, after various faults. Nyx and the other
 * products run in alternation, so that background load affects all of them alike.
 */
import { isNyxError, NyxError } from '@nyx/foundation';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { type Entrant, stackOf } from './contender.ts';
import { measureInTurns } from './measure.ts';
import { HELP, parseOptions } from './options.ts';
import { reportLines, summaryOf } from './report.ts';

const EXIT = { done: 0, failed: 1, usage: 2, unavailable: 3 } as const;

/** True if the entrant is Nyx with the lab's own fence agent. The others need more packages, and root. */
const needsOnlyLab = ({ name, system }: Entrant): boolean => system === 'nyx' && stackOf(name) === 'ideal';

/** Returns the entrants that this user can benchmark. */
function possible(contenders: readonly Entrant[]): readonly Entrant[] {
  if (process.getuid?.() === 0) return contenders;
  const own = contenders.filter(needsOnlyLab);
  if (own.length === contenders.length) return own;
  const why = 'installing and running keepalived, Pacemaker, the BMCs and the guests requires root';
  if (own.length === 0) throw new NyxError('NYX_LAB_NOT_PERMITTED', why, { remedy: 'Run the benchmark as root.' });
  process.stderr.write(`Measuring only Nyx: ${why}.\n`);
  return own;
}

async function main(words: readonly string[]): Promise<number> {
  try {
    const options = parseOptions(words);
    if (options === 'help') {
      process.stdout.write(HELP);
      return EXIT.done;
    }
    const contenders = possible(options.contenders);
    await requirePackages({ ask: false, peers: !contenders.every(needsOnlyLab) });
    const say = (line: string) => (options.json ? process.stderr : process.stdout).write(`${line}\n`);
    const summary = summaryOf(
      await withOwnLab('bench', (directory) => measureInTurns(directory, { ...options, contenders }, say)),
    );
    for (const line of reportLines(summary)) say(line);
    if (options.json) process.stdout.write(`${JSON.stringify(summary)}\n`);
    const isKept = summary.promises.every(({ kept }) => kept);
    return summary.ok && summary.broken.length === 0 && (isKept || !options.strict) ? EXIT.done : EXIT.failed;
  } catch (error) {
    process.stderr.write(
      isNyxError(error) ? `${error.code}: ${error.message}\n${error.remedy}\n` : `${String(error)}\n`,
    );
    if (!isNyxError(error)) return EXIT.failed;
    if (error.code === 'NYX_LAB_USAGE') return EXIT.usage;
    return error.code === 'NYX_LAB_MISSING_PACKAGES' ? EXIT.unavailable : EXIT.failed;
  }
}

const status = await main(process.argv.slice(2));
process.exit(status);

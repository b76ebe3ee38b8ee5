/** Reads the procedures for an operator from "Troubleshooting" and from the table "When Nyx needs an operator". */
import { pageAt } from './command-lines.ts';

export interface Procedure {
  /** The heading of a section, or the case of a table row. */
  readonly title: string;
  /** The command lines in its text. */
  readonly commands: readonly string[];
}

const procedure = (title: string, text: string): Procedure => ({
  title,
  commands: text.match(/(?<=`)(nyxctl|systemctl|journalctl|df) [^`]+|(?<=^ {4,})\w+ctl .*/gm) ?? [],
});

const sectionsOf = (path: string): readonly string[] => pageAt(path).split(/^##+ /m).slice(1);

const rowsOf = (section: string): readonly Procedure[] =>
  (section.match(/^\| .*$(?!\n\|-)/gm) ?? []).map((row) => {
    const cells = row.split('|').filter((cell) => cell.trim() !== '');
    return procedure(cells.at(-2)?.trim() ?? '', cells.at(-1) ?? '');
  });

export const PROCEDURES: readonly Procedure[] = [
  ...sectionsOf('docs/troubleshooting.md').flatMap((section) => [
    procedure(section.slice(0, section.indexOf('\n')), section.replaceAll(/^\|.*/gm, '')),
    ...rowsOf(section),
  ]),
  ...sectionsOf('docs/reference/guarantees.md')
    .filter((section) => section.startsWith('When Nyx needs an operator'))
    .flatMap(rowsOf),
];

/** Returns the procedure whose title begins with `start`. Throws unless there is exactly one. */
export function procedureOf(start: string): Procedure {
  const [found, other] = PROCEDURES.filter(({ title }) => title.startsWith(start));
  if (!found || other) throw new Error(`exactly one documented procedure must begin with: ${start}`);
  return found;
}

/** Formats the output of `doctor`: the findings with their remedies, most severe first, then the checks that passed. */
import type { Examination, HostFinding } from '@nyx/contract';
import { listed, listedInFull, marked, printable, printableMessage } from '@nyx/foundation';
import type { Styles } from '../terminal/terminal.ts';
import { counted, hangingText } from './text.ts';

interface Screen {
  readonly columns: number;
  readonly styles: Styles;
}

const SIGNS = { fault: '✗', warning: '▲', hint: '·' } as const;
const STYLES = { fault: 'bad', warning: 'warn', hint: 'dim' } as const;

function findingLines({ severity, message, remedy, commands }: HostFinding, { columns, styles }: Screen): string[] {
  const [first = '', ...more] = hangingText('  ', printableMessage(message), columns);
  const byCommand = [...Map.groupBy(commands, ({ command }) => command)];
  return [
    `${styles[STYLES[severity]](SIGNS[severity])} ${first.slice(2)}`,
    ...more,
    ...hangingText('  ', printableMessage(remedy), columns).map(styles.dim),
    // Never wrap a command, so that it can be copied.
    ...byCommand.map(
      ([command, on]) => marked`    on ${listedInFull(on.map(({ node }) => node))}: [[${printable(command)}]]`,
    ),
    '',
  ];
}

export function examinationLines(examination: Examination, screen: Screen): readonly string[] {
  const { findings, passed, nodes } = examination;
  const { styles, columns } = screen;
  const count = (severity: HostFinding['severity']): string[] => {
    const number = findings.filter((finding) => finding.severity === severity).length;
    return number === 0 ? [] : [counted(number, severity)];
  };
  const counts = [...count('fault'), ...count('warning'), ...count('hint')];
  const what = counts.length === 0 ? 'No problems found' : listedInFull(counts);
  const well = passed.flatMap((text) => {
    const [first = '', ...more] = hangingText('  ', printableMessage(text), columns);
    return [`${styles.good('✓')} ${first.slice(2)}`, ...more];
  });
  return [
    ...findings.flatMap((finding) => findingLines(finding, screen)),
    ...well,
    ...(well.length === 0 ? [] : ['']),
    styles.bold(`${what} on ${listed(nodes)}.`),
  ];
}

/** Formats the report of a Pacemaker import. It ends with what needs a decision, and its short form fits a screen. */
import { listedInFull, marked } from '@nyx/foundation';
import type { FailureComparison, Finding, ImportedCluster, Risk } from '@nyx/import';
import type { Styles } from '../terminal/terminal.ts';
import { foldMessage, heightOf } from './text.ts';

/** A terminal of 80 by 24, without the row of the next prompt. */
const SCREEN = { columns: 80, rows: 23 };
const RETRIED_SHOWN = 8;

export interface ImportReport {
  readonly imported: ImportedCluster;
  readonly failures: FailureComparison | null;
  /** Where the files were written, or `null` if they are installed on this host. */
  readonly directory: string | null;
}

interface Entry {
  readonly heading: string;
  readonly message: string;
  /** The remedy or the places. The short report has room for the first at most. */
  readonly details: readonly string[];
}

export function fullImportLines(report: ImportReport, styles: Styles): readonly string[] {
  const { counts, findings } = report.imported.account;
  const routine = findings.filter(({ verdict, needsDecision }) => verdict === 'changed' && !needsDecision);
  return [
    verdictLine(report.imported, styles),
    `${counts.taken} of ${counts.taken + counts.changed + counts.blocking} elements, attributes and keys were imported unchanged.`,
    ...factLines(report, Number.POSITIVE_INFINITY),
    ...entryLines([...findingEntries('Changed', routine), ...decisionsOf(report), ...suggestionsOf(report)], styles),
  ];
}

/** Leaves out details, and then entries, from the least serious upward, until the report fits a screen. */
export function shortImportLines(report: ImportReport, styles: Styles): readonly string[] {
  const { imported, directory } = report;
  const head = [
    verdictLine(imported, styles),
    `For the full report with all remedies, ${directory === null ? marked`run: [[nyxctl import --details]]` : 'read report.txt.'}`,
    ...factLines(report, RETRIED_SHOWN),
  ];
  const decisions = decisionsOf(report);
  const linesWith = (count: number, detailed: number): readonly string[] => {
    const shown = decisions
      .slice(0, count)
      .map((entry, index) => ({ ...entry, details: entry.details.slice(0, index < detailed ? 1 : 0) }));
    return [
      ...head,
      ...entryLines([...shown, ...suggestionsOf(report)], styles),
      ...(count < decisions.length
        ? [styles.bad(`The full report has ${decisions.length - count} more to decide.`)]
        : []),
    ];
  };
  let count = Math.min(decisions.length, SCREEN.rows);
  let detailed = count;
  while (count > 1 && rowsOf(linesWith(count, detailed)) > SCREEN.rows) {
    // An operator cannot complete the import without the details.
    if (imported.isComplete && detailed > 0) detailed -= 1;
    else count -= 1;
  }
  return linesWith(count, detailed);
}

const rowsOf = (lines: readonly string[]): number =>
  heightOf(foldMessage(lines.join('\n'), SCREEN.columns).split('\n'), SCREEN.columns);

function verdictLine({ isComplete, account: { counts } }: ImportedCluster, { good, bad }: Styles): string {
  if (!isComplete) return bad(counts.blocking > 0 ? 'The import is blocked.' : 'The import is incomplete.');
  return good(
    counts.changed === 0
      ? 'The whole configuration was imported.'
      : 'The import is complete, but some settings were changed.',
  );
}

function factLines({ imported, failures, directory }: ImportReport, namesMax: number): readonly string[] {
  const { account, retried, secrets, timeZone } = imported;
  const isBlocked = account.counts.blocking > 0;
  const names =
    retried.length > namesMax ? [...retried.slice(0, namesMax), `${retried.length - namesMax} more`] : retried;
  return [
    ...(directory === null ? [] : fileLines(directory, secrets.size, isBlocked)),
    ...(timeZone && !timeZone.assumed ? [`Time rules use the time zone ${timeZone.name}.`] : []),
    ...(failures === null ? [] : comparisonLines(failures, isBlocked)),
    ...(names.length === 0
      ? []
      : [
          `Unlike Pacemaker, Nyx retries ${listedInFull(names)} after failures on every node. Set "retry: false" where that can harm data.`,
        ]),
  ];
}

const fileLines = (directory: string, secrets: number, isBlocked: boolean): readonly string[] => [
  `Written to ${directory}: nyx.yaml, report.txt${secrets > 0 ? ', secrets/' : ''}.`,
  isBlocked
    ? 'Next: fix what blocks the import, then repeat it with a new --out directory.'
    : marked`Next: check that the addresses and fence devices in nyx.yaml belong to the hosts that will run Nyx. Then, on a host that is not a Nyx node yet: [[nyxctl key generate && cp -r ${directory}/. /etc/nyx && nyxctl config check]]`,
];

function comparisonLines({ count, differences, problem }: FailureComparison, isBlocked: boolean): readonly string[] {
  if (problem !== null)
    return [
      count === 0 ? 'Placement was not compared with Pacemaker' : `Placement was compared in only ${count} cases`,
      `  ${problem}`,
    ];
  // The comparison ignores unsupported settings such as a quorum device, so it would be falsely reassuring if they block.
  return isBlocked || differences.length > 0
    ? []
    : [`In ${count} simulated cases, Nyx places every resource on the same node as Pacemaker.`];
}

/** Returns what needs a decision. The causes of an incomplete import come first. */
function decisionsOf({ imported, failures }: ImportReport): readonly Entry[] {
  const { account, risks, validationErrors, lacksCorosync } = imported;
  // The risk of a cluster without fencing says the same as this error, with the remedy for an import.
  const errors = validationErrors.filter(({ code }) => code !== 'NYX_CONFIG_UNFENCED_DATA');
  return [
    ...(lacksCorosync ? [MISSING_COROSYNC] : []),
    ...findingEntries(
      'Blocking',
      account.findings.filter(({ verdict }) => verdict === 'blocking'),
    ),
    ...errors.map(({ line, message, remedy }) => ({
      heading: 'Errors to fix in nyx.yaml',
      message: `line ${line}: ${message}.`,
      details: [remedy],
    })),
    ...risks.map(riskEntry),
    ...findingEntries(
      'Changes to check',
      account.findings.filter(({ needsDecision }) => needsDecision),
    ),
    ...(failures?.differences ?? []).map(({ lost, resource, before, after }) => ({
      heading: `In ${failures?.count} simulated cases, Nyx places some resources differently`,
      message: `${lost.length === 0 ? 'now' : `without ${lost.join(' and ')}`}: ${resource}: ${after} with Nyx, ${before} with Pacemaker`,
      details: [],
    })),
  ];
}

const MISSING_COROSYNC: Entry = {
  heading: 'corosync.conf is missing',
  message: 'Node addresses, quorum and timing settings are unknown.',
  details: ['Repeat the import with --corosync FILE and a new --out directory.'],
};

const suggestionsOf = ({ imported: { isComplete, unprobed } }: ImportReport): readonly Entry[] =>
  unprobed.slice(0, isComplete ? 1 : 0).map(({ id, probe }) => ({
    heading: 'After the migration, add a client probe with the address that clients use',
    message: marked`[[nyxctl resource set ${id} clients=${probe}]]`,
    details: [],
  }));

const riskEntry = ({ message, remedy }: Risk): Entry => ({ heading: 'Risks', message, details: [remedy] });

export const riskLines = (risks: readonly Risk[], styles: Styles): readonly string[] =>
  entryLines(risks.map(riskEntry), styles);

const findingEntries = (heading: string, findings: readonly Finding[]): readonly Entry[] =>
  [...Map.groupBy(findings, ({ reason }) => reason)].map(([reason, all]) => ({
    heading,
    message: all.length > 1 ? `${reason} (${all.length} places)` : reason,
    details: all.map(({ file, line, what }) => `${file} line ${line}: ${what}`),
  }));

const entryLines = (entries: readonly Entry[], { bold, dim }: Styles): readonly string[] =>
  entries.flatMap(({ heading, message, details }, index) => [
    ...(index === 0 ? [''] : []),
    ...(heading === entries[index - 1]?.heading ? [] : [bold(heading)]),
    `  ${message}`,
    ...details.map((detail) => `    ${dim(detail)}`),
  ]);

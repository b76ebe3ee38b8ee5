/** Formats the report of a Pacemaker import, with the risks and blockers first. */
import { listedInFull } from '@nyx/foundation';
import type { FailureComparison, Finding, ImportedCluster, Risk } from '@nyx/import';
import type { Styles } from '../terminal.ts';

const LINES_SHOWN = 12;

export function importLines(
  { isComplete, account, risks, retried, validationErrors, lacksCorosync, secrets, timeZone }: ImportedCluster,
  failures: FailureComparison | null,
  directory: string | null,
  styles: Styles,
): readonly string[] {
  const { taken, changed, blocking } = account.counts;
  const verdict = isComplete
    ? styles.good(
        changed === 0
          ? 'The whole configuration was imported.'
          : 'The import is complete, but some settings were changed.',
      )
    : styles.bad(blocking > 0 ? 'The import is blocked.' : 'The import is incomplete.');
  // Count the findings rather than the XML elements and attributes, so that the totals match the lists printed below.
  // One finding covers an element and everything in it.
  const below = (['blocking', 'changed'] as const).flatMap((fate) => {
    const count = account.findings.filter((finding) => finding.verdict === fate).length;
    return count === 0 ? [] : [`${count} ${fate}`];
  });
  const all = taken + changed + blocking;
  return [
    `${verdict} ${taken} of ${all} elements, attributes and keys were imported unchanged${below.length === 0 ? '' : `. Findings about the others: ${below.join(', ')}`}.`,
    ...riskLines(risks, styles),
    ...findingLines('Blocking', account.findings, 'blocking', styles),
    ...retryLines(retried, styles),
    ...(lacksCorosync
      ? [
          '',
          styles.bold('corosync.conf is missing'),
          '  Node addresses, quorum and timing settings are unknown. Repeat the import with --corosync FILE and a new --out directory.',
        ]
      : []),
    ...(validationErrors.length === 0 ? [] : ['', styles.bold('Errors to fix in nyx.yaml')]),
    ...validationErrors.map(({ line, message, remedy }) => `  line ${line}: ${message}. ${remedy}`),
    ...findingLines('Changed', account.findings, 'changed', styles),
    ...(timeZone && !timeZone.assumed ? ['', `Time rules use the time zone ${timeZone.name}.`] : []),
    ...failureLines(failures, blocking > 0, styles),
    '',
    ...(directory === null ? [] : fileLines(directory, secrets.size, blocking > 0, styles)),
  ];
}

const retryLines = (retried: readonly string[], { bold }: Styles): readonly string[] =>
  retried.length === 0
    ? []
    : [
        '',
        bold('Retries'),
        `  Unlike Pacemaker, Nyx keeps trying to start these resources after they have failed on every node: ${listedInFull(retried)}. Set "retry: false" where repeated starts can harm data.`,
      ];

export const riskLines = (risks: readonly Risk[], { bold, bad }: Styles): readonly string[] =>
  risks.length === 0
    ? []
    : ['', bold('Risks'), ...risks.flatMap(({ message, remedy }) => [`  ${bad(message)}`, `    ${remedy}`])];

const fileLines = (directory: string, secrets: number, isBlocked: boolean, { dim }: Styles): readonly string[] => [
  `Written to ${directory}: nyx.yaml, report.txt${secrets > 0 ? `, and ${secrets} ${secrets === 1 ? 'secret' : 'secrets'} for /etc/nyx/secrets on every node` : ''}.`,
  dim(
    isBlocked
      ? 'Next: fix what blocks the import, then repeat it with a new --out directory.'
      : `Next, on a host that is not a Nyx node yet: nyxctl key generate && cp -r ${directory}/. /etc/nyx && nyxctl config check`,
  ),
];

/** Formats the findings with one verdict, grouped by reason. */
function findingLines(
  heading: string,
  findings: readonly Finding[],
  verdict: Finding['verdict'],
  { bold, dim }: Styles,
): readonly string[] {
  const reasons = Map.groupBy(
    findings.filter((finding) => finding.verdict === verdict),
    ({ reason }) => reason,
  );
  if (reasons.size === 0) return [];
  return [
    '',
    bold(heading),
    ...[...reasons].flatMap(([reason, all]) => [
      `  ${reason}`,
      ...all.slice(0, LINES_SHOWN).map(({ file, line, what }) => dim(`    ${file} line ${line}: ${what}`)),
      ...(all.length > LINES_SHOWN ? [dim(`    and ${all.length - LINES_SHOWN} more`)] : []),
    ]),
  ];
}

function failureLines(
  failures: FailureComparison | null,
  isBlocked: boolean,
  { bold, good }: Styles,
): readonly string[] {
  if (failures === null) return [];
  const { count, differences, problem } = failures;
  const tried = `In ${count} simulated cases (all nodes online, or any one or two nodes lost)`;
  // Do not report identical placement if the import is blocked. The comparison ignores unsupported settings such as a
  // quorum device, so it would be falsely reassuring.
  if (differences.length === 0 && problem === null)
    return isBlocked
      ? []
      : ['', good(`${tried}, Nyx places every resource on the same node as Pacemaker's crm_simulate.`)];
  const omitted =
    count === 0 ? 'Placement was not compared with Pacemaker' : `Placement was compared in only ${count} cases`;
  return [
    ...(differences.length === 0 ? [] : ['', bold(`${tried}, Nyx places some resources differently`)]),
    ...differences.map(({ lost, resource, before, after }) => {
      const when = lost.length === 0 ? 'now' : `without ${lost.join(' and ')}`;
      return `  ${when}: ${resource}: ${after} with Nyx, ${before} with Pacemaker`;
    }),
    ...(problem === null ? [] : ['', bold(omitted), `  ${problem}`]),
  ];
}

/**
 * `pnpm gen performance` cuts the power of the active node of a lab cluster, and writes the event log and a graph of
 * the failover into `docs/reference/performance.md`. Run it on an idle machine.
 *
 * `pnpm gen performance --figures FILE` instead writes the tables of the results that `pnpm bench failover --json` printed.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { JournalEntry } from '@nyx/contract';
import { stackOf } from '../bench/contender.ts';
import { type ColorScheme, drawFailover } from '../bench/failover-drawing.ts';
import { DEVICES } from '../bench/options.ts';
import type { Summary } from '../bench/report.ts';
import { accountOf, outageTimesOf } from '../bench/time-account.ts';
import { wrap } from '../demo/wrap.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { layOutInstalled } from '../lab/installed-form.ts';
import type { LabDirectory } from '../lab/lab-directory.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { figuresSection } from './figures-section.ts';

const PAGE = fileURLToPath(new URL('../../docs/reference/performance.md', import.meta.url));
const graphOf = (page: ColorScheme): string => `failover-${page}.svg`;
const SETTLE_DEADLINE_MS = 30_000;
/** Time for the manager to warm up (JIT-compile) its failover code. */
const WARM_MS = 15_000;
const LINE_WIDTH = 96;

/** Replaces the text between the begin and end markers of `section`. Throws if the markers are missing. */
export function replaceSection(document: string, section: string, lines: readonly string[]): string {
  const [begin, end] = [`<!-- ${section}: begin -->`, `<!-- ${section}: end -->`];
  const [from, to] = [document.indexOf(begin), document.indexOf(end)];
  if (from < 0 || to < from) throw new Error(`performance.md lacks the markers of the section "${section}"`);
  return [document.slice(0, from), begin, '\n', lines.join('\n'), '\n', document.slice(to)].join('');
}

const asText = (lines: readonly string[]): readonly string[] => ['```text', ...lines, '```'];

/** Formats the events of the failover, each with its time since the power failure. */
function transcript(entries: readonly JournalEntry[], cutAtMs: number): readonly string[] {
  const shown = entries.filter(({ kind, data }) => kind !== 'link-down' && !(data.operation === 'monitor'));
  return shown.flatMap(({ seq, at, message, cause }) => {
    const seconds = ((Date.parse(at) - cutAtMs) / 1000).toFixed(3);
    const head = `${`+${seconds}`.padStart(8)} s  ${String(seq).padStart(3)}  `;
    const sentence = cause === null ? message : `${message}  ← ${cause}`;
    return wrap(sentence, LINE_WIDTH - head.length).map(
      (line, row) => (row === 0 ? head : ' '.repeat(head.length)) + line,
    );
  });
}

/** Writes the SVG graphs of the failover from `deadNode`, and returns the HTML that embeds them. */
async function writeGraph(
  session: ClusterSession,
  deadNode: string,
  entries: readonly JournalEntry[],
): Promise<readonly string[]> {
  const { offAtMs } = await session.lab.machine(deadNode);
  const { pages } = session.watch;
  const times = outageTimesOf(pages, deadNode, offAtMs ?? 0);
  if (!times) throw new Error('the client saw no failover');
  const newNode = session.nodes.find((node) => node !== deadNode) ?? '';
  const failover = { ...times, newNode, pages, parts: accountOf(entries, times) };
  for (const page of ['light', 'dark'] as const) {
    writeFileSync(new URL(`../../docs/reference/${graphOf(page)}`, import.meta.url), drawFailover(failover, page));
  }
  return [
    '',
    '<picture>',
    `  <source media="(prefers-color-scheme: dark)" srcset="${graphOf('dark')}">`,
    `  <img alt="The same failover as a graph, with the duration of each phase" src="${graphOf('light')}">`,
    '</picture>',
    '',
  ];
}

/** Replaces the table of each stack that the results in `file` cover. */
function writeFigures(file: string): void {
  const summary = JSON.parse(readFileSync(file, 'utf8')) as Summary;
  if (!summary.ok) throw new Error('a failover of Nyx failed its checks, so performance.md was not updated');
  for (const [stack, figures] of Map.groupBy(summary.figures, ({ contender }) => stackOf(contender))) {
    writeFileSync(PAGE, replaceSection(readFileSync(PAGE, 'utf8'), stack, figuresSection(figures)));
  }
}

async function observe(directory: LabDirectory): Promise<void> {
  const installed = await layOutInstalled();
  const session = await ClusterSession.begin(directory, { nodes: 2, fencingTakesSeconds: 0, owned: true, installed });
  await session.lab.request({ command: 'power-answers', afterMs: DEVICES.usualMs });
  await session.untilServing();
  await pause(WARM_MS);
  const status = await session.untilServing();

  const active = await session.activeNode();
  const { outage } = await session.measureTakeover(active);
  await session.untilStatus('the cluster to be idle', SETTLE_DEADLINE_MS, ({ settled }) => settled);
  const entries = await session.eventsAfter(status.lastEvent);
  const journal = transcript(entries, (await session.lab.machine(active)).offAtMs ?? 0);
  const result = `The client got no HTTP response for ${outage.httpOutageMs} ms and no ping reply for ${outage.pingOutageMs} ms.`;

  const command = `$ pnpm lab kill ${active}`;
  const sections = {
    failover: asText([command, ...journal, '', result]),
    graph: await writeGraph(session, active, entries),
  };
  const document = Object.entries(sections).reduce(
    (written, [section, lines]) => replaceSection(written, section, lines),
    readFileSync(PAGE, 'utf8'),
  );
  writeFileSync(PAGE, document);
}

const [first, file = ''] = process.argv.slice(2);
if (first === '--figures') {
  writeFigures(file);
} else {
  await requirePackages({ ask: false });
  await withOwnLab('performance', observe);
}
process.exit(0);

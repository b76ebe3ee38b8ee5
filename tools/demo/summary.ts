/** Formats the demo's final summary: the measured times, the slowest phase, and commands to try next. Does no I/O. */
import { slowestPart } from '../lab/clients/takeover.ts';
import type { Outage } from '../lab/clients/watch-session.ts';
import type { Palette } from './palette.ts';
import { type DemoResults, seconds } from './scenario.ts';
import { wrap } from './wrap.ts';

const BAR_CELLS = 24;

/** Returns the `--json` output line. Times are whole milliseconds. */
export function figuresAsJson(figures: DemoResults): string {
  const { detectionMs, fencingMs, startMs } = figures.takeover;
  return JSON.stringify({
    failover: { detectionMs, fencingMs, startMs, ...figures.takeoverOutage },
    switchover: figures.switchover,
    ok: figures.ok,
  });
}

/** Returns the summary as text, with paragraphs wrapped to `width` characters. */
export function summaryLines(figures: DemoResults, width: number, palette: Palette): readonly string[] {
  const { takeover, takeoverOutage, switchover } = figures;
  const total = takeover.detectionMs + takeover.fencingMs + takeover.startMs;
  const row = (name: string, ms: number, words: string) => {
    const bar = '▇'.repeat(Math.max(1, Math.round((ms / Math.max(1, total)) * BAR_CELLS)));
    return `  ${name.padEnd(10)}${`${ms} ms`.padStart(8)}  ${palette.accent(bar.padEnd(BAR_CELLS))} ${words}`;
  };
  const paragraph = (text: string) => wrap(text, width - 2).map((line) => `  ${line}`);
  const starts = takeover.starts.map(({ resource, durationMs }) => `${resource} ${Math.round(durationMs)} ms`);
  const slowest = slowestPart(takeover);
  const held = takeover.delay === null ? [] : paragraph(`Fencing delay: ${takeover.delay.reason}.`);
  return [
    palette.bold(`Failover: ${takeover.from} lost power and ${takeover.to} took over.`),
    ...paragraph(describeDowntime(takeoverOutage)),
    '',
    row('detection', takeover.detectionMs, 'until the node was declared lost'),
    row('fencing', takeover.fencingMs, 'until power-off was verified'),
    row('start', takeover.startMs, 'until the first HTTP response'),
    '',
    ...paragraph(`Slowest phase: ${slowest.name}, ${slowest.ms} ms.`),
    ...paragraph(`Resource start times: ${starts.join(', ')}.`),
    ...held,
    '',
    palette.bold(`Switchover: ${figures.switchoverCommand} moved the service.`),
    ...paragraph(describeDowntime(switchover)),
    ...paragraph(figures.why),
    ...(figures.fault === null ? [] : ['', palette.bad(`Check failed: ${figures.fault}`)]),
    '',
    palette.bold('Try next'),
    ...NEXT.flatMap(({ command, words }) => [`  ${command}`, palette.faint(`      ${words}`)]),
  ];
}

const describeDowntime = ({ httpOutageMs, pingOutageMs }: Outage): string =>
  `Downtime seen by the client: ${seconds(httpOutageMs)} for HTTP, ${seconds(pingOutageMs)} for ping.`;

const NEXT = [
  { command: 'npx -y pnpm@12 lab up', words: 'Start the same cluster and leave it running' },
  { command: 'npx -y pnpm@12 lab exec nyx-primary -- nyxctl status --watch', words: 'Watch the cluster status' },
  { command: 'npx -y pnpm@12 bench failover --runs 10', words: 'Run the failover benchmark ten times' },
];

/**
 * `status`: shows the cluster on one screen. If the manager does not respond, shows the ring's view in the same layout
 * and reports that the manager is down.
 */

import { setTimeout as delay } from 'node:timers/promises';
import type { StatusView } from '@nyx/contract';
import { isNyxError } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { onScreen, paint, rowsOf } from '../screens/repaint.ts';
import { shortStatusScreen, statusScreen } from '../screens/status-screen.ts';
import { verdictSummary } from '../screens/verdict-lines.ts';
import { reportCheck } from '../terminal/monitoring-plugin.ts';

/**
 * Returns the status from the manager, or from the ring process if the manager is down. If neither responds, waits for a
 * nyxd that is starting, unless `isPrompt`.
 */
export async function readStatus(context: CommandContext, isPrompt = false): Promise<StatusView> {
  try {
    return await context.promptApi().status();
  } catch (error) {
    if (context.isRemote || !isNyxError(error)) throw error;
    const isDown = ['NYX_API_UNREACHABLE', 'NYX_API_TIMED_OUT'].includes(error.code);
    if (!isDown || error.data.errno === 'EACCES') throw error;
    const { statusOfRing } = await import('../connection/ring-fallback.ts');
    try {
      return statusOfRing(await context.ringStatus(), error, new Date().toISOString());
    } catch {
      // The ring process does not respond either. Report the manager's error, which has the useful remedy.
      if (isPrompt || error.code === 'NYX_API_TIMED_OUT') throw error;
      return context.api().status();
    }
  }
}

async function check(context: CommandContext): Promise<ExitCode> {
  const view = await readStatus(context, true);
  context.result(view.verdict);
  return reportCheck(context.terminal, view.verdict.severity, verdictSummary(view));
}

export const status: Command = {
  argumentsUsage: '',
  options: {
    short: { help: 'Show only the problems and one line for each service' },
    details: { help: 'Show the details of each problem, and every resource' },
    watch: { help: 'Refresh continuously until Ctrl-C' },
    check: { help: 'Print one line and report the health in the exit code' },
  },
  details: [
    'With --check, the exit code is that of a monitoring plugin: 0 OK, 1 warning, 2 critical, 3 unknown. Otherwise it ' +
      'indicates only whether the status could be retrieved.',
    'If the manager is down, shows only nodes, links and quorum, as the ring process sees them. In JSON, manager.state is then ' +
      '"down".',
  ],
  examples: [
    'nyxctl status --short --watch',
    'nyxctl status --check',
    "nyxctl status --json | jq -r '.resources[] | [.id, .node, .state] | @tsv'",
  ],
  async run(context, _given, options): Promise<ExitCode> {
    if (options.has('check') && options.has('watch')) throw new UsageError('--check cannot be used with --watch.');
    if (options.has('check')) return check(context);
    const layout = options.has('short') ? shortStatusScreen : statusScreen;
    const screen: typeof statusScreen = (view, { columns, styles }, rows) =>
      layout(view, { columns, styles, showsDetails: options.has('details') }, rows);
    if (options.has('watch')) return watchStatus(context, options.has('json'), () => readStatus(context), screen);
    const { terminal } = context;
    const view = await readStatus(context);
    context.result(view);
    for (const line of screen(view, terminal, rowsOf(terminal))) terminal.print(line);
    return EXIT.done;
  },
};

const RETRY_MS = 1000;

/**
 * Shows each new status until the user presses Ctrl-C. Throws if neither the manager nor the ring process responds at
 * the start. While the manager is down, polls the ring process instead of following the status stream.
 */
async function watchStatus(
  context: CommandContext,
  asJson: boolean,
  readStatus: () => Promise<StatusView>,
  screen: typeof statusScreen,
): Promise<ExitCode> {
  const { signal, terminal } = context;
  const draw = (status: StatusView): void =>
    asJson ? context.emit(status) : paint(terminal, screen(status, terminal));
  const first = await readStatus();
  return onScreen(terminal, asJson, async () => {
    draw(first);
    while (!signal.aborted) {
      try {
        for await (const status of context.api().followStatus(signal)) draw(status);
      } catch {
        const status = await readStatus().catch(() => null);
        if (status !== null) draw(status);
        else terminal.note('nyxd is not responding on this host. Retrying.');
        await delay(RETRY_MS, undefined, { signal }).catch(() => {});
      }
    }
    return EXIT.done;
  });
}

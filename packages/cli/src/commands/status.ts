/**
 * `status`: shows the cluster on one screen. If the manager does not respond, shows the ring's view in the same layout
 * and reports that the manager is down.
 */
import type { StatusView } from '@nyx/crm/contract';
import { isNyxError } from '@nyx/foundation';
import type { Command, CommandContext } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { statusOfRing } from '../ring-fallback.ts';
import { statusScreen } from '../screens/status-screen.ts';
import { watchStatus } from '../watch.ts';

/** Returns the status from the manager, or from the ring process if the manager is down. */
export async function readStatus(context: CommandContext): Promise<StatusView> {
  try {
    return await context.api().status();
  } catch (error) {
    if (context.isRemote || !isNyxError(error)) throw error;
    const isDown = ['NYX_API_UNREACHABLE', 'NYX_API_TIMED_OUT'].includes(error.code);
    if (!isDown || error.data.errno === 'EACCES') throw error;
    try {
      return statusOfRing(await context.ringStatus(), error, new Date().toISOString());
    } catch {
      // The ring process does not respond either. Report the manager's error, which has the useful remedy.
      throw error;
    }
  }
}

function show(context: CommandContext, status: StatusView): void {
  const { terminal } = context;
  context.result(status);
  for (const line of statusScreen(status, terminal)) terminal.print(line);
}

export const status: Command = {
  summary: 'Show the status of nodes and resources',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: {
    watch: { help: 'Refresh continuously until Ctrl-C' },
  },
  details: [
    'If the manager is down, shows only nodes, links and quorum, as the ring process sees them. In JSON, manager.state is then ' +
      '"down". The exit code indicates whether the status could be retrieved, not whether the cluster is healthy.',
  ],
  examples: ['nyxctl status --watch', "nyxctl status --json | jq -r '.resources[] | [.id, .node, .state] | @tsv'"],
  async run(context, _given, options): Promise<ExitCode> {
    if (options.has('watch')) return watchStatus(context, options.has('json'), () => readStatus(context));
    show(context, await readStatus(context));
    return EXIT.done;
  },
};

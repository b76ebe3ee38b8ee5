/**
 * `status --watch`: redraws the status after each change. Follows the manager's status stream, and polls the ring
 * process every second while the manager is down.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { StatusView } from '@nyx/crm/contract';
import type { CommandContext } from './command.ts';
import { EXIT, type ExitCode } from './exit-code.ts';
import { onScreen, paint, rowsOf } from './screens/repaint.ts';
import { statusScreen } from './screens/status-screen.ts';

const RETRY_MS = 1000;
function draw(context: CommandContext, asJson: boolean, status: StatusView): void {
  if (asJson) context.emit(status);
  else paint(context.terminal, statusScreen(status, context.terminal, rowsOf(context.terminal)));
}

/**
 * Shows each new status until the user presses Ctrl-C. Throws if neither the manager nor the ring process responds at
 * the start.
 */
export async function watchStatus(
  context: CommandContext,
  asJson: boolean,
  readStatus: () => Promise<StatusView>,
): Promise<ExitCode> {
  const { signal, terminal } = context;
  const first = await readStatus();
  return onScreen(terminal, asJson, async () => {
    draw(context, asJson, first);
    while (!signal.aborted) {
      try {
        for await (const status of context.api().followStatus(signal)) draw(context, asJson, status);
      } catch {
        const status = await readStatus().catch(() => null);
        if (status !== null) draw(context, asJson, status);
        else terminal.note('nyxd is not responding on this host. Retrying.');
        await delay(RETRY_MS, undefined, { signal }).catch(() => {});
      }
    }
    return EXIT.done;
  });
}

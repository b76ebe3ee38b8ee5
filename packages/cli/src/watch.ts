/**
 * `status --watch`: redraws the status after each change. Follows the manager's status stream, and polls the ring
 * process every second while the manager is down.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { StatusView } from '@nyx/contract';
import type { CommandContext } from './command.ts';
import { EXIT, type ExitCode } from './exit-code.ts';
import { onScreen, paint, rowsOf } from './screens/repaint.ts';
import type { statusScreen } from './screens/status-screen.ts';

const RETRY_MS = 1000;

/**
 * Shows each new status until the user presses Ctrl-C. Throws if neither the manager nor the ring process responds at
 * the start.
 */
export async function watchStatus(
  context: CommandContext,
  asJson: boolean,
  readStatus: () => Promise<StatusView>,
  screen: typeof statusScreen,
): Promise<ExitCode> {
  const { signal, terminal } = context;
  const draw = (status: StatusView): void =>
    asJson ? context.emit(status) : paint(terminal, screen(status, terminal, rowsOf(terminal)));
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

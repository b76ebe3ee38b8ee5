/** Starts nyxd on this host and waits for it to reach a given state. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { StatusView } from '@nyx/crm/contract';
import { isNyxError, NyxError } from '@nyx/foundation';
import type { CommandContext } from './command.ts';

const POLL_MS = 200;
const SYSTEMD = '/run/systemd/system';

/** Enables and starts `nyxd` with systemd. On a host without systemd, asks the operator to start it. */
export async function startService({ terminal }: CommandContext): Promise<void> {
  if (!existsSync(SYSTEMD)) {
    terminal.note('This host does not use systemd. Start nyxd with your service manager. Waiting for nyxd to start.');
    return;
  }
  try {
    await promisify(execFile)('systemctl', ['enable', '--quiet', '--now', 'nyxd.service']);
  } catch (cause) {
    throw new NyxError('NYX_CLI_SERVICE_NOT_STARTED', `systemd could not start nyxd: ${reasonOf(cause)}.`, { cause });
  }
}

const reasonOf = (cause: unknown): string => {
  const { stderr = '', message } = cause as Error & { readonly stderr?: string };
  return (stderr.trim().split('\n', 1)[0] || message).replace(/\.$/, '');
};

/**
 * Polls this node's status until `isReached` is true, and returns that status. After `timeoutMs`, rejects with the
 * error that `lacking` builds from the last status, which is `null` if the daemon never responded.
 */
export async function untilStatus(
  context: CommandContext,
  timeoutMs: number,
  isReached: (status: StatusView) => boolean,
  lacking: (status: StatusView | null) => NyxError,
): Promise<StatusView> {
  let last: StatusView | null = null;
  for (const startMs = performance.now(); performance.now() - startMs < timeoutMs; ) {
    try {
      last = await context.api().status();
      if (isReached(last)) return last;
    } catch (error) {
      // The daemon may still be starting.
      if (!isNyxError(error) || error.code !== 'NYX_API_UNREACHABLE') throw error;
    }
    await delay(POLL_MS, undefined, { signal: context.signal });
  }
  throw lacking(last);
}

/** Starts the cluster's service on this host, and waits for what comes of it. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { StatusView } from '@nyx/crm/contract';
import { isNyxError, NyxError } from '@nyx/foundation';
import type { CommandContext } from './command.ts';

const POLL_MS = 200;
const SYSTEMD = '/run/systemd/system';

/** Has systemd start `nyxd` now and at each boot. Where there is no systemd, somebody else does, and is told. */
export async function startService({ terminal }: CommandContext): Promise<void> {
  if (!existsSync(SYSTEMD)) {
    terminal.note('This host has no systemd: start nyxd the way that services are started here. It is waited for.');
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
 * The status of this node once `isReached`, looked at again and again. Rejects with `NYX_API_TIMED_OUT` after `timeoutMs`, with what
 * `lacking` says of the last status; `null` where nobody has answered yet.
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
      // A daemon that is just starting answers later.
      if (!isNyxError(error) || error.code !== 'NYX_API_UNREACHABLE') throw error;
    }
    await delay(POLL_MS, undefined, { signal: context.signal });
  }
  throw lacking(last);
}

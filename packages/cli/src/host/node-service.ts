/** Starts nyxd on this host and waits for it to reach a given state. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { StatusView } from '@nyx/contract';
import { isNyxError, NyxError, printable } from '@nyx/foundation';
import type { CommandContext } from '../command.ts';
import { MANAGER_SILENT } from '../connection/configuration-file.ts';

const POLL_MS = 200;
const SYSTEMD = '/run/systemd/system';
const UNIT = 'nyxd.service';
/** The error with which nyxd or its manager exits. It ends with the error code. */
const FATAL_ERROR = /^(?:nyxd|nyx-manager): [\s\S]*?\(NYX_\w+\)$/gm;
const LOG_LINES_SHOWN = 15;

const run = promisify(execFile);

const askSystemd = (question: 'is-enabled' | 'is-active' | 'is-failed'): Promise<boolean> =>
  run('systemctl', [question, '--quiet', UNIT]).then(
    () => true,
    () => false,
  );

/** Returns the error for a failed start, with the cause from nyxd's log since `sinceEpochMs`. */
async function startError(symptom: string, sinceEpochMs: number): Promise<NyxError> {
  await run('journalctl', ['--sync']).catch(() => null);
  const query = ['--quiet', `--unit=${UNIT}`, `--since=@${sinceEpochMs / 1000}`, '--output=cat'];
  const log = (await run('journalctl', query).catch(() => null))?.stdout.trim() ?? '';
  const lines = log.match(FATAL_ERROR)?.at(-1)?.split('\n') ?? log.split('\n').slice(-LOG_LINES_SHOWN);
  const cause =
    log === '' ? [] : [...lines.map((line) => printable(line)), 'Fix the cause and repeat the command to resume.'];
  return new NyxError('NYX_CLI_SERVICE_NOT_STARTED', [`nyxd could not start: ${symptom}.`, ...cause].join('\n'));
}

/** Enables and starts nyxd, and returns whether either was needed. Without systemd, asks the operator to start it. */
async function startService({ terminal }: CommandContext, sinceEpochMs: number): Promise<boolean> {
  if (!existsSync(SYSTEMD)) {
    terminal.note('This host does not use systemd. Start nyxd with your service manager. Waiting for nyxd to start.');
    return false;
  }
  if ((await askSystemd('is-enabled')) && (await askSystemd('is-active'))) return false;
  try {
    await run('systemctl', ['enable', '--quiet', UNIT]);
    await run('systemctl', ['start', UNIT]);
    return true;
  } catch (cause) {
    const { stderr = '', message } = cause as Error & { readonly stderr?: string };
    throw await startError((stderr.trim().split('\n', 1)[0] || message).replace(/\.$/, ''), sinceEpochMs);
  }
}

/**
 * Starts nyxd if necessary, and waits as {@link untilStatus} does. Rejects with `NYX_CLI_SERVICE_NOT_STARTED` as soon
 * as nyxd or its manager exits.
 */
export async function startOwnNode(
  context: CommandContext,
  timeoutMs: number,
  isReached: (status: StatusView) => boolean,
  lacking: (status: StatusView | null) => NyxError,
): Promise<{ readonly status: StatusView; readonly isServiceChanged: boolean }> {
  const sinceEpochMs = Date.now();
  const readManager = () =>
    context.ringStatus().then(
      ({ manager }) => manager,
      () => null,
    );
  // The operator may have fixed the cause of earlier exits, even after the current manager read its files.
  const earlier = await readManager();
  const ignoredExits = earlier ? earlier.restarts + 1 : 0;
  const isServiceChanged = await startService(context, sinceEpochMs);
  const status = await untilStatus(context, timeoutMs, isReached, lacking, async () => {
    const manager = await readManager();
    if (manager && manager.restarts > ignoredExits)
      throw await startError(`its manager exited (${manager.reason})`, sinceEpochMs);
    if (!manager && (await askSystemd('is-failed'))) throw await startError('the service has failed', sinceEpochMs);
  });
  return { status, isServiceChanged };
}

/**
 * Polls this node's status until `isReached` is true, and returns that status. After `timeoutMs`, rejects with the
 * error that `lacking` builds from the last status, which is `null` if the daemon never responded. `onUnreachable` can
 * end the wait by rejecting.
 */
export async function untilStatus(
  context: Pick<CommandContext, 'promptApi' | 'signal'>,
  timeoutMs: number,
  isReached: (status: StatusView) => boolean,
  lacking: (status: StatusView | null) => NyxError,
  onUnreachable?: () => Promise<void>,
): Promise<StatusView> {
  let last: StatusView | null = null;
  for (const startMs = performance.now(); performance.now() - startMs < timeoutMs;) {
    try {
      last = await context.promptApi().status();
      if (isReached(last)) return last;
    } catch (error) {
      // The daemon may still be starting, or be too busy to answer one request in time.
      if (!isNyxError(error) || !MANAGER_SILENT.has(error.code)) throw error;
      await onUnreachable?.();
    }
    await delay(POLL_MS, undefined, { signal: context.signal });
  }
  throw lacking(last);
}

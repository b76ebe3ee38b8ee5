/** Waits for the copies of a database, and shows their progress. */
import { setTimeout as pause } from 'node:timers/promises';
import type { DatabaseCopyStatus, DatabaseStatus, StatusView } from '@nyx/contract';
import { describeDuration, marked, NyxError, printable, printableMessage } from '@nyx/foundation';
import { durationOption } from '../arguments/duration-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { TIMEOUT_DEFAULT_MS } from '../changes/change.ts';
import type { CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { copyWords } from '../screens/database-lines.ts';
import { showProgress } from '../terminal/progress.ts';

const LOOK_EVERY_MS = 250;
/** Without a terminal, the progress is printed at most this often. */
const PRINT_EVERY_MS = 5000;
/** A replica that has just started can report a fault before it has connected. */
const BROKEN_MS = 10_000;

export const STALL_TIMEOUT = { value: 'DURATION', help: 'Maximum time to wait without progress (default: 120s)' };

export function databaseIn({ databases = [] }: StatusView, resource: string): DatabaseStatus {
  const database = databases.find((each) => each.resource === resource);
  if (database) return database;
  throw new UsageError(
    `The cluster has no record of a replicated database "${resource}".`,
    marked`Check the name, and that all nodes run this release: [[nyxctl status]]`,
  );
}

export function copyOn({ resource, copies }: DatabaseStatus, node: string): DatabaseCopyStatus {
  const copy = copies.find((each) => each.node === node);
  if (copy) return copy;
  throw new UsageError(
    `${resource} has no copy on "${node}".`,
    `Name ${copies.map((each) => each.node).join(' or ')}.`,
  );
}

/**
 * Looks at the status until `describe` returns `null`, and shows the other results as progress. Returns false if
 * the result does not change within `--timeout`.
 */
export async function watchStatus(
  context: CommandContext,
  options: GivenOptions,
  describe: (status: StatusView) => string | null,
): Promise<boolean> {
  const { terminal, program } = context;
  const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
  let [last, printed] = [
    { text: '', atMs: performance.now() },
    { text: '', atMs: -Infinity },
  ];
  try {
    while (!context.signal.aborted && performance.now() - last.atMs < timeoutMs) {
      const text = describe(await context.api().status());
      if (text === null) return true;
      if (text !== last.text) last = { text, atMs: performance.now() };
      if (terminal.isNoteInteractive) showProgress(terminal, text);
      else if (text !== printed.text && performance.now() - printed.atMs >= PRINT_EVERY_MS) {
        terminal.print(`  ${text}`);
        printed = { text, atMs: performance.now() };
      }
      await pause(LOOK_EVERY_MS);
    }
  } finally {
    if (terminal.isNoteInteractive) showProgress(terminal, null);
  }
  if (!context.signal.aborted) terminal.note(`No progress for ${describeDuration(timeoutMs)}: ${last.text}.`);
  terminal.note(marked`The cluster continues by itself. Watch the progress: [[${program} status --watch]]`);
  return false;
}

/** Follows a rebuild that has been requested, until the replica is current. Throws if the copy or the replica fails. */
export async function followRebuild(
  context: CommandContext,
  options: GivenOptions,
  { resource, node }: { readonly resource: string; readonly node: string },
): Promise<{ readonly code: ExitCode; readonly formerDirectory: string | null }> {
  const seen = { formerDirectory: null as string | null, brokenAtMs: Infinity };
  const fail = (message: string): never => {
    throw new NyxError('NYX_CLI_DATABASE_FAILED', printableMessage(message));
  };
  try {
    const isCurrent = await watchStatus(context, options, (status) => {
      const copy = copyOn(databaseIn(status, resource), node);
      // Until the request has been carried out, the status has the result of an earlier rebuild.
      const ended = copy.state === 'rebuilding' ? null : copy.rebuild;
      if (ended?.error) fail(`The copy of ${resource} to ${node} failed: ${ended.error}`);
      seen.formerDirectory = ended?.formerDirectory ?? seen.formerDirectory;
      seen.brokenAtMs = copy.state === 'broken' ? Math.min(seen.brokenAtMs, performance.now()) : Infinity;
      if (performance.now() - seen.brokenAtMs >= BROKEN_MS)
        fail(`${resource} on ${node} does not replicate: ${copy.error}`);
      return copy.state === 'current' ? null : `${node}: ${copyWords(copy)}`;
    });
    if (isCurrent) context.terminal.print(`The replica of ${resource} on ${node} is current.`);
    return { code: isCurrent ? EXIT.done : EXIT.timedOut, formerDirectory: seen.formerDirectory };
  } finally {
    if (seen.formerDirectory !== null)
      context.terminal.print(`The former files are in ${printable(seen.formerDirectory)} on ${node}.`);
  }
}

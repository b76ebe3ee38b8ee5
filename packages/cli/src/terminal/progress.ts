/**
 * Progress display while a command waits: shows the latest cluster event on a single, repeatedly overwritten line of
 * stderr. Only shown on a terminal.
 */
import { printable } from '@nyx/foundation';
import type { CommandContext } from '../command.ts';
import { widthOf } from '../screens/text.ts';

const CLEAR_LINE = '\r\x1b[2K';

/** Replaces the line of progress, or erases it if `message` is `null`. */
export function showProgress(terminal: CommandContext['terminal'], message: string | null): void {
  let text = message === null ? '' : `  ${printable(message)}`.slice(0, terminal.columns);
  // A line that continues on a second row could not be erased.
  while (text !== '' && widthOf(text) >= terminal.columns) text = text.slice(0, -1);
  process.stderr.write(CLEAR_LINE + (text && terminal.noteStyles.dim(text)));
}

async function showEvents({ api, terminal }: CommandContext, after: number, signal: AbortSignal): Promise<void> {
  for await (const event of api().followEvents(after, signal)) {
    if (event.type === 'entry') showProgress(terminal, event.entry.message);
  }
}

/** Runs `work`. If `isWanted`, shows the progress meanwhile, and erases it afterward. */
export async function withProgress<Value>(
  context: CommandContext,
  work: () => Promise<Value>,
  isWanted = true,
): Promise<Value> {
  if (!isWanted || !context.terminal.isNoteInteractive) return work();
  const stop = new AbortController();
  const { lastEvent } = await context.api().status();
  // The display is optional. The command itself reports any error that matters.
  const showing = showEvents(context, lastEvent, stop.signal).catch(() => {});
  try {
    return await work();
  } finally {
    stop.abort();
    await showing;
    showProgress(context.terminal, null);
  }
}

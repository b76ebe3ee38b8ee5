/**
 * Progress display while a command waits: shows the latest cluster event on a single, repeatedly overwritten line of
 * stderr. Only shown on a terminal.
 */
import { printable } from '@nyx/foundation';
import type { CommandContext } from './command.ts';

export interface Progress {
  /** Stops the display and erases the line. */
  end(): Promise<void>;
}

const CLEAR_LINE = '\r\x1b[2K';

export async function showProgress(context: CommandContext): Promise<Progress | null> {
  const { terminal } = context;
  if (!terminal.isNoteInteractive) return null;
  const stop = new AbortController();
  const { lastEvent } = await context.api().status();
  const follow = async (): Promise<void> => {
    try {
      for await (const event of context.api().followEvents(lastEvent, stop.signal)) {
        if (event.type !== 'entry') continue;
        const text = `  ${printable(event.entry.message)}`.slice(0, terminal.columns - 1);
        process.stderr.write(CLEAR_LINE + terminal.noteStyles.dim(text));
      }
    } catch {
      // Ignore errors of the progress display, which is optional. The command itself reports any error that matters.
    }
  };
  const following = follow();
  return {
    async end() {
      stop.abort();
      await following;
      process.stderr.write(CLEAR_LINE);
    },
  };
}

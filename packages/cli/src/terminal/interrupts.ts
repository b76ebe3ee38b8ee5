/** Decides how the process reacts to Ctrl-C, to a lost terminal and to a closed pipe. */
import { getEventListeners } from 'node:events';
import { EXIT } from '../exit-code.ts';

/** 128 plus the number of SIGINT: the shell convention for an interrupted command. */
const EXIT_INTERRUPTED = 130;
/**
 * How long after Ctrl-C `nyxctl` waits for a command that handles the abort signal to exit by itself. Such a command
 * needs this long only on an overloaded host.
 */
const GRACEFUL_EXIT_MS = 5000;
/** How long after Ctrl-C `nyxctl` is forced to exit, for commands that do not handle the abort signal. */
const FORCED_EXIT_MS = 200;

let mustFinish = false;

/** Runs the process's command, with a signal that Ctrl-C aborts. */
export async function withInterrupts<Value>(command: (signal: AbortSignal) => Promise<Value>): Promise<Value> {
  const interrupt = new AbortController();
  let end: NodeJS.Timeout | undefined;
  // Handle only the first Ctrl-C, so that a second one kills the process immediately.
  process.once('SIGINT', () => {
    const endsItself = getEventListeners(interrupt.signal, 'abort').length > 0;
    interrupt.abort();
    if (mustFinish) process.stderr.write('Stopping as soon as that is safe. Please wait.\n');
    else end = setTimeout(() => process.exit(EXIT_INTERRUPTED), endsItself ? GRACEFUL_EXIT_MS : FORCED_EXIT_MS);
  });
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // A closed pipe (`nyxctl events | head`) is not a failure.
    if (!mustFinish) process.exit(error.code === 'EPIPE' ? 0 : EXIT.failed);
  });
  return command(interrupt.signal).finally(() => clearTimeout(end));
}

/**
 * Runs work that would leave the cluster unprotected if it ended halfway. It continues after the loss of its terminal,
 * such as an SSH session, or of its output. The first Ctrl-C and SIGTERM only abort the command's signal.
 */
export async function withoutSuddenExit<Value>(work: () => Promise<Value>): Promise<Value> {
  const ignore = (): void => {};
  const interrupt = (): void => void process.emit('SIGINT', 'SIGINT');
  mustFinish = true;
  process.on('SIGHUP', ignore).on('SIGTERM', interrupt).stderr.on('error', ignore);
  try {
    return await work();
  } finally {
    mustFinish = false;
    process.off('SIGHUP', ignore).off('SIGTERM', interrupt).stderr.off('error', ignore);
  }
}

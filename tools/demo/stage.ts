/** The demo's output: either a live screen or plain lines. */
import type { ClusterSession } from '../lab/cluster-session.ts';

export interface Stage {
  /** Shows the name of the current step. */
  title(text: string): void;
  /** Shows the shell command that is equivalent to the current step. */
  command(text: string): void;
  event(text: string): void;
  result(text: string): void;
  footer(text: string): void;
  /** Starts displaying the status of this cluster. */
  show(session: ClusterSession): void;
  /** Restores the terminal. Nothing is shown afterward. */
  close(): void;
}

const SILENCE_MS = 10_000;

/**
 * Returns a stage that prints plain lines, without color or cursor movement. It prints a progress line after 10 s
 * without output.
 */
export function lineStage(print: (line: string) => void): Stage {
  let doing = '';
  let saidMs = performance.now();
  const write = (line: string): void => {
    saidMs = performance.now();
    print(line);
  };
  const progressTimer = setInterval(() => {
    const silentMs = performance.now() - saidMs;
    if (silentMs >= SILENCE_MS) print(`  (still working after ${Math.round(silentMs / 1000)} s: ${doing})`);
  }, SILENCE_MS);
  progressTimer.unref();
  return {
    title: (text) => {
      doing = text;
      write(`== ${text}`);
    },
    command: (text) => write(`$ ${text}`),
    event: (text) => write(`  ${text}`),
    result: (text) => write(`  ${text}`),
    footer: () => {},
    show: () => {},
    close: () => clearInterval(progressTimer),
  };
}

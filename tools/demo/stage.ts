/** Where the demo tells its story: a screen that lives, or lines that stay. */
import type { ClusterSession } from '../lab/cluster-session.ts';

export interface Stage {
  /** What is going on now. */
  title(text: string): void;
  /** A command that someone could have typed. */
  command(text: string): void;
  event(text: string): void;
  result(text: string): void;
  footer(text: string): void;
  /** From now on there is a cluster to look at. */
  show(session: ClusterSession): void;
  /** Gives the terminal back. Nothing is shown afterwards. */
  close(): void;
}

const SILENCE_MS = 10_000;

/** One line each, without colours and without a cursor that moves. After a while without news a line says that it goes on. */
export function lineStage(print: (line: string) => void): Stage {
  let doing = '';
  let saidMs = performance.now();
  const write = (line: string): void => {
    saidMs = performance.now();
    print(line);
  };
  const patience = setInterval(() => {
    const silentMs = performance.now() - saidMs;
    if (silentMs >= SILENCE_MS) print(`  (no news for ${Math.round(silentMs / 1000)} s: ${doing})`);
  }, SILENCE_MS);
  patience.unref();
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
    close: () => clearInterval(patience),
  };
}

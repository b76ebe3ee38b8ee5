/**
 * Which test runs which command line of the pages. A line that is new belongs to the tour of a lab unless it is named here, and each test ends
 * by seeing that nothing of its share is left: so no page shows a line that nobody runs, and no test runs one that has left the pages.
 */
import { documentedLines } from './command-lines.ts';

/** By the name of their file in `test/namespaces`. */
const SHARES = {
  'getting-started':
    /^nyxctl (setup web|invite|join \d|failover test|doctor|restart page|fence \w+ power-(primary|secondary) |alert add outages|resource add .* --group site)/,
  joining: /^nyxctl (setup|join|remove|backup|restore)\b/,
  adoption: /^nyxctl (import|adopt)\b/,
  databases: /^nyxctl (cleanup postgresql|(un)?standby "\$\(hostname)/,
  tour: /./,
} as const;

export type Runner = keyof typeof SHARES;

export const RUNNERS = Object.keys(SHARES) as readonly Runner[];

/** What no machine of namespaces can give, with the program that types it. */
export const RUN_APART = [
  {
    lines: /^nyxctl replicate /,
    page: 'docs/getting-started.md',
    by: 'test:drbd',
    because: 'DRBD needs a kernel of its own',
  },
  {
    lines: /^nyxctl fence add hypervisor /,
    page: 'docs/guides/fencing.md',
    by: 'test:hypervisor',
    because: 'it needs a libvirt with guests',
  },
] as const;

/** Sentences speak of a command by these words, which lack what it needs to run. */
export const NAMES: readonly string[] = [
  'nyxctl alert add',
  'nyxctl config apply',
  'nyxctl fence',
  'nyxctl fence add',
  'nyxctl fence test',
  'nyxctl join',
  'nyxctl move',
  'nyxctl recover --confirm',
  'nyxctl remove',
  'nyxctl replicate',
  'nyxctl stop',
  'nyxctl why',
];

function runnerOf(line: string): Runner | undefined {
  if (NAMES.includes(line) || RUN_APART.some(({ lines }) => lines.test(line))) return undefined;
  return RUNNERS.find((runner) => SHARES[runner].test(line));
}

/** The lines of the pages, as one test takes them. */
export class Share {
  readonly #pages = documentedLines();
  readonly #left: Set<string>;

  constructor(runner: Runner) {
    this.#left = new Set([...this.#pages.keys()].filter((line) => runnerOf(line) === runner));
  }

  /** The line for a shell, with what is here in place of some of its words. Throws where no page has the line, or the line lacks such a word. */
  take(line: string, here: Readonly<Record<string, string>> = {}): string {
    if (!this.#pages.has(line)) throw new Error(`no page has this line: ${line}`);
    this.#left.delete(line);
    return Object.entries(here).reduce((text, [word, value]) => {
      if (!text.includes(word)) throw new Error(`there is no ${word} in: ${line}`);
      return text.replaceAll(word, value);
    }, line);
  }

  /** Notes the lines of a block that was read from a page, and returns it. */
  takeBlock(block: string): string {
    for (const line of block.split('\n')) this.#left.delete(line);
    return block;
  }

  /** What this test has to run and has not taken, each with its page. */
  get left(): readonly string[] {
    return [...this.#left].map((line) => `${this.#pages.get(line)}: ${line}`);
  }
}

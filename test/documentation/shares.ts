/**
 * Assigns each documented command line to the test that must run it. A line that matches no other pattern goes to the
 * `tour` test. Each test finally asserts that it has run all its lines. So every documented line is tested, and a test
 * fails if it runs a line that is no longer documented.
 */
import { documentedLines } from './command-lines.ts';

/** The lines that each test must run, by the test's file name in a folder of `test/namespaces`. */
const SHARES = {
  adoption: /^nyxctl (import|adopt|join \S+:2225)\b/,
  applications: /^nyxctl registry get counter\./,
  'witness-guide': /^nyxctl (witness |setup .* witness$|resource set address requires=)/,
  replacing: /^nyxctl (invitation create --replace |fence-device set power-beta )/,
  standby: /^nyxctl (files diff|resource set page files=|resource reload RESOURCE)/,
  'web-application': /^nyxctl (files push .*--yes|.* shop\b|database add postgresql 192\.168\.2\.236)/,
  'getting-started':
    /^nyxctl (setup web|invitation create|join \d|failover test|doctor|files push$|resource reload page|secret set (bmc|mattermost)|fence-device \w+ power-(primary|secondary) |alert add outages|resource add .* --group site|resource set site )/,
  joining: /^nyxctl (setup|join|node remove(?! nyx-third)|backup|restore)\b/,
  recipes:
    /^nyxctl (database |\w+ (postgresql|mariadb|redis)\b|move (nfs|app|nightly)$|secret set (postgresql|mariadb|redis)|standby NODE --yes)/,
  report: /^nyxctl (report\b|.* --report )/,
  troubleshooting: /^nyxctl logs RESOURCE/,
  tour: /./,
} as const;

export type Runner = keyof typeof SHARES;

export const RUNNERS = Object.keys(SHARES) as readonly Runner[];

/** Commands that cannot run in the namespace tests, each with the package script that runs it instead. */
export const RUN_SEPARATELY = [
  {
    lines: /^nyxctl replicate /,
    page: 'docs/getting-started.md',
    by: 'e2e drbd',
    because: 'DRBD needs a separate kernel',
  },
  {
    lines: /^nyxctl ((stop|start|cleanup|move) data\b|recover .*--use-local-data)/,
    page: 'docs/guides/drbd.md',
    by: 'e2e drbd-guide',
    because: 'DRBD needs a separate kernel',
  },
  {
    lines: /^nyxctl fence-device add hypervisor /,
    page: 'docs/guides/fencing.md',
    by: 'e2e hypervisor',
    because: 'it needs libvirt with guests',
  },
] as const;

/** Command names that the documentation mentions in prose. They lack required arguments, so no test runs them. */
export const NAMES: readonly string[] = [
  'nyxctl alert add',
  'nyxctl config apply',
  'nyxctl database add',
  'nyxctl database promote',
  'nyxctl database rebuild',
  'nyxctl node fence',
  'nyxctl fence-device add',
  'nyxctl fence-device test',
  'nyxctl join',
  'nyxctl logs',
  'nyxctl move',
  'nyxctl recover --confirm',
  'nyxctl node remove',
  'nyxctl replicate',
  'nyxctl resource add',
  'nyxctl resource reload',
  'nyxctl secret set',
  'nyxctl stop',
  'nyxctl why',
  'nyxctl witness add',
];

function runnerOf(line: string): Runner | undefined {
  if (NAMES.includes(line) || RUN_SEPARATELY.some(({ lines }) => lines.test(line))) return undefined;
  return RUNNERS.find((runner) => SHARES[runner].test(line));
}

/** Tracks which of its documented command lines a test has run. */
export class Share {
  readonly #pages = documentedLines();
  readonly #left: Set<string>;

  constructor(runner: Runner) {
    this.#left = new Set([...this.#pages.keys()].filter((line) => runnerOf(line) === runner));
  }

  /**
   * Marks `line` as run, and returns it with each key of `here` replaced by its value. Throws if the line is not
   * documented or does not contain one of the keys.
   */
  take(line: string, here: Readonly<Record<string, string>> = {}): string {
    if (!this.#pages.has(line)) throw new Error(`this command line is not in the documentation: ${line}`);
    this.#left.delete(line);
    return Object.entries(here).reduce((text, [word, value]) => {
      if (!text.includes(word)) throw new Error(`cannot replace ${word}, which does not occur in: ${line}`);
      return text.replaceAll(word, value);
    }, line);
  }

  /** Marks all lines of a documented code block as run, and returns the block. */
  takeBlock(block: string): string {
    for (const line of block.split('\n')) this.#left.delete(line);
    return block;
  }

  /** The lines that this test has not run yet, each prefixed with its page. */
  get left(): readonly string[] {
    return [...this.#left].map((line) => `${this.#pages.get(line)}: ${line}`);
  }
}

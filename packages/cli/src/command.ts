/** The interface that every `nyxctl` command implements, and the context in which a command runs. */
import type { ApiClient } from '@nyx/api/client';
import type { RingClient, RingStatus } from '@nyx/membership/client';
import type { ExitCode } from './exit-code.ts';
import type { Terminal } from './terminal/terminal.ts';

interface OptionDescription {
  /** Placeholder for the value in the help, such as `FILE`. An option without a value is a flag. */
  readonly value?: string;
  readonly help: string;
}

export type OptionDescriptions = Readonly<Record<string, OptionDescription>>;

/** The parsed options of a command line. */
export interface GivenOptions {
  /** True if the option was given. */
  has(name: string): boolean;
  /** Returns the option's value, or `null` if the option was not given. */
  value(name: string): string | null;
  /** All options in command-line order, including repeats. The value of a flag is `null`. */
  readonly inOrder: readonly { readonly name: string; readonly value: string | null }[];
}

export interface CommandContext {
  /** With `--json`, `print` discards its text, so that stdout has only JSON. */
  readonly terminal: Terminal;
  /** Sets the document that `--json` prints when the command returns. A later call, or an error, replaces it. */
  result(document: unknown): void;
  /** With `--json`, prints one item of a stream immediately, on one line. */
  emit(item: unknown): void;
  /** Returns the API client selected by the global options. Its requests wait briefly for a local nyxd that is starting. */
  api(): ApiClient;
  /** Like `api`, but its requests fail at once while nyxd is starting. */
  promptApi(): ApiClient;
  /** Returns the ring status, read directly from the local ring socket. */
  ringStatus(): Promise<RingStatus>;
  /** Calls `use` with a connection to the local ring process. */
  withRing<Value>(use: (ring: RingClient) => Promise<Value>): Promise<Value>;
  /** True if `--url` selects the API of another host. */
  readonly isRemote: boolean;
  /**
   * `nyxctl` followed by the global options that were given. Used as the prefix of suggested commands, so that they can
   * be copied and run.
   */
  readonly program: string;
  /** Returns the shell completions for the last of `words`. Empty if there are none, as for file names. */
  completions(words: readonly string[]): Promise<readonly string[]>;
  /** Aborted when the user presses Ctrl-C. */
  readonly signal: AbortSignal;
}

export interface Command {
  /** The arguments as shown in the usage line, such as `RESOURCE [NODE...]`, which also set their number. Empty if there are none. */
  readonly argumentsUsage: string;
  /** True if an argument may be the value of a credential. Every other command refuses that. */
  readonly takesCredential?: boolean;
  readonly options: OptionDescriptions;
  /** Paragraphs that the help prints after the options. */
  readonly details: readonly string[];
  readonly examples: readonly string[];
  run(context: CommandContext, given: readonly string[], options: GivenOptions): Promise<ExitCode>;
}

export interface TableEntry {
  readonly words: string;
  /**
   * A `query` changes nothing. A `state` command declares a state: it is idempotent, and its result has a top-level
   * `changed`. An `action` takes effect each time it runs.
   */
  readonly kind: 'query' | 'state' | 'action';
  /** The command's summary in the help: one line, without a final period. */
  readonly summary: string;
  load(): Promise<Command>;
}

export interface TableSection {
  readonly heading: string;
  readonly entries: readonly TableEntry[];
}

/**
 * Parses options as Pacemaker's commands do: long and short options, combined short options, values in the same or the
 * next argument, and values that begin with a dash.
 */
import { parseArgs } from 'node:util';
import { PROGRAM_EXIT } from './exit-codes.ts';
import { ProgramFailure } from './program-call.ts';

/** Maps each option to its space-separated spellings: `q` stands for `-q`, and `quiet` for `--quiet`. */
export interface OptionSpec {
  /** Options without a value. */
  readonly flags?: Readonly<Record<string, string>>;
  /** Options that require a value. */
  readonly values?: Readonly<Record<string, string>>;
  /** Options that take the next argument as their value, unless that argument is itself an option. */
  readonly optional?: Readonly<Record<string, string>>;
}

export class Options {
  readonly #given: ReadonlyMap<string, string>;
  /** All options in command-line order, including repeated ones. */
  readonly #inOrder: readonly (readonly [meaning: string, value: string])[];

  constructor(inOrder: readonly (readonly [meaning: string, value: string])[]) {
    this.#inOrder = inOrder;
    this.#given = new Map(inOrder);
  }

  has(meaning: string): boolean {
    return this.#given.has(meaning);
  }

  get(meaning: string): string | undefined {
    return this.#given.get(meaning);
  }

  /** Returns whichever of these options appears last on the command line. */
  last(...meanings: readonly string[]): string | undefined {
    return this.#inOrder.findLast(([meaning]) => meanings.includes(meaning))?.[0];
  }

  /** Returns the value of a required option. Throws a usage error if the option is missing or empty. */
  required(meaning: string): string {
    const value = this.#given.get(meaning);
    if (value === undefined || value === '') throw new ProgramFailure(PROGRAM_EXIT.usage, `--${meaning} is required`);
    return value;
  }
}

/** Parses the arguments. The last value of a repeated option wins. An unknown argument causes a usage error. */
export function parseProgramOptions(words: readonly string[], known: OptionSpec): Options {
  const meanings = new Map<string, { readonly meaning: string; readonly takes: keyof OptionSpec }>();
  for (const takes of ['flags', 'values', 'optional'] as const) {
    for (const [meaning, spellings] of Object.entries(known[takes] ?? {})) {
      for (const spelling of spellings.split(' ')) meanings.set(spelling, { meaning, takes });
    }
  }
  const { tokens } = parseArgs({
    args: [...words],
    options: Object.fromEntries(
      [...meanings].map(([spelling, { takes }]) => [
        spelling.length === 1 ? `short ${spelling}` : spelling,
        {
          type: takes === 'values' ? ('string' as const) : ('boolean' as const),
          ...(spelling.length === 1 ? { short: spelling } : {}),
        },
      ]),
    ),
    strict: false,
    allowPositionals: true,
    tokens: true,
  });
  const given: (readonly [string, string])[] = [];
  const give = (meaning: string, value: string): void => {
    given.push([meaning, value]);
  };
  let open: { readonly meaning: string; readonly index: number } | null = null;
  for (const token of tokens) {
    if (token.kind === 'option-terminator') continue;
    if (token.kind === 'positional') {
      if (open === null || open.index + 1 !== token.index) throw unsupported(token.value);
      give(open.meaning, token.value);
      open = null;
      continue;
    }
    const option = meanings.get(token.name.replace(/^short /, ''));
    if (!option || (option.takes === 'flags' && token.value !== undefined)) throw unsupported(token.rawName);
    if (option.takes === 'values' && token.value === undefined) {
      throw new ProgramFailure(PROGRAM_EXIT.usage, `${token.rawName} needs a value`);
    }
    give(option.meaning, token.value ?? '');
    open = option.takes === 'optional' && token.value === undefined ? { ...option, index: token.index } : null;
  }
  return new Options(given);
}

/** Returns the usage error for a call that Nyx does not support. `problem` is a whole clause. */
export const unsupportedCall = (problem: string): ProgramFailure => new ProgramFailure(PROGRAM_EXIT.usage, problem);

export const unsupported = (word: string): ProgramFailure => unsupportedCall(`Nyx does not support ${word}`);

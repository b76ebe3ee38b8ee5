/**
 * Generates mutants with Stryker's instrumenter. It writes all mutants of a file into one copy of that file, each
 * behind a switch (`switches.ts`), so one process can try them in turn.
 */
import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { Instrumenter } from '@stryker-mutator/instrumenter';
import type { SourceFile } from './subjects.ts';

export interface Mutant extends SourceFile {
  /** The file's name and a digest of the change and its line. It stays the same when other lines change. */
  readonly id: string;
  /** The number of the mutant's switch, which is its index in `Instrumented.mutants`. */
  readonly number: number;
  readonly line: number;
  readonly original: string;
  readonly replacement: string;
}

/** A statement or expression that has mutants. */
export interface Site {
  readonly path: string;
  /** `constant` is set if the mutant replaces the whole expression with that value. */
  readonly mutants: readonly { readonly number: number; readonly constant: boolean | null }[];
}

export interface Instrumented {
  readonly mutants: readonly Mutant[];
  readonly sites: readonly Site[];
  /** The text of each file with its switches, by path. */
  readonly texts: Readonly<Record<string, string>>;
}

/** These mutators mostly change messages, or give code that the type checker rejects and any test catches. */
const EXCLUDED_MUTATORS = ['ArrayDeclaration', 'ArrowFunction', 'ObjectLiteral', 'OptionalChaining', 'StringLiteral'];

const SWITCHES = new URL('./switches.ts', import.meta.url).href;

export const digestOf = (...parts: readonly unknown[]): string =>
  createHash('sha256').update(JSON.stringify(parts)).digest('hex');

const ignore = (): void => {};
const never = (): boolean => false;
const SILENT_LOG = {
  ...{ trace: ignore, debug: ignore, info: ignore, warn: ignore, error: ignore, fatal: ignore },
  ...{ isTraceEnabled: never, isDebugEnabled: never, isInfoEnabled: never },
  ...{ isWarnEnabled: never, isErrorEnabled: never, isFatalEnabled: never },
};

const inOneLine = (code: string): string => code.replaceAll(/\s+/g, ' ').trim();

/** Returns the mutants of the files, and the files with their switches. */
export async function instrument(files: readonly (SourceFile & { readonly text: string })[]): Promise<Instrumented> {
  const mutants: Mutant[] = [];
  const sites: Site[] = [];
  const texts: Record<string, string> = {};
  for (const { subject, path, text } of files) {
    const result = await new Instrumenter(SILENT_LOG).instrument([{ name: path, content: text, mutate: true }], {
      excludedMutations: EXCLUDED_MUTATORS,
      noHeader: true,
      legacyDecorators: false,
      ignorers: [],
      plugins: null,
    });
    const lines = text.split('\n');
    const numbers = new Map<string, number>();
    const repeats = new Map<string, number>();
    for (const { id, location, status, ...rest } of result.mutants) {
      if (status === 'Ignored') continue;
      const { start, end } = location;
      const whole = [...lines.slice(start.line, end.line), lines[end.line]?.slice(0, end.column)].join('\n');
      const [original, replacement] = [inOneLine(whole.slice(start.column)), inOneLine(rest.replacement)];
      const change = digestOf(lines[start.line]?.trim(), original, replacement);
      repeats.set(change, (repeats.get(change) ?? 0) + 1);
      const name = `${basename(path, '.ts')}-${digestOf(change, repeats.get(change)).slice(0, 6)}`;
      numbers.set(id, mutants.length);
      mutants.push({ subject, path, id: name, number: mutants.length, line: start.line + 1, original, replacement });
    }
    texts[path] = withOwnSwitches(path, result.files[0]?.content ?? text, numbers, sites);
  }
  return { mutants, sites, texts };
}

/**
 * Replaces Stryker's helpers with those of `switches.ts`, and adds the file's sites to `sites`. Stryker only counts how
 * often an expression is evaluated. With its values too, a mutant that makes a condition true runs only against the tests
 * in which the condition is sometimes false.
 */
function withOwnSwitches(path: string, text: string, numbers: ReadonlyMap<string, number>, sites: Site[]): string {
  const numberOf = (id: string): number => numbers.get(id) ?? Number.NaN;
  const replacedByConstant = text.matchAll(/stryMutAct_\w+\("(\d+)"\) \? (true|false) :/g);
  const constants = new Map([...replacedByConstant].map(([, id, value]) => [id, value === 'true']));
  const firstSite = sites.length;
  const addSite = (list: string): number => {
    const ids = list.match(/\d+/g) ?? [];
    const mutants = ids.map((id) => ({ number: numberOf(id), constant: constants.get(id) ?? null }));
    return sites.push({ path, mutants }) - 1;
  };
  const body = text
    .replaceAll(/stryMutAct_\w+\("(\d+)"\)/g, (_, id: string) => `(activeMutant === ${numberOf(id)})`)
    .replaceAll(/\(stryCov_\w+\(([^)]*)\),/g, (_, ids: string) => `observeSite(${addSite(ids)},`)
    .replaceAll(/stryCov_\w+\(([^)]*)\)/g, (_, ids: string) => `observeSite(${addSite(ids)}, null)`);
  const header = `import { activeMutant, markLoaded, observeSite } from '${SWITCHES}';`;
  return `${header}\n${body}\nmarkLoaded(${firstSite}, ${sites.length});\n`;
}

/** Returns `count` mutants in an order that the seed determines. A larger sample of a seed contains each smaller one. */
export const sampleOf = (mutants: readonly Mutant[], seed: string, count: number): readonly Mutant[] =>
  mutants
    .map((mutant) => ({ mutant, rank: digestOf(seed, mutant.id) }))
    .toSorted((one, other) => (one.rank < other.rank ? -1 : 1))
    .slice(0, count)
    .map(({ mutant }) => mutant);

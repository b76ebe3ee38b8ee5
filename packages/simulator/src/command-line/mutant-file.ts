/**
 * Reads the files in `packages/simulator/mutants` and computes the mutated sources. The format is described in
 * `docs/internals/protocol/simulator.md`.
 *
 * This module must not import a package of the workspace: `mutant-hook.ts` cannot mutate a module that is already
 * loaded.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import { findCode, replaceSpan } from './code-edit.ts';

/** The root of the repository. Paths in a mutant are relative to it. */
export const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));
const FOLDER = 'packages/simulator/mutants';
const EXTENSION = '.yaml';

export interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

/** A deliberate bug that the simulator must detect. */
export interface Mutant {
  readonly name: string;
  readonly description: string;
  /** The arguments with which `pnpm sim` detects this mutant (a deliberate bug). */
  readonly caughtBy: readonly string[];
  readonly edits: readonly Edit[];
}

/** A mutant is missing, malformed or does not apply. The message names the mutant and the fix. */
export class MutantError extends Error {}

const pathOf = (name: string): string => `${FOLDER}/${name}${EXTENSION}`;

/** The names of all mutants, sorted. */
export const mutantNames = (): readonly string[] =>
  readdirSync(join(ROOT, FOLDER))
    .map((file) => file.replace(EXTENSION, ''))
    .sort();

const hasStrings = <Key extends string>(value: unknown, ...keys: readonly Key[]): value is Record<Key, string> =>
  typeof value === 'object' && value !== null && keys.every((key) => typeof Reflect.get(value, key) === 'string');

const isEdit = (value: unknown): value is Edit => hasStrings(value, 'file', 'find', 'replace');

function parseFile(path: string): unknown {
  try {
    return parse(readFileSync(join(ROOT, path), 'utf8'), { schema: 'failsafe' });
  } catch (error) {
    throw new MutantError(`Cannot read the mutant ${path}. Check its name and its YAML syntax.\n${error}`);
  }
}

/** Reads one mutant. Throws a `MutantError` if its file is missing or malformed. */
export function readMutant(name: string): Mutant {
  const content = parseFile(pathOf(name));
  if (hasStrings(content, 'description', 'caught-by') && 'edits' in content) {
    const { description, edits } = content;
    if (Array.isArray(edits) && edits.length > 0 && edits.every(isEdit)) {
      return { name, description, caughtBy: content['caught-by'].trim().split(/\s+/), edits };
    }
  }
  throw new MutantError(
    `The mutant ${pathOf(name)} is incomplete. Give it a description, caught-by, and edits with file, ` +
      `find and replace.`,
  );
}

function readSourceFile(file: string): string | null {
  const path = join(ROOT, file);
  return existsSync(path) ? readFileSync(path, 'utf8') : null;
}

/**
 * Applies the edits in order and returns the mutated text of each file by its path in the repository. Writes nothing.
 * Throws a `MutantError` unless every edit matches exactly once. `readSource` returns `null` for a missing file.
 */
export function mutateSources({ name, edits }: Mutant, readSource = readSourceFile): ReadonlyMap<string, string> {
  const mutated = new Map<string, string>();
  for (const { file, find, replace } of edits) {
    const source = mutated.get(file) ?? readSource(file);
    if (source === null) {
      throw new MutantError(`Mutant ${name} is stale: ${file} does not exist. Update "file" in ${pathOf(name)}.`);
    }
    const [span, ...others] = findCode(source, find);
    if (span === undefined) {
      throw new MutantError(
        `Mutant ${name} is stale: ${file} does not contain \`${find.trim()}\`. ` +
          `Update ${pathOf(name)} to introduce the same bug in the current code.`,
      );
    }
    if (others.length > 0) {
      const lines = [span, ...others].map(([start]) => source.slice(0, start).split('\n').length).join(', ');
      throw new MutantError(
        `Mutant ${name} is ambiguous: ${file} contains \`${find.trim()}\` on lines ${lines}. ` +
          `Add adjacent code to "find" and "replace" in ${pathOf(name)}.`,
      );
    }
    mutated.set(file, replaceSpan(source, span, replace));
  }
  return mutated;
}

/**
 * Recognizes an agent's script, together with its shell libraries, by the digests that Nyx ships. Any other script runs
 * itself: an administrator who edited it expects that, and another version may behave differently.
 */
import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { ScriptState } from '../core/implementation.ts';
import { DRBD_SCRIPT_FILES, KNOWN_BUILDS, KNOWN_DRBD_DIGEST, sourcedLibraries } from '../core/known-scripts.ts';
import type { AgentFile, AgentFileOrMissing } from './agent-files.ts';

const filesOf = ({ path, ocfRoot }: AgentFile): readonly string[] => [
  path,
  ...sourcedLibraries(basename(path)).map((library) => join(ocfRoot ?? '', library)),
];

const stampOf = async (path: string): Promise<string> => {
  const { ino, size, mtimeMs, ctimeMs } = await stat(path);
  return [ino, size, mtimeMs, ctimeMs].join(' ');
};

async function digestOf(paths: readonly string[]): Promise<string> {
  const contents = await Promise.all(paths.map((path) => readFile(path)));
  return createHash('sha256').update(Buffer.concat(contents)).digest('hex');
}

/** Returns the digest of a script as `KNOWN_BUILDS` lists it. Rejects if the script or a library cannot be read. */
export const scriptDigest = (file: AgentFile): Promise<string> => digestOf(filesOf(file));

/** Never rejects. */
export async function isKnownDrbdScript(file: AgentFileOrMissing): Promise<boolean> {
  if ('missing' in file) return false;
  const paths = DRBD_SCRIPT_FILES.map((name) => join(file.ocfRoot ?? '', name));
  return (await digestOf(paths).catch(() => null)) === KNOWN_DRBD_DIGEST;
}

export class ScriptStates {
  /** The cached result for each script path, with the stamps of the files that it was computed from. */
  readonly #known = new Map<string, { readonly stamps: string; readonly state: ScriptState }>();

  /** Returns the current state of the script. Never rejects. */
  async of(file: AgentFileOrMissing): Promise<ScriptState> {
    if ('missing' in file) return 'missing';
    const { path } = file;
    try {
      const stamps = (await Promise.all(filesOf(file).map(stampOf))).join();
      const known = this.#known.get(path);
      if (known?.stamps === stamps) return known.state;
      const digest = await scriptDigest(file);
      const state = KNOWN_BUILDS.find(({ digests }) => digests[basename(path)] === digest)?.version ?? 'changed';
      this.#known.set(path, { stamps, state });
      return state;
    } catch {
      return 'changed';
    }
  }
}

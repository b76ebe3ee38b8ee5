/**
 * Checks an agent's script against dpkg's checksums to see whether it was modified. Without checksums the script counts
 * as modified, because an administrator who edited the script expects it to run.
 */
import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import type { ScriptState } from '../core/implementation.ts';
import type { AgentFileOrMissing } from './agent-files.ts';

const PACKAGE_DIGESTS = '/var/lib/dpkg/info/resource-agents.md5sums';

const versionOf = async (path: string): Promise<string> => {
  const { ino, size, mtimeMs, ctimeMs } = await stat(path);
  return [ino, size, mtimeMs, ctimeMs].join(' ');
};

export class ScriptStates {
  /** The cached result for each script path, with the file versions that it was computed from. */
  readonly #known = new Map<string, { readonly versions: string; readonly state: ScriptState }>();

  /** Returns whether the script is as packaged, modified or missing. Never rejects. */
  async of(file: AgentFileOrMissing): Promise<ScriptState> {
    if ('missing' in file) return 'missing';
    const { path } = file;
    try {
      const versions = (await Promise.all([path, PACKAGE_DIGESTS].map(versionOf))).join();
      const known = this.#known.get(path);
      if (known?.versions === versions) return known.state;
      const [script, digests] = await Promise.all([readFile(path), readFile(PACKAGE_DIGESTS, 'utf8')]);
      const line = `${createHash('md5').update(script).digest('hex')}  ${path.slice(1)}`;
      const state = digests.split('\n').includes(line) ? 'packaged' : 'changed';
      this.#known.set(path, { versions, state });
      return state;
    } catch {
      return 'changed';
    }
  }
}

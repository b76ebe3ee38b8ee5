/** The commands and file lookups of one resource's check, which know what is on another node. */
import { dirname, join, resolve } from 'node:path';
import { t } from '@nyx/foundation';
import { printableTail } from '../core/printable-text.ts';
import { agentBaseEnvironment } from '../io/agent-environment.ts';
import type { HostCommands } from '../io/host-commands.ts';
import { fileStatus, linkTarget, readSmallFile } from './check-files.ts';

const ERROR_CHARACTERS_MAX = 4096;
/** The kernel's limit; see path_resolution(7). */
const LINKS_MAX = 40;

/** The start of the resource would fail. */
export class CheckFailure extends Error {}

export class Inspection {
  /** What is not here, but would be at the start. */
  absentPaths: readonly string[];
  /** Why a part of the check was not possible. */
  omission: string | null = null;
  readonly #commands: HostCommands;

  constructor(commands: HostCommands, absentPaths: readonly string[]) {
    this.#commands = commands;
    this.absentPaths = absentPaths;
  }

  /** Treats `path` like that of another node, unless it exists already. */
  async expectAtStart(path: string): Promise<void> {
    if ((await this.absentPlaceOf(path)) === undefined && (await fileStatus(path)) === null)
      this.absentPaths = [...this.absentPaths, path];
  }

  async run(file: string, ...words: readonly string[]) {
    const { exitCode, stdout, stderr } = await this.#commands.call(file, ...words);
    return { isSuccess: exitCode === 0, stdout, errors: printableTail(stderr, ERROR_CHARACTERS_MAX) };
  }

  /** Returns the absent path into which `path` leads. `realpath` would fail at the first link that dangles. */
  async absentPlaceOf(path: string): Promise<string | undefined> {
    let [current, rest, links] = ['/', path.split('/'), 0];
    for (let name = rest.shift(); name !== undefined && this.absentPaths.length > 0; name = rest.shift()) {
      current = join(current, name);
      if (this.absentPaths.includes(current)) return current;
      const target = name !== '' && links < LINKS_MAX ? await linkTarget(current) : null;
      if (target === null) continue;
      [current, rest, links] = ['/', [...resolve(dirname(current), target).split('/'), ...rest], links + 1];
    }
    return undefined;
  }

  /** Whether `path` is on another node, which then is the omission. */
  async isElsewhere(path: string): Promise<boolean> {
    const place = await this.absentPlaceOf(path);
    if (place !== undefined) this.omission ??= t`it needs ${place}, which this node gets only in a takeover`;
    return place !== undefined;
  }

  /** Another unit may create a file in `/run` before it is needed. */
  async requirePath(path: string): Promise<void> {
    if (/^(?:\/var)?\/run\//.test(path) || (await this.isElsewhere(path))) return;
    if ((await fileStatus(path)) === null) throw new CheckFailure(t`${path} does not exist`);
  }

  /** Also requires the interpreter of a script. A name without a slash is looked up in the search path. */
  async requireProgram(program: string): Promise<void> {
    if (await this.isElsewhere(program)) return;
    const directories = program.includes('/') ? [''] : (agentBaseEnvironment({}).PATH?.split(':') ?? []);
    for (const path of directories.map((directory) => join(directory, program))) {
      const status = await fileStatus(path);
      if (status === null) continue;
      if (!status.isFile() || (status.mode & 0o111) === 0) throw new CheckFailure(t`${path} is not executable`);
      const [, interpreter] = /^#! *(\/\S+)/.exec((await readSmallFile(path))?.text ?? '') ?? [];
      if (interpreter !== undefined) await this.requirePath(interpreter);
      return;
    }
    throw new CheckFailure(t`the program ${program} does not exist`);
  }
}

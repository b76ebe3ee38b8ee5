/** Finds agent executables on this host: OCF agents under the OCF roots, and fence agents on their search path. */
import { constants } from 'node:fs';
import { access, readdir, readFile, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { t } from '@nyx/foundation';
import { agentBaseEnvironment } from './agent-environment.ts';

/** The directory of LSB init scripts. */
export const INIT_SCRIPTS = '/etc/init.d';
/** The standard location of OCF agents on all distributions. */
export const DEFAULT_OCF_ROOT = '/usr/lib/ocf';
const NYX_PROVIDER = 'nyx';
/** Locally installed fence agents take precedence over the distribution's. */
const DEFAULT_FENCE_DIRECTORIES = ['/usr/local/sbin', '/usr/sbin'];
const FENCE_PATH_VARIABLE = 'NYX_FENCE_AGENT_PATH';
const FIRST_LINE_MAX = 256;
const FENCE_AGENT = /^fence_[A-Za-z0-9_.-]+$/;

/** The path of an agent's executable and, for an OCF agent, its OCF root. */
export interface AgentFile {
  readonly path: string;
  readonly ocfRoot: string | null;
}

export type AgentFileOrMissing = AgentFile | { readonly missing: string };

/**
 * Returns the search path for fence agents: the `configured` directories, then those in the colon-separated environment
 * variable NYX_FENCE_AGENT_PATH, then `/usr/local/sbin` and `/usr/sbin`.
 */
export function fenceSearchPath(configured: readonly string[] = []): string[] {
  const fromEnvironment = (process.env[FENCE_PATH_VARIABLE] ?? '').split(':').filter((path) => path.startsWith('/'));
  return [...new Set([...configured, ...fromEnvironment, ...DEFAULT_FENCE_DIRECTORIES])];
}

async function firstExecutable(candidates: readonly AgentFile[], missing: string): Promise<AgentFileOrMissing> {
  let reason = missing;
  for (const candidate of candidates) {
    try {
      if (!(await stat(candidate.path)).isFile()) continue;
      await access(candidate.path, constants.X_OK);
      return candidate;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EACCES') reason = t`${candidate.path} is not executable`;
    }
  }
  return { missing: reason };
}

/** Returns the first executable for the OCF agent under `ocfRoots`, or the reason why none was found. */
export const findOcfAgent = (
  ocfRoots: readonly string[],
  provider: string,
  type: string,
): Promise<AgentFileOrMissing> =>
  firstExecutable(
    ocfRoots.map((ocfRoot) => ({ path: join(ocfRoot, 'resource.d', provider, type), ocfRoot })),
    provider === NYX_PROVIDER
      ? t`Nyx has no agent ${type}`
      : t`the provider ${provider} has no agent ${type} under ${ocfRoots.join(', ')}`,
  );

/** Returns the first executable for the fence agent on `searchPath`, or the reason why none was found. */
export const findFenceAgent = (searchPath: readonly string[], agent: string): Promise<AgentFileOrMissing> =>
  FENCE_AGENT.test(agent)
    ? firstExecutable(
        searchPath.map((directory) => ({ path: join(directory, agent), ocfRoot: null })),
        t`there is no fence agent ${agent} in ${searchPath.join(', ')}`,
      )
    : Promise.resolve({ missing: t`${JSON.stringify(agent)} is not a valid fence agent name` });

/** True if the program is on the `PATH` that agents get. */
export async function hasProgram(program: string): Promise<boolean> {
  const directories = (agentBaseEnvironment({}).PATH ?? '').split(':');
  const found = await Promise.all(directories.map((directory) => isExecutableFile(join(directory, program))));
  return found.includes(true);
}

/** Returns the init script `name`, or the reason why it was not found. */
export const findInitScript = (directory: string, name: string): Promise<AgentFileOrMissing> =>
  firstExecutable(
    [{ path: join(directory, name), ocfRoot: null }],
    t`there is no init script ${join(directory, name)}`,
  );

/** Returns the names of all init scripts in `directory`. */
export async function listInitScripts(directory: string): Promise<string[]> {
  const names = await namesIn(directory);
  const isScript = await Promise.all(names.map((name) => isExecutableFile(join(directory, name))));
  return names.filter((_, index) => isScript[index]);
}

/** True if the init script starts at boot, that is, if a runlevel directory has a start link for it. */
export async function isInitScriptEnabled(directory: string, script: string): Promise<boolean> {
  const levels = ['rcS.d', 'rc2.d', 'rc3.d', 'rc4.d', 'rc5.d'].map((level) => namesIn(join(dirname(directory), level)));
  return (await Promise.all(levels)).flat().some((link) => /^S\d\d/.test(link) && link.slice(3) === script);
}

/** Returns the first line of the program at `path`, which names the interpreter of a script. */
export const firstLineOf = async (path: string): Promise<string> =>
  (await readFile(path, 'latin1')).slice(0, FIRST_LINE_MAX).split('\n', 1)[0] ?? '';

/** Returns an error message if the interpreter of the script at `path` is missing, otherwise `null`. */
export async function missingInterpreterError(path: string, firstLine: string): Promise<string | null> {
  const interpreter = /^#!\s*(\S+)/.exec(firstLine)?.[1];
  if (interpreter === undefined) return null;
  try {
    await access(interpreter, constants.X_OK);
    return null;
  } catch {
    return t`${path} needs the interpreter ${interpreter}, which is not installed`;
  }
}

async function namesIn(directory: string): Promise<string[]> {
  try {
    return (await readdir(directory)).filter((name) => !name.startsWith('.')).sort();
  } catch {
    return [];
  }
}

async function isExecutableFile(path: string): Promise<boolean> {
  return !('missing' in (await firstExecutable([{ path, ocfRoot: null }], '')));
}

/** Returns Nyx's OCF scripts and those under `ocfRoots`, as `ocf:PROVIDER:TYPE`. */
export async function listOcfAgents(ocfRoots: readonly string[]): Promise<string[]> {
  const found = new Set<string>();
  for (const ocfRoot of ocfRoots) {
    for (const provider of await namesIn(join(ocfRoot, 'resource.d'))) {
      const directory = join(ocfRoot, 'resource.d', provider);
      for (const type of await namesIn(directory)) {
        if (await isExecutableFile(join(directory, type))) found.add(`ocf:${provider}:${type}`);
      }
    }
  }
  return [...found].sort();
}

/** Returns the names of all fence agents on `searchPath`. */
export async function listFenceAgents(searchPath: readonly string[]): Promise<string[]> {
  const found = new Set<string>();
  for (const directory of searchPath) {
    for (const name of await namesIn(directory)) {
      if (FENCE_AGENT.test(name) && (await isExecutableFile(join(directory, name)))) found.add(name);
    }
  }
  return [...found].sort();
}

/** Returns the text of os-release(5), which tells how the agents are packaged. Empty if it cannot be read. */
export const readOsRelease = (): Promise<string> => readFile('/etc/os-release', 'utf8').catch(() => '');

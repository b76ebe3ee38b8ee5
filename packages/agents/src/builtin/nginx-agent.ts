/**
 * Built-in version of `ocf:heartbeat:nginx` (start, stop and monitor), with the same parameters and exit codes. Like
 * the script, it relies on nginx's pid file. A pid that no longer belongs to an nginx process is ignored.
 *
 * It handles only configurations that consist of small regular files on a responsive file system.
 */

import { basename, dirname, isAbsolute, join, matchesGlob, resolve } from 'node:path';
import { errorMessage } from '@nyx/foundation';
import { requestFor, statusOf } from '@nyx/foundation/http';
import { directivesIn } from '../core/nginx-needs.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { canonicalPath, listDirectory, readProcessStrings, readSmallFile } from '../host/host-files.ts';
import { readKernelFile, readKernelLink } from '../host/kernel-files.ts';
import { isProgram, processIds, sendSignal } from '../host/process-identity.ts';
import {
  type BuiltinAgent,
  type BuiltinAnswer,
  type BuiltinCall,
  ocfAnswer,
  pollUntil,
  UnusualHostState,
} from './builtin-agent.ts';

const SUCCESS = ocfAnswer(OCF_EXIT.success);
const PROGRAM = '/usr/sbin/nginx';
const CONFIGURATION = '/etc/nginx/nginx.conf';
/** The default pid file, and the prefix for relative paths, in Debian's build of nginx. */
const PID_FILE = '/run/nginx.pid';
const PREFIX = '/usr/share/nginx';
/** How long to wait for the pid file. nginx writes it shortly after its parent process exits. */
const PID_FILE_MS = 5000;
/** The maximum number of files to search for the `pid` directive. */
const FILES_MAX = 200;
/** The maximum total size of those files. They are parsed on the manager's main thread. */
const CHARACTERS_MAX = 2 << 20;

const WILDCARD = /[*?[]/;
/** Each further star multiplies the time to match a name. Parentheses would be taken as an extended glob. */
const isCostly = (pattern: string): boolean =>
  pattern.length > 255 || pattern.includes('(') || pattern.split('*').length > 3;

/** Returns the argument of each single-argument use of `directive`. */
const argumentsOf = (directive: string, configuration: string): readonly string[] =>
  directivesIn(configuration).flatMap(([name, value, more]) => (name === directive && value && !more ? value : []));

/** Returns the pid file set in the text of one nginx configuration file, or `null`. */
export function pidFileIn(configuration: string): string | null {
  const [written] = argumentsOf('pid', configuration);
  if (written === undefined) return null;
  return isAbsolute(written) ? written : join(PREFIX, written);
}

async function filesMatching(pattern: string): Promise<readonly string[]> {
  if (!WILDCARD.test(pattern)) return [pattern];
  const directory = dirname(pattern);
  const names = (await listDirectory(directory, FILES_MAX + 1)) ?? [];
  if (WILDCARD.test(directory) || isCostly(basename(pattern)) || names.length > FILES_MAX)
    throw new UnusualHostState(`the include pattern ${pattern} may match too many files to read`);
  return names.filter((name) => matchesGlob(name, basename(pattern))).map((name) => join(directory, name));
}

/** Returns the pid file set in the configuration `file` or in its includes; `null` if `file` does not exist. */
async function pidFileOf(file: string): Promise<string | null> {
  const files = new Set([file]);
  const patterns = new Set<string>();
  let characterCount = 0;
  for (const each of files) {
    const read = await readSmallFile(each);
    if (read === null && each === file) return null;
    if (read?.text === null)
      throw new UnusualHostState(`the nginx configuration file ${each} is too large or is not a regular file`);
    characterCount += read?.text.length ?? 0;
    if (characterCount > CHARACTERS_MAX) throw new UnusualHostState(`the files that ${file} includes are too large`);
    const pidFile = pidFileIn(read?.text ?? '');
    if (pidFile !== null) return pidFile;
    for (const pattern of new Set(argumentsOf('include', read?.text ?? ''))) {
      if (patterns.has(pattern)) continue;
      patterns.add(pattern);
      for (const included of await filesMatching(resolve(dirname(file), pattern))) files.add(included);
      if (Math.max(files.size, patterns.size) > FILES_MAX)
        throw new UnusualHostState(`${file} includes more than ${FILES_MAX} files`);
    }
  }
  return PID_FILE;
}

const isNginx = (pid: number): boolean => isProgram(pid, 'nginx');

const isOwnedBy = (pid: number, uid: number | undefined): boolean =>
  readKernelFile(`/proc/${pid}/status`).includes(`\nUid:\t${uid}\t`);

const configurationOf = ({ parameters }: BuiltinCall): string => parameters.configfile || CONFIGURATION;

/** Returns the words of the command line; none for a process in a container, where the same path is a different file. */
async function commandWords(pid: number): Promise<readonly string[]> {
  if (readKernelLink(`/proc/${pid}/ns/pid`) !== readKernelLink('/proc/self/ns/pid')) return [];
  return (await readProcessStrings(pid, 'cmdline')).flatMap((each) => each.split(' '));
}

/**
 * Returns the pid in the pid file if it belongs to a running nginx, or `null`. As in the OCF script, a FIFO or device
 * counts as no pid file. A file that the service's user controls could name any nginx on the host, so that process must
 * also be in the resource's cgroup or use its configuration.
 */
async function runningAs(pidFile: string, call: BuiltinCall): Promise<number | null> {
  const read = await readSmallFile(pidFile);
  const pid = Number(read?.text?.trim());
  if (!Number.isInteger(pid) || pid <= 1 || !isNginx(pid)) return null;
  if (call.programs.groupProcesses().some((each) => each.pid === pid)) return pid;
  // After a crash, any user can start processes with this name until one gets the pid in the stale file.
  if (read?.onlyWriter !== undefined && !isOwnedBy(pid, read.onlyWriter) && !isOwnedBy(pid, 0)) return null;
  if (read?.isTrusted) return pid;
  const title = (await commandWords(pid)).join(' ');
  const used = / -c ?(\S+)/.exec(title)?.[1] ?? (title.startsWith('nginx: master') ? CONFIGURATION : null);
  const real = used && (await canonicalPath(resolve(PREFIX, used)));
  return real && real === (await canonicalPath(configurationOf(call))) ? pid : null;
}

/**
 * Returns the pid of an nginx process whose command line names the configuration file, or `null`. The title "master
 * process" is not required, because a starting nginx sets it last. Processes of other users are skipped: any user could
 * keep starting processes with this title, until the stop timed out and the node was fenced.
 */
async function startedWith(file: string): Promise<number | null> {
  for (const pid of processIds().filter(isNginx)) {
    if (!isOwnedBy(pid, process.getuid?.())) continue;
    const words = await commandWords(pid);
    if (words.includes(PROGRAM) && words.includes(file)) return pid;
  }
  return null;
}

/**
 * True if nginx runs, even without its pid file. A binary upgrade (SIGUSR2) renames that file before the new master
 * process writes its own. systemd deletes it when a package script tries to start `nginx.service` beside the resource.
 */
async function isRunning(pidFile: string, call: BuiltinCall): Promise<boolean> {
  for (const file of [pidFile, `${pidFile}.oldbin`]) if ((await runningAs(file, call)) !== null) return true;
  for (const { pid } of call.programs.groupProcesses()) {
    const words = isNginx(pid) ? await commandWords(pid) : [];
    if (words[1] === 'master' && words.includes(configurationOf(call))) return true;
  }
  return false;
}

async function start(file: string, pidFile: string | null, call: BuiltinCall): Promise<BuiltinAnswer> {
  if (pidFile === null) throw new UnusualHostState(`the configuration file ${file} does not exist`);
  if (await isRunning(pidFile, call)) return SUCCESS;
  const { programs, signal } = call;
  const started = await programs.runAsResource(PROGRAM, '-c', file);
  if (started.exitCode !== 0) {
    const tested = await programs.run(PROGRAM, '-t', '-q', '-c', file);
    return ocfAnswer(tested.exitCode === 0 ? OCF_EXIT.genericError : OCF_EXIT.notInstalled, started.errorLine);
  }
  if (await pollUntil(async () => (await runningAs(pidFile, call)) !== null, PID_FILE_MS, signal)) return SUCCESS;
  return ocfAnswer(OCF_EXIT.genericError, `nginx started, but its process ID was not found in the pid file ${pidFile}`);
}

/**
 * Sends SIGTERM, then SIGKILL. Falling back to the OCF script is not an option: it takes 13 seconds to escalate, longer
 * than the rest of the stop timeout.
 */
async function terminate(pid: number, { signal, timeoutMs }: BuiltinCall): Promise<void> {
  for (const [name, limitMs] of [
    ['SIGTERM', timeoutMs / 2],
    ['SIGKILL', timeoutMs / 4],
  ] as const) {
    sendSignal(pid, name);
    // A process that was suspended with SIGSTOP handles SIGTERM only after it continues.
    sendSignal(pid, 'SIGCONT');
    if (await pollUntil(() => !isNginx(pid), limitMs, signal)) return;
  }
  throw new Error(`nginx (pid ${pid}) is still running after SIGKILL`);
}

async function stop(file: string, pidFile: string | null, call: BuiltinCall): Promise<BuiltinAnswer> {
  const pid = pidFile === null ? null : await runningAs(pidFile, call);
  const isInGroup = call.programs.groupProcesses().some((each) => each.pid === pid);
  if (pid !== null) await terminate(pid, call);
  // If nginx ran in the resource's cgroup, report success now: any processes that remain in the cgroup are killed after
  // the stop.
  if (isInGroup) return SUCCESS;
  // Also search by command line: the pid file may be missing, or may name only the newer of two master processes during
  // a binary upgrade.
  for (let other = await startedWith(file); other !== null; other = await startedWith(file))
    await terminate(other, call);
  return SUCCESS;
}

/** Any response shows that nginx does not hang. Unlike the script, this neither reads the body nor follows a redirect. */
async function requestPage({ parameters, signal }: BuiltinCall): Promise<BuiltinAnswer> {
  try {
    await statusOf(requestFor(new URL(parameters.status10url ?? ''), { agent: false, signal }));
    return SUCCESS;
  } catch (error) {
    return ocfAnswer(OCF_EXIT.genericError, `nginx runs, but does not respond at status10url: ${errorMessage(error)}`);
  }
}

export const nginxAgent: BuiltinAgent = {
  async run(call) {
    const file = configurationOf(call);
    const pidFile = await pidFileOf(file);
    if (call.action === 'start') return start(file, pidFile, call);
    if (call.action === 'stop') return stop(file, pidFile, call);
    if (pidFile === null || !(await isRunning(pidFile, call))) return ocfAnswer(OCF_EXIT.notRunning);
    return call.checkLevel ? requestPage(call) : SUCCESS;
  },
};

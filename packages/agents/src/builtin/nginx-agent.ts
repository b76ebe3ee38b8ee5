/**
 * Does what `ocf:heartbeat:nginx` does to start nginx, to end it and to see whether it runs, by that agent's parameters and exit codes. Like the
 * script it goes by nginx's own file with its process id. What a file names that is no nginx any more does not count.
 */
import { globSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { type BuiltinAgent, type BuiltinAnswer, type BuiltinCall, becomes, ocfAnswer } from './builtin-agent.ts';

const SUCCESS = ocfAnswer(OCF_EXIT.success);
const PROGRAM = '/usr/sbin/nginx';
const CONFIGURATION = '/etc/nginx/nginx.conf';
/** What nginx takes where its configuration does not say, and what relative paths there begin at, as Debian builds it. */
const PID_FILE = '/run/nginx.pid';
const PREFIX = '/usr/share/nginx';
/** With its parent gone nginx writes the file in its next moment. */
const PID_FILE_MS = 5000;
/** Files that include each other are followed no further. */
const INCLUDES_DEPTH_MAX = 4;

const PID = /^(?:[^#\n]*;)?\s*pid\s+["']?([^\s"';]+)["']?\s*;/m;
const INCLUDE = /^\s*include\s+["']?([^\s"';]+)["']?\s*;/gm;

const contents = (path: string): string | null => {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
};

/** The text of a configuration; with what it includes where it does not name the file of the process id itself. */
function configurationIn(file: string, directory = dirname(file), depth = 0): string | null {
  const text = contents(file);
  if (text === null || PID.test(text) || depth === INCLUDES_DEPTH_MAX) return text;
  const included = [...text.matchAll(INCLUDE)].flatMap(([, pattern = '']) => globSync(resolve(directory, pattern)));
  return [text, ...included.map((each) => configurationIn(each, directory, depth + 1) ?? '')].join('\n');
}

/** The file in which nginx keeps its process id, by the text of its configuration. */
export function pidFileOf(configuration: string): string {
  const [, written] = PID.exec(configuration) ?? [];
  if (written === undefined) return PID_FILE;
  return isAbsolute(written) ? written : join(PREFIX, written);
}

function isNginx(pid: number): boolean {
  const [, name, state] = /^\d+ \((.*)\) (\S)/s.exec(contents(`/proc/${pid}/stat`) ?? '') ?? [];
  return name === 'nginx' && state !== 'Z' && state !== 'X';
}

/** The process id of the nginx that runs with the configuration, or `null`. */
function runningAs(configuration: string): number | null {
  const pid = Number(contents(pidFileOf(configuration))?.trim());
  return Number.isInteger(pid) && pid > 1 && isNginx(pid) ? pid : null;
}

/** The nginx whose command line names the configuration, or `null`. One in a container has files of its own under the same names. */
function startedWith(file: string): number | null {
  const isIt = (pid: number): boolean => {
    const words = (contents(`/proc/${pid}/cmdline`) ?? '').split(/[\0 ]/);
    if (!words.includes(PROGRAM) || !words.includes(file) || words[1] !== 'master') return false;
    try {
      return readlinkSync(`/proc/${pid}/ns/pid`) === readlinkSync('/proc/self/ns/pid');
    } catch {
      // It has just ended.
      return false;
    }
  };
  return readdirSync('/proc').map(Number).filter(Number.isInteger).filter(isNginx).find(isIt) ?? null;
}

async function start(file: string, configuration: string | null, call: BuiltinCall): Promise<BuiltinAnswer> {
  if (configuration === null) return ocfAnswer(OCF_EXIT.notConfigured, `there is no configuration ${file}`);
  if (runningAs(configuration) !== null) return SUCCESS;
  const { programs, signal } = call;
  const started = await programs.runAsResource(PROGRAM, '-c', file);
  if (started.exitCode !== 0) {
    const tested = await programs.run(PROGRAM, '-t', '-q', '-c', file);
    return ocfAnswer(tested.exitCode === 0 ? OCF_EXIT.genericError : OCF_EXIT.notInstalled, started.complaint);
  }
  if (await becomes(() => runningAs(configuration) !== null, PID_FILE_MS, signal)) return SUCCESS;
  return ocfAnswer(OCF_EXIT.genericError, `nginx has started, and ${pidFileOf(configuration)} does not name it`);
}

async function stop(
  file: string,
  configuration: string | null,
  { signal, timeoutMs }: BuiltinCall,
): Promise<BuiltinAnswer> {
  // Its file may be lost, and no control group has what was started before the cluster.
  const pid = configuration === null ? null : (runningAs(configuration) ?? startedWith(file));
  if (pid === null) return SUCCESS;
  for (const [name, limitMs] of [
    ['SIGTERM', timeoutMs / 2],
    ['SIGKILL', timeoutMs / 4],
  ] as const) {
    try {
      process.kill(pid, name);
    } catch {
      // It has just ended.
    }
    if (await becomes(() => !isNginx(pid), limitMs, signal)) return SUCCESS;
  }
  return ocfAnswer(OCF_EXIT.genericError, `nginx (${pid}) does not go away although killed`);
}

export const nginxAgent: BuiltinAgent = {
  async run(call) {
    const file = call.parameters.configfile || CONFIGURATION;
    const configuration = configurationIn(file);
    if (call.action === 'start') return start(file, configuration, call);
    if (call.action === 'stop') return stop(file, configuration, call);
    return configuration !== null && runningAs(configuration) !== null ? SUCCESS : ocfAnswer(OCF_EXIT.notRunning);
  },
};

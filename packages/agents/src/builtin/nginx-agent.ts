/**
 * Does what `ocf:heartbeat:nginx` does to start nginx, to end it and to see whether it runs, by that agent's parameters and exit codes. Like the
 * script it goes by nginx's own file with its process id. What a file names that is no nginx any more does not count.
 */
import { readFileSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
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

const contents = (path: string): string | null => {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
};

/** The file in which nginx keeps its process id, by the text of its configuration. */
export function pidFileOf(configuration: string): string {
  const [, written] = /^(?:[^#\n]*;)?\s*pid\s+["']?([^\s"';]+)["']?\s*;/m.exec(configuration) ?? [];
  if (written === undefined) return PID_FILE;
  return isAbsolute(written) ? written : join(PREFIX, written);
}

/** The process id of the nginx that runs with the configuration, or `null`. */
function runningAs(configuration: string): number | null {
  const pid = Number(contents(pidFileOf(configuration))?.trim());
  if (!Number.isInteger(pid) || pid <= 1) return null;
  const [, name, state] = /^\d+ \((.*)\) (\S)/s.exec(contents(`/proc/${pid}/stat`) ?? '') ?? [];
  return name === 'nginx' && state !== 'Z' && state !== 'X' ? pid : null;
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

async function stop(configuration: string | null, { signal, timeoutMs }: BuiltinCall): Promise<BuiltinAnswer> {
  const pid = configuration === null ? null : runningAs(configuration);
  if (pid === null || configuration === null) return SUCCESS;
  for (const [name, limitMs] of [
    ['SIGTERM', timeoutMs / 2],
    ['SIGKILL', timeoutMs / 4],
  ] as const) {
    try {
      process.kill(pid, name);
    } catch {
      // It has just ended.
    }
    if (await becomes(() => runningAs(configuration) !== pid, limitMs, signal)) return SUCCESS;
  }
  return ocfAnswer(OCF_EXIT.genericError, `nginx (${pid}) does not go away although killed`);
}

export const nginxAgent: BuiltinAgent = {
  async run(call) {
    const file = call.parameters.configfile || CONFIGURATION;
    const configuration = contents(file);
    if (call.action === 'start') return start(file, configuration, call);
    if (call.action === 'stop') return stop(configuration, call);
    return configuration !== null && runningAs(configuration) !== null ? SUCCESS : ocfAnswer(OCF_EXIT.notRunning);
  },
};

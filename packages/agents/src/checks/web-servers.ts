/** Tests the configuration of nginx and Apache with their own programs, and reloads them. */
import { basename, dirname } from 'node:path';
import { t } from '@nyx/foundation';
import { pollUntil } from '../builtin/builtin-agent.ts';
import type { CheckedResource } from '../contract.ts';
import { errorSummaryLine } from '../core/error-summary-line.ts';
import { createdFiles, occupiedEndpoint } from '../core/nginx-needs.ts';
import { oneLine } from '../core/printable-text.ts';
import { isProgram, processIds } from '../host/process-identity.ts';
import { APACHE_LISTS, requireApacheKeys } from './apache-keys.ts';
import { fileStatus } from './check-files.ts';
import { CheckFailure, type Inspection } from './inspection.ts';

export interface WebServer {
  readonly kind: 'nginx' | 'apache';
  readonly program: string;
  readonly file: string;
}

const NGINX: WebServer = { kind: 'nginx', program: '/usr/sbin/nginx', file: '/etc/nginx/nginx.conf' };
const APACHE: WebServer = { kind: 'apache', program: '/usr/sbin/apache2', file: '/etc/apache2/apache2.conf' };
/** How long a server gets to start its new workers. */
const RELOAD_MS = 10_000;

/** Returns the server that an OCF resource runs. */
export function serverOfAgent({ agent, parameters }: CheckedResource): WebServer | undefined {
  const usual = { 'ocf:heartbeat:nginx': NGINX, 'ocf:heartbeat:apache': APACHE }[agent];
  return usual && { ...usual, program: parameters.httpd || usual.program, file: parameters.configfile || usual.file };
}

/** Returns the server that one of a unit's commands runs. A further instance of Debian's Apache has other files. */
export function serverOfUnit(unit: string, commands: readonly (readonly string[])[]): WebServer | undefined {
  if (unit === 'apache2.service') return APACHE;
  const [program, ...words] = commands.findLast(([path = '']) => basename(path) === 'nginx') ?? [];
  const file = words.includes('-c') ? words[words.indexOf('-c') + 1] : NGINX.file;
  return program && file?.startsWith('/') ? { ...NGINX, program, file } : undefined;
}

/** `apache2ctl` would create the two directories. */
const APACHE_TEST = `[ ! -f "$0" ] || . "$0"; APACHE_RUN_DIR=/run APACHE_LOCK_DIR=/run exec "$@"`;
const APACHE_RUN = `[ ! -f "$0" ] || . "$0"; exec "$@"`;

const runApache = (host: Inspection, script: string, { program, file }: WebServer, ...words: readonly string[]) =>
  host.run('/bin/sh', '-c', script, `${dirname(file)}/envvars`, program, '-f', file, ...words);

/**
 * `nginx -t` alone creates the logs, the PID file and the temporary directories, and binds the ports. With `-s`, nginx
 * only reads its configuration, and `-T` ends it before it sends the signal.
 */
const runTest = (host: Inspection, server: WebServer) =>
  server.kind === 'nginx'
    ? host.run(server.program, '-T', '-q', '-s', 'reopen', '-e', '/dev/null', '-c', server.file)
    : runApache(host, APACHE_TEST, server, '-t');

/** Apache has the place of an error on one line, and the error on the next. */
const errorOf = ({ kind }: WebServer, errors: string): string =>
  kind === 'nginx'
    ? errorSummaryLine(errors.replaceAll(/^nginx: /gm, ''))
    : oneLine(
        errors
          .replaceAll(/^.*(?:AH00558|AH00112|:warn\]|:notice\]).*$/gm, '')
          .trim()
          .replaceAll(/\s*\n\s*/g, ' '),
      );

/** A pattern that matches nothing is no error, but what the omitted files define is then unknown. */
async function includesAbsentFiles(host: Inspection, { file }: WebServer): Promise<boolean> {
  if (host.absentPaths.length === 0) return false;
  const { stdout } = await host.run('grep', '-RhsiE', '^\\s*include(optional)?\\s', dirname(file));
  for (const [path] of stdout.matchAll(/(?<=[\s"'])\/[^\s"';]+/g)) if (await host.isElsewhere(path)) return true;
  return false;
}

/** Throws a {@link CheckFailure} if the server would refuse its configuration. */
export async function testServer(host: Inspection, server: WebServer, isRunning: boolean): Promise<void> {
  await host.requireProgram(server.program);
  if ((await host.isElsewhere(server.program)) || (await host.isElsewhere(server.file))) return;
  const { isSuccess, stdout, errors } = await runTest(host, server);
  if (!isSuccess) {
    const error = errorOf(server, errors);
    for (const [path] of error.matchAll(/\/[^\s"':,;()]+/g)) if (await host.isElsewhere(path)) return;
    if (await includesAbsentFiles(host, server)) return;
    throw new CheckFailure(error);
  }
  if (server.kind === 'apache') {
    const lists = await runApache(host, APACHE_TEST, server, '-t', ...APACHE_LISTS);
    return requireApacheKeys(host, dirname(server.file), lists.stdout);
  }
  for (const path of new Set(createdFiles(stdout))) {
    const isMissing = (await host.absentPlaceOf(path)) === undefined && (await fileStatus(dirname(path))) === null;
    if (isMissing && !/^(?:\/var)?\/run\//.test(path))
      throw new CheckFailure(t`the directory of ${path} does not exist`);
  }
  const endpoint = isRunning ? undefined : occupiedEndpoint(stdout, (await host.run('ss', '-Hltn')).stdout);
  if (endpoint !== undefined) throw new CheckFailure(t`another program listens on ${endpoint}`);
}

/**
 * Calls `reload`. The signal that a server gets has no reply. If it cannot bind a new port, for example, nginx keeps its old
 * configuration, and Apache ends. So only new workers prove the reload.
 */
export async function awaitReload(server: WebServer | undefined, reload: () => Promise<void>): Promise<void> {
  const name = basename(server?.program ?? '');
  const workers = (): number[] => processIds().filter((pid) => isProgram(pid, name));
  const before = new Set(server ? workers() : []);
  await reload();
  const hasNewWorker = (): boolean => workers().some((pid) => !before.has(pid));
  if (before.size > 0 && !(await pollUntil(hasNewWorker, RELOAD_MS, new AbortController().signal)))
    throw new CheckFailure(t`${name} has not loaded the new configuration. Its error log has the reason`);
}

/** Reloads a server that runs outside a unit. */
export async function reloadServer(host: Inspection, server: WebServer): Promise<void> {
  const { isSuccess, errors } = await (server.kind === 'nginx'
    ? host.run(server.program, '-q', '-s', 'reload', '-c', server.file)
    : runApache(host, APACHE_RUN, server, '-k', 'graceful'));
  if (!isSuccess) throw new CheckFailure(errorOf(server, errors));
}

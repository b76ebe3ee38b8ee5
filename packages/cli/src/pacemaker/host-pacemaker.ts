/**
 * Queries and controls the local Pacemaker through its command-line tools. The tools are run by absolute path, because
 * Nyx provides compatibility programs with the same names.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { decodeText, NyxError } from '@nyx/foundation';

export const COROSYNC_CONF = '/etc/corosync/corosync.conf';
export const PROGRAMS = '/usr/sbin';
const MAINTENANCE = ['--name', 'maintenance-mode'] as const;
/** Output limit in bytes, larger than any real CIB. */
export const OUTPUT_MAX = 256 * 1024 * 1024;

interface Failure extends Error {
  readonly code?: number | string;
  readonly signal?: string | null;
  readonly stderr?: string | Buffer;
}

const lastLineOf = ({ stderr = '', message }: Failure): string => String(stderr).trim().split('\n').at(-1) || message;

/**
 * Runs a program and returns its stdout. If the program fails, rejects with `NYX_CLI_FILE_UNREADABLE` and a message
 * that `what` cannot be read.
 */
export async function outputOf(program: string, words: readonly string[], what: string): Promise<string> {
  const { stdout } = await promisify(execFile)(program, words, { maxBuffer: OUTPUT_MAX, encoding: 'buffer' }).catch(
    (cause: Failure) => {
      throw new NyxError('NYX_CLI_FILE_UNREADABLE', `Cannot read ${what}: ${lastLineOf(cause)}.`, { cause });
    },
  );
  return decodeText(stdout, what);
}

async function run(program: string, words: readonly string[], remedy?: string): Promise<string> {
  try {
    return (await promisify(execFile)(`${PROGRAMS}/${program}`, words, { maxBuffer: OUTPUT_MAX })).stdout.trim();
  } catch (cause) {
    // The loss of the terminal also kills the programs of a handover, which itself continues.
    if ((cause as Failure).signal === 'SIGHUP') return run(program, words, remedy);
    const reason = lastLineOf(cause as Failure);
    const message = `${program} ${words.join(' ')} failed: ${reason}.`;
    throw new NyxError('NYX_CLI_PACEMAKER_FAILED', message, { cause, ...(remedy === undefined ? {} : { remedy }) });
  }
}

/**
 * Returns the live CIB, including its status section. Rejects with `NYX_CLI_PACEMAKER_FAILED` if Pacemaker is not
 * running on this host.
 */
export const readRunningCib = (remedy?: string): Promise<string> => run('cibadmin', ['--query'], remedy);

/** Returns the value of Pacemaker's `maintenance-mode` property, or `null` if it is unset, which means off. */
export async function maintenanceMode(): Promise<string | null> {
  return (await run('crm_attribute', [...MAINTENANCE, '--query', '--quiet', '--default', ''])) || null;
}

export async function setMaintenanceMode(value: string | null): Promise<void> {
  await run('crm_attribute', [...MAINTENANCE, ...(value === null ? ['--delete'] : ['--update', value])]);
}

/**
 * Resolves when Pacemaker has no pending actions. Rejects with `NYX_CLI_PACEMAKER_FAILED` on failure or after
 * `timeoutMs`.
 */
export async function untilIdle(timeoutMs: number): Promise<void> {
  await run('crm_resource', ['--wait', '--timeout', `${Math.ceil(timeoutMs / 1000)}s`]);
}

/** Makes Pacemaker discard its resource history and re-probe all resources. */
export async function refreshResources(): Promise<void> {
  await run('crm_resource', ['--refresh']);
}

export async function addConstraint(xml: string): Promise<void> {
  await run('cibadmin', ['--create', '--scope', 'constraints', '--xml-text', xml]);
}

export async function removeLocation(id: string): Promise<void> {
  await run('cibadmin', ['--delete', '--scope', 'constraints', '--xml-text', `<rsc_location id="${id}"/>`]);
}

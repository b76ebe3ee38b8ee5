/**
 * The Pacemaker on this host, asked and told through its own programs. They are named by their whole path: under the same names, Nyx has programs
 * that answer for Nyx.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { NyxError } from '@nyx/foundation';

export const COROSYNC_CONF = '/etc/corosync/corosync.conf';
const PROGRAMS = '/usr/sbin';
const MAINTENANCE = ['--name', 'maintenance-mode'] as const;
/** More than any configuration has. */
const OUTPUT_MAX = 256 * 1024 * 1024;

interface Failure extends Error {
  readonly code?: number | string;
  readonly stderr?: string;
}

const lastLineOf = ({ stderr = '', message }: Failure): string => stderr.trim().split('\n').at(-1) || message;

/** What a program prints. Rejects with `NYX_CLI_FILE_UNREADABLE` where it fails: `what` cannot be read then. */
export async function outputOf(program: string, words: readonly string[], what: string): Promise<string> {
  try {
    return (await promisify(execFile)(program, words, { maxBuffer: OUTPUT_MAX })).stdout;
  } catch (cause) {
    throw new NyxError('NYX_CLI_FILE_UNREADABLE', `${what} cannot be read: ${lastLineOf(cause as Failure)}.`, {
      cause,
    });
  }
}

async function run(program: string, words: readonly string[], remedy?: string): Promise<string> {
  try {
    return (await promisify(execFile)(`${PROGRAMS}/${program}`, words, { maxBuffer: OUTPUT_MAX })).stdout.trim();
  } catch (cause) {
    const reason = lastLineOf(cause as Failure);
    const message = `${program} ${words.join(' ')} failed: ${reason}.`;
    throw new NyxError('NYX_CLI_PACEMAKER_FAILED', message, { cause, ...(remedy === undefined ? {} : { remedy }) });
  }
}

/** The document of the running cluster, with its status. Rejects with `NYX_CLI_PACEMAKER_FAILED` where none runs on this host. */
export const readRunningCib = (remedy?: string): Promise<string> => run('cibadmin', ['--query'], remedy);

/** What Pacemaker was told of maintenance; `null`: nothing, which is none. */
export async function maintenanceMode(): Promise<string | null> {
  return (await run('crm_attribute', [...MAINTENANCE, '--query', '--quiet', '--default', ''])) || null;
}

export async function setMaintenanceMode(value: string | null): Promise<void> {
  await run('crm_attribute', [...MAINTENANCE, ...(value === null ? ['--delete'] : ['--update', value])]);
}

/** Resolves once Pacemaker has nothing in flight. Rejects with `NYX_CLI_PACEMAKER_FAILED`, also where that takes longer than `timeoutMs`. */
export async function untilIdle(timeoutMs: number): Promise<void> {
  await run('crm_resource', ['--wait', '--timeout', `${Math.ceil(timeoutMs / 1000)}s`]);
}

/** Has Pacemaker forget what it knows of resources, and look at each anew. */
export async function refreshResources(): Promise<void> {
  await run('crm_resource', ['--refresh']);
}

/**
 * Reads the configuration file at startup. The whole file is used to bootstrap a cluster. The ring process uses only
 * the node-local settings, and reads them at every start.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  type CheckTiming,
  type ClusterConfiguration,
  type ConfigurationError,
  LIMITS,
  type LocalSettings,
  localPartOf,
  nodeOfHost,
  readConfiguration,
  readStartConfiguration,
  settingsOfNode,
} from '@nyx/config';
import { hostFiles } from '@nyx/doctor/host-files';
import { thisHost } from '@nyx/doctor/this-host';
import { isNyxError, type Log, marked, NyxError } from '@nyx/foundation';
import { readStart } from '@nyx/foundation/files';
import type { TimingView } from '@nyx/membership';
import { checkTiming, TIMING_PROFILES } from '@nyx/membership/timing';
import type { DaemonOptions } from './command-line.ts';

/** Exit status of both daemons if the configuration or the cluster key is unusable (EX_CONFIG in sysexits.h). */
export const UNUSABLE_CONFIGURATION_STATUS = 78;

export interface LocalConfiguration {
  readonly settings: LocalSettings;
  readonly configuration: ClusterConfiguration;
  /** The text of the configuration file. */
  readonly document: string;
}

/** Returns the directory in which the manager stores the replicated state once the cluster is bootstrapped. */
export const managerStateIn = (stateDirectory: string): string => join(stateDirectory, 'manager');
export const ringStateIn = (stateDirectory: string): string => join(stateDirectory, 'ring');
/** Returns the file that says which node the state belongs to. */
export const nodeNameIn = (stateDirectory: string): string => join(stateDirectory, 'node-name');
/** Returns the file that exists from the first step of a handover from Pacemaker until its rollback. */
export const undoRecordIn = (stateDirectory: string): string => join(stateDirectory, 'handover', 'undo.json');
export const isBootstrapped = (stateDirectory: string): boolean =>
  existsSync(join(managerStateIn(stateDirectory), 'state.log'));

/**
 * Reads and validates the configuration file for this host, and logs any warnings. Once the cluster is bootstrapped,
 * errors outside the node-local settings are only warnings, because the replicated configuration is used instead.
 * Throws `NYX_HOST_CONFIGURATION_UNUSABLE` with the location and fix of every error.
 *
 * A running ring passes `inspectsFiles: false`, because the check of the key file and the secrets blocks on the disk.
 */
export async function readLocalConfiguration(
  { configurationFile: path, stateDirectory }: Pick<DaemonOptions, 'configurationFile' | 'stateDirectory'>,
  log: Log,
  { inspectsFiles = true } = {},
): Promise<LocalConfiguration> {
  const bytes = await readFileBytes(path);
  const host = thisHost();
  const surroundings = { host, ...(inspectsFiles && { files: hostFiles }) };
  let read = readStartConfiguration(bytes, path, surroundings);
  if (!read.ok && isBootstrapped(stateDirectory)) {
    const part = localPartIn(bytes);
    const local = part === null ? null : readConfiguration(part, path, surroundings);
    if (local?.ok) {
      for (const problem of read.errors) log.log('warn', problem.rendered, { code: problem.code });
      log.log(
        'warn',
        'the configuration file has errors, so only its node-local settings are used; ' +
          'print the current configuration with: nyxctl config show',
        { path },
      );
      read = local;
    }
  }
  if (!read.ok) throw unusableConfiguration(path, read.errors);
  for (const warning of read.warnings) log.log('warn', warning.rendered, { code: warning.code });
  const settings = settingsOfNode(read.configuration, nodeOfHost(read.configuration.nodes, host)?.name ?? '');
  if (settings === null) {
    throw new NyxError(
      'NYX_HOST_CONFIGURATION_UNUSABLE',
      `${path}: this host (${host.hostName}) is not in the node list`,
    );
  }
  return { settings, configuration: read.configuration, document: read.document };
}

/** Builds one error that lists every validation error in the file at `path`, with location and fix. Omits warnings. */
export function unusableConfiguration(path: string, problems: readonly ConfigurationError[]): NyxError {
  const errors = problems.filter(({ severity }) => severity === 'error');
  return new NyxError('NYX_HOST_CONFIGURATION_UNUSABLE', errors.map(({ rendered }) => rendered).join('\n\n'), {
    data: { path, codes: errors.map(({ code }) => code) },
  });
}

/**
 * Returns the node-local part of a file that may have errors. A byte that is not UTF-8, for example in a comment, must not
 * keep a member from starting, so it is replaced here. The error is logged, and the result is never stored.
 */
export const localPartIn = (bytes: Buffer): string | null =>
  bytes.length > LIMITS.characters ? null : localPartOf(bytes.toString());

/** Reads only as much of an oversized file as validation needs to refuse it. Throws `NYX_HOST_CONFIGURATION_UNUSABLE`. */
export async function readFileBytes(path: string): Promise<Buffer> {
  try {
    return await readStart(path, LIMITS.characters);
  } catch (cause) {
    throw new NyxError('NYX_HOST_CONFIGURATION_UNUSABLE', `Cannot read ${path}: ${(cause as Error).message}`, {
      cause,
      remedy: marked`Write the same cluster configuration to ${path} on every node, then run: [[nyxctl config check ${path}]]`,
    });
  }
}

/** Returns the effective timing: the profile's values, overridden by any values set in the configuration. */
export function effectiveTiming(settings: Pick<LocalSettings, 'timing'>): TimingView {
  const { profile, values } = settings.timing;
  const base = TIMING_PROFILES[profile];
  return Object.keys(values).length === 0 ? base : { ...base, ...values, profile: `${profile}, changed` };
}

/**
 * Returns the reason why the ring would reject these timing settings, without prefix or final period, or null if they
 * are valid.
 */
export const timingProblem: CheckTiming = (timing, watchdogTimeoutMs) => {
  try {
    checkTiming(effectiveTiming({ timing }), watchdogTimeoutMs);
    return null;
  } catch (error) {
    if (!isNyxError(error)) throw error;
    return String(error.data.reason);
  }
};

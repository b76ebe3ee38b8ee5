/** Runs the manager's host checks inside `nyxctl`, for use when the manager is not responding. */

import type { ValidationEnvironment } from '@nyx/config';
import type { ConfigurationCheck, Examination, HostFinding } from '@nyx/contract';
import type { HostCheckContext } from '@nyx/doctor';
import { thisHost } from '@nyx/doctor/this-host';
import { silentLog } from '@nyx/foundation';
import { CONFIGURATION_FILE } from '../connection/configuration-file.ts';

const SECRETS = '/etc/nyx/secrets';
const STATE_DIRECTORY = '/var/lib/nyx';

const clocks = { clock: { nowMs: () => performance.now() }, wallClock: { epochMs: () => Date.now() } };

const PENDING_FILE = { kind: 'file', sizeBytes: Number.POSITIVE_INFINITY, exposure: 'private' } as const;

/** Validates a configuration against the agents and files of this host. `pendingPaths` count as installed. */
export async function checkOnHost(
  document: string,
  origin: string,
  previous: string | undefined,
  pendingPaths: readonly string[] = [],
): Promise<ConfigurationCheck> {
  const { createAgentInspection } = await import('@nyx/agents');
  const { agentsBy, hostFiles } = await import('@nyx/doctor');
  const { agentsNamed, checkDocument } = await import('@nyx/config');
  const inspection = createAgentInspection({ ...clocks, log: silentLog });
  try {
    const agents = await agentsBy(inspection.catalogue)(agentsNamed(document));
    const files = { inspect: (path: string) => (pendingPaths.includes(path) ? PENDING_FILE : hostFiles.inspect(path)) };
    const surroundings: ValidationEnvironment = { host: thisHost(), files, agents, previous };
    return checkDocument(document, origin, surroundings);
  } finally {
    await inspection.close();
  }
}

/**
 * Runs the `doctor` checks on this host only. `document` is the text of its configuration file, or empty if there is
 * none.
 */
export async function examineHost(document: string, origin: string): Promise<Examination> {
  const { examineAlone } = await import('@nyx/doctor');
  return withHostChecks(origin, [], (look) => examineAlone(look, document, clocks.wallClock));
}

/** Returns the findings that keep this host from becoming a node. `pendingPaths` count as installed. */
export async function preflightOnHost(
  document: string,
  origin: string,
  pendingPaths: readonly string[],
): Promise<readonly HostFinding[]> {
  const { runPreflight } = await import('@nyx/doctor');
  return withHostChecks(origin, pendingPaths, (look) => runPreflight(look, document));
}

async function withHostChecks<Result>(
  origin: string,
  pendingPaths: readonly string[],
  check: (look: Omit<HostCheckContext, 'ringStatus'>) => Promise<Result>,
): Promise<Result> {
  const { createAgentInspection } = await import('@nyx/agents');
  const { secretsIn } = await import('@nyx/secrets');
  const { VERSION } = await import('@nyx/foundation/version');
  const inspection = createAgentInspection({ ...clocks, log: silentLog });
  try {
    const look = {
      host: thisHost(),
      version: VERSION,
      stateDirectory: STATE_DIRECTORY,
      configurationFile: CONFIGURATION_FILE,
      catalogue: inspection.catalogue,
      fencing: inspection.fencing,
      resolveSecret: secretsIn(SECRETS),
      problemsOf: async (text: string) => (await checkOnHost(text, origin, text, pendingPaths)).problems,
    };
    return await check(look);
  } finally {
    await inspection.close();
  }
}

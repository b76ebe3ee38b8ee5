/** Runs the manager's host checks inside `nyxctl`, for use when the manager is not responding. */
import { hostname } from 'node:os';
import type { ValidationEnvironment } from '@nyx/crm/configuration';
import type { ConfigurationCheck, Examination } from '@nyx/crm/contract';
import { silentLog } from '@nyx/foundation';

const SECRETS = '/etc/nyx/secrets';
const STATE_DIRECTORY = '/var/lib/nyx';

const clocks = { clock: { nowMs: () => performance.now() }, wallClock: { epochMs: () => Date.now() } };

/** Validates a configuration against the agents and files of this host. */
export async function checkOnHost(document: string, origin: string): Promise<ConfigurationCheck> {
  const { createAgentInspection } = await import('@nyx/agents');
  const { agentsBy, hostFiles } = await import('@nyx/doctor');
  const { agentsNamed, checkDocument } = await import('@nyx/crm/configuration');
  const inspection = createAgentInspection({ ...clocks, log: silentLog });
  try {
    const agents = await agentsBy(inspection.catalogue)(agentsNamed(document));
    const surroundings: ValidationEnvironment = { hostName: hostname(), files: hostFiles, agents };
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
  const { createAgentInspection } = await import('@nyx/agents');
  const { examineAlone, secretsIn } = await import('@nyx/doctor');
  const { VERSION } = await import('@nyx/api/client');
  const inspection = createAgentInspection({ ...clocks, log: silentLog });
  try {
    const look = {
      hostName: hostname(),
      version: VERSION,
      stateDirectory: STATE_DIRECTORY,
      catalogue: inspection.catalogue,
      fencing: inspection.fencing,
      resolveSecret: secretsIn(SECRETS),
      problemsOf: async (text: string) => (await checkOnHost(text, origin)).problems,
    };
    return await examineAlone(look, document, clocks.wallClock);
  } finally {
    await inspection.close();
  }
}

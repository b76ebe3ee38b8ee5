/** Lets this node be examined, and have the others examined: see `packages/doctor`. */
import { hostname } from 'node:os';
import type { Agents } from '@nyx/agents';
import { VERSION } from '@nyx/api';
import type { RunningManager } from '@nyx/crm';
import { Examiner, secretsIn } from '@nyx/doctor';
import type { Log } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { wallClock } from './clocks.ts';
import type { DaemonOptions } from './command-line.ts';
import type { LocalConfiguration } from './local-configuration.ts';

export interface DoctorParts {
  readonly options: DaemonOptions;
  readonly local: LocalConfiguration;
  readonly log: Log;
  readonly ring: RingClient;
  readonly manager: RunningManager;
  readonly agents: Pick<Agents, 'catalogue' | 'fencing'>;
}

/** From then on this node answers others. */
export function startDoctor({ ring, manager, agents, options, local, log }: DoctorParts): Promise<Examiner> {
  // Before the founding the file is all that there is.
  const document = (): string => manager.configurationDocument().document || local.document;
  return Examiner.begin({
    ring,
    look: {
      hostName: hostname(),
      version: VERSION,
      stateDirectory: options.stateDirectory,
      catalogue: agents.catalogue,
      fencing: agents.fencing,
      resolveSecret: secretsIn(options.secretsDirectory),
      problemsOf: async (text) => (await manager.checkConfiguration(text, 'the configuration', 'the doctor')).problems,
    },
    document,
    lastRehearsal: () => manager.status().lastFailoverTest,
    wallClock,
    log,
  });
}

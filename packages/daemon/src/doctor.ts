/** Connects this node to the cluster-wide checks of `nyxctl doctor` and `nyxctl witness add`. See `packages/doctor`. */

import type { Agents } from '@nyx/agents';
import type { RunningManager } from '@nyx/crm';
import { Examiner, type ExaminerOptions, serveWitnessSetup } from '@nyx/doctor';
import { thisHost } from '@nyx/doctor/this-host';
import { type Log, t } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { secretsIn } from '@nyx/secrets';
import { wallClock } from './clocks.ts';
import type { DaemonOptions } from './command-line.ts';
import type { LocalConfiguration } from './local-configuration.ts';

export interface DoctorParts {
  readonly options: DaemonOptions;
  readonly local: LocalConfiguration;
  readonly log: Log;
  readonly ring: RingClient;
  readonly manager: RunningManager;
  readonly agents: Pick<Agents, 'catalogue' | 'fencing' | 'checks'>;
}

/** Starts the doctor service, which from then on answers check requests from other nodes. */
export async function startDoctor(
  { ring, manager, agents, options, local, log }: DoctorParts,
  standby: Pick<ExaminerOptions, 'checkStandby' | 'compareFiles'>,
): Promise<Examiner> {
  serveWitnessSetup(ring).catch((error: unknown) =>
    log.log('debug', 'this node stopped answering nyxctl witness add', { reason: String(error) }),
  );
  // Until the cluster is bootstrapped there is no committed configuration, so use the local file.
  const document = (): string => manager.configurationDocument().document || local.document;
  return Examiner.begin({
    ...standby,
    ring,
    look: {
      host: thisHost(),
      version: (await ring.status()).version,
      stateDirectory: options.stateDirectory,
      configurationFile: options.configurationFile,
      ringPort: local.settings.ports.ring,
      catalogue: agents.catalogue,
      fencing: agents.fencing,
      resolveSecret: secretsIn(options.secretsDirectory),
      problemsOf: async (text) => (await manager.checkConfiguration(text, t`the configuration`, 'the doctor')).problems,
    },
    document,
    lastFailoverTest: () => manager.status().lastFailoverTest,
    unmeasuredDevices: () =>
      manager.status().fencing.devices.flatMap(({ id, lastOffMs }) => (lastOffMs === null ? [id] : [])),
    onDevicePassed: (test) => manager.noteDeviceTest(test),
    witnessNodes: () => manager.status().witness?.nodes,
    answeringPeers: () => manager.answeringPeers(),
    problems: () => manager.status().verdict.problems,
    placement() {
      const { settled, resources } = manager.status();
      const started = resources.filter(({ state, managed }) => settled && managed && state === 'started');
      return started.map(({ id, activeOn }) => ({ id, activeOn }));
    },
    events: () => manager.eventsAfter(0),
    wallClock,
    log,
  });
}

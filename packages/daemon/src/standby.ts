/** Connects this node to the checks of the standby, the reloads and the comparison of `files`. See `docs/guides/standby.md`. */

import type { Standby } from '@nyx/contract';
import { StandbyChecker, serveReloads } from '@nyx/doctor';
import { SharedFiles } from '@nyx/secrets';
import { wallClock } from './clocks.ts';
import type { DoctorParts } from './doctor.ts';

export async function startStandby({ ring, manager, agents, options, local, log }: DoctorParts) {
  const node = local.settings.self;
  const parts = {
    node,
    checks: agents.checks,
    configuration: () => manager.configuration(),
    status: () => manager.status(),
    log,
  };
  const checker = new StandbyChecker(await ring.join('nyx.checks'), {
    ...parts,
    onProblems: (problems) => manager.reportProblems('checks', problems),
  });
  const files = new SharedFiles(await ring.join('nyx.files'), {
    node,
    configuration: () => manager.configuration() ?? local.configuration,
    stateDirectory: options.stateDirectory,
    ownPaths: [options.configurationFile, options.secretsDirectory, options.runDirectory],
    onProblems: (problems) => manager.reportProblems('files', problems),
    wallClock,
    log,
  });
  manager.onEvent(({ kind }) => {
    if (kind === 'settled') checker.noteChange();
    if (kind === 'configuration') files.noteChange();
  });
  const standby: Standby = {
    check: () => checker.checkAll(),
    reload: serveReloads(await ring.join('nyx.reloads'), parts),
    compareFiles: () => files.compare(),
    pushFiles: (paths, revision) => files.push(paths, revision),
  };
  return { standby, forDoctor: { checkStandby: standby.check, compareFiles: () => files.problems() } };
}

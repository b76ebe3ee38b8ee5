/** Hands the resources from Nyx back to Pacemaker, after a complete or an interrupted handover. */
import { listed, listedInFull, marked } from '@nyx/foundation';
import {
  asObserving,
  banFor,
  differingSections,
  drbdBansIn,
  missingPacemakerNodes,
  partedVolumes,
  soleHolders,
} from '@nyx/import';
import { EXIT, type ExitCode } from '../exit-code.ts';
import {
  addConstraint,
  maintenanceMode,
  readRunningCib,
  refreshResources,
  removeLocation,
  setMaintenanceMode,
  untilIdle,
} from '../pacemaker/host-pacemaker.ts';
import { withoutSuddenExit } from '../terminal/interrupts.ts';
import {
  confirmSteps,
  currentConfiguration,
  exclusively,
  type Handover,
  type Host,
  onAllHosts,
  onHosts,
  probeAgain,
  refuseFor,
  requireAgreement,
  suspendPacemaker,
  unlessInterrupted,
  untilClear,
} from './handover.ts';
import { importRunning } from './import-again.ts';

/** Makes DRBD's bans in the CIB agree with what Nyx knows. Nyx's claim ends by itself with the resynchronization. */
async function carryOverClaims(handover: Handover): Promise<void> {
  const { terminal } = handover.context;
  const { disks } = await currentConfiguration(handover);
  // The CIB is read first, so that a ban is never judged by an older state of the disks.
  const cib = await readRunningCib();
  const status = await handover.api.status();
  for (const disk of disks) {
    const [sole] = soleHolders([disk], status);
    if (!sole && partedVolumes([disk], status).length > 0) continue;
    const bans = drbdBansIn(cib).filter(({ resource }) => resource === disk.resource);
    const outdated = bans.filter(({ holder }) => holder !== sole?.node);
    for (const { id } of outdated) await removeLocation(id);
    const ban = sole && outdated.length === bans.length && banFor(cib, sole);
    if (!ban) continue;
    await addConstraint(ban.xml);
    terminal.print(`The constraint ${ban.id} lets Pacemaker promote ${disk.resource} only on ${sole.node}.`);
    terminal.print(
      marked`If DRBD has no unfence handler, remove it after the resynchronization: [[pcs constraint delete ${ban.id}]]`,
    );
  }
}

/** An absent node may have completed the handover. If it never returns, only a confirmation rules that out. */
async function requireObserver({ api, context: { program } }: Handover): Promise<void> {
  if ((await api.status()).observing?.mayEnd === false) return;
  const absent = (await api.recovery()).absent.map(({ name }) => name);
  const lastResort = marked`Only if you have powered off ${listedInFull(absent)} instead, run \`${program} recover --confirm=${absent.join(',')}\` first`;
  refuseFor([
    'Nyx may have begun to manage the resources. Start Nyx on all nodes, and repeat the command',
    ...(absent.length > 0 ? [lastResort] : []),
  ]);
}

/**
 * Restores the hosts, and sets Pacemaker's `maintenance-mode` to `mode`. It needs neither all nodes nor quorum, because
 * a node may have died while no cluster manager was in control.
 */
export async function resumePacemaker(handover: Handover, mode: string | null): Promise<void> {
  const { terminal, program } = handover.context;
  await requireObserver(handover);
  const { absent } = await exclusively(handover, async () => {
    await onHosts(handover, 'restore-files');
    if ((await maintenanceMode()) === 'true') await carryOverClaims(handover);
    await requireObserver(handover);
    await setMaintenanceMode(mode);
    terminal.print('Restoring the units of Pacemaker and pcsd.');
    return onHosts(handover, 'end-undo');
  });
  if (absent.length > 0)
    terminal.note(
      marked`${listed(absent)} could not be restored. As soon as Nyx runs there, run: [[${program} adopt --undo]]`,
    );
  for (const { resource, node } of (await handover.api.status()).replicas.filter(({ frozen }) => frozen))
    terminal.note(
      marked`DRBD has suspended writes to ${resource}. Once Pacemaker has fenced or banned the peer, run \`drbdadm resume-io\` on ${node}.`,
    );
}

/** Pacemaker assumes that the resources are where it left them, but Nyx may have moved some. */
export async function letPacemakerProbe(handover: Handover): Promise<void> {
  handover.context.terminal.print('Pacemaker is probing all resources.');
  await refreshResources();
  await unlessInterrupted(handover, untilIdle(handover.timeoutMs));
}

const untilPacemakerRuns = (handover: Handover, absent: readonly string[]): Promise<void> =>
  untilClear(handover, handover.timeoutMs, () =>
    readRunningCib().then(
      (cib) => {
        const missing = missingPacemakerNodes(cib);
        return missing.length > absent.length ? [`Pacemaker is not running on ${listed(missing)}`] : [];
      },
      () => ['Pacemaker has not started on this host'],
    ),
  );

/** Makes Nyx an observer. If Pacemaker could not take over without an interruption, Nyx manages the resources again. */
async function stopManaging(handover: Handover): Promise<void> {
  const {
    api,
    context: { terminal },
    timeoutMs,
  } = handover;
  await onAllHosts(handover, 'start-pacemaker');
  terminal.print('Waiting for Pacemaker, which starts in maintenance mode.');
  await untilPacemakerRuns(handover, []);
  await suspendPacemaker(handover);
  // The saved CIB may have a ban from before the handover. After an interruption, `adopt` would take it for a new one.
  await carryOverClaims(handover);
  const { document, version, configuration } = await currentConfiguration(handover);
  const imported = (await importRunning(handover, configuration, true)).document;
  const differing = differingSections(document, imported);
  if (differing.length > 0)
    terminal.print(`Pacemaker does not get the changes that were made in Nyx to: ${listedInFull(differing)}.`);
  const { acceptance } = await api.handover.apply(asObserving(document, imported), version, { timeoutMs });
  terminal.print('Nyx has stopped managing the resources.');
  try {
    await probeAgain(handover);
    await letPacemakerProbe(handover);
    await carryOverClaims(handover);
    await requireAgreement(handover, 'Pacemaker', document);
  } catch (error) {
    await exclusively(handover, () => api.handover.apply(document, acceptance.version, null)).catch((cause: Error) =>
      terminal.note(cause.message),
    );
    throw error;
  }
}

async function checkCluster(handover: Handover, hosts: readonly Host[], absent: readonly string[]): Promise<void> {
  const isResumed = hosts.some(({ pacemaker }) => pacemaker !== 'stopped');
  const parted = isResumed
    ? []
    : partedVolumes((await currentConfiguration(handover)).disks, await handover.api.status());
  refuseFor([
    ...absent.map((node) => `Nyx does not answer on ${node}`),
    ...hosts.flatMap(({ node, begun }) => (begun ? [] : `${node} was not taken over from Pacemaker`)),
    ...hosts.flatMap(({ node, pacemakerInstalled }) =>
      pacemakerInstalled ? [] : `Pacemaker is not installed on ${node}`,
    ),
    ...parted.map(({ obstacle }) => obstacle),
    ...hosts.flatMap(({ node, unrestorableFiles }) =>
      unrestorableFiles.map(
        (path) =>
          `${path} on ${node} was edited by hand, so put Pacemaker's handlers back yourself (see the backups in /var/lib/nyx/handover)`,
      ),
    ),
  ]);
}

async function performSteps(handover: Handover, isManaging: boolean, absent: readonly string[]): Promise<void> {
  const { api, context } = handover;
  const { terminal, program } = context;
  try {
    if (isManaging) await stopManaging(handover);
    else {
      await onHosts(handover, 'start-pacemaker');
      await untilPacemakerRuns(handover, absent);
      if ((await maintenanceMode()) === 'true') await letPacemakerProbe(handover);
    }
    await resumePacemaker(handover, null);
  } catch (error) {
    const status = await api.status().catch(() => null);
    terminal.note(
      status && !status.observing
        ? 'Nyx still manages the resources.'
        : 'The resources may have no cluster manager now.',
    );
    terminal.note(marked`Run \`${program} adopt --undo\` again. To stay with Nyx instead: [[${program} adopt]]`);
    throw error;
  }
}

export async function giveBack(handover: Handover): Promise<ExitCode> {
  const { api, context } = handover;
  const { terminal } = context;
  const { hosts, absent } = await onHosts(handover, 'inspect');
  const isManaging = (await api.status()).observing === null;
  if (isManaging) await checkCluster(handover, hosts, absent);
  else if (!hosts.some(({ begun }) => begun)) {
    context.result({ managedBy: 'Pacemaker' });
    terminal.print('unchanged: Nyx only observes the resources, and there is no handover to undo.');
    return EXIT.done;
  }
  const stopped = hosts.flatMap(({ node, begun, pacemaker }) => (begun && pacemaker === 'stopped' ? node : []));
  const isPacemakerPassive = isManaging || hosts.every(({ pacemaker }) => pacemaker !== 'managing');
  await confirmSteps(handover, [
    stopped.length > 0 && `Start Corosync and Pacemaker on ${listedInFull(stopped)}.`,
    isManaging && 'Let Nyx only observe, and free port 2224.',
    isPacemakerPassive && 'Let Pacemaker probe all resources, and end its maintenance mode.',
    'Restore pcsd and any edited DRBD files.',
  ]);
  await withoutSuddenExit(() => performSteps(handover, isManaging, absent));
  context.result({ managedBy: 'Pacemaker' });
  terminal.print('Pacemaker has taken back resource management. Nyx only observes the resources.');
  return EXIT.done;
}

/** Hands the resources from Pacemaker to Nyx, and retires Pacemaker. */
import { readFile } from 'node:fs/promises';
import { PORTS } from '@nyx/config';
import type { CommandOutcome } from '@nyx/contract';
import { listed, listedInFull, marked, withoutPeriod } from '@nyx/foundation';
import { API_PORT_BESIDE, asManaging, drbdBansIn, partedVolumes, soleHolders, withApiPort } from '@nyx/import';
import { UsageError } from '../arguments/usage-error.ts';
import { exitCodeOfOutcome, printMoves } from '../changes/change.ts';
import { newPassword, USER_DEFAULT } from '../commands/user.ts';
import { EXIT, type ExitCode, exitCodeOf } from '../exit-code.ts';
import { maintenanceMode, readRunningCib } from '../pacemaker/host-pacemaker.ts';
import { withoutSuddenExit } from '../terminal/interrupts.ts';
import { letPacemakerProbe, resumePacemaker } from './give-back.ts';
import {
  confirmSteps,
  currentConfiguration,
  exclusively,
  type Handover,
  type Host,
  ORIGIN,
  onAllHosts,
  probeAgain,
  promptOf,
  refuseFor,
  requireAgreement,
  suspendPacemaker,
  unlessInterrupted,
  untilClear,
} from './handover.ts';
import { importAgain, refuseLaterChanges } from './import-again.ts';
import { checkVolumes, refusePacemakerHandlers } from './remaining-handlers.ts';

const SAVED_CIB = '/var/lib/pacemaker/cib/cib.xml';

const allOf = (hosts: readonly Host[], list: 'units' | 'filesToEdit' | 'weakVolumes'): readonly string[] => [
  ...new Set(hosts.flatMap((host) => host[list])),
];

const isPacemakerGone = (hosts: readonly Host[]): boolean => hosts.every(({ pacemaker }) => pacemaker === 'stopped');
const isResumed = (hosts: readonly Host[]): boolean =>
  hosts.every(({ begun, pacemaker }) => begun && pacemaker === 'maintenance');

/** An interrupted handover may finish with parted replicas, because no cluster manager is in control until it does. */
async function checkCluster(handover: Handover, hosts: readonly Host[]): Promise<void> {
  const { api, context, timeoutMs } = handover;
  await untilClear(handover, timeoutMs, async () =>
    (await api.status()).settled ? [] : ['Nyx has not finished probing the resources'],
  );
  if (isPacemakerGone(hosts)) {
    await checkVolumes(handover, (await api.configuration()).document);
    context.terminal.print(
      'Pacemaker is stopped on all nodes. Nyx keeps the last import, and will start any stopped resources.',
    );
  } else {
    refuseFor(
      hosts.flatMap(({ node, pacemaker }) => (pacemaker === 'stopped' ? `Pacemaker is not running on ${node}` : [])),
    );
    await importAgain(handover, isResumed(hosts));
    const parted = partedVolumes((await currentConfiguration(handover)).disks, await api.status());
    if (!isResumed(hosts)) refuseFor(parted.map(({ obstacle }) => obstacle));
  }
  const { fencing, overrides } = await api.status();
  if (overrides.some(({ kind, node, resource }) => kind === 'maintenance' && node === null && resource === null))
    refuseFor([marked`Nyx is in maintenance mode. End it with: [[nyxctl maintenance off]]`]);
  for (const { id } of fencing.devices) {
    const { attempts } = await api.testDevice(id);
    refuseFor(
      attempts.flatMap(({ works, message }) =>
        works ? [] : `The fence device ${id} does not work: ${withoutPeriod(message)}`,
      ),
    );
    context.terminal.print(`The fence device ${id} works.`);
  }
}

/** Pacemaker's agent brings the interface of an address up, so a cluster may rely on that without anyone knowing. */
async function warnOfDownInterfaces({ api, context }: Handover): Promise<void> {
  const { findings } = await api.examine();
  for (const { message, remedy } of findings.filter(({ kind }) => kind === 'address-interface-down'))
    context.terminal.print(`Warning: after the handover, ${message}. ${remedy}`);
}

async function wantsDrbdFencing(handover: Handover, hosts: readonly Host[]): Promise<boolean> {
  if (handover.options.has('drbd-fencing')) return true;
  const weak = allOf(hosts, 'weakVolumes');
  if (weak.length === 0 || !(await handover.api.status()).fencing.enabled) return false;
  const { terminal, program } = handover.context;
  terminal.print(
    `With the present fencing policy of ${listed(weak)}, a failover can lose the last writes after replication breaks.`,
  );
  const ask = promptOf(handover);
  if (ask) return ask('Set resource-and-stonith, which pauses writes until Nyx has recorded the break?');
  terminal.print(marked`To set resource-and-stonith, also afterward: [[${program} adopt --drbd-fencing]]`);
  return false;
}

async function editDrbd(handover: Handover, setsFencing: boolean): Promise<void> {
  // A file may have changed while the command waited for the confirmation.
  refusePacemakerHandlers(await onAllHosts(handover, 'inspect'));
  await onAllHosts(handover, 'swap-handlers');
  if (setsFencing) await onAllHosts(handover, 'set-drbd-fencing');
}

/** Call this after the handlers are replaced. From then on, a break of the replication reaches Nyx directly. */
async function carryOverBans(handover: Handover, cib: string | null): Promise<void> {
  const { api, context } = handover;
  const holders = soleHolders((await currentConfiguration(handover)).disks, await api.status());
  const bans = cib === null ? [] : drbdBansIn(cib);
  refuseFor(
    bans.flatMap(({ id, holder }) => (holder === null ? `Nyx does not understand DRBD's constraint ${id}` : [])),
  );
  const claims = new Map([
    ...holders.map(({ resource, node }) => [resource, node] as const),
    ...bans.map(({ resource, holder }) => [resource, holder ?? ''] as const),
  ]);
  for (const [resource, node] of claims) {
    await api.handover.claim(resource, node);
    context.terminal.print(`Nyx will promote ${resource} only on ${node} until its peer has synchronized.`);
  }
}

/** Pacemaker monitors nothing in maintenance mode, so its view may be out of date after an interruption. */
async function agreeWithPacemaker(handover: Handover, hosts: readonly Host[], document: string): Promise<void> {
  try {
    await requireAgreement(handover, 'Nyx', document);
  } catch (error) {
    if (!isResumed(hosts) || handover.context.signal.aborted) throw error;
    await letPacemakerProbe(handover);
    await requireAgreement(handover, 'Nyx', document);
  }
}

/** Leaves both cluster managers passive, and returns the change that makes Nyx manage the resources. */
async function prepare(handover: Handover, hosts: readonly Host[], setsFencing: boolean) {
  const { api, context } = handover;
  const { document: observing, version } = await currentConfiguration(handover);
  const [document, isGone] = [asManaging(observing), isPacemakerGone(hosts)];
  await onAllHosts(handover, 'begin');
  // Unlike a Pacemaker in maintenance mode, this one would manage the resources after a reboot.
  if (isGone) await onAllHosts(handover, 'stop-pacemaker');
  else {
    await suspendPacemaker(handover);
    context.terminal.print('Pacemaker is now in maintenance mode.');
    await refuseLaterChanges(handover);
  }
  await probeAgain(handover);
  if (!isGone) await agreeWithPacemaker(handover, hosts, document);
  await editDrbd(handover, setsFencing);
  await carryOverBans(handover, await (isGone ? readFile(SAVED_CIB, 'utf8').catch(() => null) : readRunningCib()));
  const { consequences } = await unlessInterrupted(handover, api.handover.plan(document, version));
  refuseFor(
    consequences?.changes.flatMap(({ interrupts, sentence }) =>
      interrupts ? `Nyx would interrupt a service: ${withoutPeriod(sentence)}` : [],
    ) ?? [],
  );
  return { document, version };
}

/** After a failure, Pacemaker gets its previous mode back, unless Nyx may already be managing the resources. */
async function letNyxManage(
  handover: Handover,
  hosts: readonly Host[],
  setsFencing: boolean,
): Promise<CommandOutcome | null> {
  const {
    api,
    context: { terminal, program },
    timeoutMs,
  } = handover;
  const mayReturn = !isPacemakerGone(hosts) && !isResumed(hosts);
  const mode = mayReturn ? await maintenanceMode() : null;
  let isSent = false;
  try {
    const { document, version } = await prepare(handover, hosts, setsFencing);
    return await exclusively(handover, async () => {
      isSent = true;
      return (await api.handover.apply(document, version, { timeoutMs })).outcome;
    });
  } catch (error) {
    const isCertain = !isSent || exitCodeOf(error) === EXIT.refused;
    const hasReturned =
      mayReturn &&
      isCertain &&
      (await resumePacemaker(handover, mode).then(
        () => true,
        (cause: Error) => terminal.note(cause.message),
      ));
    terminal.note(
      hasReturned
        ? 'The handover was taken back. Pacemaker is in its previous mode, and Nyx only observes.'
        : marked`The resources may have no cluster manager now. Run \`${program} adopt\` again, or: [[${program} adopt --undo]]`,
    );
    throw error;
  }
}

async function retirePacemaker(handover: Handover): Promise<void> {
  const { api, context, timeoutMs } = handover;
  // Pacemaker stops everywhere first, so that it loses quorum nowhere.
  await onAllHosts(handover, 'stop-pacemaker');
  await onAllHosts(handover, 'stop-corosync');
  context.terminal.print('Pacemaker, Corosync and pcsd are stopped and disabled on all nodes.');
  const current = await currentConfiguration(handover);
  const document = withApiPort(current.document, API_PORT_BESIDE, PORTS.api);
  if (document === current.document) return;
  await api.configure({ document, origin: ORIGIN, base: current.version }, { timeoutMs });
  context.terminal.print(`The console and the API now use port ${PORTS.api}.`);
}

async function askForPassword(handover: Handover): Promise<void> {
  const {
    api,
    context: { terminal, program },
  } = handover;
  const user = (await api.users()).find(({ name }) => name === USER_DEFAULT);
  if (user?.passwordSet) return;
  try {
    if (promptOf(handover)) {
      await api.putUser(USER_DEFAULT, await newPassword(terminal, USER_DEFAULT), user?.role ?? 'administrator');
      terminal.print(`${USER_DEFAULT} can now sign in to the console.`);
      return;
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    terminal.note('The password was not set, because it was too short or the two entries differed.');
  }
  terminal.print(
    marked`To let ${USER_DEFAULT} sign in to the console: [[${program} user ${user ? 'password' : 'add'}]]`,
  );
}

async function performSteps(
  handover: Handover,
  hosts: readonly Host[],
  { isObserving, setsFencing }: { readonly isObserving: boolean; readonly setsFencing: boolean },
): Promise<ExitCode> {
  const { context } = handover;
  const { terminal, program } = context;
  const outcome = isObserving ? await letNyxManage(handover, hosts, setsFencing) : null;
  context.result({ managedBy: 'Nyx', outcome });
  terminal.print('Nyx has taken over resource management from Pacemaker.');
  if (outcome) printMoves(context, outcome);
  const code = outcome === null ? EXIT.done : exitCodeOfOutcome(outcome);
  if (code !== EXIT.done) {
    terminal.print(
      marked`Pacemaker stays in maintenance mode. Check \`${program} status\`, then run \`${program} adopt\` again, with or without --undo.`,
    );
    return code;
  }
  if (!isObserving) {
    if (hosts.some(({ pacemaker }) => pacemaker === 'managing')) await suspendPacemaker(handover);
    await editDrbd(handover, setsFencing);
  }
  await retirePacemaker(handover);
  await onAllHosts(handover, 'end-handover');
  return EXIT.done;
}

export async function takeOver(handover: Handover): Promise<ExitCode> {
  const { terminal, program } = handover.context;
  const found = await onAllHosts(handover, 'inspect');
  const { observing, ports } = (await currentConfiguration(handover)).configuration;
  const isObserving = observing !== undefined;
  refuseFor(
    found.flatMap(({ node, dependents }) =>
      dependents.map(
        (name) => `${name} runs on ${node} and needs Corosync, so this cluster must be migrated with downtime`,
      ),
    ),
  );
  if (isObserving) await checkCluster(handover, found);
  else if (!found.some(({ begun }) => begun)) refuseFor(['Nyx is already managing the resources']);
  // The new import may have added a volume.
  const hosts = isObserving ? await onAllHosts(handover, 'inspect') : found;
  refusePacemakerHandlers(hosts);
  const [files, weak, units] = [allOf(hosts, 'filesToEdit'), allOf(hosts, 'weakVolumes'), allOf(hosts, 'units')];
  if (isObserving) await warnOfDownInterfaces(handover);
  const setsFencing = await wantsDrbdFencing(handover, hosts);
  const steps = [
    hosts.some(({ pacemaker }) => pacemaker === 'managing') && 'Put Pacemaker in maintenance mode.',
    files.length > 0 && `Replace DRBD's handlers in ${listedInFull(files)}, with backups in /var/lib/nyx/handover.`,
    setsFencing && weak.length > 0 && `Set DRBD's fencing policy to resource-and-stonith for ${listedInFull(weak)}.`,
    isObserving && 'Probe all resources, and let Nyx manage them.',
    units.length > 0 && `Stop and disable ${listedInFull(units)} on all nodes.`,
    ports.api === API_PORT_BESIDE && `Move the console and the API to port ${PORTS.api}.`,
  ];
  if (steps.some(Boolean)) await confirmSteps(handover, steps);
  const code = await withoutSuddenExit(() => performSteps(handover, hosts, { isObserving, setsFencing }));
  if (code !== EXIT.done) return code;
  await askForPassword(handover);
  terminal.print(
    terminal.styles.dim(marked`Next: [[${program} doctor]]. To return to Pacemaker: [[${program} adopt --undo]]`),
  );
  return EXIT.done;
}

/**
 * `adopt`: hands resource management from Pacemaker on the same hosts to Nyx, or back, without stopping any resource.
 * The two never manage at the same time: the current manager stops managing first, and the other starts once both see
 * the same resource state.
 */
import type { ApiClient, CommandAnswer } from '@nyx/api/client';
import { resolveHostNames } from '@nyx/doctor/this-host';
import { NyxError } from '@nyx/foundation';
import { exitCodeOfOutcome, printMoves, TIMEOUT_DEFAULT_MS } from '../change.ts';
import type { Command, CommandContext } from '../command.ts';
import { durationOption } from '../duration-option.ts';
import { EXIT, type ExitCode, exitCodeOf } from '../exit-code.ts';
import {
  COROSYNC_CONF,
  maintenanceMode,
  readRunningCib,
  refreshResources,
  setMaintenanceMode,
  untilIdle,
} from '../host-pacemaker.ts';
import { readInputFile } from '../input-file.ts';
import { UsageError } from '../usage-error.ts';

/** Origin of the configuration change, as recorded in the event log. */
const ORIGIN = 'nyxctl adopt';

const LEFT_TO_DO = ['nyxctl config show > /etc/nyx/nyx.yaml', 'systemctl disable --now pacemaker corosync'];

interface HandOver {
  readonly context: CommandContext;
  readonly api: ApiClient;
  readonly timeoutMs: number;
}

const refusal = (obstacles: readonly string[]): NyxError =>
  new NyxError('NYX_CLI_NOT_ADOPTED', `${obstacles.join('. ')}.`);

/** True if Nyx manages at least one resource under this configuration, which is expected to be valid. */
async function manages(document: string): Promise<boolean> {
  const { managesSomething, readConfiguration } = await import('@nyx/config');
  const read = readConfiguration(document, ORIGIN);
  return !read.ok || managesSomething(read.configuration);
}

/**
 * Makes Nyx probe all resources, then returns the reasons why the handover is unsafe. `document` is the configuration
 * under which Nyx manages the resources.
 */
async function obstaclesTo(
  { api, timeoutMs }: HandOver,
  to: 'Nyx' | 'Pacemaker',
  document: string,
): Promise<readonly string[]> {
  const { outcome } = await api.cleanup(null, null, { timeoutMs });
  if (outcome?.settled !== true) return ['Nyx did not finish probing all resources in time'];
  const { handOverObstacles } = await import('@nyx/import');
  const status = await api.status();
  return handOverObstacles({ to, cib: await readRunningCib(), document, status, nowMs: Date.now() });
}

/** Resolves like `work`, but rejects as soon as the user presses Ctrl-C. */
const unlessInterrupted = <Value>({ context: { signal } }: HandOver, work: Promise<Value>): Promise<Value> =>
  new Promise((resolve, reject) => {
    const giveUp = (): void => reject(refusal(['The handover was interrupted']));
    signal.addEventListener('abort', giveUp, { once: true });
    if (signal.aborted) giveUp();
    work.then(resolve, reject);
  });

async function suspendPacemaker(handOver: HandOver): Promise<void> {
  const { isInMaintenance } = await import('@nyx/import');
  await setMaintenanceMode('true');
  await unlessInterrupted(handOver, untilIdle(handOver.timeoutMs));
  if (!isInMaintenance(await readRunningCib(), Date.now())) {
    throw refusal(["Pacemaker's configuration has a second maintenance-mode property that keeps maintenance mode off"]);
  }
}

/**
 * Applies the configuration under which Nyx manages the resources. Rejects with {@link UnknownOutcome} if the request
 * failed but may still have been applied.
 */
async function beginToManage({ api, timeoutMs }: HandOver, document: string): Promise<CommandAnswer> {
  try {
    return await api.configure({ document, origin: ORIGIN }, { timeoutMs });
  } catch (cause) {
    throw exitCodeOf(cause) === EXIT.refused ? cause : new UnknownOutcome(cause);
  }
}

/** The configuration change was sent, but whether it was applied is unknown. */
class UnknownOutcome extends Error {
  constructor(cause: unknown) {
    super('no response from Nyx', { cause });
  }
}

/**
 * Hands management to Nyx. On failure, restores Pacemaker's previous mode, unless Nyx may already be managing the
 * resources: both must never manage at once.
 */
async function letNyxBegin(handOver: HandOver, document: string): Promise<CommandAnswer> {
  const { terminal } = handOver.context;
  const before = await maintenanceMode();
  try {
    await suspendPacemaker(handOver);
    terminal.print('Pacemaker is now in maintenance mode. Resources keep running.');
    const obstacles = await unlessInterrupted(handOver, obstaclesTo(handOver, 'Nyx', document));
    if (obstacles.length > 0) throw refusal(obstacles);
    return await beginToManage(handOver, document);
  } catch (error) {
    if (error instanceof UnknownOutcome) {
      terminal.note(
        'Pacemaker stays in maintenance mode because Nyx may already be managing the resources. Check: nyxctl status',
      );
      throw error.cause;
    }
    await setMaintenanceMode(before);
    terminal.note(
      before === 'true'
        ? 'Pacemaker is in maintenance mode, as before.'
        : 'Pacemaker still manages the resources, as before.',
    );
    throw error;
  }
}

async function takeOver(handOver: HandOver): Promise<ExitCode> {
  const { context, api } = handOver;
  const { terminal, program } = context;
  const { hostNamesToImport, importObstacles, withManagement } = await import('@nyx/import');
  const { document } = await api.configuration();
  if (await manages(document)) throw refusal(['Nyx is already managing resources']);
  const [cib, corosync] = [await readRunningCib(), readInputFile(COROSYNC_CONF)];
  const addresses = await resolveHostNames(hostNamesToImport({ cib, corosync }));
  const blockers = importObstacles(cib, corosync, Date.now(), addresses);
  if (blockers.length > 0) throw refusal(blockers);
  const { outcome } = await letNyxBegin(handOver, withManagement(document, true));
  context.result({ managedBy: 'Nyx', outcome });
  terminal.print('Nyx has taken over resource management from Pacemaker.');
  if (outcome) printMoves(context, outcome);
  const code = outcome?.blocked.length ? EXIT.failed : exitCodeOfOutcome(outcome);
  if (code !== EXIT.done) terminal.print(`Do not continue until the services are healthy: ${program} status`);
  terminal.print('To finish, run these commands on each node, one node at a time:');
  for (const line of LEFT_TO_DO) terminal.print(`  ${line}`);
  terminal.print(
    terminal.styles.dim(`Until you run these commands, you can undo the handover: ${program} adopt --undo`),
  );
  return code;
}

async function giveBack(handOver: HandOver): Promise<ExitCode> {
  const { context, api, timeoutMs } = handOver;
  const { terminal } = context;
  const { withManagement } = await import('@nyx/import');
  const { document } = await api.configuration();
  if (!(await manages(document))) throw refusal(['Nyx is not managing any resources']);
  const observeOnly = withManagement(document, false);
  if (await manages(observeOnly)) {
    throw refusal(['Some resources have `is-managed: true` in the configuration, so Nyx would keep managing them']);
  }
  await suspendPacemaker(handOver);
  try {
    await api.configure({ document: observeOnly, origin: ORIGIN }, { timeoutMs });
    terminal.print('Nyx has stopped managing the resources. They keep running.');
    await refreshResources();
    await unlessInterrupted(handOver, untilIdle(timeoutMs));
    const obstacles = await unlessInterrupted(handOver, obstaclesTo(handOver, 'Pacemaker', document));
    if (obstacles.length > 0) throw refusal(obstacles);
  } catch (error) {
    await api.configure({ document, origin: ORIGIN }, null);
    terminal.note('Nyx still manages the resources, as before.');
    throw error;
  }
  await setMaintenanceMode(null);
  context.result({ managedBy: 'Pacemaker' });
  terminal.print('Pacemaker has taken back resource management. Nyx only observes the resources.');
  return EXIT.done;
}

export const adopt: Command = {
  argumentsUsage: '',
  options: {
    undo: { help: 'Hand the resources back to Pacemaker, which must still be running' },
    timeout: { value: 'DURATION', help: 'Maximum time for each step (default: 120s)' },
  },
  details: [
    'Run this on one node of a cluster that was configured with nyxctl import --beside, where Nyx only observes. The command puts ' +
      'Pacemaker in maintenance mode, probes all resources and lets Nyx manage them. No resource is stopped.',
    'The handover is refused if nyxctl import --beside would report a setting that it cannot convert, if Nyx and Pacemaker ' +
      'disagree on where a resource runs, or if Nyx would stop or move a resource. Pacemaker then resumes managing the resources.',
  ],
  examples: ['nyxctl adopt', 'nyxctl adopt --undo'],
  async run(context, _given, options) {
    if (context.isRemote)
      throw new UsageError(
        'adopt needs access to the local Pacemaker and does not work with --url.',
        'Run it on a cluster node.',
      );
    const handOver = { context, api: context.api(), timeoutMs: durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS) };
    return options.has('undo') ? giveBack(handOver) : takeOver(handOver);
  },
};

/**
 * `adopt`: hands resource management from Pacemaker on the same hosts to Nyx, or back, without stopping any resource.
 * The two never manage at the same time: the current manager stops managing first, and the other starts once both see
 * the same resource state.
 */
import type { ApiClient, CommandAnswer } from '@nyx/api/client';
import { NyxError } from '@nyx/foundation';
import { TIMEOUT_DEFAULT_MS, tellMoves } from '../change.ts';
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
  const { managesSomething, readConfiguration } = await import('@nyx/crm/configuration');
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
  if (outcome?.settled !== true) return ['Nyx has not looked at every resource in time'];
  const { handOverObstacles } = await import('@nyx/crm/import');
  const status = await api.status();
  return handOverObstacles({ to, cib: await readRunningCib(), document, status, nowMs: Date.now() });
}

/** Resolves like `work`, but rejects as soon as the user presses Ctrl-C. */
const unlessInterrupted = <Value>({ context: { signal } }: HandOver, work: Promise<Value>): Promise<Value> =>
  new Promise((resolve, reject) => {
    const giveUp = (): void => reject(refusal(['It was interrupted']));
    signal.addEventListener('abort', giveUp, { once: true });
    if (signal.aborted) giveUp();
    work.then(resolve, reject);
  });

async function letPacemakerGo(handOver: HandOver): Promise<void> {
  const { isInMaintenance } = await import('@nyx/crm/import');
  await setMaintenanceMode('true');
  await unlessInterrupted(handOver, untilIdle(handOver.timeoutMs));
  if (!isInMaintenance(await readRunningCib(), Date.now())) {
    throw refusal(['Pacemaker has a second maintenance-mode in its configuration, which says otherwise']);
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
    super('the answer of Nyx is missing', { cause });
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
    await letPacemakerGo(handOver);
    terminal.print('Pacemaker has let go of everything; what runs goes on.');
    const obstacles = await unlessInterrupted(handOver, obstaclesTo(handOver, 'Nyx', document));
    if (obstacles.length > 0) throw refusal(obstacles);
    return await beginToManage(handOver, document);
  } catch (error) {
    if (error instanceof UnknownOutcome) {
      terminal.note('Pacemaker stays in maintenance, because Nyx may manage by now. See: nyxctl status');
      throw error.cause;
    }
    await setMaintenanceMode(before);
    terminal.note(`Pacemaker ${before === 'true' ? 'is in maintenance' : 'manages everything'}, as before.`);
    throw error;
  }
}

async function takeOver(handOver: HandOver): Promise<ExitCode> {
  const { context, api } = handOver;
  const { terminal, program } = context;
  const { importObstacles, withManagement } = await import('@nyx/crm/import');
  const { document } = await api.configuration();
  if (await manages(document)) throw refusal(['Nyx manages already']);
  const blockers = importObstacles(await readRunningCib(), readInputFile(COROSYNC_CONF), Date.now());
  if (blockers.length > 0) throw refusal(blockers);
  const { outcome } = await letNyxBegin(handOver, withManagement(document, true));
  terminal.print('Nyx manages everything now.');
  if (outcome) tellMoves(context, outcome);
  terminal.print('Left to do on every node, one after the other:');
  for (const line of LEFT_TO_DO) terminal.print(`  ${line}`);
  terminal.print(terminal.styles.dim(`Until then the way back is: ${program} adopt --undo`));
  if (outcome?.settled === false) return EXIT.timedOut;
  return outcome !== null && outcome.blocked.length > 0 ? EXIT.failed : EXIT.done;
}

async function giveBack(handOver: HandOver): Promise<ExitCode> {
  const { context, api, timeoutMs } = handOver;
  const { terminal } = context;
  const { withManagement } = await import('@nyx/crm/import');
  const { document } = await api.configuration();
  if (!(await manages(document))) throw refusal(['Nyx manages nothing']);
  const lookingOn = withManagement(document, false);
  if (await manages(lookingOn)) {
    throw refusal(['The configuration has resources with `is-managed: true`, which Nyx would go on managing']);
  }
  await letPacemakerGo(handOver);
  try {
    await api.configure({ document: lookingOn, origin: ORIGIN }, { timeoutMs });
    terminal.print('Nyx has let go of everything; what runs goes on.');
    await refreshResources();
    await unlessInterrupted(handOver, untilIdle(timeoutMs));
    const obstacles = await unlessInterrupted(handOver, obstaclesTo(handOver, 'Pacemaker', document));
    if (obstacles.length > 0) throw refusal(obstacles);
  } catch (error) {
    await api.configure({ document, origin: ORIGIN }, null);
    terminal.note('Nyx manages everything, as before.');
    throw error;
  }
  await setMaintenanceMode(null);
  terminal.print('Pacemaker manages everything now, and Nyx looks on.');
  return EXIT.done;
}

export const adopt: Command = {
  summary: 'Manage what Pacemaker runs on these hosts, or give it back',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: {
    undo: { help: 'Give everything back to Pacemaker, which still runs' },
    timeout: { value: 'DURATION', help: 'Let each step take at most this long (120s)' },
  },
  details: [
    'For a cluster in which Nyx looks on, by a configuration of nyxctl import --beside. Run it on one node. Pacemaker is put into ' +
      'maintenance, everything is probed, and Nyx manages it from then on. Nothing is stopped.',
    'It is refused where anything blocks nyxctl import --beside, where Nyx does not see everything running where Pacemaker runs it, or would stop or move something. Then Pacemaker ' +
      'manages again, as before.',
  ],
  examples: ['nyxctl adopt', 'nyxctl adopt --undo'],
  async run(context, _given, options) {
    if (context.isRemote) throw new UsageError('adopt needs the Pacemaker of this host.', 'Run it on a node.');
    const handOver = { context, api: context.api(), timeoutMs: durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS) };
    return options.has('undo') ? giveBack(handOver) : takeOver(handOver);
  },
};

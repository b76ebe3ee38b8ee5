/**
 * Shared flow of the commands that change the cluster: send the request, wait until the cluster settles, print which
 * resources moved, and suggest the next command.
 */

import type { CommandAnswer, Wait } from '@nyx/api/client';
import type { CommandOutcome, ResourceStatus } from '@nyx/contract';
import { describeDuration, isNyxError, listed, marked, NyxError, printable, printableMessage } from '@nyx/foundation';
import { durationOption } from '../arguments/duration-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import type { CommandContext, GivenOptions, OptionDescriptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { placeWords } from '../screens/places.ts';
import { labeledLines } from '../screens/table.ts';
import { hangingText, widest } from '../screens/text.ts';
import { withProgress } from '../terminal/progress.ts';
import type { Style } from '../terminal/terminal.ts';

export const TIMEOUT_DEFAULT_MS = 120_000;

const REASON = { value: 'TEXT', help: 'Reason to record in the event log' };
const TIMEOUT = { value: 'DURATION', help: 'Maximum time to wait (default: 120s)' };

/** The options of a change on which the operator relies as soon as the command returns. */
export const WAITING_OPTIONS: OptionDescriptions = { reason: REASON, timeout: TIMEOUT };

export const CHANGE_OPTIONS: OptionDescriptions = {
  reason: REASON,
  'no-wait': { help: 'Return as soon as the change is accepted' },
  timeout: TIMEOUT,
};

/** The `--yes` option of commands that move all resources off a node. */
export const STOP_SERVICES = { help: 'Proceed even if a service will stop because no other node can run it' };

export interface Change {
  /** Sends the request to the API. Called once. */
  ask(wait: Wait | null): Promise<CommandAnswer>;
  /** The resource or group whose state is printed at the end. */
  readonly about?: string;
  /** The command to suggest after success, or `null` if the caller has more to print. */
  readonly next: string | null;
}

export function waitOf(options: GivenOptions): Wait | null {
  if (!options.has('no-wait')) return { timeoutMs: durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS) };
  if (options.has('timeout')) throw new UsageError('--no-wait and --timeout cannot be used together.');
  return null;
}

type Outcome = Readonly<CommandOutcome>;

/** Returns the resources that became blocked through this command, excluding those that were already blocked. */
const newlyBlocked = ({ blocked }: Outcome): Outcome['blocked'] => blocked.filter(({ wasBefore }) => !wasBefore);

/** Returns the outcome of a command that made two changes in turn. */
export function combinedOutcome(first: Outcome, last: Outcome): Outcome {
  const blockedFirst = newlyBlocked(first).map(({ resource }) => resource);
  return {
    settled: last.settled,
    errors: [...first.errors, ...last.errors],
    incidents: last.incidents.length > 0 ? last.incidents : first.incidents,
    moved: [...first.moved, ...last.moved],
    restarted: [...first.restarted, ...last.restarted],
    blocked: last.blocked.map((each) => (blockedFirst.includes(each.resource) ? { ...each, wasBefore: false } : each)),
  };
}

/** Returns the resources for which {@link printMoves} prints a line. */
const mentionedIn = (outcome: Outcome): ReadonlySet<string> =>
  new Set([...outcome.moved, ...outcome.restarted, ...newlyBlocked(outcome)].map(({ resource }) => resource));

function moveWords({ from, to, promotion, removed }: Outcome['moved'][number]): string {
  if (removed)
    return to === null
      ? `${from} → stopped, removed from the configuration`
      : `still running on ${to}, removed from the configuration`;
  const nowhere = promotion ? 'not promoted' : 'nowhere';
  return `${from ?? nowhere} → ${to ?? nowhere}`;
}

/** Prints what happened to the resources, and then the errors of the command. */
export function printMoves(context: CommandContext, outcome: Outcome): void {
  const { terminal } = context;
  const { bad, dim, warn } = terminal.styles;
  const plain: Style = (same) => same;
  const width = widest([...mentionedIn(outcome)]);
  const printResource = (resource: string, text: string, style: Style): void => {
    // A reason can begin with the name itself.
    const head = text.startsWith(`${resource} `) ? '  ' : `  ${resource.padEnd(width)}  `;
    for (const line of hangingText(head, text, terminal.columns)) {
      terminal.print(line.slice(0, head.length) + style(line.slice(head.length)));
    }
  };
  const reasons = new Map(newlyBlocked(outcome).map(({ resource, why }) => [resource, printableMessage(why)]));
  for (const move of outcome.moved) {
    const { resource, to, removed } = move;
    const why = to === null ? reasons.get(resource) : undefined;
    const isBad = removed ? to !== null : to === null;
    printResource(resource, `${moveWords(move)}${why === undefined ? '' : `: ${why}`}`, isBad ? bad : plain);
    if (why !== undefined) reasons.delete(resource);
  }
  for (const { resource, on } of outcome.restarted) printResource(resource, `restarted on ${on}`, plain);
  for (const [resource, why] of reasons) printResource(resource, why, bad);
  for (const { resource, message } of outcome.incidents) {
    if (newlyBlocked(outcome).some((each) => each.resource === resource)) continue;
    for (const line of hangingText('During the change: ', printableMessage(message), terminal.columns))
      terminal.print(warn(line));
  }
  const others = outcome.blocked.filter(({ wasBefore }) => wasBefore).map(({ resource }) => resource);
  if (others.length > 0) terminal.print(dim(`Resources already blocked before this command: ${listed(others)}`));
  for (const { message } of outcome.errors)
    for (const line of hangingText('Failed: ', printableMessage(message), terminal.columns)) terminal.print(bad(line));
}

/** `outcome` is `null` if the command did not wait. */
export function exitCodeOfOutcome(outcome: Outcome | null): ExitCode {
  if (outcome?.errors.length) return EXIT.failed;
  return outcome?.settled === false ? EXIT.timedOut : EXIT.done;
}

function adviceAfter({ errors }: Outcome, program: string): string {
  const kinds = errors.map(({ kind }) => kind);
  if (kinds.includes('fencing')) return marked`For the cause, run on a remaining node: [[${program} events]]`;
  if (kinds.includes('not-powered-on'))
    return 'Check the power supply of the host and its fence device, or power the host on by hand.';
  return marked`For the cause and the fix, run: [[${program} status]]`;
}

function printOutcome(
  context: CommandContext,
  answer: CommandAnswer,
  { next, state }: { readonly next: string | null; readonly state: readonly string[] },
  tookMs: number,
): void {
  const { terminal, program } = context;
  const { acceptance, outcome } = answer;
  const { dim, warn } = terminal.styles;
  terminal.print(printableMessage(acceptance.summary));
  if (outcome === null) {
    if (answer.changed)
      terminal.print(dim(marked`Follow the progress: [[${program} events --follow --since ${acceptance.seq - 1}]]`));
    return;
  }
  for (const line of state) terminal.print(line);
  printMoves(context, outcome);
  if (outcome.errors.length > 0) return terminal.print(dim(adviceAfter(outcome, program)));
  const took = describeDuration(tookMs);
  if (!outcome.settled) {
    terminal.print(warn(`The cluster has not settled after ${took}. The change is still in progress.`));
    terminal.print(dim(marked`Watch the progress: [[${program} status --watch]]`));
    return;
  }
  if (!answer.changed) return;
  const nothing = mentionedIn(outcome).size === 0 ? '; no resources moved' : '';
  terminal.print(`Settled after ${took}${nothing}.`);
  if (next !== null) terminal.print(dim(marked`Next: [[${program} ${next}]]`));
}

/** Returns the resource with this name, or the members of the group with this name. */
const resourcesNamed = async (context: CommandContext, name: string) =>
  (await context.api().status()).resources.filter(({ id, group }) => id === name || group === name);

/** Returns a line with the current state of each resource in `about` that the outcome does not already mention. */
async function stateLines(context: CommandContext, about: string, outcome: Outcome): Promise<readonly string[]> {
  const mentioned = mentionedIn(outcome);
  const named = (await resourcesNamed(context, about)).filter(({ id }) => !mentioned.has(id));
  const rows = named.map((resource) => [`  ${resource.id}`, stateWords(resource)] as const);
  return labeledLines(rows, context.terminal.columns);
}

/** True if the resource is active but unmanaged, so the cluster will not stop it even on request. */
const isRunningUnmanaged = ({ managed, activeOn }: ResourceStatus): boolean => !managed && activeOn.length > 0;

function stateWords(resource: ResourceStatus): string {
  if (resource.state !== 'started') return `${resource.state}: ${printable(resource.why)}`;
  if (isRunningUnmanaged(resource)) return `running on ${listed(resource.activeOn)}; ${printable(resource.why)}`;
  return `running ${placeWords(resource)}`;
}

/** A connection that breaks after the request was sent does not mean that the change was not made. */
function rethrowAsUnknown(error: unknown): never {
  if (!isNyxError(error) || error.code !== 'NYX_API_UNREACHABLE' || error.data.errno !== 'ECONNRESET') throw error;
  throw new NyxError('NYX_CLUSTER_OUTCOME_UNKNOWN', 'The node closed the connection before it reported the outcome.', {
    cause: error,
    remedy: marked`Check \`nyxctl status\` and \`nyxctl events\` on any node before you repeat the command.`,
  });
}

/** Sends a change, prints its outcome and returns the exit code. */
export async function runChange(context: CommandContext, options: GivenOptions, change: Change): Promise<ExitCode> {
  const wait = waitOf(options);
  const startMs = performance.now();
  const ask = () => change.ask(wait).catch(rethrowAsUnknown);
  const answer = await withProgress(context, ask, wait !== null && !options.has('json'));
  const [{ about, next }, { outcome }] = [change, answer];
  if (options.has('json')) context.result(answer);
  else {
    const state = about !== undefined && outcome?.settled ? await stateLines(context, about, outcome) : [];
    printOutcome(context, answer, { next, state }, performance.now() - startMs);
  }
  return exitCodeOfOutcome(outcome);
}

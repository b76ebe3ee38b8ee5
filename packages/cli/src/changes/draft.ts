/**
 * Submits a proposed configuration: shows the diff and the plan, asks for confirmation, and applies the change. Without
 * a terminal, as in a script, the change is applied without confirmation.
 */

import type { CommandAnswer } from '@nyx/api/client';
import { checkDocument, splitVersionComment, withoutNumber } from '@nyx/config';
import type { ConfigurationChange, ConfigurationPlan } from '@nyx/contract';
import { isNyxError, listedInFull, type NyxErrorCode } from '@nyx/foundation';
import type { CommandContext, GivenOptions, OptionDescriptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { differenceLines } from '../screens/document-difference.ts';
import { consequenceLines } from '../screens/plan-lines.ts';
import { CHANGE_OPTIONS, combinedOutcome, runChange } from './change.ts';
import { withResolvedLinks } from './resolved-links.ts';

export const DRAFT_OPTIONS: OptionDescriptions = { yes: { help: 'Do not ask for confirmation' }, ...CHANGE_OPTIONS };

/**
 * Prints the diff and the plan for a change without applying it. Returns `EXIT.done` if the change would be accepted.
 * With `redacts`, the output has no passwords and no comments.
 */
export async function showPlan(
  context: CommandContext,
  change: ConfigurationChange,
  plan: ConfigurationPlan,
  { showsActions, redacts }: { readonly showsActions: boolean; readonly redacts: boolean },
): Promise<ExitCode> {
  if (!redacts) {
    printDifference(context, (await context.api().configuration()).document, change.document);
    return printPlan(context, plan, showsActions);
  }
  const redactor = new (await import('@nyx/config/redactor')).Redactor();
  const documents = [(await context.api().configuration()).document, splitVersionComment(change.document).document];
  for (const document of documents) redactor.addConfiguration(document);
  // An invalid file may not be YAML, in which case its secrets cannot be found.
  const [before = '', after = ''] = plan.check.valid ? documents.map((each) => redactor.configuration(each)) : [];
  for (const line of differenceLines(before, after, context.terminal.styles)) context.terminal.printVerbatim(line);
  return printPlan(context, redactor.data(plan), showsActions);
}

function printDifference({ terminal }: CommandContext, before: string, after: string): void {
  const difference = differenceLines(before, splitVersionComment(after).document, terminal.styles);
  for (const line of difference) terminal.printVerbatim(line);
  if (difference.length > 0) terminal.print();
}

const LATE: ReadonlySet<string> = new Set<NyxErrorCode>([
  'NYX_API_TIMED_OUT',
  'NYX_CLUSTER_QUERY_TOO_COSTLY',
  'NYX_CLUSTER_TOO_MANY_QUERIES',
]);

/**
 * Awaits a check or preview that precedes a change. If the host is too busy to answer in time, prints a note and
 * returns `null`, because an operator must still be able to change the configuration of an overloaded host.
 */
export async function previewUnlessBusy<Answer>(
  context: CommandContext,
  question: Promise<Answer>,
): Promise<Answer | null> {
  try {
    return await question;
  } catch (error) {
    if (!isNyxError(error) || !LATE.has(error.code)) throw error;
    context.terminal.note(
      'The effect of the change could not be previewed: the query took too long or the node is busy.',
    );
    return null;
  }
}

/** Returns the exit code for a plan: `EXIT.refused` if applying the change would be refused. */
export const exitCodeOfPlan = ({ consequences }: ConfigurationPlan): ExitCode =>
  consequences === null ? EXIT.refused : EXIT.done;

function printPlan({ terminal }: CommandContext, plan: ConfigurationPlan, showsActions = false): ExitCode {
  const { check, refusal, consequences, restartKeys, validated, unvalidated } = plan;
  for (const problem of check.problems) terminal.note(`${problem.rendered}\n`);
  if (validated) terminal.print(`Checked with validate-all on this node: ${listedInFull(validated) || 'no resource'}.`);
  if (unvalidated?.length) terminal.print(`No result from validate-all: ${listedInFull(unvalidated)}.`);
  if (plan.changed === false) terminal.print('Applying this would leave the configuration unchanged.');
  else if (consequences !== null) {
    for (const line of consequenceLines(consequences, terminal, showsActions)) terminal.print(line);
  }
  if (restartKeys.length > 0)
    terminal.print(
      `The change of ${listedInFull(restartKeys)} needs a restart of nyxd on each node. The status will show the steps.`,
    );
  if (refusal !== null) {
    terminal.note(`${terminal.noteStyles.bad('The change would be refused:')} ${refusal.message}`);
    terminal.note(`  ${refusal.remedy}`);
  }
  return exitCodeOfPlan(plan);
}

/** The warnings that point to an exposed password or a typing error. */
const URGENT: ReadonlySet<string> = new Set<NyxErrorCode>([
  'NYX_CONFIG_OPEN_PASSWORD',
  'NYX_CONFIG_UNKNOWN_PARAMETER',
  'NYX_CONFIG_PARAMETER_VALUE',
  'NYX_CONFIG_MISSING_PARAMETER',
  'NYX_CONFIG_WRONG_VALUE',
  'NYX_CONFIG_DUPLICATE_ADDRESS',
  'NYX_CONFIG_LOOK_ALIKE',
]);

/** A change without confirmation shows no plan, and so none of its warnings. The urgent ones must not go unnoticed. */
async function warnAfterChange(context: CommandContext, { document, origin }: ConfigurationChange): Promise<void> {
  // The change is committed, so a failure of this query must not fail the command.
  const onNode = await context
    .api()
    .checkConfiguration(document, origin)
    .catch(() => null);
  noteUrgentWarnings(context, (onNode ?? checkDocument(document, origin, { previous: document })).problems);
}

export function noteUrgentWarnings(
  { terminal }: CommandContext,
  problems: readonly { readonly code: string; readonly rendered: string }[],
): void {
  for (const { code, rendered } of problems) if (URGENT.has(code)) terminal.note(`${rendered}\n`);
}

/**
 * Returns the function that asks the user to confirm a change, or `null` with `--yes`, with `--json` or without a
 * terminal.
 */
export const confirmPrompt = (
  { terminal }: CommandContext,
  options: GivenOptions,
): CommandContext['terminal']['confirm'] => (options.has('yes') || options.has('json') ? null : terminal.confirm);

/** True if the plan disturbs nothing that runs. With a node that is not online, the plan may be incomplete. */
async function isHarmless(context: CommandContext, plan: ConfigurationPlan | null): Promise<boolean> {
  if (!plan?.consequences || plan.consequences.changes.some(({ interrupts }) => interrupts)) return false;
  const status = await previewUnlessBusy(context, context.api().status());
  if (!status?.nodes.every(({ state }) => state === 'online')) return false;
  // A blocked stop does not count as an interruption, but it is only postponed.
  const blocked = new Set(plan.consequences.blocked.map(({ resource }) => withoutNumber(resource)));
  return !status.resources.some(({ id, activeOn }) => activeOn.length > 0 && blocked.has(withoutNumber(id)));
}

interface Draft extends ConfigurationChange {
  /** The command to suggest afterward, or `null` for none. */
  readonly next?: string | null;
  /** The change needs no confirmation if its plan is harmless. */
  readonly isRoutine?: boolean;
}

/**
 * Applies a configuration change. On a terminal, first shows the plan and asks for confirmation. Calls `taken` when the
 * cluster has accepted the change. `earlier` is the outcome of a previous step of the same command, to report with it.
 */
export async function submitDraft(
  context: CommandContext,
  options: GivenOptions,
  { next = 'status', isRoutine = false, ...draft }: Draft,
  taken: (answer: CommandAnswer) => void | Promise<void> = () => {},
  earlier: CommandAnswer['outcome'] = null,
): Promise<ExitCode> {
  const change = { ...draft, document: await withResolvedLinks(context, draft.document) };
  let agreed = change;
  const confirm = confirmPrompt(context, options);
  if (confirm !== null) {
    const { document, version } = await context.api().configuration();
    const plan = await previewUnlessBusy(context, context.api().planConfiguration(change));
    const mustAsk = !(isRoutine && (await isHarmless(context, plan)));
    if (mustAsk) printDifference(context, document, change.document);
    const code = plan === null ? EXIT.done : printPlan(context, plan);
    if (code !== EXIT.done) return code;
    if (mustAsk && plan?.changed !== false && !(await confirm('Apply this configuration?'))) {
      context.terminal.note('The configuration was not changed.');
      return EXIT.refused;
    }
    // The plan is for this version, so the change must be refused if the configuration has changed since.
    agreed = { ...change, base: plan?.version ?? change.base ?? version };
  }
  return runChange(context, options, {
    async ask(wait) {
      const answer = await context.api().configure(agreed, wait);
      // A node that is being fenced may not live to answer another query.
      const isUrgent = answer.outcome !== null && answer.outcome.errors.length > 0 && !answer.outcome.settled;
      if (confirm === null && !isUrgent) await warnAfterChange(context, change);
      await taken(answer);
      return earlier && answer.outcome ? { ...answer, outcome: combinedOutcome(earlier, answer.outcome) } : answer;
    },
    next,
  });
}

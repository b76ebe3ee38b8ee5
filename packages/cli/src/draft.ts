/**
 * A document on its way into force: what it says otherwise than the present one, what it would lead to, the question to the person at the
 * terminal, and the change. Where nobody can be asked, as in a script, the command itself was the answer.
 */
import type { CommandAnswer } from '@nyx/api/client';
import type { ConfigurationChange, ConfigurationPlan } from '@nyx/crm/contract';
import { isNyxError, type NyxErrorCode } from '@nyx/foundation';
import { CHANGE_OPTIONS, carryOutChange } from './change.ts';
import type { CommandContext, GivenOptions, OptionDescriptions } from './command.ts';
import { EXIT, type ExitCode } from './exit-code.ts';
import { differenceLines } from './screens/document-difference.ts';
import { consequenceLines } from './screens/plan-lines.ts';

export const DRAFT_OPTIONS: OptionDescriptions = { yes: { help: 'Do not ask' }, ...CHANGE_OPTIONS };

/** Shows what the change would lead to. Returns how a command ends that wants no more; that is `done` where it would come into force. */
export async function showPlan(context: CommandContext, change: ConfigurationChange): Promise<ExitCode> {
  await showDifference(context, change);
  return tellPlan(context, await context.api().planConfiguration(change));
}

/** Shows what the document says otherwise than the one in force, and returns the version of that. */
async function showDifference(context: CommandContext, change: ConfigurationChange): Promise<number> {
  const { terminal } = context;
  const { document, version } = await context.api().configuration();
  const difference = differenceLines(document, change.document, terminal.styles);
  for (const line of difference) terminal.print(line);
  if (difference.length > 0) terminal.print();
  return version;
}

const LATE: ReadonlySet<string> = new Set<NyxErrorCode>([
  'NYX_API_TIMED_OUT',
  'NYX_CLUSTER_ADVICE_TOO_COSTLY',
  'NYX_CLUSTER_ADVISOR_BUSY',
]);

/**
 * The answer to what is asked for a person's sake before a change, or null where it cannot be had in time, which is said: a busy host is one on
 * which things must be changed.
 */
export async function adviceInTime<Answer>(context: CommandContext, question: Promise<Answer>): Promise<Answer | null> {
  try {
    return await question;
  } catch (error) {
    if (!isNyxError(error) || !LATE.has(error.code)) throw error;
    context.terminal.note('This host is busy: what the change would lead to could not be found out in time.');
    return null;
  }
}

/** What cannot come into force ends as the change itself would. */
export const exitCodeOfPlan = ({ consequences }: ConfigurationPlan): ExitCode =>
  consequences === null ? EXIT.refused : EXIT.done;

function tellPlan({ terminal }: CommandContext, plan: ConfigurationPlan): ExitCode {
  const { check, refusal, consequences } = plan;
  for (const problem of check.problems) terminal.note(`${problem.rendered}\n`);
  if (consequences !== null) {
    for (const line of consequenceLines(consequences, terminal)) terminal.print(line);
  }
  if (refusal !== null) {
    terminal.note(`${terminal.noteStyles.bad('It would be refused:')} ${refusal.message}`);
    terminal.note(`  ${refusal.remedy}`);
  }
  return exitCodeOfPlan(plan);
}

/** How the person is asked before a change; `null` where nobody is to be asked. */
export const questioner = (
  { terminal }: CommandContext,
  options: GivenOptions,
): CommandContext['terminal']['confirm'] => (options.has('yes') || options.has('json') ? null : terminal.confirm);

/** Carries the change out, on a terminal after its plan was seen and agreed to. `taken` is told what the cluster has accepted. */
export async function submitDraft(
  context: CommandContext,
  options: GivenOptions,
  change: ConfigurationChange,
  taken: (answer: CommandAnswer) => void = () => {},
): Promise<ExitCode> {
  let agreed = change;
  const confirm = questioner(context, options);
  if (confirm !== null) {
    const version = await showDifference(context, change);
    const plan = await adviceInTime(context, context.api().planConfiguration(change));
    const code = plan === null ? EXIT.done : tellPlan(context, plan);
    if (code !== EXIT.done) return code;
    if (!(await confirm('Put it in force?'))) {
      context.terminal.note('The configuration was not changed.');
      return EXIT.refused;
    }
    // What was agreed to holds for what was in force then.
    agreed = { ...change, base: plan?.version ?? version };
  }
  return carryOutChange(context, options, {
    async ask(wait) {
      const answer = await context.api().configure(agreed, wait);
      taken(answer);
      return answer;
    },
    next: 'status',
  });
}

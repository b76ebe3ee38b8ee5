/** Applies the acknowledgments of problems (decision 0078). */

import type { HealthProblem } from '@nyx/contract';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';
import { isoTime } from '../../state/journal.ts';
import type { CommandContext, CommandOf, RequestOutcome } from '../context.ts';

/** Checked before the command is sent, because the verdict also depends on what only the sender knows. */
export function acknowledgmentRefusal(problems: readonly HealthProblem[], id: string): Refusal | null {
  const problem = problems.find((each) => each.id === id);
  return problem?.acknowledgeable ? null : refusalFor(problem ? 'not-acknowledgeable' : 'unknown-problem', { id });
}

export function decideAcknowledgment(
  { state, writer, requester: { by, reason } }: CommandContext,
  command: CommandOf<'acknowledge' | 'unacknowledge'>,
): RequestOutcome {
  const { id } = command;
  const known = state.alerting.acknowledgments;
  const isAdded = command.type === 'acknowledge';
  if (isAdded && reason.trim() === '') return refusalFor('reason-missing', { id });
  const summary = isAdded ? command.summary : (known.find((each) => each.id === id)?.summary ?? '');
  const added = isAdded ? [{ id, summary, by, reason, at: isoTime(writer.epochMs), seq: state.lastSeq }] : [];
  return {
    summary: { code: isAdded ? 'problem-acknowledged' : 'acknowledgment-withdrawn', parameters: { id, summary } },
    durable: true,
    then() {
      state.alerting.acknowledgments = [...known.filter((each) => each.id !== id), ...added];
    },
  };
}

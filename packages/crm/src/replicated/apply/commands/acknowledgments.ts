/** Applies the acknowledgments of problems (decision 0078). */

import type { HealthProblem } from '@nyx/contract';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';
import { recordAcknowledgment, writeEntry } from '../../reporting/record.ts';
import { isoTime } from '../../state/writer.ts';
import type { ApplyContext, CommandContext, CommandOf, RequestOutcome } from '../context.ts';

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
  const known = state.acknowledgments;
  const isAdded = command.type === 'acknowledge';
  if (isAdded && reason.trim() === '') return refusalFor('reason-missing', { id });
  const summary = isAdded ? command.summary : (known.find((each) => each.id === id)?.summary ?? '');
  const added = isAdded ? [{ id, summary, by, reason, at: isoTime(writer.epochMs) }] : [];
  return {
    summary: { code: isAdded ? 'problem-acknowledged' : 'acknowledgment-withdrawn', parameters: { id, summary } },
    durable: true,
    then() {
      state.acknowledgments = [...known.filter((each) => each.id !== id), ...added];
      if (isAdded) recordAcknowledgment(state, id);
    },
  };
}

/** Ends the acknowledgments whose problems the DC no longer finds, so that they do not cover a recurrence. */
export function endAcknowledgments({ state, writer }: ApplyContext, ids: readonly string[] = []): void {
  const known = state.acknowledgments;
  for (const { id, summary } of known)
    if (ids.includes(id)) writeEntry(state, writer, { code: 'acknowledgment-ended', parameters: { id, summary } });
  state.acknowledgments = known.filter(({ id }) => !ids.includes(id));
}

/** `ack` and `unack`: accept a known warning, so that the cluster can be healthy despite it. */
import type { CommandAnswer } from '@nyx/api/client';
import type { HealthProblem } from '@nyx/contract';
import { printable } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { alignColumns } from '../screens/table.ts';

const OPTIONS = {
  reason: { value: 'TEXT', help: 'Reason to show in the status and to record in the event log' },
};

function noteOn({ acknowledgment, acknowledgeable }: HealthProblem): string {
  if (acknowledgment) return ` (acknowledged by ${acknowledgment.by}: ${acknowledgment.reason})`;
  return acknowledgeable ? '' : ' (cannot be acknowledged)';
}

async function listProblems(context: CommandContext): Promise<ExitCode> {
  const { problems } = (await context.api().status()).verdict;
  const rows = problems.map((problem) => [problem.id, problem.summary + noteOn(problem)]);
  context.result({ changed: false, problems });
  if (problems.length === 0) context.terminal.print('The cluster has no problems.');
  for (const line of alignColumns(rows)) context.terminal.print(printable(line));
  return EXIT.done;
}

function printAnswer(context: CommandContext, answer: CommandAnswer): ExitCode {
  context.result(answer);
  context.terminal.print(printable(answer.acceptance.summary));
  return EXIT.done;
}

export const ack: Command = {
  argumentsUsage: '[PROBLEM]',
  options: OPTIONS,
  details: [
    'An acknowledged warning stays visible, but does not affect the health of the cluster. The acknowledgment ends when the cause ' +
      'changes or ends. Outages, unknown states and critical problems cannot be acknowledged.',
    'Without PROBLEM, the command lists the current problems with their ids.',
  ],
  examples: ['nyxctl ack', 'nyxctl ack link-0k3f9a --reason "the switch is replaced on Friday"'],
  async run(context, [id], options) {
    if (id === undefined) return listProblems(context);
    if (!options.value('reason')?.trim())
      throw new UsageError('An acknowledgment needs a reason.', 'Pass --reason TEXT.');
    return printAnswer(context, await context.api().acknowledge(id));
  },
};

export const unack: Command = {
  argumentsUsage: 'PROBLEM',
  options: OPTIONS,
  details: ['The warning affects the health of the cluster again.'],
  examples: ['nyxctl unack link-0k3f9a'],
  run: async (context, [id = '']) => printAnswer(context, await context.api().unacknowledge(id)),
};

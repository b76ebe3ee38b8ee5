/** `resource show`: the state, placement, settings and history of one resource. Secrets are masked, also for administrators. */

import { flowText, isTree } from '@nyx/config/editing';
import { isNyxError, printable } from '@nyx/foundation';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { arrivalLines, whyLines } from '../screens/reason-lines.ts';
import { hangingText, momentNear } from '../screens/text.ts';
import { printTable, RESOURCE_COLUMNS } from './listings.ts';
import { agentLogLines } from './logs.ts';

const settingLines = (settings: unknown, indent: string): readonly string[] =>
  Object.entries(isTree(settings) ? settings : {}).flatMap(([key, value]) =>
    isTree(value)
      ? [`${indent}${printable(key)}:`, ...settingLines(value, `${indent}  `)]
      : [indent + printable(`${key}: ${flowText(value)}`)],
  );

/** Returns `null` if the caller's role may not read agent logs. */
const agentOutput = (context: CommandContext, id: string) =>
  context
    .api()
    .resourceLog(id, { lines: 10 })
    .catch((error) => {
      if (isNyxError(error) && error.code === 'NYX_API_FORBIDDEN') return null;
      throw error;
    });

export const resourceShow: Command = {
  argumentsUsage: 'RESOURCE',
  options: {},
  details: [
    'RESOURCE may be a group or a clone. Settings are shown as they are written, without defaults. Passwords are masked.',
    'Also shows why the resource runs where it does, its last move and recent operations. Agent output needs the role operator.',
  ],
  examples: ['nyxctl resource show web'],
  async run(context, [id = '']) {
    const { terminal, program } = context;
    const details = await context.api().resourceDetails(id);
    const output = await agentOutput(context, id);
    context.result({ ...details, output });
    const { resources, placement, arrivals, failures, settings, constraints, operations } = details;
    printTable(context, RESOURCE_COLUMNS, resources);
    const paper = { styles: terminal.styles, columns: terminal.columns - 2 };
    const timed = (at: string, text: string) =>
      hangingText(`${momentNear(at, new Date().toISOString())}  `, printable(text), paper.columns);
    const sections = {
      Placement: [
        ...(placement ? whyLines(placement, paper, { program, files: '', scores: false, actions: false }) : []),
        ...arrivalLines(arrivals, paper),
      ],
      Failures: failures.flatMap((each) =>
        timed(each.at, `${each.operation} of ${each.resource} on ${each.node}: ${each.reason}`),
      ),
      Settings: settingLines(settings, ''),
      Constraints: constraints.map((text) => printable(text)),
      'Recent operations': operations.toReversed().flatMap(({ at, message }) => timed(at, message)),
      'Agent output': [
        ...agentLogLines(output?.lines ?? [], terminal),
        ...(output?.missingNodes ?? []).map((node) => `${printable(node)} did not answer.`),
      ],
    };
    for (const [heading, lines] of Object.entries(sections))
      if (lines.length > 0)
        for (const line of ['', terminal.styles.bold(heading), ...lines.map((each) => `  ${each}`)])
          terminal.print(line);
    return EXIT.done;
  },
};

/**
 * `what-if`: predicts the effect of a hypothetical failure or change. A live cluster is queried through its API. A file
 * is evaluated locally with the same scheduler and needs no daemon.
 */
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { FILE_OPTIONS, modelOfFile } from '../planned-model.ts';
import { whatIfLines } from '../screens/reason-lines.ts';

/** Splits the arguments into assumptions, which are either quoted individually or joined by `and`. */
const assumptionsIn = (given: readonly string[]): readonly string[] =>
  (given.some((word) => word.includes(' ')) ? given : [given.join(' ')]).flatMap((text) => text.split(/\s+and\s+/));

export const whatIfCommand: Command = {
  argumentsUsage: 'CHANGE...',
  argumentCount: [1, 100],
  options: { ...FILE_OPTIONS, actions: { help: 'List the planned actions even if there are many' } },
  details: [
    'CHANGE is one of: node NODE up|down|lost|standby|unstandby|maintenance|managed|leaving|fenced; ' +
      'RESOURCE failed on NODE; cleanup RESOURCE [on NODE]; move RESOURCE to NODE; remove constraint ID (in nyx.yaml: its number); ' +
      'set RESOURCE|NODE|cluster NAME=VALUE; quorum lost|gained; witness down (live cluster only); ticket TICKET granted|revoked|standby|active.',
    'Join several changes with "and", or quote each one. Without --cib, --config or --report, uses the state of the live cluster. Nothing is ' +
      'changed, and a read-only token is enough.',
  ],
  examples: [
    'nyxctl what-if node nyx-primary lost',
    'nyxctl what-if res_nginx failed on nyx-primary and node nyx-secondary standby',
    'nyxctl what-if "remove constraint prefer-a" --cib cib.xml',
  ],
  async run(context, given, options) {
    const { terminal } = context;
    const assumptions = assumptionsIn(given);
    const model = await modelOfFile(options, terminal);
    const answer =
      model === null
        ? await context.api().whatIf(assumptions)
        : (await import('@nyx/scheduler')).whatIf(model, assumptions);
    context.result(answer);
    for (const line of whatIfLines(answer, terminal, options.has('actions'))) terminal.print(line);
    return EXIT.done;
  },
};

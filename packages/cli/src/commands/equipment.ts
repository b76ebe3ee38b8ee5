/**
 * `agents`, `attributes`, `fence test` and `alert test`: list agents and node attributes, and test fence devices and
 * alerts.
 */
import type { TestReport } from '@nyx/crm/contract';
import { printable } from '@nyx/foundation';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { formatTable } from '../screens/table.ts';

const JSON_OPTION = { json: { help: 'Print it as JSON' } };

function show({ terminal }: CommandContext, options: GivenOptions, answer: unknown, lines: readonly string[]): void {
  for (const line of options.has('json') ? [JSON.stringify(answer, null, 2)] : lines) terminal.print(line);
}

function tell(context: CommandContext, options: GivenOptions, report: TestReport): ExitCode {
  const lines = report.attempts.map(({ works, message }) => `${works ? 'works' : 'FAILS'}  ${printable(message)}`);
  show(context, options, report, lines);
  return report.works ? EXIT.done : EXIT.failed;
}

export const agentsCommand: Command = {
  summary: 'List the agents of this host, or the parameters of one',
  argumentsUsage: '[AGENT]',
  argumentCount: [0, 1],
  options: JSON_OPTION,
  details: ['Parameters that the agent advises against, and those that Nyx gives by itself, are left out.'],
  examples: ['nyxctl agents ocf:heartbeat:IPaddr2', 'nyxctl agents | grep fence_'],
  async run(context, [agent], options) {
    if (agent === undefined) {
      const installed = await context.api().agents();
      show(context, options, installed, [...installed.resourceAgents, ...installed.fenceAgents].map(printable));
      return EXIT.done;
    }
    const manual = await context.api().manualOf(agent);
    const rows = manual.parameters.map(({ name, required, defaultValue, description }) =>
      [name, required ? '(required)' : (defaultValue ?? ''), description].map(printable),
    );
    const table = formatTable(['PARAMETER', 'DEFAULT', 'MEANING'], rows, context.terminal);
    show(context, options, manual, [printable(manual.description), '', ...table]);
    return EXIT.done;
  },
};

export const attributesCommand: Command = {
  summary: 'Show what people and agents have noted about nodes',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: JSON_OPTION,
  details: ['Constraints can depend on these attributes, and promotion follows the scores among them.'],
  examples: [],
  async run(context, _given, options) {
    const attributes = await context.api().attributes();
    const rows = attributes.map(({ node, name, value }) => [node, name, value].map(printable));
    const table = formatTable(['NODE', 'NAME', 'VALUE'], rows, context.terminal);
    show(context, options, attributes, rows.length === 0 ? ['No node has an attribute.'] : table);
    return EXIT.done;
  },
};

export const fenceTest: Command = {
  summary: 'Ask a fence device now whether it works',
  argumentsUsage: 'DEVICE',
  argumentCount: [1, 1],
  options: JSON_OPTION,
  details: [
    'Every node that would use the device asks it for the power of its targets. Nothing is switched: nyxctl rehearse does that.',
  ],
  examples: ['nyxctl fence test power-primary'],
  run: async (context, [device = ''], options) => tell(context, options, await context.api().testDevice(device)),
};

export const alertTest: Command = {
  summary: 'Send a test message to a receiver of alerts',
  argumentsUsage: 'ALERT',
  argumentCount: [1, 1],
  options: JSON_OPTION,
  details: ['It is sent once, from this node. Any node may have to send real alerts, so try it on each.'],
  examples: ['nyxctl alert test chat'],
  run: async (context, [alert = ''], options) => tell(context, options, await context.api().testAlert(alert)),
};

/**
 * `agents`, `attributes`, `fence-device test` and `alert test`: list agents and node attributes, and test fence devices and
 * alerts.
 */
import type { TestReport } from '@nyx/contract';
import { marked, printable, printableMessage } from '@nyx/foundation';
import type { Command, CommandContext } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { formatTable } from '../screens/table.ts';
import { showResult } from '../terminal/output.ts';

/** Returns one line for each attempt of a test. */
export const attemptLines = ({ attempts }: TestReport): readonly string[] =>
  attempts.map(({ works, message }) => `${works ? 'works' : 'FAILS'}  ${printableMessage(message)}`);

function printReport(context: CommandContext, report: TestReport): ExitCode {
  showResult(context, report, attemptLines(report));
  return report.works ? EXIT.done : EXIT.failed;
}

export const agentsCommand: Command = {
  argumentsUsage: '[AGENT]',
  options: {},
  details: ['Deprecated parameters, and parameters that Nyx sets itself, are not shown.'],
  examples: ['nyxctl agents ocf:heartbeat:IPaddr2', 'nyxctl agents | grep fence_'],
  async run(context, [agent]) {
    if (agent === undefined) {
      const installed = await context.api().agents();
      return showResult(context, installed, [...installed.resourceAgents, ...installed.fenceAgents].map(printable));
    }
    const manual = await context.api().manualOf(agent);
    const rows = manual.parameters.map(({ name, required, defaultValue, description }) =>
      [name, required ? '(required)' : (defaultValue ?? ''), description].map(printable),
    );
    const table = formatTable(['PARAMETER', 'DEFAULT', 'MEANING'], rows, context.terminal);
    return showResult(context, manual, [printable(manual.description), '', ...table]);
  },
};

export const attributesCommand: Command = {
  argumentsUsage: '',
  options: {},
  details: [
    'Constraints can refer to these attributes. They include the promotion scores that decide which instance is promoted.',
  ],
  examples: [],
  async run(context) {
    const attributes = await context.api().attributes();
    const rows = attributes.map(({ node, name, value }) => [node, name, value].map(printable));
    const table = formatTable(['NODE', 'NAME', 'VALUE'], rows, context.terminal);
    return showResult(context, { attributes }, rows.length === 0 ? ['No node attributes are set.'] : table);
  },
};

export const fenceTest: Command = {
  argumentsUsage: 'DEVICE',
  options: {},
  details: [
    'Every node that would use the device queries the power status of its targets. No node is powered off. ' +
      marked`For a real test: [[nyxctl failover test]]`,
  ],
  examples: ['nyxctl fence-device test power-primary'],
  run: async (context, [device = '']) => printReport(context, await context.api().testDevice(device)),
};

export const alertTest: Command = {
  argumentsUsage: 'ALERT',
  options: {},
  details: [
    'The message is sent once, from this node. Any node may have to send real alerts, so run the test on each node.',
  ],
  examples: ['nyxctl alert test chat'],
  run: async (context, [alert = '']) => printReport(context, await context.api().testAlert(alert)),
};

/** `logs`: prints the agent log of a resource, merged from all nodes. */
import type { ResourceLogListing, ResourceLogQuery } from '@nyx/contract';
import { listed, printable } from '@nyx/foundation';
import { timeOption } from '../arguments/time-of-text.ts';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, GivenOptions } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import type { Terminal } from '../terminal/terminal.ts';

function queryOf(options: GivenOptions): ResourceLogQuery {
  const [node, lines, sinceMs] = [options.value('node'), options.value('lines'), timeOption(options, 'since')];
  if (lines !== null && !/^([1-9]\d{0,2}|1000)$/.test(lines))
    throw new UsageError(`Invalid value for --lines: ${lines}.`, 'Use a number from 1 to 1000.');
  return {
    ...(node !== null && { node }),
    ...(lines !== null && { lines: Number(lines) }),
    ...(sinceMs !== null && { since: new Date(sinceMs).toISOString() }),
  };
}

export function agentLogLines(lines: ResourceLogListing['lines'], { styles }: Terminal): readonly string[] {
  const nodeWidth = Math.max(...lines.map(({ node }) => node.length));
  return lines.map(({ at, node, level, action, resource, message }) => {
    const time = at.slice(0, 19).replace('T', ' ');
    const text = printable(
      `${time}  ${node.padEnd(nodeWidth)}  ${level.padEnd(5)}  ${action} of ${resource}: ${message}`,
    );
    return level === 'info' ? text : styles[level === 'warn' ? 'warn' : 'bad'](text);
  });
}

export const logsCommand: Command = {
  argumentsUsage: 'RESOURCE',
  options: {
    node: { value: 'NODE', help: 'Show only the lines of this node' },
    since: { value: 'WHEN', help: 'Start at this time (UTC) or duration ago' },
    lines: { value: 'COUNT', help: 'Show this many of the newest lines (default: 100)' },
  },
  details: [
    'Merges the output and the results of the agent from all nodes, and names the nodes that did not answer. A group shows ' +
      'all its members. Times are in UTC. Requires the role operator.',
  ],
  examples: ['nyxctl logs nyx-service', 'nyxctl logs res_nginx --node nyx-secondary --since 1h --lines 20'],
  async run(context, [id = ''], options) {
    const { terminal } = context;
    const listing = await context.api().resourceLog(id, queryOf(options));
    const { lines, truncated, missingNodes } = listing;
    context.result(listing);
    if (lines.length === 0) terminal.print('No log lines match.');
    for (const line of agentLogLines(lines, terminal)) terminal.print(line);
    if (truncated && !options.has('lines')) terminal.note('To see older lines, add: --lines 1000');
    if (missingNodes.length > 0) {
      const nodes = printable(listed(missingNodes));
      terminal.note(`${terminal.noteStyles.warn('warning:')} the log is incomplete, because ${nodes} did not answer.`);
    }
    return EXIT.done;
  },
};

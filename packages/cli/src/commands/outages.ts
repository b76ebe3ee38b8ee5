/** `outages`: lists the incidents in which a service was down, or shows one of them. */
import { marked } from '@nyx/foundation';
import { HISTORY_OPTIONS, historyFilter } from '../arguments/history-options.ts';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { incidentLines, outageTable } from '../screens/outage-lines.ts';

export const outagesCommand: Command = {
  argumentsUsage: '[ID]',
  options: HISTORY_OPTIONS,
  details: [
    'Prints one line per outage, oldest first. ~ marks an estimated duration. With an ID, or the number of any event, shows ' +
      'that incident from its cause to the recovery.',
    'Each node keeps up to 40 outages after their events have been discarded from the event log. When there are more, it ' +
      'drops outages older than two weeks first, and then the shortest ones.',
  ],
  examples: ['nyxctl outages --since 7d', 'nyxctl outages 65'],
  async run(context, [id], options) {
    const { terminal } = context;
    if (id !== undefined && !/^[1-9]\d{0,14}$/.test(id))
      throw new UsageError(
        `Invalid outage ID: ${id}.`,
        marked`Use a number from the first column of \`nyxctl outages\`, or filter with --resource or --node.`,
      );
    const { filter, status } = await historyFilter(context, options);
    const isFiltered = Object.keys(filter).length > 0;
    if (id !== undefined) {
      if (isFiltered) throw new UsageError('An outage ID cannot be combined with filters.');
      const incident = await context.api().incident(Number(id));
      if (options.has('json')) context.emit(incident);
      else for (const line of incidentLines(incident, status.at, terminal)) terminal.print(line);
      return EXIT.done;
    }
    const outages = (await context.api().incidents({ ...filter, only: 'outages' })).sort(
      (one, other) => one.id - other.id,
    );
    const latest = outages.at(-1);
    if (options.has('json')) for (const outage of outages) context.emit(outage);
    else if (latest) {
      for (const line of outageTable(outages, status.at, terminal)) terminal.print(line);
      terminal.note(terminal.noteStyles.dim(marked`For details: [[nyxctl outages ${latest.id}]]`));
    } else
      terminal.note(
        isFiltered
          ? 'No matching outages.'
          : marked`This node has no record of outages. For the current state: [[nyxctl status]]`,
      );
    return EXIT.done;
  },
};

/** The filter options that `events` and `outages` share. */
import type { EventFilter, StatusView } from '@nyx/contract';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { timeOption } from './time-of-text.ts';
import { UsageError } from './usage-error.ts';

export const HISTORY_OPTIONS: Command['options'] = {
  resource: { value: 'RESOURCE', help: 'Filter by this resource; a group or clone includes its members' },
  node: { value: 'NODE', help: 'Filter by this node' },
  since: { value: 'WHEN', help: 'Start at this local time or duration ago' },
  until: { value: 'WHEN', help: 'End at this local time or duration ago' },
};

type TimeOptions = readonly ('since' | 'until')[];

function filterAt(nowMs: number, options: GivenOptions, times: TimeOptions): EventFilter {
  const filter: EventFilter = {};
  for (const name of ['resource', 'node'] as const) {
    const value = options.value(name);
    if (value !== null) filter[name] = value;
  }
  for (const name of times) {
    const epochMs = timeOption(options, name, 'local', nowMs);
    if (epochMs !== null) filter[name] = new Date(epochMs).toISOString();
  }
  if (filter.since && filter.until && filter.since > filter.until) {
    throw new UsageError(
      `--since ${options.value('since')} is later than --until ${options.value('until')}.`,
      'A duration counts back from now, and a time without a date means today.',
    );
  }
  return filter;
}

/** Returns the filter, and the status from whose time durations count back. Only the options in `times` are read as times. */
export async function historyFilter(
  context: CommandContext,
  options: GivenOptions,
  times: TimeOptions = ['since', 'until'],
): Promise<{ readonly filter: EventFilter; readonly status: StatusView }> {
  // An invalid time is a usage error even if the node cannot be reached.
  for (const name of times) timeOption(options, name, 'local');
  const status = await context.api().status();
  return { filter: filterAt(Date.parse(status.at), options, times), status };
}

/** The filter options that `events` and `outages` share. */
import type { EventFilter } from '@nyx/crm/contract';
import type { Command, GivenOptions } from './command.ts';
import { timeOption } from './time-of-text.ts';
import { UsageError } from './usage-error.ts';

export const HISTORY_OPTIONS: Command['options'] = {
  resource: { value: 'RESOURCE', help: 'Filter by this resource; a group or clone includes its members' },
  node: { value: 'NODE', help: 'Filter by this node' },
  since: { value: 'WHEN', help: 'Start at this local time or duration ago' },
  until: { value: 'WHEN', help: 'End at this local time or duration ago' },
};

/** Returns the filter. Durations count back from `now`, the node's time. Only the options in `times` are read as times. */
export function historyFilter(
  options: GivenOptions,
  now: string,
  times: readonly ('since' | 'until')[] = ['since', 'until'],
): EventFilter {
  const filter: EventFilter = {};
  for (const name of ['resource', 'node'] as const) {
    const value = options.value(name);
    if (value !== null) filter[name] = value;
  }
  for (const name of times) {
    const epochMs = timeOption(options, name, 'local', Date.parse(now));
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

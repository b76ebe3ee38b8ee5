/** `events` and `outages`: print the event log with each event's cause, either once or continuously. */
import { setTimeout as delay } from 'node:timers/promises';
import type { JournalEntry } from '@nyx/crm/contract';
import { isNyxError, parseDurationMs, printable } from '@nyx/foundation';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { eventLines } from '../screens/event-lines.ts';
import { timeOfText } from '../time-of-text.ts';
import { UsageError } from '../usage-error.ts';

const LAST_SHOWN = 20;
const RETRY_MS = 1000;

/** Where the output starts: after an event number, a duration ago, or at a point in time. */
type Since = { readonly seq: number } | { readonly agoMs: number } | { readonly epochMs: number };

const NO_TIME =
  'Use an event number (first column), 0 for all events, a duration (10min), or a time (03:00, "2026-12-24 03:00").';

/** Parses `--since`. Times are in UTC, like the timestamps of events. A time without a date means today. */
function sinceOption(options: GivenOptions): Since | null {
  const text = options.value('since');
  if (text === null) return null;
  if (/^\d{1,15}$/.test(text)) return { seq: Number(text) };
  const agoMs = parseDurationMs(text);
  if (agoMs !== null) return { agoMs };
  const epochMs = timeOfText(text);
  if (epochMs === null) throw new UsageError(`Invalid value for --since: ${text}.`, NO_TIME);
  return { epochMs };
}

/** Returns the number of the last event before `since`. */
async function eventBefore(context: CommandContext, since: Since, now: string): Promise<number> {
  if ('seq' in since) return since.seq;
  const fromMs = 'agoMs' in since ? Date.parse(now) - since.agoMs : since.epochMs;
  const { events: kept } = await context.api().events(0);
  return kept.findLast(({ at }) => Date.parse(at) < fromMs)?.seq ?? 0;
}

function show(context: CommandContext, asJson: boolean, entry: JournalEntry): void {
  const { terminal } = context;
  if (asJson) context.emit(entry);
  else for (const line of eventLines(entry, terminal)) terminal.print(line);
}

const printMissed = (context: CommandContext, oldest: number): void =>
  context.terminal.note(`Older events have been discarded. The oldest available event is ${oldest}.`);

/**
 * Prints the events after number `after` as they arrive. If the connection is lost, reconnects and resumes after the
 * last event received.
 */
async function follow(context: CommandContext, asJson: boolean, after: number): Promise<ExitCode> {
  let last = after;
  while (!context.signal.aborted) {
    try {
      for await (const event of context.api().followEvents(last, context.signal)) {
        if (event.type === 'missed') printMissed(context, event.oldest);
        else {
          last = event.entry.seq;
          show(context, asJson, event.entry);
        }
      }
    } catch (error) {
      if (!isNyxError(error) || error.code !== 'NYX_API_UNREACHABLE') throw error;
      context.terminal.note(`${error.message} Retrying.`);
      await delay(RETRY_MS, undefined, { signal: context.signal }).catch(() => {});
    }
  }
  return EXIT.done;
}

export const events: Command = {
  summary: 'Show the event log',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: {
    follow: { help: 'Keep printing new events until Ctrl-C' },
    since: { value: 'WHEN', help: 'Show events since this event number, time or duration ago; 0 shows all events' },
  },
  details: [
    `Without --since, shows the last ${LAST_SHOWN} events. An arrow followed by a number refers to the event that caused this one.`,
  ],
  examples: [
    'nyxctl events --follow',
    'nyxctl events --since 10min',
    'nyxctl events --since 0 --json | jq \'select(.kind == "failover")\'',
  ],
  async run(context, _given, options) {
    const asJson = options.has('json');
    const since = sinceOption(options);
    const { lastEvent, at, manager } = await context.api().status();
    const after = since === null ? Math.max(0, lastEvent - LAST_SHOWN) : await eventBefore(context, since, at);
    if (options.has('follow')) return follow(context, asJson, after);
    const { events: entries, missed, oldest } = await context.api().events(after);
    if (missed) printMissed(context, oldest);
    for (const entry of entries) show(context, asJson, entry);
    if (manager.state === 'joining' || manager.state === 'refused') {
      context.terminal.note(
        `This node is not a cluster member now, so its event log lacks newer events. Current state: ${printable(manager.reason)}`,
      );
    }
    if (since === null && after > 0 && !asJson) {
      context.terminal.note(context.terminal.noteStyles.dim('For older events: nyxctl events --since 0'));
    }
    return EXIT.done;
  },
};

export const outagesCommand: Command = {
  summary: 'Show the events of past outages',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: {},
  details: [
    'Each node keeps the events of up to 40 outages, even after they have been discarded from the event log. When there are more, it ' +
      'drops outages older than two weeks first, and then the shortest ones.',
  ],
  examples: [],
  async run(context, _given, options) {
    const entries = await context.api().outages();
    if (entries.length === 0)
      context.terminal.note('This node has no record of past outages. For the current state: nyxctl status');
    const asJson = options.has('json');
    for (const [index, entry] of entries.entries()) {
      const day = entry.at.slice(0, 10);
      if (!asJson && !entries[index - 1]?.at.startsWith(day)) context.terminal.print(day);
      show(context, asJson, entry);
    }
    return EXIT.done;
  },
};

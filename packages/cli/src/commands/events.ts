/** `events` and `outages`: print the event log with each event's cause, either once or continuously. */
import { setTimeout as delay } from 'node:timers/promises';
import type { JournalEntry } from '@nyx/crm/contract';
import { isNyxError, parseDurationMs, printable } from '@nyx/foundation';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { eventLines } from '../screens/event-lines.ts';
import { UsageError } from '../usage-error.ts';

const LAST_SHOWN = 20;
const RETRY_MS = 1000;

/** Where the output starts: after an event number, a duration ago, or at a point in time. */
type Since = { readonly seq: number } | { readonly agoMs: number } | { readonly epochMs: number };

const NO_TIME =
  'Write the number in the first column, 0 for all, how long ago (10min), or a time: 03:00, "2026-12-24 03:00".';

/** Parses `--since`. Times are in UTC, like the timestamps of events. A time without a date means today. */
function sinceOption(options: GivenOptions): Since | null {
  const text = options.value('since');
  if (text === null) return null;
  if (/^\d{1,15}$/.test(text)) return { seq: Number(text) };
  const agoMs = parseDurationMs(text);
  if (agoMs !== null) return { agoMs };
  const [, day = new Date().toISOString().slice(0, 10), time] =
    /^(?:(\d{4}-\d\d-\d\d)[ T])?(\d\d:\d\d(?::\d\d(?:\.\d+)?)?)Z?$/.exec(text) ?? [];
  const epochMs = Date.parse(`${day}T${time}Z`);
  if (Number.isNaN(epochMs)) throw new UsageError(`--since ${text} is no event and no time.`, NO_TIME);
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
  if (asJson) terminal.print(JSON.stringify(entry));
  else for (const line of eventLines(entry, terminal)) terminal.print(line);
}

const tellMissed = (context: CommandContext, oldest: number): void =>
  context.terminal.note(`Older events are no longer kept; the oldest is ${oldest}.`);

/**
 * Prints the events after number `after` as they arrive. If the connection is lost, reconnects and resumes after the
 * last event received.
 */
async function follow(context: CommandContext, asJson: boolean, after: number): Promise<ExitCode> {
  let last = after;
  while (!context.signal.aborted) {
    try {
      for await (const event of context.api().followEvents(last, context.signal)) {
        if (event.type === 'missed') tellMissed(context, event.oldest);
        else {
          last = event.entry.seq;
          show(context, asJson, event.entry);
        }
      }
    } catch (error) {
      if (!isNyxError(error) || error.code !== 'NYX_API_UNREACHABLE') throw error;
      context.terminal.note(`${error.message} Trying again.`);
      await delay(RETRY_MS, undefined, { signal: context.signal }).catch(() => {});
    }
  }
  return EXIT.done;
}

export const events: Command = {
  summary: 'Show what happened, in order, with causes',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: {
    follow: { help: 'Go on with each new event; end with Ctrl-C' },
    since: { value: 'WHEN', help: 'Only events after a number, a time or a while ago; 0: all that are kept' },
    json: { help: 'Print each event as one line of JSON' },
  },
  details: [`Without --since: the last ${LAST_SHOWN}. An arrow and a number name the event that led to this one.`],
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
    if (missed) tellMissed(context, oldest);
    for (const entry of entries) show(context, asJson, entry);
    if (manager.state === 'joining' || manager.state === 'refused') {
      context.terminal.note(`The journal ends where this node last took part. Now: ${printable(manager.reason)}`);
    }
    if (since === null && after > 0 && !asJson) {
      context.terminal.note(context.terminal.noteStyles.dim('Older ones: nyxctl events --since 0'));
    }
    return EXIT.done;
  },
};

export const outagesCommand: Command = {
  summary: 'Show earlier outages, from cause to end',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: { json: { help: 'Print each event as one line of JSON' } },
  details: ['Each node keeps the events of 40 outages, also when newer events have taken their place in the journal.'],
  examples: [],
  async run(context, _given, options) {
    const entries = await context.api().outages();
    if (entries.length === 0)
      context.terminal.note('This node knows of no outage that is over. What is so now: nyxctl status');
    const asJson = options.has('json');
    for (const [index, entry] of entries.entries()) {
      const day = entry.at.slice(0, 10);
      if (!asJson && !entries[index - 1]?.at.startsWith(day)) context.terminal.print(day);
      show(context, asJson, entry);
    }
    return EXIT.done;
  },
};

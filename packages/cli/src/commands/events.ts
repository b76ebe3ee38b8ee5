/** `events`: prints the event log with each event's cause, either once or continuously. */
import { setTimeout as delay } from 'node:timers/promises';
import type { EventFilter, JournalEntry } from '@nyx/contract';
import { isNyxError, printableMessage } from '@nyx/foundation';
import { HISTORY_OPTIONS, historyFilter } from '../arguments/history-options.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { eventLines } from '../screens/event-lines.ts';
import { localDate } from '../screens/text.ts';

const LAST_SHOWN = 20;
const RETRY_MS = 1000;

/** The longest delay that a timer supports. */
const TIMER_MAX_MS = 2 ** 31 - 1;

type Printer = (entry: JournalEntry) => void;

/** The lines have only the time of day, so the date is printed wherever it changes, starting from that of `now`. */
function printer(context: CommandContext, asJson: boolean, now: string): Printer {
  const { terminal } = context;
  let day = localDate(now);
  return (entry) => {
    if (asJson) return context.emit(entry);
    if (localDate(entry.at) !== day) terminal.print(terminal.styles.dim(localDate(entry.at)));
    day = localDate(entry.at);
    for (const line of eventLines(entry, terminal)) terminal.print(line);
  };
}

const printMissed = (context: CommandContext, oldest: number): void =>
  context.terminal.note(`Older events have been discarded. The oldest available event is ${oldest}.`);

/**
 * Prints the events after number `after` as they arrive. If the connection is lost, reconnects and resumes after the
 * last event received.
 */
async function follow(context: CommandContext, show: Printer, after: number, filter: EventFilter): Promise<ExitCode> {
  let last = after;
  while (!context.signal.aborted) {
    try {
      for await (const event of context.api().followEvents(last, context.signal, filter)) {
        if (event.type === 'missed') printMissed(context, event.oldest);
        else {
          last = event.entry.seq;
          show(event.entry);
        }
      }
    } catch (error) {
      // A manager that is shutting down answers with 503.
      if (!isNyxError(error) || (error.code !== 'NYX_API_UNREACHABLE' && error.data.status !== 503)) throw error;
      context.terminal.note(`${error.message} Retrying.`);
      await delay(RETRY_MS, undefined, { signal: context.signal }).catch(() => {});
    }
  }
  return EXIT.done;
}

export const events: Command = {
  argumentsUsage: '',
  options: {
    follow: { help: 'Keep printing new events until Ctrl-C' },
    ...HISTORY_OPTIONS,
    since: {
      value: 'WHEN',
      help: 'Start after this event number, or at this local time or duration ago; 0 shows all events',
    },
  },
  details: [
    `Without --since, shows the last ${LAST_SHOWN} matching events. An arrow followed by a number refers to the event that caused this one.`,
  ],
  examples: [
    'nyxctl events --follow',
    'nyxctl events --since 10min',
    'nyxctl events --resource nyx-service --since 2h --until 1h',
    'nyxctl events --since 0 --json | jq \'select(.kind == "failover")\'',
  ],
  async run(context, _given, options) {
    const asJson = options.has('json');
    const since = options.value('since');
    const isNumber = /^\d{1,15}$/.test(since ?? '');
    const after = isNumber ? Number(since) : 0;
    const { filter, status } = await historyFilter(context, options, isNumber ? ['until'] : ['since', 'until']);
    const { at, manager } = status;
    const { events: found, missed, oldest } = await context.api().events(after, filter);
    const entries = since === null ? found.slice(-LAST_SHOWN) : found;
    if (missed) printMissed(context, oldest);
    const show = printer(context, asJson, at);
    for (const entry of entries) show(entry);
    const leftMs = filter.until ? Date.parse(filter.until) - Date.parse(at) : Number.POSITIVE_INFINITY;
    if (options.has('follow') && leftMs > 0) {
      const signal = AbortSignal.any([context.signal, ...(leftMs > TIMER_MAX_MS ? [] : [AbortSignal.timeout(leftMs)])]);
      return follow({ ...context, signal }, show, entries.at(-1)?.seq ?? after, filter);
    }
    if (entries.length === 0 && !asJson) context.terminal.note('No matching events.');
    if (manager.state === 'joining' || manager.state === 'refused') {
      context.terminal.note(
        `This node is not a cluster member now, so its event log lacks newer events. Current state: ${printableMessage(manager.reason)}`,
      );
    }
    if (entries.length < found.length && !asJson) {
      context.terminal.note(context.terminal.noteStyles.dim('For older events, add: --since 0'));
    }
    return EXIT.done;
  },
};

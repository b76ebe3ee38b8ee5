/** Option parsing and help text for `pnpm bench:failover`. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { NyxError } from '@nyx/foundation';
import type { PowerDevices } from './bed.ts';
import { type Contender, EVENTS, type EventName } from './contender.ts';
import { KEEPALIVED } from './keepalived.ts';
import { NYX, nyxWith } from './nyx.ts';
import { PACEMAKER } from './pacemaker.ts';

const ALL: readonly Contender[] = [...NYX, ...KEEPALIVED, ...PACEMAKER];
const RUNS = 3;
const RUNS_MAX = 1000;
const MINUTES_MAX = 10_000;
export const DEVICES: PowerDevices = { usualMs: 20, slowMs: 2_000 };

const namesIn = (contenders: readonly Contender[]): string =>
  `                      ${contenders.map(({ name }) => name).join(', ')}`;

export const HELP = `pnpm bench:failover: how long a service is away, with Nyx and with others on the same nodes

  --runs N            how many turns everybody has (${RUNS})
  --minutes N         no turn begins after so many minutes, once everybody has had one
  --only NAME,...     nyx, keepalived, pacemaker, or single ones of
${[NYX, KEEPALIVED, PACEMAKER].map(namesIn).join(',\n')}
  --events NAME,...   not all of link-cut, nginx-killed, switchover, failover and failover-slow-device
  --config FILE       another cluster configuration for Nyx than the lab's own
  --fencing-takes S   one power device that takes S whole seconds, instead of one with 20 ms and one with 2 s
  --strict            fail where a promise is not kept: for a quiet machine
  --json              one JSON line on standard output, numbers in milliseconds

In each turn one link of the ring is cut, nginx is killed, the service is moved, and the power of its node is cut.
An outage is the longest gap between right answers to HTTP requests, each a new connection, one every 10 ms,
none waiting for another, a right answer naming the node that served it; and between answers to pings.

On a busy machine with two processors a turn of everybody takes a quarter of an hour, and one of nyx-default two minutes;
on a quiet one much less. keepalived, Corosync and Pacemaker are installed from Debian's packages where they are
missing; nothing of them is started or enabled on this machine.

Exit status: 0 every takeover of Nyx was as it must be, 1 not, 2 usage, 3 packages are missing.
`;

export interface BenchOptions {
  readonly runs: number;
  readonly minutes: number;
  readonly contenders: readonly Contender[];
  readonly devices: PowerDevices;
  /** The events to measure. Each product runs only those that apply to it. */
  readonly events: readonly EventName[];
  readonly strict: boolean;
  readonly json: boolean;
}

const usage = (message: string) => new NyxError('NYX_LAB_USAGE', message, { remedy: 'See pnpm bench:failover --help' });

function wholeNumber(name: string, text: string | undefined, unless: number, min: number, max: number): number {
  if (text === undefined) return unless;
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= min && value <= max) return value;
  throw usage(`--${name} must be a whole number from ${min} to ${max}, not ${text}`);
}

/** Returns the contenders that `only` selects by name or by product, in the order of `all`. */
function chosen(all: readonly Contender[], only: string | undefined): readonly Contender[] {
  if (only === undefined) return all;
  const names = only.split(',');
  const unknown = names.find((name) => !all.some((each) => each.name === name || each.system === name));
  if (unknown !== undefined) throw usage(`--only: there is no ${unknown}`);
  return all.filter(({ name, system }) => names.includes(name) || names.includes(system));
}

/**
 * Returns the selected events. With `--fencing-takes` there is only one fence device, so `failover-slow-device` is
 * dropped.
 */
function chosenEvents(named: string | undefined, hasOneDevice: boolean): readonly EventName[] {
  const names = named?.split(',') ?? EVENTS;
  const unknown = names.find((name) => !EVENTS.some((event) => event === name));
  if (unknown !== undefined) throw usage(`--events: there is no ${unknown}`);
  const found = EVENTS.filter((event) => names.includes(event) && !(hasOneDevice && event === 'failover-slow-device'));
  if (found.length === 0) throw usage('--fencing-takes leaves no slow device beside its own: name another event');
  return found;
}

/** Parses the arguments. Throws NYX_LAB_USAGE if they are invalid. */
export function parseOptions(words: readonly string[]): BenchOptions | 'help' {
  const options = {
    runs: { type: 'string' },
    minutes: { type: 'string' },
    only: { type: 'string' },
    events: { type: 'string' },
    'fencing-takes': { type: 'string' },
    config: { type: 'string' },
    strict: { type: 'boolean' },
    json: { type: 'boolean' },
    help: { type: 'boolean', short: 'h' },
  } as const;
  let values: ReturnType<typeof parseArgs<{ options: typeof options }>>['values'];
  try {
    values = parseArgs({ args: [...words], options }).values;
  } catch (error) {
    throw usage((error as Error).message);
  }
  if (values.help) return 'help';
  const all =
    values.config === undefined
      ? ALL
      : [nyxWith('nyx-configured', readFileSync(values.config, 'utf8')), ...KEEPALIVED, ...PACEMAKER];
  const takes = values['fencing-takes'];
  const takesMs = 1000 * wholeNumber('fencing-takes', takes, 0, 0, 600);
  return {
    runs: wholeNumber('runs', values.runs, RUNS, 1, RUNS_MAX),
    minutes: wholeNumber('minutes', values.minutes, MINUTES_MAX, 1, MINUTES_MAX),
    contenders: chosen(all, values.only),
    devices: takes === undefined ? DEVICES : { usualMs: takesMs, slowMs: takesMs },
    events: chosenEvents(values.events, takes !== undefined),
    strict: values.strict === true,
    json: values.json === true,
  };
}

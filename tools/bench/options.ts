/** Option parsing and help text for `pnpm bench failover`. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { NyxError } from '@nyx/foundation';
import { type Entrant, EVENTS, type EventName, stackOf } from './contender.ts';
import { WITH_DRBD } from './guests.ts';
import { KEEPALIVED } from './keepalived.ts';
import { NYX, NYX_IPMI, nyxWith } from './nyx.ts';
import { PACEMAKER, PACEMAKER_IPMI } from './pacemaker.ts';
import type { PowerDevices } from './testbed.ts';

const GROUPS = [[...NYX_IPMI, ...PACEMAKER_IPMI], WITH_DRBD, NYX, KEEPALIVED, PACEMAKER];
const ALL: readonly Entrant[] = GROUPS.flat();
const RUNS = 3;
const RUNS_MAX = 1000;
const MINUTES_MAX = 10_000;
export const DEVICES: PowerDevices = { usualMs: 20, slowMs: 2_000 };

const namesIn = (contenders: readonly Entrant[]): string =>
  `                      ${contenders.map(({ name }) => name).join(', ')}`;

export const HELP = `pnpm bench failover: measure service downtime with Nyx, keepalived and Pacemaker

  --runs N            Number of runs per configuration (default: ${RUNS})
  --minutes N         Start no new run after N minutes; every configuration still runs at least once
  --only NAME,...     Measure only these products (nyx, keepalived, pacemaker), stacks (ipmi, drbd, ideal)
                      or configurations:
${GROUPS.map(namesIn).join(',\n')}
  --events NAME,...   Measure only these events: link-cut, nginx-killed, switchover, failover, failover-slow-device
  --config FILE       Use this Nyx configuration instead of the lab's default
  --fencing-takes S   Use one fence device that takes S whole seconds (default: one of 20 ms and one of 2 s)
  --strict            Fail if a downtime target is missed; use on an idle machine
  --json              Print the results as one JSON line, with times in milliseconds

Each run cuts one cluster link, kills nginx, moves the service, and cuts the power of the active node.
Downtime is the longest gap between valid HTTP responses. The client sends a request every 10 ms on a new
connection, without waiting for earlier ones. A valid response names the node that served it. Ping is measured too.

The stack ipmi fences with fence_ipmilan through simulated BMCs. The stack drbd adds a DRBD volume, and runs in
user-mode Linux guests. The stack ideal fences with the lab's own agent, which costs almost no time.

On a busy 2-CPU machine, one run of all configurations takes about 20 minutes, and one run of nyx-default about
2 minutes. An idle machine is much faster. Missing Debian packages are installed, but their services are not started or
enabled on this machine.

Exit status: 0 all runs ended and Nyx passed its checks, 1 failure, 2 usage error, 3 missing packages.
`;

export interface BenchOptions {
  readonly runs: number;
  readonly minutes: number;
  readonly contenders: readonly Entrant[];
  readonly devices: PowerDevices;
  /** The events to measure. Each product runs only those that apply to it. */
  readonly events: readonly EventName[];
  readonly strict: boolean;
  readonly json: boolean;
}

const usage = (message: string) => new NyxError('NYX_LAB_USAGE', message, { remedy: 'See pnpm bench failover --help' });

function wholeNumber(name: string, text: string | undefined, unless: number, min: number, max: number): number {
  if (text === undefined) return unless;
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= min && value <= max) return value;
  throw usage(`--${name} must be a whole number from ${min} to ${max}, not ${text}`);
}

/** Returns the contenders that `only` selects by name, product or stack, in the order of `all`. */
function chosen(all: readonly Entrant[], only: string | undefined): readonly Entrant[] {
  if (only === undefined) return all;
  const names = only.split(',');
  const wordsFor = ({ name, system }: Entrant): readonly string[] => [name, system, stackOf(name)];
  const unknown = names.find((name) => !all.flatMap(wordsFor).includes(name));
  if (unknown !== undefined) throw usage(`--only: unknown product or configuration ${unknown}`);
  return all.filter((each) => wordsFor(each).some((word) => names.includes(word)));
}

/**
 * Returns the selected events. With `--fencing-takes` there is only one fence device, so `failover-slow-device` is
 * dropped.
 */
function chosenEvents(named: string | undefined, hasOneDevice: boolean): readonly EventName[] {
  const names = named?.split(',') ?? EVENTS;
  const unknown = names.find((name) => !EVENTS.some((event) => event === name));
  if (unknown !== undefined) throw usage(`--events: unknown event ${unknown}`);
  const found = EVENTS.filter((event) => names.includes(event) && !(hasOneDevice && event === 'failover-slow-device'));
  if (found.length === 0)
    throw usage('failover-slow-device cannot be combined with --fencing-takes; select another event');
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

/** Runs the benchmarked products in alternation, and collects every measurement. */
import { loadavg } from 'node:os';
import type { LabDirectory } from '../lab/lab-directory.ts';
import { type EventName, runsInLab, type System, stackOf } from './contender.ts';
import { turnInGuests } from './guests.ts';
import type { BenchOptions } from './options.ts';
import { type Measurement, Testbed } from './testbed.ts';

export interface Figure extends Measurement {
  readonly contender: string;
  readonly system: System;
  readonly event: EventName;
  readonly run: number;
  /** The one-minute load average of this machine at the time of the measurement. */
  readonly load: number;
}

/** A run that was aborted, with the reason. Measurements taken before the abort still count. */
export interface BrokenTurn {
  readonly contender: string;
  readonly system: System;
  readonly run: number;
  readonly reason: string;
}

export interface Figures {
  readonly figures: readonly Figure[];
  readonly broken: readonly BrokenTurn[];
}

export async function measureInTurns(
  directory: LabDirectory,
  options: Pick<BenchOptions, 'runs' | 'minutes' | 'contenders' | 'devices' | 'events'>,
  say: (line: string) => void,
): Promise<Figures> {
  const figures: Figure[] = [];
  const broken: BrokenTurn[] = [];
  const untilMs = performance.now() + options.minutes * 60_000;
  const hasBmcs = options.contenders.some(({ name }) => stackOf(name) === 'ipmi');
  let testbed: Testbed | undefined;
  for (let run = 1; run <= options.runs; run += 1) {
    // Reverse the order on every other run, so that a rising or falling load affects all products alike.
    for (const contender of run % 2 === 1 ? options.contenders : options.contenders.toReversed()) {
      if (run > 1 && performance.now() > untilMs) return { figures, broken };
      const { name, system } = contender;
      const events = contender.events.filter((event) => options.events.includes(event));
      if (events.length === 0) continue;
      const onMeasurement = (event: EventName, measurement: Measurement) => {
        const load = Math.round(10 * (loadavg()[0] ?? 0)) / 10;
        figures.push({ contender: name, system, event, run, load, ...measurement });
        const fault = measurement.fault === null ? '' : `  ${measurement.fault}`;
        const outage = `${String(measurement.httpOutageMs).padStart(7)} ms HTTP outage`;
        say(`${String(run).padStart(3)}  ${name.padEnd(27)}${event.padEnd(22)}${outage}  load ${load}${fault}`);
      };
      try {
        if (runsInLab(contender)) {
          testbed ??= await Testbed.begin(directory, options.devices, hasBmcs);
          await testbed.turn(contender, events, onMeasurement);
        } else await turnInGuests(contender, events, onMeasurement, say);
      } catch (error) {
        const reason = error instanceof Error ? error.message : String(error);
        broken.push({ contender: name, system, run, reason });
        say(`${String(run).padStart(3)}  ${name.padEnd(27)}run aborted: ${reason}`);
      }
    }
  }
  return { figures, broken };
}

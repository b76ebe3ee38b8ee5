/** Lays out the phases of an incident on one linear time axis. */
import type { IncidentPhase } from '@nyx/contract';

/** `start` and `width` are fractions of the axis. */
interface Bar {
  readonly phase: IncidentPhase;
  readonly durationMs: number;
  readonly start: number;
  readonly width: number;
}

interface Lane {
  /** The phase that names the lane. */
  readonly phase: IncidentPhase;
  readonly totalMs: number;
  readonly bars: readonly Bar[];
}

/** With more distinct operations than this, they are drawn in the lane of their service. */
const OPERATION_LANES_MAX = 10;
const INTERVALS_MAX = 4;
const UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1000],
] as const;

/** Returns the smallest of 1, 2, 5, 10, 20, ... that is at least `value`. */
export function roundedUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return power * ([1, 2, 5].find((factor) => factor * power >= value) ?? 10);
}

/** Returns the lanes and the ticks of the axis, which starts with the first phase. An open phase ends at `nowMs`. */
export function timelineOf(phases: readonly IncidentPhase[], nowMs: number) {
  const endOf = ({ endedAt }: IncidentPhase): number => (endedAt === null ? nowMs : Date.parse(endedAt));
  const originMs = Math.min(...phases.map(({ startedAt }) => Date.parse(startedAt)));
  const spanMs = Math.max(1, ...phases.map((phase) => endOf(phase) - originMs));
  const bars = phases.map((phase): Bar => {
    const startMs = Date.parse(phase.startedAt);
    const durationMs = Math.max(0, endOf(phase) - startMs);
    return { phase, durationMs, start: (startMs - originMs) / spanMs, width: durationMs / spanMs };
  });
  const keyOf = ({ kind, subject, operation }: IncidentPhase): string => `${kind} ${subject} ${operation}`;
  const isDense = new Set(phases.filter(({ kind }) => kind === 'operation').map(keyOf)).size > OPERATION_LANES_MAX;
  const grouped = Map.groupBy(bars, ({ phase }) => (isDense && phase.service) || keyOf(phase));
  const lanes = [...grouped.values()].flatMap((own): Lane[] => {
    const outages = own.filter(({ phase }) => phase.kind === 'outage');
    const counted = outages.length > 0 ? outages : own;
    const totalMs = counted.reduce((sum, { durationMs }) => sum + durationMs, 0);
    return counted.slice(0, 1).map(({ phase }) => ({
      phase: isDense && phase.service ? { ...phase, subject: phase.service, operation: '' } : phase,
      totalMs,
      bars: own,
    }));
  });
  const [unit, unitMs] = UNITS.find(([, ms]) => spanMs >= 2 * ms) ?? (['ms', 1] as const);
  const step = roundedUp(spanMs / unitMs / INTERVALS_MAX);
  const ticks = Array.from({ length: 1 + Math.floor(spanMs / unitMs / step) }, (_, index) => ({
    value: index * step,
    position: (index * step * unitMs) / spanMs,
  }));
  // The downtimes come last, as the result of the phases above them.
  lanes.sort((one, other) => Number(one.phase.kind === 'outage') - Number(other.phase.kind === 'outage'));
  return { originMs, lanes, ticks, unit };
}

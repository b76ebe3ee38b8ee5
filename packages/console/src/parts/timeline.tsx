/** The timeline of an incident, drawn to scale. Labels are outside the bars, so that they cannot widen them. */
import type { IncidentPhase } from '@nyx/contract';
import { nodeMs } from '../live.ts';
import { timelineOf } from '../model/timeline.ts';
import { historyTexts } from '../texts/history.ts';
import { texts } from '../texts/index.ts';
import { duration, secondsOf } from '../texts/times.ts';

export function phaseLabel({ kind, subject, operation }: IncidentPhase): string {
  const { phases } = historyTexts();
  return `${phases[operation || kind] ?? operation}: ${subject}`;
}

export function Timeline({ phases }: { readonly phases: readonly IncidentPhase[] }) {
  // Reading the clock makes the component redraw with it, which only an open phase needs.
  const nowMs = phases.some(({ endedAt }) => endedAt === null) ? nodeMs.value : 0;
  const { originMs, lanes, ticks, unit } = timelineOf(phases, nowMs);
  return (
    <ol class="timeline" style={{ '--tick': ticks[1]?.position ?? 1 }}>
      {lanes.map(({ phase, totalMs, bars }) => (
        <li key={phaseLabel(phase)}>
          <span>{phaseLabel(phase)}</span>
          <div class="track">
            {bars.map((bar, index) => (
              <i
                key={index}
                data-kind={bar.phase.failed ? 'failed' : bar.phase.kind}
                title={`${phaseLabel(bar.phase)}, ${secondsOf(bar.phase.startedAt)}, ${duration(bar.durationMs)}`}
                style={{ left: `${100 * bar.start}%`, width: `${100 * bar.width}%` }}
              />
            ))}
          </div>
          <b>{duration(totalMs)}</b>
        </li>
      ))}
      <li class="axis" aria-hidden="true">
        <div class="track">
          {ticks.map(({ value, position }) => (
            <small key={value} style={{ '--at': position }}>
              {value === 0 ? secondsOf(originMs) : `+${value} ${texts().units[unit]}`}
            </small>
          ))}
        </div>
      </li>
    </ol>
  );
}

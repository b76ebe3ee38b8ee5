/** The timeline of an outage, in which the width of each phase reflects its duration. */
import type { OutagePhase } from '../model/incidents.ts';
import { labelOf } from '../texts/incidents.ts';
import { duration } from '../texts/times.ts';

export const Timeline = ({ parts }: { readonly parts: readonly OutagePhase[] }) =>
  parts.length < 2 ? null : (
    <ol class="timeline">
      {parts.map((part, index) => (
        <li
          key={`${part.kind} ${part.subject} ${part.operation} ${index}`}
          data-kind={part.kind}
          style={{
            '--share': Math.max(1, part.durationMs) / Math.max(1, ...parts.map(({ durationMs }) => durationMs)),
          }}
        >
          <span>{labelOf(part)}</span>
          <b>{duration(part.durationMs)}</b>
        </li>
      ))}
    </ol>
  );

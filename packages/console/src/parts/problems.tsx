/** Shows the problems of the manager's verdict, each with its cause, its next step and its acknowledgment. */

import type { ClusterVerdict, Countdown, HealthProblem, StatusView } from '@nyx/contract';
import { quoted } from '@nyx/foundation/printable';
import { minuteMs, nodeMs, silentS } from '../live.ts';
import { ACTS } from '../model/acts.ts';
import { toneOfHealth } from '../model/placement.ts';
import { texts } from '../texts/index.ts';
import { zonedMoment } from '../texts/times.ts';
import { ActButton, StepButton } from './act-buttons.tsx';
import { Steps } from './commands.tsx';

/** Divides the problems between the banner, which shows `first`, and the lists below the diagram. */
export function divideProblems({ problems }: ClusterVerdict) {
  const [first, ...others] = problems.filter(({ acknowledgment }) => acknowledgment === null);
  return { first, others, acknowledged: problems.filter(({ acknowledgment }) => acknowledgment !== null) };
}

interface ProblemProperties {
  readonly status: StatusView;
  readonly problem: HealthProblem;
  /** True if the next step is the main button of the screen. */
  readonly isMain?: boolean;
}

function RemainingTime({ label, endsAt }: Countdown) {
  const leftS = Math.max(0, Math.ceil((Date.parse(endsAt) - nodeMs.value) / 1000));
  return (
    <p class="countdown" role="timer">
      {label} <b>{`${leftS} ${texts().units.s}`}</b>
    </p>
  );
}

export function ProblemDetails({ status, problem, isMain = false }: ProblemProperties) {
  const { summary, cause, countdown, nextStep, details, acknowledgeable, acknowledgment: known } = problem;
  // A prominent button would invite a colleague to end a standby while the node is being patched.
  const isPlannedWork = problem.id.startsWith('standby');
  return (
    <div class="problem" data-tone={known ? 'none' : toneOfHealth(problem)}>
      {isMain && status.verdict.headline.includes(summary) ? null : <p class="summary">{summary}</p>}
      {cause === null ? null : <p class="cause">{cause}</p>}
      {countdown && silentS.value === 0 ? <RemainingTime {...countdown} /> : null}
      {countdown && !nextStep ? <p class="muted">{texts().problems.noAction}</p> : null}
      {known ? (
        <p>{texts().problems.acknowledgedBy(known.by, zonedMoment(known.at, minuteMs.value), quoted(known.reason))}</p>
      ) : (
        nextStep && <Steps steps={nextStep.steps} />
      )}
      <div class="acts" data-step={nextStep?.action?.type}>
        {nextStep?.action && !known ? <StepButton action={nextStep.action} isMain={isMain && !isPlannedWork} /> : null}
        {acknowledgeable || known ? <ActButton act={ACTS[known ? 'unacknowledge' : 'acknowledge'](problem)} /> : null}
      </div>
      {details ? (
        <details>
          <summary>{texts().problems.details}</summary>
          <p class="muted">{details}</p>
        </details>
      ) : null}
    </div>
  );
}

export function ProblemLists({ status }: { readonly status: StatusView }) {
  const problems = divideProblems(status.verdict);
  const lists = (['others', 'acknowledged'] as const).filter((list) => problems[list].length > 0);
  return (
    <div id="problems" tabIndex={-1}>
      {lists.map((list) => (
        <section key={list} class="problems">
          <h2>{texts().problems[list]}</h2>
          {problems[list].map((problem) => (
            <ProblemDetails key={problem.id} status={status} problem={problem} />
          ))}
        </section>
      ))}
    </div>
  );
}

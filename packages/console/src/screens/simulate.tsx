/** The Simulate screen: shows how the cluster would react to each single failure, without changing anything. */
import type { StatusView, WhatIfAnswer } from '@nyx/crm/contract';
import { useEffect, useState } from 'preact/hooks';
import { assumedStatus } from '../model/assumed.ts';
import { ClusterDiagram } from '../parts/cluster-diagram.tsx';
import { ApiError, post } from '../session.ts';
import { texts } from '../texts/index.ts';

interface Question {
  readonly title: string;
  readonly assume: string;
}

const RETRY_MS = 1000;

/** Retries until the node responds, because a phone that switches networks loses its pending requests. */
async function ask(assume: string, signal: AbortSignal): Promise<WhatIfAnswer> {
  for (;;) {
    try {
      return await post<WhatIfAnswer>('what-if', { assume: [assume] }, signal);
    } catch (error) {
      if (!(error instanceof ApiError) || error.status !== 0) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

const deathOf = (node: string): string => `node ${node} lost`;

/**
 * Lists the failures to simulate: the loss of each node, the failure of each running resource, and the loss of quorum.
 */
function failuresOf({ nodes, witness, resources }: StatusView): readonly Question[] {
  const t = texts().simulate;
  const present = nodes.filter(({ state }) => state === 'online' || state === 'standby');
  return [
    ...present.map(({ name }) => ({ title: t.dies(name), assume: deathOf(name) })),
    ...resources.flatMap(({ id, node, state }) =>
      node === null || state !== 'started' ? [] : [{ title: t.fails(id, node), assume: `${id} failed on ${node}` }],
    ),
    ...(witness ? [{ title: t.witnessDown, assume: 'witness down' }] : []),
    { title: t.quorum, assume: 'quorum lost' },
  ];
}

/** Returns the services that run now but would not run after the simulated failure. */
const lostBy = ({ differences }: WhatIfAnswer): readonly string[] =>
  differences.filter(({ runsBefore, runsAfter }) => runsBefore && !runsAfter).map(({ resource }) => resource);

type Gap = NonNullable<StatusView['takeoverGaps']>[number];

/**
 * Returns the known problem, if any, that would prevent a real failover although the simulated one succeeds. The
 * simulation assumes that fence devices work.
 */
function gapOf({ takeoverGaps }: StatusView, assume: string, answers: Answers): Gap | undefined {
  const answer = answers.get(assume);
  if (answer === undefined || answer instanceof ApiError) return undefined;
  const lost = lostBy(answer);
  return takeoverGaps?.find(
    ({ node, resources }) => deathOf(node) === assume && resources.some((resource) => !lost.includes(resource)),
  );
}

type Answers = ReadonlyMap<string, WhatIfAnswer | ApiError>;

/** Runs the simulations one at a time, to limit the load on the node, and returns the results so far. */
function useAnswers(questions: readonly Question[], version: number): Answers {
  const [answers, setAnswers] = useState<Answers>(new Map());
  const asked = questions.map(({ assume }) => assume).join('\n');
  useEffect(() => {
    const own = new AbortController();
    const askAll = async (): Promise<void> => {
      for (const assume of asked.split('\n')) {
        const answer = await ask(assume, own.signal).catch((error) => {
          if (error instanceof ApiError) return error;
          throw error;
        });
        setAnswers((before) => new Map(before).set(assume, answer));
      }
    };
    setAnswers(new Map());
    askAll().catch(() => {});
    return () => own.abort();
  }, [asked, version]);
  return answers;
}

interface RowProperties {
  readonly title: string;
  readonly answer: WhatIfAnswer | ApiError | undefined;
  readonly gap: Gap | undefined;
  readonly isChosen: boolean;
  readonly choose: () => void;
}

function Row({ title, answer, gap, isChosen, choose }: RowProperties) {
  const t = texts().simulate;
  const lost = answer === undefined || answer instanceof ApiError ? [] : (gap?.resources ?? lostBy(answer));
  const words = (): string => {
    if (answer === undefined) return '';
    if (answer instanceof ApiError) return answer.message;
    if (lost.length > 0) return `${lost.join(', ')} ${t.stops}`;
    return answer.summary.some(({ fenceOperation }) => fenceOperation === null) ? t.recovers : t.survives;
  };
  return (
    <tr aria-busy={answer === undefined}>
      <th scope="row">
        <button type="button" aria-pressed={isChosen} onClick={choose}>
          {title}
        </button>
      </th>
      <td data-tone={answer === undefined || answer instanceof ApiError ? 'none' : lost.length > 0 ? 'bad' : 'good'}>
        {words()}
      </td>
    </tr>
  );
}

const Answer = ({ answer }: { readonly answer: WhatIfAnswer }) => {
  const t = texts();
  const { assumed, differences, changes, blocked } = answer;
  return (
    <section class="answer" aria-live="polite">
      <h2>{assumed.join('; ')}</h2>
      {differences.length === 0 ? <p>{t.simulate.unchanged}</p> : null}
      {answer.witness && <p>{answer.witness}.</p>}
      <ul class="moves">
        {differences.map(({ resource, before, after, runsAfter }) => (
          <li key={resource} data-tone={runsAfter ? 'good' : 'bad'}>
            <b>{resource}</b>
            <span>{before}</span>
            <span aria-hidden="true">→</span>
            <span>{after}</span>
          </li>
        ))}
      </ul>
      {changes.length === 0 ? null : (
        <>
          <h3>{t.simulate.then}</h3>
          <ol class="plan">
            {changes.map((change) => (
              <li key={change}>{change}</li>
            ))}
          </ol>
        </>
      )}
      {blocked.map(({ resource, sentence }) => (
        <p key={resource} class="refusal">
          {t.ask.stays(resource, sentence)}
        </p>
      ))}
    </section>
  );
};

export function SimulateScreen({ status }: { readonly status: StatusView }) {
  const t = texts().simulate;
  const questions = failuresOf(status);
  const answers = useAnswers(questions, status.configuration.version);
  const [chosen, setChosen] = useState('');
  const answer = answers.get(chosen);
  const gap = gapOf(status, chosen, answers);
  const drawn = gap || answer === undefined || answer instanceof ApiError ? null : answer;
  const dead = status.nodes.find(({ name }) => deathOf(name) === chosen)?.name;
  const toggle = (assume: string): void => setChosen(chosen === assume ? '' : assume);
  const footOf = (node: string) =>
    questions.some(({ assume }) => assume === deathOf(node)) ? (
      <button type="button" onClick={() => toggle(deathOf(node))}>
        {chosen === deathOf(node) ? t.asItIs : t.onHost}
      </button>
    ) : null;
  return (
    <>
      <header class="screen-head">
        <div>
          <h1>{t.title}</h1>
          <p class="muted">{t.intro}</p>
        </div>
      </header>
      <div class="assumed" data-assumed={drawn !== null}>
        <ClusterDiagram status={drawn === null ? status : assumedStatus(status, drawn, dead)} footOf={footOf} />
      </div>
      <div class="trial">
        <section>
          <h2>{t.matrix}</h2>
          <table>
            <tbody>
              {questions.map(({ title, assume }) => (
                <Row
                  key={assume}
                  title={title}
                  answer={answers.get(assume)}
                  gap={gapOf(status, assume, answers)}
                  isChosen={chosen === assume}
                  choose={() => toggle(assume)}
                />
              ))}
            </tbody>
          </table>
        </section>
        {drawn !== null ? (
          <Answer answer={drawn} />
        ) : gap ? (
          <p class="refusal" role="status">
            {gap.why}
          </p>
        ) : (
          <p class="muted">{t.choose}</p>
        )}
      </div>
    </>
  );
}

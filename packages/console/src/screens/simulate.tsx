/** The Simulate screen: shows how the cluster would react to each single failure, without changing anything. */

import { to } from '@nyx/api/requests';
import type { ResourceStatus, StatusView, WhatIfAnswer } from '@nyx/contract';
import { useEffect, useState } from 'preact/hooks';
import { ClusterDiagram, fitsDiagram } from '../parts/cluster-diagram.tsx';
import { stateRevision, untilAnswered } from '../parts/queries.ts';
import { ApiError, ask } from '../session.ts';
import { texts } from '../texts/index.ts';
import { simulateTexts } from '../texts/simulate.ts';

interface Question {
  readonly title: string;
  readonly assume: string;
}

type Outcome = WhatIfAnswer | ApiError | undefined;

/** A longer list of actions is folded. */
const UNFOLDED_ACTIONS_MAX = 8;

const deathOf = (node: string): string => `node ${node} lost`;

function clusterFailures({ nodes, witness }: StatusView): readonly Question[] {
  const t = simulateTexts();
  const present = nodes.filter(({ state }) => state === 'online' || state === 'standby');
  return [
    ...present.map(({ name }) => ({ title: t.dies(name), assume: deathOf(name) })),
    ...(witness ? [{ title: t.witnessDown, assume: 'witness down' }] : []),
    { title: t.quorum, assume: 'quorum lost' },
  ];
}

const resourceFailures = ({ resources }: StatusView): readonly Question[] =>
  resources
    .filter(({ state }) => state === 'started')
    .flatMap(({ id, instances, activeOn }) => instances ?? activeOn.map((node) => ({ id, node })))
    .map(({ id, node }) => ({ title: simulateTexts().fails(id, node), assume: `${id} failed on ${node}` }));

/** Runs the simulations one at a time, to limit the load on the node, and returns those for the current state. */
function useOutcomes(status: StatusView, questions: readonly Question[]): ReadonlyMap<string, Outcome> {
  const revision = stateRevision.value + JSON.stringify(status.takeoverGaps);
  const [known, setKnown] = useState({ revision, outcomes: new Map<string, Outcome>() });
  const outcomes = known.revision === revision ? known.outcomes : new Map<string, Outcome>();
  const next = questions.find(({ assume }) => !outcomes.has(assume))?.assume;
  useEffect(() => {
    if (next === undefined) return;
    const own = new AbortController();
    untilAnswered(() => ask(to('POST what-if', { body: { assume: [next] } }), own.signal), own.signal).then(
      (outcome) => setKnown({ revision, outcomes: new Map(outcomes).set(next, outcome) }),
      () => {},
    );
    return () => own.abort();
  }, [next, revision]);
  return outcomes;
}

const TONE_OF_IMPACT = { none: 'good', interrupted: 'warn', down: 'bad', alreadyDown: 'bad' } as const;
type Impact = keyof typeof TONE_OF_IMPACT;

const affected = ({ services }: WhatIfAnswer, wanted: Impact) =>
  (services ?? [])
    .map((service) => ({ ...service, impact: service.alreadyDown ? ('alreadyDown' as const) : service.impact }))
    .filter(({ impact }) => impact === wanted);

const IMPACTS = ['alreadyDown', 'down', 'interrupted'] as const;

function Summary({ outcome }: { readonly outcome: Outcome }) {
  const t = simulateTexts();
  if (outcome === undefined || outcome instanceof ApiError) return <td data-tone="none">{outcome?.message}</td>;
  const [alreadyDown, down, interrupted] = IMPACTS.map((impact) => {
    const services = affected(outcome, impact);
    return services.length > 1 ? t.services(services.length) : services[0]?.id;
  });
  return (
    <td data-tone={alreadyDown || (down && !outcome.uncertain) ? 'bad' : down || interrupted ? 'warn' : 'good'}>
      {alreadyDown && <p>{t.alreadyDown(alreadyDown)}</p>}
      {down && <p>{t[outcome.uncertain ? 'mightStop' : 'stops'](down)}</p>}
      {interrupted && <p>{t.interrupts(interrupted)}</p>}
      {alreadyDown || down || interrupted ? null : t.impacts.none}
    </td>
  );
}

function Answer({ question, answer }: { readonly question: Question; readonly answer: WhatIfAnswer }) {
  const t = simulateTexts();
  const { changes, blocked, obstacle, witness } = answer;
  const services = IMPACTS.flatMap((impact) => affected(answer, impact));
  return (
    <section class="answer" aria-live="polite">
      <h2>{question.title}</h2>
      {obstacle && <p class="refusal">{obstacle}</p>}
      {witness && <p>{witness}</p>}
      <ul class="moves">
        {services.length === 0 ? <li data-tone="good">{t.unaffected}</li> : null}
        {services.map(({ id, impact, from, to: next }) => (
          <li key={id} data-tone={TONE_OF_IMPACT[impact]}>
            <b>{id}</b>
            <span>{t.impacts[impact === 'down' && answer.uncertain ? 'uncertain' : impact]}</span>
            {next.length === 0 ? null : <small>{[...new Set([from.join(', '), next.join(', ')])].join(' → ')}</small>}
          </li>
        ))}
      </ul>
      {changes.length + blocked.length === 0 ? null : (
        <details open={!obstacle && changes.length <= UNFOLDED_ACTIONS_MAX}>
          <summary>{t.actions(changes.length)}</summary>
          <ol class="plan">
            {changes.map((change) => (
              <li key={change}>{change}</li>
            ))}
          </ol>
          {blocked.map(({ resource, sentence }) => (
            <p key={resource} class="refusal">
              {texts().ask.stays(resource, sentence)}
            </p>
          ))}
        </details>
      )}
      <code>nyxctl what-if {question.assume}</code>
    </section>
  );
}

interface Choice {
  readonly questions: readonly Question[];
  readonly chosen: string;
  readonly toggle: (assume: string) => void;
}

const Matrix = ({
  questions,
  chosen,
  toggle,
  outcomes,
}: Choice & { readonly outcomes: ReadonlyMap<string, Outcome> }) => (
  <table>
    <tbody>
      {questions.map(({ title, assume }) => (
        <tr key={assume} aria-busy={!outcomes.has(assume)}>
          <th scope="row">
            <button type="button" aria-pressed={chosen === assume} onClick={() => toggle(assume)}>
              {title}
            </button>
          </th>
          <Summary outcome={outcomes.get(assume)} />
        </tr>
      ))}
    </tbody>
  </table>
);

const Picker = ({ questions, chosen, toggle }: Choice) => (
  <label>
    {simulateTexts().resource}
    <select
      value={questions.some(({ assume }) => assume === chosen) ? chosen : ''}
      onChange={({ currentTarget }) => toggle(currentTarget.value)}
    >
      {[{ title: simulateTexts().select, assume: '' }, ...questions].map(({ title, assume }) => (
        <option key={assume} value={assume}>
          {title}
        </option>
      ))}
    </select>
  </label>
);

export function SimulateScreen({ status }: { readonly status: StatusView }) {
  const t = simulateTexts();
  const [chosen, setChosen] = useState('');
  const isSmall = fitsDiagram(status);
  const ofResources = resourceFailures(status);
  const questions = [...clusterFailures(status), ...ofResources.filter(({ assume }) => isSmall || assume === chosen)];
  const question = questions.find(({ assume }) => assume === chosen);
  const outcomes = useOutcomes(status, question ? [question, ...questions] : questions);
  const outcome = outcomes.get(chosen);
  const answer = outcome instanceof ApiError ? undefined : outcome;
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
          <p class="muted">
            {t.intro} {status.fencing.pending.length === 0 ? null : <b>{t.pendingFencing}</b>}
          </p>
        </div>
      </header>
      {isSmall ? (
        <div class="assumed" data-assumed={answer !== undefined}>
          <ClusterDiagram status={answer ? assumedStatus(status, answer) : status} footOf={footOf} />
        </div>
      ) : null}
      <div class="trial">
        <section>
          <h2>{t.matrix}</h2>
          <Matrix questions={questions} chosen={chosen} toggle={toggle} outcomes={outcomes} />
          {isSmall ? null : <Picker questions={ofResources} chosen={chosen} toggle={toggle} />}
        </section>
        {question && answer ? <Answer question={question} answer={answer} /> : <p class="muted">{t.choose}</p>}
      </div>
    </>
  );
}

function placed(resource: ResourceStatus, { after, impact }: WhatIfAnswer['placements'][number]): ResourceStatus {
  const { id, instances } = resource;
  const main = instances === null ? after[0] : after.find(({ role }) => role === 'Promoted');
  return {
    ...resource,
    state: after.length > 0 ? 'started' : impact === 'down' ? 'blocked' : 'stopped',
    node: main?.node ?? null,
    activeOn: after.map(({ node }) => node),
    instances: instances && after.map((place) => ({ id, ...place, failed: false })),
    lastSeen: [],
    operation: null,
  };
}

/** Copies the placements of a `what-if` response into a status, so that the prediction is drawn like the real cluster. */
function assumedStatus(status: StatusView, { placements, lostNodes }: WhatIfAnswer): StatusView {
  return {
    ...status,
    nodes: status.nodes.map((node) => {
      const isCut = lostNodes.includes(node.name) || lostNodes.includes(status.seenBy);
      const links = isCut ? node.links.map((link) => ({ ...link, state: 'down' as const })) : node.links;
      return lostNodes.includes(node.name) ? { ...node, links, state: 'lost', dc: false } : { ...node, links };
    }),
    resources: status.resources.map((resource) => {
      const placement = placements.find((each) => each.resource === resource.id);
      return placement ? placed(resource, placement) : resource;
    }),
    // The state of replication and the next takeover are not predicted, and the current ones would be wrong.
    replicas: [],
    databases: [],
    services: [],
  };
}

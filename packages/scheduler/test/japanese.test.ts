/** Renders the explanations of varied clusters in Japanese, and looks for English that was not marked for translation. */

import { keepMessagesAsData, translated } from '@nyx/foundation';
import { inLanguage } from '@nyx/foundation/language';
import { expect, it, onTestFinished } from 'vitest';
import { causesToReasons, remedyOf } from '../src/explain/diagnosis/cause.ts';
import { diagnose, diagnoseAbsence } from '../src/explain/diagnosis/diagnose.ts';
import { ineffectiveConstraints } from '../src/explain/diagnosis/ineffective-constraints.ts';
import { indexedPlan } from '../src/explain/diagnosis/plan-index.ts';
import { lostByWords } from '../src/explain/diagnosis/ranking.ts';
import { orderWords } from '../src/explain/diagnosis/steps.ts';
import { purposeOf } from '../src/explain/purposes.ts';
import { actionWords, banWords, nextWords, preferenceWords } from '../src/explain/words.ts';
import { type ClusterModel, consequences, placementWords, readCib, schedule } from '../src/index.ts';
import { generateCluster } from '../tools/fuzz/generate.ts';
import { LIFECYCLE } from './reference-life/life.ts';

const GENERATED = Array.from({ length: 25 }, (_, seed) => generateCluster(seed)).map(({ cib, nowMs }) =>
  readCib(cib, { nowMs }),
);
const MODELS = [...LIFECYCLE.map(({ model }) => model), ...GENERATED];

/** Two words in a row are prose, unless they are a command, an agent's quoted output or a value of a condition. */
const withEnglish = (texts: readonly string[]): string[] =>
  [...new Set(texts)].filter((text) =>
    /(?<![\w-])([a-z]+ [a-z]+|is|on|of|to|and|or|not)(?![\w=-])/.test(text.replace(/nyxctl [ -~]+|、「[ -~]*」/g, '')),
  );

function placements(model: ClusterModel): string[] {
  const plan = schedule(model);
  return plan.assignment.resources.map(({ resource }) => placementWords(model, plan, resource));
}

/** Everything that `why`, `why-not` and a preview can say. */
function explanations(model: ClusterModel): string[] {
  const lookup = indexedPlan(model);
  const { plan } = lookup;
  const members = plan.assignment.resources;
  const tops = [...new Set(members.map(({ top }) => top))];
  const diagnoses = tops.flatMap((id) => [
    diagnose(lookup, id),
    ...model.nodes.map(({ name }) => diagnoseAbsence(lookup, id, name, lookup.isPromotable(id) ? 'Promoted' : null)),
  ]);
  const idle = { ...model, options: { ...model.options, maintenanceMode: true } };
  const { changes, blocked } = consequences(
    [{ model: idle, plan: schedule(idle) }],
    [{ model, plan: schedule(model) }],
  );
  const reasons = diagnoses.flatMap(({ causes }) => causesToReasons(causes));
  return [
    ...[...diagnoses, ...reasons, ...changes, ...blocked, ...ineffectiveConstraints(lookup)].map(
      ({ sentence }) => sentence,
    ),
    ...diagnoses.flatMap(({ causes }) => remedyOf(causes)?.instructions ?? []),
    ...tops.flatMap((id) => orderWords(lookup, id)),
    ...plan.graph.actions
      .filter(({ kind }) => kind !== 'pseudo')
      .flatMap((action) => [actionWords(action), purposeOf(plan, action)]),
    ...members.flatMap(({ candidates }) =>
      candidates.flatMap(({ bans, preferences, lostBy }) => [
        ...bans.map(banWords),
        ...preferences.map(preferenceWords),
        ...(lostBy ? [lostByWords(lostBy)] : []),
      ]),
    ),
    ...members.map(({ resource }) => nextWords(plan, new Set([resource]))),
    ...placements(model),
  ];
}

it('gives the same number of explanations in Japanese, with no English prose', () => {
  const english = MODELS.flatMap(explanations);
  const japanese = inLanguage('ja', () => MODELS.flatMap(explanations));
  expect(withEnglish(english).length).toBeGreaterThan(1000);
  expect(withEnglish(japanese)).toEqual([]);
  expect(japanese).toHaveLength(english.length);
}, 60_000);

it.each(['en', 'ja'] as const)(
  'renders a stored placement reason in %s as if it had been created for its reader',
  (language) => {
    onTestFinished(keepMessagesAsData());
    const stored = GENERATED.flatMap(placements);
    expect(inLanguage(language, () => stored.map(translated))).toEqual(
      inLanguage(language, () => GENERATED.flatMap(placements)),
    );
  },
  60_000,
);

it('computes the same plan in every language', () => {
  onTestFinished(keepMessagesAsData());
  for (const model of MODELS) expect(inLanguage('ja', () => schedule(model))).toEqual(schedule(model));
}, 60_000);

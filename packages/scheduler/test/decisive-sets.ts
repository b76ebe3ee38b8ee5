/**
 * Verifies decisive sets by rerunning the scheduler, independently of the search that found them. A decisive set is a
 * minimal set of input facts whose removal changes a scheduling decision.
 */
import { subsetsOf } from '../src/explain/decisive.ts';
import { Explainer } from '../src/explain/explainer.ts';
import { withoutFacts } from '../src/explain/facts/fact.ts';
import { runToCompletion } from '../src/explain/paused.ts';
import { answer, type Question } from '../src/explain/question.ts';
import type { ClusterModel } from '../src/index.ts';
import { schedule } from '../src/index.ts';

/** The number of decisive sets found, by size, and a message for each set that failed verification. */
export interface DecisiveReport {
  readonly bySize: Map<number, number>;
  unproven: number;
  readonly wrong: string[];
}

export const newReport = (): DecisiveReport => ({ bySize: new Map(), unproven: 0, wrong: [] });

/**
 * Returns the scheduling decisions to test explanations for: the placement and planned changes of the first few
 * resources, and the first few actions. `resources` sets both counts.
 */
function questionsOf({ plan, model }: Explainer, resources: number): readonly Question[] {
  const about = model.resources.slice(0, resources).flatMap(({ id }): readonly Question[] => {
    const node = model.nodes[0]?.name;
    return [
      { about: 'placement', resource: id },
      { about: 'change', resource: id },
      ...(node === undefined ? [] : [{ about: 'presence' as const, resource: id, node }]),
    ];
  });
  const actions = plan.graph.actions.filter(({ kind }) => kind !== 'pseudo').slice(0, resources);
  return [...about, ...actions.map(({ id }): Question => ({ about: 'action', action: id }))];
}

/**
 * Verifies each set of facts that is reported as the reason for a decision: removing the whole set from the model must
 * change the decision, and removing a proper subset must not. The `plans` option limits the scheduler runs of the
 * search, not of this check.
 */
export function checkDecisive(name: string, model: ClusterModel, resources: number, report: DecisiveReport): void {
  const explainer = new Explainer(model, { plans: 150, sets: 2 });
  const { plan, members, facts } = explainer;
  for (const question of questionsOf(explainer, resources)) {
    const before = answer(plan, question, members);
    const isOther = (set: readonly (typeof facts)[number][]): boolean => {
      const ordered = set.toSorted((left, right) => facts.indexOf(left) - facts.indexOf(right));
      return answer(schedule(withoutFacts(model, ordered)), question, members) !== before;
    };
    const { sets } = runToCompletion(explainer.decisive(question, 'resource' in question ? question.resource : null));
    for (const set of sets) {
      const size = set.facts.length;
      report.bySize.set(size, (report.bySize.get(size) ?? 0) + 1);
      const what = `${name}: ${JSON.stringify(question)}: ${set.facts.map(({ id }) => id).join(' and ')}`;
      if (!isOther(set.facts)) report.wrong.push(`${what}: removing these facts does not change the answer`);
      if (set.minimal !== 'every-subset') {
        report.unproven += 1;
        continue;
      }
      for (let part = 1; part < size; part += 1) {
        const enough = [...subsetsOf(set.facts, part)].find(isOther);
        if (enough)
          report.wrong.push(
            `${what}: removing only ${enough.map(({ id }) => id).join(' and ')} already changes the answer`,
          );
      }
    }
  }
}

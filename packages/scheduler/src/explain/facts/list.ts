/**
 * Lists the facts that may affect a plan, most informative first. `decisive.ts` determines which of them actually do.
 */
import type { ClusterModel } from '../../model/cluster-model.ts';
import type { Schedule } from '../../plan/schedule.ts';
import { configurationFacts } from './configuration.ts';
import { constraintFacts } from './constraints.ts';
import { FACT_KINDS, type Fact } from './fact.ts';
import { historyFacts } from './history.ts';
import { nodeFacts } from './nodes.ts';

/** Returns all facts of the model. `plan` must be the plan for that model. */
export function factsOf(model: ClusterModel, plan: Schedule): readonly Fact[] {
  const facts = [
    ...historyFacts(model, plan),
    ...nodeFacts(model),
    ...constraintFacts(model),
    ...configurationFacts(model),
  ];
  const seen = new Set<string>();
  const unique = facts.filter((fact) => !seen.has(fact.id) && seen.add(fact.id));
  return unique.toSorted((left, right) => FACT_KINDS.indexOf(left.kind) - FACT_KINDS.indexOf(right.kind));
}

/** Replaces the advice to run a cleanup that would fail again, because a database needs a new copy of its data. */

import { databaseNamed, withoutNumber } from '@nyx/config';
import { nextStepOf, type ProblemDraft } from '@nyx/contract/problems';
import { t } from '@nyx/foundation';
import { NEEDS_COPY } from '@nyx/scheduler/replay';
import { rebuildCommand } from '../database-status.ts';
import type { HealthFacts } from './health-facts.ts';

/** Returns the problem with the procedure that its driver asks for, if any. */
export function withDatabaseStep(facts: HealthFacts, problem: ProblemDraft): ProblemDraft {
  if (!problem.failure || !problem.nextStep || !facts.configuration) return problem;
  const { node } = problem.failure;
  const primitive = withoutNumber(problem.failure.resource);
  const resource = databaseNamed(facts.configuration, primitive)?.resource;
  const latest = facts.failures.findLast((each) => each.node === node && withoutNumber(each.resource) === primitive);
  if (resource === undefined || latest?.exitCode !== NEEDS_COPY) return problem;
  return { ...problem, nextStep: nextStepOf(rebuildAdvice(facts, resource, node)) };
}

function rebuildAdvice({ status }: HealthFacts, resource: string, node: string): string {
  const { primary = null, copies = [] } = status.databases.find((each) => each.resource === resource) ?? {};
  if (primary === null || primary === node)
    return t`The data on ${node} is unusable, so first let the other node become the primary of ${resource}. To see what prevents that, run: [[nyxctl why ${resource}]]`;
  if (copies.some((copy) => copy.node === node && copy.state === 'rebuilding'))
    return t`Wait until the rebuild has ended.`;
  return t`To replace the copy with the primary's data, and keep its files in another directory, run: [[${rebuildCommand(resource, node)}]]`;
}

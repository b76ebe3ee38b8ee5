/** Suspended I/O is the only sign that a service with running resources is down, so the status must show it at once. */
import { completeProblem } from '@nyx/contract/problems';
import { toEnglish } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { phrase } from '../../src/reporting/phrases.ts';
import { rootProblems } from '../../src/status/verdict/causes.ts';
import type { HealthFacts } from '../../src/status/verdict/health-facts.ts';
import { outageProblems } from '../../src/status/verdict/outage-problems.ts';
import type { Problem } from '../../src/status/verdict/problem.ts';

const reason = phrase('io-suspended', { resource: 'data', node: 'alpha', lost: 'beta' });
const cause = { type: 'replica-frozen', reason, remedy: phrase('recover-if-off', { lost: 'beta' }), lostNode: 'beta' };
const frozen = { health: { is: 'down', cause }, isCritical: true };
const facts = {
  assessments: new Map(['data', 'site'].map((id) => [id, frozen])),
  servicesWith: () => ['site'],
  recoveryAdviceFor: () => null,
  attemptFor: () => null,
  movesForRoom: () => [],
} as unknown as HealthFacts;
const fencing: Problem = {
  kind: 'fencing',
  subject: { type: 'member', node: 'beta' },
  identity: [],
  summary: 'Failover is blocked.',
  nodes: ['beta'],
  nextStep: null,
};

test.each<[string, Problem[]]>([
  ['no other problem', []],
  ['fencing that has failed with an error', [{ ...fencing, error: 'no answer' }]],
  ['fencing that has a cause of its own', [{ ...fencing, causes: ['No device works.'] }]],
  ['fencing that needs no explanation', [{ ...fencing, isSelfExplanatory: true }]],
])('is named once, and not among the details, beside %s', (_, problems) => {
  const completed = rootProblems(facts, [...problems, ...outageProblems(facts)]).map((draft) =>
    completeProblem(draft, { names: new Set(['data', 'site']), nodes: [], seenBy: '' }),
  );
  const shown = toEnglish(completed.map(({ summary, cause }) => `${summary} ${cause}`).join(' '));
  expect(shown.match(/I\/O on data is suspended on alpha until beta is fenced\./g)).toHaveLength(1);
});

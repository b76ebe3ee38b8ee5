/** A fault and the outdated replica that it leaves behind are one incident, whichever the DC sees first. */

import { completeProblem, nextStepOf, type ProblemDraft } from '@nyx/contract/problems';
import { assert } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { reportsOf } from '../../src/dc/alerts/incident-reports.ts';
import { reviewIncidents } from '../../src/dc/alerts/incidents.ts';
import { assessProblems } from '../../src/dc/alerts/problem-review.ts';
import { cachingEnvironment } from '../../src/environment.ts';
import { reportingOf } from '../../src/replicated/reporting/journal.ts';
import { document, settledState } from './two-nodes.ts';

const problem = (summary: string, draft: Pick<ProblemDraft, 'kind'> & Partial<ProblemDraft>) =>
  completeProblem(
    { identity: [], summary, state: 'no-redundancy', nextStep: nextStepOf('Act.'), ...draft },
    { names: new Set(), nodes: [], seenBy: '' },
  );

const PROBLEMS = {
  outdated: problem('outdated', { kind: 'data', nodes: ['alpha'] }),
  fenced: problem('fenced', { kind: 'node', nodes: ['beta'] }),
  standby: problem('standby', { kind: 'standby', nodes: ['beta'] }),
  diskless: problem('diskless', { kind: 'data', code: 'NYX_CLUSTER_DATA_DISK_LOST', nodes: ['beta'] }),
  parted: problem('parted', { kind: 'data', code: 'NYX_CLUSTER_DATA_PARTED' }),
  servedHere: problem('served', { kind: 'outage', nodes: ['alpha'] }),
  servedThere: problem('served', { kind: 'outage', nodes: ['beta'] }),
  link: problem('link', { kind: 'link', nodes: ['alpha', 'beta'] }),
};
type Name = keyof typeof PROBLEMS;
type Phase = readonly [seconds: number, ...Name[]];

/** Shows the DC the problems of each phase and then none, and returns its alerts with the number of their phase. */
function alertsOf(...phases: readonly Phase[]): readonly string[] {
  const reading = cachingEnvironment().readDocument(document(), 'test');
  assert(reading.ok, 'the configuration is valid');
  const view = { state: { ...settledState(), settled: true }, configuration: reading.configuration };
  const reporting = reportingOf(view.state);
  const alerts: string[] = [];
  let nowMs = 0;
  for (const [phase, [seconds, ...names]] of [...phases, [30] as Phase].entries()) {
    for (const endMs = nowMs + seconds * 1000; nowMs < endMs; nowMs += 5000) {
      const problems = names.map((name) => PROBLEMS[name]);
      const { healths, alertable } = assessProblems(view, problems);
      const review = reviewIncidents(reporting.incidents, healths, { epochMs: nowMs, clusterMs: nowMs });
      const replaced = [...review.ended, ...review.incidents].map(({ subject }) => subject);
      const kept = reporting.incidents.filter(({ subject }) => !replaced.includes(subject));
      const facts = { healths, alertable, problems, problemsNow: () => problems };
      reporting.incidents = [...kept, ...reportsOf({ ...view, silenceSince: () => null }, review, facts).incidents];
      alerts.push(...review.outagesToReport.map(({ subject }) => `${phase}: ${alertable.get(subject)?.summary}`));
      alerts.push(...review.recoveriesToReport.map(() => `${phase}: resolved`));
    }
  }
  return alerts;
}

const FAULTS = ['fenced', 'standby', 'diskless', 'parted'] as const;

test.each(FAULTS)('%s is alerted once, and resolved only when the replica is synchronized', (fault) => {
  expect(alertsOf([20, fault], [120, 'outdated', fault], [600, 'outdated'])).toEqual([
    `1: ${PROBLEMS[fault].summary}`,
    '3: resolved',
  ]);
});

test.each(FAULTS)('%s is alerted once if the outdated replica is seen first', (fault) => {
  expect(alertsOf([20, 'outdated'], [120, 'outdated', fault])).toEqual([
    `1: ${PROBLEMS[fault].summary}`,
    '2: resolved',
  ]);
});

test.each(FAULTS)('%s does not resolve an earlier alert about the outdated replica', (fault) => {
  expect(alertsOf([120, 'outdated'], [120, 'outdated', fault], [120, 'outdated'])).toEqual([
    '0: outdated.',
    `1: ${PROBLEMS[fault].summary}`,
    '2: resolved',
    '3: resolved',
  ]);
});

test('a failed link does not hide that replication stops later', () => {
  expect(alertsOf([120, 'link'], [120, 'outdated', 'link']).slice(0, 2)).toEqual(['0: link.', '1: outdated.']);
});

test('a problem that moves to another node is not resolved while its summary still holds', () => {
  expect(alertsOf([120, 'servedHere'], [40, 'servedThere'])).toEqual([
    `0: ${PROBLEMS.servedHere.summary}`,
    '2: resolved',
  ]);
});

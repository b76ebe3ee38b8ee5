/** Tests the causes and the open problems that an alert names. */

import { completeProblem, nextStepOf } from '@nyx/contract/problems';
import { expect, test } from 'vitest';
import { downEntry, resolvedEntry } from '../../src/dc/alerts/incident-events.ts';
import { reportingOf } from '../../src/replicated/reporting/journal.ts';
import { blankIncident } from '../../src/replicated/state/incidents.ts';
import { messageOf, type StoredEntry } from '../../src/reporting/catalog.ts';
import { settledState } from './two-nodes.ts';

const incident = (subject: string) => blankIncident(subject, { epochMs: 0, clusterMs: 0 });
const problem = (summary: string) =>
  completeProblem(
    { kind: 'warning', identity: [], summary, nextStep: nextStepOf('Act.') },
    { names: new Set(), nodes: [], seenBy: '' },
  );

test.each([
  [[], 'Resolved: Link. No problem is open.'],
  [['New.'], 'Resolved: Link.'],
  [['New.', 'Old.'], 'Resolved: Link. Still open: Old.'],
])('a recovery alert names no problem that is too new for an alert of its own: %s', (open, text) => {
  const resolved = [{ ...incident('link'), summary: 'Link.' }];
  expect(messageOf(resolvedEntry(resolved, open.map(problem), ({ summary }) => summary === 'New.').event)).toBe(text);
});

test.each([
  ['Diskless', /Cause: alpha has lost the backing disk of r0/],
  ['Outdated', /Cause: data can be promoted only on beta/],
])('the cause of an outage after a promotion claim, beside a disk that is %s', (disk, cause) => {
  const state = settledState();
  const reporting = reportingOf(state);
  const claim = { seq: ++reporting.lastSeq, kind: 'command', data: {}, node: null, resource: null };
  const parameters = { resource: 'data', node: 'beta' };
  reporting.journal.push({ ...claim, code: 'promotion-claimed', parameters } as unknown as StoredEntry);
  Object.assign(state.nodes[0] ?? {}, { replicas: [{ name: 'r0', disk }] });
  const { event } = downEntry(state, [{ ...incident('site'), causeSeq: claim.seq }], new Map(), undefined);
  expect(messageOf(event)).toMatch(cause);
});

/** Tests that the work of a manager grows linearly with the resources. They count work, and measure no time. */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { reportingOf } from '@nyx/crm/core';
import { expect, it, vi } from 'vitest';
import { LIMITS } from '../../../config/src/model/limits.ts';
import { PlanSpacing } from '../../../crm/src/dc/planning/plan-spacing.ts';
import { JOURNAL_MAX } from '../../../crm/src/replicated/state/reporting-data.ts';
import type { ScanCounts } from './count-scans.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

/** More than the items of any constant table. */
const PARTS = 24;

it('no status, plan, dispatch or command scans a list of all resources for each resource', { timeout: 300_000 }, () => {
  const command = [join(import.meta.dirname, 'count-scans.ts'), String(PARTS)];
  const counts: ScanCounts = JSON.parse(execFileSync(process.execPath, command, { encoding: 'utf8' }));
  const activities = new Set(Object.keys(counts).map((key) => key.split(':')[0]));
  expect([...activities].sort()).toEqual([
    'command',
    'dispatch',
    'durable',
    'history',
    'incidents',
    'plan',
    'preview',
    'settled',
    'status',
  ]);
  expect(Object.entries(counts).filter(([, scans]) => scans >= PARTS)).toEqual([]);
});

const dummies = (count: number): string =>
  document(Array.from({ length: count }, (_, index) => `  dummy${index}: { agent: "ocf:heartbeat:Dummy" }\n`).join(''));

it('the DC of a large cluster plans for batches of results, and a hung start does not hold the others back', () => {
  let starts = 0;
  const scene = new Scene({
    document: dummies(64),
    isUnjudged: true,
    agent: ({ operation }) => (operation === 'start' ? { durationMs: ++starts === 1 ? 10_000 : 5 * starts } : null),
  });
  scene.boot();
  scene.runUntil(() => starts > 0);
  const plans = vi.spyOn(PlanSpacing.prototype, 'begin');
  scene.runFor(900);
  const count = plans.mock.calls.length;
  plans.mockRestore();
  expect(starts).toBeGreaterThan(60);
  expect(count).toBeLessThan(starts / 2);
  scene.settle();
  expect(scene.placeOf('web')).not.toBeNull();
});

it('the event log outlasts the failover of as many resources as a configuration may have', () => {
  const scene = Scene.started({ document: dummies(0) });
  const before = reportingOf(scene.core('node-2').state).lastSeq;
  scene.lose('node-1');
  const events = reportingOf(scene.core('node-2').state).journal.filter(({ seq }) => seq > before);
  const perResource = events.filter(({ resource }) => resource === 'web').length;
  expect(perResource).toBeGreaterThan(0);
  expect(events.length + perResource * LIMITS.resources).toBeLessThan(JOURNAL_MAX);
});

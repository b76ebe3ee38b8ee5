/** Tests the recorded state of links over more events than the event log holds. */

import { nodeName } from '@nyx/foundation';
import type { LinkView } from '@nyx/membership/client';
import { expect, test } from 'vitest';
import { clusterHistory } from '../../src/history/cluster-history.ts';
import type { ApplyContext } from '../../src/replicated/apply/context.ts';
import { applyObserved } from '../../src/replicated/apply/nodes/observations.ts';
import { reportingOf } from '../../src/replicated/reporting/journal.ts';
import { linkDownSince, unrecordedLinks } from '../../src/replicated/reporting/link-outages.ts';
import { writeEntry } from '../../src/replicated/reporting/record.ts';
import { JOURNAL_MAX } from '../../src/replicated/state/reporting-data.ts';
import { isoTime } from '../../src/replicated/state/writer.ts';
import { settledState } from './two-nodes.ts';

const ring = (...states: readonly LinkView['state'][]): LinkView[] =>
  states.map((state, link) => ({
    peer: nodeName('beta'),
    link,
    state,
    localAddress: '10.0.0.1',
    peerAddress: '10.0.0.2',
    sinceMs: 0,
    roundTripUs: null,
    flaps: 0,
    heardMsAgo: 0,
    contactMsAgo: 0,
  }));

test('a link outage keeps its start while the event log turns over', () => {
  const state = settledState();
  for (let epochMs = 0; reportingOf(state).lastSeq < 2 * JOURNAL_MAX; epochMs += 400) {
    const writer = { by: 'alpha', epochMs };
    const context = { state, sender: 'alpha', members: ['alpha', 'beta'], writer } as unknown as ApplyContext;
    const links = unrecordedLinks(state, 'alpha', ring('up', 'down'));
    applyObserved(context, { type: 'observed', quorum: null, links, absent: [], silentMs: {} });
    for (let count = 0; count < 100; count++)
      writeEntry(state, writer, { code: 'cluster-settled', parameters: { blocked: [] } });
    expect(linkDownSince(state, 1, 'beta', 'alpha')).toBe(isoTime(0));
  }
  expect(clusterHistory({ state, configuration: null }, []).incidents({})).toMatchObject([
    { ongoing: true, cause: { at: isoTime(0), count: 1 } },
  ]);
});

test('silence on all links is not reported as failed links', () => {
  expect(unrecordedLinks(settledState(), 'alpha', ring('down', 'down'))).toEqual([]);
});

test.each([
  [true, 5000],
  [false, 40_000],
])(
  'with feature level 2 (%s), a link outage begins at its last reply, and its event keeps its time',
  (isDated, startMs) => {
    const state = settledState();
    const writer = { by: 'alpha', epochMs: 40_000 };
    const context = { state, sender: 'alpha', members: ['alpha', 'beta'], writer } as unknown as ApplyContext;
    const views = ring('up', 'down').map((each) => (each.state === 'down' ? { ...each, repliedMsAgo: 35_000 } : each));
    const links = unrecordedLinks(state, 'alpha', views, isDated);
    applyObserved(context, { type: 'observed', quorum: null, links, absent: [], silentMs: {} });
    expect(linkDownSince(state, 1, 'alpha', 'beta')).toBe(isoTime(startMs));
    expect(clusterHistory({ state, configuration: null }, []).incident(reportingOf(state).lastSeq)).toMatchObject({
      cause: { at: isoTime(startMs) },
      phases: [{ kind: 'link', startedAt: isoTime(startMs) }],
      events: [{ at: isoTime(40_000) }],
    });
  },
);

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

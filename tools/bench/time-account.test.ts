import type { JournalEntry } from '@nyx/contract';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { accountOf, NOT_EXPLAINED, outageTimesOf } from './time-account.ts';

const CUT_MS = 1_000_000;

type EventRow = readonly [
  atMs: number,
  kind: JournalEntry['kind'],
  resource?: string | null,
  data?: JournalEntry['data'],
];

/** Builds an event log from times relative to the power failure. Events without a resource refer to the failed node. */
const journalOf = (rows: readonly EventRow[]): readonly JournalEntry[] =>
  rows.map(([atMs, kind, resource = null, data = {}], index) => ({
    seq: index + 1,
    at: new Date(CUT_MS + atMs).toISOString(),
    by: 'beta',
    kind,
    code: kind,
    parameters: {},
    message: '',
    node: resource === null ? 'alpha' : 'beta',
    resource,
    cause: null,
    data: resource === null ? data : { operation: 'start', ...data },
  }));

const TIMES = { deadNode: 'alpha', lastPageMs: CUT_MS - 4, firstPageMs: CUT_MS + 1000 };

const partsOf = (rows: readonly EventRow[]) => accountOf(journalOf(rows), TIMES).map(({ name, ms }) => [name, ms]);

describe('the phases of a failover', () => {
  it('lists each phase and the time between phases', () => {
    const parts = partsOf([
      [300, 'node-lost'],
      [305, 'fencing-delayed', null, { delayMs: 650 }],
      [350, 'fencing-started'],
      [400, 'fencing-succeeded'],
      [420, 'operation-started', 'address'],
      [600, 'operation-finished', 'address'],
      [610, 'operation-started', 'res_nginx'],
      [960, 'operation-finished', 'res_nginx'],
      [970, 'operation-started', 'chat'],
    ]);
    expect(parts).toEqual([
      ['detection', 304],
      ['power query', 50],
      ['fencing', 50],
      ['start of address', 180],
      ['start of res_nginx', 350],
      ['first response', 40],
      [NOT_EXPLAINED, 30],
    ]);
  });

  it('reports a fencing delay if the delay ran to its end', () => {
    const rows: EventRow[] = [
      [300, 'node-lost'],
      [300, 'fencing-delayed', null, { delayMs: 500 }],
      [810, 'fencing-started'],
      [900, 'fencing-succeeded'],
    ];
    expect(partsOf(rows)).toContainEqual(['fencing delay', 510]);
  });

  it('measures a power query from when it was sent, even if the node was declared lost later', () => {
    const rows: EventRow[] = [
      [195, 'node-lost'],
      [200, 'fencing-succeeded', null, { action: 'status', agentMs: 50.2 }],
    ];
    expect(partsOf(rows).slice(0, 2)).toEqual([
      ['detection', 154],
      ['power query', 50],
    ]);
  });

  it('counts no fence agent time if the power query already confirmed that the node is off', () => {
    const rows: EventRow[] = [
      [150, 'node-lost'],
      [200, 'fencing-succeeded'],
      [210, 'operation-started', 'web'],
      [260, 'fencing-started'],
      [990, 'operation-finished', 'web'],
    ];
    expect(partsOf(rows)).toEqual([
      ['detection', 154],
      ['power query', 50],
      ['fencing', 0],
      ['start of web', 780],
      ['first response', 10],
      [NOT_EXPLAINED, 10],
    ]);
  });

  it('adds up to exactly the outage, even if phases overlap', () => {
    const time = fc.integer({ min: -50, max: 1500 });
    const kind = fc.constantFrom<JournalEntry['kind'][]>(
      'node-lost',
      'fencing-delayed',
      'fencing-started',
      'fencing-succeeded',
      'operation-started',
      'operation-finished',
    );
    const entry = fc.tuple(time, kind, fc.constantFrom('address', 'web'));
    const property = fc.property(fc.array(entry, { maxLength: 14 }), (entries) => {
      const rows = entries
        .toSorted(([one], [other]) => one - other)
        .map(([at, what, resource]): EventRow => [at, what, what.startsWith('operation') ? resource : null]);
      const parts = accountOf(journalOf(rows), TIMES);
      expect(parts.reduce((sum, { ms }) => sum + ms, 0)).toBe(TIMES.firstPageMs - TIMES.lastPageMs);
      expect(parts.every(({ ms }) => ms >= 0)).toBe(true);
    });
    fc.assert(property);
  });
});

describe('the outage seen by the client', () => {
  it('lasts from the last response of the failed node to the first response of another node', () => {
    const pages = [
      { atMs: 90, node: 'alpha' },
      { atMs: 700, node: 'beta' },
      { atMs: 103, node: 'alpha' },
      { atMs: 710, node: 'beta' },
    ];
    expect(outageTimesOf(pages, 'alpha', 100)).toEqual({
      deadNode: 'alpha',
      lastPageMs: 103,
      firstPageMs: 700,
    });
    expect(outageTimesOf(pages.slice(0, 1), 'alpha', 100)).toBeNull();
  });
});

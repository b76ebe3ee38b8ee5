import type { JournalEntry } from '@nyx/crm/contract';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { accountOf, NOT_EXPLAINED, outageTimesOf } from './time-account.ts';

const CUT_MS = 1_000_000;

type Told = readonly [atMs: number, kind: JournalEntry['kind'], resource?: string | null, data?: JournalEntry['data']];

/** Builds an event log from times relative to the power failure. Events without a resource refer to the failed node. */
const journalOf = (told: readonly Told[]): readonly JournalEntry[] =>
  told.map(([atMs, kind, resource = null, data = {}], index) => ({
    seq: index + 1,
    at: new Date(CUT_MS + atMs).toISOString(),
    by: 'beta',
    kind,
    message: '',
    node: resource === null ? 'alpha' : 'beta',
    resource,
    cause: null,
    data: resource === null ? data : { operation: 'start', ...data },
  }));

const TIMES = { deadNode: 'alpha', lastPageMs: CUT_MS - 4, firstPageMs: CUT_MS + 1000 };

const partsOf = (told: readonly Told[]) => accountOf(journalOf(told), TIMES).map(({ name, ms }) => [name, ms]);

describe('what the time of a failover was spent on', () => {
  it('names each step, and what lies between them', () => {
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
      ['silence', 304],
      ['power query', 50],
      ['fencing', 50],
      ['start of address', 180],
      ['start of res_nginx', 350],
      ['first page', 40],
      [NOT_EXPLAINED, 30],
    ]);
  });

  it('calls it a hold-back where the delay went by', () => {
    const told: Told[] = [
      [300, 'node-lost'],
      [300, 'fencing-delayed', null, { delayMs: 500 }],
      [810, 'fencing-started'],
      [900, 'fencing-succeeded'],
    ];
    expect(partsOf(told)).toContainEqual(['hold-back', 510]);
  });

  it('counts a power query from when it was put, although the node was lost later', () => {
    const told: Told[] = [
      [195, 'node-lost'],
      [200, 'fencing-succeeded', null, { action: 'status', agentMs: 50.2 }],
    ];
    expect(partsOf(told).slice(0, 2)).toEqual([
      ['silence', 154],
      ['power query', 50],
    ]);
  });

  it('waits for no agent where the power query was the isolation', () => {
    const told: Told[] = [
      [150, 'node-lost'],
      [200, 'fencing-succeeded'],
      [210, 'operation-started', 'web'],
      [260, 'fencing-started'],
      [990, 'operation-finished', 'web'],
    ];
    expect(partsOf(told)).toEqual([
      ['silence', 154],
      ['power query', 50],
      ['fencing', 0],
      ['start of web', 780],
      ['first page', 10],
      [NOT_EXPLAINED, 10],
    ]);
  });

  it('counts no millisecond twice and leaves none out, whatever overlaps', () => {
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
      const told = entries
        .toSorted(([one], [other]) => one - other)
        .map(([at, what, resource]): Told => [at, what, what.startsWith('operation') ? resource : null]);
      const parts = accountOf(journalOf(told), TIMES);
      expect(parts.reduce((sum, { ms }) => sum + ms, 0)).toBe(TIMES.firstPageMs - TIMES.lastPageMs);
      expect(parts.every(({ ms }) => ms >= 0)).toBe(true);
    });
    fc.assert(property);
  });
});

describe('the outage in the pages of a client', () => {
  it('lies between the last page of the dead node and the first one of another', () => {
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

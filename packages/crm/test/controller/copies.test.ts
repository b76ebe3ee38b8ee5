/** Tests which DRBD state changes that a node reports are written to the event log. */
import { expect, test } from 'vitest';
import type { ApplyContext } from '../../src/controller/replica/context.ts';
import { applyArrival } from '../../src/controller/replica/manager-restart.ts';
import { applyObserved } from '../../src/controller/replica/observations.ts';
import type { ReplicatedCopy } from '../../src/ports.ts';
import { settledState } from './two-nodes.ts';

const copy = (disk: string, connection = 'Connected'): ReplicatedCopy => ({
  ...{ name: 'r0', disk, connection, donePercent: null, differingKib: 0 },
});

const RESTART = 'restart';

/** Returns the event messages after beta has reported each replica state in turn. `RESTART` restarts beta. */
function journalOf(copies: readonly (ReplicatedCopy | typeof RESTART)[]): readonly string[] {
  const state = settledState();
  const context = { state, sender: 'beta', members: ['alpha', 'beta'], writer: { by: 'beta', epochMs: 0 } };
  for (const each of copies) {
    if (each === RESTART) {
      applyArrival(state, { name: 'beta', id: 2, incarnation: 2 });
      continue;
    }
    applyObserved(context as unknown as ApplyContext, {
      ...{ type: 'observed', quorum: null, links: [], absent: [], silentMs: {} },
      copies: [each],
    });
  }
  return state.journal.map(({ message }) => message);
}

test('a copy that falls behind and catches up is written down, and how far it is on the way is not', () => {
  const onTheWay = { ...copy('Inconsistent'), donePercent: 12 };
  const [outdated, behind] = [copy('Outdated', 'Connecting'), copy('Inconsistent')];
  expect(journalOf([copy('UpToDate'), outdated, behind, onTheWay, copy('UpToDate')])).toEqual([
    'beta lacks the latest data of r0',
    'beta catches up with the data of r0',
    'beta has all data of r0 again',
  ]);
});

test('a disk that comes up is no news, and one that fails is', () => {
  expect(journalOf([copy('Diskless', 'StandAlone'), copy('Negotiating', 'Connecting'), copy('Consistent')])).toEqual(
    [],
  );
  expect(journalOf([copy('UpToDate'), copy('Diskless')])).toEqual(['beta has lost its disk below r0']);
  expect(journalOf([copy('UpToDate', 'StandAlone'), copy('Diskless', 'StandAlone')])).toEqual([]);
});

test('a host that was reset brings its disk up, and its copy has not parted from the other one', () => {
  const [attached, whole] = [copy('UpToDate', 'StandAlone'), copy('UpToDate')];
  expect(journalOf([whole, RESTART, attached, copy('UpToDate', 'Connecting'), whole])).toEqual([]);
});

test('copies that have parted are written down once', () => {
  const parted = copy('UpToDate', 'StandAlone');
  expect(journalOf([copy('UpToDate', 'Connecting'), parted, { ...parted, differingKib: 4 }])).toEqual([
    'beta does not replicate r0 any more: its copy and the other one have parted',
  ]);
});

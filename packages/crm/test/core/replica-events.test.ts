/** Tests which DRBD state changes that a node reports are written to the event log. */

import { expect, test } from 'vitest';
import type { ApplyContext } from '../../src/replicated/apply/context.ts';
import { applyArrival } from '../../src/replicated/apply/nodes/manager-restart.ts';
import { applyObserved } from '../../src/replicated/apply/nodes/observations.ts';
import type { ReplicatedCopy } from '../../src/replicated/messages/agent-messages.ts';
import { reportingOf } from '../../src/replicated/reporting/journal.ts';
import { messageOf } from '../../src/reporting/catalog.ts';
import { settledState } from './two-nodes.ts';

const copy = (disk: string, connection = 'Connected'): ReplicatedCopy => ({
  name: 'r0',
  disk,
  connection,
  ...(connection === 'Connected' && { peerDisk: 'UpToDate' }),
  donePercent: null,
  differingKib: 0,
});

const RESTART = 'restart';

/** Returns the event messages after beta has reported each replica state in turn. `RESTART` restarts beta. */
function journalOf(copies: readonly (ReplicatedCopy | typeof RESTART)[]): readonly string[] {
  const state = settledState();
  const context = { state, sender: 'beta', members: ['alpha', 'beta'], writer: { by: 'beta', epochMs: 0 } };
  for (const each of copies) {
    if (each === RESTART) {
      applyArrival({ state, configuration: null }, { name: 'beta', id: 2, incarnation: 2 }, 'next boot');
      continue;
    }
    applyObserved(context as unknown as ApplyContext, {
      type: 'observed',
      quorum: null,
      links: [],
      absent: [],
      silentMs: {},
      copies: [each],
    });
  }
  return reportingOf(state).journal.map(messageOf);
}

test('logs that a replica is outdated, synchronizing and up to date, but not its progress', () => {
  const onTheWay = { ...copy('Inconsistent'), donePercent: 12 };
  const [outdated, behind] = [copy('Outdated', 'Connecting'), copy('Inconsistent')];
  expect(journalOf([copy('UpToDate'), outdated, behind, onTheWay, copy('UpToDate')])).toEqual([
    'the replica of r0 on beta is outdated',
    'the replica of r0 on beta is synchronizing',
    'the replica of r0 on beta is up to date again',
  ]);
});

test('logs a disk failure but not a disk that is coming up', () => {
  expect(journalOf([copy('Diskless', 'StandAlone'), copy('Negotiating', 'Connecting'), copy('Consistent')])).toEqual(
    [],
  );
  expect(journalOf([copy('UpToDate'), copy('Diskless')])).toEqual([
    'the replica of r0 on beta has lost its backing disk',
  ]);
  expect(journalOf([copy('UpToDate', 'StandAlone'), copy('Diskless', 'StandAlone')])).toEqual([]);
});

test('does not report a split brain while a rebooted host brings up its disk', () => {
  const [attached, whole] = [copy('UpToDate', 'StandAlone'), copy('UpToDate')];
  expect(journalOf([whole, RESTART, attached, copy('UpToDate', 'Connecting'), whole])).toEqual([]);
});

test('logs a disconnected replica only once', () => {
  const parted = copy('UpToDate', 'StandAlone');
  expect(journalOf([copy('UpToDate', 'Connecting'), parted, { ...parted, differingKib: 4 }])).toEqual([
    'beta stopped replicating r0: DRBD is disconnected (StandAlone), possibly after a split brain',
  ]);
});

test.each(['Connecting', 'Connected'])('does not log a split-brain disk as up to date while it is %s', (connection) => {
  const attached = { ...copy('UpToDate', connection), peerDisk: 'Outdated' };
  expect(journalOf([copy('Diskless', 'StandAlone'), attached])).toEqual([]);
});

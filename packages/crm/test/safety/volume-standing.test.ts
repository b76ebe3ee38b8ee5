/** Tables for the standing of a DRBD disk after its node's report, and for the promotion score that follows from it. */

import { assert } from '@nyx/foundation';
import { describe, expect } from 'vitest';
import type { ReplicatedCopy } from '../../src/replicated/messages/agent-messages.ts';
import { findNode, type NodeRecord } from '../../src/replicated/state/cluster-state.ts';
import { noteStandings, restartedScores } from '../../src/replicated/state/volume-standing.ts';
import { rules } from './rules.ts';
import { cluster } from './situation.ts';

type Standing = NodeRecord['standings'][number]['standing'] | null;
/** `null` if DRBD is down. */
type Report = Partial<ReplicatedCopy> | null;
type Disk = readonly [Standing, Report];

const VOLUMES = ['data', 'logs'];
const resources = VOLUMES.map(
  (name) =>
    `${name}: { promotable: {}, primitive: { agent: "ocf:linbit:drbd", parameters: { drbd_resource: ${name} } } }`,
).join(', ');
const DISCONNECTED = { disk: 'UpToDate', connection: 'Connecting', donePercent: null, differingKib: 0 };
const CONSISTENT = { disk: 'Consistent' };

/** Returns a cluster in which alpha has these disks, in the order of `VOLUMES`. */
function withDisks(...disks: readonly Disk[]) {
  const named = disks.map(([standing, report], index) => ({ name: VOLUMES[index] ?? '', standing, report }));
  const standings = named.flatMap(({ name, standing }) => (standing ? { name, standing } : []));
  const replicas = named.flatMap(({ name, report }) => (report ? { name, ...DISCONNECTED, ...report } : []));
  const context = cluster({ resources, alpha: { standings, replicas } });
  const node = findNode(context.state, 'alpha');
  assert(node, 'alpha must be a node');
  return { context, node };
}

describe('after a report, a disk', () => {
  rules<[Standing, Report, Standing]>({
    'stays ahead until it sees that its peer is up to date': [
      ['ahead', null, 'ahead'],
      ['ahead', { peerDisk: 'Inconsistent' }, 'ahead'],
      ['ahead', { peerDisk: 'UpToDate' }, 'current'],
    ],
    'is ahead if it can write without its peer, or the peer is known to be behind': [
      ['current', { primary: true }, 'ahead'],
      [null, { peerDisk: 'Outdated' }, 'ahead'],
    ],
    'is not ahead while its writes are frozen': [['current', { primary: true, frozen: true }, 'current']],
    'that is up to date is current': [[null, {}, 'current']],
    'that has restarted keeps that standing when it is promoted': [['restarted', { primary: true }, 'restarted']],
    'has no standing if its data is known to be old or lost': [
      ['current', { disk: 'Outdated' }, null],
      ['restarted', { disk: 'Outdated' }, null],
      ['current', { disk: 'Inconsistent' }, null],
      ['current', { disk: 'Diskless', connection: 'Connected' }, null],
    ],
    'that was current has restarted if DRBD stops, or starts without its peer': [
      ['current', null, 'restarted'],
      ['current', { disk: 'Diskless' }, 'restarted'],
      ['restarted', CONSISTENT, 'restarted'],
    ],
    'gains no standing by a restart': [[null, CONSISTENT, null]],
  })((before, report, after) => {
    const { node } = withDisks([before, report]);
    noteStandings(node);
    expect(node.standings).toEqual(after ? [{ name: 'data', standing: after }] : []);
  });
});

describe('a promotion score', () => {
  rules<[readonly Disk[], readonly string[]]>({
    'is given to a restarted disk that is consistent': [[[['restarted', CONSISTENT]], ['master-data']]],
    'is not given while DRBD is down or has no disk': [
      [[['restarted', null]], []],
      [[['restarted', { disk: 'Diskless' }]], []],
    ],
    'is not given to a disk that may have missed writes, even beside one that has not': [
      [[[null, CONSISTENT]], []],
      [
        [
          [null, CONSISTENT],
          ['restarted', CONSISTENT],
        ],
        ['master-logs'],
      ],
    ],
  })((disks, scores) => {
    const { context, node } = withDisks(...disks);
    expect(Object.keys(restartedScores(context, node))).toEqual(scores);
  });
});

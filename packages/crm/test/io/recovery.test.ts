/** An operator cannot confirm a node as powered off while it responds on any network. */

import type { Recovery, UnconfirmedNode } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import { refuseUnlessSilent, withAnswers } from '../../src/io/recovery.ts';

const node = (name: string, answers: string | null = null): UnconfirmedNode => ({
  name,
  how: 'it stopped answering',
  at: null,
  addresses: [`address of ${name}`],
  answers,
  mayRun: [],
});

const recovery = (...absent: UnconfirmedNode[]): Recovery => ({
  seenBy: 'beta',
  at: '2026-01-01T12:00:00.000Z',
  blockedBy: absent.length === 0 ? null : 'beta waits',
  absent,
  needsRoot: false,
  lastRan: [],
  disks: [],
  risk: null,
});

const network = (...living: string[]) => ({
  answersOf: async (addresses: readonly string[]) =>
    living.some((name) => addresses.includes(`address of ${name}`)) ? 'it answers pings' : null,
});

describe('confirming that a node is powered off', () => {
  it.each<[string, Recovery, string[], string[], string | null]>([
    ['is accepted if the node does not respond', recovery(node('alpha')), [], ['alpha'], null],
    ['is rejected if its host responds', recovery(node('alpha')), ['alpha'], ['alpha'], 'NYX_CLUSTER_PEER_ANSWERS'],
    [
      'is rejected if its ring is still heard',
      recovery(node('alpha', 'its ring')),
      [],
      ['alpha'],
      'NYX_CLUSTER_PEER_ANSWERS',
    ],
    [
      'is rejected if one of several named nodes responds',
      recovery(node('a'), node('b')),
      ['b'],
      ['a', 'b'],
      'NYX_CLUSTER_PEER_ANSWERS',
    ],
    ['ignores a responding node that is not named', recovery(node('a'), node('b')), ['b'], ['a'], null],
    ['is rejected for a node that was not probed', recovery(), [], ['alpha'], 'NYX_CLUSTER_NOTHING_TO_RECOVER'],
  ])('%s', async (_name, evidence, living, off, code) => {
    const found = await withAnswers(evidence, network(...living));
    if (code === null) expect(() => refuseUnlessSilent(found, off)).not.toThrow();
    else expect(() => refuseUnlessSilent(found, off)).toThrow(expect.objectContaining({ code }));
  });
});

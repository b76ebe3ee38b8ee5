/** Tests that `use-local-data` forces only a complete disk, and only under a committed claim. */
import { readConfiguration } from '@nyx/config';
import { assert } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { useLocalData } from '../../src/io/local-data.ts';
import { nonMembers } from '../../src/status/recovery-view.ts';
import type { StatusInput } from '../../src/status/view-input.ts';
import { document, settledState } from '../core/two-nodes.ts';

const DISK = '  data: { promotable: {}, primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: r0 } } }\n';

interface Situation {
  /** The disk state at each query. The last one stays. */
  readonly disks: readonly string[];
  readonly connection?: string;
  readonly peerAnswer?: string;
  readonly isRefused?: boolean;
}

/** Returns the steps that the command takes on alpha, followed by its error. */
async function stepsIn({ disks, connection = 'Connecting', peerAnswer, isRefused }: Situation): Promise<string[]> {
  const reading = readConfiguration(document(DISK), 'test');
  assert(reading.ok, 'the test configuration is valid');
  const alone = { self: { name: 'alpha' }, members: ['alpha'], links: [], refusedPeers: [] };
  const input = { ...alone, state: settledState(), configuration: reading.configuration } as unknown as StatusInput;
  const steps: string[] = [];
  let queries = 0;
  await useLocalData(
    {
      self: 'alpha',
      configuration: reading.configuration,
      absent: nonMembers(input),
      network: { answersOf: async () => peerAnswer ?? null },
      replication: {
        async copies() {
          const disk = disks[queries++] ?? disks.at(-1);
          return disk ? [{ name: 'r0', disk, connection, donePercent: null, differingKib: 0 }] : [];
        },
        forcePrimary: async (name) => void steps.push(`force ${name}`),
      },
      async submit({ type }) {
        if (isRefused) throw new Error('refused');
        return { seq: steps.push(type), version: 1, summary: '' };
      },
    },
    { type: 'use-local-data', resources: ['data'], confirm: ['beta'] },
  ).catch((error) => steps.push(error.code ?? error.message));
  return steps;
}

const [UNUSABLE, ANSWERS] = ['NYX_CLUSTER_DATA_UNUSABLE', 'NYX_CLUSTER_PEER_ANSWERS'];

test.each<[string, Situation, string[]]>([
  ['forces an outdated disk', { disks: ['Outdated'] }, ['use-local-data', 'force r0', 'cleanup']],
  ['completes an interrupted command', { disks: ['UpToDate'] }, ['use-local-data', 'cleanup']],
  ['refuses an incomplete disk', { disks: ['Inconsistent'] }, [UNUSABLE]],
  ['refuses a missing disk', { disks: ['Diskless'] }, [UNUSABLE]],
  ['refuses while DRBD is down', { disks: [] }, [UNUSABLE]],
  ['refuses while DRBD has its peer', { disks: ['Outdated'], connection: 'Connected' }, [ANSWERS]],
  ['refuses while the peer responds', { disks: ['Outdated'], peerAnswer: 'ping' }, [ANSWERS]],
  ['forces nothing without the claim', { disks: ['Outdated'], isRefused: true }, ['refused']],
  ['checks the disk again after the claim', { disks: ['Outdated', 'Inconsistent'] }, ['use-local-data', UNUSABLE]],
])('%s', async (_, situation, steps) => {
  expect(await stepsIn(situation)).toEqual(steps);
});

import { expect, it } from 'vitest';
import { banFor, drbdBansIn, partedVolumes, soleHolders } from '../src/index.ts';
import { filesOf, primitive } from './old-cluster.ts';

const DISK = { resource: 'data', primitive: 'data', name: 'r0' };

/** The node `a` is the Primary. */
const statusWith = (states: readonly string[], claimant?: string) =>
  ({
    replicas: states.map((state) => {
      const [node, connection, disk, mark] = state.split(' ');
      return { resource: 'data', node, connection, disk, outdated: mark === 'outdated' };
    }),
    nodes: [{ name: 'a' }, { name: 'b' }],
    overrides: claimant ? [{ kind: 'promotion', resource: 'data', node: claimant }] : [],
    resources: [{ id: 'data', instances: [{ node: 'a', role: 'Promoted' }] }],
  }) as unknown as Parameters<typeof soleHolders>[1];

it.each([
  ['connected disks', statusWith(['a Connected UpToDate', 'b Connected UpToDate']), 0, []],
  ['a broken link', statusWith(['a Connecting UpToDate', 'b Connecting UpToDate']), 1, ['a']],
  ['a stopped peer', statusWith(['a Connecting UpToDate']), 1, ['a']],
  ['a Primary without a disk', statusWith(['a Connected Diskless', 'b Connected UpToDate']), 1, []],
  ['a dead node that wrote alone', statusWith(['b Connecting UpToDate outdated']), 1, ['a']],
  ['the claim of a dead node', statusWith(['b Connecting UpToDate'], 'a'), 1, ['a']],
])('finds the obstacle and the only promotable node with %s', (_, status, obstacles, holders) => {
  expect(partedVolumes([DISK], status)).toHaveLength(obstacles);
  expect(soleHolders([DISK], status).map(({ node }) => node)).toEqual(holders);
});

it("writes a ban under the clone's name in Pacemaker, and reads it back", () => {
  const { cib } = filesOf({
    resources: `<master id="ms">${primitive('data', 'ocf:linbit:drbd', { drbd_resource: 'r0' })}</master>`,
  });
  const node = /uname="(.*?)"/.exec(cib)?.[1] ?? '';
  const banned = cib.replace(
    /<constraints(\/>|><\/constraints>)/,
    `<constraints>${banFor(cib, { ...DISK, node })?.xml}</constraints>`,
  );
  expect(drbdBansIn(banned)).toEqual([{ id: 'drbd-fence-by-handler-r0-ms', resource: 'data', holder: node }]);
});

import * as fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import { component, LIVE, NODES, summary } from '../../../test/core/summaries.ts';
import type { ComponentRecord, Summary } from '../messages/messages.ts';
import { agree, forceAgreement, nextComponent } from './primary-component.ts';

const absent = (name: string, state: Summary['absent'][number]['state']): Pick<Summary, 'absent'> => ({
  absent: [{ name, state, incarnation: 1 }],
});

describe('a lone node of a two-node cluster', () => {
  test.each([
    ['running, peer has left', { ...LIVE, ...absent('beta', 'left') }, 'primary'],
    ['running, peer was fenced', { ...LIVE, ...absent('beta', 'fenced') }, 'primary'],
    ['running, manager of the peer has exited', { ...LIVE, ...absent('beta', 'without-manager') }, 'primary'],
    ['running, peer is lost', { ...LIVE, ...absent('beta', 'lost') }, 'contender'],
    ['running, peer is lost, fencing is disabled', { ...LIVE, fencing: false, ...absent('beta', 'lost') }, 'primary'],
    ['restarted, both nodes were last online', absent('beta', 'never-seen'), 'waiting'],
    ['restarted, both nodes were last online, peer is lost', absent('beta', 'lost'), 'waiting'],
    ['restarted, was the last active node', { component: component(2, 'alpha'), ...absent('beta', 'left') }, 'primary'],
    [
      'rebooted, was the last active node',
      { component: component(2, 'alpha'), ...absent('beta', 'never-seen') },
      'waiting briefly for its peer',
    ],
  ] as const)('%s: %s is %s', (_, changes, expected) => {
    const agreement = agree([summary('alpha', changes as Partial<Summary>)]);
    if (agreement.kind === 'agreed') expect(agreement.partitionRole).toBe(expected);
    else expect(agreement.lastSurvivor === 'alpha' ? 'waiting briefly for its peer' : 'waiting').toBe(expected);
  });
});

describe('members that merge', () => {
  it('continue with the state from the latest primary component, whether in memory or from disk', () => {
    const stale = summary('alpha', LIVE);
    expect(agree([stale, summary('beta', { component: component(2, 'beta') })])).toMatchObject({
      partitionRole: 'primary',
      source: 'beta',
      live: false,
      behind: ['alpha'],
    });
    expect(agree([stale, summary('beta')])).toMatchObject({ source: 'alpha', live: true, behind: ['beta'] });
  });

  it('are in sync only if they come from the same epoch and have the same revision', () => {
    const alpha = summary('alpha', LIVE);
    expect(agree([alpha, summary('beta', LIVE)])).toMatchObject({ inSync: ['alpha', 'beta'], behind: [] });
    expect(agree([alpha, summary('beta', { ...LIVE, cameFrom: 'y' })])).toMatchObject({ behind: ['beta'] });
    expect(agree([alpha, summary('beta', { ...LIVE, revision: 6 })])).toMatchObject({ behind: ['beta'] });
  });

  it('reject a member with different shared settings, name both values, and stay primary', () => {
    const agreement = agree([summary('alpha', LIVE), summary('beta', { shared: { cluster: 'other' } })]);
    expect(agreement).toMatchObject({ partitionRole: 'primary', behind: [] });
    expect(agreement.refused).toMatchObject([{ name: 'beta', code: 'NYX_CLUSTER_SETTINGS_DIFFER' }]);
    expect(agreement.refused[0]?.reason).toMatch(/"other".*"nyx"/);
  });
});

describe('more than two nodes', () => {
  const three = { nodes: NODES, twoNode: false, waitForAll: false };

  it('without a majority are inquorate if they were running, and wait if they have restarted', () => {
    expect(agree([summary('alpha', { ...three, ...LIVE })])).toMatchObject({
      partitionRole: 'non-primary',
      inSync: ['alpha'],
    });
    expect(agree([summary('alpha', three)]).kind).toBe('waiting');
  });

  it('without a majority do not overwrite the state of a member with a newer state', () => {
    const booted = summary('beta', { ...three, component: component(2, 'beta', 'gamma') });
    const five = { nodes: [...NODES, { name: 'delta', id: 4, votes: 1 }, { name: 'epsilon', id: 5, votes: 1 }] };
    const agreement = agree([summary('alpha', { ...three, ...five, ...LIVE }), { ...booted, ...five }]);
    expect(agreement).toMatchObject({ partitionRole: 'non-primary', source: 'alpha', behind: [] });
  });

  it('continue with the newest state after an operator confirms the recovery', () => {
    expect(forceAgreement([summary('alpha', three)])).toMatchObject({ partitionRole: 'primary', source: 'alpha' });
  });
});

/**
 * Generates a history of components. Each step either moves a set of nodes into their own ring or only restarts
 * managers. A primary component makes one change, which is acknowledged once a majority has it on disk. Some disks miss
 * a change, and a restarted manager has only the state on its disk.
 */
describe('over any history of partitions, restarts and hung disks', () => {
  it('each primary component has every change that earlier ones acknowledged', () => {
    const all = [0, 1, 2, 3, 4];
    const change = fc.record({
      members: fc.subarray(all, { minLength: 1 }),
      restarts: fc.subarray(all),
      hung: fc.subarray(all),
      isSameRing: fc.boolean(),
    });
    const nodes = all.map((id) => ({ name: String(id), id, votes: 1 }));
    const never: { readonly known: readonly number[]; readonly component: ComponentRecord } = {
      known: [],
      component: component(0),
    };
    fc.assert(
      fc.property(fc.array(change, { minLength: 1, maxLength: 14 }), (changes) => {
        const copies = nodes.map(() => ({ ...never, cameFrom: 'start' as string | null }));
        const disks = nodes.map(() => never);
        const rings = nodes.map(() => 0);
        const acknowledged: number[] = [];
        changes.forEach(({ members, restarts, hung, isSameRing }, index) => {
          for (const node of restarts) copies[node] = { ...(disks[node] ?? never), cameFrom: null };
          const latestRing = Math.max(...members.map((node) => rings[node] ?? 0));
          const areTogether = members.every((node) => rings[node] === latestRing);
          const ringSeq = isSameRing && areTogether ? latestRing : latestRing + 1;
          for (const node of members) rings[node] = ringSeq;
          const summaries = members.map((node) => {
            const { known = [], component: record = component(0), cameFrom = null } = copies[node] ?? {};
            const copy = {
              component: { ...record, majority: { ...record.majority }, members: [...record.members] },
              cameFrom,
              revision: known.length,
            };
            return summary(String(node), { nodes, twoNode: false, waitForAll: false, ...copy });
          });
          const agreement = agree(summaries);
          if (agreement.kind !== 'agreed') return;
          const source = copies[Number(agreement.source)] ?? never;
          const present = [...agreement.inSync, ...agreement.behind].map(Number);
          const cameFrom = `change ${index}`;
          if (agreement.partitionRole !== 'primary') {
            for (const node of present) copies[node] = { ...source, cameFrom };
            return;
          }
          expect(source.known).toEqual(expect.arrayContaining(acknowledged));
          const next = { recoveries: 0, ringSeq, change: index + 1, members: present.map(String) };
          const record = nextComponent(source.component, next, true);
          const copy = { known: [...source.known, index], component: record };
          const written = present.filter((node) => !hung.includes(node));
          for (const node of present) copies[node] = { ...copy, cameFrom };
          for (const node of written) disks[node] = copy;
          if (2 * written.length > nodes.length) acknowledged.push(index);
        });
      }),
      { numRuns: 5000 },
    );
  });
});

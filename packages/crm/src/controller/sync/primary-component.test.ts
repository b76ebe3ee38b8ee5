import fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import type { Summary } from '../messages.ts';
import type { ComponentRecord } from '../state/cluster-state.ts';
import { agree, goOnRegardless, nextComponent } from './primary-component.ts';

const NODES = ['alpha', 'beta', 'gamma'].map((name, index) => ({ name, id: index + 1, votes: 1 }));
const component = (ringSeq: number, ...members: string[]): Summary['component'] => ({
  recoveries: 0,
  ringSeq,
  change: 0,
  majority: { ringSeq, change: 0 },
  members,
});

const summary = (name: string, changes: Partial<Summary> = {}): Summary => ({
  type: 'summary',
  epoch: 'e',
  name,
  incarnation: 1,
  cameFrom: null,
  component: component(1, 'alpha', 'beta'),
  soleOnDisk: null,
  revision: 1,
  heard: 1,
  lastSeq: 1,
  lastEventAt: null,
  proposals: [],
  founding: { digest: 'f', author: 'alpha', documentDigest: 'd' },
  lineage: [{ sequence: 1, digest: 'one' }],
  file: { path: '/etc/nyx/nyx.yaml', digest: 'd', document: null },
  shared: { cluster: 'nyx' },
  nodes: NODES.slice(0, 2),
  twoNode: true,
  waitForAll: true,
  fencing: true,
  silentMs: {},
  absent: [],
  ...changes,
});
const absent = (name: string, state: Summary['absent'][number]['state']): Pick<Summary, 'absent'> => ({
  absent: [{ name, state, incarnation: 1 }],
});
const LIVE = { cameFrom: 'x', revision: 7 };

describe('one of two nodes', () => {
  test.each([
    ['live, its peer has left', { ...LIVE, ...absent('beta', 'left') }, 'primary'],
    ['live, its peer was isolated', { ...LIVE, ...absent('beta', 'fenced') }, 'primary'],
    ['live, the manager of its peer has ended', { ...LIVE, ...absent('beta', 'without-manager') }, 'primary'],
    ['live, its peer is lost', { ...LIVE, ...absent('beta', 'lost') }, 'contender'],
    ['live, its peer is lost, and nobody isolates', { ...LIVE, fencing: false, ...absent('beta', 'lost') }, 'primary'],
    ['begun anew, both were there last', absent('beta', 'never-seen'), 'waiting'],
    ['begun anew, both were there last, its peer is lost', absent('beta', 'lost'), 'waiting'],
    ['begun anew, it was the last one', { component: component(2, 'alpha'), ...absent('beta', 'left') }, 'primary'],
    [
      'begun anew with its host, it was the last one',
      { component: component(2, 'alpha'), ...absent('beta', 'never-seen') },
      'its peer may show itself',
    ],
  ] as const)('%s: %s is %s', (_, changes, expected) => {
    const agreement = agree([summary('alpha', changes as Partial<Summary>)]);
    if (agreement.kind === 'agreed') expect(agreement.standing).toBe(expected);
    else expect(agreement.soleLast === 'alpha' ? 'its peer may show itself' : 'waiting').toBe(expected);
  });
});

describe('members that meet', () => {
  it('go on with the copy that was part of the latest primary component, live or not', () => {
    const stale = summary('alpha', LIVE);
    expect(agree([stale, summary('beta', { component: component(2, 'beta') })])).toMatchObject({
      standing: 'primary',
      source: 'beta',
      live: false,
      behind: ['alpha'],
    });
    expect(agree([stale, summary('beta')])).toMatchObject({ source: 'alpha', live: true, behind: ['beta'] });
  });

  it('are in step only where they come from the same past and heard as much', () => {
    const alpha = summary('alpha', LIVE);
    expect(agree([alpha, summary('beta', LIVE)])).toMatchObject({ inStep: ['alpha', 'beta'], behind: [] });
    expect(agree([alpha, summary('beta', { ...LIVE, cameFrom: 'y' })])).toMatchObject({ behind: ['beta'] });
    expect(agree([alpha, summary('beta', { ...LIVE, revision: 6 })])).toMatchObject({ behind: ['beta'] });
  });

  it('refuse one with other shared settings, name both values, and are not kept from deciding by it', () => {
    const agreement = agree([summary('alpha', LIVE), summary('beta', { shared: { cluster: 'other' } })]);
    expect(agreement).toMatchObject({ standing: 'primary', behind: [] });
    expect(agreement.refused).toMatchObject([{ name: 'beta', code: 'NYX_CLUSTER_SETTINGS_DIFFER' }]);
    expect(agreement.refused[0]?.reason).toMatch(/"other".*"nyx"/);
  });
});

describe('more than two nodes', () => {
  const three = { nodes: NODES, twoNode: false, waitForAll: false };

  it('without a majority stop what they run if they are live, and wait otherwise', () => {
    expect(agree([summary('alpha', { ...three, ...LIVE })])).toMatchObject({ standing: 'apart', inStep: ['alpha'] });
    expect(agree([summary('alpha', three)]).kind).toBe('waiting');
  });

  it('without a majority overrule nobody who knows more', () => {
    const booted = summary('beta', { ...three, component: component(2, 'beta', 'gamma') });
    const five = { nodes: [...NODES, { name: 'delta', id: 4, votes: 1 }, { name: 'epsilon', id: 5, votes: 1 }] };
    const agreement = agree([summary('alpha', { ...three, ...five, ...LIVE }), { ...booted, ...five }]);
    expect(agreement).toMatchObject({ standing: 'apart', source: 'alpha', behind: [] });
  });

  it('go on by the word of a person, with the copy that knows most', () => {
    expect(goOnRegardless([summary('alpha', three)])).toMatchObject({ standing: 'primary', source: 'alpha' });
  });
});

/**
 * Generates a history of components. Each step either moves a set of nodes into their own ring or only restarts
 * managers. A primary component makes one change, which is acknowledged once a majority has it on disk. Some disks miss
 * a change, and a restarted manager has only the state on its disk.
 */
describe('over any history of cuts, restarts and disks that hang', () => {
  it('each primary component knows what all earlier ones acknowledged', () => {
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
          const present = [...agreement.inStep, ...agreement.behind].map(Number);
          const cameFrom = `change ${index}`;
          if (agreement.standing !== 'primary') {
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

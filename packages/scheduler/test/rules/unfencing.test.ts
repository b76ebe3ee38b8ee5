/** Tests when nodes are unfenced and how unfencing is ordered relative to other actions. */

import { describe, expect, it } from 'vitest';
import { type ClusterModel, schedule, whyNot } from '../../src/index.ts';
import { member, serviceOn, twoNodes } from '../models.ts';
import { actionsOf, changesOf, did, PROBED, planOf, type SmallCib, STARTED, smallCib } from '../small-cib.ts';

const DEVICE = 'class="stonith" type="fence_scsi"';
const resources = `<primitive id="f" ${DEVICE}><meta_attributes id="m"><nvpair id="p" name="provides" value="unfencing"/></meta_attributes></primitive>
  <clone id="c"><primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/></clone>`;
const unfenced = { '#node-unfenced': '1234567' };
const named = (cib: string): string => cib.replaceAll(/name="node-unfenced"/g, 'name="#node-unfenced"');
const cib = (device: object, second: string, transient: Readonly<Record<string, Readonly<Record<string, string>>>>) =>
  named(
    smallCib({
      nodes: ['n1', 'n2'],
      options: { 'stonith-enabled': 'true' },
      resources,
      history: {
        n1: did('f', [PROBED, { ...STARTED, ...device }], DEVICE) + did('a', [PROBED, STARTED]),
        n2: did('f', [PROBED], DEVICE) + second,
      },
      transient,
    })
      .replaceAll('id="t-1-#node', 'id="t-1-node')
      .replaceAll('id="t-2-#node', 'id="t-2-node'),
  );

it('probes a node only after unfencing it', () => {
  const document = cib({}, '', { n1: unfenced });
  const { edges, leftOut } = planOf(document).graph;
  expect(edges.map(({ first, then }) => `${first} ${then}`)).toContain('fence_on@n2 a:1_monitor_0@n2');
  expect(leftOut).toEqual([]);
});

it('does not unfence a node again when a resource other than a fence device changes', () => {
  const changed = did('a', [PROBED, { ...STARTED, parameters: { old: '1' } }]);
  const document = cib({}, changed, { n1: unfenced, n2: unfenced });
  expect(actionsOf(document)).toEqual(['a:1_start_0@n2', 'a:1_stop_0@n2']);
});

it('takes a resource that requires unfencing as proof of a device that unfences', () => {
  const { edges } = planOf(
    smallCib({
      nodes: ['n1'],
      options: { 'stonith-enabled': 'true' },
      resources: `<primitive id="f" ${DEVICE}/><primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="b" class="ocf" provider="heartbeat" type="Dummy">
          <meta_attributes id="m"><nvpair id="r" name="requires" value="unfencing"/></meta_attributes></primitive>`,
    }),
  ).graph;
  expect(edges).toContainEqual({ first: 'fence_on@n1', then: 'a_monitor_0@n1' });
});

describe('a node that is being unfenced', () => {
  const device = `<primitive id="f" ${DEVICE}><meta_attributes id="m"><nvpair id="p" name="provides" value="unfencing"/></meta_attributes></primitive>`;
  const vm = `<primitive id="vm" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="a"><nvpair id="b" name="allow-migrate" value="true"/></meta_attributes></primitive>`;
  const moving = (parts: Pick<SmallCib, 'resources' | 'history' | 'transient'>): readonly string[] =>
    changesOf(
      named(
        smallCib({
          nodes: ['n1', 'n2'],
          options: { 'stonith-enabled': 'true' },
          constraints: `<rsc_location id="l" rsc="vm" node="n1" score="-INFINITY"/>
            <rsc_location id="k" rsc="f" node="n1" score="100"/>`,
          ...parts,
        }).replaceAll('id="t-1-#node', 'id="t-1-node'),
      ),
    ).filter((change) => change.includes('vm'));

  it('does not prevent a live migration away from it', () => {
    const history = { n1: did('vm', [STARTED]), n2: did('vm', [PROBED]) };
    const resources = device + vm;
    expect(moving({ resources, history, transient: { n1: unfenced } })).toEqual(['Migrate vm n1 n2']);
    expect(moving({ resources, history })).toEqual(['Migrate vm n1 n2']);
  });
});

describe('a fabric fencing device', () => {
  const disk: ClusterModel['fenceDevices'][number] = { id: 'disk', agent: 'fence_scsi', provides: 'unfencing' };
  const reason = 'reservation conflict';
  const nodes = [
    { ...member('nyx-primary', '1'), unfencedAt: 1, fabricFencedReason: reason },
    { ...member('nyx-secondary', '2'), unfencedAt: 1 },
  ];
  const placesOf = (model: ClusterModel): readonly (string | null)[] => [
    ...new Set(schedule(model).assignment.resources.map(({ nextNode }) => nextNode)),
  ];

  it('unfences each node before any resource starts there', () => {
    const { actions } = schedule(twoNodes({ fenceDevices: [disk] })).graph;
    const unfenced = actions.filter(({ kind, operation }) => kind === 'fence' && operation === 'on');
    expect(unfenced.map(({ node }) => node).sort()).toEqual(['nyx-primary', 'nyx-secondary']);
  });

  it('keeps resources that require unfencing off a node that could not be unfenced, and reports why', () => {
    const model = twoNodes({ fenceDevices: [disk], nodes, history: serviceOn('nyx-primary') });
    expect(placesOf(model)).toEqual(['nyx-secondary']);
    const [first] = whyNot(model, 'nyx-service', 'nyx-primary').reasons;
    expect(first?.sentence).toBe(`nyx-primary is fabric-fenced: ${reason}`);
  });

  it('does not move resources that do not require unfencing', () => {
    const model = twoNodes({ fenceDevices: [disk], nodes, history: serviceOn('nyx-primary') });
    expect(placesOf({ ...model, resourceDefaults: { requires: 'fencing' } })).toEqual(['nyx-primary']);
  });
});

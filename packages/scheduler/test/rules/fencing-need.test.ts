/** Tests when a node needs fencing or unfencing although no resource has failed on it. */
import { describe, expect, it } from 'vitest';
import { changesOf, did, PROBED, STARTED, smallCib } from '../small-cib.ts';

const DEVICE = '<primitive id="power" class="stonith" type="fence_dummy"/>';
const FENCING = { 'stonith-enabled': 'true' };

describe('unfencing', () => {
  it('is planned for a resource that requires it, even if no device provides it', () => {
    const requiring = `<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="meta">
      <nvpair id="r" name="requires" value="unfencing"/></meta_attributes></primitive>`;
    const history = { n1: did('web', [PROBED]) };
    const cib = smallCib({ nodes: ['n1'], options: FENCING, resources: DEVICE + requiring, history });
    expect(changesOf(cib)).toContain('Fence on n1');
  });
});

describe('a node that was not unfenced', () => {
  it('is not unfenced just to stop resources', () => {
    const offering =
      '<primitive id="power" class="stonith" type="fence_dummy"><meta_attributes id="pm"><nvpair id="pp" name="provides" value="unfencing"/><nvpair id="pt" name="target-role" value="Stopped"/></meta_attributes></primitive>';
    const web = `<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="meta">
      <nvpair id="t" name="target-role" value="Stopped"/></meta_attributes></primitive>`;
    const known = did('power', [PROBED], 'class="stonith" type="fence_dummy"');
    const history = { n1: known + did('web', [PROBED, { operation: 'start' }]) };
    const cib = smallCib({ nodes: ['n1'], options: FENCING, resources: offering + web, history });
    expect(changesOf(cib)).toEqual(['Stop web n1']);
  });
});

describe('a pending node', () => {
  const changes = (state: string, history = ''): readonly string[] =>
    changesOf(
      smallCib({
        nodes: ['n1'],
        options: FENCING,
        resources: `${DEVICE}<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>`,
        otherNodes: '<node id="2" uname="n2"/>',
        otherStates: `<node_state id="2" uname="n2" ${state} expected="down"><lrm id="2"><lrm_resources>${history}</lrm_resources></lrm></node_state>`,
      }),
    );

  it('blocks the start of a further clone instance, but not the recovery of an existing one', () => {
    const failed = did('web', [PROBED, STARTED, { operation: 'monitor', intervalMs: 10_000, code: 1 }]);
    const cib = smallCib({
      nodes: ['n1', 'n2'],
      options: FENCING,
      resources: `${DEVICE}<clone id="webs"><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></clone>`,
      history: { n1: failed, n2: did('web', [PROBED]) },
      otherNodes: '<node id="3" uname="n3"/>',
      otherStates: '<node_state id="3" uname="n3" in_ccm="true" crmd="offline" join="down" expected="down"/>',
    });
    expect(changesOf(cib).filter((change) => change.includes('web'))).toEqual([
      'Recover web:0 n1',
      'Start web:1 n2 blocked',
    ]);
  });

  it('is fenced if its join is rejected', () => {
    expect(changes('in_ccm="true" crmd="online" join="pending"')).not.toContain('Fence off n2');
    expect(changes('in_ccm="true" crmd="online" join="banned"')).toContain('Fence off n2');
  });

  it('is fenced if it leaves the membership with active resources, even if its controller is online', () => {
    expect(changes('in_ccm="false" crmd="online" join="pending"', did('web', [PROBED, STARTED]))).toEqual(
      expect.arrayContaining(['Fence off n2', 'Move web n2 n1']),
    );
  });
});

it('fences a node although all resources run on another node that is in maintenance mode', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    options: FENCING,
    resources: DEVICE,
    history: { n1: did('power', [PROBED, STARTED], 'class="stonith" type="fence_dummy"') },
    transient: { n1: { maintenance: 'true' }, n2: { terminate: 'true' } },
  });
  expect(changesOf(cib)).toEqual(['Fence off n2']);
});

/**
 * Tests location rules that read a node attribute set by a resource agent. The explanation first says whether that
 * agent runs on the node, and a dry run accounts for attributes that disappear with their agent.
 */
import { describe, expect, it } from 'vitest';
import { dummy, member, runningOn, serviceOn, stoppedOn, twoNodes } from '../../test/models.ts';
import { type CloneModel, type ClusterModel, consequences, INFINITY, readCondition, schedule, why } from '../index.ts';

const [HERE, THERE] = ['nyx-primary', 'nyx-secondary'];
const read = readCondition('pingd < 1 or not defined pingd');
const reachable = read.ok ? [{ id: '1', score: -INFINITY, condition: read.condition }] : [];

const gateway = (settings: CloneModel['settings'] = {}): CloneModel => ({
  kind: 'clone',
  id: 'gateway',
  settings,
  child: {
    ...dummy('gateway'),
    agent: { class: 'ocf', provider: 'pacemaker', type: 'ping' },
    parameters: { host_list: '192.0.2.1' },
  },
});

/**
 * Returns a cluster whose service may run only where the gateway answers pings. `pingd` gives the attribute value on
 * each node, and `runsOn` lists the nodes that run the ping resource.
 */
function connected(
  pingd: readonly [here: string | null, there: string | null],
  runsOn: readonly string[],
  overrides: Partial<ClusterModel> = {},
): ClusterModel {
  const { resources, constraints } = twoNodes();
  const measured = [HERE, THERE].map((node) => (runsOn.includes(node) ? runningOn : stoppedOn)(node, 'gateway'));
  return twoNodes({
    nodes: [member(HERE, '1'), member(THERE, '2')].map((node, index) => {
      const value = pingd[index] ?? null;
      return { ...node, transientAttributes: value === null ? {} : { pingd: value } };
    }),
    resources: [gateway(), ...resources],
    constraints: { ...constraints, locations: [{ id: '1', resource: 'nyx-service', rules: reachable }] },
    history: [...serviceOn(HERE), ...measured],
    overrides: [],
    ...overrides,
  });
}

describe("'a node attribute used in a location rule'", () => {
  it('points to the network if the ping resource is running', () => {
    const { reasons } = why(connected(['0', '1'], [HERE, THERE]), 'nyx-service');
    expect(reasons.at(-1)?.sentence).toContain('check the network');
  });

  it('points to the ping resource if that is not running', () => {
    const override = {
      kind: 'stop',
      resource: 'gateway',
      node: null,
      at: '2026-12-21T12:00:00.000Z',
      by: 'root',
      reason: '',
    } as const;
    const resources = [gateway({ targetRole: 'Stopped' }), ...twoNodes().resources];
    const { reasons, suggestion } = why(
      connected([null, null], [], { resources, overrides: [override] }),
      'nyx-service',
    );
    expect(reasons.map(({ sentence }) => sentence).slice(1)).toEqual([
      `pingd is set by gateway, which is not running on ${HERE} and ${THERE}`,
      'gateway was stopped by root at 2026-12-21 12:00 UTC',
    ]);
    expect(suggestion?.command).toBe('start gateway');
  });

  it('is not mentioned if the node is in standby, which also stops the ping resource', () => {
    const model = connected(['1', null], [HERE]);
    const nodes = model.nodes.map((node) => ({ ...node, standby: node.name === THERE }));
    const { reasons } = why({ ...model, nodes }, 'nyx-service');
    expect(reasons.map(({ sentence }) => sentence)).toEqual([`${THERE} is in standby`]);
  });

  it('is reported as unset if no resource sets it any more', () => {
    const { reasons, suggestion } = why(
      connected([null, null], [], { resources: twoNodes().resources }),
      'nyx-service',
    );
    expect(reasons.at(-1)?.sentence).toBe('no configured resource sets pingd, and no node has that attribute');
    expect(suggestion?.instructions).toContain('add a resource that sets pingd');
  });
});

describe('the dry run of a configuration change', () => {
  const plansOf = (model: ClusterModel) => [{ model, plan: schedule(model) }] as const;

  it('explains each restart in a group by the earlier member that restarts', () => {
    const { resources } = twoNodes();
    const before = twoNodes({ history: serviceOn(HERE), overrides: [] });
    // Simulate a parameter change: give the recorded start a digest that does not match the configured parameters.
    const history = before.history.map((entry) => ({
      ...entry,
      operations: entry.operations.map((each) =>
        entry.resource === 'res_filesystem' && each.operation === 'start'
          ? { ...each, digests: { all: 'other' } }
          : each,
      ),
    }));
    const { changes } = consequences(plansOf(before), plansOf({ ...before, resources, history }));
    const follows = (id: string): string =>
      `restart ${id} on ${HERE}: ${id} comes after res_filesystem in its group, ` +
      `and res_filesystem will be restarted on ${HERE}`;
    expect(changes).toMatchObject([
      { sentence: `restart nyx-service on ${HERE}: the parameters of res_filesystem have changed` },
    ]);
    expect(changes[0]?.actions).toEqual([
      `restart res_filesystem on ${HERE}: its parameters have changed`,
      follows('res_ip'),
      follows('res_nginx'),
    ]);
  });
});

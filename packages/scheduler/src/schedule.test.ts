/**
 * Tests the plans for the two-node reference cluster in typical situations: which actions run, where, and in which
 * order.
 */
import { describe, expect, it } from 'vitest';
import { dummy, MEMBERS, member, serviceOn, stoppedOn, twoNodes } from '../test/models.ts';
import { type ClusterModel, schedule, type TransitionGraph } from './index.ts';

const operations = (graph: TransitionGraph): readonly string[] =>
  graph.actions.filter((action) => action.kind !== 'pseudo').map((action) => action.id);

/** True if the graph has a path from `first` to `then`, so that `first` always runs earlier. */
function isBefore(graph: TransitionGraph, first: string, then: string): boolean {
  const pending = [first];
  const seen = new Set<string>();
  for (let id = pending.pop(); id !== undefined; id = pending.pop()) {
    if (id === then) return true;
    if (seen.has(id)) continue;
    seen.add(id);
    for (const edge of graph.edges) if (edge.first === id) pending.push(edge.then);
  }
  return false;
}

describe('the service of the reference cluster', () => {
  it('is probed on every node before anything starts, and starts in the order of the group', () => {
    const { graph } = schedule(twoNodes());
    for (const resource of MEMBERS) {
      for (const node of ['nyx-primary', 'nyx-secondary']) {
        expect(isBefore(graph, `${resource}_monitor_0@${node}`, `${resource}_start_0@nyx-primary`)).toBe(true);
      }
    }
    expect(isBefore(graph, 'res_filesystem_start_0@nyx-primary', 'res_ip_start_0@nyx-primary')).toBe(true);
    expect(isBefore(graph, 'res_ip_start_0@nyx-primary', 'res_nginx_start_0@nyx-primary')).toBe(true);
  });

  it('needs no actions while it is running', () => {
    expect(schedule(twoNodes({ history: serviceOn('nyx-primary') })).graph.actions).toEqual([]);
  });

  it('fails over from a lost node only after that node is fenced', () => {
    const plan = schedule(
      twoNodes({
        nodes: [{ ...member('nyx-primary', '1'), presence: 'lost' }, member('nyx-secondary', '2')],
        history: serviceOn('nyx-primary'),
      }),
    );
    for (const resource of MEMBERS) {
      expect(isBefore(plan.graph, 'fence_off@nyx-primary', `${resource}_start_0@nyx-secondary`)).toBe(true);
    }
  });

  it('fails over without further fencing from a node that is already fenced', () => {
    const plan = schedule(
      twoNodes({
        nodes: [{ ...member('nyx-primary', '1'), presence: 'left' }, member('nyx-secondary', '2')],
        history: serviceOn('nyx-primary').filter(({ node }) => node === 'nyx-secondary'),
      }),
    );
    expect(operations(plan.graph)).toContain('res_ip_start_0@nyx-secondary');
    expect(plan.graph.actions.some((action) => action.kind === 'fence')).toBe(false);
  });

  it('stops in reverse order and then starts on the other node when its node enters standby', () => {
    const { graph } = schedule(
      twoNodes({
        nodes: [{ ...member('nyx-primary', '1'), standby: true }, member('nyx-secondary', '2')],
        history: serviceOn('nyx-primary'),
      }),
    );
    expect(isBefore(graph, 'res_nginx_stop_0@nyx-primary', 'res_ip_stop_0@nyx-primary')).toBe(true);
    expect(isBefore(graph, 'res_filesystem_stop_0@nyx-primary', 'res_filesystem_start_0@nyx-secondary')).toBe(true);
  });

  it('does not fail back when the other node rejoins', () => {
    expect(schedule(twoNodes({ history: serviceOn('nyx-secondary') })).graph.actions).toEqual([]);
  });

  it('is restarted in place after a failure, and moves once the migration threshold is reached', () => {
    const failed = serviceOn('nyx-primary').map((entry) =>
      entry.node === 'nyx-primary' && entry.resource === 'res_nginx'
        ? {
            ...entry,
            operations: entry.operations.map((each) => (each.intervalMs > 0 ? { ...each, exitCode: 7 } : each)),
          }
        : entry,
    );
    const count = (failures: number) => [
      {
        node: 'nyx-primary',
        resource: 'res_nginx',
        operation: 'monitor',
        intervalMs: 10_000,
        count: failures,
        lastFailureMs: 1,
      },
    ];
    const first = schedule(twoNodes({ history: failed, failCounts: count(1) }));
    expect(operations(first.graph)).toContain('res_nginx_start_0@nyx-primary');
    expect(operations(first.graph)).not.toContain('res_ip_stop_0@nyx-primary');
    const third = schedule(twoNodes({ history: failed, failCounts: count(3) }));
    expect(operations(third.graph)).toContain('res_filesystem_start_0@nyx-secondary');
  });

  it('is not started if a lost node cannot be fenced', () => {
    const plan = schedule(
      twoNodes({
        fenceDevices: [],
        nodes: [{ ...member('nyx-primary', '1'), presence: 'lost' }, member('nyx-secondary', '2')],
        history: serviceOn('nyx-primary'),
      }),
    );
    expect(plan.graph.actions.filter((action) => action.kind === 'start')).toEqual([]);
  });

  it('is not started without quorum', () => {
    const plan = schedule(twoNodes({ quorate: false }));
    expect(plan.graph.actions.filter((action) => action.kind === 'start')).toEqual([]);
  });
});

describe('in-flight operations', () => {
  it('are marked as in flight if the plan also needs them, and have no prerequisites', () => {
    const history = serviceOn('nyx-primary').filter(({ resource }) => resource !== 'res_nginx');
    const { graph } = schedule(
      twoNodes({
        history: [...history, { node: 'nyx-secondary', resource: 'res_nginx', operations: [] }],
        inFlight: [{ kind: 'start', node: 'nyx-primary', resource: 'res_nginx' }],
      }),
    );
    const start = graph.actions.find((action) => action.id === 'res_nginx_start_0@nyx-primary');
    expect(start?.inFlight).toBe(true);
    expect(graph.edges.filter((edge) => edge.then === start?.id)).toEqual([]);
  });

  it('are ordered before all other actions of their resource', () => {
    const { graph } = schedule(
      twoNodes({
        nodes: [{ ...member('nyx-primary', '1'), standby: true }, member('nyx-secondary', '2')],
        history: serviceOn('nyx-primary').map((entry) =>
          entry.resource === 'res_nginx' ? { ...entry, operations: entry.operations.slice(0, 1) } : entry,
        ),
        inFlight: [{ kind: 'start', node: 'nyx-primary', resource: 'res_nginx' }],
      }),
    );
    expect(isBefore(graph, 'res_nginx_start_0@nyx-primary', 'res_nginx_stop_0@nyx-primary')).toBe(true);
  });

  it("order a stop before the resource's monitor even if the stop is no longer needed", () => {
    const { graph } = schedule(
      twoNodes({
        history: serviceOn('nyx-primary').map((entry) =>
          entry.resource === 'res_nginx' ? { ...entry, operations: entry.operations.slice(0, 1) } : entry,
        ),
        inFlight: [{ kind: 'stop', node: 'nyx-primary', resource: 'res_nginx' }],
      }),
    );
    const monitor = graph.actions.find(({ kind, resource }) => kind === 'monitor' && resource === 'res_nginx');
    expect(isBefore(graph, 'res_nginx_stop_0@nyx-primary', monitor?.id ?? '')).toBe(true);
  });
});

describe('a resource ordered after a group', () => {
  const after = (inFlight: ClusterModel['inFlight']) =>
    schedule(
      twoNodes({
        resources: [...twoNodes().resources, dummy('report')],
        constraints: {
          ...twoNodes().constraints,
          orders: [
            {
              id: 'later',
              first: 'nyx-service',
              firstAction: 'start',
              then: 'report',
              thenAction: 'start',
              kind: 'mandatory',
            },
          ],
        },
        history: [
          ...serviceOn('nyx-primary').map((entry) =>
            entry.resource === 'res_nginx' ? stoppedOn(entry.node, 'res_nginx') : entry,
          ),
          stoppedOn('nyx-primary', 'report'),
          stoppedOn('nyx-secondary', 'report'),
        ],
        inFlight,
      }),
    ).graph;

  it("waits for the in-flight start of the group's last member", () => {
    const graph = after([{ kind: 'start', node: 'nyx-primary', resource: 'res_nginx' }]);
    const report = graph.actions.find(({ kind, resource }) => kind === 'start' && resource === 'report');
    expect(isBefore(graph, 'res_nginx_start_0@nyx-primary', report?.id ?? '')).toBe(true);
  });

  it('does not wait for an in-flight monitor of a group member', () => {
    const graph = after([{ kind: 'monitor', node: 'nyx-primary', resource: 'res_ip', intervalMs: 10_000 }]);
    const report = graph.actions.find(({ kind, resource }) => kind === 'start' && resource === 'report');
    expect(isBefore(graph, 'res_ip_monitor_10000@nyx-primary', report?.id ?? '')).toBe(false);
  });
});

describe('an inconsistent model', () => {
  it('is rejected with an error that names the duplicate', () => {
    const model = twoNodes({ nodes: [member('nyx-primary', '1'), member('nyx-primary', '2')] });
    expect(() => schedule(model)).toThrow('the node "nyx-primary" is defined twice');
  });
});

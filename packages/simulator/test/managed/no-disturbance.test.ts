/**
 * Checks the guarantee "No needless disturbance" as a complete table: each routine procedure, for each thing that
 * placement can depend on, with fast and slow probes, on two and three nodes.
 */
import type { AttributeChange, ClusterCommand, OperationInFlight } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

/** An attribute that the agent of `store` writes for its own node. */
interface Written extends Partial<Pick<AttributeChange, 'scope' | 'delayMs'>> {
  readonly name: string;
  /** The values on node-1, node-2 and node-3. */
  readonly values: readonly string[];
  readonly by: readonly OperationInFlight['kind'][];
}

/** A healthy cluster with the resources `store` and `app`. */
interface Placement {
  readonly store: string;
  readonly app?: string;
  readonly constraints?: readonly string[];
  readonly settings?: string;
  readonly stickiness?: number;
  readonly written?: Written;
  readonly prepare?: (scene: Scene) => void;
  /** The node of `app`, or `null` if it must stay stopped. */
  readonly appOn: string | null;
  /** The procedures that are documented to end this placement. */
  readonly endedBy?: RegExp;
}

const AGENT = 'agent: "ocf:heartbeat:Dummy", operations: { monitor: { interval: 10s } }';
const primitive = (more = ''): string => `{ ${AGENT}${more} }`;
const SINGLE = primitive();
const CLONE = `{ clone: {}, primitive: ${SINGLE} }`;
const PROMOTABLE = `{ promotable: { notify: true }, primitive: ${SINGLE} }`;
const DUAL = `{ promotable: { promoted: 2 }, primitive: ${SINGLE} }`;
const GROUP = `{ group: { first: ${SINGLE}, last: ${SINGLE} } }`;

const prefer = (what: string, node: string): string => `locate: ${what}, prefer: ${node}, score: 500`;
const ALWAYS = ['start', 'probe', 'monitor'] as const;
const DAMPENING_MS = 2000;

const connectivity = (written: Partial<Written>): Placement => ({
  store: CLONE,
  constraints: ['locate: app, avoid: pingd < 1 or not defined pingd, score: must', prefer('app', 'node-1')],
  written: { name: 'pingd', values: ['1', '1', '1'], by: ALWAYS, ...written },
  appOn: 'node-1',
});

const scores = (by: Written['by'], ...constraints: readonly string[]): Placement => ({
  store: PROMOTABLE,
  constraints,
  written: { name: 'master-store', values: ['1000', '10', '5'], by },
  appOn: 'node-1',
});
const ON_PROMOTED = ['colocate: app, with: promoted store', 'order: [promote store, app]'];

const apart = (store: string, ...constraints: readonly string[]): Placement => ({
  store,
  constraints: [
    prefer(store === PROMOTABLE ? 'promoted store' : 'store', 'node-1'),
    prefer('app', 'node-2'),
    ...constraints,
  ],
  appOn: 'node-2',
});

const PLACEMENTS: Readonly<Record<string, Placement>> = {
  'stickiness after a move': {
    store: SINGLE,
    app: GROUP,
    constraints: ['locate: app, prefer: node-1, score: 50'],
    prepare: (scene) => run(scene, { type: 'move', resource: 'app', node: 'node-2' }),
    appOn: 'node-2',
  },
  'a stop command': {
    store: SINGLE,
    prepare: (scene) => run(scene, { type: 'stop', resource: 'app' }),
    appOn: null,
  },
  'load balancing without stickiness': { store: SINGLE, stickiness: 0, appOn: 'node-2' },
  'an attribute that every monitor writes': connectivity({}),
  'a dampened attribute': connectivity({ delayMs: DAMPENING_MS }),
  'an attribute that only the start writes': connectivity({ by: ['start'] }),
  'a permanent attribute': connectivity({ by: ['start'], scope: 'permanent' }),
  'node health': {
    store: CLONE,
    constraints: [prefer('app', 'node-1')],
    settings: 'placement: { health: { strategy: progressive, yellow: -1000 } }',
    written: { name: '#health-disk', values: ['yellow', 'green', 'yellow'], by: ['start', 'monitor'] },
    appOn: 'node-2',
    // The unhealthy node runs nothing, so its shutdown is complete and ends its transient attributes.
    endedBy: /stop and start/,
  },
  'promotion scores that every monitor writes': scores(ALWAYS, ...ON_PROMOTED),
  'promotion scores that probes do not write': scores(['start', 'monitor'], ...ON_PROMOTED),
  'two promoted instances': {
    store: DUAL,
    constraints: [...ON_PROMOTED, prefer('app', 'node-1')],
    written: { name: 'master-store', values: ['1000', '1000', '5'], by: ALWAYS },
    appOn: 'node-1',
  },
  'a fail count': {
    store: SINGLE,
    app: primitive(', migration-threshold: 1'),
    constraints: [prefer('app', 'node-1')],
    prepare(scene) {
      scene.crash('app');
      scene.runUntil(() => scene.placeOf('app') !== null);
    },
    appOn: 'node-2',
    endedBy: /cleanup|maintenance/,
  },
  "an agent's ban": {
    store: SINGLE,
    constraints: [prefer('app', 'node-1')],
    prepare: (scene) =>
      scene.write('node-1', { scope: 'ban', owner: 'node-1', name: 'app', value: '1', delayMs: null }),
    appOn: 'node-2',
    endedBy: /cleanup/,
  },
  'a colocation with a clone': {
    store: CLONE,
    app: primitive(', live-migration: true'),
    constraints: ['colocate: app, with: store', prefer('app', 'node-1')],
    appOn: 'node-1',
  },
  'a separation': {
    store: SINGLE,
    constraints: ['separate: app, from: store', 'locate: store, prefer: node-1, score: 5000', prefer('app', 'node-1')],
    appOn: 'node-2',
  },
  'capacity that another resource uses': {
    store: primitive(', priority: 10, utilization: { cpu: 1 }'),
    app: primitive(', utilization: { cpu: 1 }'),
    constraints: ['locate: store, prefer: node-1, score: 5000', 'locate: app, avoid: node != node-1, score: must'],
    settings: 'placement: { strategy: utilization }',
    appOn: null,
  },
  'an order on a resource on another node': apart(SINGLE, 'order: [store, app]'),
  'an order on a clone': apart(CLONE, 'order: [store, app]'),
  'an order on a promotion on another node': apart(PROMOTABLE, 'order: [promote store, app]'),
};

/** Like `Scene.settle`, but builds no status while the replicated state shows work, which takes half the time. */
function settle(scene: Scene): void {
  scene.runFor(10);
  scene.runUntil(() => scene.cluster.hosts.every(({ manager }) => manager?.core.state.settled));
  scene.settle();
}

function run(scene: Scene, command: ClusterCommand, node = 'node-1'): void {
  expect(scene.ask(node, command).refusal).toBeUndefined();
  settle(scene);
}

const namesOf = (scene: Scene): readonly string[] => scene.cluster.hosts.map(({ name }) => name);

/** Runs until the node has a new manager, and the cluster has probed it. */
function awaitReturn(scene: Scene, node: string): void {
  scene.runUntil(() => scene.host(node).manager === null);
  scene.runUntil(() => scene.host(node).hasTakenPart);
  settle(scene);
}

function restartNyxd(scene: Scene, node: string): void {
  run(scene, { type: 'announce-restart', withinMs: 30_000 }, node);
  scene.restartRing(node, 1000);
  awaitReturn(scene, node);
}

function stopAndStartNyxd(scene: Scene, node: string): void {
  expect(scene.ask(node, { type: 'leave', stopServices: true }).refusal).toBeUndefined();
  scene.runUntil(() => scene.host(node).hasLeft);
  scene.cluster.queue.after(1000, () => scene.cluster.startRing(scene.host(node)));
  awaitReturn(scene, node);
}

function restartManagers(scene: Scene, nodes: readonly string[]): void {
  for (const node of nodes) scene.restartManager(node, 1000);
  awaitReturn(scene, nodes[0] ?? '');
}

type Procedure = (scene: Scene) => void;

const inTurn =
  (step: (scene: Scene, node: string) => void): Procedure =>
  (scene) => {
    for (const node of namesOf(scene)) step(scene, node);
  };

function inMaintenance(scene: Scene, scope: { nodes?: string[]; resources?: string[] }, work?: Procedure): void {
  const command = { type: 'maintenance', nodes: [], resources: [], ...scope } as const;
  run(scene, { ...command, begins: true } as ClusterCommand);
  work?.(scene);
  run(scene, { ...command, begins: false } as ClusterCommand);
}

const cleanup = (scene: Scene, resource: string | null, node: string | null): void =>
  run(scene, { type: 'cleanup', resource, node });

const PROCEDURES: Readonly<Record<string, Procedure>> = {
  'restart nyxd on each node': inTurn(restartNyxd),
  'restart the manager on each node': inTurn((scene, node) => restartManagers(scene, [node])),
  'restart all managers at once': (scene) => restartManagers(scene, namesOf(scene)),
  'cleanup of everything': (scene) => cleanup(scene, null, null),
  'cleanup of each node': inTurn((scene, node) => cleanup(scene, null, node)),
  'cleanup of store': (scene) => cleanup(scene, 'store', null),
  'cleanup of app': (scene) => cleanup(scene, 'app', null),
  'maintenance of the cluster': (scene) => inMaintenance(scene, {}),
  'maintenance of each node': inTurn((scene, node) => inMaintenance(scene, { nodes: [node] })),
  'maintenance of store': (scene) => inMaintenance(scene, { resources: ['store'] }),
  'maintenance of app': (scene) => inMaintenance(scene, { resources: ['app'] }),
  'restart nyxd in maintenance of the cluster': (scene) => inMaintenance(scene, {}, inTurn(restartNyxd)),
  'stop and start nyxd in maintenance of the cluster': (scene) => inMaintenance(scene, {}, inTurn(stopAndStartNyxd)),
  'restart nyxd in maintenance of its node': inTurn((scene, node) =>
    inMaintenance(scene, { nodes: [node] }, () => restartNyxd(scene, node)),
  ),
};

const SLOW_PROBE_MS = 300;
/** Says which probes are slow. Between them, each result arrives both before and after each other one. */
const PROBES: Readonly<Record<string, (resource: string, node: string) => boolean>> = {
  'store on node-1, app elsewhere': (resource, node) => (resource === 'store') === (node === 'node-1'),
  'app on node-1, store elsewhere': (resource, node) => (resource === 'store') !== (node === 'node-1'),
};

function documentFor(placement: Placement, nodeCount: number): string {
  const { store, app = SINGLE, constraints = [], settings = '', stickiness = 100 } = placement;
  return [
    document('', nodeCount)
      .replace(/resources:.*/s, '')
      .replaceAll(/links: \[.*?\]/g, '$&, capacity: { cpu: 1 }'),
    `resources: { store: ${store}, app: ${app} }`,
    `constraints: [${constraints.map((each) => `{ ${each} }`).join(', ')}]`,
    `defaults: { stickiness: ${stickiness}, failure-timeout: never }`,
    settings,
  ].join('\n');
}

function healthyCluster(placement: Placement, nodeCount: number, isSlow: (typeof PROBES)[string]): Scene {
  const { written } = placement;
  const scene: Scene = new Scene({
    nodeCount,
    // The other checkers know a resource's limits by its name, and allow one promotion of `store`.
    isUnjudged: placement.store === DUAL,
    document: documentFor(placement, nodeCount),
    writesScores: written?.name === 'master-store',
    agent({ kind, resource }, node) {
      const durationMs = kind === 'probe' && isSlow(resource, node) ? SLOW_PROBE_MS : 30;
      const { id, agents, manager } = scene.host(node);
      if (resource === 'store' && written?.by.includes(kind) && (kind === 'start' || agents?.active.has(resource))) {
        const { name, values, scope = 'transient', delayMs = null } = written;
        const changes = [{ scope, owner: node, name, value: values[id - 1] ?? null, delayMs }];
        const write = () => manager?.take({ type: 'write-attributes', writeId: `${scene.nowMs}`, changes });
        scene.cluster.queue.after(durationMs - 10, write);
      }
      return { durationMs };
    },
  });
  scene.boot();
  settle(scene);
  placement.prepare?.(scene);
  outlastDampening(scene, placement);
  expect(scene.placeOf(placement.app === GROUP ? 'last' : 'app'), scene.trace()).toBe(placement.appOn);
  return scene;
}

function outlastDampening(scene: Scene, { written }: Placement): void {
  scene.runFor(written?.delayMs ?? 0);
  settle(scene);
}

describe.each(Object.entries(PLACEMENTS))('if placement depends on %s', { timeout: 300_000 }, (_name, placement) => {
  const clusters = [2, 3].flatMap((nodeCount) =>
    Object.entries(PROBES).map((probes) => [nodeCount, ...probes] as const),
  );
  it.each(clusters)('no procedure disturbs %d nodes (slow probes: %s)', (nodeCount, _probes, isSlow) => {
    const disturbances: Record<string, string> = {};
    let scene: Scene | null = null;
    for (const [name, procedure] of Object.entries(PROCEDURES)) {
      if (placement.endedBy?.test(name)) continue;
      // A procedure that disturbs nothing leaves a cluster that the next one can use.
      scene ??= healthyCluster(placement, nodeCount, isSlow);
      const before = scene.log.length;
      procedure(scene);
      outlastDampening(scene, placement);
      const operations = scene.log.slice(before);
      if (operations.length === 0) continue;
      disturbances[name] = operations.join(', ');
      scene = null;
    }
    expect(disturbances).toEqual({});
  });
});

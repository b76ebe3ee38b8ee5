/** The commands and node faults of the matrix of interruptions, and the outcome that any sequence of them calls for. */
import type { ClusterCommand } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { type OperatorRequest, refusalOf } from '../checkers/checker.ts';
import type { Outcome } from '../checkers/recovery.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { CellRun } from './cell.ts';
import { BYSTANDER, type CellSettings, clonedIn, HOME, PEER, serviceOf } from './shapes.ts';

/** What the accepted commands and the faults require of the cluster. */
interface Goal {
  /** The index of the first primitive that must be stopped, together with all later ones. */
  readonly stoppedFrom: number | null;
  readonly standby: readonly string[];
  readonly isBanned: boolean;
  /** True if the cluster must leave the service as it is. */
  readonly isHandsOff: boolean;
  /** The node to which the service was moved. */
  readonly movedTo: string | null;
  /** The nodes that are down until the repair. */
  readonly down: readonly string[];
  /** The nodes that may be fenced, and those that must be. */
  readonly suspects: readonly string[];
  readonly fenced: readonly string[];
}

const INITIAL: Goal = {
  stoppedFrom: null,
  isBanned: false,
  isHandsOff: false,
  movedTo: null,
  standby: [],
  down: [],
  suspects: [],
  fenced: [],
};

interface Act {
  /** The command, which counts only if it is accepted. Absent for a fault. */
  readonly request?: OperatorRequest;
  /** True if the cluster may refuse the command in some situations, as docs/reference/nyxctl.md describes. */
  readonly mayBeRefused?: boolean;
  readonly goal: Partial<Goal>;
}

type Perform = (run: CellRun) => Act;

const baseOf = ({ settings }: CellRun): string => settings.shape.layers[0].id;

/** The lowest dependent: the second layer, or else the second member of the group. */
function dependentOf({ settings: { shape } }: CellRun): { readonly id: string; readonly index: number } {
  const [first, second] = shape.layers;
  return second ? { id: second.id, index: first.members.length } : { id: first.members[1] ?? '', index: 1 };
}

const command =
  (make: (run: CellRun) => ClusterCommand, goal: Partial<Goal> = {}): Perform =>
  (run) => ({ request: run.ask(make(run)), goal });

const configure =
  (change: Partial<CellSettings>, goal: Partial<Goal> = {}): Perform =>
  (run) => ({ request: run.configure(change), goal });

const standby =
  (node: string): Perform =>
  (run) => ({ request: run.ask({ type: 'standby', nodes: [node], stopServices: true }), goal: { standby: [node] } });

/** Moves the lowest resource that runs on one node only, or the promoted role. */
const move =
  (node: string): Perform =>
  (run) => {
    const resource = run.settings.shape.layers.find(({ clone }) => clone !== 'clone')?.id ?? '';
    return { request: run.ask({ type: 'move', resource, node }), mayBeRefused: true, goal: { movedTo: node } };
  };

const maintenance = (begins: boolean): Perform =>
  command(() => ({ type: 'maintenance', begins, nodes: [], resources: [] }), { isHandsOff: begins });

const RESTART_WITHIN_MS = 15_000;
const RING_RESTART_MS = 500;
/** Long enough for the peer to fence the frozen host. */
const FREEZE_MS = 3_600_000;

const FAULTS = {
  'power-loss'({ cluster }, host) {
    cluster.cutPower(host, 'injected fault');
    return { goal: { down: [host.name], suspects: [host.name] } };
  },
  'manager-crash'({ cluster }, host) {
    cluster.crashManager(host);
    return { goal: {} };
  },
  'nyxd-restart'(run, host) {
    const request = run.ask({ type: 'announce-restart', withinMs: RESTART_WITHIN_MS }, host.name);
    run.runUntil(() => request.answer !== null, 'the restart is announced');
    run.cluster.crashRing(host);
    run.cluster.queue.after(RING_RESTART_MS, () => run.cluster.startRing(host));
    return { request, goal: {} };
  },
  freeze({ cluster }, host) {
    cluster.stall(host, FREEZE_MS, false);
    return { goal: { fenced: [host.name], suspects: [host.name] } };
  },
  fence(run, { name }) {
    const request = run.ask({ type: 'fence', node: name, confirm: name }, name === HOME ? PEER : HOME);
    return { request, mayBeRefused: true, goal: { fenced: [name], suspects: [name] } };
  },
  shutdown: (run, { name }) => ({
    request: run.ask({ type: 'leave', stopServices: true }, name),
    goal: { down: [name] },
  }),
} satisfies Readonly<Record<string, (run: CellRun, host: ManagedHost) => Act>>;

type FaultName = `${keyof typeof FAULTS}-${1 | 2}`;

/** The interruptions that take a manager away. The suffix is the number of the node. */
export const NODE_FAULTS = {
  ...(Object.fromEntries(
    Object.entries(FAULTS).flatMap(([name, strike]) =>
      [HOME, PEER].map((node, index) => [
        `${name}-${index + 1}`,
        (run: CellRun) => strike(run, run.cluster.host(node)),
      ]),
    ),
  ) as Record<FaultName, Perform>),
  partition({ cluster: { ring }, cluster }) {
    const [home, peer] = [cluster.host(HOME).id, cluster.host(PEER).id];
    ring.network.cut(home, peer, 0);
    ring.network.cut(peer, home, 0);
    return { goal: { suspects: [HOME, PEER] } };
  },
} satisfies Readonly<Record<string, Perform>>;

export const INTERRUPTIONS = {
  stop: command((run) => ({ type: 'stop', resource: baseOf(run) }), { stoppedFrom: 0 }),
  start: command((run) => ({ type: 'start', resource: baseOf(run) }), { stoppedFrom: null }),
  restart: (run) => ({ request: run.ask({ type: 'restart', resource: baseOf(run) }), mayBeRefused: true, goal: {} }),
  'stop-dependent'(run) {
    const { id, index } = dependentOf(run);
    return { request: run.ask({ type: 'stop', resource: id }), goal: { stoppedFrom: index } };
  },
  'move-to-1': move(HOME),
  'move-to-2': move(PEER),
  ban: configure({ isBanned: true }, { isBanned: true }),
  clear: configure({ isBanned: false }, { isBanned: false }),
  'standby-1': standby(HOME),
  'standby-2': standby(PEER),
  unstandby: command(() => ({ type: 'unstandby', nodes: 'all' }), { standby: [] }),
  cleanup: command(() => ({ type: 'cleanup', resource: null, node: null })),
  'maintenance-on': maintenance(true),
  'maintenance-off': maintenance(false),
  unmanage: configure({ isUnmanaged: true }, { isHandsOff: true }),
  'change-parameter': configure({ variant: 1 }),
  'remove-dependent': configure({ lacksLastLayer: true }),
  ...NODE_FAULTS,
} satisfies Readonly<Record<string, Perform>>;

export type ActName = keyof typeof INTERRUPTIONS;

/** Performs commands and faults, and keeps track of what they ask for. */
export class OperatorIntent {
  readonly #run: CellRun;
  readonly #acts: (Act & { readonly name: ActName })[] = [];

  constructor(run: CellRun) {
    this.#run = run;
  }

  perform(name: ActName): void {
    this.#acts.push({ name, ...INTERRUPTIONS[name](this.#run) });
  }

  #goal(): Goal {
    let goal = INITIAL;
    for (const { name, request, mayBeRefused, goal: change } of this.#acts) {
      const refusal = request && refusalOf(request);
      if (refusal && !mayBeRefused) throw new Violation('a valid command is accepted', `${name} got ${refusal}`);
      if (refusal) continue;
      const { stoppedFrom: from, standby: nodes } = change;
      goal = {
        ...goal,
        // A move leaves no constraint behind, so any later event may take the service elsewhere.
        movedTo: null,
        ...change,
        ...(typeof from === 'number' && { stoppedFrom: Math.min(from, goal.stoppedFrom ?? from) }),
        ...(nodes?.length && { standby: [...goal.standby, ...nodes] }),
      };
    }
    return goal;
  }

  /** Returns the state that the cluster must reach. */
  outcome(): Outcome {
    const { nodes, settings } = this.#run;
    const { shape } = settings;
    const goal = this.#goal();
    const fencing: Outcome = [
      { type: 'spared', nodes: nodes.filter((node) => !goal.suspects.includes(node)) },
      ...goal.fenced.map((node) => ({ type: 'fenced', node }) as const),
    ];
    if (goal.isHandsOff) return fencing;
    // Either node may win a partition. The loser boots into the same partition and must run nothing.
    const isPartitioned = goal.suspects.length === nodes.length;
    const losers = isPartitioned ? nodes.filter((node) => this.#run.wasFenced(node)) : [];
    const excluded = [...goal.standby, ...goal.down, ...losers];
    const eligible = nodes.filter((node) => !excluded.includes(node));
    const forBase = eligible.filter((node) => !goal.isBanned || node !== HOME);
    const all = serviceOf(shape);
    const removed = settings.lacksLastLayer ? (shape.layers.at(-1)?.members.length ?? 0) : 0;
    const running = all.slice(
      0,
      forBase.length === 0 ? 0 : Math.min(goal.stoppedFrom ?? all.length, all.length - removed),
    );
    const moved = shape.layers.find(({ clone }) => clone !== 'clone')?.members.filter((id) => running.includes(id));
    return [
      ...fencing,
      ...(isPartitioned ? [{ type: 'fenced', node: losers[0] ?? HOME } as const] : []),
      { type: 'runs', resources: running, on: shape.isSpread ? eligible : forBase },
      { type: 'runs', resources: eligible.length > 0 ? [BYSTANDER] : [], on: eligible },
      { type: 'runs', resources: goal.movedTo ? (moved ?? []) : [], on: [goal.movedTo ?? HOME] },
      { type: 'replicated', resources: clonedIn(shape).filter((id) => running.includes(id)), on: forBase },
      { type: 'stopped', resources: all.slice(running.length), on: nodes },
      { type: 'stopped', resources: [...all, BYSTANDER], on: excluded },
      { type: 'stopped', resources: shape.layers[0].members, on: goal.isBanned ? [HOME] : [] },
    ];
  }

  /** Repairs the faults and reverses the commands that are still in effect. Returns false if there were none. */
  undo(): boolean {
    const run = this.#run;
    const { stoppedFrom, standby: inStandby, isHandsOff, suspects, down } = this.#goal();
    const { isBanned, isUnmanaged, lacksLastLayer } = run.settings;
    const asked = run.cluster.requests.length;
    const hasFault = suspects.length + down.length > 0;
    if (hasFault) run.repair();
    if (isBanned || isUnmanaged || lacksLastLayer)
      run.configure({ isBanned: false, isUnmanaged: false, lacksLastLayer: false });
    if (isHandsOff && !isUnmanaged) INTERRUPTIONS['maintenance-off'](run);
    if (inStandby.length > 0) INTERRUPTIONS.unstandby(run);
    if (stoppedFrom === 0) INTERRUPTIONS.start(run);
    if (this.#acts.some(({ name }) => name === 'stop-dependent'))
      run.ask({ type: 'start', resource: dependentOf(run).id });
    return hasFault || run.cluster.requests.length > asked;
  }
}

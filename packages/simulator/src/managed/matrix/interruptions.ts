/**
 * The matrix of interruptions: each operator command and each node fault, while each kind of operation is in flight in
 * a service with ordered dependents. The interruption stays in effect until the cluster has reached the state that the
 * accepted commands and the remaining nodes call for. Then it is undone, and everything must run again.
 */
import type { OperationInFlight } from '@nyx/crm/core';
import { type Cell, CellRun, type Layout, nameOfLayout } from './cell.ts';
import { type ActName, INTERRUPTIONS, NODE_FAULTS, OperatorIntent } from './intent.ts';
import { HOME, PEER, SHAPES, type Shape, serviceOf } from './shapes.ts';

/** The interrupted operation outlasts the detection and the fencing of a node that has lost power. */
const SLOW_MS = 1800;
const TIMEOUT_MS = 2000;
/** How long the operation has run when it is interrupted, and the time between two commands. */
const DELAY_MS = 200;

/** An operation in flight, and how the cell gets there. */
interface Moment {
  /** An operation, or a notification such as `pre-stop`. */
  readonly operation: string;
  /** The first primitive of the service, or the first that depends on it. */
  readonly of: 'base' | 'dependent';
  /** The last command causes the operation. Without commands, the first boot does. */
  readonly after: readonly ActName[];
  readonly needs?: 'promotion' | 'notifications' | 'both';
}

const MOMENTS: Readonly<Record<string, Moment>> = {
  'first-probe': { operation: 'probe', of: 'base', after: [] },
  reprobe: { operation: 'probe', of: 'base', after: ['cleanup'] },
  start: { operation: 'start', of: 'base', after: ['stop', 'start'] },
  'start-dependent': { operation: 'start', of: 'dependent', after: ['standby-1'] },
  stop: { operation: 'stop', of: 'base', after: ['stop'] },
  'stop-for-ban': { operation: 'stop', of: 'base', after: ['ban'] },
  'stop-dependent': { operation: 'stop', of: 'dependent', after: ['standby-1'] },
  promote: { operation: 'promote', of: 'base', after: ['move-to-2'], needs: 'promotion' },
  demote: { operation: 'demote', of: 'base', after: ['standby-1'], needs: 'promotion' },
  'pre-stop': { operation: 'pre-stop', of: 'base', after: ['standby-1'], needs: 'notifications' },
  'post-start': { operation: 'post-start', of: 'base', after: ['stop', 'start'], needs: 'notifications' },
  'pre-demote': { operation: 'pre-demote', of: 'base', after: ['move-to-2'], needs: 'both' },
  'post-promote': { operation: 'post-promote', of: 'base', after: ['move-to-2'], needs: 'both' },
};

const ORDERED_SHAPES = [
  'chain',
  'group',
  'notified-clone',
  'cloned-group',
  'promotable',
  'notified-promotable',
] as const;

/** Commands that follow each other while the operation is still in flight. */
const SEQUENCES: readonly (readonly ActName[])[] = [
  ['stop', 'start'],
  ['standby-1', 'unstandby'],
  ['maintenance-on', 'maintenance-off'],
];

/** These commands only reverse another one, so they run where that one has led up to the operation. */
const REVERSES: Readonly<Partial<Record<ActName, ActName>>> = {
  start: 'stop',
  unstandby: 'standby-1',
  clear: 'ban',
  'maintenance-off': 'maintenance-on',
};

function hasMoment({ layers: [{ clone, notifies = false }] }: Shape, { needs }: Moment): boolean {
  const promotion = clone === 'promotable';
  return needs === undefined || { promotion, notifications: notifies, both: promotion && notifies }[needs];
}

const nameOf = ({ kind, notify }: OperationInFlight): string =>
  notify?.event ? `${notify.event.type}-${notify.event.operation}` : kind;

interface InterruptionCase {
  readonly shape: Shape;
  readonly moment: Moment;
  readonly acts: readonly ActName[];
  readonly layout: Layout;
}

function runInterruption({ shape, moment, acts, layout }: InterruptionCase, onTrace?: (line: string) => void): void {
  const [base = '', second = ''] = serviceOf(shape);
  const resource = moment.of === 'base' ? base : (shape.layers[1]?.members[0] ?? second);
  const run = new CellRun({ shape, subject: base, ...layout, timeoutMs: TIMEOUT_MS }, layout.dc, onTrace);
  const intent = new OperatorIntent(run);
  const cause = moment.after.at(-1);
  if (cause) run.start();
  for (const act of moment.after.slice(0, -1)) {
    intent.perform(act);
    run.runFor(DELAY_MS);
    run.settle();
  }
  let isInFlight = false;
  run.behavior.fault = (_, operation) => {
    if (isInFlight || operation.resource !== resource || nameOf(operation) !== moment.operation) return null;
    isInFlight = true;
    return { durationMs: SLOW_MS };
  };
  if (cause) intent.perform(cause);
  else run.boot();
  run.runUntil(() => isInFlight, `the ${moment.operation} of ${resource} begins`);
  for (const act of acts) {
    run.runFor(DELAY_MS);
    run.cluster.say(`INTERRUPTION: ${act}`);
    intent.perform(act);
  }
  run.expect(() => intent.outcome());
  if (intent.undo()) run.finish();
  else run.cluster.rest();
}

function cellsOf(prefix: string, shape: Shape, moment: Moment): readonly Cell[] {
  const isApplicable = (act: ActName): boolean => [undefined, moment.after.at(-1)].includes(REVERSES[act]);
  const singles = (Object.keys(INTERRUPTIONS) as ActName[])
    .filter((act) => isApplicable(act) && (act !== 'remove-dependent' || shape.layers.length > 1))
    // Repeating a command that states a goal changes nothing.
    .filter((act) => act !== moment.after.at(-1) || act === 'cleanup');
  return [...singles.map((act) => [act]), ...SEQUENCES].flatMap((acts) =>
    // The DC matters only if a node is lost: its successor has to continue from the replicated state.
    (acts.some((act) => act in NODE_FAULTS) ? [HOME, PEER] : [HOME]).map((dc): Cell => {
      const layout = { nodeCount: 2, dc };
      return {
        name: `${prefix}/${acts.join('+')}/${nameOfLayout(layout)}`,
        run: (onTrace) => runInterruption({ shape, moment, acts, layout }, onTrace),
      };
    }),
  );
}

/** Returns all cells, named `SHAPE/OPERATION/INTERRUPTION/LAYOUT`. */
export const interruptionCells = (): readonly Cell[] =>
  ORDERED_SHAPES.flatMap((shape) =>
    Object.entries(MOMENTS)
      .filter(([, moment]) => hasMoment(SHAPES[shape], moment))
      .flatMap(([name, moment]) => cellsOf(`${shape}/${name}`, SHAPES[shape], moment)),
  );

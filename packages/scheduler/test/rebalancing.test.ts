/** The manager plans again after each operation. Without stickiness, those plans must still lead to one placement. */
import { expect, it } from 'vitest';
import { type PlacementStrategy, schedule } from '../src/index.ts';
import { dummy, member, runningOn, stoppedOn, twoNodes } from './models.ts';

const NODES = ['n1', 'n2'];
const RESOURCES = ['a', 'b', 'c'];
const OPERATIONS_MAX = 30;

/** The node of each resource, or `null` if it is stopped. */
type Placement = readonly (string | null)[];

const PLACEMENTS = RESOURCES.reduce<Placement[]>(
  (placements) => placements.flatMap((placement) => [null, ...NODES].map((node) => [...placement, node])),
  [[]],
);

/** Runs one stop or start of each plan, and returns whether a plan without any is reached. */
function settles(placementStrategy: PlacementStrategy, initial: Placement): boolean {
  const running = new Map(RESOURCES.map((id, index) => [id, initial[index] ?? null]));
  const stopped = new Map<string, string>();
  for (let count = 0; count < OPERATIONS_MAX; count++) {
    const model = twoNodes({
      options: { ...twoNodes().options, placementStrategy },
      nodes: NODES.map((name) => member(name, name)),
      resources: RESOURCES.map((id) => dummy(id, { 'resource-stickiness': '0' })),
      history: NODES.flatMap((node) =>
        RESOURCES.map((id) => (running.get(id) === node ? runningOn : stoppedOn)(node, id)),
      ),
      justStopped: [...stopped].map(([resource, node]) => ({ resource, node })),
    });
    const next = schedule(model).assignment.resources.find((each) => running.get(each.resource) !== each.nextNode);
    if (!next) return true;
    const current = running.get(next.resource);
    if (current) stopped.set(next.resource, current);
    running.set(next.resource, current ? null : next.nextNode);
  }
  return false;
}

it.each(['default', 'utilization', 'minimal', 'balanced'] as const)(
  'settles from every placement with the strategy %s',
  (strategy) => expect(PLACEMENTS.filter((placement) => !settles(strategy, placement))).toEqual([]),
);

/** Generates clusters of up to 3 nodes and 6 slots, as plain data that the exhaustive search can read without the scheduler. */
import type { ResourceModel } from '../../src/index.ts';
import { Draw } from '../../tools/fuzz/draw.ts';
import { ban, clone, colocate, group, locate, MUST, primitive, promotable, type Sketch } from './sketch.ts';

/** Something that needs a node: a primitive, the instances of a clone, or a promoted role such as `promoted r1`. */
export interface Thing {
  readonly name: string;
  /** How many copies may run, each on another node. */
  readonly copies: number;
  /** The previous member of its group, or the clone of a promoted role. */
  readonly follows: string | null;
  readonly cpu: number;
  /** By node. `null` is a ban. The scores of a promoted role are those of its agent. */
  readonly scores: readonly (number | null)[];
}

export interface Link {
  readonly dependent: string;
  readonly primary: string;
  readonly kind: 'with' | 'apart';
  readonly isByRack: boolean;
}

/** The nodes of each thing, by its name. */
export type Layout = ReadonlyMap<string, readonly number[]>;

export interface SmallCluster {
  readonly nodes: readonly { readonly isStandby: boolean; readonly rack: number; readonly cpu: number }[];
  readonly countsCapacity: boolean;
  readonly stickiness: number;
  /** The things of each top-level resource, in configuration order. */
  readonly resources: readonly (readonly Thing[])[];
  readonly links: readonly Link[];
  readonly now: Layout;
}

const SLOTS_MAX = 6;

export const isRole = ({ name }: Thing): boolean => name.startsWith('promoted ');

export function smallCluster(seed: number): SmallCluster {
  const draw = new Draw(seed);
  const nodes = Array.from({ length: draw.pick([1, 2, 2, 3, 3, 3]) }, () => ({
    isStandby: draw.chance(10),
    rack: draw.below(2),
    cpu: draw.between(1, 5),
  }));
  const resources: (readonly Thing[])[] = [];
  for (let free = draw.between(3, SLOTS_MAX); free > 0;) {
    const things = resourceOf(draw, `r${resources.length}`, nodes.length);
    const slots = things.reduce((sum, { copies }) => sum + copies, 0);
    if (slots > free) continue;
    resources.push(things);
    free -= slots;
  }
  const places = nodes.map((_, index) => index);
  const now = new Map<string, readonly number[]>();
  for (const { name, copies, follows } of resources.flat()) {
    const possible = follows === null ? places : (now.get(follows) ?? []);
    now.set(name, draw.some(possible, draw.chance(70) ? copies : draw.below(copies)));
  }
  const links = linksOf(draw, resources);
  return { nodes, countsCapacity: draw.chance(25), stickiness: draw.pick([0, 100, 100]), resources, links, now };
}

function resourceOf(draw: Draw, id: string, nodes: number): readonly Thing[] {
  const thing = (name: string, copies: number, follows: string | null): Thing => ({
    name,
    copies,
    follows,
    cpu: draw.below(3),
    scores: Array.from({ length: nodes }, () => draw.pick([null, 0, 0, 0, 0, 50, 150, 400])),
  });
  const instances = draw.between(1, nodes);
  switch (draw.pick(['primitive', 'primitive', 'primitive', 'group', 'clone', 'promotable'] as const)) {
    case 'primitive':
      return [thing(id, 1, null)];
    case 'group':
      return [thing(`${id}a`, 1, null), thing(`${id}b`, 1, `${id}a`)];
    case 'clone':
      return [thing(id, instances, null)];
    case 'promotable':
      return [thing(id, instances, null), { ...thing(`promoted ${id}`, 1, id), cpu: 0 }];
  }
}

/** The links form no cycle. The dependent of a group is its first member, because a constraint binds all of it. */
function linksOf(draw: Draw, resources: SmallCluster['resources']): readonly Link[] {
  const order = draw.some(resources, resources.length);
  return order.flatMap((own, index) =>
    order.slice(0, index).flatMap((other) => {
      const dependent = draw.one(own.filter((each) => each.follows === null || isRole(each)));
      const primary = draw.one(other);
      if (!dependent || !primary || !draw.chance(45)) return [];
      const kind = draw.pick<Link['kind']>(['with', 'with', 'apart']);
      return { dependent: dependent.name, primary: primary.name, kind, isByRack: draw.chance(12) };
    }),
  );
}

export function sketchOf({ nodes, countsCapacity, stickiness, resources, links, now }: SmallCluster): Sketch {
  const things = resources.flat();
  const locations = things
    .filter((thing) => !isRole(thing))
    .flatMap(({ name, scores }) =>
      scores.map((score, node) => (score === null ? ban(name, `n${node + 1}`) : locate(name, `n${node + 1}`, score))),
    );
  const colocations = links.map(({ dependent, primary, kind, isByRack }) =>
    colocate(dependent, primary, kind === 'with' ? MUST : -MUST, isByRack ? { nodeAttribute: 'rack' } : {}),
  );
  const wordsOn = (node: number): readonly string[] =>
    things
      .filter((thing) => !isRole(thing) && now.get(thing.name)?.includes(node))
      .map(({ name }) => (now.get(`promoted ${name}`)?.includes(node) ? `${name}*` : name));
  return {
    nodes: nodes.map(({ isStandby, rack, cpu }) => ({
      standby: isStandby,
      attributes: { rack: String(rack) },
      utilization: { cpu },
    })),
    resources: resources.flatMap(resourceModel),
    constraints: [...locations, ...colocations],
    now: nodes.map((_, node) => wordsOn(node).join(' ')).join('|'),
    scores: Object.fromEntries(things.filter(isRole).map(({ follows, scores }) => [follows, scores])),
    stickiness,
    options: { placementStrategy: countsCapacity ? 'utilization' : 'default' },
  };
}

function resourceModel([first, second]: readonly Thing[]): ResourceModel | [] {
  if (!first) return [];
  const modelOf = ({ name, cpu }: Thing) => primitive(name, {}, { utilization: { cpu } });
  const instances = { 'clone-max': String(first.copies) };
  if (!second) return first.copies === 1 ? modelOf(first) : clone(modelOf(first), instances);
  return isRole(second) ? promotable(modelOf(first), instances) : group(`g${first.name}`, [first, second].map(modelOf));
}

/** Reads the notation of a sketch's `now`. */
export function layoutOf({ resources }: SmallCluster, text: string): Layout {
  const wordsOn = text.split('|').map((words) => words.split(' '));
  const nodesOf = (...forms: readonly string[]): readonly number[] =>
    wordsOn.flatMap((words, node) => words.filter((word) => forms.includes(word)).map(() => node));
  return new Map(
    resources
      .flat()
      .map((thing) => [
        thing.name,
        isRole(thing) ? nodesOf(`${thing.follows}*`) : nodesOf(thing.name, `${thing.name}*`),
      ]),
  );
}

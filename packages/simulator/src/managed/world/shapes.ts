/**
 * Generates shapes: small sets of resources of every kind, tied together by constraints of every kind.
 *
 * A constraint always makes a resource depend on earlier ones, so every shape is a valid configuration. An ID begins with
 * the kind of its resource, which tells the checkers how many instances it may have (`documents.ts`).
 */
import type { SeededRandom } from '../../world/seeded-random.ts';

export interface ShapeResource {
  readonly id: string;
  /** The IDs of its primitives. */
  readonly members: readonly string[];
  /** The key that makes it a clone and the options under that key, or `null` for a primitive or a plain group. */
  readonly clone: { readonly key: 'clone' | 'promotable'; readonly options: readonly string[] } | null;
  readonly isMigrating: boolean;
  /** Further keys of the resource, as YAML. */
  readonly meta?: string;
}

export interface Shape {
  readonly resources: readonly ShapeResource[];
  /** One YAML mapping each. */
  readonly constraints: readonly string[];
  /** The resources that the constraints may leave without a node even in a healthy cluster. */
  readonly mayStayDown: readonly string[];
  /** The primitives that are floating addresses, each with its address. */
  readonly addresses?: Readonly<Record<string, string>>;
}

/** The node attributes that conditions test. Agents set each to 0 or 1, and to 1 once the faults are repaired. */
export const SHAPE_ATTRIBUTES: readonly string[] = ['reach', 'speed'];
/** Returns the node attribute that a colocation can name under `by`. Of three nodes, two share a rack. */
export const rackAttributeOf = (nodeId: number): string => `rack: ${nodeId === 1 ? 'left' : 'right'}`;

/** Each kind with the options that define it. A kind that is listed twice is twice as likely. */
const KINDS: readonly (readonly [kind: string, key?: 'clone' | 'promotable', options?: string])[] = [
  ['app'],
  ['app'],
  ['app'],
  ['app'],
  ['app'],
  ['app'],
  ['cache', 'clone'],
  ['cache', 'clone'],
  ['cache', 'clone'],
  ['pair', 'clone', 'instances: 2'],
  ['shard', 'clone', 'instances: 2, per-node: 2, unique: true'],
  ['data', 'promotable'],
  ['data', 'promotable'],
  ['data', 'promotable'],
  ['dual', 'promotable', 'promoted: 2'],
];

function drawResource(letter: string, random: SeededRandom): ShapeResource {
  const [kind, key, fixed] = random.pick(KINDS);
  const id = `${kind}-${letter}`;
  const size = random.chance(key ? 0.2 : 0.35) ? random.between(2, key ? 2 : 3) : 0;
  const members = size === 0 ? [id] : Array.from({ length: size }, (_, index) => `${id}${index + 1}`);
  const options = [
    ...(fixed ? [fixed] : []),
    ...(random.chance(0.4) ? ['notify: true'] : []),
    ...(random.chance(0.3) ? ['interleave: false'] : []),
    ...(random.chance(0.2) ? ['ordered: true'] : []),
    ...(random.chance(0.1) ? ['minimum: 1'] : []),
  ];
  return { id, members, clone: key ? { key, options } : null, isMigrating: !key && size === 0 && random.chance(0.15) };
}

const isPromotable = ({ clone }: ShapeResource): boolean => clone?.key === 'promotable';

/** Draws the constraints of one shape, and works out which resources they can keep from running. */
class ConstraintDraw {
  readonly constraints: string[] = [];
  readonly mayStayDown = new Set<string>();
  /** The resources that must run on the node of another, or that only some of the nodes can satisfy. */
  readonly #confined = new Set<string>();
  readonly #nodes: readonly string[];
  readonly #random: SeededRandom;

  constructor(resources: readonly ShapeResource[], nodes: readonly string[], random: SeededRandom) {
    this.#nodes = nodes;
    this.#random = random;
    for (const [index, resource] of resources.entries()) {
      const earlier = random.shuffled(resources.slice(0, index));
      if (random.chance(0.4)) this.#locate(resource);
      if (earlier.length >= 2 && random.chance(0.3)) this.#orderSet(resource, earlier.splice(0, 2));
      for (const [rank, other] of earlier.entries())
        if (random.chance(rank === 0 ? 0.85 : 0.2)) this.#tie(resource, other);
    }
    // The fixed seeds of tests and mutants give other runs without this draw.
    random.unit();
  }

  #locate(resource: ShapeResource): void {
    const random = this.#random;
    const subject = isPromotable(resource) && random.chance(0.6) ? `promoted ${resource.id}` : resource.id;
    const node = random.pick(this.#nodes);
    const rule = random.pick([
      `prefer: ${node}`,
      `prefer: ${node}, score: 5000`,
      `avoid: ${node}, score: must`,
      'avoid: reach < 1 or not defined reach, score: must',
      'avoid: reach < 1, score: must',
      'prefer: speed > 0, score: 5000',
      'prefer: defined speed, score-attribute: speed',
    ]);
    if (rule.startsWith(`avoid: ${node}`)) this.#confine(resource);
    this.constraints.push(`{ locate: ${subject}, ${rule} }`);
  }

  /** Two restrictions on the nodes of a resource can contradict each other. */
  #confine({ id }: ShapeResource): void {
    if (this.#confined.has(id)) this.mayStayDown.add(id);
    this.#confined.add(id);
  }

  #need(resource: ShapeResource, other: ShapeResource): void {
    if (this.mayStayDown.has(other.id)) this.mayStayDown.add(resource.id);
  }

  /** Returns the ID by which a constraint names the resource, which is sometimes that of a group member. */
  #nameOf({ id, members, clone }: ShapeResource): string {
    return clone === null && this.#random.chance(0.2) ? this.#random.pick(members) : id;
  }

  #stepOf(resource: ShapeResource, promotions: number): string {
    return isPromotable(resource) && this.#random.chance(promotions)
      ? `promote ${resource.id}`
      : this.#nameOf(resource);
  }

  #orderSet(resource: ShapeResource, others: readonly ShapeResource[]): void {
    const ids = others.map(({ id }) => id).join(', ');
    const steps = others.map((other) => this.#stepOf(other, 0.5)).join(', ');
    const order = this.#random.pick([
      `[[${steps}], ${resource.id}]`,
      `[{ any: [${ids}] }, ${resource.id}]`,
      `[${ids}, ${resource.id}], kind: serialize`,
    ]);
    for (const other of others) this.#follow(resource, other);
    this.constraints.push(`{ order: ${order} }`);
  }

  /** A clone that is ordered after another may be confined to the nodes of that clone. */
  #follow(resource: ShapeResource, other: ShapeResource): void {
    this.#need(resource, other);
    if (resource.clone && other.clone) this.#confine(resource);
  }

  #tie(resource: ShapeResource, other: ShapeResource): void {
    const random = this.#random;
    const first = this.#stepOf(other, 0.7);
    const isOrdered = random.chance(0.85);
    if (isOrdered) {
      const pair = `[${first}, ${this.#stepOf(resource, 0.3)}]`;
      const rare = [
        `${pair}, kind: optional`,
        `${pair}, kind: serialize`,
        `${pair}, symmetrical: false`,
        `[{ any: [${first}] }, ${resource.id}]`,
        `[stop ${resource.id}, stop ${other.id}]`,
      ];
      this.constraints.push(`{ order: ${random.chance(0.75) ? pair : random.pick(rare)} }`);
      this.#follow(resource, other);
    }
    if (!isOrdered || random.chance(0.45)) this.#colocate(resource, other, first.startsWith('promote '));
  }

  #colocate(resource: ShapeResource, other: ShapeResource, isWithPromoted: boolean): void {
    const random = this.#random;
    const subject = isPromotable(resource) && random.chance(0.5) ? `promoted ${resource.id}` : resource.id;
    const isWithUnpromoted = isPromotable(other) && !isWithPromoted && random.chance(0.4);
    const primary = `${isWithPromoted ? 'promoted ' : isWithUnpromoted ? 'unpromoted ' : ''}${other.id}`;
    const isApart = random.chance(0.2);
    const isMandatory = random.chance(0.8);
    const pair = isApart ? `separate: ${subject}, from: ${primary}` : `colocate: ${subject}, with: ${primary}`;
    const by = random.chance(0.15) ? ', by: rack' : '';
    this.constraints.push(`{ ${pair}${by}${isMandatory ? '' : ', score: 500'} }`);
    // A negative total score bans a node, so an optional separation can leave no node either.
    if (isApart) this.mayStayDown.add(resource.id);
    if (!isMandatory) return;
    // Every instance may be promoted.
    if (isWithUnpromoted) this.mayStayDown.add(resource.id);
    this.#need(resource, other);
    this.#confine(resource);
  }
}

/** Returns a shape with these resources and new constraints. */
export function withNewConstraints(
  resources: readonly ShapeResource[],
  nodes: readonly string[],
  random: SeededRandom,
): Shape {
  const { constraints, mayStayDown } = new ConstraintDraw(resources, nodes, random);
  return { resources, constraints, mayStayDown: [...mayStayDown] };
}

export function drawShape(nodes: readonly string[], random: SeededRandom): Shape {
  const letters = [...'abcd'].slice(0, random.pick([2, 2, 3, 3, 3, 4]));
  const resources = letters.map((letter) => drawResource(letter, random));
  return withNewConstraints(resources, nodes, random);
}

/** Returns the YAML of each resource. `keysOf` gives the keys of a primitive. */
export function shapeResourceLines({ resources }: Shape, keysOf: (primitive: string) => string): readonly string[] {
  return resources.map(({ id, members, clone, isMigrating, meta }) => {
    const more = `${isMigrating ? ', live-migration: true' : ''}${meta ? `, ${meta}` : ''}`;
    const group = members.includes(id)
      ? null
      : `group: { ${members.map((each) => `${each}: { ${keysOf(each)} }`).join(', ')} }`;
    if (clone === null) return `${id}: { ${group ?? keysOf(id)}${more} }`;
    return `${id}: { ${clone.key}: { ${clone.options.join(', ')} }, ${group ?? `primitive: { ${keysOf(id)} }`}${more} }`;
  });
}

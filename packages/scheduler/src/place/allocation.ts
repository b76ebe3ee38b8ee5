/**
 * Records the decisions that have been made, and what they leave of each node. It is the only mutable value of the placement.
 *
 * A unit that still waits for its decision counts as being on its current node. So an earlier decision does not take its place among the
 * instances of a clone, nor its capacity at equal priority.
 */

import type { DecisionOrder } from './decision-order.ts';
import type { Placeable, PlacementNode, Unit } from './placeable.ts';

/** The first `running` members of a unit are on `node`. */
export interface OnNode {
  readonly node: PlacementNode;
  readonly running: number;
}

/** `null` if the unit gets no node. */
export type Position = OnNode | null | 'waiting';

/** What the members on one node take of it. */
export class Usage {
  members = 0;
  readonly #amounts = new Map<string, number>();

  of(capacity: string): number {
    return this.#amounts.get(capacity) ?? 0;
  }

  add(utilization: ReadonlyMap<string, number>, sign: 1 | -1): void {
    this.members += sign;
    for (const [name, amount] of utilization) this.#amounts.set(name, this.of(name) + sign * amount);
  }
}

export interface Load {
  /** By the members that have been placed on the node, or cannot be moved. */
  readonly placed: Usage;
  /** By the members that are on the node and still wait for their decision. */
  readonly waiting: Usage;
  readonly waitingByPriority: Map<number, Usage>;
}

const NO_UNITS: ReadonlySet<Unit> = new Set();

export class Allocation {
  readonly #decisionOrder: DecisionOrder;
  readonly #positions = new Map<Unit, OnNode | null>();
  readonly #decided = new Map<Placeable, number>();
  readonly #present = new Map<Placeable, Set<Unit>[]>();
  readonly #loads = new Map<PlacementNode, Load>();

  constructor(decisionOrder: DecisionOrder) {
    this.#decisionOrder = decisionOrder;
    for (const placeable of decisionOrder.placeables) {
      for (const unit of placeable.units) {
        this.#count(placeable, unit, 1);
        for (const { isFixed, activeOn, utilization } of unit.members) {
          if (isFixed && !placeable.promotes) for (const node of activeOn) this.loadOn(node).placed.add(utilization, 1);
        }
      }
    }
  }

  positionOf(unit: Unit): Position {
    const position = this.#positions.get(unit);
    return position === undefined ? 'waiting' : position;
  }

  /** True until the first unit of the placeable is decided. */
  isWaiting(placeable: Placeable): boolean {
    return !this.#decided.get(placeable);
  }

  /** Returns the units of the placeable that are on the node, wait there, or have a member there that cannot be moved. */
  unitsOn(placeable: Placeable, node: PlacementNode): ReadonlySet<Unit> {
    return this.#present.get(placeable)?.[node.index] ?? NO_UNITS;
  }

  loadOn(node: PlacementNode): Load {
    return this.#loads.getOrInsertComputed(node, () => ({
      placed: new Usage(),
      waiting: new Usage(),
      waitingByPriority: new Map(),
    }));
  }

  /** Records a decision, or takes one back with `waiting`. */
  set(placeable: Placeable, unit: Unit, position: Position): void {
    const change = Number(position !== 'waiting') - Number(this.#positions.has(unit));
    this.#decided.set(placeable, (this.#decided.get(placeable) ?? 0) + change);
    this.#count(placeable, unit, -1);
    if (position === 'waiting') this.#positions.delete(unit);
    else this.#positions.set(unit, position);
    this.#count(placeable, unit, 1);
  }

  /** Adds the unit at its present position to the indexes, or removes it from them. */
  #count(placeable: Placeable, unit: Unit, sign: 1 | -1): void {
    const position = this.positionOf(unit);
    const node = position === 'waiting' ? unit.currentNode : position?.node;
    const mark = (where: PlacementNode): void => {
      const byNode = this.#present.getOrInsertComputed(placeable, () => []);
      if (sign === 1) byNode[where.index] = (byNode[where.index] ?? new Set<Unit>()).add(unit);
      else byNode[where.index]?.delete(unit);
    };
    for (const { isFixed, activeOn } of unit.members) if (isFixed) activeOn.forEach(mark);
    if (!node || position === null) return;
    mark(node);
    if (placeable.promotes) return;
    const { ranks, yielding } = this.#decisionOrder;
    const { placed, waiting, waitingByPriority } = this.loadOn(node);
    for (const [index, { isFixed, activeOn, utilization }] of unit.members.entries()) {
      if (isFixed) continue;
      if (position !== 'waiting') {
        if (index < position.running) placed.add(utilization, sign);
      } else if (activeOn.includes(node)) {
        waiting.add(utilization, sign);
        const priority = ranks.get(placeable)?.priority ?? 0;
        if (!yielding.has(placeable))
          waitingByPriority.getOrInsertComputed(priority, () => new Usage()).add(utilization, sign);
      }
    }
  }
}

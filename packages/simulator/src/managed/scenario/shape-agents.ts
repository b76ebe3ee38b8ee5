/** The agents that keep the attributes and promotion scores of a generated shape up to date. */
import { findAttribute } from '@nyx/crm/core';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import { hasRoleOn } from '../checkers/world-history.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { SHAPE_ATTRIBUTES } from '../world/shapes.ts';
import type { Operators } from './operators.ts';
import type { RandomBehavior } from './random-behavior.ts';

/** During the fault phase, each value is low now and then. Afterward, all are high. */
export class ShapeAgents implements ManagedChecker {
  readonly property = 'agents write the attributes that a shape depends on';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #operators: Operators;
  readonly #behavior: RandomBehavior;
  readonly #random: SeededRandom;
  /** The attributes that are low at present, as `HOST NAME`. */
  readonly #low = new Set<string>();

  constructor(cluster: ManagedCluster, operators: Operators, behavior: RandomBehavior, random: SeededRandom) {
    this.#cluster = cluster;
    this.#operators = operators;
    this.#behavior = behavior;
    this.#random = random;
    cluster.scores.isSetByOthers = () => true;
  }

  #isLow(key: string): boolean {
    if (this.#behavior.isCalm) return false;
    if (this.#random.chance(this.#low.has(key) ? 0.2 : 0.03) && !this.#low.delete(key)) this.#low.add(key);
    return this.#low.has(key);
  }

  onLook(): void {
    const members = this.#cluster.hosts.filter(({ answers, hasTakenPart }) => answers && hasTakenPart);
    for (const host of members) {
      const document = host.manager?.core.state.committed.document ?? '';
      const { constraints = [], resources = [] } = this.#operators.termsOf(document)?.shape ?? {};
      const isUsed = (word: string): boolean => constraints.some((constraint) => constraint.includes(word));
      for (const name of SHAPE_ATTRIBUTES.filter(isUsed)) this.#write(host, name, ['0', '1']);
      for (const id of resources.flatMap(({ clone, members }) => (clone?.key === 'promotable' ? members : [])))
        if (hasRoleOn(host, id, 'active')) this.#write(host, `master-${id}`, ['10', '1000']);
    }
  }

  #write({ name: owner, manager }: ManagedHost, name: string, [low, high]: readonly [string, string]): void {
    const value = this.#isLow(`${owner} ${name}`) ? low : high;
    const change = { scope: 'transient', owner, name, value, delayMs: null } as const;
    if (!manager || findAttribute(manager.core.state.agentAttributes, change)?.value === value) return;
    this.#cluster.say(`an agent on ${owner} sets ${name} to ${value}`);
    manager.take({ type: 'write-attributes', writeId: `shape-${++this.evaluations}`, changes: [change] });
  }
}

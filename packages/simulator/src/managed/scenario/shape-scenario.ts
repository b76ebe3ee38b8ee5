/**
 * The scenario `shapes`: a generated configuration with slow agents, so that commands and faults meet operations in
 * flight. Runs are short, because most of the variety comes from the number of shapes.
 */
import { findAttribute } from '@nyx/crm/core';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import { hasRoleOn } from '../checkers/world-history.ts';
import { nameOfNode } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { drawShape, SHAPE_ATTRIBUTES, SHAPE_TICKET, type Shape } from '../world/shapes.ts';
import type { ManagedFaultWeights, ManagedScenario } from './managed-scenario.ts';
import type { Operators } from './operators.ts';
import type { RandomBehavior } from './random-behavior.ts';

const FAULTS: Partial<ManagedFaultWeights> = {
  ...{ standby: 4, unstandby: 5, move: 5, stop: 4, start: 5, restart: 4, cleanup: 2, maintenance: 2, configure: 3 },
  ...{ crashResource: 6, cyclePower: 4, crashManager: 3, crashAllManagers: 1, stallManager: 1, cutOff: 1, leave: 1 },
};

export function withShape(drawn: ManagedScenario, random: SeededRandom): ManagedScenario {
  const nodes = random.pick([
    [1, 2],
    [1, 2],
    [1, 2, 3],
  ]);
  const shape = drawShape(nodes.map(nameOfNode), random.stream('shape'));
  const weights = Object.keys(drawn.faults).map((name) => [name, FAULTS[name as keyof ManagedFaultWeights] ?? 0]);
  return {
    ...drawn,
    nodeCount: nodes.length,
    terms: { ...drawn.terms, nodes, resources: [], shape, fencing: 'devices', failureTimeout: '5s' },
    agentMs: [100, 900],
    ...(random.stream('inquiries').chance(0.75) && { inquiryMs: 300 }),
    failProbability: random.pick([0, 0, 0.03]),
    hangProbability: 0,
    deviceMs: nodes.map(() => random.pick([60, 300])),
    firstBootsMs: 10,
    faultsFromMs: 2000,
    faults: Object.fromEntries(weights),
    faultIntervalMs: [200, 2200],
    faultPhaseMs: 8000,
    togetherProbability: 0.15,
  };
}

/**
 * Acts as the agents that keep a shape's attributes and promotion scores up to date, and as the operator of its ticket.
 * During the fault phase, the values change now and then.
 */
export class ShapeAgents implements ManagedChecker {
  readonly property = 'agents write the attributes that a shape depends on';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #operators: Operators;
  readonly #behavior: RandomBehavior;
  readonly #random: SeededRandom;
  /** The attributes that are low at present, as `HOST NAME`, and the ticket while it is to be revoked. */
  readonly #low = new Set<string>();

  constructor(cluster: ManagedCluster, operators: Operators, behavior: RandomBehavior, random: SeededRandom) {
    this.#cluster = cluster;
    this.#operators = operators;
    this.#behavior = behavior;
    this.#random = random;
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
      if (host === members[0] && isUsed(SHAPE_TICKET)) this.#keepTicket(host);
    }
  }

  #write({ name: owner, manager }: ManagedHost, name: string, [low, high]: readonly [string, string]): void {
    const value = this.#isLow(`${owner} ${name}`) ? low : high;
    const change = { scope: 'transient', owner, name, value, delayMs: null } as const;
    if (!manager || findAttribute(manager.core.state.agentAttributes, change)?.value === value) return;
    this.#cluster.say(`an agent on ${owner} sets ${name} to ${value}`);
    manager.take({ type: 'write-attributes', writeId: `shape-${++this.evaluations}`, changes: [change] });
  }

  #keepTicket(host: ManagedHost): void {
    const isWanted = !this.#isLow(SHAPE_TICKET);
    const table = host.manager?.core.state.agentAttributes ?? [];
    const isGranted = findAttribute(table, { scope: 'ticket', owner: SHAPE_TICKET, name: 'granted' })?.value === 'true';
    if (isWanted !== isGranted)
      this.#cluster.ask(host, { type: 'ticket', ticket: SHAPE_TICKET, state: isWanted ? 'granted' : 'revoked' });
  }
}

/** Describes a primitive of the shape that could run or be promoted but is not, or returns `null`. */
export function describeIdleResource({ hosts }: ManagedCluster, { resources, mayStayDown }: Shape): string | null {
  for (const { id, members, clone } of resources.filter((each) => !mayStayDown.includes(each.id))) {
    const role = clone?.key === 'promotable' ? 'promoted' : 'active';
    const idle = members.find((member) => !hosts.some((host) => hasRoleOn(host, member, role)));
    if (idle === undefined) continue;
    return `${idle === id ? id : `${idle} of ${id}`} is not ${role} on any node`;
  }
  return null;
}

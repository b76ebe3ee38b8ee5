/** Simulated operators, who send commands to the cluster at random moments. */

import type { ClusterCommand } from '@nyx/crm/core';
import type { SeededRandom } from '../../world/seeded-random.ts';
import { DATA, type DocumentTerms, documentOf, nameOfNode, SERVICE } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { drawSetting, fencesOnFailure, RARE_SETTINGS, type RareSetting } from '../world/rare-settings.ts';
import { type Shape, withNewConstraints } from '../world/shapes.ts';
import { drawVotes } from './changing-votes.ts';
import { commandOf, offersRecovery, tasksOf } from './step-reading.ts';
import { otherWitness } from './witness-faults.ts';

const WIDE_AREA_WATCHDOG_MS = 30_000;

export type OperatorAct =
  | 'standby'
  | 'unstandby'
  | 'move'
  | 'cleanup'
  | 'fence'
  | 'leave'
  | 'announceRestart'
  | 'configure'
  | 'maintenance'
  | 'stop'
  | 'start'
  | 'restart';

/**
 * How often the simulated operator retries ending maintenance modes and starting stopped resources. A request can be
 * rejected, or lost when its manager exits.
 */
const RELEASE_INTERVAL_MS = 5000;

const CHANGES = ['stickiness', 'maintenance', 'unmanaged', 'resource', 'parameter', 'node'] as const;

export class Operators {
  readonly #cluster: ManagedCluster;
  /** Maps the text of every configuration submitted so far to the settings from which it was generated. */
  readonly #written = new Map<string, DocumentTerms>();
  #latest: DocumentTerms;
  readonly #first: DocumentTerms;
  #releasedMs = 0;

  constructor(cluster: ManagedCluster, terms: DocumentTerms) {
    this.#cluster = cluster;
    this.#first = terms;
    this.#latest = terms;
    this.#written.set(documentOf(terms), terms);
  }

  /** Returns the settings of a configuration that an operator submitted, or `null` for any other text. */
  termsOf(document: string): DocumentTerms | null {
    return this.#written.get(document) ?? null;
  }

  /** Sends a command to a random host and returns a description for the trace. */
  act(name: OperatorAct, random: SeededRandom): string {
    const host = random.pick(this.#cluster.hosts);
    const command = this.#command(name, random);
    const words = `an operator sends ${name}${describe(command)} to ${host.name}`;
    return this.#cluster.ask(host, command) === null ? `${words}, which has no manager` : words;
  }

  /** Returns the command that makes `setting` the only rarely used setting of the configuration. */
  withSetting(setting: RareSetting): ClusterCommand {
    return this.edited({ settings: [setting] });
  }

  /** Returns a command that adds, removes, replaces, disarms or arms the witness. */
  withOtherWitness(random: SeededRandom): ClusterCommand {
    const witness = otherWitness(this.#latest, random);
    this.#cluster.say(`the witness is to become ${JSON.stringify(witness)}`);
    return this.edited({ witness });
  }

  /**
   * Returns the command that changes the latest configuration. Once the timing has been set, a ring may be slow, so the
   * operator also chooses a long watchdog timeout.
   */
  edited(change: Partial<DocumentTerms>): ClusterCommand {
    const terms = { ...this.#latest, stickiness: this.#latest.stickiness + 1, ...change };
    const { witness, settings } = terms;
    if (!witness?.watchdogMs || !settings?.some(({ document }) => document?.startsWith('timing:')))
      return this.#configure(terms);
    return this.#configure({ ...terms, witness: { ...witness, watchdogMs: WIDE_AREA_WATCHDOG_MS } });
  }

  /** Returns a change of the configuration that moves and stops nothing. */
  withHigherStickiness(): ClusterCommand {
    return this.#configure({ ...this.#latest, stickiness: this.#latest.stickiness + 1 });
  }

  /** True if the cluster has a witness, or may get one. */
  get knowsWitness(): boolean {
    return this.#first.witness !== undefined;
  }

  #command(name: OperatorAct, random: SeededRandom): ClusterCommand {
    const someNode = random.pick(this.#cluster.hosts).name;
    switch (name) {
      case 'standby':
        return { type: 'standby', nodes: [someNode], stopServices: true };
      case 'unstandby':
        return { type: 'unstandby', nodes: random.chance(0.5) ? 'all' : [someNode] };
      case 'move': {
        const resource = this.#someResource(random);
        return { type: 'move', resource, node: random.chance(0.5) ? null : someNode };
      }
      case 'cleanup':
        return { type: 'cleanup', resource: null, node: random.chance(0.5) ? null : someNode };
      case 'fence':
        return { type: 'fence', node: someNode, confirm: someNode };
      case 'leave':
        return { type: 'leave', stopServices: true };
      case 'announceRestart':
        return { type: 'announce-restart', withinMs: random.pick([2000, 10_000]) };
      case 'maintenance':
        return this.#maintenance(random, someNode);
      case 'stop':
      case 'start':
      case 'restart':
        return { type: name, resource: this.#someResource(random) };
      case 'configure':
        return this.#configure(this.#changed(random));
    }
  }

  #someResource(random: SeededRandom): string {
    const { shape, resources } = this.#latest;
    return random.pick(shape ? shape.resources.map(({ id }) => id) : [SERVICE, ...resources.slice(3)]);
  }

  /**
   * Draws a command that starts or ends maintenance mode, with equal probability, for a node, a resource or the
   * cluster.
   */
  #maintenance(random: SeededRandom, node: string): ClusterCommand {
    const begins = random.chance(0.5);
    const scope = random.pick(['cluster', 'node', 'resource'] as const);
    const resources = scope === 'resource' ? [this.#someResource(random)] : [];
    return { type: 'maintenance', begins, nodes: scope === 'node' ? [node] : [], resources };
  }

  /** Runs the recovery that a status offers, if the nodes that it asks about are really powered off. */
  recover(): void {
    const cluster = this.#cluster;
    if (cluster.hosts.every(({ isPowered }) => isPowered)) return;
    for (const host of cluster.hosts.filter(({ answers }) => answers)) {
      const step = host.manager?.core.status().verdict.problems.find(offersRecovery)?.nextStep;
      const command = step && commandOf(cluster, host, step.action ?? { type: 'recover', node: null, resource: null });
      if (!command) continue;
      cluster.say(`an operator sends ${command.type}${describe(command)} to ${host.name}`);
      cluster.ask(host, command);
      return;
    }
  }

  /**
   * Removes temporary settings, and follows the steps of the status that undo a command or end a blocked stop. The cluster
   * must recover from everything else without an operator.
   */
  release(): void {
    const cluster = this.#cluster;
    const host = cluster.hosts.find(({ answers }) => answers);
    const core = host?.manager?.core;
    if (!host || !core || cluster.queue.nowMs < this.#releasedMs + RELEASE_INTERVAL_MS) return;
    this.#releasedMs = cluster.queue.nowMs;
    const terms = this.termsOf(core.state.committed.document);
    const { settled, verdict } = core.status();
    // Whether a shape can run is known only if every node is available. A replica in standby does not resynchronize.
    const undoing = ['start', 'end-maintenance', ...(terms?.shape || terms?.volume ? ['unstandby'] : [])];
    const isAtRest = settled && cluster.hosts.every(({ answers }) => answers);
    for (const { code, nextStep } of verdict.problems) {
      const action = nextStep?.action;
      const isDue = action && (undoing.includes(action.type) || (isAtRest && code === 'NYX_CLUSTER_STOP_BLOCKED'));
      const command = isDue && commandOf(cluster, host, action);
      if (command) cluster.ask(host, command);
    }
    // An unmanaged replica that is down does not resynchronize.
    if (terms?.volume && verdict.problems.flatMap(tasksOf).some(({ task }) => task === 'manage'))
      this.manageAll(host, terms);
    if (terms?.settings?.some(({ isTemporary }) => isTemporary)) {
      const settings = terms.settings.filter(({ isTemporary }) => !isTemporary);
      cluster.ask(host, this.#configure({ ...terms, settings, stickiness: this.#latest.stickiness + 1 }));
    }
  }

  manageAll(host: ManagedHost, terms: DocumentTerms): void {
    this.#cluster.ask(host, this.#configure({ ...terms, unmanaged: [], stickiness: this.#latest.stickiness + 1 }));
  }

  #changed(random: SeededRandom): DocumentTerms {
    const latest = this.#latest;
    // Increment the stickiness to make every submitted configuration unique, so that a checker can tell which request
    // produced the current one.
    const stickiness = latest.stickiness + 1;
    if (latest.votes) return { ...latest, stickiness, votes: drawVotes(latest.votes.length, random) };
    if (latest.shape) return { ...latest, stickiness, ...this.#changedShape(latest.shape, random) };
    if (latest.settings && random.chance(0.7))
      return { ...latest, stickiness, settings: otherSettings(latest.settings, random) };
    switch (random.pick(CHANGES)) {
      case 'stickiness':
        return { ...latest, stickiness };
      case 'maintenance':
        return { ...latest, stickiness, unmanaged: latest.unmanaged === 'all' ? [] : 'all' };
      case 'unmanaged':
        return { ...latest, stickiness, unmanaged: latest.unmanaged.length > 0 ? [] : [random.pick(latest.resources)] };
      case 'resource':
        return { ...latest, stickiness, resources: this.#otherResources(random) };
      case 'parameter':
        return { ...latest, stickiness, variants: { ...latest.variants, [random.pick(latest.resources)]: stickiness } };
      case 'node':
        return { ...latest, stickiness, nodes: this.#otherNodes(random) };
    }
  }

  /** Changes a parameter, which restarts a primitive, or replaces all constraints. */
  #changedShape({ resources }: Shape, random: SeededRandom): Partial<DocumentTerms> {
    const { nodes, variants, stickiness } = this.#latest;
    if (random.chance(0.4)) return { shape: withNewConstraints(resources, nodes.map(nameOfNode), random) };
    return { variants: { ...variants, [random.pick(random.pick(resources).members)]: stickiness } };
  }

  /** Returns the resource list with standalone resources randomly removed or restored. */
  #otherResources(random: SeededRandom): readonly string[] {
    const { resources, volume } = this.#latest;
    if (resources.length < this.#first.resources.length) return this.#first.resources;
    // The service cannot mount a volume that has been removed.
    const removable = resources.slice(3).filter((each) => !(volume && each === DATA));
    if (removable.length === 0) return resources;
    const removed = random.pick(removable);
    return resources.filter((each) => each !== removed);
  }

  /**
   * Returns the node list with one node removed or a removed node restored. Only clusters of four or more nodes lose a
   * node.
   */
  #otherNodes(random: SeededRandom): readonly number[] {
    const { nodes } = this.#latest;
    if (nodes.length < this.#first.nodes.length || nodes.length < 4) return this.#first.nodes;
    const removed = random.pick(nodes);
    return nodes.filter((each) => each !== removed);
  }

  #configure(terms: DocumentTerms): ClusterCommand {
    this.#latest = terms;
    const document = documentOf(terms);
    this.#cluster.say(`an operator writes this configuration:\n${document}`);
    this.#written.set(document, terms);
    return { type: 'configure', document, origin: 'changed.yaml' };
  }
}

/**
 * Randomly adds, removes or swaps some rarely used configuration settings. Settings that can fence a node for a
 * resource failure, and those that the ring reads, stay unchanged.
 */
function otherSettings(settings: readonly RareSetting[], random: SeededRandom): readonly RareSetting[] {
  return RARE_SETTINGS.flatMap((choices) => {
    const kept = choices.filter((choice) => settings.includes(choice));
    const isFixed = fencesOnFailure(choices) || choices.some(({ quorum }) => quorum);
    return isFixed || random.chance(0.7) ? kept : drawSetting(choices, random);
  });
}

function describe(command: ClusterCommand): string {
  if (command.type === 'configure') return ` with ${command.document.split('\n').slice(-2)[0]}`;
  const { type: _, ...rest } = command;
  return Object.keys(rest).length > 0 ? ` ${JSON.stringify(rest)}` : '';
}

/** People who ask the cluster for changes, whenever it is least convenient. */
import type { ClusterCommand } from '@nyx/crm/core';
import type { SeededRandom } from '../../world/seeded-random.ts';
import { type DocumentTerms, documentOf, SERVICE } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import { isolatesForFailures, RARE_SETTINGS, type RareSetting } from '../world/rare-settings.ts';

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

/** A request may be refused, or lost with its manager. */
const RELEASE_INTERVAL_MS = 5000;

const CHANGES = ['stickiness', 'maintenance', 'unmanaged', 'resource', 'parameter', 'node'] as const;

export class Operators {
  readonly #cluster: ManagedCluster;
  /** What the documents that were ever written say, by their text. */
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

  /** What a document says that one of them wrote. */
  termsOf(document: string): DocumentTerms | null {
    return this.#written.get(document) ?? null;
  }

  /** Asks some host; what for, in words. */
  act(name: OperatorAct, random: SeededRandom): string {
    const host = random.pick(this.#cluster.hosts);
    const command = this.#command(name, random);
    const words = `${host.name} is asked for ${name}${describe(command)}`;
    return this.#cluster.ask(host, command) === null ? `${words}, and has no manager` : words;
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
    return random.pick([SERVICE, ...this.#latest.resources.slice(3)]);
  }

  /** Of a node, a resource or the cluster; it ends as often as it begins. */
  #maintenance(random: SeededRandom, node: string): ClusterCommand {
    const begins = random.chance(0.5);
    const scope = random.pick(['cluster', 'node', 'resource'] as const);
    const resources = scope === 'resource' ? [this.#someResource(random)] : [];
    return { type: 'maintenance', begins, nodes: scope === 'node' ? [node] : [], resources };
  }

  /** Somebody sees that hosts are off, and says so to a manager that waits for no others. */
  recover(): void {
    const { hosts } = this.#cluster;
    for (const host of hosts.filter(({ answers }) => answers)) {
      const confirm = host.manager?.core.recovery().absent.map(({ name }) => name) ?? [];
      if (confirm.length === 0 || confirm.some((name) => this.#cluster.host(name).isPowered)) continue;
      this.#cluster.say(`${host.name} is told that these are off: ${confirm.join(' ')}`);
      this.#cluster.ask(host, { type: 'recover', confirm });
      return;
    }
  }

  /** Somebody notices what is held still, and ends it. */
  release(): void {
    const { hosts, queue } = this.#cluster;
    const host = hosts.find(({ answers }) => answers);
    const { holds = [] } = host?.manager?.core.state ?? {};
    if (!host || holds.length === 0 || queue.nowMs < this.#releasedMs + RELEASE_INTERVAL_MS) return;
    this.#releasedMs = queue.nowMs;
    this.#cluster.ask(host, { type: 'maintenance', begins: false, nodes: [], resources: [] });
    for (const { kind, resource } of holds) {
      if (kind === 'stop' && resource !== null) this.#cluster.ask(host, { type: 'start', resource });
    }
  }

  #changed(random: SeededRandom): DocumentTerms {
    const latest = this.#latest;
    // No two documents are alike: what is in force tells who wrote it.
    const stickiness = latest.stickiness + 1;
    if (latest.settings && random.chance(0.7))
      return { ...latest, stickiness, settings: otherSettings(latest.settings, random) };
    // What needs a ticket stays, and stays managed: else nothing could be promised of it.
    switch (random.pick(latest.tickets ? (['stickiness', 'parameter'] as const) : CHANGES)) {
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

  /** One that stands alone comes or goes. */
  #otherResources(random: SeededRandom): readonly string[] {
    const { resources } = this.#latest;
    if (resources.length < this.#first.resources.length) return this.#first.resources;
    return resources.length > 3 ? resources.filter((each) => each !== random.pick(resources.slice(3))) : resources;
  }

  /** Of many nodes one is taken out, and comes back. */
  #otherNodes(random: SeededRandom): readonly number[] {
    const { nodes } = this.#latest;
    if (nodes.length < this.#first.nodes.length || nodes.length < 4) return this.#first.nodes;
    const removed = random.pick(nodes);
    return nodes.filter((each) => each !== removed);
  }

  #configure(terms: DocumentTerms): ClusterCommand {
    this.#latest = terms;
    const document = documentOf(terms);
    this.#written.set(document, terms);
    return { type: 'configure', document, origin: 'changed.yaml' };
  }
}

/** Some settings come, go, or give way to another of their kind. Whether nodes are isolated for failures stays as it was. */
function otherSettings(settings: readonly RareSetting[], random: SeededRandom): readonly RareSetting[] {
  return RARE_SETTINGS.flatMap((choices) => {
    const kept = choices.filter((choice) => settings.includes(choice));
    if (isolatesForFailures(choices) || random.chance(0.7)) return kept;
    return random.chance(0.5) ? [random.pick(choices)] : [];
  });
}

function describe(command: ClusterCommand): string {
  if (command.type === 'configure') return ` with ${command.document.split('\n').slice(-2)[0]}`;
  const { type: _, ...rest } = command;
  return Object.keys(rest).length > 0 ? ` ${JSON.stringify(rest)}` : '';
}

/** Runs scenarios one after the other on one cluster, and returns the agents' log of each. */
import type { HistoryEntry } from '@nyx/simulator/history';
import { bringUp } from '../lab/bring-up.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import type { Lab } from '../lab/lab-client.ts';
import type { LabDirectory } from '../lab/lab-directory.ts';
import { LoggingAgent } from '../lab/logging-agent.ts';
import { documentOf } from './nyx.ts';
import { runsOf } from './operation-runs.ts';
import type { Command, Observation, Product } from './product.ts';
import { NODES, primitivesOf, type Shape } from './shape.ts';

/** Without a duration, operations that a product runs in parallel would appear in the log in a random sequence. */
const OPERATION_SECONDS = 0.2;
/** A product still reports that it is idle for a moment after an agent has failed or a command has been accepted. */
const QUIET_MS = 1_000;
/** Observing Pacemaker starts three processes. */
const OBSERVE_EVERY_MS = 250;

export type Step = (trial: Trial) => Promise<void> | void;

/** One run of one scenario. */
export class Trial {
  readonly shape: Shape;
  readonly agent: LoggingAgent;
  readonly #lab: Lab;
  readonly #product: Product;
  readonly #lost = new Set<string>();
  readonly #inStandby = new Set<string>();

  constructor(lab: Lab, product: Product, shape: Shape, name: string) {
    this.#lab = lab;
    this.#product = product;
    this.shape = shape;
    this.agent = new LoggingAgent(lab, name);
  }

  /** Replaces the cluster's resources with those of the scenario, and waits until they run. */
  async begin(): Promise<void> {
    for (const resource of this.shape.resources.flatMap(primitivesOf))
      for (const operation of ['start', 'stop', 'promote', 'demote'])
        for (const node of NODES) this.agent.delay({ operation, resource, node }, OPERATION_SECONDS);
    await this.#untilIdle();
    const document = documentOf(this.shape, (name) => name);
    this.agent.record({ atMs: Date.now(), type: 'configuration', document });
    await this.#product.configure(this.#lab, await this.#anyNode(), this.shape, (name) => this.agent.idOf(name));
    await waitFor('the first start', DEADLINE_MS, () => runsOf(this.agent.entries()).length > 0);
    await this.settle();
    if (this.#lost.size > 0) throw new Error('a node was fenced before the scenario began');
  }

  /** Repairs all faults, so that the next scenario can remove the resources. */
  async end(): Promise<void> {
    this.agent.removeFaults();
    for (const node of this.#lost) await this.powerOn(node);
    if (runsOf(this.agent.entries()).some(({ hasFailed }) => hasFailed)) await this.submit({ verb: 'cleanup' });
    for (const node of this.#inStandby) await this.submit({ verb: 'unstandby', node });
  }

  async submit(command: Command): Promise<void> {
    if (command.verb === 'standby') this.#inStandby.add(command.node);
    if (command.verb === 'unstandby') this.#inStandby.delete(command.node);
    if (command.verb === 'maintenance') {
      const instances = command.isOn ? [{ resource: null, node: null }] : [];
      this.agent.record({ atMs: Date.now(), type: 'unmanaged', instances });
    }
    await this.#product.submit(this.#lab, await this.#anyNode(), command);
  }

  /** Cuts the power of a node, and waits until the other node has noticed. */
  async powerOff(node: string): Promise<void> {
    await this.#lab.kill(node);
    await this.#untilObserved(`the loss of ${node}`, ({ members }) => !members.includes(node));
  }

  /** Boots a node, and waits until it has joined. */
  async powerOn(node: string): Promise<void> {
    await this.#lab.start(node);
    this.#lost.delete(node);
    await waitFor(`${node} to join`, DEADLINE_MS, () => this.#isMember(node), undefined, OBSERVE_EVERY_MS);
  }

  /** Waits until the cluster has nothing left to do, and logs that. */
  async settle(): Promise<void> {
    await this.#untilIdle();
    this.agent.record({ atMs: Date.now(), type: 'settled' });
  }

  async #untilIdle(): Promise<void> {
    const sinceMs = Date.now();
    const isQuiet = (): boolean => {
      const entries = this.agent.entries();
      const lastMs = Math.max(sinceMs, entries.at(-1)?.atMs ?? 0);
      return Date.now() - lastMs > QUIET_MS && runsOf(entries).every(({ endMs }) => endMs !== null);
    };
    await this.#untilObserved(
      'the cluster to settle',
      ({ isIdle, members }) => isIdle && members.length + this.#lost.size === NODES.length && isQuiet(),
      isQuiet,
    );
  }

  async #untilObserved(what: string, holds: (seen: Observation) => boolean, isWorthAsking = () => true): Promise<void> {
    let seen: Observation | null = null;
    const look = async (): Promise<boolean> => {
      const node = await this.#anyNode();
      if (!isWorthAsking()) return false;
      // The node can be fenced at any moment.
      seen = await this.#product.observe(this.#lab, node).catch(() => null);
      return seen !== null && holds(seen);
    };
    await waitFor(what, DEADLINE_MS, look, () => JSON.stringify(seen), OBSERVE_EVERY_MS);
  }

  async #isMember(node: string): Promise<boolean> {
    return (await this.#product.observe(this.#lab, node))?.members.length === NODES.length;
  }

  /** Returns a node that has power. Logs the nodes that have lost power since the last call. */
  async #anyNode(): Promise<string> {
    for (const { name: node, power, offAtMs } of (await this.#lab.status()).machines) {
      if (power === 'on' || this.#lost.has(node)) continue;
      this.#lost.add(node);
      // The lab disconnects a node first, so its agents can outlive `offAtMs` by a moment.
      const last = this.agent.entries().findLast((entry) => 'node' in entry && entry.node === node);
      this.agent.record({ atMs: Math.max(offAtMs ?? 0, last?.atMs ?? 0), type: 'node-lost', node });
    }
    const node = NODES.find((each) => !this.#lost.has(each));
    if (node === undefined) throw new Error('both nodes were fenced');
    return node;
  }
}

export interface Outcome {
  readonly entries: readonly HistoryEntry[];
  /** Why the scenario did not reach its end, or null. */
  readonly error: string | null;
}

export class Testbed {
  readonly #directory: LabDirectory;
  readonly #product: Product;
  #lab: Lab | null = null;
  #previous: Trial | null = null;
  #count = 0;

  constructor(directory: LabDirectory, product: Product) {
    this.#directory = directory;
    this.#product = product;
  }

  /** Runs the steps and waits until the cluster has settled. After an error, the next call gets a new cluster. */
  async run({ shape, steps }: { readonly shape: Shape; readonly steps: readonly Step[] }): Promise<Outcome> {
    const options = { nodes: NODES.length, fencingTakesSeconds: 0, owned: true, ...this.#product.labOptions };
    this.#lab ??= await bringUp(this.#directory, options);
    this.#count += 1;
    const trial = new Trial(this.#lab, this.#product, shape, `run${this.#count}`);
    try {
      await this.#previous?.end();
      this.#previous = trial;
      await trial.begin();
      for (const step of steps) await step(trial);
      await trial.settle();
      return { entries: trial.agent.entries(), error: null };
    } catch (error) {
      const entries = trial.agent.entries();
      await this.end();
      return { entries, error: String(error) };
    }
  }

  async end(): Promise<void> {
    await this.#lab?.down();
    this.#lab = null;
    this.#previous = null;
  }
}

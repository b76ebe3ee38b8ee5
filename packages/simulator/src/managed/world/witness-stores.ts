/** Simulated witness stores, and the network between them and the hosts. Each URL is a separate store. */
import type { WitnessAnswer, WitnessWork } from '@nyx/crm/core';
import type { EventQueue } from '../../world/event-queue.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';

type StoreWork = Extract<WitnessWork, { kind: 'read' | 'swap' | 'prove' }>;

/**
 * - `cut`: requests and replies are lost.
 * - `down`: the store refuses connections, as during a restart. Its records survive.
 * - `full`: writes fail, as on a full or read-only disk.
 * - `lost-replies`: swaps take effect, but their replies are lost.
 * - `late-swaps`: swaps stay in the network until the fault ends, however long their sender has been gone.
 * - `late-replies`: the replies to swaps stay in the network until the fault ends.
 * - `slow`: each direction takes up to 60% of the request's time limit.
 * - `sluggish`: each request takes 60% of its time limit, so it succeeds, but a read and a swap together are too late.
 */
export const WITNESS_FAULTS = [
  'cut',
  'down',
  'full',
  'lost-replies',
  'late-swaps',
  'late-replies',
  'slow',
  'sluggish',
] as const;
export type RecordDamage = 'deleted' | 'corrupt' | 'foreign' | 'outdated';
type WitnessFault = (typeof WITNESS_FAULTS)[number];

/** The faults under which no win can succeed in time. */
const PREVENTS_WINS: readonly WitnessFault[] = ['cut', 'down', 'full', 'lost-replies', 'late-swaps', 'sluggish'];

const isTestRecord = (path: string): boolean => path.includes('-test-');

interface Outage {
  readonly fault: WitnessFault;
  readonly node: string | null;
  readonly held: (() => void)[];
  readonly sinceMs: number;
}

interface Surroundings {
  readonly queue: EventQueue;
  say(words: string): void;
}

export class WitnessStores {
  /** The longest time that a request or a reply normally travels. */
  latencyMs = 2;
  /** The nodes that the most recent swap has named. */
  members: readonly string[] = [];
  /** The nodes whose credentials select records of their own. */
  readonly separated = new Set<string>();
  readonly #cluster: Surroundings;
  readonly #random: SeededRandom;
  readonly #records = new Map<string, { readonly text: string; readonly version: string }>();
  readonly #outages = new Set<Outage>();
  #writes = 0;
  #firstText: string | undefined;

  constructor(cluster: Surroundings, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
  }

  /** Begins a fault for one node, or for all with `null`. Returns the function that ends it. */
  fail(fault: WitnessFault, node: string | null = null): () => void {
    const outage: Outage = { fault, node, held: [], sinceMs: this.#cluster.queue.nowMs };
    this.#outages.add(outage);
    return () => this.#end(outage);
  }

  /** For how long a fault has kept the node from winning, or 0. */
  unusableForMs(node: string): number {
    const { nowMs } = this.#cluster.queue;
    return Math.max(0, ...PREVENTS_WINS.map((fault) => nowMs - (this.#outage(fault, node)?.sinceMs ?? nowMs)));
  }

  /** The cluster's record in the store at `url`. */
  textAt(url: string): string | undefined {
    return [...this.#records].find(([path]) => path.startsWith(`${url} `) && !isTestRecord(path))?.[1].text;
  }

  /** Replaces the cluster's record in every store, as a restored backup would. */
  restore(text: string): void {
    for (const path of this.#records.keys()) if (!isTestRecord(path)) this.#put(path, text);
  }

  /** Ends all faults. Damaged records stay as they are. */
  repair(): void {
    for (const outage of this.#outages) this.#end(outage);
  }

  /** Damages every record. An `outdated` one is the first that was ever written. */
  damage(how: RecordDamage): void {
    this.members = [];
    if (how === 'deleted') this.#records.clear();
    for (const [path, { text }] of this.#records) {
      if (isTestRecord(path)) continue;
      if (how === 'foreign') this.#put(path, JSON.stringify({ ...JSON.parse(text), cluster: 'another' }));
      else this.#put(path, how === 'corrupt' ? text.slice(1) : (this.#firstText ?? text));
    }
  }

  /** Sends a request from `node`. Calls `answer` exactly once, at the latest when the time limit ends. */
  request(node: string, work: StoreWork, answer: (answer: WitnessAnswer) => void): void {
    const { queue } = this.#cluster;
    let isAnswered = false;
    const end = (result: WitnessAnswer): void => {
      if (isAnswered) return;
      isAnswered = true;
      answer(result);
    };
    const travel = (heldBy: WitnessFault, arrive: () => void): void => {
      if (this.#outage('cut', node)) return;
      const longestMs = this.#outage('slow', node) ? 0.6 * work.location.timeoutMs : this.latencyMs;
      const holder = work.kind === 'swap' ? this.#outage(heldBy, node) : undefined;
      if (holder) holder.held.push(arrive);
      else if (this.#outage('sluggish', node)) queue.after(0.3 * work.location.timeoutMs, arrive);
      else queue.after(this.#random.unit() * longestMs, arrive);
    };
    queue.after(work.location.timeoutMs, () => end({ kind: 'failed', reason: 'the request timed out' }));
    travel('late-swaps', () => {
      const result = this.#serve(node, work);
      if (work.kind !== 'swap' || !this.#outage('lost-replies', node)) travel('late-replies', () => end(result));
    });
  }

  #outage(fault: WitnessFault, node: string): Outage | undefined {
    return [...this.#outages].find((outage) => outage.fault === fault && (outage.node ?? node) === node);
  }

  #end(outage: Outage): void {
    this.#outages.delete(outage);
    for (const arrive of outage.held.splice(0)) this.#cluster.queue.after(0, arrive);
  }

  #put(path: string, text: string): void {
    this.#records.set(path, { text, version: String(++this.#writes) });
  }

  #serve(node: string, work: StoreWork): WitnessAnswer {
    if (this.#outage('down', node)) return { kind: 'failed', reason: 'connection refused' };
    const path = `${work.location.url} ${work.key}${this.separated.has(node) ? ` of ${node}` : ''}`;
    const stored = this.#records.get(path) ?? null;
    if (work.kind === 'read') return { kind: 'record', stored };
    if (this.#outage('full', node)) return { kind: 'failed', reason: 'no space left on device' };
    if (work.kind === 'prove') return { kind: 'done' };
    if ((stored?.version ?? null) !== work.version) return { kind: 'conflict' };
    this.#put(path, work.text);
    if (isTestRecord(path)) return { kind: 'done' };
    this.#firstText ??= work.text;
    this.members = JSON.parse(work.text).members;
    this.#cluster.say(`${node} makes the record at ${work.location.url} name ${this.members.join(' and ')}`);
    return { kind: 'done' };
  }
}

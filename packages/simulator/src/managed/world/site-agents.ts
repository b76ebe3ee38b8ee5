/** The agents of a site's volumes. Each sets its promotion score early, late or not at all, and withdraws it in its stop. */
import type { InputBody, OperationInFlight } from '@nyx/crm/core';
import { entryOf } from '../../checkers/checker.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import type { AgentEnding } from './host-agents.ts';
import type { ManagedCluster } from './managed-cluster.ts';
import type { ManagedHost } from './managed-host.ts';

/** `null` is no score. */
const SCORES = [10_000, 10_000, 10_000, 10_000, 10_000, 1000, 1000, 5, -10, null] as const;
/** A replica that synchronizes first has no score yet in its first monitor. */
const MOMENTS = ['start', 'first monitor', 'first monitor', 'synchronized'] as const;
export const SYNCHRONIZATION_MS = 6000;

/** `first`: the start or the first monitor of an instance sets it. `correction`: the same operation has just set another. */
export type Occasion = 'first' | 'correction' | 'other';

const MONITOR_TIMEOUT_MS = 20_000;

interface Replica {
  /** The score that the agent has set. */
  score: number | null;
  /** True once a monitor has ended since the start. */
  isMonitored: boolean;
  /** When the present run of the instance sets its score. `null` while the instance is stopped. */
  run: { readonly moment: (typeof MOMENTS)[number] } | null;
}

const WRITE_PREFIX = 'site-';
const SCORE_PREFIX = 'master-';

/** Returns the volume whose randomly drawn score the input writes, or `null` for any other input. */
export function volumeWithDrawnScore(input: InputBody): string | null {
  const [change] = input.type === 'write-attributes' && input.writeId.startsWith(WRITE_PREFIX) ? input.changes : [];
  return change?.value ? change.name.slice(SCORE_PREFIX.length) : null;
}

export class SiteAgents implements ManagedChecker {
  readonly property = 'the agents of volumes set promotion scores';
  evaluations = 0;
  /** Called just before a score changes. */
  onChange = (_host: ManagedHost, _volume: string, _occasion: Occasion): void => {};
  readonly #cluster: ManagedCluster;
  readonly #volumes: readonly string[];
  readonly #random: SeededRandom;
  readonly #replicas = new Map<string, Replica>();

  constructor(cluster: ManagedCluster, volumes: readonly string[], random: SeededRandom) {
    this.#cluster = cluster;
    this.#volumes = volumes;
    this.#random = random;
    cluster.scores.isSetByOthers = () => true;
  }

  replica({ name }: ManagedHost, volume: string): Readonly<Replica> {
    return entryOf(this.#replicas, `${name} ${volume}`, () => ({ score: null, isMonitored: false, run: null }));
  }

  /** Lets a running instance draw a new score. */
  rescore(host: ManagedHost, volume: string, random = this.#random, occasion: Occasion = 'other'): void {
    if (this.replica(host, volume).run) this.#write(host, volume, random.pick(SCORES), occasion);
  }

  /** Lets a monitor of an instance with a usable score set another such score, and restore the present one before it ends. */
  waver(host: ManagedHost, volume: string, random: SeededRandom): void {
    const { run, score } = this.replica(host, volume);
    const { manager } = host;
    if (!run || score === null || score < 0) return;
    const interim = random.pick([1, 50_000]);
    this.#write(host, volume, interim, 'other', { resource: volume, timeoutMs: MONITOR_TIMEOUT_MS });
    this.#cluster.queue.after(500 + 2000 * random.unit(), () => {
      const now = this.replica(host, volume);
      if (now.run === run && now.score === interim) this.#write(host, volume, score, 'correction');
      if (host.manager === manager) manager?.take({ type: 'writer-ended', resource: volume });
    });
  }

  onAgent(host: ManagedHost, { kind, resource }: OperationInFlight, ending: AgentEnding | null): void {
    if (!this.#volumes.includes(resource) || ending?.status !== 'done') return;
    const replica: Replica = this.replica(host, resource);
    if (kind === 'stop') {
      replica.run = null;
      this.#write(host, resource, null, 'other');
    } else if (kind === 'start' && ending.exitCode === 0) {
      const run = { moment: this.#random.pick(MOMENTS) };
      Object.assign(replica, { run, isMonitored: false });
      if (run.moment === 'start') this.rescore(host, resource, this.#random, 'first');
      if (run.moment !== 'synchronized') return;
      this.#cluster.queue.after(SYNCHRONIZATION_MS * this.#random.unit(), () => {
        if (this.replica(host, resource).run === run) this.rescore(host, resource);
      });
    } else if (kind === 'monitor' && !replica.isMonitored) {
      replica.isMonitored = true;
      if (replica.run?.moment === 'first monitor') this.rescore(host, resource, this.#random, 'first');
    }
  }

  onPowerLoss({ name }: ManagedHost): void {
    for (const volume of this.#volumes) this.#replicas.delete(`${name} ${volume}`);
  }

  #write(
    host: ManagedHost,
    volume: string,
    score: number | null,
    occasion: Occasion,
    by?: { resource: string; timeoutMs: number },
  ): void {
    const replica: Replica = this.replica(host, volume);
    if (replica.score === score) return;
    this.onChange(host, volume, occasion);
    replica.score = score;
    this.#cluster.say(`the agent of ${volume} on ${host.name} sets its score to ${score ?? 'none'}`);
    const value = score === null ? null : String(score);
    const change = { scope: 'transient', owner: host.name, name: SCORE_PREFIX + volume, value, delayMs: null } as const;
    host.manager?.take({
      type: 'write-attributes',
      writeId: `${WRITE_PREFIX}${++this.evaluations}`,
      changes: [change],
      ...(by && { by }),
    });
  }
}

/**
 * Samples of the cluster and of this node's links over the last hour, for the console's charts. Longer history belongs
 * in a metrics system.
 */
import type { TrendSample } from '@nyx/contract';
import type { ClusterSample, LinkTrend } from '../http/schemas.ts';

export const SAMPLE_EVERY_MS = 10_000;
const SAMPLES_MAX = 360;

/** Appends a sample and returns the last hour of samples, oldest first. */
export const withSample = (samples: readonly ClusterSample[], latest: ClusterSample): ClusterSample[] =>
  [...samples, latest].slice(-SAMPLES_MAX);

export class LinkTrends {
  readonly #links = new Map<string, { peer: string; link: number; roundTripUs: (number | null)[] }>();
  #count = 0;

  /** Records one sample for each link. */
  take(links: TrendSample['links']): void {
    for (const { peer, link } of links) {
      const key = `${peer} ${link}`;
      // Pad a new link with nulls, so that all links have the same number of samples.
      const past = Array.from({ length: this.#count }, () => null);
      if (!this.#links.has(key)) this.#links.set(key, { peer, link, roundTripUs: past });
    }
    for (const [key, trend] of this.#links) {
      const now = links.find(({ peer, link }) => `${peer} ${link}` === key);
      if (!now) {
        this.#links.delete(key);
        continue;
      }
      trend.roundTripUs.push(now.state === 'up' ? now.roundTripUs : null);
      if (trend.roundTripUs.length > SAMPLES_MAX) trend.roundTripUs.shift();
    }
    this.#count = Math.min(SAMPLES_MAX, this.#count + 1);
  }

  all(): LinkTrend[] {
    return [...this.#links.values()].map((trend) => ({ ...trend, roundTripUs: [...trend.roundTripUs] }));
  }
}

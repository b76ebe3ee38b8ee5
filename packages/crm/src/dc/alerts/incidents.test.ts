import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ServiceHealth } from '../../health/services.ts';
import type { ServiceIncident } from '../../replicated/messages/alert-messages.ts';
import { reviewIncidents } from './incidents.ts';

const there: ServiceHealth = { is: 'up', node: 'alpha' };
const away = (change: Partial<Extract<ServiceHealth, { is: 'down' }>> = {}): ServiceHealth => ({
  is: 'down',
  node: 'alpha',
  causeSeq: null,
  isSudden: true,
  isUncertain: false,
  lastUpAgoMs: 0,
  cause: { type: 'node-lost', node: 'alpha', awaitsFencing: false },
  ...change,
});

/** The wall clock runs backward, so that any use of it shows. */
const at = (clusterMs: number) => ({ clusterMs, epochMs: -clusterMs });

/** Reviews the incidents whenever a review is due, as the DC does, and records each alert, such as `+8 web down`. */
class Watch {
  readonly alerts: string[] = [];
  nowMs = 0;
  #incidents: readonly ServiceIncident[] = [];
  #againMs: number | null = null;

  see(healthBySubject: Readonly<Record<string, ServiceHealth>>, forMs: number): void {
    const endMs = this.nowMs + forMs;
    const all = new Map<string, ServiceHealth>(Object.entries(healthBySubject));
    this.#review(all);
    while (this.#againMs !== null && this.nowMs + this.#againMs <= endMs) {
      this.nowMs += this.#againMs;
      this.#review(all);
    }
    this.nowMs = endMs;
  }

  #review(healthBySubject: ReadonlyMap<string, ServiceHealth>): void {
    const review = reviewIncidents(this.#incidents, healthBySubject, at(this.nowMs));
    const changed = new Set([...review.ended, ...review.incidents].map(({ subject }) => subject));
    this.#incidents = [...this.#incidents.filter(({ subject }) => !changed.has(subject)), ...review.incidents];
    for (const { state, recoveredMs } of review.incidents)
      expect(recoveredMs !== null).toBe(['reappeared', 'confirming', 'ended'].includes(state));
    this.#againMs = review.nextReviewMs;
    const note = (incidents: readonly ServiceIncident[], word: string): void => {
      if (incidents.length > 0)
        this.alerts.push(`+${this.nowMs / 1000} ${incidents.map(({ subject }) => subject).join(' ')} ${word}`);
    };
    note(review.outagesToReport, 'down');
    note(review.recoveriesToReport, 'back');
  }
}

const SECOND_MS = 1000;
const HOUR_MS = 3_600_000;

test.each<readonly [string, (watch: Watch) => void, readonly string[]]>([
  [
    'reports a brief outage only after it has ended',
    (watch) => {
      watch.see({ web: away() }, 2 * SECOND_MS);
      watch.see({ web: there }, HOUR_MS);
    },
    ['+12 web back'],
  ],
  [
    'reports both the start and the end of a long outage',
    (watch) => {
      watch.see({ web: away() }, HOUR_MS);
      watch.see({ web: there }, HOUR_MS);
    },
    ['+10 web down', '+3610 web back'],
  ],
  [
    'reports a planned outage only if it lasts long',
    (watch) => {
      watch.see({ web: away({ isSudden: false }) }, 50 * SECOND_MS);
      watch.see({ web: there }, HOUR_MS);
      watch.see({ web: away({ isSudden: false }) }, HOUR_MS);
    },
    ['+3710 web down'],
  ],
  [
    'treats a flapping service as one outage',
    (watch) => {
      for (let turn = 0; turn < 20; turn++) {
        watch.see({ web: away() }, 3 * SECOND_MS);
        watch.see({ web: there }, 3 * SECOND_MS);
      }
      watch.see({ web: there }, HOUR_MS);
    },
    ['+12 web down', '+127 web back'],
  ],
  [
    'reports services that fail and recover together in one alert',
    (watch) => {
      watch.see({ disk: away(), web: there }, SECOND_MS);
      watch.see({ disk: away(), web: away() }, 30 * SECOND_MS);
      watch.see({ disk: there, web: away() }, 5 * SECOND_MS);
      watch.see({ disk: there, web: there }, HOUR_MS);
    },
    ['+10 disk web down', '+46 disk web back'],
  ],
  [
    'reports an outage for a briefly unreachable node only if the node was fenced',
    (watch) => {
      watch.see({ web: away({ isUncertain: true }) }, 20 * SECOND_MS);
      watch.see({ web: there }, HOUR_MS);
      watch.see({ web: away({ isUncertain: true }) }, 2 * SECOND_MS);
      watch.see({ web: away() }, SECOND_MS);
      watch.see({ web: there }, HOUR_MS);
    },
    ['+3633 web back'],
  ],
  [
    'counts the silence before the loss of a node toward the grace period',
    (watch) => watch.see({ web: away({ isUncertain: true, lastUpAgoMs: 35_000 }) }, HOUR_MS),
    ['+10 web down'],
  ],
  [
    'forgets a brief loss of contact in maintenance mode',
    (watch) => {
      watch.see({ web: away({ isUncertain: true, node: 'a' }) }, SECOND_MS);
      watch.see({ web: { is: 'maintenance', lastSeenOn: ['a'] } }, HOUR_MS);
      watch.see({ web: away({ isSudden: false }) }, SECOND_MS);
      watch.see({ web: there }, HOUR_MS);
    },
    [],
  ],
  [
    'reports the recovery of a service that an operator stopped during the outage once it runs again',
    (watch) => {
      watch.see({ web: away() }, HOUR_MS);
      watch.see({ web: { is: 'stopped' } }, HOUR_MS);
      watch.see({ web: there }, HOUR_MS);
    },
    ['+10 web down', '+7210 web back'],
  ],
  [
    'does not report a brief failure of a witness that is then no longer used',
    (watch) => {
      watch.see({ 'problem witness': away() }, SECOND_MS);
      watch.see({ 'problem witness': { is: 'stopped' } }, HOUR_MS);
    },
    [],
  ],
  [
    'does not join the planned interruptions before and after maintenance mode',
    (watch) => {
      watch.see({ web: away({ isSudden: false }) }, SECOND_MS);
      watch.see({ web: { is: 'maintenance' } }, HOUR_MS);
      watch.see({ web: away({ isSudden: false }) }, SECOND_MS);
      watch.see({ web: there }, HOUR_MS);
    },
    [],
  ],
])('%s', (_, scenario, alerts) => {
  const watch = new Watch();
  scenario(watch);
  expect(watch.alerts).toEqual(alerts);
});

test('never reports an outage twice in a row, and the last alert matches the final state', () => {
  const health = fc.constantFrom<ServiceHealth>(
    there,
    away(),
    away({ isSudden: false }),
    away({ isUncertain: true }),
    { is: 'unknown' },
    { is: 'unknown', isRecovering: true },
    { is: 'maintenance', lastSeenOn: ['alpha'] },
    { is: 'stopped' },
  );
  const step = fc.tuple(health, health, fc.integer({ min: 1, max: 70_000 }));
  fc.assert(
    fc.property(fc.array(step, { maxLength: 30 }), fc.boolean(), (steps, isWellAtLast) => {
      const watch = new Watch();
      for (const [web, disk, forMs] of steps) watch.see({ web, disk }, forMs);
      const last = isWellAtLast ? there : away();
      watch.see({ web: last, disk: last }, HOUR_MS);
      for (const subject of ['web', 'disk']) {
        const words = watch.alerts.filter((line) => line.includes(subject)).map((line) => line.split(' ').at(-1));
        for (const [index, word] of words.entries()) if (word === 'down') expect(words[index - 1]).not.toBe('down');
        if (!isWellAtLast) expect(words.at(-1)).toBe('down');
        else if (words.length > 0) expect(words.at(-1)).toBe('back');
      }
    }),
  );
});

test('adopts a cause that is logged after the outage was detected', () => {
  const reviewOnce = (incidents: readonly ServiceIncident[], causeSeq: number | null): readonly ServiceIncident[] =>
    reviewIncidents(incidents, new Map([['web', away({ causeSeq })]]), at(0)).incidents;
  const [seen] = reviewOnce([], null);
  const [known] = reviewOnce(seen ? [seen] : [], 7);
  expect([seen?.causeSeq, known?.causeSeq]).toEqual([null, 7]);
  expect(reviewOnce(known ? [known] : [], 9)).toEqual([]);
});

test('gives an outage shortly after a planned move its own start time', () => {
  const reviewOnce = (
    incidents: readonly ServiceIncident[],
    health: ServiceHealth,
    clusterMs: number,
  ): readonly ServiceIncident[] => {
    const { incidents: changed } = reviewIncidents(incidents, new Map([['web', health]]), at(clusterMs));
    return changed.length > 0 ? changed : incidents;
  };
  const moved = reviewOnce(reviewOnce([], away({ isSudden: false }), 0), there, 1000);
  const [outage] = reviewOnce(moved, away({ lastUpAgoMs: 200 }), 5000);
  expect(outage).toMatchObject({ lastHealthyMs: 4800, notedMs: 5000, origin: 'unplanned' });
});

/** The black box: records the ring's last protocol steps in files, so that they outlive a crash of nyxd. */

import { toEnglish } from '@nyx/foundation';
import { RotatingFile } from '@nyx/foundation/files';
import type { ProtocolStep } from '@nyx/membership';
import { recordFiles } from '@nyx/report/contract';

const FILE_BYTES_MAX = 262_144;
const WINDOW_MS = 10_000;
/** How many steps of one type are recorded in a window. Further steps are only counted. */
const STEPS_MAX = { membership: 100, traffic: 20 };

/**
 * The steps of a membership change. All others go to a separate file, because a lossy link or a flood causes them for
 * days, and they would otherwise displace the last membership change.
 */
const MEMBERSHIP: ReadonlySet<string> = new Set<ProtocolStep['type']>([
  'start',
  'session-accepted',
  'give-up',
  'report-fenced',
  'leave-cluster',
  'gather',
  'state',
  'consensus-timeout',
  'recovery',
  'left-behind',
  'installed',
  'synchronized',
  'merge',
  'quorum',
  'wait-for-all-ended',
  'reset-wait-elapsed',
  'self-fenced',
]);

const fileOf = (type: string) => (MEMBERSHIP.has(type) ? 'membership' : 'traffic');

export class BlackBox {
  readonly #files: Readonly<Record<keyof typeof STEPS_MAX, RotatingFile>>;
  readonly #counts = new Map<string, number>();

  constructor(stateDirectory: string) {
    const { membership, traffic } = recordFiles(stateDirectory);
    this.#files = {
      membership: new RotatingFile(membership, FILE_BYTES_MAX),
      traffic: new RotatingFile(traffic, FILE_BYTES_MAX),
    };
  }

  /** Records a step with the current time. Never blocks or throws. */
  record(step: ProtocolStep): void {
    if (this.#counts.size === 0) setTimeout(() => this.#endWindow(), WINDOW_MS).unref();
    const count = (this.#counts.get(step.type) ?? 0) + 1;
    this.#counts.set(step.type, count);
    if (count > STEPS_MAX[fileOf(step.type)]) return;
    // The members of all process groups could fill the file.
    this.#write(step.type, step.type === 'synchronized' ? { type: step.type, ring: step.ring } : step);
  }

  /** See {@link RotatingFile.flushAtExit}. */
  flushAtExit(): void {
    this.#endWindow();
    for (const file of Object.values(this.#files)) file.flushAtExit();
  }

  #endWindow(): void {
    for (const [type, total] of this.#counts) {
      const count = total - STEPS_MAX[fileOf(type)];
      if (count > 0) this.#write(type, { type: 'omitted', step: type, count });
    }
    this.#counts.clear();
  }

  #write(type: string, step: object): void {
    this.#files[fileOf(type)].append(`${new Date().toISOString()} ${toEnglish(JSON.stringify(step))}\n`);
  }
}

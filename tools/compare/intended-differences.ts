/** The scenarios in which Nyx differs from Pacemaker on purpose. Measured with Pacemaker 2.1.5. */
import type { ScenarioName } from './scenarios.ts';

interface IntendedDifference {
  /** The bold words that start the explanation in `docs/guides/migrating-from-pacemaker.md`. */
  readonly guide: string;
  /** The exact lines that the comparison prints. */
  readonly lines: readonly string[];
}

export const INTENDED_DIFFERENCES: Readonly<Record<string, IntendedDifference>> = {
  'promotion-moves-from-client': {
    guide: 'A promotion moves under a dependent',
    lines: ['client on A: Nyx stop, start; Pacemaker nothing'],
  },
  'crash-in-maintenance': {
    guide: 'A resource stops during maintenance mode',
    lines: ['db on A: Nyx start; Pacemaker failed monitor, stop, start'],
  },
  'on-fail-block': {
    guide: 'A prerequisite is blocked',
    lines: [
      'final state: Nyx app on A, db on A, web on A; Pacemaker db on A',
      'app on A: Nyx nothing; Pacemaker stop',
      'web on A: Nyx nothing; Pacemaker stop',
    ],
  },
  'start-fails-everywhere': {
    guide: 'A move leaves no constraint',
    lines: [
      'final state: Nyx app on A, db on A, web on A; Pacemaker app on A, db on B, web on A',
      'db on A: Nyx stop, failed start, stop, start; Pacemaker stop, failed start, stop',
      'db on B: Nyx failed start, stop; Pacemaker failed start, stop, start',
    ],
  },
  'prerequisite-of-clone-lost': {
    guide: 'Notifications about a fenced instance',
    lines: [
      'app on A: Nyx post-stop, pre-stop, stop, start, post-start; Pacemaker pre-stop, post-stop, stop, start, post-start',
    ],
  },
  'promoted-node-lost': {
    guide: 'Notifications about a fenced instance',
    lines: [
      'db on B: Nyx post-demote, post-stop, pre-promote, promote, post-promote, pre-start, post-start; ' +
        'Pacemaker pre-demote, post-demote, pre-stop, post-stop, pre-promote, promote, post-promote, pre-start, post-start',
    ],
  },
} satisfies Partial<Record<ScenarioName, IntendedDifference>>;

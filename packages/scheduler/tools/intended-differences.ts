/**
 * The cases in which Nyx deliberately decides differently from Pacemaker. The tests require exactly these differences.
 * `docs/internals/scheduler/version-differences.md` describes each rule, and names the guarantee that requires it.
 */

import { hash } from 'node:crypto';
import type { Difference } from './fuzz/plan-facts.ts';

type Rule =
  | 'dependents-first'
  | 'expired-failure'
  | 'final-status'
  | 'needed-stop'
  | 'no-migration'
  | 'not-configured'
  | 'ordered-clone'
  | 'pairing'
  | 'probe-first'
  | 'requires'
  | 'restart'
  | 'serialize'
  | 'stop-order';

interface IntendedDifference {
  readonly rules: readonly Rule[];
  /** A failing test prints the new difference and its digest. Update it only if the rules explain every line. */
  readonly digest: string;
}

/** Identifies the lines of a difference, in any order. Returns `undefined` if there are none. */
export const differenceDigest = (lines: readonly string[]): string | undefined =>
  lines.length === 0 ? undefined : hash('sha256', lines.toSorted().join('\n')).slice(0, 8);

/** Returns one line for each fact that only one of the schedulers has. */
export const differenceLines = ({ missing = [], extra = [] }: Partial<Difference> = {}): readonly string[] => [
  ...missing.map((line) => `only Pacemaker: ${line}`),
  ...extra.map((line) => `only Nyx: ${line}`),
];

export const CONFORMANCE_DIFFERENCES: Readonly<Record<string, IntendedDifference>> = {
  '11-a-then-bm-b-move-a-clone-starting': { rules: ['needed-stop'], digest: 'a5cc52b9' },
  '764': { rules: ['final-status'], digest: 'eb4062df' },
  'bug-lf-2508': { rules: ['requires'], digest: '7cf7a2a5' },
  'clone-require-all-no-interleave-3': { rules: ['restart'], digest: '9790521e' },
  cloned_start_two: { rules: ['restart'], digest: 'aa9750dd' },
  'failcount-block': { rules: ['expired-failure'], digest: '744fe7d1' },
  'group-dependents': { rules: ['no-migration'], digest: '4a72b752' },
  inc6: { rules: ['final-status'], digest: 'a40749e8' },
  'order-clone': { rules: ['pairing'], digest: '095257e3' },
  'order-serialize': { rules: ['serialize'], digest: '51aa4a24' },
  'order-serialize-set': { rules: ['serialize'], digest: 'a176440a' },
  'rec-node-11': { rules: ['stop-order'], digest: 'ed13aa6f' },
  'rec-node-15': { rules: ['requires'], digest: '233a3bfa' },
  'rec-node-7': { rules: ['requires'], digest: '76b93c33' },
  'reload-becomes-restart': { rules: ['probe-first'], digest: '541648c5' },
  'stonith-3': { rules: ['requires'], digest: '2f28e9fb' },
  systemhealth3: { rules: ['requires'], digest: 'b119b0ac' },
  systemhealthm2: { rules: ['requires'], digest: 'b119b0ac' },
  'unfence-parameters': { rules: ['requires'], digest: 'c90a7072' },
  'unrunnable-1': { rules: ['requires'], digest: 'b5930b1d' },
  'unrunnable-2': { rules: ['pairing'], digest: 'd7145ac6' },
};

export const RECORDED_DIFFERENCES: Readonly<Record<string, IntendedDifference>> = {
  'clones.txt: seed 8678': { rules: ['ordered-clone'], digest: 'ad75109f' },
  'colocations.txt: seed 3334': { rules: ['requires'], digest: '6c1478ba' },
  'failures.txt: seed 8230': { rules: ['requires'], digest: '51a2ed7b' },
  'fencing.txt: seed 10165': { rules: ['requires'], digest: '7502a8ee' },
  'fencing.txt: seed 2225 of theme pending': { rules: ['requires'], digest: 'a42ba695' },
  'notifications.txt: seed 10713 of theme pending': { rules: ['expired-failure'], digest: '02094512' },
  'orders.txt: seed 1233 of theme pending': { rules: ['stop-order'], digest: 'a1444fdc' },
  'orders.txt: seed 8609 of theme pending': { rules: ['dependents-first'], digest: '2908e8da' },
  'sets.txt: seed 3317': { rules: ['dependents-first'], digest: '20052fc1' },
  'sets.txt: seed 487': { rules: ['dependents-first', 'requires'], digest: '0a062ee7' },
  'sets.txt: seed 6151': { rules: ['not-configured'], digest: 'c6c009e0' },
  'utilization.txt: seed 1382': { rules: ['requires'], digest: '7502a8ee' },
};

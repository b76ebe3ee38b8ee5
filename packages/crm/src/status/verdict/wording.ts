/** The sentences that the headline and the problems share. */
import { listed, t, withPeriod } from '@nyx/foundation';

const SENTENCES = {
  down: (names, isOne) => (isOne ? t`${names} is down.` : t`${names} are down.`),
  served: (names, isOne) =>
    isOne
      ? t`The client probe of ${names} succeeds, but not all of its resources are known to run.`
      : t`The client probes of ${names} succeed, but not all of their resources are known to run.`,
  uncertain: (names) => t`${names} may be down.`,
  unknown: (names) => t`The state of ${names} is not known yet.`,
  starting: (names, isOne) => (isOne ? t`${names} is starting.` : t`${names} are starting.`),
  stopping: (names, isOne) => (isOne ? t`${names} has not stopped yet.` : t`${names} have not stopped yet.`),
  stopped: (names, isOne) => (isOne ? t`${names} is stopped.` : t`${names} are stopped.`),
  maintenance: (names, isOne) => (isOne ? t`${names} is in maintenance mode.` : t`${names} are in maintenance mode.`),
} satisfies Record<string, (names: string, isOne: boolean) => string>;

export type StatedCondition = keyof typeof SENTENCES;

export const stateSentence = (condition: StatedCondition, names: readonly string[]): string =>
  SENTENCES[condition](listed(names), names.length === 1);

/** Begins a next step that would fail, or be unsafe, while another problem lasts. */
export const solveFirst = ({ summary }: { readonly summary: string }): string =>
  t`First solve this problem: ${withPeriod(summary)}`;

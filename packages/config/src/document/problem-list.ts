/** Collects the errors and warnings of one configuration, with their positions. */

import { ERRORS_MAX } from '../model/limits.ts';
import type { ConfigurationError } from './configuration-error.ts';
import type { Place } from './document-text.ts';
import type { DocumentProblem } from './problem.ts';
import { configurationError } from './render-error.ts';

export interface ProblemList {
  /** Records a problem. Throws {@link TooManyErrors} at the error limit. Warnings beyond the limit are dropped. */
  report(place: Place, problem: DocumentProblem): void;
  /**
   * Marks a part of the file that is validated several times, such as a template, so that each problem in it is
   * reported only once.
   */
  readsOften(place: Place): void;
  /** Marks a secret. No problem quotes a source line that has a part of it. */
  conceal(place: Place): void;
  isEmpty(): boolean;
  hasProblemAt(place: Place): boolean;
  /** True if at least one error, not just a warning, has been reported. */
  hasErrors(): boolean;
  /** Formats a problem without recording it. */
  render(place: Place, problem: DocumentProblem): ConfigurationError;
  /** Returns all problems sorted by position. Problems at the same position stay in reporting order. */
  inOrder(): readonly ConfigurationError[];
}

/** Aborts validation at the error limit, to bound the work spent on an invalid configuration. */
export class TooManyErrors extends Error {
  override readonly name = 'TooManyErrors';
}

export function problemList(origin: string, text: string): ProblemList {
  const found: { readonly place: Place; readonly problem: DocumentProblem }[] = [];
  const counts = { error: 0, warning: 0 };
  let often: Place = { start: 0, end: 0 };
  const concealed: Place[] = [];
  const render: ProblemList['render'] = (place, problem) => configurationError(origin, text, place, problem, concealed);
  return {
    render,
    conceal: (place) => void concealed.push(place),
    readsOften(place) {
      often = place;
    },
    report(place, problem) {
      const { severity = 'error' } = problem;
      const isReadOften = place.start >= often.start && place.start < often.end;
      if (
        isReadOften &&
        found.some((known) => known.place.start === place.start && known.problem.code === problem.code)
      )
        return;
      if (counts[severity] === ERRORS_MAX) return;
      found.push({ place, problem });
      counts[severity] += 1;
      if (counts.error === ERRORS_MAX) throw new TooManyErrors('the configuration has too many errors to report');
    },
    isEmpty: () => found.length === 0,
    hasProblemAt: ({ start }) => found.some(({ place }) => place.start === start),
    hasErrors: () => counts.error > 0,
    inOrder: () =>
      found
        .toSorted((left, right) => left.place.start - right.place.start)
        .map(({ place, problem }) => render(place, problem)),
  };
}

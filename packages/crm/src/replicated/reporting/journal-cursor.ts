/** Tracks which events a member has written to disk. */

import type { StoredEntry } from '../../reporting/catalog.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import type { ReportingData } from '../state/reporting-data.ts';
import { guarded } from './guard.ts';
import { entriesAfter, reportingOf, reusableSeq } from './journal.ts';

export class JournalCursor {
  /** The reporting part whose event log is on disk up to `#writtenSeq`. */
  #written: ReportingData;
  #writtenSeq: number;

  /** `recovered` is the state that was read from disk. */
  constructor(recovered: ClusterState) {
    this.#written = reportingOf(recovered);
    this.#writtenSeq = this.#written.lastSeq;
  }

  /** Returns the entries to write, which then count as written. Never throws. */
  advance(state: ClusterState): readonly StoredEntry[] {
    const [written, writtenSeq, current] = [this.#written, this.#writtenSeq, reportingOf(state)];
    this.#written = current;
    // After an exception, the next write has the whole log.
    this.#writtenSeq = 0;
    const entries = guarded(state, 'storing the events', () => {
      // After another member's part was adopted, the same numbers may refer to different entries.
      const keptSeq = written === current ? writtenSeq : reusableSeq(written.journal, current.journal);
      const fresh = entriesAfter(state, Math.min(writtenSeq, keptSeq));
      this.#writtenSeq = current.lastSeq;
      return fresh;
    });
    return entries ?? [];
  }
}

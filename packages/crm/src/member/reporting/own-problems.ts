/**
 * Collects the problems that this node finds into one list, and reports that list to all members (decision 0105). Only the
 * verdict reads the lists. `member-reports.ts` reports the facts that decisions need.
 */

import type { NodeProblem } from '@nyx/contract';
import { t, toEnglish, truncated } from '@nyx/foundation';
import type { Effects, InputOf } from '../../effects.ts';
import { NODE_PROBLEMS_MAX, PROBLEM_TEXT_MAX, type ProblemList } from '../../replicated/messages/alert-messages.ts';
import type { Membership, Replica } from '../../replicated/replica.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';
import { warning } from '../../reporting/warning.ts';
import { linkProblems, peerProblems } from '../ring-problems.ts';
import type { RingWatch } from '../ring-watch.ts';

/** The source under which the shell reports the settings that are not in effect. */
export const SETTINGS_SOURCE = 'settings';

const PAUSE_TIMER = 'problems/pause';
/** Any host on the network can change the list with forged datagrams, and each report makes all members write to disk. */
const PAUSE_MS = 1000;
/** Closing the nested messages of a text that was cut can double its length. */
const TEXT_KEPT = PROBLEM_TEXT_MAX / 2 - 2;

const clipped = (text: string): string => (text.length > PROBLEM_TEXT_MAX ? truncated(text, TEXT_KEPT, '...') : text);

/** The codes take turns, so that many problems with one code cannot displace the only problem with another. */
const withinLimits = (problems: readonly NodeProblem[]): ProblemList =>
  [...Map.groupBy(problems, ({ code }) => code).values()]
    .flatMap((alike) => [...alike.entries()])
    .sort(([turn], [otherTurn]) => turn - otherTurn)
    .slice(0, NODE_PROBLEMS_MAX)
    .map(([, { code, message, remedy, nodes, subject = toEnglish(message), isCritical = false }]) => ({
      code,
      message: clipped(message),
      remedy: clipped(remedy),
      nodes,
      subject: clipped(subject),
      isCritical,
    }));

interface CorePart {
  readonly problems: readonly NodeProblem[];
}

export class OwnProblems {
  list: ProblemList = [];
  /** The last report about this node's configuration file. */
  file: InputOf<'file-written'> | null = null;
  readonly #self: Membership;
  readonly #replica: Replica;
  readonly #ring: RingWatch;
  readonly #parts: readonly CorePart[];
  readonly #bySource = new Map<string, readonly NodeProblem[]>();
  #sent = '';
  #isPaused = false;

  constructor(self: Membership, replica: Replica, ring: RingWatch, parts: readonly CorePart[]) {
    this.#self = self;
    this.#replica = replica;
    this.#ring = ring;
    this.#parts = parts;
  }

  take({ source, problems }: InputOf<'problems'>, effects: Effects): void {
    effects.statusChanged ||= JSON.stringify(problems) !== JSON.stringify(this.#bySource.get(source) ?? []);
    this.#bySource.set(source, problems);
  }

  takeTimer(id: string, effects: Effects): void {
    if (id !== PAUSE_TIMER) return;
    this.#isPaused = false;
    this.#report(effects);
  }

  /** Updates the list at the end of a step. */
  follow(effects: Effects): void {
    if (!effects.statusChanged) return;
    this.list = withinLimits([
      ...this.#parts.flatMap(({ problems }) => problems),
      ...peerProblems(this.#self.name, this.#replica.round?.agreement ?? null, this.#ring),
      ...this.#fileProblems(),
      ...linkProblems(this.#self.name, this.#ring.links),
      ...[...this.#bySource.values()].flat(),
    ]);
    this.#report(effects);
  }

  /** Corrects the recorded list, whatever has made it differ. A report that is in transit is not repeated in its epoch. */
  #report(effects: Effects): void {
    const { inSync, state, epoch } = this.#replica;
    if (!inSync) return;
    const recorded = reportingOf(state).nodeProblems.find(({ node }) => node === this.#self.name)?.problems ?? [];
    const report = JSON.stringify([epoch, this.list]);
    if (report === JSON.stringify([epoch, recorded])) this.#sent = '';
    else if (report !== this.#sent && !this.#isPaused) {
      this.#sent = report;
      this.#isPaused = true;
      effects.send.push({ type: 'problems', problems: this.list });
      effects.timers.push({ type: 'arm', id: PAUSE_TIMER, delayMs: PAUSE_MS });
    }
  }

  /** A file that the node is about to update is no problem, and neither is an edit that has just been applied. */
  #fileProblems(): readonly NodeProblem[] {
    if (!this.file?.differs || this.file.digest === this.#replica.state.committed.documentDigest) return [];
    // The procedure for a pending setting updates the file too, at the step where that is safe.
    if (this.#bySource.get(SETTINGS_SOURCE)?.length) return [];
    const { name, file } = this.#self;
    const message = t`${file.path} on ${name} differs from the current configuration`;
    const remedy = t`To keep the current configuration, run on ${name}: [[${name}# nyxctl config show --output ${file.path}]]. To see what the file would change, run: [[${name}# nyxctl config plan ${file.path}]]`;
    return [{ ...warning('NYX_CLUSTER_FILE_DIFFERS', message, remedy), nodes: [name] }];
  }
}

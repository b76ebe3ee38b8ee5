/**
 * Keeps this member's reporting part usable and equal to the DC's, and reports the exceptions of reporting code.
 *
 * A member that finds another digest asks for a copy. The DC sends its part as it is after that request, and the member
 * takes it if no other message has been applied since. Otherwise the next comparison starts over.
 */

import type { NodeProblem } from '@nyx/contract';
import { t } from '@nyx/foundation';
import type { Effects } from '../../effects.ts';
import { splitSnapshot } from '../../replicated/agreement/round.ts';
import type { Environment } from '../../replicated/apply/context.ts';
import type { MessageBody, MessageOf } from '../../replicated/messages/messages.ts';
import type { Replica } from '../../replicated/replica.ts';
import { guarded, takeFailure } from '../../replicated/reporting/guard.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';
import { summarizeReporting } from '../../replicated/reporting/summary.ts';
import { emptyReporting, sealed } from '../../replicated/state/reporting-data.ts';
import { canonicalText } from '../../replicated/state/state-digest.ts';
import { warning } from '../../reporting/warning.ts';

const FAILURE_TIMER = 'reporting/failure';
/** Long enough for the problem to cause an alert. */
const FAILURE_SHOWN_MS = 600_000;
/** A repair reads the whole event log, and a bug may throw in every step. */
const REPAIR_INTERVAL_MS = 5000;
/** A copy can have megabytes. If so many in a row have not helped, the member asks only once per interval. */
const PROMPT_REQUESTS = 3;
const REQUEST_INTERVAL_MS = 60_000;

export class ReportingRepair {
  readonly #replica: Replica;
  readonly #environment: Environment;
  #failure: string | null = null;
  #repairedMs = -Infinity;
  #requests = { count: 0, lastMs: 0 };
  /** The pieces of the copy that this member has asked for, or `null` if it needs none. */
  #pieces: string[] | null = null;

  constructor(replica: Replica, environment: Environment) {
    this.#replica = replica;
    this.#environment = environment;
  }

  /** The digest leaves out the parameters of events, which are large and may be worded differently. Empty if it fails. */
  digest(): string {
    const { state } = this.#replica;
    const digest = guarded(state, 'comparing the events', () => {
      const { journal, ...rest } = reportingOf(state);
      const events = journal.map(({ seq, code, cause }) => `${seq} ${code} ${cause}`);
      return this.#environment.digest(`${canonicalText(rest)} ${events.join()}`);
    });
    return digest ?? '';
  }

  /** Takes each message after the replica has. */
  takeMessage(body: MessageBody, isDc: boolean, nowMs: number, effects: Effects): void {
    const { state, epoch, inSync, integrity } = this.#replica;
    const { position } = integrity;
    if (!inSync || integrity.fault !== null || !('epoch' in body) || body.epoch !== epoch) return;
    guarded(state, 'copying the events', () => {
      if (body.type === 'reporting-differs' && isDc) {
        for (const piece of splitSnapshot(epoch, JSON.stringify(state.reporting)))
          effects.send.push({ ...piece, type: 'reporting-copy', position });
      }
      if (body.type === 'digest' && body.position === position && !isDc) this.#compare(body, nowMs, effects);
      if (body.type === 'reporting-copy' && body.position === position) this.#takePiece(body, effects);
    });
  }

  #compare({ epoch, reportingDigest }: MessageOf<'digest'>, nowMs: number, effects: Effects): void {
    const { count, lastMs } = this.#requests;
    if (reportingDigest === this.digest()) {
      this.#requests = { count: 0, lastMs };
      return;
    }
    if (count >= PROMPT_REQUESTS && nowMs - lastMs < REQUEST_INTERVAL_MS) return;
    this.#requests = { count: count + 1, lastMs: nowMs };
    this.#pieces = [];
    effects.send.push({
      type: 'reporting-differs',
      epoch,
      lastSeq: summarizeReporting(this.#replica.state, false).lastSeq,
    });
  }

  #takePiece({ part, parts, text }: MessageOf<'reporting-copy'>, effects: Effects): void {
    if (this.#pieces === null) return;
    this.#pieces = [...this.#pieces.slice(0, part), text];
    if (this.#pieces.length < parts) return;
    this.#replica.state.reporting = this.#environment.readReporting(this.#pieces.join(''));
    this.#pieces = null;
    effects.statusChanged = true;
  }

  takeTimer(id: string, effects: Effects): void {
    if (id !== FAILURE_TIMER) return;
    this.#failure = null;
    effects.statusChanged = true;
  }

  /** Reports an exception, and discards the malformed data that may have caused it. The DC has no member to copy from. */
  finishStep(nowMs: number, effects: Effects): void {
    const { state } = this.#replica;
    if (nowMs - this.#repairedMs < REPAIR_INTERVAL_MS) return;
    const failure = takeFailure(state);
    if (failure === null) return;
    if (this.#failure === null) effects.reportingFailure = failure;
    this.#failure ??= failure.reason;
    this.#repairedMs = nowMs;
    const repaired = guarded(state, 'repairing', () =>
      this.#environment.readReporting(JSON.stringify(state.reporting)),
    );
    state.reporting = repaired ?? sealed(emptyReporting());
    effects.timers.push({ type: 'arm', id: FAILURE_TIMER, delayMs: FAILURE_SHOWN_MS });
    effects.statusChanged = true;
  }

  get problems(): readonly NodeProblem[] {
    if (this.#failure === null) return [];
    const node = this.#replica.nameOf(this.#replica.selfId);
    const message = t`events or alerts may be missing on ${node}, because of a bug in Nyx (${this.#failure})`;
    return [{ ...warning('NYX_CLUSTER_REPORTING_FAILED', message), nodes: [node] }];
  }
}

/**
 * Handles the messages of this member that are invalid or too large for the ring, so that it does not wait for them.
 *
 * A dispatch is split until its parts can be sent, so one bad operation does not hold up the others. A command or an
 * attribute write is refused. After any other message, the DC decides again, and this member reports a problem.
 */

import type { NodeProblem } from '@nyx/contract';
import { t } from '@nyx/foundation';
import type { Controller } from '../dc/controller.ts';
import type { Effects, InputOf } from '../effects.ts';
import type { Dispatch, MessageBody } from '../replicated/messages/messages.ts';
import { warning } from '../reporting/warning.ts';
import type { Submissions } from './submissions.ts';

const CODE = 'NYX_CLUSTER_MESSAGE_UNSENT';
const RETRY_TIMER = 'unsent/retry';
/** The next plan probably leads to the same message, so it must not follow at once. */
const RETRY_MS = 1000;
const WARNING_TIMER = 'unsent/warning';
const WARNING_MS = 60_000;

const NO_ACTIONS = { operations: [], cancels: [], clearFailCounts: [], reprobes: [], shutdowns: [] };

/** The DC announces a plan only together with operations, so such a dispatch is a result of {@link halvesOf}. */
const isOnlyAnnouncement = (body: MessageBody): boolean =>
  body.type === 'dispatch' && body.announce !== null && body.operations.length === 0;

/** Returns two dispatches that together have the effect of `dispatch`, or `null` if it cannot be divided. */
function halvesOf(dispatch: Dispatch): readonly Dispatch[] | null {
  const { operations, announce } = dispatch;
  if (isOnlyAnnouncement(dispatch)) return null;
  if (announce !== null)
    return [
      { ...dispatch, ...NO_ACTIONS },
      { ...dispatch, announce: null, because: null },
    ];
  if (operations.length < 2) return null;
  const middle = Math.floor(operations.length / 2);
  return [
    { ...dispatch, operations: operations.slice(0, middle) },
    { ...dispatch, ...NO_ACTIONS, operations: operations.slice(middle) },
  ];
}

export class UnsentMessages {
  problems: readonly NodeProblem[] = [];
  readonly #controller: Controller;
  readonly #submissions: Submissions;
  #paused: MessageBody[] = [];

  constructor(controller: Controller, submissions: Submissions) {
    this.#controller = controller;
    this.#submissions = submissions;
  }

  take({ body, reason }: InputOf<'unsent'>, node: string, effects: Effects): void {
    const halves = body.type === 'dispatch' ? halvesOf(body) : null;
    if (halves) return this.#controller.sendInParts(halves, effects);
    const refusal = { code: CODE, message: t`the request cannot be sent to the other nodes (${reason})` } as const;
    if (body.type === 'command') return this.#submissions.refuse(body.commandId, refusal, effects);
    if (body.type === 'attributes' && body.writeId !== null) {
      effects.attributesWritten.push({ writeId: body.writeId, refusal });
      return;
    }
    if (this.problems.length === 0) effects.bugs.push(reason);
    if (isOnlyAnnouncement(body)) {
      // A missing event must not delay the actions that it would have described.
      this.#controller.noteUnsent(body, effects);
    } else {
      if (this.#paused.push(body) > 1) return;
      effects.timers.push({ type: 'arm', id: RETRY_TIMER, delayMs: RETRY_MS });
    }
    const message = t`${node} could not send a message to the other nodes (${reason})`;
    this.problems = [{ ...warning(CODE, message), nodes: [node], isCritical: true }];
    effects.statusChanged = true;
    effects.timers.push({ type: 'arm', id: WARNING_TIMER, delayMs: WARNING_MS });
  }

  takeTimer(id: string, effects: Effects): void {
    if (id === RETRY_TIMER) for (const body of this.#paused.splice(0)) this.#controller.noteUnsent(body, effects);
    if (id !== WARNING_TIMER) return;
    this.problems = [];
    effects.statusChanged = true;
  }

  /** In a new epoch, the DC waits for no earlier message. */
  noteEpoch(): void {
    this.#paused = [];
  }
}

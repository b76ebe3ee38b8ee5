/**
 * Freezes the cluster while the replica of any member has a fault (`replicated/integrity.ts`), and ends the freeze on request.
 *
 * Resources keep running, but nothing is started, moved or recovered, and changes are refused. The healthy members
 * freeze too: with two replicas that differ, Nyx cannot know which one is right. This state is deliberately not
 * replicated, because it must work when replication does not.
 */

import type { ClusterCommand, Warning } from '@nyx/contract';
import { joinClauses, t } from '@nyx/foundation';
import { type FrozenView, mayRunWhileFrozen } from '../dc/gates.ts';
import type { AgentWork, Effects } from '../effects.ts';
import type { Envelope } from '../replicated/messages/messages.ts';
import type { Replica } from '../replicated/replica.ts';
import { replySeq } from '../replicated/reporting/record.ts';
import { versionOf } from '../replicated/state/cluster-state.ts';
import { isFencingRequested } from '../replicated/state/fencing-operation.ts';
import { messageOf } from '../reporting/catalog.ts';
import type { Refusal } from '../reporting/refusals.ts';
import { warning } from '../reporting/warning.ts';

const DIGEST_TIMER = 'freeze/digest';
/** Long enough to keep the cost of the digest out of a failover, and to cover a burst of messages with one comparison. */
const DIGEST_DELAY_MS = 5000;
const RESTART_TIMER = 'freeze/restart';
/** Gives the reply to the operator time to leave the process. */
const RESTART_DELAY_MS = 500;

/** An operator must still be able to restart, fence or shut down a node. No other node would take over its services. */
export const isAllowedWhileFrozen = (command: ClusterCommand): boolean =>
  command.type === 'leave' ? command.stopServices : ['announce-restart', 'fence', 'recover'].includes(command.type);

/** Answers a command that is not allowed while frozen. A cleanup is accepted, as the request to resynchronize. */
export const frozenRefusal = (warnings: readonly Warning[], { type }: ClusterCommand): Refusal | null =>
  type === 'cleanup'
    ? null
    : { code: 'NYX_CLUSTER_STATE_INCONSISTENT', message: joinClauses(warnings.map(({ message }) => message)) };

/** A member with a fault also checks its own orders: they may come from the very message that caused the fault. */
function isSafeWithFault(view: FrozenView, work: AgentWork): boolean {
  if (work.type === 'fence') return isFencingRequested(view.state, work.target);
  return work.type !== 'execute' || mayRunWhileFrozen(view, work.operation.kind, work.operation.node);
}

export class Freeze {
  readonly #replica: Replica;
  readonly #reportingDigest: () => string;
  /** The faults that members have reported in this epoch, by node name. */
  readonly #reported = new Map<string, string>();
  #announcedIn: string | null = null;
  #isDigestDue = false;

  /** `reportingDigest` only travels with the digest of the safety data. See `reporting/reporting-repair.ts`. */
  constructor(replica: Replica, reportingDigest: () => string) {
    this.#reportingDigest = reportingDigest;
    this.#replica = replica;
  }

  get isFrozen(): boolean {
    return this.#replica.integrity.fault !== null || this.#reported.size > 0;
  }

  /** A new epoch has begun. A member whose fault outlasts the agreement reports it again. */
  noteEpoch(): void {
    this.#reported.clear();
  }

  takeMessage({ sender, body }: Envelope, effects: Effects): void {
    const replica = this.#replica;
    if (body.type === 'fault' && body.epoch === replica.epoch) {
      this.#reported.set(replica.nameOf(sender.node), body.reason);
      effects.statusChanged = true;
    }
    if (body.type === 'resync' && replica.integrity.fault !== null)
      effects.timers.push({ type: 'arm', id: RESTART_TIMER, delayMs: RESTART_DELAY_MS });
  }

  /** Answers a command that a frozen cluster does not handle in the usual way. Returns false for any other command. */
  takeCommand(commandId: string, command: ClusterCommand, effects: Effects): boolean {
    if (!this.isFrozen || isAllowedWhileFrozen(command)) return false;
    const refusal = frozenRefusal(this.warnings(), command);
    if (refusal) {
      effects.replies.push({ commandId, refusal });
      return true;
    }
    const { state, integrity } = this.#replica;
    const restartsManager = integrity.fault !== null;
    const summary = messageOf({ code: 'resync-requested', parameters: {} });
    effects.send.push({ type: 'resync' });
    effects.replies.push({
      commandId,
      acceptance: { seq: replySeq(state), version: versionOf(state), summary, restartsManager },
    });
    return true;
  }

  takeTimer(id: string, isDc: boolean, effects: Effects): void {
    const { integrity, state, epoch } = this.#replica;
    if (id === RESTART_TIMER) effects.restart = t`an operator asked to resynchronize the cluster state`;
    if (id !== DIGEST_TIMER) return;
    if (this.#wantsDigest(isDc))
      effects.send.push({ ...integrity.digestMessage(state, epoch), reportingDigest: this.#reportingDigest() });
    this.#isDigestDue = false;
  }

  #wantsDigest(isDc: boolean): boolean {
    return isDc && !this.isFrozen && this.#replica.members.length > 1 && !this.#replica.integrity.isCompared;
  }

  /** Completes the effects of a step: schedules the next comparison, or reports a fault and removes unsafe work. */
  finishStep(isDc: boolean, quorate: boolean, effects: Effects): void {
    if (!this.#isDigestDue && this.#wantsDigest(isDc)) {
      this.#isDigestDue = true;
      effects.timers.push({ type: 'arm', id: DIGEST_TIMER, delayMs: DIGEST_DELAY_MS });
    }
    const { integrity, epoch, inSync, round, state, configuration, partitionRole } = this.#replica;
    if (integrity.fault === null) return;
    // A member that still waits for a snapshot is about to lose its fault.
    if (this.#announcedIn !== epoch && (inSync || round?.snapshot)) {
      this.#announcedIn = epoch;
      effects.send.push({ type: 'fault', epoch, ...integrity.fault });
    }
    const view = { state, configuration, partitionRole, quorate };
    const planned = effects.agents.splice(0);
    effects.agents.push(
      ...planned.filter((work) => integrity.guard('checking an action', () => isSafeWithFault(view, work))),
    );
  }

  warnings(): Warning[] {
    const replica = this.#replica;
    const faults = new Map(this.#reported);
    if (replica.integrity.fault) faults.set(replica.nameOf(replica.selfId), replica.integrity.fault.reason);
    return [...faults].map(([node, reason]) =>
      warning(
        'NYX_CLUSTER_STATE_INCONSISTENT',
        messageOf({ code: 'state-inconsistent', parameters: { node, reason } }),
      ),
    );
  }
}

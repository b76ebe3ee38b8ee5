/** Connects the Pacemaker-compatible commands in `agent-programs/` to this manager. */

import { pauseAllowanceMs } from '@nyx/config';
import type { ClusterCommand, ClusterService, JournalEntry } from '@nyx/contract';
import { isNyxError, NyxError, type NyxErrorCode } from '@nyx/foundation';
import { withPresentSettings } from '@nyx/scheduler';
import { answerProgram } from '../agent-programs/answer-program.ts';
import type {
  FencingRecord,
  KnownCluster,
  ProgramAnswer,
  ProgramCall,
  ProgramCluster,
} from '../agent-programs/program-call.ts';
import type { Effects, InputBody } from '../effects.ts';
import type { ManagerCore } from '../manager-core.ts';
import type { OperationExecutorPort } from '../ports.ts';
import type { AttributeChange } from '../replicated/messages/messages.ts';
import { findNode } from '../replicated/state/cluster-state.ts';
import { pendingFencing } from '../replicated/state/fencing-operation.ts';
import type { PromotionClaims } from './promotion-claims.ts';

type Written = Effects['attributesWritten'][number];

export interface AgentProgramsParts {
  readonly self: ProgramCluster['self'];
  readonly cluster: string;
  readonly core: Pick<ManagerCore, 'clusterMs' | 'configuration' | 'schedulerModel' | 'state'>;
  readonly service: Pick<ClusterService, 'submit' | 'simulate' | 'eventsAfter' | 'onEvent' | 'onStatus'>;
  readonly promotionClaims: Pick<PromotionClaims, 'forHandler'>;
  readonly executor: Pick<OperationExecutorPort, 'runningAs'>;
  readonly feed: (input: InputBody) => void;
}

/**
 * How long an agent's command waits for this node to get the cluster state. It is shorter than the agent's own timeout
 * for the command.
 */
const READY_WAIT_MS = 5000;
const LOOK_EVERY_MS = 50;
/** How long to wait for a node to be fenced. It allows for trying every device, with one retry. */
const FENCING_WAIT_MS = 120_000;

/** How long a command is retried while this partition may not make changes. */
const UNDECIDED_MS = 600_000;
/** How long a claim is retried that a member cannot store. The DC fences that member meanwhile, if it safely can. */
const UNSTORED_CLAIM_MS = 30_000;
const UNDECIDED_LOOK_MS = 500;
const UNDECIDED: readonly NyxErrorCode[] = [
  'NYX_CLUSTER_NOT_READY',
  'NYX_CLUSTER_NOT_QUORATE',
  'NYX_CLUSTER_PEER_LOST',
  'NYX_CLUSTER_OUTCOME_UNKNOWN',
];

export class AgentPrograms {
  readonly #parts: AgentProgramsParts;
  readonly #writes = new Map<string, (written: Written) => void>();
  #writeCount = 0;
  readonly #cluster: Omit<ProgramCluster, 'write'>;

  constructor(parts: AgentProgramsParts) {
    this.#parts = parts;
    const { self, cluster: name, service } = parts;
    this.#cluster = {
      self,
      name,
      known: () => this.#known(),
      submit: (command) => service.submit(command),
      submitWithRetry: (command) => parts.promotionClaims.forHandler(() => this.#submitWithRetry(command)),
      fence: (node, toleranceMs) => this.#fence(node, toleranceMs),
      fencingRecords: () => this.#fencingRecords(),
      plan: () => service.simulate({ assume: [], failures: [], fencingFails: [], run: false }, 'agents'),
    };
  }

  /** Runs a command. It finishes within seconds unless it waits for fencing. Never rejects. */
  answer(call: ProgramCall): Promise<ProgramAnswer> {
    return answerProgram(call, { ...this.#cluster, write: (changes) => this.#write(changes, call.resource) });
  }

  /** Delivers the results of attribute writes to the waiting calls. */
  take(written: readonly Written[]): void {
    for (const each of written) {
      this.#writes.get(each.writeId)?.(each);
      this.#writes.delete(each.writeId);
    }
  }

  async #known(): Promise<KnownCluster> {
    const { core } = this.#parts;
    for (let waitedMs = 0; waitedMs < READY_WAIT_MS; waitedMs += LOOK_EVERY_MS) {
      const model = core.schedulerModel();
      if (model !== null) return { model: withPresentSettings(model), attributes: core.state.agentAttributes };
      await pause(LOOK_EVERY_MS);
    }
    throw new NyxError('NYX_CLUSTER_NOT_READY', 'this node does not have the cluster state yet');
  }

  /** Writes attributes, and retries while a membership change briefly blocks writes. Writes are idempotent. */
  async #write(changes: readonly AttributeChange[], resource: string): Promise<void> {
    for (let waitedMs = 0; ; waitedMs += LOOK_EVERY_MS) {
      const written = await this.#writeOnce(changes, resource);
      if (written === null) {
        throw new NyxError(
          'NYX_CLUSTER_OUTCOME_UNKNOWN',
          'the membership changed while the attribute was being written',
        );
      }
      const { refusal } = written;
      if (refusal === null) return;
      if (refusal.code !== 'NYX_CLUSTER_NOT_READY' || waitedMs >= READY_WAIT_MS) {
        throw new NyxError(refusal.code, refusal.message);
      }
      await pause(LOOK_EVERY_MS);
    }
  }

  /** Returns the result of one write attempt, or null if it times out. */
  async #writeOnce(changes: readonly AttributeChange[], resource: string): Promise<Written | null> {
    this.#writeCount += 1;
    const writeId = `write-${this.#writeCount}`;
    const answer = Promise.withResolvers<Written | null>();
    this.#writes.set(writeId, answer.resolve);
    const timing = this.#parts.core.configuration?.timing;
    const timer = setTimeout(() => answer.resolve(null), READY_WAIT_MS + (timing ? pauseAllowanceMs(timing) : 0));
    const { executor, feed } = this.#parts;
    const operation = executor.runningAs(resource);
    feed({
      type: 'write-attributes',
      writeId,
      changes,
      ...(operation && { by: { resource, timeoutMs: operation.timeoutMs } }),
    });
    void operation?.ended.then(() => feed({ type: 'writer-ended', resource }));
    const written = await answer.promise;
    clearTimeout(timer);
    this.#writes.delete(writeId);
    return written;
  }

  async #submitWithRetry(command: ClusterCommand): Promise<unknown> {
    const giveUpMs = performance.now() + UNDECIDED_MS;
    let unstoredSinceMs: number | undefined;
    for (;;) {
      try {
        return await this.#parts.service.submit(command);
      } catch (error) {
        if (!isNyxError(error) || performance.now() >= giveUpMs) throw error;
        if (error.code === 'NYX_CLUSTER_NOT_DURABLE' && command.type === 'claim-promotion') {
          unstoredSinceMs ??= performance.now();
          if (performance.now() - unstoredSinceMs >= UNSTORED_CLAIM_MS) throw error;
        } else if (!UNDECIDED.includes(error.code)) throw error;
      }
      // DRBD's writes are frozen meanwhile, so do not let the interval pass once the peer is fenced.
      const fenced = Promise.withResolvers<void>();
      const stop = this.#parts.service.onEvent(({ kind }) => kind === 'fencing-succeeded' && fenced.resolve());
      await Promise.race([fenced.promise, pause(UNDECIDED_LOOK_MS)]);
      stop();
    }
  }

  #fencingRecords(): readonly FencingRecord[] {
    const { core, service } = this.#parts;
    const pending = pendingFencing(core.state).map(({ target, action, by, sinceMs }) => ({
      target,
      action,
      by,
      state: 'pending' as const,
      at: new Date(sinceMs).toISOString(),
    }));
    const over = service.eventsAfter(0).flatMap(({ kind, node, by, at, data }) => {
      const state = OUTCOMES[kind];
      return state === undefined || node === null
        ? []
        : [{ target: node, action: String(data.action ?? 'off'), by, state, at }];
    });
    return [...pending, ...over.toReversed()];
  }

  async #fence(node: string, toleranceMs: number): Promise<void> {
    const { service, core } = this.#parts;
    const fencedMs = (): number => findNode(core.state, node)?.fencedMs ?? -Infinity;
    const before = fencedMs();
    if (toleranceMs > 0 && core.clusterMs - before < toleranceMs) return;
    const end = Promise.withResolvers<boolean>();
    const stopListening = service.onStatus(() => {
      if (fencedMs() > before) end.resolve(true);
    });
    const timer = setTimeout(() => end.resolve(false), FENCING_WAIT_MS);
    try {
      await service.submit({ type: 'fence', node, confirm: node }).catch((error: unknown) => {
        // The target may have been lost while the request was pending. The state still shows whether it is fenced.
        if (!isNyxError(error) || error.code !== 'NYX_CLUSTER_OUTCOME_UNKNOWN') throw error;
      });
      if (await end.promise) return;
      throw new NyxError('NYX_CLUSTER_OUTCOME_UNKNOWN', `${node} was not fenced within ${FENCING_WAIT_MS / 1000} s`);
    } finally {
      clearTimeout(timer);
      stopListening();
    }
  }
}

const OUTCOMES: Partial<Record<JournalEntry['kind'], FencingRecord['state']>> = {
  'fencing-succeeded': 'success',
  'fencing-failed': 'failed',
};

const pause = (durationMs: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, durationMs));

/** One node's witness procedures, between a scripted store and watchdog, and a state that the test changes directly. */
import { PowerStatusHandler } from '../../src/dc/fencing/power-status-handler.ts';
import { type Effects, type InputBody, noEffects, type WitnessAnswer, type WitnessWork } from '../../src/effects.ts';
import { recordKey, recordText } from '../../src/member/witness/record.ts';
import { WitnessHandler } from '../../src/member/witness/witness-handler.ts';
import { applyWitness } from '../../src/replicated/apply/nodes/arbitration.ts';
import type { NodeReport, Terms, WitnessMessage } from '../../src/replicated/messages/witness-messages.ts';
import type { Replica } from '../../src/replicated/replica.ts';
import { cluster, type Situation, WATCHDOG, witnessWith } from './situation.ts';

export interface Script extends Situation {
  readonly replica?: Partial<Record<keyof Replica, unknown>>;
  /** Changes to a record that names both nodes. `null` means no record. */
  readonly record?: { readonly members?: string[]; readonly generation?: number; readonly cluster?: string } | null;
  /** The first answers to each kind of request. `null` means no answer, and `undefined` the normal one. */
  readonly answers?: Partial<Record<string, readonly (WitnessAnswer | null | undefined)[]>>;
  readonly isGivingUp?: boolean;
  readonly isImpaired?: boolean;
}

export const FAILED: WitnessAnswer = { kind: 'failed', reason: 'down' };
export const ALWAYS_FAILS: readonly WitnessAnswer[] = Array(1000).fill(FAILED);

/** The node alpha. Its requests are answered at once, its messages are delivered at once, and its peer stores every proposal. */
export class WitnessNode {
  readonly context: ReturnType<typeof cluster>;
  readonly handler: WitnessHandler;
  readonly replica: Replica;
  readonly power = new PowerStatusHandler();
  readonly disk = { storedGeneration: 5, mayHoldVote: false };
  /** Lines such as `1000 read`, with the time in milliseconds. Requests for the test record begin with `test-`. */
  readonly log: string[] = [];
  readonly reports: NodeReport[] = [];
  readonly proposals: Terms[] = [];
  readonly requests: WitnessWork[] = [];
  stored: string | null = null;
  nowMs = 0;
  readonly #answers: Record<string, (WitnessAnswer | null | undefined)[]>;
  readonly #timers = new Map<string, number>();
  #effects = noEffects();
  #isLeaving = false;

  constructor(script: Script) {
    this.context = cluster({ terms: {}, more: witnessWith(), ...script });
    const { partitionRole, members } = this.context;
    const facts = {
      inSync: true,
      isPrimary: partitionRole === 'primary',
      integrity: { fault: null },
      memberNames: members,
    };
    this.replica = { ...this.context, ...facts, ...script.replica } as unknown as Replica;
    this.#answers = structuredClone(script.answers ?? {}) as never;
    this.store(script.record);
    this.handler = new WitnessHandler({
      ...{
        self: { name: 'alpha', boot: 'boot' },
        startId: 'start',
        replica: this.replica,
        power: this.power,
        disk: this.disk,
      },
      isGivingUp: () => script.isGivingUp ?? false,
      isImpaired: () => script.isImpaired ?? false,
      step: () => ({ nowMs: this.nowMs, clusterMs: this.nowMs, effects: this.#effects }),
    });
    this.take();
  }

  store(record: Script['record']): void {
    const text = recordText(this.context.state, { generation: 5, floor: 0, members: ['alpha', 'beta'], nonce: '' });
    this.stored = record === null ? null : JSON.stringify({ ...JSON.parse(text), ...record });
  }

  /** Runs one step of the core, whose other parts have produced `earlier`, and then all steps that follow at once. */
  take(input: InputBody = { type: 'plan' }, earlier: Partial<Effects> = {}): this {
    const inputs = [input];
    for (const [index, next] of inputs.entries()) {
      if (index > 500) throw new Error(`the procedures do not pause: ${this.log.slice(-9)}`);
      this.#effects = { ...noEffects(), ...(index === 0 ? earlier : {}) };
      if (next.type === 'shut-down') {
        this.#isLeaving = true;
        this.handler.handOver(this.#effects);
      }
      this.handler.take({ ...next, nowMs: this.nowMs, epochMs: this.nowMs }, this.#effects);
      inputs.push(...this.#carryOut(this.#effects));
    }
    return this;
  }

  runUntil(endMs: number): this {
    for (let count = 0; count < 1000; count++) {
      const [id, dueMs] = [...this.#timers].toSorted(([, one], [, other]) => one - other)[0] ?? ['', Infinity];
      this.nowMs = Math.min(dueMs, endMs);
      if (dueMs > endMs) return this;
      this.#timers.delete(id);
      this.take({ type: 'timer', id });
    }
    throw new Error('the timers do not advance');
  }

  /** Returns the lines of the log that match, joined with commas. */
  lines = (pattern: RegExp): string => this.log.filter((line) => pattern.test(line)).join(', ');

  #note(words: string): void {
    this.log.push(`${this.nowMs} ${words}`);
  }

  #carryOut({ timers, agents, replies, send, witness }: Effects): readonly InputBody[] {
    for (const timer of timers) {
      if (timer.type === 'arm') this.#timers.set(timer.id, this.nowMs + timer.delayMs);
      else this.#timers.delete(timer.id);
    }
    for (const { type } of agents) this.#note(type);
    if (this.#isLeaving && this.handler.hasHandedOver && !this.lines(/leave/)) this.#note('leave');
    for (const reply of replies) this.#note('acceptance' in reply ? 'accept' : 'refuse');
    for (const body of send) {
      if (body.type === 'witness') this.#deliver(body.step);
      else this.#note(body.type);
    }
    const answers = witness.flatMap((request): InputBody[] => {
      const answer = this.#answer(request);
      return answer ? [{ type: 'witness-answer', id: request.id, answer }] : [];
    });
    return send.length > 0 ? [{ type: 'plan' }, ...answers] : answers;
  }

  #deliver(step: WitnessMessage['step']): void {
    const apply = (each: WitnessMessage['step'], sender = 'alpha') =>
      applyWitness({ ...this.context, sender }, { type: 'witness', epoch: 'epoch', step: each });
    this.#note(step.kind === 'foreign-write' ? step.how : step.kind);
    apply(step);
    if (step.kind === 'report') this.reports.push(step.report);
    if (step.kind === 'try-write')
      for (const { name, diskError } of this.context.state.nodes)
        if (!diskError) apply({ kind: 'stored', id: step.id }, name);
    if (step.kind !== 'propose') return;
    this.proposals.push(step.terms);
    for (const sender of ['alpha', 'beta']) apply({ kind: 'stored', id: step.terms.id }, sender);
  }

  #answer(request: WitnessWork): WitnessAnswer | null {
    const isTest = 'key' in request && request.key !== recordKey(this.context.state);
    const name = isTest ? `test-${request.kind}` : request.kind;
    this.#note(name);
    this.requests.push(request);
    const scripted = this.#answers[name]?.shift();
    if (scripted !== undefined) return scripted;
    if (request.kind === 'read')
      return { kind: 'record', stored: this.stored === null ? null : { text: this.stored, version: 'v' } };
    if (request.kind === 'swap' && !isTest) this.stored = request.text;
    if (request.kind === 'ask-silence') return { kind: 'silence', silentMs: this.nowMs };
    return request.kind === 'arm'
      ? { kind: 'armed', watchdog: { ...WATCHDOG, settings: request.settings } }
      : { kind: 'done' };
  }
}

/**
 * Tests whether this node can store the cluster state and launch agents, and reports each change (decision 0092).
 *
 * An idle node does neither for months, so without the tests its fault would first show during a failover. A test that
 * hangs has failed once its deadline has passed. It is not repeated until it returns, so a hung host collects no work.
 */

import { describeDuration, t } from '@nyx/foundation';
import type { Effects, Input, InputBody } from '../effects.ts';
import type { MessageOf } from '../replicated/messages/messages.ts';
import type { Replica } from '../replicated/replica.ts';
import { failedStopsOn } from '../replicated/state/failures.ts';
import { isUnlaunchable, unfitReason } from '../replicated/state/fitness.ts';
import { instancesOn } from '../replicated/state/instance.ts';
import { hasLaunchFailure, mayRun } from '../replicated/state/instance-queries.ts';
import { type DiskHandler, TEST_TOKEN } from './disk-handler.ts';
import type { LaunchRetries } from './launch-retries.ts';
import type { MemberReports } from './member-reports.ts';

const TEST_EVERY_MS = 10_000;
/** A repair must be known well within the grace period of an unfit node (`dc/fencing/unfit-watch.ts`). */
const RETEST_EVERY_MS = 1000;
/** A snapshot may freeze a file system for 30 s, and the waiting writes then need a moment. */
const HANG_MS = 35_000;
/** A test that takes this long has met a stall, which can also make a stop time out. */
const STALL_MS = 5000;
/** On a host that stalls all the time, a failed stop must still lead to fencing. */
const RECOVERY_EVERY_MS = 600_000;

const TEST_TIMER = 'fitness/test';
const DEADLINE_TIMERS = { disk: 'fitness/disk', launch: 'fitness/launch' } as const;

type Test = keyof typeof DEADLINE_TIMERS;

interface FitnessParts {
  readonly self: string;
  readonly replica: Replica;
  readonly disk: DiskHandler;
  readonly reports: MemberReports;
  readonly launchRetries: LaunchRetries;
}

/** The DC's query, with the resources whose agents are still being tried. */
interface OpenQuery {
  readonly id: string;
  readonly unchecked: Set<string>;
  canLaunchAll: boolean;
}

export class FitnessTests {
  readonly #parts: FitnessParts;
  readonly #running = new Set<Test>();
  /** Since when the tests have been running or failing without a break. */
  #doubt: { readonly sinceMs: number; readonly wasUnfit: boolean } | null = null;
  #nextRecoveryMs = Number.NEGATIVE_INFINITY;
  #queries: readonly OpenQuery[] = [];
  /** The interval of the armed timer. `null` until the sweep has ended, which would take a test for a leftover agent. */
  #intervalMs: number | null = null;

  constructor(parts: FitnessParts) {
    this.#parts = parts;
  }

  /** Sees every input, after the rest of the core has handled it. */
  take(input: Input, effects: Effects): void {
    if (input.type === 'swept') this.#test(effects);
    if (this.#intervalMs === null) return;
    this.#handle(input, effects);
    if (this.#isUnfit && this.#intervalMs > RETEST_EVERY_MS) this.#test(effects);
    this.#reportRecovery(input.nowMs, effects);
    this.#answerQueries(effects);
  }

  /** Reports the end of a stall or of unfitness, so that the stops which failed meanwhile get another chance. */
  #reportRecovery(nowMs: number, effects: Effects): void {
    if (this.#running.size > 0 || this.#isUnfit) {
      this.#doubt = { sinceMs: this.#doubt?.sinceMs ?? nowMs, wasUnfit: this.#doubt?.wasUnfit || this.#isUnfit };
      return;
    }
    const { self, replica, reports } = this.#parts;
    const doubt = this.#doubt;
    this.#doubt = null;
    if (!doubt || (!doubt.wasUnfit && nowMs - doubt.sinceMs < STALL_MS) || nowMs < this.#nextRecoveryMs) return;
    if (!replica.inSync || failedStopsOn(replica.state, self).length === 0) return;
    this.#nextRecoveryMs = nowMs + RECOVERY_EVERY_MS;
    reports.observe({ recoveredAfterMs: Math.ceil(nowMs - doubt.sinceMs) + TEST_EVERY_MS }, effects);
  }

  #handle(input: InputBody, effects: Effects): void {
    switch (input.type) {
      case 'timer':
        return this.#takeTimer(input.id, effects);
      case 'persisted':
      case 'persist-failed':
        if (input.token === TEST_TOKEN) this.#end('disk', effects);
        // The test waits behind other writes. A disk that completes them is slow, not hung.
        else if (this.#running.has('disk')) this.#armDeadline('disk', effects);
        return;
      case 'launch-tested':
        this.#end('launch', effects);
        return this.#noteLaunchError(input.error, effects);
      case 'exited-found':
        return this.#noteExited(input.resources, effects);
      case 'launch-checked':
        for (const query of this.#queries)
          if (query.unchecked.delete(input.resource) && isNotLaunched(input)) query.canLaunchAll = false;
        return;
      case 'message':
        if (input.body.type === 'fitness-query') this.#takeQuery(input.body, effects);
        return;
      default:
        if (isSymptom(input)) this.#test(effects);
    }
  }

  get #isUnfit(): boolean {
    return unfitReason(this.#parts.reports.fitness) !== null;
  }

  #test(effects: Effects): void {
    const { self, replica, disk } = this.#parts;
    if (this.#begin('disk', effects)) disk.test(replica, effects);
    if (this.#begin('launch', effects)) effects.agents.push({ type: 'test-launch' });
    const resources = instancesOn(replica.state, self)
      .filter((instance) => mayRun(instance) && isUnlaunchable(replica.state, instance))
      .map(({ resource }) => resource);
    if (resources.length > 0) effects.agents.push({ type: 'find-exited', resources });
    else this.#noteExited([], effects);
    this.#intervalMs = this.#isUnfit || resources.length > 0 ? RETEST_EVERY_MS : TEST_EVERY_MS;
    effects.timers.push({ type: 'arm', id: TEST_TIMER, delayMs: this.#intervalMs });
  }

  /** Returns false if the test is still running. */
  #begin(test: Test, effects: Effects): boolean {
    if (this.#running.has(test)) return false;
    this.#running.add(test);
    this.#armDeadline(test, effects);
    return true;
  }

  #armDeadline(test: Test, effects: Effects): void {
    effects.timers.push({ type: 'arm', id: DEADLINE_TIMERS[test], delayMs: HANG_MS });
  }

  #end(test: Test, effects: Effects): void {
    this.#running.delete(test);
    effects.timers.push({ type: 'cancel', id: DEADLINE_TIMERS[test] });
  }

  #takeTimer(id: string, effects: Effects): void {
    if (id === TEST_TIMER) this.#test(effects);
    if (id === DEADLINE_TIMERS.disk)
      this.#parts.reports.noteDiskHung(t`a write did not finish within ${describeDuration(HANG_MS)}`, effects);
    if (id === DEADLINE_TIMERS.launch)
      this.#noteLaunchError(t`a test process did not finish within ${describeDuration(HANG_MS)}`, effects);
  }

  /** The first error stays until the node is fit, because errors that alternate would be reported every second. */
  #noteLaunchError(launchError: string | null, effects: Effects): void {
    const { reports } = this.#parts;
    if ((launchError === null) !== (reports.conditions.launchError === null))
      reports.noteConditions({ launchError }, effects);
  }

  #noteExited(resources: readonly string[], effects: Effects): void {
    const { reports } = this.#parts;
    if (resources.join() !== reports.conditions.exitedResources.join())
      reports.noteConditions({ exitedResources: [...resources] }, effects);
  }

  #takeQuery({ id, resources }: MessageOf<'fitness-query'>, effects: Effects): void {
    const { self, replica, launchRetries } = this.#parts;
    const untried = resources.filter((resource) => !hasLaunchFailure(replica.state, resource, self));
    const unchecked = new Set(untried.filter((resource) => launchRetries.check(resource, effects)));
    this.#queries = [
      ...this.#queries.filter((each) => each.id !== id),
      { id, unchecked, canLaunchAll: untried.length === resources.length },
    ];
    this.#test(effects);
  }

  #answerQueries(effects: Effects): void {
    if (this.#queries.length === 0 || (this.#running.size > 0 && !this.#isUnfit)) return;
    const answered = this.#queries.filter(({ unchecked }) => unchecked.size === 0 || this.#isUnfit);
    this.#queries = this.#queries.filter((query) => !answered.includes(query));
    for (const { id, canLaunchAll } of answered)
      effects.send.push({ type: 'fitness-reply', id, isFit: canLaunchAll && !this.#isUnfit });
  }
}

const isNotLaunched = ({ status }: { readonly status: string }): boolean =>
  status === 'not-launched' || status === 'not-installed';

/** Whether the input may be the first sign of a sick host, which is then tested at once. */
function isSymptom(input: InputBody): boolean {
  if (input.type === 'client-probe') return input.isAnswered === false;
  if (input.type === 'copies') return input.copies.some(({ frozen }) => frozen);
  return (input.type === 'operation-ended' || input.type === 'recurring-report') && isNotLaunched(input);
}

/**
 * Runs on the DC. Starts unfencing for each node that needs it, and retries failed attempts with exponential backoff.
 */
import type { Effects } from '../../effects.ts';
import { accessDefinitionOf, accessRecord, mustBeUnfenced } from '../../replicated/rules/access.ts';
import { backOffMs } from './fencing-machine.ts';
import type { FencingView } from './fencing-reconciler.ts';

const TIMER_PREFIX = 'unfencing/';

export class UnfencingReconciler {
  /** Whether each backoff has ended, by timer ID. */
  readonly #pauses = new Map<string, boolean>();

  reconcile(view: Pick<FencingView, 'state' | 'configuration' | 'epoch'>, effects: Effects): void {
    const { state, configuration, epoch } = view;
    const pendingPauses = new Set<string>();
    for (const node of state.nodes) {
      if (!mustBeUnfenced(state, configuration, node)) continue;
      const record = accessRecord(state, node.name);
      const definition = accessDefinitionOf(configuration, node.name);
      // Changed device settings may be the fix, so they are tried without a backoff.
      const failed = record.phase === 'unfencing-failed' && record.definition === definition ? record.attempt : 0;
      const pause = `${TIMER_PREFIX}${node.name}/${failed}`;
      if (failed > 0 && this.#pauses.get(pause) !== true) {
        pendingPauses.add(pause);
        if (this.#pauses.has(pause)) continue;
        this.#pauses.set(pause, false);
        effects.timers.push({ type: 'arm', id: pause, delayMs: backOffMs(failed) });
        continue;
      }
      effects.send.push({
        type: 'unfencing',
        epoch,
        step: 'started',
        node: node.name,
        incarnation: node.incarnation,
        attempt: failed + 1,
        definition,
        reason: '',
        durationMs: 0,
      });
    }
    for (const pause of this.#pauses.keys()) if (!pendingPauses.has(pause)) this.#drop(pause, effects);
  }

  /** Handles a timer. Returns true if it is an unfencing timer, in which case a new plan is due. */
  takeTimer(id: string): boolean {
    if (!id.startsWith(TIMER_PREFIX)) return false;
    if (this.#pauses.has(id)) this.#pauses.set(id, true);
    return true;
  }

  /** Cancels all backoffs. The next DC resumes from the replicated state. */
  reset(effects: Effects): void {
    for (const pause of this.#pauses.keys()) this.#drop(pause, effects);
  }

  #drop(pause: string, effects: Effects): void {
    effects.timers.push({ type: 'cancel', id: pause });
    this.#pauses.delete(pause);
  }
}

/**
 * Queries the power status of a node that shut down gracefully and left resources running, once Nyx manages them again.
 *
 * An `off` counts as fencing, under the same conditions as for a lost node (`power-status-handler.ts`). A host that is
 * on is never powered off: an operator has stopped `nyxd` there, and its resources may be serving clients.
 *
 * The queries can go on for days, and the routine power checks cover only members. So this watch also applies decision
 * 0052. Otherwise a device that monitors the wrong machine would be believed during the first short network outage.
 */

import { powerLevels, primitiveOf } from '@nyx/config';
import type { Effects } from '../../effects.ts';
import { fencingStep } from '../../replicated/messages/fencing-messages.ts';
import type { ConfiguredState } from '../../replicated/state/cluster-state.ts';
import { mayRunOn } from '../../replicated/state/instance-queries.ts';
import { mayTakeOver, unmanagedBy } from '../../replicated/state/overrides.ts';
import type { FencingView } from './fencing-reconciler.ts';
import { foundOffStep, type PowerFinding, type PowerStatusHandler } from './power-status-handler.ts';

const TIMER = 'departures/query';
const QUERY_INTERVAL_MS = 5000;

/** The nodes that have left the cluster, and may be running a resource that Nyx could otherwise start elsewhere. */
function blockingDepartures({ state, configuration }: ConfiguredState): readonly string[] {
  const left = state.nodes.filter(({ condition, fencing }) => condition === 'left' && fencing?.phase !== 'running');
  if (left.length === 0 || !configuration.fencing.enabled || !mayTakeOver(state, configuration)) return [];
  const isManaged = (resource: string, node: string): boolean => {
    const placed = primitiveOf(configuration, resource);
    return !placed || unmanagedBy(state, configuration, placed, node) === null;
  };
  return left.map(({ name }) => name).filter((name) => mayRunOn(state, name).some((each) => isManaged(each, name)));
}

export class DepartureWatch {
  readonly #power: PowerStatusHandler;
  /** For each watched node, the levels whose latest reply was `off` although the host responded. */
  readonly #contradicted = new Map<string, Set<string>>();
  /** The nodes whose first queries are pending. */
  readonly #unanswered = new Set<string>();

  constructor(power: PowerStatusHandler) {
    this.#power = power;
  }

  /** While this is true the cluster does not settle, so that `nyxctl maintenance off` reports the takeover. */
  get awaitsFirstReply(): boolean {
    return this.#unanswered.size > 0;
  }

  /** Begins to watch the nodes that block a resource, and stops watching the others. */
  reconcile(view: FencingView, effects: Effects): void {
    const targets = blockingDepartures(view);
    for (const target of this.#contradicted.keys()) if (!targets.includes(target)) this.#drop(target);
    for (const target of targets.filter((name) => !this.#contradicted.has(name))) {
      this.#contradicted.set(target, new Set());
      this.#ask(view, target, effects);
      if (this.#isAsking(view, target)) this.#unanswered.add(target);
    }
  }

  /** Repeats the queries. `view` is `null` unless this member is the DC and may fence. Returns whether a plan is due. */
  takeTimer(view: FencingView | null, id: string, effects: Effects): boolean {
    if (id !== TIMER) return false;
    const wasWaiting = this.awaitsFirstReply;
    this.#unanswered.clear();
    if (view) for (const target of this.#contradicted.keys()) this.#ask(view, target, effects);
    else this.reset();
    return wasWaiting;
  }

  /** Handles the reply of one level. Returns whether a plan is due. */
  notePower(view: FencingView, target: string, { device, verdict }: PowerFinding, effects: Effects): boolean {
    const contradicted = this.#contradicted.get(target);
    if (!contradicted || !blockingDepartures(view).includes(target)) return false;
    const { state, epoch } = view;
    const { distrustReason = null, misreportedNodes = [] } = state.devices[device] ?? {};
    const proof = this.#power.proofOf(state, target);
    if (verdict === 'off' && proof && distrustReason === null)
      effects.send.push(fencingStep({ epoch, target, ...foundOffStep(view, view.self.name, proof) }));
    // One contradiction proves nothing, because the host can lose power between its response and the device's reading.
    if (verdict === 'contradicted' && contradicted.has(device) && distrustReason === null)
      effects.send.push({ type: 'power-checked', epoch, device, target, powerStatus: 'runs' });
    if (verdict === 'on' && misreportedNodes.includes(target))
      effects.send.push({ type: 'power-checked', epoch, device, target, powerStatus: 'on' });
    if (verdict === 'contradicted') contradicted.add(device);
    else if (verdict !== 'unknown') contradicted.delete(device);
    return !this.#isAsking(view, target) && this.#unanswered.delete(target);
  }

  /** The membership has changed. The next DC, which may be this node, begins again. */
  reset(): void {
    for (const target of this.#contradicted.keys()) this.#drop(target);
  }

  #ask(view: FencingView, target: string, effects: Effects): void {
    this.#power.ask(view, target, effects, { includesDistrusted: true });
    effects.timers.push({ type: 'arm', id: TIMER, delayMs: QUERY_INTERVAL_MS });
  }

  #isAsking({ state, configuration }: FencingView, target: string): boolean {
    const levels = powerLevels(configuration, target);
    return levels.some(({ device }) => this.#power.contactOf(state, target, device).askedMs !== null);
  }

  #drop(target: string): void {
    this.#contradicted.delete(target);
    this.#unanswered.delete(target);
    this.#power.forget(target);
  }
}

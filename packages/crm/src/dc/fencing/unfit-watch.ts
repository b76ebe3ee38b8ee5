/**
 * On the DC, decides when a member is fenced because it is unfit (decision 0092). `obstructions.ts` gives the reason.
 *
 * A fault that all nodes share, such as hung storage under two virtual machines, must fence none of them. The nodes notice
 * its beginning and its end at different times, though. So a reason must last for a grace period, in which the slower
 * node notices the end. Then the other members must pass a new test, which none of them can after the beginning.
 */

import type { ClusterModel, Schedule } from '@nyx/scheduler';
import type { Effects } from '../../effects.ts';
import type { TakeoverView } from '../../health/takeover.ts';
import { isLeaving } from '../../replicated/machines/node-machine.ts';
import type { MessageBody } from '../../replicated/messages/messages.ts';
import {
  type ClusterState,
  findNode,
  isNodeFabricFenced,
  isNodeOnline,
  type NodeRecord,
} from '../../replicated/state/cluster-state.ts';
import { failedStopsOn } from '../../replicated/state/failures.ts';
import { isFencingRequested, isUnderFencingOrder, pendingFencing } from '../../replicated/state/fencing-operation.ts';
import { isFit, isUnfit, isUnfitForAny } from '../../replicated/state/fitness.ts';
import { mayTakeOver } from '../../replicated/state/overrides.ts';
import { curedByFencing, type ObstructionView, obstructionsBy } from './obstructions.ts';
import type { FencingNeed } from './targets.ts';

const TIMER = 'fencing-unfit/review';
/** Longer than the intervals in which a node retests itself and its agents, and as long as a client probe must be silent. */
const GRACE_MS = 5000;
/** A host at its process limit can pass a test and fail the next launch. So short a recovery does not restart the grace period. */
const RELAPSE_MS = 1500;
const QUERY_EVERY_MS = 10_000;
/** A node whose claim is refused asks again every second. */
const CLAIM_LASTS_MS = 3000;

interface WatchView extends TakeoverView {
  readonly nowMs: number;
  readonly idPrefix: string;
}

/** A member that will be fenced if the others prove to be fit. */
interface Suspect {
  readonly queryId: string;
  queryDueMs: number;
  /** When its reason ended, or `null` while that lasts. */
  clearedMs: number | null;
  /** Whether each member that has replied is fit. */
  readonly replies: Map<string, boolean>;
}

export class UnfitWatch {
  readonly #suspects = new Map<string, Suspect>();
  /** When a claim was last requested, by resource. */
  readonly #claimedMs = new Map<string, number>();
  #queryCount = 0;

  /** Sees every delivered message. Returns true if the DC should plan again. */
  takeMessage(sender: string, body: MessageBody, nowMs: number): boolean {
    if (body.type === 'command' && body.command.type === 'claim-promotion')
      this.#claimedMs.set(body.command.resource, nowMs);
    if (body.type !== 'fitness-reply') return false;
    const suspect = [...this.#suspects.values()].find(({ queryId }) => queryId === body.id);
    suspect?.replies.set(sender, body.isFit);
    return suspect !== undefined;
  }

  /** Returns true if the DC should plan again. */
  takeTimer(id: string): boolean {
    return id === TIMER;
  }

  reset(): void {
    this.#suspects.clear();
  }

  /** Whether a fencing may be about to begin, so that the cluster has not settled. */
  isDeciding(state: ClusterState): boolean {
    return this.#current.some(([target, { replies }]) =>
      [target, ...fitPeersOf(state, target)].some((name) => !replies.has(name)),
    );
  }

  get #current(): readonly (readonly [string, Suspect])[] {
    return [...this.#suspects].filter(([, { clearedMs }]) => clearedMs === null);
  }

  /** Returns the nodes to fence now: `needs` and the unfit members, without those that wait for the others' tests. */
  review(
    view: WatchView,
    planned: { readonly model: ClusterModel; readonly plan: Schedule },
    needs: readonly FencingNeed[],
    effects: Effects,
  ): readonly FencingNeed[] {
    const { state, configuration, nowMs } = view;
    for (const [target, suspect] of this.#suspects) {
      suspect.clearedMs ??= nowMs;
      if (nowMs - suspect.clearedMs > RELAPSE_MS) this.#suspects.delete(target);
    }
    const tested: TestedSuccessors = (target, graceMs, resources) => {
      const successors = fitPeersOf(state, target);
      if (pendingFencing(state).some((each) => each.target === target)) return successors;
      const suspect = this.#suspect(view, target, graceMs);
      if (nowMs >= suspect.queryDueMs) {
        suspect.queryDueMs = nowMs + QUERY_EVERY_MS;
        effects.send.push({ type: 'fitness-query', id: suspect.queryId, resources: [...resources] });
      }
      // The target's own reply follows its report of a recovery, which can make the fencing needless.
      if (!suspect.replies.has(target)) return [];
      return successors.filter((name) => suspect.replies.get(name));
    };
    const due = needs.filter(
      ({ target }) =>
        !isForFailedStop(state, target) ||
        tested(target, isUnfit(findNode(state, target)) ? GRACE_MS : 0, []).length > 0,
    );
    const claimed = [...this.#claimedMs].flatMap(([resource, atMs]) => (nowMs - atMs < CLAIM_LASTS_MS ? resource : []));
    const unfit = state.nodes
      .filter((node) => isUnfitForAny(state, node) && !needs.some(({ target }) => target === node.name))
      .filter(
        ({ name }) =>
          configuration.fencing.enabled && mayTakeOver(state, configuration) && !isNodeFabricFenced(state, name),
      )
      .flatMap((node) => unfitNeed({ ...view, ...planned, claimed }, node, tested) ?? []);
    const dueMs = Math.min(...this.#current.map(([, { queryDueMs }]) => queryDueMs));
    if (Number.isFinite(dueMs)) effects.timers.push({ type: 'arm', id: TIMER, delayMs: Math.ceil(dueMs - nowMs) });
    return [...due, ...unfit];
  }

  /** Notes that there is a reason to fence the target now. */
  #suspect({ idPrefix, nowMs }: WatchView, target: string, graceMs: number): Suspect {
    const known = this.#suspects.get(target) ?? {
      queryId: `${idPrefix}-${++this.#queryCount}`,
      queryDueMs: nowMs + graceMs,
      replies: new Map(),
    };
    const suspect = { ...known, clearedMs: null };
    this.#suspects.set(target, suspect);
    return suspect;
  }
}

/** Returns the members that have passed a test after the grace period, which includes the agents of `resources`. */
type TestedSuccessors = (target: string, graceMs: number, resources: readonly string[]) => readonly string[];

function unfitNeed(view: ObstructionView, node: NodeRecord, tested: TestedSuccessors): FencingNeed | null {
  const { state } = view;
  const target = node.name;
  const obstructions = obstructionsBy(view, node);
  const expected = curedByFencing(view, node, obstructions, fitPeersOf(state, target));
  const cured = expected && curedByFencing(view, node, obstructions, tested(target, GRACE_MS, expected.unlaunchable()));
  return cured ? { target, reason: cured.reason, ground: 'unfit' } : null;
}

/** A stop times out on a hung disk before either node has noticed the hang, so that fencing waits for the tests too. */
const isForFailedStop = (state: ClusterState, target: string): boolean =>
  isNodeOnline(state, target) &&
  !isFencingRequested(state, target) &&
  failedStopsOn(state, target).length > 0 &&
  fitPeersOf(state, target).length > 0;

/** The members that are fit by their last report, and will stay. */
const fitPeersOf = (state: ClusterState, target: string): readonly string[] =>
  state.nodes
    .filter((node) => isFit(node) && !isLeaving(node))
    .map(({ name }) => name)
    .filter((name) => name !== target && !isUnderFencingOrder(state, name) && !isFencingRequested(state, name));

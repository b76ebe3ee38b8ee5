/**
 * Follows the operations that have changed an attribute and are still running, on all nodes.
 *
 * An agent writes its scores one by one, so an optional move waits for the end of that operation. The replicated state cannot say
 * when that is, because most runs of a recurring monitor report nothing. So the operation's node sends `writing` notes. Every
 * member keeps them, because it may become the DC. A lost note only shortens a wait, or lets it last until the timeout.
 */

import type { Effects, InputOf } from '../effects.ts';
import { featureLevelRefusal } from '../replicated/apply/feature-level.ts';
import type { MessageOf } from '../replicated/messages/messages.ts';
import { withChange } from '../replicated/state/agent-attributes.ts';
import type { ClusterState } from '../replicated/state/cluster-state.ts';
import type { Writer } from '../scheduling/unfinished-writes.ts';

const TIMER = 'writers/timeout';
const WRITING_LEVEL = 2;

export class WriterWatch {
  /** The resources whose running operations this node has announced. */
  readonly #announced = new Set<string>();
  #writers: readonly Writer[] = [];
  /** The time since which there has always been a writer, and the longest timeout among them. */
  #period = { sinceMs: 0, timeoutMs: 0 };

  get writers(): readonly Writer[] {
    return this.#writers;
  }

  /** Call this before the write is sent, so that no member plans with the new values but without the note. */
  announce({ changes, by }: InputOf<'write-attributes'>, state: ClusterState, effects: Effects): void {
    if (!by || featureLevelRefusal(state, WRITING_LEVEL) !== null) return;
    const attributes = changes
      .filter((each) => each.scope !== 'private' && withChange(state.agentAttributes, each) !== state.agentAttributes)
      .map(({ scope, name }) => ({ scope, name }));
    if (attributes.length === 0) return;
    this.#announced.add(by.resource);
    effects.send.push({ type: 'writing', ...by, attributes });
  }

  announceEnd(resource: string, state: ClusterState, effects: Effects): void {
    if (this.#announced.delete(resource) && featureLevelRefusal(state, WRITING_LEVEL) === null)
      effects.send.push({ type: 'writing', resource, timeoutMs: 0, attributes: [] });
  }

  /** Returns true if a writer has ended. Operations that keep overlapping share one timeout, so they cannot hold a move forever. */
  take(
    node: string,
    { resource, timeoutMs, attributes }: MessageOf<'writing'>,
    nowMs: number,
    effects: Effects,
  ): boolean {
    if (attributes.length === 0) return this.#drop((each) => each.node === node && each.resource === resource);
    const { sinceMs, timeoutMs: longestMs } = this.#writers.length > 0 ? this.#period : { sinceMs: nowMs, timeoutMs };
    this.#period = { sinceMs, timeoutMs: Math.max(longestMs, timeoutMs) };
    this.#writers = [...this.#writers, { node, resource, attributes }];
    effects.timers.push({ type: 'arm', id: TIMER, delayMs: Math.max(0, sinceMs + this.#period.timeoutMs - nowMs) });
    return false;
  }

  /** A manager that has left the group will not announce the end of its operations. */
  noteLeft(nodes: readonly string[]): void {
    this.#drop(({ node }) => nodes.includes(node));
  }

  /** Returns true if the timer has ended a wait. */
  takeTimer(id: string): boolean {
    return id === TIMER && this.#drop(() => true);
  }

  #drop(hasEnded: (writer: Writer) => boolean): boolean {
    const { length } = this.#writers;
    this.#writers = this.#writers.filter((each) => !hasEnded(each));
    return this.#writers.length < length;
  }
}

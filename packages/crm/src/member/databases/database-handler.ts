/** Connects the keepers of this node's databases to the manager's core. A keeper exists from the first facts of its driver. */

import type { DatabaseContext } from '@nyx/agents/contract';
import type { ClusterCommand } from '@nyx/contract';
import type { Effects, Input } from '../../effects.ts';
import type { Replica } from '../../replicated/replica.ts';
import { DatabaseKeeper, type KeeperActions } from './database-keeper.ts';
import { databaseContext, type Pair, pairOf } from './pair-view.ts';

const PREFIX = 'database/';

export interface DatabaseHandlerParts {
  readonly self: string;
  /** Distinguishes the requests of this manager from those of its predecessors. */
  readonly startId: string;
  readonly replica: Replica;
  readonly mayCommit: () => boolean;
  readonly submit: (commandId: string, command: ClusterCommand) => void;
}

export class DatabaseHandler {
  readonly #parts: DatabaseHandlerParts;
  /** By the name of the resource instance. */
  readonly #keepers = new Map<string, DatabaseKeeper>();
  #requestCount = 0;

  constructor(parts: DatabaseHandlerParts) {
    this.#parts = parts;
  }

  /** Returns `null` unless the resource instance is a replicated database. */
  contextOf(resource: string): DatabaseContext | null {
    const pair = this.#pairOf(resource);
    return pair && databaseContext(pair);
  }

  #pairOf(resource: string): Pair | null {
    const { state, configuration } = this.#parts.replica;
    return configuration && pairOf({ state, configuration }, this.#parts.self, resource);
  }

  /** Runs at the end of every step, after the messages of that step have been applied. */
  finishStep(input: Input, effects: Effects): void {
    this.#take(input, effects);
    const { replica, mayCommit } = this.#parts;
    this.#takeReplies(input.nowMs, effects);
    for (const [resource, keeper] of this.#keepers) {
      const pair = this.#pairOf(resource);
      if (pair === null) {
        this.#keepers.delete(resource);
        continue;
      }
      const view = {
        ...pair,
        nowMs: input.nowMs,
        epoch: replica.epoch,
        isInSync: replica.inSync,
        mayCommit: mayCommit(),
      };
      keeper.follow(view, this.#actions(resource, pair, effects));
    }
    // A command can be refused before it is sent.
    this.#takeReplies(input.nowMs, effects);
  }

  #take(input: Input, effects: Effects): void {
    if (input.type === 'timer' && input.id.startsWith(PREFIX)) {
      const resource = input.id.slice(PREFIX.length);
      const pair = this.#pairOf(resource);
      if (pair) this.#keepers.get(resource)?.takeTimer(this.#actions(resource, pair, effects));
    }
    if (input.type !== 'database') return;
    const { resource, event } = input;
    if (event.type === 'facts')
      this.#keepers.getOrInsertComputed(resource, () => new DatabaseKeeper(event.facts)).takeFacts(event.facts);
    else if (event.type === 'progress') this.#keepers.get(resource)?.takeProgress(event.progress);
    else this.#keepers.get(resource)?.takeOrderEnd(event.order, event.end, input.nowMs);
  }

  /** The shell has no caller for these replies. */
  #takeReplies(nowMs: number, { replies, attributesWritten }: Effects): void {
    if (this.#requestCount === 0) return;
    const own = [
      ...takeOut(replies, ({ commandId }) => commandId.startsWith(PREFIX)).map(
        (each) => [each.commandId, 'acceptance' in each] as const,
      ),
      ...takeOut(attributesWritten, ({ writeId }) => writeId.startsWith(PREFIX)).map(
        (each) => [each.writeId, !each.refusal] as const,
      ),
    ];
    for (const [id, isStored] of own)
      for (const keeper of this.#keepers.values()) keeper.takeReply(id, isStored, nowMs);
  }

  #actions(resource: string, pair: Pair, effects: Effects): KeeperActions {
    const { self, startId, submit } = this.#parts;
    const withId = (send: (id: string) => void): string => {
      this.#requestCount += 1;
      const id = `${PREFIX}${self}-${startId}-${this.#requestCount}`;
      send(id);
      return id;
    };
    return {
      order: (order) => effects.databases.push({ resource, order, context: databaseContext(pair) }),
      submit: (command) => withId((commandId) => submit(commandId, command)),
      writeAttributes: (changes) =>
        withId((writeId) => effects.send.push({ type: 'attributes', writeId, changes: [...changes] })),
      report: (database) =>
        effects.send.push({ type: 'observed', quorum: null, links: [], absent: [], silentMs: {}, database }),
      lookIn: (delayMs) => effects.timers.push({ type: 'arm', id: PREFIX + resource, delayMs }),
    };
  }
}

/** Removes the matching entries from the list, and returns them. */
function takeOut<Entry>(list: Entry[], matches: (entry: Entry) => boolean): Entry[] {
  const taken = list.filter(matches);
  if (taken.length > 0) list.splice(0, list.length, ...list.filter((entry) => !matches(entry)));
  return taken;
}

/**
 * Looks up the host names of a fence device while its agent runs. Most agents report a failed lookup like any other
 * connection error, or not at all. The result only explains a failure: the agent always resolves the name itself, because
 * a remembered address may belong to another host by now.
 */
import { lookup } from 'node:dns/promises';
import { deviceHostNames, type MonotonicClock } from '@nyx/foundation';
import type { FenceRequest } from '../contract.ts';

/** A lookup that has been pending for this long counts as failed. */
const OVERDUE_MS = 1000;

interface Lookup {
  readonly startedMs: number;
  state: 'pending' | 'resolved' | 'failed';
}

export class NameLookups {
  readonly #clock: MonotonicClock;
  /** A lookup cannot be canceled and occupies a thread, so each name has only one at a time. */
  readonly #pending = new Map<string, Lookup>();

  constructor(clock: MonotonicClock) {
    this.#clock = clock;
  }

  /** Begins the lookups for a request. The returned function names those that have failed so far, and never waits. */
  begin({ parameters, secretParameters = [], plug, target }: FenceRequest): () => readonly string[] {
    const visible = Object.entries(parameters).filter(([name]) => !secretParameters.includes(name));
    const given = plug ?? ('plug' in parameters || 'port' in parameters ? undefined : target);
    const lookups = deviceHostNames(Object.fromEntries(visible), given === undefined ? [] : [given]).map(
      (name) => [name, this.#lookUp(name)] as const,
    );
    const hasFailed = ({ state, startedMs }: Lookup): boolean =>
      state === 'failed' || (state === 'pending' && this.#clock.nowMs() - startedMs >= OVERDUE_MS);
    return () => lookups.filter(([, each]) => hasFailed(each)).map(([name]) => name);
  }

  #lookUp(name: string): Lookup {
    const pending = this.#pending.get(name);
    if (pending) return pending;
    const begun: Lookup = { startedMs: this.#clock.nowMs(), state: 'pending' };
    const end = (state: Lookup['state']) => (): void => {
      begun.state = state;
      this.#pending.delete(name);
    };
    this.#pending.set(name, begun);
    lookup(name).then(end('resolved'), end('failed'));
    return begun;
  }
}

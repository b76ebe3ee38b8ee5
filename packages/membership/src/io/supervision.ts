/**
 * I/O layer of process supervision: feeds client, process and timer events to the state machine and performs its
 * actions.
 */
import { assertNever, errorMessage, type MonotonicClock, NyxError } from '@nyx/foundation';
import type { SupervisedView } from '../contract.ts';
import { SupervisionCore } from '../core/supervision/supervision-core.ts';
import type {
  Registration,
  SupervisionEffects,
  SupervisionEventIn,
  SupervisionReport,
  SupervisionTerms,
  SupervisionWork,
} from '../core/supervision/terms.ts';
import { type FindStarter, ProcessControl, type ProgramStarter } from './process-control.ts';

/** Callbacks from supervision to the ring process. */
export interface SupervisionOwner {
  readonly clock: MonotonicClock;
  readonly findStarter: FindStarter | undefined;
  /** Sends a ping to the client. */
  ping(client: number): void;
  /** Notifies the client that its health checks have started. */
  started(client: number): void;
  report(report: SupervisionReport): void;
}

type ClientEvent = Extract<SupervisionEventIn, { readonly client: number }>;
type Accepted = Extract<Registration, { readonly accepted: true }>;

export class Supervision {
  readonly #owner: SupervisionOwner;
  readonly #core = new SupervisionCore();
  readonly #processes: ProcessControl;
  #timer: NodeJS.Timeout | null = null;
  #isClosed = false;

  constructor(owner: SupervisionOwner) {
    this.#owner = owner;
    this.#processes = new ProcessControl({
      onEnded: (name, processId) => this.#step({ type: 'process-ended', name, processId }),
      onRestarted: (name, processId) => this.#core.runsAs(name, processId),
      onRestartFailed: (name, reason) => this.#step({ type: 'restart-failed', name, reason }),
      onRestartDeclined: (name, reason) => this.#step({ type: 'restart-declined', name, reason }),
    });
  }

  /** Finds out how the process would be restarted. Rejects with `NYX_RING_REQUEST_INVALID` if it could not be. */
  async starterOf(name: string, processId: number): Promise<ProgramStarter | null> {
    try {
      return (await this.#owner.findStarter?.(processId)) ?? null;
    } catch (cause) {
      throw new NyxError('NYX_RING_REQUEST_INVALID', `Cannot supervise ${name}: ${errorMessage(cause)}.`, {
        remedy: 'Run the program as the main process of a systemd service, or use the recovery quit or report.',
      });
    }
  }

  /**
   * Registers the process on connection `client`. Throws `NYX_RING_REQUEST_INVALID` with the reason if it is rejected.
   */
  register(
    client: number,
    processId: number | null,
    terms: SupervisionTerms,
    starter: ProgramStarter | null,
  ): Accepted {
    const nowMs = this.#owner.clock.nowMs();
    const { registration, effects } = this.#core.register({ type: 'register', client, processId, terms, nowMs });
    this.#perform(effects);
    if (!registration.accepted) {
      throw new NyxError('NYX_RING_REQUEST_INVALID', `Cannot supervise ${terms.name}: ${registration.reason}.`);
    }
    this.#processes.forget(terms.name);
    if (terms.recovery === 'report' || processId === null) return registration;
    try {
      this.#processes.remember(terms.name, processId, starter);
    } catch (error) {
      this.onClient({ type: 'gone', client, isClean: true });
      throw error;
    }
    return registration;
  }

  /** Handles a client's request or disconnect. */
  onClient(event: Exclude<ClientEvent, { readonly type: 'register' }>): void {
    this.#step(event);
  }

  onQuorum(quorate: boolean): void {
    this.#step({ type: 'quorum', quorate });
  }

  /** The vital processes that are unhealthy. */
  get unhealthy(): SupervisionCore['unhealthy'] {
    return this.#core.unhealthy;
  }

  view(): readonly SupervisedView[] {
    return this.#core.view(this.#owner.clock.nowMs());
  }

  close(): void {
    this.#isClosed = true;
    if (this.#timer) clearTimeout(this.#timer);
    this.#processes.close();
  }

  #step(event: Exclude<SupervisionEventIn, { readonly type: 'register' }>): void {
    if (this.#isClosed) return;
    this.#perform(this.#core.step({ ...event, nowMs: this.#owner.clock.nowMs() }));
  }

  #perform({ work, dueMs }: SupervisionEffects): void {
    this.#arm(dueMs);
    for (const each of work) this.#do(each);
  }

  #do(work: SupervisionWork): void {
    switch (work.type) {
      case 'ping':
        this.#owner.ping(work.client);
        break;
      case 'started':
        this.#owner.started(work.client);
        break;
      case 'end':
        this.#processes.end(work.name, work.how);
        break;
      case 'restart':
        this.#processes.restart(work.name);
        break;
      case 'forget':
        this.#processes.forget(work.name);
        break;
      case 'report':
        this.#owner.report(work.event);
        break;
      default:
        assertNever(work, 'unhandled process supervision action');
    }
  }

  #arm(dueMs: number | null): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    if (dueMs === null || this.#isClosed) return;
    const delayMs = Math.max(0, Math.ceil(dueMs - this.#owner.clock.nowMs()));
    // Wait two event loop iterations, so that heartbeats queued in the sockets are read before a timeout is declared.
    this.#timer = setTimeout(() => setImmediate(() => setImmediate(() => this.#step({ type: 'timer' }))), delayMs);
  }
}

/** Client side of process supervision: the program either answers pings or sends heartbeats itself. */
import type { SupervisionRecovery } from '../contract.ts';

export interface SupervisionOptions {
  /** Unique name among the supervised processes on this host. It identifies the program across restarts. */
  readonly name: string;
  /** Maximum time between heartbeats. With 0, only the exit of the process counts as a failure. */
  readonly intervalMs: number;
  /**
   * Action on failure: `quit` terminates the process, `restart` terminates and restarts it, `report` only reports the
   * failure. Under systemd, `restart` needs the main process of a service. The cluster restarts its own resources.
   */
  readonly recovery: SupervisionRecovery;
  /**
   * Health check that the ring calls twice per interval. The process is healthy while it returns `true` in time.
   * Without this option, the process must call `beat` itself.
   */
  readonly isHealthy?: () => boolean | Promise<boolean>;
  /** If true, `start` waits until this partition is quorate, and losing quorum counts as a failure. */
  readonly whileQuorate?: boolean;
  /** If true, the node's watchdog is fed only while this process is healthy, so its failure can reset the host. */
  readonly vital?: boolean;
}

/** A supervised process. Health checks begin with {@link SupervisedProcess.start}. */
export interface SupervisedProcess {
  /** Number of times the program has been restarted. */
  readonly instance: number;
  /** The state stored by the previous instance, or `null`. */
  readonly state: Uint8Array | null;
  /** Starts health checks and resolves once they are active. With `whileQuorate`, that requires quorum. */
  start(): Promise<void>;
  /**
   * Pauses health checks. Missed heartbeats are then not a failure, and neither is an exit unless recovery is
   * `restart`.
   */
  stop(): Promise<void>;
  /** Sends a heartbeat. */
  beat(): void;
  /**
   * Stores up to 1 MiB for the next instance of this program, replacing any earlier state. The ring keeps it in memory
   * only.
   */
  store(state: Uint8Array): Promise<void>;
  /**
   * Marks this process as permanently failed. It is not restarted, and if it is vital, the watchdog is no longer fed.
   */
  markFailed(reason: string): Promise<void>;
}

/** Requests that a supervised process sends to the ring. */
type SupervisionRequest =
  | { readonly type: 'start-checks' | 'stop-checks' }
  | { readonly type: 'store-state'; readonly state: Uint8Array }
  | { readonly type: 'mark-failed'; readonly reason: string };

/** The connection methods that supervision needs. */
export interface SupervisionLine {
  register(options: SupervisionOptions): Promise<{ readonly instance: number; readonly state: Uint8Array | null }>;
  /** Sends a request and resolves once the ring has processed it. */
  ask(request: SupervisionRequest): Promise<void>;
  beat(): void;
}

/** Registers this process for supervision. Call the returned `onPing` for each ping from the ring. */
export async function superviseBy(
  line: SupervisionLine,
  options: SupervisionOptions,
): Promise<{ readonly process: SupervisedProcess; readonly onPing: () => void }> {
  const { instance, state } = await line.register(options);
  const { isHealthy } = options;
  const answer = async (): Promise<void> => {
    // A check that throws counts as failed. The ring detects that from the missing heartbeat.
    const isWell = await Promise.resolve(isHealthy?.() ?? true).catch(() => false);
    if (isWell) line.beat();
  };
  return {
    process: {
      instance,
      state,
      start: () => line.ask({ type: 'start-checks' }),
      stop: () => line.ask({ type: 'stop-checks' }),
      beat: () => line.beat(),
      store: (kept) => line.ask({ type: 'store-state', state: kept }),
      markFailed: (reason) => line.ask({ type: 'mark-failed', reason }),
    },
    onPing: () => void answer().catch(() => {}),
  };
}

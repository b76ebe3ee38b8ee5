/**
 * Switches synchronous replication on and off.
 *
 * A backend waits only once the checkpointer has read `synchronous_standby_names`, and no view shows whether it has. But the
 * checkpointer reads its settings between two checkpoints. So Nyx requests the mode, waits for two checkpoints, and then
 * writes the same value in another spelling. The server thus remembers the confirmation for the next manager.
 */
import { runClient } from '../client-programs.ts';
import type { DriverCall } from '../driver.ts';
import { type Installation, literal } from './installation.ts';
import type { LocalSession, ServerState } from './local-session.ts';
import { REPLICATION_USER } from './remote-primary.ts';

type Peer = DriverCall['peer'];

const requestedNames = (peer: Peer): string => `"${peer?.name ?? 'no standby'}"`;

/** A server may also start with this value, because its checkpointer then has it from the beginning. */
export const confirmedNames = (peer: Peer): string => `FIRST 1 (${requestedNames(peer)})`;

const REWIND_FUNCTIONS = [
  'pg_ls_dir(text, boolean, boolean)',
  'pg_stat_file(text, boolean)',
  'pg_read_binary_file(text)',
  'pg_read_binary_file(text, bigint, bigint, boolean)',
];

/** Lets the replication user run `pg_rewind`. It can read the same files with a base backup. No standby need be connected. */
const ALLOW_REWIND = `SET synchronous_commit = local;
SELECT 'GRANT EXECUTE ON FUNCTION ${REWIND_FUNCTIONS.join(', ')} TO ${REPLICATION_USER}; GRANT pg_checkpoint TO ${REPLICATION_USER}'
  FROM pg_roles WHERE rolname = '${REPLICATION_USER}' AND rolreplication AND NOT pg_is_in_recovery()
  AND NOT (pg_has_role(oid, 'pg_checkpoint', 'member') AND has_function_privilege(oid, '${REWIND_FUNCTIONS[0]}', 'execute')) \\gexec
RESET synchronous_commit;`;

export class SynchronousMode {
  readonly #installation: Installation;
  readonly #session: LocalSession;
  /** The checkpoints can take minutes, in which the manager must still be able to look, and to switch the mode off. */
  #checkpoints: { readonly stop: AbortController; isDone: boolean } | null = null;

  constructor(installation: Installation, session: LocalSession) {
    this.#installation = installation;
    this.#session = session;
  }

  /** Returns whether every commit waits. Also takes the next step of a request. */
  async follow({ standbyNames, waitsForFlush }: ServerState, { peer, signal }: DriverCall): Promise<boolean> {
    if (standbyNames !== requestedNames(peer)) this.cancel();
    else if (this.#checkpoints === null) this.#beginCheckpoints();
    // A full disk must not hide the facts. The next look tries again.
    else if (this.#checkpoints.isDone) await this.#set(confirmedNames(peer), signal).catch(() => {});
    return waitsForFlush && standbyNames === confirmedNames(peer);
  }

  async request({ peer, signal }: DriverCall): Promise<ServerState> {
    const state = await this.#session.state(signal);
    if (!state.waitsForFlush) {
      await this.#session.ask('ALTER SYSTEM SET synchronous_commit = on;', signal);
      await this.#session.reload(({ waitsForFlush }) => waitsForFlush, signal);
    }
    if (![requestedNames(peer), confirmedNames(peer)].includes(state.standbyNames)) {
      this.cancel();
      await this.#set(requestedNames(peer), signal);
    }
    return state;
  }

  /** Returns once the mode is confirmed. That takes no time on a standby that Nyx has started. */
  async require(call: DriverCall): Promise<void> {
    if ((await this.request(call)).standbyNames === confirmedNames(call.peer)) return;
    await this.#runCheckpoints(call.signal);
    await this.#set(confirmedNames(call.peer), call.signal);
  }

  async switchOff(signal: AbortSignal): Promise<void> {
    this.cancel();
    await this.#set('', signal);
  }

  /** The rights must be on the standby before it takes over, and a site that was set up by hand lacks them. */
  async allowRewind(signal: AbortSignal): Promise<void> {
    await this.#session.ask(ALLOW_REWIND, signal);
  }

  cancel(): void {
    this.#checkpoints?.stop.abort();
    this.#checkpoints = null;
  }

  async #set(names: string, signal: AbortSignal): Promise<void> {
    await this.#session.ask(`ALTER SYSTEM SET synchronous_standby_names = ${literal(names)};`, signal);
    await this.#session.reload(({ standbyNames }) => standbyNames === names, signal);
  }

  #beginCheckpoints(): void {
    const checkpoints = { stop: new AbortController(), isDone: false };
    this.#checkpoints = checkpoints;
    this.#runCheckpoints(checkpoints.stop.signal).then(
      () => (checkpoints.isDone = true),
      () => this.#checkpoints === checkpoints && this.cancel(),
    );
  }

  /** The postmaster accepts this new connection only after it has passed the reload on to the checkpointer. */
  async #runCheckpoints(signal: AbortSignal): Promise<void> {
    await runClient(this.#installation.psql(), signal, `${ALLOW_REWIND} CHECKPOINT; CHECKPOINT;`);
  }
}

/**
 * What this member owes to its disk: when the state and the journal are written, and whom the end of a write concerns.
 *
 * Only what members agreed on who may decide for the cluster is written. So a disk never holds what a minority did by itself, and its record
 * of the last primary component is true.
 */
import type { Effects, InputBody } from './effects.ts';
import type { Snapshot } from './messages.ts';
import type { Consequence } from './replica/context.ts';
import type { Replica } from './replica/replica.ts';
import type { ClusterState } from './state/cluster-state.ts';

const WRITE_TIMER = 'disk/write';
const SNAPSHOT_TIMER = 'disk/snapshot';
const COMPONENT_TIMER = 'disk/component';
/** A disk that could not be written to is tried again after this, while others wait for what it should say. */
const TRY_AGAIN_MS = 1000;
/** How long status may be ahead of the disk. Configuration never is. */
const WRITE_DELAY_MS = 500;
/** The same of attributes that end with a start of their node: agents write them anew, and many a minute. */
const LIGHT_WRITE_DELAY_MS = 60_000;
/** How long a member that joins waits for the disk of the one whose state it takes over. */
const SNAPSHOT_PATIENCE_MS = 10_000;

type Owed = Extract<
  Consequence,
  { type: 'write' | 'snapshot' | 'diverged' | 'component-changed' | 'configuration-changed' }
>;

/** What is to be done once a write has ended. */
type Purpose =
  | { readonly type: 'command'; readonly commandId: string }
  | { readonly type: 'catch-up'; readonly epoch: string; readonly revision: number }
  | { readonly type: 'component'; readonly epoch: string; readonly revision: number; readonly isAgain: boolean }
  | { readonly type: 'snapshot'; readonly epoch: string; readonly parts: readonly Snapshot[] };

export class DiskDuty {
  /** Why the disk cannot be written to, or `null`. */
  trouble: string | null = null;
  /** A second history that was kept and that the others must hear of. */
  kept: { readonly versions: string; readonly file: string } | null = null;
  /** The tokens of writes that were not made because the replica has a fault. The disk keeps the last good state. */
  readonly withheld: string[] = [];
  readonly #divergedDirectory: string;
  readonly #purposes = new Map<string, Purpose>();
  #tokens = 0;
  /** When the state will be written, where that is owed. */
  #pending: 'soon' | 'later' | null = null;
  /** The revision that a disk should have, without those that may wait. */
  #weight = 0;
  /** The copy of the state whose journal is on the disk up to `#writtenSeq`. */
  #state: ClusterState;
  #writtenSeq: number;

  /** `recovered`: the state as it was read from the disk. */
  constructor(divergedDirectory: string, recovered: ClusterState) {
    this.#divergedDirectory = divergedDirectory;
    this.#state = recovered;
    this.#writtenSeq = recovered.lastSeq;
  }

  take(owed: Owed, replica: Replica, effects: Effects): void {
    switch (owed.type) {
      case 'write':
        return this.#write(replica, effects, { type: 'command', commandId: owed.commandId });
      case 'component-changed':
        return this.#record(replica, effects, false);
      case 'configuration-changed':
        return this.#write(replica, effects, null);
      case 'snapshot': {
        const { epoch, parts } = owed;
        if (!owed.afterWrite) effects.send.push(...parts);
        else {
          this.#write(replica, effects, { type: 'snapshot', epoch, parts });
          effects.timers.push({ type: 'arm', id: SNAPSHOT_TIMER, delayMs: SNAPSHOT_PATIENCE_MS });
        }
        return;
      }
      case 'diverged': {
        const { state, versions } = owed;
        const file = `${state.version?.sequence ?? 0}-${(state.version?.digest ?? '').slice(0, 12)}.yaml`;
        effects.writes.push({ type: 'diverged', file, text: JSON.stringify(state), document: state.document });
        this.kept = { versions, file: `${this.#divergedDirectory}/${file}` };
        return;
      }
    }
  }

  /** Writes and acknowledges a proposal whose secrets are readable on this node, and refuses any other. */
  takeSecretCheck(
    { commandId, unreadable }: Extract<InputBody, { type: 'secrets-checked' }>,
    replica: Replica,
    effects: Effects,
  ): void {
    if (unreadable === null) this.#write(replica, effects, { type: 'command', commandId });
    else effects.send.push({ type: 'secret-unreadable', commandId, ...unreadable });
  }

  #record(replica: Replica, effects: Effects, isAgain: boolean): void {
    const { epoch, state } = replica;
    this.#write(replica, effects, { type: 'component', epoch, revision: state.revision, isAgain });
  }

  writeForCatchingUp(replica: Replica, effects: Effects): void {
    this.#write(replica, effects, { type: 'catch-up', epoch: replica.epoch, revision: replica.state.revision });
  }

  #write(replica: Replica, effects: Effects, purpose: Purpose | null): void {
    if (!replica.isPrimary) return;
    let token: string | null = null;
    if (purpose) {
      this.#tokens += 1;
      token = String(this.#tokens);
      this.#purposes.set(token, purpose);
    }
    if (replica.integrity.fault !== null) {
      if (token !== null) this.withheld.push(token);
      return;
    }
    this.#writeJournal(replica, effects);
    effects.writes.push({ type: 'state', text: JSON.stringify({ ...replica.state, journal: [] }), token });
  }

  #writeJournal({ state }: Replica, effects: Effects): void {
    // Where another member's history was taken over, entries of the same numbers may be others.
    if (this.#state !== state) this.#writtenSeq = Math.min(this.#writtenSeq, agreedSeq(this.#state, state));
    const entries = state.journal.filter((entry) => entry.seq > this.#writtenSeq);
    if (entries.length > 0) effects.writes.push({ type: 'journal', entries });
    this.#state = state;
    this.#writtenSeq = state.lastSeq;
  }

  /** The state has changed: it is written soon, with what follows at once. */
  noteChange({ revision, lightRevisions }: ClusterState, effects: Effects): void {
    const weight = revision - lightRevisions.private - lightRevisions.transient;
    const when = weight === this.#weight ? 'later' : 'soon';
    this.#weight = weight;
    if (this.#pending === 'soon' || this.#pending === when) return;
    this.#pending = when;
    const delayMs = when === 'soon' ? WRITE_DELAY_MS : LIGHT_WRITE_DELAY_MS;
    effects.timers.push({ type: 'arm', id: WRITE_TIMER, delayMs });
  }

  /** Takes a timer; false where it is none of this duty's. */
  takeTimer(id: string, replica: Replica, effects: Effects): boolean {
    if (id === WRITE_TIMER) {
      this.#pending = null;
      this.#write(replica, effects, null);
      return true;
    }
    if (id === COMPONENT_TIMER) {
      this.#record(replica, effects, true);
      return true;
    }
    if (id !== SNAPSHOT_TIMER) return false;
    for (const [token, purpose] of this.#purposes) {
      if (purpose.type === 'snapshot') this.takeWritten(token, 'the write timed out', replica, effects);
    }
    return true;
  }

  /** Notes whether the disk can be written to. True where that is news. */
  note(trouble: string | null): boolean {
    const isNews = trouble !== this.trouble;
    this.trouble = trouble;
    return isNews;
  }

  /** A write has ended, or cannot. Returns the revision with which this member is caught up by it, or `null`. */
  takeWritten(token: string | null, trouble: string | null, replica: Replica, effects: Effects): number | null {
    const purpose = token === null ? undefined : this.#purposes.get(token);
    if (!purpose || token === null) return null;
    this.#purposes.delete(token);
    switch (purpose.type) {
      case 'command': {
        const { commandId } = purpose;
        const failed = { type: 'not-durable', commandId, reason: trouble ?? '' } as const;
        effects.send.push(trouble === null ? { type: 'durable', commandId } : failed);
        return null;
      }
      case 'snapshot':
        effects.timers.push({ type: 'cancel', id: SNAPSHOT_TIMER });
        if (purpose.epoch === replica.epoch) effects.send.push(...purpose.parts);
        return null;
      case 'component':
        if (purpose.epoch !== replica.epoch) return null;
        if (trouble !== null) effects.timers.push({ type: 'arm', id: COMPONENT_TIMER, delayMs: TRY_AGAIN_MS });
        if (trouble === null || !purpose.isAgain) {
          effects.send.push({ type: 'recorded', epoch: purpose.epoch, revision: purpose.revision, trouble });
        }
        return null;
      case 'catch-up':
        if (purpose.epoch !== replica.epoch) return null;
        if (trouble !== null) effects.timers.push({ type: 'arm', id: COMPONENT_TIMER, delayMs: TRY_AGAIN_MS });
        return purpose.revision;
    }
  }
}

/** Up to which entry two journals say the same. */
function agreedSeq(one: ClusterState, other: ClusterState): number {
  const entries = new Map(other.journal.map((entry) => [entry.seq, entry]));
  const differing = one.journal.find(({ seq, at, by, kind, node, resource, cause }) => {
    const found = entries.get(seq);
    // Messages are not compared: different versions of Nyx may word the same event differently.
    if (found?.at !== at || found.by !== by || found.kind !== kind) return true;
    return found.node !== node || found.resource !== resource || found.cause !== cause;
  });
  return differing ? differing.seq - 1 : Number.POSITIVE_INFINITY;
}

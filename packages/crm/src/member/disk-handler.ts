import { neededSecrets } from '@nyx/config';
import { t } from '@nyx/foundation';
import type { Effects, InputOf } from '../effects.ts';
import type { ApplyContext, ConsequenceOf } from '../replicated/apply/context.ts';
import type { Snapshot } from '../replicated/messages/messages.ts';
import type { Replica } from '../replicated/replica.ts';
import { JournalCursor } from '../replicated/reporting/journal-cursor.ts';
import { type ClusterState, versionOf } from '../replicated/state/cluster-state.ts';
import { hasConfirmedVote, unstoredId } from '../replicated/state/witness-terms.ts';
import { type Phrase, phraseText } from '../reporting/phrases.ts';

const WRITE_TIMER = 'disk/write';
const SNAPSHOT_TIMER = 'disk/snapshot';
const TERMS_TIMER = 'disk/terms';
const COMPONENT_TIMER = 'disk/component';
/** The pause before a failed write is retried, when other members are waiting for it. */
const RETRY_MS = 1000;
/** How long a status change may stay unwritten. Configuration changes are written immediately. */
const WRITE_DELAY_MS = 500;
/** The same limit for transient and private attributes, which agents rewrite many times a minute. */
const LIGHT_WRITE_DELAY_MS = 60_000;
/** How long the source delays a snapshot for a joining member while its own write is pending. */
const SNAPSHOT_TIMEOUT_MS = 10_000;

/** The token of the write that tests the disk. Only one such write is pending at a time. */
export const TEST_TOKEN = 'test';

type DiskConsequence = ConsequenceOf<
  | 'write'
  | 'snapshot'
  | 'diverged'
  | 'component-changed'
  | 'terms-changed'
  | 'restart-continued'
  | 'configuration-changed'
>;

/** The reason for a write, which determines what happens when it finishes. */
type Purpose =
  | { readonly type: 'command'; readonly commandId: string }
  | { readonly type: 'terms'; readonly epoch: string; readonly id: string }
  | { readonly type: 'generation' | 'flush' }
  | { readonly type: 'catch-up'; readonly epoch: string; readonly revision: number }
  | { readonly type: 'component'; readonly epoch: string; readonly revision: number; readonly isRetry: boolean }
  | { readonly type: 'snapshot'; readonly epoch: string; readonly parts: readonly Snapshot[] };

interface DiskOptions {
  readonly self: { readonly name: string; readonly boot: string };
  readonly divergedDirectory: string;
}

export class DiskHandler {
  /** The first error since the last successful write, or `null` if the disk is writable. */
  diskError: string | null = null;
  /** A diverged history that was saved to a file and still has to be reported to the other members. */
  savedDivergence: { readonly versions: Phrase; readonly file: string } | null = null;
  /** A write has passed its deadline, and has not returned since. */
  isHung = false;
  /** The tokens of writes that were not made because the replica has a fault. The disk keeps the last good state. */
  readonly withheld: string[] = [];
  /** The generation of the witness's record that the state on disk knows. */
  storedGeneration: number;
  /** Only a write with a higher token replaces the last state with a confirmed casting vote. `null` once one has. */
  #voteToken: number | null;
  readonly #self: DiskOptions['self'];
  readonly #divergedDirectory: string;
  readonly #purposes = new Map<string, Purpose & { readonly generation: number }>();
  readonly #isHeld: () => boolean;
  /** The writes that wait for the end of a hold. */
  readonly #held: (Purpose | null)[] = [];
  #tokens = 0;
  /** When the pending write is due, or `null` if there is none. */
  #pending: 'soon' | 'later' | null = null;
  /** The state's revision, not counting changes to transient and private attributes. */
  #urgentRevision = 0;
  readonly #journal: JournalCursor;

  /** `recovered` is the state that was read from disk. For `isHeld`, see `checkpoint/write-hold.ts`. */
  constructor({ self, divergedDirectory }: DiskOptions, recovered: ClusterState, isHeld: () => boolean) {
    this.#isHeld = isHeld;
    this.#divergedDirectory = divergedDirectory;
    this.#journal = new JournalCursor(recovered);
    this.storedGeneration = recovered.arbitration?.generation ?? 0;
    this.#self = self;
    this.#voteToken = hasConfirmedVote(recovered, self) ? 0 : null;
  }

  /** Whether the next manager may find a confirmed casting vote. A write that failed or hangs may still reach the disk. */
  get mayHoldVote(): boolean {
    return this.#voteToken !== null;
  }

  take(consequence: DiskConsequence, replica: Replica, effects: Effects): void {
    switch (consequence.type) {
      case 'write':
        return this.#write(replica, effects, { type: 'command', commandId: consequence.commandId });
      case 'component-changed':
        return this.#record(replica, effects, false);
      case 'terms-changed':
        if (unstoredId(replica.state, this.#self.name) === undefined) this.#write(replica, effects, null);
        return this.storeTerms(replica, effects);
      case 'restart-continued':
      case 'configuration-changed':
        return this.#write(replica, effects, null);
      case 'snapshot': {
        const { epoch, parts } = consequence;
        if (!consequence.afterWrite) effects.send.push(...parts);
        else {
          this.#write(replica, effects, { type: 'snapshot', epoch, parts });
          effects.timers.push({ type: 'arm', id: SNAPSHOT_TIMER, delayMs: SNAPSHOT_TIMEOUT_MS });
        }
        return;
      }
      case 'diverged': {
        const { state, versions } = consequence;
        const file = `${versionOf(state)}-${(state.committed.version?.digest ?? '').slice(0, 12)}.yaml`;
        effects.writes.push({
          type: 'diverged',
          file,
          text: JSON.stringify(state),
          document: state.committed.document,
        });
        this.savedDivergence = { versions, file: `${this.#divergedDirectory}/${file}` };
        return;
      }
    }
  }

  /** Writes and acknowledges a proposal whose secrets are readable on this node, and refuses any other. */
  takeSecretCheck({ commandId, unreadable }: InputOf<'secrets-checked'>, replica: Replica, effects: Effects): void {
    if (unreadable === null) this.#write(replica, effects, { type: 'command', commandId });
    else effects.send.push({ type: 'secret-unreadable', commandId, ...unreadable });
  }

  #record(replica: Replica, effects: Effects, isRetry: boolean): void {
    const { epoch, state } = replica;
    this.#write(replica, effects, { type: 'component', epoch, revision: state.revision, isRetry });
  }

  /** Makes the write that a change of the arbitration terms waits for, if any, and confirms it to the peer. */
  storeTerms(replica: Replica, effects: Effects): void {
    const id = unstoredId(replica.state, this.#self.name);
    if (id !== undefined) this.#write(replica, effects, { type: 'terms', epoch: replica.epoch, id });
  }

  writeForCatchingUp(replica: Replica, effects: Effects): void {
    this.#write(replica, effects, { type: 'catch-up', epoch: replica.epoch, revision: replica.state.revision });
  }

  /** Writes the state and the event log without the usual delay. */
  flush(replica: Replica, effects: Effects): void {
    this.#write(replica, effects, { type: 'flush' });
  }

  get isFlushing(): boolean {
    return [...this.#purposes.values()].some(({ type }) => type === 'flush');
  }

  /** Makes the writes that were held, as soon as this member may write again. */
  writeHeld(replica: Replica, effects: Effects): void {
    if (this.#held.length === 0 || !replica.isPrimary || this.#isHeld()) return;
    for (const purpose of this.#held.splice(0)) this.#write(replica, effects, purpose);
  }

  #write(replica: Replica, effects: Effects, purpose: Purpose | null): void {
    if (!replica.isPrimary) return;
    if (this.#isHeld()) {
      if (purpose || this.#held.length === 0) this.#held.push(purpose);
      return;
    }
    const generation = replica.state.arbitration?.generation ?? 0;
    let token: string | null = null;
    if (purpose || generation !== this.storedGeneration) {
      this.#tokens += 1;
      token = String(this.#tokens);
      this.#purposes.set(token, { ...(purpose ?? { type: 'generation' }), generation });
    }
    if (replica.integrity.fault !== null) {
      if (token !== null) this.withheld.push(token);
      return;
    }
    // Writes without a token replace each other in the queue, so they do not pile up behind a hung one.
    this.#writeState(replica, this.isHung ? null : token, effects);
  }

  /** Tests the disk. After an error only the state itself counts, since a test block may fit where the state does not. */
  test(replica: Replica, effects: Effects): void {
    const mayWriteState = replica.isPrimary && !this.#isHeld() && replica.integrity.fault === null;
    if (this.diskError !== null && mayWriteState) this.#writeState(replica, TEST_TOKEN, effects);
    else effects.writes.push({ type: 'test', token: TEST_TOKEN });
  }

  /** The tokens of the writes that wait for a hung disk, and so count as failed. */
  get overdue(): readonly string[] {
    return this.isHung ? [...this.#purposes.keys()] : [];
  }

  #writeState(replica: Replica, token: string | null, effects: Effects): void {
    if (hasConfirmedVote(replica.state, this.#self)) this.#voteToken = this.#tokens;
    const entries = this.#journal.advance(replica.state);
    if (entries.length > 0) effects.writes.push({ type: 'journal', entries });
    effects.writes.push({ type: 'state', text: replica.stateText(0), token });
  }

  /** Schedules a delayed write after a state change, so that one write also covers the changes that follow. */
  noteChange({ revision, minorRevisions }: ClusterState, effects: Effects): void {
    const urgentRevision = revision - minorRevisions.private - minorRevisions.transient;
    const when = urgentRevision === this.#urgentRevision ? 'later' : 'soon';
    this.#urgentRevision = urgentRevision;
    if (this.#pending === 'soon' || this.#pending === when) return;
    this.#pending = when;
    const delayMs = when === 'soon' ? WRITE_DELAY_MS : LIGHT_WRITE_DELAY_MS;
    effects.timers.push({ type: 'arm', id: WRITE_TIMER, delayMs });
  }

  takeTimer(id: string, replica: Replica, effects: Effects): void {
    if (id === WRITE_TIMER) {
      this.#pending = null;
      this.#write(replica, effects, null);
    }
    if (id === COMPONENT_TIMER) this.#record(replica, effects, true);
    if (id === TERMS_TIMER) this.storeTerms(replica, effects);
    if (id !== SNAPSHOT_TIMER) return;
    for (const [token, purpose] of this.#purposes) {
      if (purpose.type === 'snapshot') this.takeWritten(token, t`the write timed out`, replica, effects);
    }
  }

  #noteStored(token: number, generation: number): void {
    this.storedGeneration = generation;
    if (this.#voteToken !== null && token > this.#voteToken) this.#voteToken = null;
  }

  /** Handles a finished or failed write. Returns the revision to report as caught up, or `null` for other writes. */
  takeWritten(token: string | null, diskError: string | null, replica: Replica, effects: Effects): number | null {
    const purpose = token === null ? undefined : this.#purposes.get(token);
    if (!purpose || token === null) return null;
    this.#purposes.delete(token);
    if (diskError === null) this.#noteStored(Number(token), purpose.generation);
    switch (purpose.type) {
      case 'generation':
      case 'flush':
        return null;
      case 'command': {
        const { commandId } = purpose;
        const failed = { type: 'not-durable', commandId, reason: diskError ?? '' } as const;
        effects.send.push(diskError === null ? { type: 'durable', commandId } : failed);
        return null;
      }
      case 'snapshot':
        effects.timers.push({ type: 'cancel', id: SNAPSHOT_TIMER });
        if (purpose.epoch === replica.epoch) effects.send.push(...purpose.parts);
        return null;
      case 'terms':
        if (diskError !== null) effects.timers.push({ type: 'arm', id: TERMS_TIMER, delayMs: RETRY_MS });
        else effects.send.push({ type: 'witness', epoch: purpose.epoch, step: { kind: 'stored', id: purpose.id } });
        return null;
      case 'component':
        if (purpose.epoch !== replica.epoch) return null;
        if (diskError !== null) effects.timers.push({ type: 'arm', id: COMPONENT_TIMER, delayMs: RETRY_MS });
        if (diskError === null || !purpose.isRetry) {
          effects.send.push({ type: 'recorded', epoch: purpose.epoch, revision: purpose.revision, diskError });
        }
        return null;
      case 'catch-up':
        if (purpose.epoch !== replica.epoch) return null;
        if (diskError !== null) effects.timers.push({ type: 'arm', id: COMPONENT_TIMER, delayMs: RETRY_MS });
        return purpose.revision;
    }
  }
}

/**
 * Requests the check if the proposal of `commandId` makes this node need a secret that it did not need before, and returns
 * whether it did. Other secrets are not checked: a secret that is already missing must not block an unrelated change.
 * A change is committed only after every member has acknowledged it, so one member can refuse it for the whole cluster.
 */
export function requestSecretCheck(context: ApplyContext, commandId: string, effects: Effects): boolean {
  const { state, configuration, environment, sender: node } = context;
  const proposal = state.proposals.find((each) => each.commandId === commandId);
  if (proposal?.kind !== 'configuration' || configuration === null) return false;
  const reading = environment.readDocument(proposal.document, phraseText('proposed-document'));
  if (!reading.ok) return false;
  const before = neededSecrets(configuration, node);
  const secrets = neededSecrets(reading.configuration, node).filter(
    ({ resource, secret }) => !before.some((each) => each.resource === resource && each.secret === secret),
  );
  if (secrets.length > 0) effects.agents.push({ type: 'check-secrets', commandId, secrets });
  return secrets.length > 0;
}

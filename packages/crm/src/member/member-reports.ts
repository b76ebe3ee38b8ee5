/** What this member reports to the others about itself: that it has caught up, its condition, and its view of the ring. */

import { t } from '@nyx/foundation';
import type { Effects, InputOf } from '../effects.ts';
import { featureLevelRefusal } from '../replicated/apply/feature-level.ts';
import type { Observed } from '../replicated/messages/messages.ts';
import type { Replica } from '../replicated/replica.ts';
import { guarded } from '../replicated/reporting/guard.ts';
import { unrecordedLinks } from '../replicated/reporting/link-outages.ts';
import { votesOf } from '../replicated/rules/authority.ts';
import { findNode } from '../replicated/state/cluster-state.ts';
import type { Fitness } from '../replicated/state/fitness.ts';
import { ClientProbes } from './client-probes.ts';
import { ClientReach } from './client-reach.ts';
import type { DiskHandler } from './disk-handler.ts';
import type { OpenOperations } from './open-operations.ts';
import type { RingWatch } from './ring-watch.ts';

type Conditions = Required<Pick<Observed, 'launchError' | 'exitedResources' | 'networkFailure' | 'copies'>> &
  Pick<Observed, 'fileDigest' | 'disk' | 'keys' | 'retiredKeys' | 'pacemakerHandlers'>;

/** What a member has begun, and reports when it catches up. */
interface OwnWork {
  readonly isLeaving: () => boolean;
  readonly operations: OpenOperations;
}

export class MemberReports {
  /** This node's condition and files. `fileDigest` is present once the file was written since the manager started. */
  readonly conditions: Conditions = {
    launchError: null,
    exitedResources: [],
    networkFailure: null,
    copies: [],
  };
  readonly reach: ClientReach;
  readonly probes: ClientProbes;
  /** The conditions that have changed while this member was not in sync. */
  #unreported: Partial<Conditions> = {};
  readonly #self: string;
  readonly #replica: Replica;
  readonly #ring: RingWatch;
  readonly #disk: DiskHandler;
  readonly #isLeaving: () => boolean;
  readonly #operations: OpenOperations;
  /** The agents that a previous manager left running have ended or are followed. */
  #isSwept = false;
  #sentLinks = '';
  #sentVotes: { readonly epoch: string; readonly ringVotes: number | null } | null = null;

  constructor(self: string, replica: Replica, ring: RingWatch, disk: DiskHandler, { isLeaving, operations }: OwnWork) {
    this.#isLeaving = isLeaving;
    this.#self = self;
    this.#replica = replica;
    this.#ring = ring;
    this.#disk = disk;
    this.#operations = operations;
    this.reach = new ClientReach(self, replica);
    this.probes = new ClientProbes(self, replica);
  }

  get isSwept(): boolean {
    return this.#isSwept;
  }

  get fitness(): Fitness {
    return { name: this.#self, diskError: this.#disk.diskError, launchError: this.conditions.launchError };
  }

  observe(changes: Partial<Observed>, effects: Effects): void {
    const silentMs = this.#ring.silence();
    effects.send.push({ type: 'observed', quorum: null, links: [], absent: [], silentMs, ...changes });
  }

  /** A member that is not in sync reports the changes later: see {@link noteInSync}. */
  noteConditions(changes: Partial<Conditions>, effects: Effects): void {
    Object.assign(this.conditions, changes);
    effects.statusChanged = true;
    if (this.#replica.inSync) this.observe(changes, effects);
    else Object.assign(this.#unreported, changes);
  }

  /** A member that has stayed online does not catch up, so a problem that ended during the round would stay on record. */
  noteInSync(effects: Effects): void {
    const unreported = this.#unreported;
    this.#unreported = {};
    if (this.#replica.mustCatchUp) this.catchUp(effects);
    else if (Object.keys(unreported).length > 0) this.observe(unreported, effects);
  }

  noteNetwork({ failure }: InputOf<'network-failure'>, effects: Effects): void {
    const networkFailure = failure?.reason ?? null;
    if (networkFailure !== this.conditions.networkFailure) this.noteConditions({ networkFailure }, effects);
    this.reach.isReached = !failure?.affectsClients;
  }

  /** Reports the absent nodes about which the ring knows more than the state. Only the DC does this. */
  reportAbsent(effects: Effects): void {
    const { state, epoch, memberNames } = this.#replica;
    const absent = this.#ring.absentChanges(state, epoch, memberNames);
    if (absent.length > 0) this.observe({ absent }, effects);
  }

  /** Reports the links whose recorded state is out of date. A report that is in transit is not repeated in its epoch. */
  reportLinks(effects: Effects): void {
    const { state, epoch, inSync } = this.#replica;
    const isDated = featureLevelRefusal(state, 2) === null;
    const links =
      (inSync &&
        guarded(state, 'comparing the links', () => unrecordedLinks(state, this.#self, this.#ring.links, isDated))) ||
      [];
    const report = JSON.stringify([epoch, links.map(({ silentMs: _, ...link }) => link)]);
    if (links.length > 0 && report !== this.#sentLinks) this.observe({ links }, effects);
    this.#sentLinks = report;
  }

  /** Reports a ring that still counts the votes of removed nodes, and the end of that condition. */
  reportRingVotes(effects: Effects): void {
    const { state, configuration, epoch, inSync } = this.#replica;
    const self = findNode(state, this.#self);
    if (!inSync || !configuration || !self) return;
    const expected = this.#ring.membership?.quorum.expectedVotes ?? 0;
    const ringVotes = expected > votesOf(configuration) ? expected : null;
    if (ringVotes === (this.#sentVotes?.epoch === epoch ? this.#sentVotes : self).ringVotes) return;
    this.#sentVotes = { epoch, ringVotes };
    this.observe({ ringVotes }, effects);
  }

  noteSwept(effects: Effects): void {
    this.#isSwept = true;
    this.catchUp(effects);
  }

  /** Reports that this member has the state, once the state is on disk and the sweep has ended. */
  catchUp(effects: Effects): void {
    if (!this.#replica.mustCatchUp || !this.#isSwept) return;
    // Only the primary partition writes to disk.
    if (this.#replica.isPrimary) this.#disk.writeForCatchingUp(this.#replica, effects);
    else this.#reportCaughtUp(this.#replica.state.revision, null, effects);
  }

  #reportCaughtUp(revision: number, diskError: string | null, effects: Effects): void {
    if (!this.#replica.mustCatchUp) return;
    const { conditions } = this;
    effects.send.push({
      type: 'caught-up',
      epoch: this.#replica.epoch,
      revision,
      diskError,
      operations: [...this.#operations.all],
      ...(this.#isLeaving() && { isLeaving: true }),
    });
    this.#operations.noteCaughtUp(effects);
    if (Object.values(conditions).some((value) => (Array.isArray(value) ? value.length > 0 : value !== null)))
      this.observe(conditions, effects);
    const { savedDivergence } = this.#disk;
    if (savedDivergence) effects.send.push({ type: 'diverged', ...savedDivergence });
    this.#disk.savedDivergence = null;
  }

  /** A member without a writable disk stays in the cluster, because its peers have the state. Changes are refused meanwhile. */
  takeWritten(token: string | null, diskError: string | null, effects: Effects): void {
    this.#disk.isHung = false;
    this.#noteDiskError(diskError, effects);
    this.#endWrite(token, diskError, effects);
  }

  /** Every write counts as failed from now on, until the disk completes one. */
  noteDiskHung(reason: string, effects: Effects): void {
    this.#disk.isHung = true;
    this.#noteDiskError(reason, effects);
  }

  #noteDiskError(diskError: string | null, effects: Effects): void {
    if ((diskError === null) === (this.#disk.diskError === null)) return;
    this.#disk.diskError = diskError;
    this.noteConditions({ disk: diskError }, effects);
  }

  /** Reports the writes that were withheld or that hang as failed, so that the other members do not wait for them. */
  failUnfinishedWrites(effects: Effects): void {
    for (const token of this.#disk.withheld.splice(0))
      this.#endWrite(token, t`its cluster state is inconsistent`, effects);
    for (const token of this.#disk.overdue) this.#endWrite(token, this.#disk.diskError, effects);
  }

  #endWrite(token: string | null, diskError: string | null, effects: Effects): void {
    const caughtUpAt = this.#disk.takeWritten(token, diskError, this.#replica, effects);
    if (caughtUpAt !== null) this.#reportCaughtUp(caughtUpAt, diskError, effects);
  }
}

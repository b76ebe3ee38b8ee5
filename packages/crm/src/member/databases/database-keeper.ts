/**
 * Keeps this node's copy of one database by the rule for two copies. It looks at the server, reports what it finds, and
 * takes one step at a time: an order to the driver, or a change of the record. `primary-steps.ts` and `replica-steps.ts`
 * choose the step. It also works in maintenance mode, when no monitor runs.
 */

import type { DatabaseFacts, DatabaseOrder, OrderEnd, PrimaryFacts, RebuildProgress } from '@nyx/agents/contract';
import type { ClusterCommand } from '@nyx/contract';
import type { CommandOf } from '../../replicated/apply/context.ts';
import { isBusy } from '../../replicated/machines/instance-machine.ts';
import type { DatabaseReport } from '../../replicated/messages/database-messages.ts';
import type { AttributeChange } from '../../replicated/messages/messages.ts';
import { valueAt } from '../../replicated/rules/database-attributes.ts';
import { firstPrimary, keepsDatabaseRecords, unsettledPeer } from '../../replicated/rules/database-copies.ts';
import { type DatabaseRecord, isCurrentReplica } from '../../replicated/state/database-record.ts';
import { recordOf, reportOf } from '../../replicated/state/databases.ts';
import { stateOf } from '../../replicated/state/instance-queries.ts';
import { mixedReplicaView, ownAttributes, standbyAttributes } from './mixed-versions.ts';
import { isDue, reportFrom } from './own-report.ts';
import { isPeerAway, isPeerPromoted, type Pair, prefersPeer, replicaView } from './pair-view.ts';
import { type PrimaryStep, PrimarySteps, type ReplicaView, STALL_MS } from './primary-steps.ts';
import { mixedReplicaStep, replicaStep } from './replica-steps.ts';

const LOOK_EVERY_MS = { steady: 1000, changing: 200, stopped: 5000 } as const;
/** The pause after a step has failed. */
const RETRY_MS = 1000;
/** A request without a reply is given up. A later one is ordered after it, so its outcome no longer matters. */
const REPLY_WAIT_MS = 15_000;
/** Commits that wait for longer than it takes to store the record are an outage. */
const OUTAGE_MS = STALL_MS + 2000;

/** How the keeper acts, within one step of the core. */
export interface KeeperActions {
  order(order: DatabaseOrder): void;
  /** These two return the ID with which {@link DatabaseKeeper.takeReply} is called. */
  submit(command: ClusterCommand): string;
  writeAttributes(changes: readonly AttributeChange[]): string;
  report(report: DatabaseReport): void;
  lookIn(delayMs: number): void;
}

export interface KeeperView extends Pair {
  readonly nowMs: number;
  readonly epoch: string;
  /** This member has the cluster's state, and can send reports. */
  readonly isInSync: boolean;
  /** It is online, in a partition that may commit. */
  readonly mayCommit: boolean;
}

type Change = CommandOf<'record-database'>['change'];

export class DatabaseKeeper {
  #facts: DatabaseFacts;
  #isFresh = true;
  #primary = new PrimarySteps();
  #order: DatabaseOrder | null = null;
  /** When the next look is due. `null` while a look is running. */
  #lookAtMs: number | null = Infinity;
  /** `releases`: once the request is stored, the primary may acknowledge commits alone. */
  #request: { readonly id: string; readonly releases: boolean; readonly untilMs: number } | null = null;
  #mayRelease = false;
  #pausedUntilMs = 0;
  #followError: string | null = null;
  #rebuild: DatabaseReport['rebuild'] = null;
  /** What remains to be done after a rebuild has ended. */
  #afterRebuild: 'record' | 'cleanup' | null = null;
  /** The files for which this node has requested a rebuild by itself. It does so only once. */
  #rebuiltData: string | null = null;
  #sent: { readonly report: DatabaseReport; readonly epoch: string; readonly atMs: number } | null = null;
  #unlinkedSinceMs: number | null = null;

  constructor(facts: DatabaseFacts) {
    this.#facts = facts;
  }

  takeFacts(facts: DatabaseFacts): void {
    // A server that was only silent keeps its settings, but nothing is known about them.
    if (facts.role !== 'primary') [this.#primary, this.#mayRelease] = [new PrimarySteps(), false];
    this.#facts = facts;
    this.#isFresh = true;
  }

  takeProgress(progress: RebuildProgress): void {
    if (this.#rebuild?.running) this.#rebuild = { ...this.#rebuild, ...progress };
  }

  takeOrderEnd(order: DatabaseOrder, { error, formerDirectory }: OrderEnd, nowMs: number): void {
    if (order.type === 'observe') {
      this.#lookAtMs = Infinity;
      return;
    }
    this.#order = null;
    if (error !== null) this.#pausedUntilMs = nowMs + RETRY_MS;
    if (order.type === 'synchronize') this.#primary.isReleased = !order.isOn && error === null;
    if (order.type === 'follow') this.#followError = error;
    if (order.type !== 'rebuild' || !this.#rebuild) return;
    this.#rebuild = { ...this.#rebuild, running: false, error, formerDirectory };
    this.#afterRebuild = 'record';
  }

  takeReply(id: string, isStored: boolean, nowMs: number): void {
    if (this.#request?.id !== id) return;
    this.#mayRelease = isStored && this.#request.releases;
    this.#request = null;
    if (!isStored) this.#pausedUntilMs = nowMs + RETRY_MS;
  }

  takeTimer(actions: KeeperActions): void {
    this.#lookAtMs = null;
    actions.order({ type: 'observe' });
  }

  /** Runs after every step of the core. */
  follow(view: KeeperView, actions: KeeperActions): void {
    const isMixed = !keepsDatabaseRecords(view.state);
    const record = isMixed ? undefined : recordOf(view.state, view.database.primitive);
    const facts = this.#facts;
    const replica = facts.role === 'primary' ? this.#replicaView(view, facts, record) : null;
    if (facts.role === 'primary' && replica && this.#isFresh) this.#primary.noteLook(facts, replica, view.nowMs);
    this.#isFresh = false;
    this.#scheduleLook(view, record, actions);
    if (!view.isInSync) return;
    if (!isMixed) this.#report(view, record, actions);
    if (this.#request && view.nowMs >= this.#request.untilMs) this.#request = null;
    if (this.#request || this.#order || view.nowMs < this.#pausedUntilMs || view.configuration.observing) return;
    if (this.#mayRelease) {
      this.#mayRelease = false;
      if (facts.role === 'primary') return this.#give({ type: 'synchronize', isOn: false }, actions);
    }
    if (isMixed) this.#stepMixed(view, replica, actions);
    else if (!record) this.#stepFirst(view, actions);
    else if (facts.role === 'primary') this.#stepPrimary(view, record, facts, replica, actions);
    else this.#stepReplica(view, record, actions);
  }

  /** Returns `null` unless the rule makes this server the primary. */
  #replicaView(view: KeeperView, facts: PrimaryFacts & DatabaseFacts, record?: DatabaseRecord): ReplicaView | null {
    const { state, database, self } = view;
    if (record) {
      const own =
        record.primary.node === self ? record.primary : isCurrentReplica(record, self) ? record.replica : null;
      return own?.data === facts.data ? replicaView(view, record) : null;
    }
    if (keepsDatabaseRecords(state) || database.kind !== 'postgresql') return null;
    const isStopped = view.peer !== null && stateOf(state, database.primitive, view.peer) === 'stopped';
    return mixedReplicaView(view, facts, { isDown: isPeerAway(view) || isStopped, isPreferred: prefersPeer(view) });
  }

  #scheduleLook(view: KeeperView, record: DatabaseRecord | undefined, actions: KeeperActions): void {
    if (this.#lookAtMs === null || (this.#order !== null && this.#order.type !== 'rebuild')) return;
    const { state, database, peer } = view;
    const facts = this.#facts;
    const follower =
      facts.role === 'replica' ? facts : reportOf(state, database.primitive, isPeerAway(view) ? null : peer);
    const isCatchingUp = record && record.replica?.run == null && follower?.link !== 'none' && follower?.fault === null;
    const isChanging = isCatchingUp || (this.#primary.stalledMs > 0 && this.#primary.stalledMs < OUTAGE_MS);
    const delayMs = LOOK_EVERY_MS[facts.role === 'stopped' ? 'stopped' : isChanging ? 'changing' : 'steady'];
    if (view.nowMs + delayMs >= this.#lookAtMs) return;
    this.#lookAtMs = view.nowMs + delayMs;
    actions.lookIn(delayMs);
  }

  #report(
    { state, database, self, epoch, nowMs }: KeeperView,
    record: DatabaseRecord | undefined,
    actions: KeeperActions,
  ) {
    const facts = this.#facts;
    const isHolding = facts.role === 'primary' && (facts.isSynchronous || facts.waitingMs > 0);
    const isSteady = record?.replica?.run != null;
    // The status would otherwise show the size of this copy whenever the replica catches up again.
    if (isSteady && this.#rebuild?.running === false) this.#rebuild = { ...this.#rebuild, copiedBytes: 0 };
    const report = reportFrom(facts, {
      resource: database.primitive,
      commitsWait: isHolding && this.#primary.stalledMs >= OUTAGE_MS,
      rebuild: this.#rebuild,
      isSteady,
      followError: this.#followError,
    });
    // A new epoch can bring another partition's state, and can have dropped a report in transit.
    const known = this.#sent?.epoch === epoch ? this.#sent.report : reportOf(state, database.primitive, self);
    const isLost = !reportOf(state, database.primitive, self) && nowMs - (this.#sent?.atMs ?? 0) >= RETRY_MS;
    if (known && !isLost && !isDue(report, known, nowMs - (this.#sent?.atMs ?? -Infinity))) return;
    this.#sent = { report, epoch, atMs: nowMs };
    actions.report(report);
  }

  #give(order: DatabaseOrder, actions: KeeperActions): void {
    this.#order = order;
    if (order.type === 'synchronize') this.#primary.isReleased = false;
    if (order.type === 'rebuild')
      this.#rebuild = { running: true, copiedBytes: 0, totalBytes: 0, error: null, formerDirectory: null };
    actions.order(order);
  }

  #await(id: string, { nowMs }: KeeperView, releases = false): void {
    this.#request = { id, releases, untilMs: nowMs + REPLY_WAIT_MS };
  }

  #store(view: KeeperView, change: Change, actions: KeeperActions): void {
    if (!view.mayCommit) return;
    const id = actions.submit({ type: 'record-database', resource: view.database.primitive, change });
    // Even an unchanged record is stored again: only the reply proves that this partition may still decide.
    this.#await(id, view, change.type === 'alone');
  }

  #stepFirst(view: KeeperView, actions: KeeperActions): void {
    if (firstPrimary(view.state, view.database) === view.self) this.#store(view, { type: 'first' }, actions);
  }

  /** During a demotion or a stop, the replica loses its connection although it is about to take over. */
  #mayStep(view: KeeperView, step: PrimaryStep | null): step is PrimaryStep {
    const { state, database, self } = view;
    const instance = stateOf(state, database.primitive, self);
    if (step === null || (isBusy(instance) && instance !== 'promoting')) return false;
    return step !== 'alone' || unsettledPeer(state, database, self) === null;
  }

  #stepPrimary(
    view: KeeperView,
    record: DatabaseRecord,
    facts: PrimaryFacts & DatabaseFacts,
    replica: ReplicaView | null,
    actions: KeeperActions,
  ): void {
    const { state, database, self, peer } = view;
    if (replica === null || facts.data === null) return;
    const step = record.primary.node === self ? this.#primary.next(facts, replica) : 'alone';
    const theirs = reportOf(state, database.primitive, peer);
    const copy = peer !== null && theirs?.data ? { type: 'replica' as const, node: peer, data: theirs.data } : null;
    if (!this.#mayStep(view, step)) {
      const isUnknown = copy && replica.isStreaming && facts.hasReplica && record.replica?.data !== copy.data;
      if (isUnknown) this.#store(view, { ...copy, run: null }, actions);
    } else if (step === 'alone') this.#store(view, { type: 'alone', data: facts.data }, actions);
    else if (step === 'synchronize') this.#give({ type: 'synchronize', isOn: true }, actions);
    else if (copy && theirs) this.#store(view, { ...copy, run: theirs.run }, actions);
  }

  #stepReplica(view: KeeperView, record: DatabaseRecord, actions: KeeperActions): void {
    const { state, database, self, mayCommit } = view;
    const { primitive: resource } = database;
    if (this.#afterRebuild === 'record') {
      const isDone = this.#rebuild?.error === null;
      if (record.isRebuilding) return this.#store(view, { type: 'rebuilt', isDone }, actions);
      this.#afterRebuild = isDone && stateOf(state, resource, self) !== 'started' ? 'cleanup' : null;
    }
    if (this.#afterRebuild === 'cleanup') {
      // The former files may have made the start fail.
      if (mayCommit) this.#await(actions.submit({ type: 'cleanup', resource, node: self }), view);
      if (mayCommit) this.#afterRebuild = null;
      return;
    }
    const step = replicaStep(view, record, this.#facts);
    if (step === null) return;
    if (step !== 'request-rebuild') return this.#give(step, actions);
    if (!mayCommit || this.#rebuiltData === this.#facts.data) return;
    this.#rebuiltData = this.#facts.data;
    this.#await(actions.submit({ type: 'rebuild-database', resource, node: self }), view);
  }

  #stepMixed(view: KeeperView, replica: ReplicaView | null, actions: KeeperActions): void {
    const facts = this.#facts;
    const isUnlinked = facts.role === 'replica' && facts.link !== 'streaming' && isPeerPromoted(view);
    this.#unlinkedSinceMs = isUnlinked ? (this.#unlinkedSinceMs ?? view.nowMs) : null;
    const hasLostPrimary = view.nowMs - (this.#unlinkedSinceMs ?? view.nowMs) >= STALL_MS;
    const changes = ownAttributes(view, facts, hasLostPrimary).filter(
      (each) => valueAt(view.state, each) !== each.value,
    );
    if (changes.length > 0) return this.#await(actions.writeAttributes(changes), view);
    const order = mixedReplicaStep(view, facts);
    if (order) return this.#give(order, actions);
    const step = facts.role === 'primary' && replica ? this.#primary.next(facts, replica) : null;
    if (!this.#mayStep(view, step)) return;
    if (step === 'synchronize') this.#give({ type: 'synchronize', isOn: true }, actions);
    else if (view.mayCommit)
      this.#await(actions.writeAttributes(standbyAttributes(view, step === 'current')), view, step === 'alone');
  }
}

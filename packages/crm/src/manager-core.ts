/**
 * The resource manager's core: one member of the manager's process group.
 * It connects the replica (the cluster state), the local role (what this member may do), the controller (the DC's
 * decisions) and the submissions (commands). It is synchronous and deterministic: equal inputs give equal effects.
 */

import type { DatabaseContext } from '@nyx/agents/contract';
import type { ClusterConfiguration } from '@nyx/config';
import type { ClusterCommand, CommandOutcome, Recovery, StatusView, TrendSample } from '@nyx/contract';
import { forAnyReader } from '@nyx/foundation';
import type { ClusterModel } from '@nyx/scheduler';
import { Controller, warmUpPlanner } from './dc/controller.ts';
import type { ControllerView } from './dc/cycle-memory.ts';
import { impairmentOf } from './dc/fencing/delay.ts';
import type { MissedHeartbeatView } from './dc/fencing/missed-heartbeat-handler.ts';
import { isGivingUp } from './dc/fencing/ranking.ts';
import { type Effects, type Input, type InputOf, type ManagerCoreOptions, noEffects } from './effects.ts';
import { Alerting } from './member/alerts/alerting.ts';
import { Bootstrapper } from './member/bootstrapper.ts';
import { Checkpoint } from './member/checkpoint/checkpoint.ts';
import { WriteHold } from './member/checkpoint/write-hold.ts';
import { ClusterClock } from './member/cluster-clock.ts';
import { DatabaseHandler } from './member/databases/database-handler.ts';
import { DiskHandler, requestSecretCheck } from './member/disk-handler.ts';
import { type DryRunBasis, dryRunBasisOf } from './member/dry-run.ts';
import { FitnessTests } from './member/fitness-tests.ts';
import { Freeze } from './member/freeze.ts';
import { LocalRole } from './member/local-role.ts';
import { LocalWorkHandler } from './member/local-work-handler.ts';
import { MemberReports } from './member/member-reports.ts';
import { CommandOutcomes } from './member/reporting/command-outcomes.ts';
import { OwnProbeDetails } from './member/reporting/own-probe-details.ts';
import { OwnProblems } from './member/reporting/own-problems.ts';
import { ReportingRepair } from './member/reporting/reporting-repair.ts';
import { RingWatch } from './member/ring-watch.ts';
import { Shutdown } from './member/shutdown.ts';
import { refusalBeforeSending, Submissions, type SubmissionView } from './member/submissions.ts';
import { UnsentMessages } from './member/unsent-messages.ts';
import { WitnessHandler } from './member/witness/witness-handler.ts';
import { WriterWatch } from './member/writer-watch.ts';
import { recoveryRefusal } from './replicated/apply/commands/requests.ts';
import type { ApplyContext, Consequence, ConsequenceOf } from './replicated/apply/context.ts';
import { reportingUnexpectedEvents } from './replicated/machines/machine.ts';
import { type Envelope, isNote, type Note } from './replicated/messages/messages.ts';
import { Replica } from './replicated/replica.ts';
import { guarded } from './replicated/reporting/guard.ts';
import { entriesAfter, reportingOf } from './replicated/reporting/journal.ts';
import { may } from './replicated/rules/authority.ts';
import { owesPowerOn } from './replicated/rules/departure.ts';
import { isMembershipDurableFor } from './replicated/rules/durability.ts';
import { type ClusterState, isNodeOnline, plannedRevision } from './replicated/state/cluster-state.ts';
import { findIncident } from './replicated/state/incidents.ts';
import { mayRunSomething } from './replicated/state/instance-queries.ts';
import { renderEntry } from './reporting/catalog.ts';
import { clusterModel, wallClock } from './scheduling/cluster-model.ts';
import { localStatus, namesInStatus, type StatusSources, statusInputOf } from './status/local-status.ts';
import { recoveryView } from './status/recovery-view.ts';
import { countsOf } from './status/trend-sample.ts';
import type { StatusInput } from './status/view-input.ts';

export class ManagerCore {
  readonly #options: ManagerCoreOptions;
  readonly #replica: Replica;
  readonly #controller = new Controller();
  readonly #submissions = new Submissions();
  readonly #unsent = new UnsentMessages(this.#controller, this.#submissions);
  readonly #alerting: Alerting;
  readonly #probeDetails = new OwnProbeDetails();
  readonly #localWork: LocalWorkHandler;
  readonly #databases: DatabaseHandler;
  readonly #disk: DiskHandler;
  readonly #localRole = new LocalRole(this.#controller.power);
  readonly #bootstrapper = new Bootstrapper();
  readonly #ring = new RingWatch();
  readonly #writers = new WriterWatch();
  readonly #reports: MemberReports;
  readonly #fitness: FitnessTests;
  readonly #freeze: Freeze;
  readonly #repair: ReportingRepair;
  readonly #outcomes = new CommandOutcomes();
  readonly #witness: WitnessHandler;
  readonly #checkpoint: Checkpoint;
  readonly #writeHold: WriteHold;
  readonly #shutdown: Shutdown;
  readonly #problems: OwnProblems;
  #reportedSeq: number;
  #nowMs = 0;
  #epochMs = 0;
  readonly #clock = new ClusterClock();
  #effects: Effects = noEffects();

  constructor(options: ManagerCoreOptions) {
    this.#options = options;
    this.#replica = new Replica(options.self, options.environment, options.recovered);
    this.#localWork = new LocalWorkHandler(options.self.name, options.checkpoint);
    this.#alerting = new Alerting(options.self.name);
    this.#checkpoint = new Checkpoint(options, this.#replica, this.#ring, this.#localWork);
    this.#writeHold = new WriteHold(this.#replica, this.#ring, options.environment);
    this.#disk = new DiskHandler(options, this.#replica.state, () => this.#isWriteHeld);
    const isLeaving = () => this.#shutdown.isRequested;
    this.#reports = new MemberReports(options.self.name, this.#replica, this.#ring, this.#disk, {
      isLeaving,
      operations: this.#localWork.operations,
    });
    this.#fitness = new FitnessTests({
      self: options.self.name,
      replica: this.#replica,
      disk: this.#disk,
      reports: this.#reports,
      launchRetries: this.#localWork.launchRetries,
    });
    this.#freeze = new Freeze(this.#replica, () => this.#repair.digest());
    this.#repair = new ReportingRepair(this.#replica, options.environment);
    this.#problems = new OwnProblems(options.self, this.#replica, this.#ring, [this.#unsent, this.#repair]);
    this.#witness = new WitnessHandler({
      ...options,
      replica: this.#replica,
      power: this.#controller.power,
      disk: this.#disk,
      isGivingUp: () => this.#isGivingUp,
      isImpaired: () => this.#impairment !== null,
      step: () => ({ nowMs: this.#nowMs, clusterMs: this.clusterMs, effects: this.#effects }),
    });
    this.#shutdown = new Shutdown({
      self: options.self.name,
      replica: this.#replica,
      localRole: this.#localRole,
      disk: this.#disk,
      witness: this.#witness,
      submit: (input) => this.#submit(input),
      isReached: () => this.#ring.links.some(({ state }) => state === 'up'),
      isSwept: () => this.#reports.isSwept,
      mayExit: () => !this.#owesPowerOn,
    });
    this.#databases = new DatabaseHandler({
      self: options.self.name,
      startId: options.startId,
      replica: this.#replica,
      mayCommit: () =>
        this.mayStartNewResources && may({ ...this.#memberView(), isFrozen: this.#freeze.isFrozen }, 'commit'),
      submit: (commandId, command) =>
        this.#submit({ type: 'submit', commandId, command, requester: { by: options.self.name, reason: '' } }),
    });
    this.#reportedSeq = reportingOf(this.#replica.state).lastSeq;
  }

  /**
   * Takes one input and returns the work that it leads to. Never throws: an exception in reporting code becomes a problem,
   * and any other freezes the cluster.
   */
  step(input: Input): Effects {
    this.#nowMs = input.nowMs;
    this.#epochMs = input.epochMs;
    this.#effects = noEffects();
    reportingUnexpectedEvents(this.#effects.bugs, () => {
      this.#replica.integrity.guard(`handling the input "${input.type}"`, () => this.#step(input));
      // The watchdog rules apply even if the step has failed.
      this.#replica.integrity.guard('using the witness', () => {
        if (this.#witness.take(input, this.#effects)) this.#noteChange();
      });
    });
    this.#replica.integrity.guard('keeping the databases', () => this.#databases.finishStep(input, this.#effects));
    this.#replica.integrity.guard('shutting down', () => this.#shutdown.finishStep(input, this.#effects));
    this.#replica.integrity.guard('preparing for a restart', () => {
      const conditions = {
        impairment: this.#impairment,
        isWriteHeld: this.#isWriteHeld,
        isLeaving: this.#shutdown.isRequested,
      };
      this.#checkpoint.finishStep(conditions, this.#nowMs, this.#effects);
    });
    this.#freeze.finishStep(this.#isDc(), this.quorate, this.#effects);
    this.#repair.finishStep(this.#nowMs, this.#effects);
    guarded(this.state, 'reporting the problems', () => this.#problems.follow(this.#effects));
    return this.#effects;
  }

  #step(input: Input): void {
    const { state } = this.#replica;
    const [revision, planned] = [state.revision, plannedRevision(state)];
    this.#take(input);
    if (this.#checkpoint.resume(this.#nowMs)) this.#noteAnnouncedRestarts();
    this.#followReplica();
    this.#followWriteHold();
    if (this.#replica.state !== state || plannedRevision(state) !== planned) this.#noteChange();
    else if (state.revision !== revision) this.#disk.noteChange(state, this.#effects);
    guarded(this.state, 'publishing the events', () => this.#publishJournal());
    guarded(this.state, 'sending alerts', () =>
      this.#alerting.follow(this.#replica, this.#isDc(), this.#epochMs, this.#effects),
    );
    this.#reports.reportRingVotes(this.#effects);
    this.#reports.reach.follow(this.#effects);
    // The details go first, so that a silence arrives with its reason.
    guarded(this.state, 'reporting the probes', () =>
      this.#probeDetails.follow(this.#replica, this.#options.self.name, this.#reports.probes.results, this.#effects),
    );
    this.#reports.probes.follow(this.#effects);
    this.#fitness.take(input, this.#effects);
    this.#reports.failUnfinishedWrites(this.#effects);
  }

  /** A manager that resumes has missed the announcements, so it takes their deadlines from the state. */
  #noteAnnouncedRestarts(): void {
    for (const { name: node, incarnation, backByMs } of this.#replica.state.nodes) {
      const restart = { type: 'restart-announced', node, incarnation, withinMs: backByMs - this.clusterMs } as const;
      if (restart.withinMs > 0) this.#controller.fencing.noteRestart(restart, this.#nowMs);
    }
  }

  #followWriteHold(): void {
    this.#writeHold.follow(this.#effects);
    this.#disk.writeHeld(this.#replica, this.#effects);
    // The hold now lasts until the peer is fenced, which may take any time.
    if (this.#writeHold.awaitedPeer()?.condition === 'lost') this.#submissions.noteMemberLost(this.#effects);
  }

  /** What this node knows about the peers that are not in the ring. */
  get absence(): Readonly<Pick<RingWatch, 'absentLinks' | 'answeringPeers'>> {
    return this.#ring;
  }

  /** The cluster time at the last input. */
  get clusterMs(): number {
    return this.#clock.read(this.state, this.#nowMs);
  }

  get #impairment(): string | null {
    return impairmentOf(this.#replica, this.#reports.fitness, this.#reports.conditions.networkFailure);
  }

  get #isGivingUp(): boolean {
    const { state, configuration } = this.#replica;
    return (
      configuration !== null &&
      isGivingUp({ state, configuration }, this.#options.self.name, this.#shutdown.isRequested)
    );
  }

  get #owesPowerOn(): boolean {
    const view = this.#planningView();
    return view !== null && owesPowerOn(view, view.self.name);
  }

  get #isWriteHeld(): boolean {
    return this.#writeHold.awaitedPeer() !== null;
  }

  #take(input: Input): void {
    switch (input.type) {
      case 'membership':
        return this.#takeMembership(input);
      case 'group':
        return this.#takeGroup(input);
      case 'message':
        this.#takeMessage({ sender: input.sender, ...input.sent, body: input.body });
        return this.#repair.takeMessage(input.body, this.#isDc(), this.#nowMs, this.#effects);
      case 'persisted':
        return this.#reports.takeWritten(input.token, null, this.#effects);
      case 'persist-failed':
        return this.#reports.takeWritten(input.token, input.reason, this.#effects);
      case 'secrets-checked':
        return this.#disk.takeSecretCheck(input, this.#replica, this.#effects);
      case 'problems':
        this.#localWork.noteProblems(input);
        return this.#problems.take(input, this.#effects);
      case 'timer':
        return this.#takeTimer(input.id);
      case 'plan':
        return this.#controller.plan(this.#controllerView(), this.#effects);
      case 'submit':
        return this.#submit(input);
      case 'shut-down':
        return this.#shutdown.request(this.#effects);
      case 'links':
        return this.#takeLinks(input);
      case 'alert-delivered':
        return this.#alerting.noteDelivered(input);
      case 'file-written':
        return this.#takeFile(input);
      case 'network-failure':
        return this.#reports.noteNetwork(input, this.#effects);
      case 'keys':
        return this.#reports.noteConditions({ keys: input.keys, retiredKeys: input.retiredKeys }, this.#effects);
      case 'pacemaker-handlers':
        return this.#reports.noteConditions({ pacemakerHandlers: input.handlers }, this.#effects);
      case 'copies':
        return this.#reports.noteConditions({ copies: [...input.copies] }, this.#effects);
      case 'client-probe':
        return this.#reports.probes.take(input, this.#nowMs);
      case 'swept':
        this.#localWork.resume(input.launched, this.#effects);
        return this.#reports.noteSwept(this.#effects);
      case 'unreadable-message':
        return this.#ring.noteUnreadable(this.#replica.nameOf(input.node), input.reason, this.#effects);
      case 'unsent':
        return this.#unsent.take(input, this.#options.self.name, this.#effects);
      case 'database':
      case 'witness-answer':
      case 'launch-tested':
      case 'exited-found':
        return;
      case 'silence':
        return this.#takeSilence(input);
      case 'kernels-answering':
        return this.#ring.noteAnswering(input.peers, this.#effects);
      case 'kernel-known':
        return this.#controller.silence.takeKernel(this.#silenceView(), input, this.#effects);
      case 'write-attributes':
        return this.#takeWrite(input);
      case 'writer-ended':
        return this.#writers.announceEnd(input.resource, this.state, this.#effects);
      case 'power-known':
        return this.#takePower(input);
      default:
        return this.#localWork.report(input, this.#replica, this.#controller, this.#effects);
    }
  }

  #takeFile(input: InputOf<'file-written'>): void {
    this.#replica.fileDigest = input.digest;
    this.#problems.file = input;
    this.#reports.noteConditions({ fileDigest: input.digest }, this.#effects);
  }

  #takeWrite(input: Input & InputOf<'write-attributes'>): void {
    if (this.#replica.inSync) this.#writers.announce(input, this.state, this.#effects);
    this.#localWork.report(input, this.#replica, this.#controller, this.#effects);
  }

  #takePower(input: InputOf<'power-known'>): void {
    if (this.#localRole.takePower(input, this.#replica, this.#nowMs, this.#effects)) return;
    this.#controller.notePower(this.#silenceView(), this.#controllerView(), input, this.#effects);
  }

  #takeMembership(input: InputOf<'membership'>): void {
    const quorum = this.#ring.takeView(input.view, this.#nowMs);
    if (this.#checkpoint.wasLeaving) this.#shutdown.request(this.#effects);
    this.#ring.noteSilence(input.silences, this.#nowMs);
    this.#localWork.fenceAgents.noteRing(input.view, this.#effects);
    this.#effects.statusChanged = true;
    if (quorum && this.#isDc()) this.#reports.observe({ quorum }, this.#effects);
    if (this.#isDc()) this.#reports.reportAbsent(this.#effects);
  }

  #takeSilence(silence: InputOf<'silence'>): void {
    const name = this.#replica.nameOf(silence.node);
    if (!silence.isSilent) this.#ring.noteHeard(name, this.#nowMs);
    if (!silence.isSilent) this.#localWork.fenceAgents.noteHeard(name, this.#effects);
    this.#controller.silence.take(this.#silenceView(), name, silence, this.#effects);
    if (!silence.isSilent) this.#controller.noteHeard(this.#controllerView(), name, this.#effects);
  }

  /** The view for checking unreachable peers, on any member. `null` unless it is in sync and may fence. */
  #silenceView(): MissedHeartbeatView | null {
    const { configuration, state, partitionRole, inSync } = this.#replica;
    if (
      !inSync ||
      !configuration ||
      !may({ state, configuration, partitionRole, quorate: this.quorate }, 'query-power')
    )
      return null;
    return { self: this.#options.self, state, configuration, nowMs: this.#nowMs };
  }

  #takeGroup({ configuration, silences }: InputOf<'group'>): void {
    this.#ring.noteSilence(silences, this.#nowMs);
    this.#replica.noteConfiguration(configuration);
    this.#writers.noteLeft(configuration.left.map(({ node }) => this.#replica.nameOf(node)));
    if (configuration.left.length > 0) this.#submissions.noteMemberLost(this.#effects);
    this.#effects.statusChanged = true;
    // A transitional configuration is always followed by a regular one, which defines the new membership.
    if (configuration.kind === 'transitional') return;
    const self = configuration.members.find((member) => member.node === this.#options.self.id);
    this.#ring.formerNodes.listen(this.#replica);
    this.#replica.takeMembers(configuration, {
      incarnation: self?.incarnation ?? 0,
      absent: this.#ring.absent(this.#replica.roster, configuration, this.#replica.departures),
      silentMs: this.#ring.silence(),
    });
    this.#freeze.noteEpoch();
    this.#unsent.noteEpoch();
    this.#ring.unreadablePeers.clear();
    this.#controller.noteEpoch(this.#effects);
  }

  #takeMessage(envelope: Envelope): void {
    const { sender, body } = envelope;
    if (this.#controller.unfit.takeMessage(this.#replica.nameOf(sender.node), body, this.#nowMs)) this.#noteChange();
    if (isNote(body)) return this.#takeNote(sender.node, body);
    this.#freeze.takeMessage(envelope, this.#effects);
    this.#replica.takeMessage(envelope);
    // This message can change the failover readiness in the status, although it causes no new plan.
    this.#effects.statusChanged ||= body.type === 'incidents';
    this.#followReplica();
    // Probe results and problems change no plan, but the DC reviews them when it plans.
    if (body.type === 'probed' || body.type === 'probe-details' || body.type === 'problems') this.#noteChange();
    if (sender.node === this.#options.self.id) this.#controller.noteDelivery(body, this.#effects);
  }

  #takeNote(sender: number, note: Note): void {
    if (note.type === 'writing' && this.#writers.take(this.#replica.nameOf(sender), note, this.#nowMs, this.#effects))
      this.#noteChange();
    if (note.type === 'contact') this.#writeHold.takeContact(note.contact, this.#effects);
    if (note.type === 'holder-seen' && sender !== this.#options.self.id)
      this.#localWork.holder.take(note, this.#effects);
  }

  /** Carries out the consequences of the applied messages, in order. */
  #followReplica(): void {
    const view = this.#memberView();
    for (const consequence of this.#replica.consequences.splice(0)) this.#follow(consequence, view);
    if (this.#replica.isPrimary) this.#submissions.review(view, this.#effects);
  }

  #follow(consequence: Consequence, view: SubmissionView): void {
    switch (consequence.type) {
      case 'send':
        this.#effects.send.push(consequence.body);
        return;
      case 'agreement':
        return this.#takeAgreement(consequence);
      case 'adopted':
        this.#effects.agents.push({ type: 'cancel-all-recurring' });
        return;
      case 'in-sync':
        this.#disk.storeTerms(this.#replica, this.#effects);
        return this.#reports.noteInSync(this.#effects);
      case 'wait-ended':
        this.#effects.endWaitForAll = true;
        return;
      case 'restart-announced':
        return this.#controller.fencing.noteRestart(consequence, this.#nowMs);
      case 'leave-begun':
      case 'shut-down':
        return this.#shutdown.take(consequence, this.#effects);
      case 'refused':
        this.#bootstrapper.noteRefused(consequence.commandId, this.#effects);
        return this.#submissions.take(consequence, view, this.#effects);
      case 'accepted':
        guarded(view.state, 'following a command', () => this.#outcomes.noteAccepted(view.state, consequence));
        return this.#submissions.take(consequence, view, this.#effects);
      case 'written':
      case 'state-written':
        return this.#submissions.take(consequence, view, this.#effects);
      case 'component-changed':
        this.#submissions.take(consequence, view, this.#effects);
        return this.#disk.take(consequence, this.#replica, this.#effects);
      case 'write':
        if (requestSecretCheck(this.#ownContext(), consequence.commandId, this.#effects)) return;
        return this.#disk.take(consequence, this.#replica, this.#effects);
      case 'snapshot':
      case 'diverged':
      case 'terms-changed':
      case 'restart-continued':
      case 'configuration-changed':
        return this.#disk.take(consequence, this.#replica, this.#effects);
      default:
        return this.#localWork.take(consequence, this.#replica, this.#nowMs, this.#effects);
    }
  }

  #takeAgreement({ agreement, commandId }: ConsequenceOf<'agreement'>): void {
    const { name } = this.#options.self;
    const isExcluded =
      agreement.kind !== 'waiting' && (agreement.partitionRole === 'non-primary' || !agreement.inSync.includes(name));
    const isRefused = agreement.refused.some((entry) => entry.name === name);
    if (isExcluded && !isRefused) this.#submissions.abandon(commandId, this.#effects);
    this.#localRole.takeAgreement(agreement, this.#replica.state, name, this.#effects);
  }

  /** Every component sees every timer, and ignores those that it has not armed. */
  #takeTimer(id: string): void {
    this.#freeze.takeTimer(id, this.#isDc(), this.#effects);
    this.#repair.takeTimer(id, this.#effects);
    this.#localRole.takeTimer(id, this.#replica, this.#nowMs, this.#effects);
    this.#disk.takeTimer(id, this.#replica, this.#effects);
    this.#localWork.takeTimer(id, this.#replica, this.#effects);
    this.#submissions.takeTimer(id, this.#effects);
    guarded(this.state, 'reporting the problems', () => this.#problems.takeTimer(id, this.#effects));
    this.#unsent.takeTimer(id, this.#effects);
    this.#reports.reach.takeTimer(id);
    this.#reports.probes.takeTimer(id);
    guarded(this.state, 'sending alerts', () => this.#alerting.takeTimer(id));
    this.#checkpoint.takeTimer(id, this.#nowMs, this.#effects);
    if (this.#writeHold.takeTimer(id, this.#effects) || this.#writers.takeTimer(id)) this.#noteChange();
    if (this.#bootstrapper.takeTimer(id)) this.#bootstrap();
    this.#controller.silence.takeTimer(this.#silenceView(), id, this.#effects);
    this.#controller.takeTimer(this.#controllerView(), id, this.#effects);
  }

  /** Reacts to a change of the replicated state. */
  #noteChange(): void {
    this.#effects.statusChanged = true;
    this.#disk.noteChange(this.#replica.state, this.#effects);
    if (this.#replica.inSync) this.#localRole.follow(this.#replica.state, this.#options.self.name, this.#effects);
    this.#localWork.follow(this.#replica, this.#effects);
    this.#controller.takeover.follow(this.#replica.state, this.#nowMs);
    this.#controller.absences.reconcile(this.#replica.state, this.#replica.configuration, this.#nowMs, this.#effects);
    if (!this.#isDc()) return;
    this.#reports.reportAbsent(this.#effects);
    this.#bootstrap();
    this.#controller.noteChange(this.#controllerView(), this.#effects);
  }

  #bootstrap(): void {
    if (this.#isDc()) this.#bootstrapper.propose(this.#replica, this.#options.self, this.#effects);
  }

  #isDc(): boolean {
    return this.#localRole.state === 'dc' && this.#replica.inSync;
  }

  /** Whether the members have quorum, or an operator has forced them to continue without it. */
  get quorate(): boolean {
    return (this.#ring.quorate || this.#replica.isRecovered) && !this.#witness.hasLostQuorum;
  }

  /** The context in which a message from this member would be applied now. */
  #ownContext(): ApplyContext {
    const clock = wallClock(this.#replica.configuration, this.#epochMs);
    return this.#replica.context({ name: this.#options.self.name, ...clock });
  }

  #controllerView(): ControllerView | null {
    return this.#isDc() ? this.#planningView() : null;
  }

  #planningView(): ControllerView | null {
    const { state, configuration, epoch, inSync } = this.#replica;
    if (!inSync || !configuration) return null;
    return {
      ...this.#memberView(),
      self: this.#options.self,
      epoch,
      configuration,
      nowMs: this.#nowMs,
      writers: this.#writers.writers,
      quorumLostMs: this.#ring.quorumLostMs,
      detectionSkewMs: this.#ring.detectionSkewMs,
      agreedHolder: this.#localWork.holder.agreedIn(state),
      together: this.#localWork.holder.basisIn(state),
      mayPeerResume: this.#isWriteHeld,
      lacksStatus: (device, target) => this.#localWork.powerChecks.lacksStatus(device, target),
      silentMs: (name) => this.#ring.silentForMs(name, this.#nowMs),
      contactAtMs: (name) => this.#ring.contactAtMs(name, this.#nowMs),
      isGivingUp: () => this.#isGivingUp,
      ownImpairment: this.#impairment ?? this.#checkpoint.impairment,
      silenceSince: (service, sinceMs) =>
        this.#reports.probes.silenceSince(service, this.#nowMs + sinceMs - this.clusterMs),
      isFrozen: this.#freeze.isFrozen,
      idPrefix: `${this.#options.self.name}-${this.#options.startId}`,
    };
  }

  /** What the driver of a database must know for an operation, or `null` if the resource instance is no database. */
  databaseContext(resource: string): DatabaseContext | null {
    return this.#databases.contextOf(resource);
  }

  /** Runs the planner and discards the result; see `dc/controller.ts`. */
  warmUpPlanner(): void {
    const view = this.#planningView();
    if (view) warmUpPlanner(view);
  }

  #memberView(): SubmissionView {
    const { state, configuration, partitionRole, inSync } = this.#replica;
    return {
      state,
      configuration,
      partitionRole,
      epochMs: this.#epochMs,
      clusterMs: this.clusterMs,
      quorate: this.quorate,
      isRecovered: this.#replica.isRecovered && this.#replica.isPrimary,
      ready: inSync && isNodeOnline(state, this.#options.self.name),
      reason: this.#localRole.reason(inSync),
      schedule: this.#options.environment.schedule,
      // A pause that the timing tolerates must neither cause an alert nor end an acknowledgment.
      problems: () => localStatus({ ...this.#statusSources(), unresponsive: [] }).verdict.problems,
    };
  }

  get #isWaiting(): boolean {
    return this.#replica.round?.agreement?.kind === 'waiting' && this.state.committed.bootstrap !== null;
  }

  #submit({ commandId, command, requester: { credential, ...requester } }: InputOf<'submit'>): void {
    if (this.#freeze.takeCommand(commandId, command, this.#effects)) return;
    const { epoch } = this.#replica;
    // Waiting members apply no commands, so `recover` is sent as the message that ends the wait.
    const endsWait = command.type === 'recover' && this.#isWaiting;
    const refusal = endsWait
      ? recoveryRefusal(this.#ownContext(), command.confirm)
      : refusalBeforeSending(this.#memberView(), command, this.#ownContext());
    if (refusal) {
      this.#effects.replies.push({ commandId, refusal });
      return;
    }
    this.#submissions.begin(commandId);
    const { utcOffsetMs } = wallClock(this.#replica.configuration, this.#epochMs);
    const optional = { ...(credential && { credential }), ...(utcOffsetMs !== undefined && { utcOffsetMs }) };
    this.#effects.send.push(
      endsWait
        ? { type: 'continue', epoch, recovery: { commandId } }
        : { type: 'command', commandId, command, requester, ...optional },
    );
  }

  #takeLinks(input: InputOf<'links'>): void {
    if (this.#ring.takeLinks(input)) this.#effects.statusChanged = true;
    this.#ring.formerNodes.take(input.conflictingPeers, this.#replica, this.#effects);
    this.#reports.reportLinks(this.#effects);
  }

  #publishJournal(): void {
    const fresh = entriesAfter(this.#replica.state, this.#reportedSeq);
    this.#reportedSeq = reportingOf(this.#replica.state).lastSeq;
    this.#effects.journal.push(...fresh.map(renderEntry));
  }

  /** The status as this node sees it, at the time of the last input. */
  status(): StatusView {
    return localStatus(this.#statusSources());
  }

  names(): ReturnType<typeof namesInStatus> {
    return namesInStatus(this.#replica, this.#options.self);
  }

  /**
   * The recent recovery of the service that a response to the client probe confirms. Another node's response may have ended
   * the incident already, but this node's probe must still learn that its failures were an outage.
   */
  recoveredMs(service: string): number | null {
    const read = () => findIncident(reportingOf(this.state).incidents, service)?.recoveredMs ?? null;
    return guarded(this.state, 'reading an incident', read);
  }

  sample(): TrendSample {
    return { ...countsOf(this.#replica.state, this.#replica.inSync), links: this.#ring.links };
  }

  /** What an operator must know before confirming that absent nodes are off. The shell adds their reachability. */
  recovery(): Recovery {
    return recoveryView(this.statusInput(), [...(this.#replica.round?.summaries.values() ?? [])]);
  }

  /** The data from which every status view is built. */
  statusInput(): StatusInput {
    return statusInputOf(this.#statusSources());
  }

  #inGracePeriod(): readonly string[] {
    const view = this.#replica.configuration?.fencing.enabled === false ? this.#planningView() : null;
    return view ? [...this.#controller.takeover.remaining(view).keys()] : [];
  }

  #statusSources(): StatusSources {
    return {
      ...this.#options,
      epochMs: this.#epochMs,
      clusterMs: this.clusterMs,
      model: () => this.schedulerModel(),
      inGracePeriod: this.#inGracePeriod(),
      unresponsive: this.#ring.unresponsive,
      replica: this.#replica,
      localRole: this.#localRole,
      ring: this.#ring,
      reports: this.#reports,
      freeze: this.#freeze,
      witness: this.#witness,
      ownProblems: this.#problems.list,
    };
  }

  /** The scheduler's model of the cluster, or `null` while this member does not have the current state. */
  schedulerModel(): ClusterModel | null {
    const { configuration, inSync } = this.#replica;
    if (configuration === null || !inSync) return null;
    return forAnyReader(() => clusterModel({ ...this.#memberView(), configuration, writers: this.#writers.writers }));
  }

  /** The input for a dry run of a command. */
  dryRunBasis(): DryRunBasis {
    const frozenBy = this.#freeze.isFrozen ? this.#freeze.warnings() : null;
    return dryRunBasisOf(this.#ownContext(), { ...this.#memberView(), isWaiting: this.#isWaiting, frozenBy });
  }

  /** Whether a resource may be running on this node. True if this member cannot know. */
  mayRunSomething(): boolean {
    const { state, configuration, inSync } = this.#replica;
    const { name } = this.#options.self;
    if (this.fault !== null) return true;
    return !inSync || !isNodeOnline(state, name) || mayRunSomething(state, configuration, name);
  }

  configurationDocument(): { readonly version: number; readonly digest: string; readonly document: string } {
    const { version, document } = this.#replica.state.committed;
    return { version: version?.sequence ?? 0, digest: version?.digest ?? '', document };
  }

  /** The outcome of the command whose event log entry is `seq`. */
  outcomeOf(seq: number, isUnchanged = false, command?: ClusterCommand): CommandOutcome {
    const isDefeated = this.#witness.view.defeat !== null;
    return this.#outcomes.outcomeOf(seq, { ...this.#memberView(), isDefeated }, isUnchanged, command);
  }

  /** The current configuration, or `null` while this member does not know it. */
  get configuration(): ClusterConfiguration | null {
    return this.#replica.configuration;
  }

  /** Whether it may start resources that did not run here, as a durable, online member of the primary partition. */
  get mayStartNewResources(): boolean {
    const { isPrimary, state, configuration } = this.#replica;
    const { name } = this.#options.self;
    const isCaughtUp = isNodeOnline(state, name);
    return isPrimary && isCaughtUp && configuration !== null && isMembershipDurableFor(state, configuration, name);
  }

  /** The ids of the previous manager's operations that the sweep must spare. Read this before the first step. */
  get inheritedOperations(): readonly string[] {
    return this.#localWork.operations.running.map(({ operationId }) => operationId);
  }

  /** Why this member cannot trust its replica, or `null`. */
  get fault(): Replica['integrity']['fault'] {
    return this.#replica.integrity.fault;
  }

  /** The replicated state. Callers must not modify it. */
  get state(): Readonly<ClusterState> {
    return this.#replica.state;
  }
}

/**
 * The manager's I/O shell: connects the core to the ring, the disk, the agents and API callers. It feeds inputs to the
 * core one at a time and carries out the effects in their specified order. It makes no cluster decisions.
 */

import { join } from 'node:path';
import type { DatabasePort } from '@nyx/agents/contract';
import { type ClusterConfiguration, type KnownAgents, primitiveOf } from '@nyx/config';
import type {
  ClusterCommand,
  ClusterService,
  CommandAcceptance,
  CommandOutcome,
  CommandPlan,
  ConfigurationRevision,
  DeviceTest,
  JoiningNode,
  JournalEntry,
  MonitoringView,
  NodeFiles,
  NodeProblem,
  PlannedCommand,
  Recovery,
  RevisionWithDocument,
  RingOperations,
  SecretUse,
  ServiceCheck,
  Simulation,
  SimulationRequest,
  StatusView,
  Submitter,
  WhatIfAnswer,
  WhyAnswer,
  WhyNotAnswer,
} from '@nyx/contract';
import { forAnyReader, type MonotonicClock, NyxError, t, type WallClock } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { type ClusterModel, schedule } from '@nyx/scheduler';
import type { ProgramAnswer, ProgramCall } from '../agent-programs/program-call.ts';
import type { DatabaseWork, Effects, InputBody } from '../effects.ts';
import { cachingEnvironment, Readings } from '../environment.ts';
import { clusterHistory } from '../history/cluster-history.ts';
import { ManagerCore } from '../manager-core.ts';
import type { DryRunBasis } from '../member/dry-run.ts';
import { SETTINGS_SOURCE } from '../member/reporting/own-problems.ts';
import type { AlertPort, ClientPort, NetworkEvidencePort, ReplicationPort } from '../ports.ts';
import { QueryWorker, rejectIfInvalid } from '../query-worker/index.ts';
import { nameOfId } from '../replicated/apply/names.ts';
import type { PacemakerHandler } from '../replicated/messages/agent-messages.ts';
import { guarded } from '../replicated/reporting/guard.ts';
import { entriesAfter, eventsWithOutages, reportingOf } from '../replicated/reporting/journal.ts';
import { goneNames } from '../replicated/state/cluster-state.ts';
import { documentRevisions, type KeptDocument } from '../replicated/state/document-revisions.ts';
import { renderEntry } from '../reporting/catalog.ts';
import { LocalServices } from '../status/local-services.ts';
import { monitoringView } from '../status/monitoring-view.ts';
import { nonMembers } from '../status/recovery-view.ts';
import { secretUses } from '../status/secret-uses.ts';
import { withRecoveryAdvice } from '../status/stranded-volumes.ts';
import { whatIfQuestion } from '../status/witness-what-if.ts';
import { type SavedCluster, savedCluster } from '../storage/saved-cluster.ts';
import { watchAbsentKernels } from './absent-kernels.ts';
import { type AdmissionHost, admitNode, previewAdmission } from './admit-node.ts';
import { AgentPrograms } from './agent-programs.ts';
import { AgentRunner, type AgentRunnerPorts } from './agent-work.ts';
import { Alerts } from './alerts.ts';
import { awaitOutcome } from './await-outcome.ts';
import { CheckpointFiles } from './checkpoint-files.ts';
import { ClusterUsers } from './cluster-users.ts';
import { compileNextSchema } from './codec.ts';
import { cachedRedaction, revisionAt } from './configuration-history.ts';
import { configurationQueries, fileQueries } from './configuration-queries.ts';
import { DiskWriter } from './disk-writer.ts';
import { watchFreeSpace } from './free-space.ts';
import { addressConflict, fullDisk, undeliveredAlerts } from './host-problems.ts';
import { useLocalData } from './local-data.ts';
import { LocalFile } from './local-file.ts';
import { LocalSync } from './local-sync.ts';
import { type Origin, type OriginOptions, readOrigin } from './origin.ts';
import { PendingCommands } from './pending-commands.ts';
import { PromotionClaims } from './promotion-claims.ts';
import { previousDocument, withBase } from './proposed-change.ts';
import { refuseUnlessSilent, sharedProbes, withAnswers, withProbeRefusals } from './recovery.ts';
import { RingSession } from './ring-session.ts';
import type { StateStore } from './state-store.ts';
import { Timers } from './timers.ts';
import { WitnessRunner, type WitnessRunnerPorts } from './witness-work.ts';

export interface ManagerOptions extends AgentRunnerPorts, WitnessRunnerPorts, OriginOptions {
  /** A connected ring client. The caller is responsible for closing it. */
  readonly ring: RingClient;
  readonly alerts: AlertPort;
  readonly network: NetworkEvidencePort;
  readonly replication: ReplicationPort;
  readonly databases: DatabasePort;
  readonly clients: ClientPort;
  readonly clock: MonotonicClock;
  readonly wallClock: WallClock;
  /** The entry module of the query worker thread. It must call `serveQueries`. */
  readonly queryWorkerProgram: URL;
  /** Loads the metadata of this host's agents. If absent, validation skips the agent checks. */
  readonly agentsOf?: (names: readonly string[]) => Promise<KnownAgents>;
  /** Asks the hosts for their IP addresses, by node ID. If absent, validation knows only the addresses of the links. */
  readonly askAddresses?: () => Promise<ReadonlyMap<number, { readonly addresses: readonly string[] }>>;
  /** Warns all users who are logged in on this host. */
  readonly broadcast?: (text: string) => void;
}

/** Why a manager stopped. */
export interface ManagerEnd {
  /** `left`: graceful shutdown. `unclean`: shutdown that may have left resources running. `restart`: the manager must be restarted. */
  readonly kind: 'left' | 'unclean' | 'ring-lost' | 'restart' | 'stopped';
  readonly reason: string;
}

export interface RunningManager extends ClusterService {
  /** Resolves when the manager has stopped. The caller should then exit the process. */
  readonly ended: Promise<ManagerEnd>;
  /** Returns the committed configuration, or `null` before the cluster is bootstrapped. */
  configuration(): ClusterConfiguration | null;
  /** Returns the part of the state that a backup has. It contains the password hashes. */
  savedCluster(): SavedCluster;
  /** Runs a Pacemaker-compatible command for an agent (`docs/reference/agent-programs.md`). Never rejects. */
  answerProgram(call: ProgramCall): Promise<ProgramAnswer>;
  /** Records the result of a manual fence device test as a health check, on all members. */
  noteDeviceTest(test: DeviceTest): void;
  /** Reports that a test alert has reached the recipient, so that its queued alerts follow at once. */
  noteAlertTest(alert: string): void;
  /** Returns everything that needs a secret, or `null` before the cluster is bootstrapped. */
  secretUses(): readonly SecretUse[] | null;
  /** Gives the current values of their secrets to this node's recurring monitors and device checks. Starts and stops nothing. */
  refreshSecrets(): void;
  /** Replaces the problems that `source`, a part of this node, has found. They appear in the verdict of every member. */
  reportProblems(source: string, problems: readonly NodeProblem[]): void;
  /** Shuts this node down, even if that causes an outage. `ended` resolves in bounded time. */
  shutDown(): void;
  /** Reports the digests of the keys in this node's key file, and of those that a replaced host has. */
  noteKeys(keys: string[], retiredKeys: string[]): void;
  /** Returns the names of the peers outside the ring whose kernels answer. */
  answeringPeers(): readonly string[];
  /** Reports all DRBD handlers on this host that need Pacemaker. */
  notePacemakerHandlers(handlers: PacemakerHandler[]): void;
  /** Stops the manager immediately. Resources on this node keep running. */
  stop(): Promise<void>;
}

/** Starts the manager. Throws a `NyxError` if the configuration file or the state directory is unusable. */
export async function startManager(options: ManagerOptions): Promise<RunningManager> {
  const manager = new Manager(options, await readOrigin(options));
  await manager.begin();
  return manager;
}

class Manager implements RunningManager {
  readonly ended: Promise<ManagerEnd>;
  readonly ring: RingOperations;
  readonly users: ClusterUsers;
  readonly #end = Promise.withResolvers<ManagerEnd>();
  readonly #ending = new AbortController();
  readonly endSignal = this.#ending.signal;
  readonly #options: ManagerOptions;
  readonly #core: ManagerCore;
  readonly #session: RingSession;
  readonly #disk: DiskWriter;
  readonly #checkpoint: CheckpointFiles;
  readonly #agents: AgentRunner;
  readonly #witness: WitnessRunner;
  readonly #alerts: Alerts;
  readonly #programs: AgentPrograms;
  readonly #promotionClaims: PromotionClaims;
  readonly #timers = new Timers((id) => this.#feed({ type: 'timer', id }));
  readonly #localFile: LocalFile;
  readonly #localSync: LocalSync;
  readonly #queryWorker: QueryWorker;
  readonly #store: StateStore;
  readonly #readings = new Readings();
  readonly #services = new LocalServices();
  readonly #statusListeners = new Set<() => void>();
  readonly #eventListeners = new Set<(entry: JournalEntry) => void>();
  readonly #commands: PendingCommands;
  readonly #probes = sharedProbes((addresses) => this.#options.network.answersOf(addresses));
  readonly redactDocument = cachedRedaction((text, caller) =>
    this.#queryWorker.ask(caller, 'redactDocument', () => [text]),
  );
  readonly #self: Submitter;
  readonly #coolDown: () => void;
  #watches: readonly (() => void)[] = [];
  readonly #initial: AdmissionHost['initial'];
  #planQueued = false;
  #statusQueued = false;

  constructor(options: ManagerOptions, { settings, store, boot, file, recovered, witnessIdentity, version }: Origin) {
    this.#options = options;
    this.#store = store;
    this.#initial = { ...settings, document: file.document };
    this.ended = this.#end.promise;
    this.ring = ringOperations(options.ring);
    const startId = Buffer.from(options.random.bytes(4)).toString('hex');
    const roster = settings.nodes.map(({ name, id, votes }) => ({ name: name as string, id: id as number, votes }));
    const identity = { name: settings.self as string, id: roster.find(({ name }) => name === settings.self)?.id ?? 0 };
    this.#self = { by: identity.name, reason: '' };
    const { twoNode, waitForAll } = settings.quorum;
    const local = { shared: settings.shared, ringPort: settings.ports.ring, twoNode, waitForAll };
    this.#checkpoint = new CheckpointFiles(options.runDirectory, options.clock, options.log);
    this.#core = new ManagerCore({
      self: { ...identity, roster, boot, file, ...local, witnessIdentity },
      cluster: settings.cluster,
      startId,
      environment: { ...cachingEnvironment(schedule, this.#readings), nyxVersion: version },
      recovered,
      checkpoint: this.#checkpoint.read(),
      divergedDirectory: join(options.stateDirectory, 'diverged'),
    });
    this.users = new ClusterUsers(this.#core.state.committed);
    const feed = (input: InputBody): void => this.#feed(input);
    this.#commands = new PendingCommands(startId, feed);
    this.#session = new RingSession(
      options.ring,
      feed,
      (id) => nameOfId(id, this.#core.configuration, roster),
      () => ({ epochMs: options.wallClock.epochMs(), clusterMs: this.#core.clusterMs }),
      options.log,
      async () => feed({ type: 'network-failure', failure: await options.network.impairment() }),
    );
    this.#disk = new DiskWriter(store, feed, options.log);
    const heardMsAgo = (name: string): Promise<number | null> => this.#session.heardMsAgo(name);
    const replicaOf = (resource: string) => this.#promotionClaims.replicaOf(resource);
    const databaseOf = (resource: string) => this.#core.databaseContext(resource);
    const monitorUrlOf = (resource: string) => {
      const { configuration } = this.#core;
      return configuration ? primitiveOf(configuration, resource)?.primitive.monitorUrl : undefined;
    };
    const ports = { ...options, heardMsAgo, replicaOf, databaseOf, monitorUrlOf };
    this.#agents = new AgentRunner(ports, identity, feed, options.log);
    this.#witness = new WitnessRunner(options, feed);
    const submit = this.submit.bind(this);
    this.#promotionClaims = new PromotionClaims({ ...options, self: identity.name, core: this.#core, submit });
    this.#programs = new AgentPrograms({
      self: identity,
      cluster: settings.cluster,
      core: this.#core,
      service: this,
      promotionClaims: this.#promotionClaims,
      executor: options.executor,
      feed,
    });
    this.#queryWorker = new QueryWorker(options.queryWorkerProgram);
    this.#localFile = new LocalFile({
      ...options.configurationFile,
      ...fileQueries(this.#readings, this.#queryWorker, identity.name, () => goneNames(this.#core.state)),
      onDigest: (digest, differs) => feed({ type: 'file-written', digest, differs }),
      log: options.log,
    });
    const onProblems = this.reportProblems.bind(this, SETTINGS_SOURCE);
    this.#localSync = new LocalSync({ ...options, self: identity.name, file: this.#localFile, settings, onProblems });
    this.#alerts = this.#makeAlerts(options, identity.name);
    this.#coolDown = keepWarm(() => this.#core.warmUpPlanner());
    options.network.onImpairment((failure) => feed({ type: 'network-failure', failure }));
    options.replication.onChange((copies) => feed({ type: 'copies', copies }));
  }

  #makeAlerts({ alerts, resolveSecret, wallClock, log }: ManagerOptions, self: string): Alerts {
    return new Alerts({
      sender: alerts,
      resolveSecret,
      configured: () => this.#core.configuration?.alerts ?? null,
      onDelivered: (alert, seq) => this.#feed({ type: 'alert-delivered', alert, seq }),
      onDeliveryError: (reason) => this.reportProblems('alerts', undeliveredAlerts(self, reason)),
      wallClock,
      log,
    });
  }

  async begin(): Promise<void> {
    // The sweep comes first, because a leftover fence agent can switch a node's power at any moment.
    void this.#sweep();
    this.#options.clients.listen({
      onChange: (change) => this.#feed({ type: 'client-probe', ...change }),
      recoveredMs: (service) => this.#core.recoveredMs(service),
    });
    this.#options.databases.listen({
      onFacts: (resource, facts) => this.#feed({ type: 'database', resource, event: { type: 'facts', facts } }),
      onProgress: (resource, progress) =>
        this.#feed({ type: 'database', resource, event: { type: 'progress', progress } }),
    });
    const { node, network, stateDirectory, runDirectory } = this.#options;
    network.watchConflicts((conflicts) => {
      const problems = conflicts.map((conflict) => addressConflict(node, conflict));
      this.reportProblems('addresses', problems);
    });
    const { ended } = await this.#session.begin();
    this.#watches = [
      watchAbsentKernels(
        network,
        () => this.#core.absence.absentLinks,
        (peers) => this.#feed({ type: 'kernels-answering', peers }),
      ),
      watchFreeSpace(stateDirectory, (path) => this.reportProblems('disk', fullDisk(node, path))),
      watchFreeSpace(runDirectory, (path) => {
        this.#checkpoint.isDirectoryFull = path !== null;
        this.reportProblems('run', fullDisk(node, path));
      }),
    ];
    void ended.then((error) => this.#finish({ kind: 'ring-lost', reason: error.message }));
  }

  answeringPeers(): readonly string[] {
    return this.#core.absence.answeringPeers;
  }

  async #sweep(): Promise<void> {
    const launched = await this.#options.executor.sweepLeftovers(this.#core.inheritedOperations).catch((error) => {
      this.#options.log.log('warn', 'could not check for leftover agent processes', { reason: String(error) });
      return [];
    });
    this.#feed({ type: 'swept', launched });
  }

  #feed(input: InputBody): void {
    if (this.endSignal.aborted) return;
    const { clock, wallClock } = this.#options;
    this.#services.noteInput(input, clock.nowMs());
    forAnyReader(() =>
      this.#carryOut(this.#core.step({ nowMs: clock.nowMs(), epochMs: wallClock.epochMs(), ...input })),
    );
  }

  #carryOut(effects: Effects): void {
    for (const write of effects.checkpoint) this.#checkpoint.write(write);
    for (const write of effects.writes) this.#disk.write(write);
    const unsent = effects.send.flatMap((body) => this.#session.send(body) ?? []);
    for (const timer of effects.timers) {
      if (timer.type === 'arm') this.#timers.arm(timer.id, timer.delayMs);
      else this.#timers.cancel(timer.id);
    }
    // Before starting resources, tell the ring process, so that the watchdog already protects them.
    if (effects.statusChanged || effects.agents.length > 0) this.#session.tellOccupied(this.#core.mayRunSomething());
    for (const work of effects.witness) this.#witness.carryOut(work);
    for (const work of effects.agents) this.#services.noteWork(work, this.#options.clock.nowMs());
    this.#agents.setObserving(this.#core.configuration?.observing !== undefined);
    for (const work of effects.agents) this.#agents.carryOut(work);
    for (const work of effects.databases) void this.#orderDatabase(work);
    for (const { id, incarnation } of effects.fenced) void this.#session.reportFenced(id, incarnation);
    for (const { id, incarnation } of effects.evicted) void this.#session.giveUp(id, incarnation);
    if (effects.endWaitForAll) void this.#session.endWaitForAll();
    this.users.take(this.#core.state.committed);
    for (const reply of effects.replies) this.#commands.take(reply);
    this.#programs.take(effects.attributesWritten);
    this.#promotionClaims.noteFencedNodes();
    guarded(this.#core.state, 'queuing alerts', () => effects.alerts && this.#alerts.setPending(effects.alerts));
    for (const entry of effects.journal) this.#publish(entry);
    for (const bug of effects.bugs) this.#options.log.log('error', 'found a bug in Nyx; please report it', { bug });
    if (effects.reportingFailure)
      this.#options.log.log('error', 'found a bug in Nyx; please report it', { ...effects.reportingFailure });
    for (const text of effects.broadcasts) this.#options.broadcast?.(text);
    this.#localSync.apply(this.#core.configuration, () => this.#revisions());
    if (effects.planWanted) void this.#queuePlan();
    if (effects.statusChanged) this.#queueStatus();
    if (effects.leave) void this.#leave();
    if (effects.uncleanExit !== null) this.#finish({ kind: 'unclean', reason: effects.uncleanExit });
    if (effects.restart !== null) this.#finish({ kind: 'restart', reason: effects.restart });
    for (const input of unsent) this.#feed(input);
  }

  async #orderDatabase({ resource, order, context }: DatabaseWork): Promise<void> {
    const end = await this.#options.databases.carryOut(resource, order, context);
    this.#feed({ type: 'database', resource, event: { type: 'order-ended', order, end } });
  }

  #publish(entry: JournalEntry): void {
    const { seq, kind, node, resource, cause } = entry;
    this.#options.log.log('info', entry.message, { event: seq, kind, about: node, resource, cause });
    for (const listener of this.#eventListeners)
      guarded(this.#core.state, 'publishing an event', () => listener(entry));
  }

  /** Schedules one scheduler run after pending messages and events, so that a burst of results causes only one run. */
  async #queuePlan(): Promise<void> {
    if (this.#planQueued) return;
    this.#planQueued = true;
    await this.#session.sent();
    setImmediate(() => {
      this.#planQueued = false;
      this.#feed({ type: 'plan' });
    });
  }

  #queueStatus(): void {
    if (this.#statusQueued || this.#statusListeners.size === 0) return;
    this.#statusQueued = true;
    setImmediate(() => {
      this.#statusQueued = false;
      if (this.endSignal.aborted) return;
      for (const listener of this.#statusListeners) guarded(this.#core.state, 'publishing the status', listener);
    });
  }

  async #leave(): Promise<void> {
    try {
      await this.#session.leaveCluster();
      this.#finish({
        kind: 'left',
        reason: t`all managed resources on this node have stopped, and the node is leaving the cluster`,
      });
    } catch (error) {
      this.#finish({
        kind: 'ring-lost',
        reason: t`could not ask the local ring process to leave the cluster: ${String(error)}`,
      });
    }
  }

  #finish(end: ManagerEnd): void {
    if (this.endSignal.aborted) return;
    this.#ending.abort();
    this.#timers.close();
    this.#coolDown();
    this.#session.close();
    this.#witness.close();
    this.#alerts.close();
    this.#promotionClaims.close();
    this.#localFile.close();
    this.#localSync.close();
    for (const stop of this.#watches) stop();
    this.#queryWorker.close();
    this.#commands.close(end.reason);
    this.#end.resolve(end);
  }

  shutDown(): void {
    this.#feed({ type: 'shut-down' });
  }

  async stop(): Promise<void> {
    this.#finish({ kind: 'stopped', reason: t`a stop was requested` });
    await this.#disk.settled();
    await this.#store.close();
  }

  answerProgram(call: ProgramCall): Promise<ProgramAnswer> {
    return this.#programs.answer(call);
  }

  noteAlertTest(alert: string): void {
    this.#alerts.noteReachable(alert);
  }

  noteDeviceTest(test: DeviceTest): void {
    this.#feed({ type: 'device-tested', ...test });
  }

  secretUses(): readonly SecretUse[] | null {
    const { state, configuration } = this.#core;
    // A resource that waits for a removal is not in the effective configuration yet.
    const committed = state.removal && this.#readings.readDocument(state.committed.document, '');
    return configuration && secretUses(state, configuration, committed?.ok ? committed.configuration : configuration);
  }

  refreshSecrets(): void {
    void this.#agents.refreshSecrets();
  }

  reportProblems(source: string, problems: readonly NodeProblem[]): void {
    this.#feed({ type: 'problems', source, problems });
  }

  noteKeys(keys: string[], retiredKeys: string[]): void {
    this.#feed({ type: 'keys', keys, retiredKeys });
  }

  notePacemakerHandlers(handlers: PacemakerHandler[]): void {
    this.#feed({ type: 'pacemaker-handlers', handlers });
  }

  status(): StatusView {
    return this.#core.status();
  }

  readonly names: ClusterService['names'] = () => this.#core.names();

  readonly sample: ClusterService['sample'] = () => this.#core.sample();

  isServing(check: ServiceCheck): boolean {
    const { state, configuration, quorate } = this.#core;
    if (this.endSignal.aborted || !configuration || !quorate || !this.#session.isCurrent) return false;
    return this.#services.isRunning({ state, configuration, self: this.#self.by }, check, this.#options.clock.nowMs());
  }

  monitoring(): MonitoringView {
    return monitoringView(this.#core.statusInput());
  }

  onStatus(listener: () => void): () => void {
    this.#statusListeners.add(listener);
    return () => this.#statusListeners.delete(listener);
  }

  eventsAfter(seq: number): readonly JournalEntry[] {
    return entriesAfter(this.#core.state, seq).map(renderEntry);
  }

  readonly history: ClusterService['history'] = (saved) => clusterHistory(this.#core, saved);

  oldestEvent(): number {
    const { journal, lastSeq } = reportingOf(this.#core.state);
    return journal[0]?.seq ?? lastSeq + 1;
  }

  onEvent(listener: (entry: JournalEntry) => void): () => void {
    this.#eventListeners.add(listener);
    return () => this.#eventListeners.delete(listener);
  }

  configuration = (): ClusterConfiguration | null => this.#core.configuration;

  configurationDocument(): { readonly version: number; readonly digest: string; readonly document: string } {
    return this.#core.configurationDocument();
  }

  savedCluster(): SavedCluster {
    return savedCluster(this.#core.state, eventsWithOutages(this.#core.state));
  }

  #revisions(): readonly KeptDocument[] {
    return [...documentRevisions(this.#core.state.committed)];
  }

  configurationHistory(): readonly ConfigurationRevision[] {
    return this.#revisions().map(({ documentRevision }) => documentRevision);
  }

  configurationAt(version: number): RevisionWithDocument {
    return revisionAt(this.#revisions(), version, this.configurationDocument().version);
  }

  readonly #queries = configurationQueries({
    ask: (...query) => this.#queryWorker.ask(...query),
    agentsOf: (names) => this.#options.agentsOf?.(names),
    addressesOfNodes: async () => {
      const answers = await this.#options.askAddresses?.();
      const nodes = this.#core.configuration?.nodes ?? [];
      return new Map(nodes.map(({ id, name }) => [name, answers?.get(id)?.addresses ?? []]));
    },
    ports: () => this.#options,
    revisions: () => this.#revisions(),
    version: () => this.configurationDocument().version,
    basis: () => this.#core.dryRunBasis(),
  });
  readonly checkConfiguration = this.#queries.checkConfiguration;
  readonly planConfiguration = this.#queries.planConfiguration;
  readonly validateWithAgents = this.#queries.validateWithAgents;
  readonly editor = this.#queries.editor;

  planCommand(command: PlannedCommand, caller: string): Promise<CommandPlan> {
    return this.#queryWorker.ask(caller, 'planCommand', () => [this.#core.dryRunBasis(), command, caller]);
  }

  simulate(request: SimulationRequest, caller: string): Promise<Simulation> {
    return this.#queryWorker.ask(caller, 'simulate', () => [this.#basisNow(), request]);
  }

  async why(resource: string, caller: string): Promise<WhyAnswer> {
    const answer = await this.#queryWorker.ask(caller, 'why', () => [
      this.#modelNow(),
      resource,
      this.configurationDocument().document,
    ]);
    return withRecoveryAdvice(this.#core, resource, answer);
  }

  async whyNot(resource: string, node: string, role: 'Promoted' | null, caller: string): Promise<WhyNotAnswer> {
    const answer = await this.#queryWorker.ask(caller, 'whyNot', () => [
      this.#modelNow(),
      resource,
      node,
      role,
      this.configurationDocument().document,
    ]);
    return withRecoveryAdvice(this.#core, resource, answer);
  }

  async whatIf(assumptions: readonly string[], caller: string): Promise<WhatIfAnswer> {
    let complete = (answer: WhatIfAnswer): WhatIfAnswer => answer;
    const answer = await this.#queryWorker.ask(caller, 'whatIf', () => {
      const question = whatIfQuestion(this.#core, assumptions);
      complete = question.complete;
      return [this.#basisNow(), question.assumptions];
    });
    return complete(answer);
  }

  async checkCommands(commands: readonly PlannedCommand[], caller: string) {
    const predicted = await this.#queryWorker.ask(caller, 'checkCommands', () => [this.#core.dryRunBasis(), commands]);
    return withProbeRefusals(commands, predicted, () => this.recovery());
  }

  resourceDefinition(id: string, caller: string) {
    return this.#queryWorker.ask(caller, 'resourceDefinition', () => [this.configurationDocument().document, id]);
  }

  recovery(): Promise<Recovery> {
    return withAnswers(this.#core.recovery(), this.#probes);
  }

  #basisNow(): DryRunBasis {
    this.#modelNow();
    return this.#core.dryRunBasis();
  }

  #modelNow(): ClusterModel {
    const model = this.#core.schedulerModel();
    if (model === null) {
      const { reason } = this.#core.status().manager;
      throw new NyxError('NYX_CLUSTER_NOT_READY', t`this node does not have the cluster state yet: ${reason}`);
    }
    return model;
  }

  async submit(command: ClusterCommand, requester: Submitter = this.#self): Promise<CommandAcceptance> {
    if (command.type === 'configure') {
      const check = () => this.checkConfiguration(command.document, command.origin, requester.by);
      const previous = previousDocument(this.#revisions(), command.document);
      await rejectIfInvalid(this.#queryWorker, requester.by, command, previous, check);
    }
    if (command.type === 'recover') {
      refuseUnlessSilent(await withAnswers(this.#core.recovery(), this.#options.network), command.confirm);
    }
    if (command.type === 'announce-restart') await this.#options.ring.checkRestart();
    const submit = (step: ClusterCommand): Promise<CommandAcceptance> => {
      if (this.endSignal.aborted) throw new NyxError('NYX_CLUSTER_NOT_READY', t`the cluster manager has stopped`);
      return this.#commands.submit(step, requester);
    };
    if (command.type === 'configure') return submit(withBase(this.#revisions(), command));
    if (command.type === 'move')
      return submit(command).catch((error) => this.#rethrowWithReason(error, command, requester.by));
    if (command.type !== 'use-local-data') return submit(command);
    const input = this.#core.statusInput();
    const cluster = { self: input.self.name, configuration: input.configuration, absent: nonMembers(input) };
    return useLocalData({ ...this.#options, ...cluster, submit }, command);
  }

  /** Explaining a placement is too slow for this thread, so the worker does it. If it cannot, the plain refusal stands. */
  async #rethrowWithReason(error: unknown, move: PlannedCommand, caller: string): Promise<never> {
    if (!(error instanceof NyxError) || error.code !== 'NYX_CLUSTER_MOVE_REFUSED') throw error;
    const [explained] = await this.checkCommands([move], caller).catch(() => []);
    throw explained?.code === error.code ? new NyxError(error.code, explained.message, explained) : error;
  }

  admit(newcomer: JoiningNode, requester: Submitter, replaces?: string): Promise<NodeFiles> {
    return admitNode(this.#admissionHost(), newcomer, requester, replaces);
  }

  previewJoin(newcomer: JoiningNode, requester: Submitter, replaces?: string) {
    return previewAdmission(this.#admissionHost(), newcomer, requester, replaces);
  }

  #admissionHost(): AdmissionHost {
    return {
      service: this,
      initial: this.#initial,
      queryWorker: this.#queryWorker,
      resolveSecret: this.#options.resolveSecret,
      log: this.#options.log,
      configuration: () => this.#core.configuration,
      revisions: () => this.#revisions(),
      state: () => this.#core.state,
      followed: () => this.#localSync.followed(),
    };
  }

  settle(command: ClusterCommand, { seq, isUnchanged }: CommandAcceptance, timeoutMs: number): Promise<CommandOutcome> {
    return awaitOutcome(
      this,
      this.#core.state.settled,
      () => this.#core.outcomeOf(seq, isUnchanged, command),
      timeoutMs,
    );
  }
}

/** Returns operations that forward to `ring`. */
function ringOperations(ring: RingClient): RingOperations {
  return {
    status: () => ring.status(),
    rotateKey: async () => ({ done: [...(await ring.rotateKey())] }),
    reload: async () => ({ done: [...(await ring.reloadFiles())] }),
    expectVotes: async (votes) => ({
      changed: (await ring.status()).membership.quorum.expectedVotes !== votes,
      votes,
      committed: await ring.expectVotes(votes),
    }),
  };
}

/**
 * The delay before the first warm-up of the failover code. By then, a new manager has the cluster state and has probed
 * its resources.
 */
const FIRST_WARM_UP_MS = 10_000;
const WARM_UP_INTERVAL_MS = 300_000;
/** The pause between warm-up steps, so that real events wait for at most one step. */
const PAUSE_MS = 100;

/**
 * Compiles the message schemas, then periodically calls `planForNothing`, whose result is unused, to keep the failover
 * code JIT-compiled. Returns a function that stops the calls.
 */
function keepWarm(planForNothing: () => void): () => void {
  let timer: NodeJS.Timeout | null = null;
  const after = (delayMs: number): void => {
    timer = setTimeout(step, delayMs);
    // Do not keep the process alive if the manager fails to start.
    timer.unref();
  };
  const step = (): void => {
    if (compileNextSchema()) return after(PAUSE_MS);
    planForNothing();
    after(WARM_UP_INTERVAL_MS);
  };
  after(FIRST_WARM_UP_MS);
  return () => {
    if (timer) clearTimeout(timer);
  };
}

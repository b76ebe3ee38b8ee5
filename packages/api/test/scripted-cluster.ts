/**
 * A fake `ClusterService` that tests control, so that they exercise only the API. The real service is tested with real
 * nodes elsewhere.
 */

import { draftEntryChange, editableEntries, entryDifferences } from '@nyx/config/editing';
import { redactDocument } from '@nyx/config/redactor';
import type {
  ClusterCommand,
  ClusterService,
  CommandAcceptance,
  CommandOutcome,
  ConfigurationChange,
  ConfigurationCheck,
  ConfigurationPlan,
  ConfigurationRevision,
  Doctor,
  Examination,
  ExpectedVotesReport,
  JoiningNode,
  JournalEntry,
  JournalKind,
  MonitoringView,
  NodeFiles,
  Recovery,
  Requester,
  RevisionWithDocument,
  RingOperations,
  RingReport,
  ServiceCheck,
  Simulation,
  SimulationRequest,
  Standby,
  StatusView,
  WhatIfAnswer,
  WhyAnswer,
  WhyNotAnswer,
} from '@nyx/contract';
import { NyxError } from '@nyx/foundation';
import { modelPredictor, simulate, whatIf, why, whyNot } from '@nyx/scheduler';
import { clusterHistory } from '../../crm/src/history/cluster-history.ts';
import { ClusterUsers } from '../../crm/src/io/cluster-users.ts';
import { type AccessCommand, accessAfter } from '../../crm/src/replicated/apply/commands/users.ts';
import { emptyState } from '../../crm/src/replicated/state/cluster-state.ts';
import { emptyReporting, sealed } from '../../crm/src/replicated/state/reporting-data.ts';
import { monitoringOf } from './monitoring.ts';
import { nothingPending } from './recoveries.ts';
import { ringStatus } from './ring-status.ts';
import { smallModel } from './small-model.ts';
import { healthyStatus } from './statuses.ts';

const AT = '2026-01-01T12:00:00.000Z';

const isAccessCommand = (command: ClusterCommand): command is AccessCommand =>
  /-(user|sessions|role|token|invitation)$/.test(command.type);

export class ScriptedCluster implements ClusterService, Doctor {
  /** The requests made to the ring, in order. */
  readonly ringRequests: string[] = [];
  readonly ring: RingOperations = {
    status: async () => ringStatus(),
    rotateKey: () => this.#report('rotate-key'),
    reload: () => this.#report('reload'),
    expectVotes: (votes) => this.#expectVotes(votes),
  };
  readonly #state = emptyState();
  readonly users = new ClusterUsers(this.#state.committed);
  /** Whether the fake cluster reports that all members stored a change of the expected votes before the timeout. */
  durable = true;
  /** The submitted commands, in order. */
  readonly commands: ClusterCommand[] = [];
  /** The requester and reason of each command. */
  readonly requesters: Requester[] = [];
  /** The configuration revisions, newest first. */
  documents: readonly RevisionWithDocument[] = [
    { version: 4, at: AT, by: 'alice', reason: 'less noise', origin: 'nyx.yaml', document: 'cluster: nyx\n' },
    { version: 1, at: AT, by: 'nyx-primary', reason: '', origin: 'the initial file', document: 'cluster: old\n' },
  ];
  /** The nodes that joined, and the user who invited each. */
  readonly newcomers: { readonly newcomer: JoiningNode; readonly requester: Requester }[] = [];
  /** If set, every command is rejected with this error. */
  refusal: NyxError | null = null;
  outcome: CommandOutcome = { settled: true, moved: [], restarted: [], blocked: [], incidents: [], errors: [] };
  /** Called when a command is accepted. */
  onCommand: (command: ClusterCommand) => void = () => {};
  evidence: Recovery = nothingPending();
  examination: Examination = { at: AT, seenBy: 'nyx-primary', nodes: ['nyx-primary'], findings: [], passed: [] };
  check: ConfigurationCheck = { valid: true, featureLevel: 1, problems: [] };
  /** The effects that the fake cluster predicts in every dry run of a configuration change. */
  consequences: NonNullable<ConfigurationPlan['consequences']> = {
    changes: [],
    blocked: [],
    uncertainty: null,
    removedAddresses: [],
  };
  /** The sequence number of the oldest retained event log entry. */
  oldest = 1;
  #status: StatusView;
  readonly #journal: JournalEntry[] = [];
  readonly #statusListeners = new Set<() => void>();
  readonly #eventListeners = new Set<(entry: JournalEntry) => void>();

  constructor(status: StatusView = healthyStatus()) {
    this.#status = { ...status, lastEvent: 0 };
  }

  get listenerCount(): number {
    return this.#statusListeners.size + this.#eventListeners.size;
  }

  show(change: Partial<StatusView>): void {
    this.#status = { ...this.#status, ...change };
    for (const listener of this.#statusListeners) listener();
  }

  append(kind: JournalKind, message: string, more: Partial<JournalEntry> = {}): JournalEntry {
    const seq = this.#status.lastEvent + 1;
    const entry: JournalEntry = {
      seq,
      at: AT,
      by: this.#status.seenBy,
      kind,
      code: kind,
      parameters: {},
      message,
      node: null,
      resource: null,
      cause: null,
      data: {},
      ...more,
    };
    this.#journal.push(entry);
    this.#status = { ...this.#status, lastEvent: seq };
    for (const listener of this.#eventListeners) listener(entry);
    return entry;
  }

  status(): StatusView {
    return this.#status;
  }

  isServing({ id }: ServiceCheck): boolean {
    return this.#status.resources.some((each) => each.id === id && each.activeOn.includes(this.#status.seenBy));
  }

  readonly sample = () => ({ nodesOnline: 2, resourcesStarted: 0, failures: 0, links: [] });

  monitoring(): MonitoringView {
    return monitoringOf(this.#status);
  }

  onStatus(listener: () => void): () => void {
    this.#statusListeners.add(listener);
    return () => this.#statusListeners.delete(listener);
  }

  eventsAfter(seq: number): readonly JournalEntry[] {
    return this.#journal.filter((entry) => entry.seq > seq && entry.seq >= this.oldest);
  }

  readonly names: ClusterService['names'] = () => {
    const { nodes, resources } = this.#status;
    const groups = new Set(resources.flatMap(({ group }) => group ?? []));
    return { nodes: nodes.map(({ name }) => name), resources: [...resources.map(({ id }) => id), ...groups] };
  };

  readonly history: ClusterService['history'] = (saved) =>
    clusterHistory(
      {
        state: { ...this.#state, reporting: sealed({ ...emptyReporting(), journal: [...this.eventsAfter(0)] }) },
        configuration: null,
      },
      saved,
    );

  oldestEvent(): number {
    return this.oldest;
  }

  onEvent(listener: (entry: JournalEntry) => void): () => void {
    this.#eventListeners.add(listener);
    return () => this.#eventListeners.delete(listener);
  }

  configurationDocument() {
    return { version: 4, digest: '5f2c9a', document: this.documents[0]?.document ?? '' };
  }

  configurationHistory(): readonly ConfigurationRevision[] {
    return this.documents.map(({ document: _, ...revision }) => revision);
  }

  configurationAt(version: number): RevisionWithDocument {
    const found = this.documents.find((revision) => revision.version <= version);
    if (found && version <= this.configurationDocument().version) return found;
    throw new NyxError('NYX_CLUSTER_UNKNOWN_VERSION', `the configuration of version ${version} is not kept`);
  }

  async redactDocument(document: string): Promise<string> {
    return redactDocument(document);
  }

  async checkConfiguration(_document: string, _origin: string, _caller: string): Promise<ConfigurationCheck> {
    return this.check;
  }

  async planConfiguration({ base }: ConfigurationChange): Promise<ConfigurationPlan> {
    const { version } = this.configurationDocument();
    const { check, consequences } = this;
    if (!check.valid)
      return {
        changed: null,
        version,
        check,
        refusal: null,
        consequences: null,
        restartKeys: [],
        validated: null,
        unvalidated: null,
      };
    if (base === undefined || base >= version)
      return {
        changed: true,
        version,
        check,
        refusal: null,
        consequences,
        restartKeys: [],
        validated: null,
        unvalidated: null,
      };
    const { code, message, remedy } = new NyxError(
      'NYX_CLUSTER_OVERTAKEN',
      `the document was made from version ${base}`,
    );
    return {
      changed: null,
      version,
      check,
      refusal: { code, message, remedy },
      consequences: null,
      restartKeys: [],
      validated: null,
      unvalidated: null,
    };
  }

  async validateWithAgents(change: ConfigurationChange): Promise<ConfigurationPlan> {
    return { ...(await this.planConfiguration(change)), validated: ['res_ip'], unvalidated: [] };
  }

  readonly editor: ClusterService['editor'] = {
    entries: async () => editableEntries(this.configurationDocument().document, 4),
    differences: async (version) => entryDifferences('', this.configurationAt(version).document),
    draft: async (request) =>
      draftEntryChange(
        { ...request, document: this.configurationAt(request.base).document, secretSuffix: 'x' },
        {},
        (_, check) => ({
          changed: true,
          version: 4,
          check,
          refusal: null,
          consequences: this.consequences,
          restartKeys: [],
          validated: null,
          unvalidated: null,
        }),
      ),
  };

  async planCommand() {
    return this.consequences ?? { changes: [], blocked: [], uncertainty: null, removedAddresses: [] };
  }

  async checkCommands(commands: readonly unknown[]) {
    return commands.map(() => null);
  }

  async resourceDefinition() {
    return { settings: { agent: 'ocf:heartbeat:IPaddr2' }, constraints: [] };
  }

  /** Runs the real simulation on a small fixed cluster model. */
  async simulate(request: SimulationRequest): Promise<Simulation> {
    return simulate(modelPredictor(smallModel()), request);
  }

  async why(resource: string): Promise<WhyAnswer> {
    return why(smallModel(), resource);
  }

  async whyNot(resource: string, node: string, role: 'Promoted' | null): Promise<WhyNotAnswer> {
    return whyNot(smallModel(), resource, node, role);
  }

  async whatIf(assumptions: readonly string[]): Promise<WhatIfAnswer> {
    return whatIf(modelPredictor(smallModel()), assumptions);
  }

  standby: Standby = {
    check: async () => [{ resource: 'res_nginx', node: 'nyx-secondary', result: 'passed', reason: '' }],
    reload: async (resource) => ({ reloaded: [{ resource, node: 'nyx-primary' }] }),
    compareFiles: async () => ({
      seenBy: 'nyx-primary',
      paths: ['/etc/nginx'],
      absentPaths: [],
      differences: [],
      missingNodes: [],
      revision: '1',
    }),
    pushFiles: async () => ({ nodes: [], missingNodes: [] }),
  };

  async examine(): Promise<Examination> {
    return this.examination;
  }

  async recovery(): Promise<Recovery> {
    return this.evidence;
  }

  async #report(asked: string): Promise<RingReport> {
    if (this.refusal !== null) throw this.refusal;
    this.ringRequests.push(asked);
    return { done: [`It was asked to ${asked}.`] };
  }

  async #expectVotes(votes: number): Promise<ExpectedVotesReport> {
    if (this.refusal !== null) throw this.refusal;
    this.ringRequests.push(`expect-votes ${votes}`);
    return { changed: true, votes, committed: this.durable };
  }

  async submit(command: ClusterCommand, requester: Requester): Promise<CommandAcceptance> {
    if (this.refusal !== null) throw this.refusal;
    this.commands.push(command);
    this.requesters.push(requester);
    this.#changeUsers(command);
    const { seq } = this.append('command', `Asked for: ${command.type}.`);
    this.onCommand(command);
    return { seq, version: 5, summary: `Asked for: ${command.type}.` };
  }

  /** Applies user commands as a real cluster does, because the sign-in tests depend on them. */
  #changeUsers(command: ClusterCommand): void {
    if (!isAccessCommand(command)) return;
    const change = accessAfter(this.#state, command);
    if ('code' in change) throw new NyxError(change.code, change.message, change);
    this.users.take(Object.assign(this.#state.committed, change));
  }

  async previewJoin() {
    return { document: this.configurationDocument().document, paths: ['/etc/nyx/cluster.key'], replaces: null };
  }

  async admit(newcomer: JoiningNode, requester: Requester): Promise<NodeFiles> {
    if (this.refusal !== null) throw this.refusal;
    this.newcomers.push({ newcomer, requester });
    const document = this.configurationDocument().document;
    return { cluster: 'nyx', document, keyFile: '/etc/nyx/cluster.key', key: 'a key\n', secrets: { bmc: 'word' } };
  }

  async settle(): Promise<CommandOutcome> {
    return this.outcome;
  }
}

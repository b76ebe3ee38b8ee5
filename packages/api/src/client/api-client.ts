/**
 * The typed client of the REST API, with one method per route. A rejected request throws a `NyxError` with the server's
 * code, message and remedy, and the HTTP status in `data.status`.
 *
 * This module imports no server code, so that `nyxctl` starts quickly.
 */
import type {
  AgentManual,
  AuditListing,
  AuditQuery,
  ConfigurationChange,
  ConfigurationCheck,
  ConfigurationPlan,
  ConfigurationRevision,
  DrbdLayout,
  EventFilter,
  Examination,
  ExpectedVotesReport,
  FileComparison,
  HostStep,
  HostStepResults,
  Incident,
  IncidentDetail,
  IncidentQuery,
  InstalledAgents,
  JoiningNode,
  JoinPreview,
  JournalEntry,
  LocalAction,
  NodeFiles,
  NodeStatus,
  PushedFiles,
  Recovery,
  Registry,
  ReloadedResources,
  ResourceDetails,
  ResourceLogListing,
  ResourceLogQuery,
  ResourceStatus,
  RevisionWithDocument,
  RingReading,
  RingReport,
  SecretChange,
  SecretSummary,
  Simulation,
  SimulationRequest,
  StandbyCheck,
  StatusView,
  TestReport,
  User,
  UserRole,
  WhatIfAnswer,
  WhyAnswer,
  WhyNotAnswer,
} from '@nyx/contract';
import { hasCredential } from '@nyx/foundation';
import { parseInvitation } from '../http/invitation.ts';
import type {
  Advised,
  CertificateView,
  ChangeReport,
  CommandAnswer,
  CreatedInvitation,
  CreatedSession,
  CreatedToken,
  CurrentConfiguration,
  EventList,
  FailoverTestReport,
  InvitationSummary,
  KeyAndChain,
  NotedAttribute,
  Revocation,
  SessionView,
  SignInCode,
  TokenListing,
} from '../http/schemas.ts';
import { messagesOfStream } from './event-stream.ts';
import { type ApiRequest, to, withQuery } from './requests.ts';
import { createTransport, type Endpoint, type Transport } from './transport.ts';

/** How long to wait for a change to complete. Passing `null` instead returns as soon as the change is accepted. */
export interface Wait {
  readonly timeoutMs: number;
}

/** An item of the event log stream. `missed` means that entries before `oldest` have already been discarded. */
export type FollowedEvent =
  { readonly type: 'entry'; readonly entry: JournalEntry } | { readonly type: 'missed'; readonly oldest: number };

export interface ApiClient {
  status(): Promise<StatusView>;
  /** Yields the current status, and again after each change, until `signal` aborts. Throws if the connection ends. */
  followStatus(signal?: AbortSignal): AsyncIterable<StatusView>;
  nodes(): Promise<NodeStatus[]>;
  resources(): Promise<ResourceStatus[]>;
  events(after: number, filter?: EventFilter): Promise<EventList>;
  incidents(query: Omit<IncidentQuery, 'limit'>): Promise<Incident[]>;
  /** Returns the incident that contains the event `seq`. */
  incident(seq: number): Promise<IncidentDetail>;
  /**
   * Yields the event log entries after `after`, then each new one, until `signal` aborts. Throws if the connection
   * ends.
   */
  followEvents(after: number, signal?: AbortSignal, filter?: EventFilter): AsyncIterable<FollowedEvent>;
  configuration(): Promise<CurrentConfiguration>;
  checkConfiguration(document: string, origin: string): Promise<ConfigurationCheck>;
  /** Simulates a scenario without changing anything. */
  simulate(request: SimulationRequest): Promise<Simulation>;
  resourceDetails(id: string): Promise<ResourceDetails>;
  /** Explains the current placement of the resource. */
  why(resource: string): Promise<WhyAnswer>;
  /** Explains why the resource is not running on the node, or not in `role` if one is given. */
  whyNot(resource: string, node: string, role: 'Promoted' | null): Promise<WhyNotAnswer>;
  /** Predicts what the cluster would do under the given assumptions. */
  whatIf(assume: readonly string[]): Promise<WhatIfAnswer>;
  /** Returns the configuration revisions, newest first. */
  configurationHistory(): Promise<ConfigurationRevision[]>;
  /** Returns the configuration at the given version. */
  configurationAt(version: number): Promise<RevisionWithDocument>;
  /** Applies a configuration. `change.base` is the version that the new configuration was derived from, if known. */
  configure(change: ConfigurationChange, wait: Wait | null): Promise<CommandAnswer>;
  /** Returns the effects that a configuration change would have, without applying it. */
  planConfiguration(change: ConfigurationChange): Promise<ConfigurationPlan>;
  /** Also runs the `validate-all` action of the changed resources, which can change the node's host. */
  validateWithAgents(change: ConfigurationChange): Promise<ConfigurationPlan>;
  standby(nodes: readonly string[] | 'all', stopServices: boolean, wait: Wait | null): Promise<CommandAnswer>;
  unstandby(nodes: readonly string[] | 'all', wait: Wait | null): Promise<CommandAnswer>;
  fence(node: string, confirm: string, wait: Wait | null): Promise<CommandAnswer>;
  /** Powers a fenced node on, by default through the fencing level that fenced it. */
  powerOn(node: string, device: string | undefined, wait: Wait | null): Promise<CommandAnswer>;
  /** Power-cycles a node in standby through the fencing level that begins with `device`. */
  measureFencing(node: string, device: string, wait: Wait | null): Promise<CommandAnswer>;
  /** Powers the node off and on again to verify that the other nodes take over. */
  startFailoverTest(node: string, wait: Wait | null): Promise<CommandAnswer>;
  reportFailoverTest(node: string, report: FailoverTestReport): Promise<CommandAnswer>;
  /** Returns the facts to review before {@link recover}, including whether absent nodes respond on the network. */
  recovery(): Promise<Recovery>;
  /** Runs the `nyxctl doctor` checks on every host of the cluster. */
  examine(): Promise<Examination>;
  /** Makes each node check the resources that it would take over. */
  checkStandby(): Promise<StandbyCheck[]>;
  reloadResource(resource: string): Promise<ReloadedResources>;
  /** These two work only on the local socket. */
  compareFiles(): Promise<FileComparison>;
  pushFiles(paths: readonly string[], revision: string): Promise<PushedFiles>;
  /** Returns the agents installed on the node that serves the request. */
  agents(): Promise<InstalledAgents>;
  manualOf(agent: string): Promise<AgentManual>;
  secrets(): Promise<SecretSummary[]>;
  setSecret(name: string, value: string): Promise<SecretChange & Advised>;
  removeSecret(name: string): Promise<SecretChange>;
  /** Queries a fence device for the power state of its targets, without fencing any node. */
  testDevice(device: string): Promise<TestReport>;
  /** Sends a test alert from the node that serves the request. */
  testAlert(alert: string): Promise<TestReport>;
  attributes(): Promise<NotedAttribute[]>;
  /** Confirms that the given absent nodes are powered off, so that the cluster can run without them. */
  recover(confirm: readonly string[], wait: Wait | null): Promise<CommandAnswer>;
  /** Continues with this node's data of the DRBD volumes `resources`. Newer writes on the nodes in `confirm` are lost. */
  useLocalData(resources: readonly string[], confirm: readonly string[], wait: Wait | null): Promise<CommandAnswer>;
  promoteDatabase(id: string, node: string, acceptDataLoss: boolean, wait: Wait | null): Promise<CommandAnswer>;
  /** Only requests the rebuild. The status shows its progress. */
  rebuildDatabase(id: string, node: string): Promise<CommandAnswer>;
  /** Turns maintenance mode on or off for the given nodes and resources, or for the whole cluster if none are given. */
  maintenance(
    change: { readonly on: boolean; readonly nodes: readonly string[]; readonly resources: readonly string[] },
    wait: Wait | null,
  ): Promise<CommandAnswer>;
  /** `stop` stops the resource and keeps it stopped, `start` allows it to run again, and `restart` restarts it. */
  hold(verb: 'stop' | 'start' | 'restart', resource: string, wait: Wait | null): Promise<CommandAnswer>;
  move(resource: string, node: string | null, wait: Wait | null): Promise<CommandAnswer>;
  /** Acknowledges a problem of the verdict. The client must have a reason. */
  acknowledge(id: string): Promise<CommandAnswer>;
  unacknowledge(id: string): Promise<CommandAnswer>;
  /** Fails with `NYX_CLUSTER_STALE_REPLICA` if it could promote a stale replica, unless `acceptDataLoss` is true. */
  cleanup(
    resource: string | null,
    node: string | null,
    wait: Wait | null,
    acceptDataLoss?: boolean,
  ): Promise<CommandAnswer>;
  leave(stopServices: boolean, wait: Wait | null): Promise<CommandAnswer>;
  announceRestart(withinMs: number): Promise<CommandAnswer>;
  /** Returns the ring status of the node that serves the request. */
  ring(): Promise<RingReading>;
  /** The registry of the node that serves the request. */
  readonly registry: Registry;
  readonly audit: AuditCalls;
  readonly handover: HandoverCalls;
  resourceLog(id: string, query: ResourceLogQuery): Promise<ResourceLogListing>;
  /** Returns the DRBD resources in the files of each node that answers. */
  drbdLayouts(): Promise<{ node: string; layouts: DrbdLayout[] }[]>;
  /** Returns the saved part of the state, and by node name the files of each host that answers. Only for the local socket. */
  backupParts(): Promise<{ state: unknown; hosts: Record<string, unknown> }>;
  /** Replaces the cluster key on all nodes. May take up to a minute. */
  rotateKey(): Promise<RingReport>;
  /** Makes the node that serves the request reload keys, nodes and links from its files. */
  reload(): Promise<RingReport>;
  expectVotes(votes: number): Promise<ExpectedVotesReport>;
  /**
   * Creates an invitation, valid for one hour, with which another host can join the cluster through `nyxctl join`. With
   * `replaces`, the host takes the place of that node.
   */
  invite(replaces?: string): Promise<CreatedInvitation>;
  invitations(): Promise<InvitationSummary[]>;
  withdrawInvitation(idOrValue: string): Promise<Revocation>;
  /** Adds this host to the cluster. The endpoint's token must be the secret of an invitation. */
  join(newcomer: JoiningNode): Promise<NodeFiles>;
  /** Returns the configuration that {@link join} would return, without using the invitation. */
  previewJoin(newcomer: JoiningNode): Promise<JoinPreview>;
  certificate(): Promise<CertificateView>;
  /** Installs a site certificate for the cluster or for this node alone, or removes it if `site` is null. */
  setSiteCertificate(
    site: KeyAndChain | null,
    scope: 'cluster' | 'node',
  ): Promise<CertificateView & Pick<SecretChange, 'missingOn'> & ChangeReport>;
  tokens(): Promise<TokenListing>;
  /** `expiresIn` is a duration such as `90d`. Only root's socket may name another `user` as the owner. */
  createToken(
    name: string,
    role: UserRole,
    more?: { readonly user?: string | undefined; readonly expiresIn?: string | undefined },
  ): Promise<CreatedToken>;
  revokeToken(nameOrValue: string): Promise<Revocation>;
  /** Returns the cluster's users. */
  users(): Promise<User[]>;
  /** Creates the user or sets a new password and role, and ends the user's sessions. */
  putUser(name: string, password: string, role: UserRole): Promise<CommandAnswer>;
  /** Like `putUser`, but rejects with `NYX_API_USER_EXISTS` instead of changing a user. */
  addUser(name: string, password: string, role: UserRole): Promise<CommandAnswer>;
  /** Changes the role of an existing user, and ends the user's sessions. */
  setRole(name: string, role: UserRole): Promise<CommandAnswer>;
  removeUser(name: string): Promise<CommandAnswer>;
  endSessions(name: string): Promise<CommandAnswer>;
  /**
   * Creates a one-time sign-in code for the user. It is valid for five minutes, on the node that serves the request.
   */
  createSignInCode(name: string): Promise<SignInCode>;
  /** Signs in. The endpoint needs no token for this call. */
  signIn(by: { readonly name: string; readonly password: string } | { readonly code: string }): Promise<CreatedSession>;
  /** Returns the identity that the endpoint's token belongs to. */
  session(): Promise<SessionView>;
  /** Ends all sessions of the signed-in user. */
  signOut(): Promise<void>;
  /** Changes the signed-in user's password, ends all of that user's sessions, and returns a new session. */
  changePassword(passwords: { readonly old: string; readonly new: string }): Promise<CreatedSession & Advised>;
}

/** A manager that cannot report its status within this time is treated as down. */
const STATUS_TIMEOUT_MS = 5_000;

/**
 * Extra time that the client waits beyond the server's deadline, so that it receives the server's own timeout response.
 */
const ANSWER_GRACE_MS = 5_000;
/**
 * The timeout of the request that announces a planned manager restart. It is long because, without the announcement,
 * the cluster treats the restart as a failure and moves services.
 */
const ANNOUNCEMENT_TIMEOUT_MS = 30_000;
/**
 * The client's timeout for requests to the ring process. It exceeds the ring's own timeouts, so that the client gets
 * the ring's error message instead of timing out first.
 */
const RING_TIMEOUT_MS = 75_000;

/** The timeout when waiting only for a change to be accepted, which can be slow on a busy host. */
const ACCEPTANCE_TIMEOUT_MS = 120_000;
/**
 * The timeout for queries, which can be slow on a busy host. The client gives up even if the server is still working.
 */
const QUESTION_TIMEOUT_MS = 60_000;

/** The timeout of a query that the node passes on to its peers, which allows for peers that do not answer. */
const SURVEY_TIMEOUT_MS = 30_000;
/** Longer than the manager waits for the hosts. */
const HOST_STEP_TIMEOUT_MS = 330_000;

/** The ways to send a request. They differ in their timeouts. */
interface Senders extends Transport {
  ask<Answer>(request: ApiRequest<Answer>): Promise<Answer>;
  /** For a change that takes no reason, and does not wait for its effects. */
  submit<Answer>(request: ApiRequest<Answer>): Promise<Answer>;
  change(request: ApiRequest<CommandAnswer>, wait?: Wait | null): Promise<CommandAnswer>;
}

/** These work only on the local socket. */
export interface HandoverCalls {
  /** Rejects if the step fails on a host. A node that does not answer is missing from the result. */
  step(step: HostStep, volumes?: readonly string[]): Promise<HostStepResults>;
  plan(document: string, base: number): Promise<ConfigurationPlan>;
  claim(resource: string, node: string): Promise<CommandAnswer>;
  /** Applies a configuration that ends or begins observing. */
  apply(document: string, base: number, wait: Wait | null): Promise<CommandAnswer>;
}

export interface AuditCalls {
  list(query: AuditQuery): Promise<AuditListing>;
  /** Works only on the local socket. */
  record(action: LocalAction): Promise<void>;
}

const stateCalls = ({ request, stream, ask }: Senders) =>
  ({
    status: () => request(to('GET status'), STATUS_TIMEOUT_MS),
    async *followStatus(signal) {
      for await (const { data } of messagesOfStream(stream(to('GET status'), signal), signal))
        yield JSON.parse(data) as StatusView;
    },
    nodes: async () => (await request(to('GET nodes'))).nodes,
    resources: async () => (await request(to('GET resources'))).resources,
    attributes: async () => (await ask(to('GET attributes'))).attributes,
    recovery: () => request(to('GET recovery')),
    incidents: async (query) => (await request(to('GET incidents', { query }))).incidents,
    incident: (id) => request(to('GET incidents/{id}', { path: { id } })),
    events: (after, filter) => request(to('GET events', { query: { ...filter, after, format: 'json' } })),
    async *followEvents(after, signal, filter) {
      const response = stream(to('GET events', { query: { ...filter, after } }), signal);
      for await (const message of messagesOfStream(response, signal)) {
        const value = JSON.parse(message.data) as unknown;
        if (message.event === 'missed') yield { type: 'missed', oldest: (value as { oldest: number }).oldest };
        else yield { type: 'entry', entry: value as JournalEntry };
      }
    },
    resourceDetails: (id) => ask(to('GET resources/{id}', { path: { id } })),
    why: (id) => ask(to('GET resources/{id}/why', { path: { id } })),
    whyNot: (id, node, role) =>
      ask(to('GET resources/{id}/why-not', { path: { id }, query: { node, role: role ?? undefined } })),
    whatIf: (assume) => ask(to('POST what-if', { body: { assume } })),
    simulate: (body) => ask(to('POST simulate', { body })),
  }) satisfies Partial<ApiClient>;

const configurationCalls = ({ request, ask, change }: Senders) =>
  ({
    configuration: () => request(to('GET configuration')),
    configurationHistory: async () => (await request(to('GET configuration/versions'))).versions,
    configurationAt: (version) => request(to('GET configuration/versions/{version}', { path: { version } })),
    checkConfiguration: (document, origin) => ask(to('POST configuration/check', { body: { document, origin } })),
    planConfiguration: (body) => ask(to('POST configuration/plan', { body })),
    validateWithAgents: (body) => ask(to('POST configuration/validate-all', { body })),
    configure: (body, wait) => change(to('PUT configuration', { body }), wait),
    secrets: async () => (await ask(to('GET secrets'))).secrets,
    setSecret: (name, value) => ask(to('PUT secrets/{name}', { path: { name }, body: { value } })),
    removeSecret: (name) => ask(to('DELETE secrets/{name}', { path: { name } })),
    certificate: () => request(to('GET certificate')),
    setSiteCertificate: (body, scope) =>
      ask(body ? to('PUT certificate', { query: { scope }, body }) : to('DELETE certificate', { query: { scope } })),
    examine: () => ask(to('POST doctor')),
    agents: () => ask(to('GET agents')),
    manualOf: (id) => ask(to('GET agents/{id}', { path: { id } })),
    testDevice: (id) => ask(to('POST fence-devices/{id}/test', { path: { id } })),
    testAlert: (id) => ask(to('POST alerts/{id}/test', { path: { id } })),
  }) satisfies Partial<ApiClient>;

const commandCalls = ({ request, change }: Senders) =>
  ({
    standby: (nodes, stopServices, wait) => change(to('POST nodes/standby', { body: { nodes, stopServices } }), wait),
    unstandby: (nodes, wait) => change(to('POST nodes/unstandby', { body: { nodes } }), wait),
    fence: (name, confirm, wait) => change(to('POST nodes/{name}/fence', { path: { name }, body: { confirm } }), wait),
    powerOn: (name, device, wait) =>
      change(to('POST nodes/{name}/power-on', { path: { name }, body: { device } }), wait),
    measureFencing: (name, device, wait) =>
      change(to('POST nodes/{name}/fence-measurement', { path: { name }, body: { device } }), wait),
    startFailoverTest: (name, wait) => change(to('POST nodes/{name}/failover-test', { path: { name } }), wait),
    reportFailoverTest: (name, body) => change(to('PUT nodes/{name}/failover-test/result', { path: { name }, body })),
    recover: (confirm, wait) => change(to('POST recovery', { body: { confirm } }), wait),
    useLocalData: (resources, confirm, wait) =>
      change(to('POST recovery/local-data', { body: { resources, confirm } }), wait),
    promoteDatabase: (id, node, acceptDataLoss, wait) =>
      change(to('POST databases/{id}/promote', { path: { id }, body: { node, acceptDataLoss } }), wait),
    rebuildDatabase: (id, node) => change(to('POST databases/{id}/rebuild', { path: { id }, body: { node } })),
    maintenance: (body, wait) => change(to('POST maintenance', { body }), wait),
    hold: (verb, id, wait) => change(to(`POST resources/{id}/${verb}`, { path: { id } }), wait),
    move: (id, node, wait) => change(to('POST resources/{id}/move', { path: { id }, body: { node } }), wait),
    acknowledge: (id) => change(to('POST acknowledgments/{id}', { path: { id } })),
    unacknowledge: (id) => change(to('DELETE acknowledgments/{id}', { path: { id } })),
    cleanup(id, node, wait, acceptDataLoss) {
      const body = { node, acceptDataLoss };
      if (id === null) return change(to('POST cleanup', { body }), wait);
      return change(to('POST resources/{id}/cleanup', { path: { id }, body }), wait);
    },
    leave: (stopServices, wait) => change(to('POST daemon/stop', { body: { stopServices } }), wait),
    announceRestart: (withinMs) =>
      request(to('POST announce-restart', { body: { withinMs } }), ANNOUNCEMENT_TIMEOUT_MS),
  }) satisfies Partial<ApiClient>;

/** Of a value, only the digest is sent, because proxies and logs record paths. */
async function grantReference(given: string, secretOf: () => string): Promise<string> {
  const { hash } = await import('node:crypto');
  return hasCredential(given) ? `sha256:${hash('sha256', secretOf())}` : given;
}

/** The calls that grant access: invitations for hosts, and users and API tokens for clients. */
const accessCalls = ({ request, submit, change }: Senders) =>
  ({
    invite: (replaces) => submit(to('POST invitations', { query: { replaces } })),
    invitations: async () => (await request(to('GET invitations'))).invitations,
    async withdrawInvitation(given) {
      const id = await grantReference(given, () => parseInvitation(given).secret);
      return submit(to('DELETE invitations/{id}', { path: { id } }));
    },
    previewJoin: (body) => submit(to('POST join/preview', { body })),
    join: (body) => submit(to('POST join', { body })),
    tokens: () => request(to('GET tokens')),
    createToken: (name, role, more) => submit(to('POST tokens', { body: { name, role, ...more } })),
    revokeToken: async (given) =>
      submit(to('DELETE tokens/{name}', { path: { name: await grantReference(given, () => given) } })),
    users: async () => (await submit(to('GET users'))).users,
    putUser: (name, password, role) => change(to('PUT users/{name}', { path: { name }, body: { password, role } })),
    addUser: (name, password, role) =>
      change(to('PUT users/{name}', { path: { name }, body: { password, role, createOnly: true } })),
    setRole: (name, role) => change(to('PUT users/{name}', { path: { name }, body: { role } })),
    removeUser: (name) => change(to('DELETE users/{name}', { path: { name } })),
    endSessions: (name) => change(to('DELETE users/{name}/sessions', { path: { name } })),
    createSignInCode: (name) => submit(to('POST session/codes', { body: { name } })),
    signIn: (body) => submit(to('POST session', { body })),
    session: () => submit(to('GET session')),
    signOut: async () => void (await submit(to('DELETE session'))),
    changePassword: (body) => submit(to('PUT session/password', { body })),
  }) satisfies Partial<ApiClient>;

const handoverCalls = ({ request, change }: Senders): HandoverCalls => ({
  step: async (step, volumes) =>
    (await request(to('POST handover/steps', { body: { step, volumes } }), HOST_STEP_TIMEOUT_MS)).nodes,
  plan: (document, base) => request(to('POST handover/plan', { body: { document, base } }), HOST_STEP_TIMEOUT_MS),
  claim: (resource, node) => change(to('POST handover/claims', { body: { resource, node } })),
  apply: (document, base, wait) => change(to('POST handover', { body: { document, base } }), wait),
});

/** The registry over REST, with the same interface as in the ring's client library. */
const registryCalls = ({ request, stream }: Senders): Registry => ({
  get: (key) => request(to('GET registry/{key}', { path: { key } })),
  set: (key, type, value) =>
    request(
      to('PUT registry/{key}', {
        path: { key },
        body: { type, value: typeof value === 'bigint' ? String(value) : value },
      }),
    ) as ReturnType<Registry['set']>,
  increment: (key, by = 1) => request(to('POST registry/{key}/increment', { path: { key }, body: { by } })),
  delete: async (key) => void (await request(to('DELETE registry/{key}', { path: { key } }))),
  list: async (prefix = '') => (await request(to('GET registry', { query: { prefix } }))).entries,
  async watch(prefix = '') {
    const closing = new AbortController();
    const response = stream(to('GET registry', { query: { prefix } }), closing.signal);
    await response;
    return {
      close: () => closing.abort(),
      async *[Symbol.asyncIterator]() {
        for await (const { data } of messagesOfStream(response, closing.signal)) yield JSON.parse(data);
      },
    };
  },
});

/** The OpenAPI document omits the routes that only root's socket has. */
const ofRoot = <Answer>(path: string, body?: object): ApiRequest<Answer> => ({
  method: body ? 'POST' : 'GET',
  target: `/api/v1/${path}`,
  body,
});

/** A reload or a push takes two steps on every node, and a unit may need 90 s for its reload. */
const STANDBY_TIMEOUT_MS = 300_000;

/** The calls for the ring, and for data that each node keeps outside the replicated state. */
const nodeDataCalls = ({ request }: Senders) =>
  ({
    ring: () => request(to('GET ring')),
    rotateKey: () => request(to('POST ring/rotate-key'), RING_TIMEOUT_MS),
    reload: () => request(to('POST ring/reload'), RING_TIMEOUT_MS),
    expectVotes: (votes) => request(to('PUT ring/expected-votes', { body: { votes } }), RING_TIMEOUT_MS),
    audit: {
      list: (query) => request(to('GET audit', { query }), SURVEY_TIMEOUT_MS),
      record: async (body) => void (await request(to('POST audit', { body }))),
    },
    resourceLog: (id, query) => request(to('GET resources/{id}/logs', { path: { id }, query }), SURVEY_TIMEOUT_MS),
    drbdLayouts: async () => (await request(to('GET drbd/layouts'), SURVEY_TIMEOUT_MS)).nodes,
    backupParts: () => request(ofRoot('backup'), SURVEY_TIMEOUT_MS),
    checkStandby: async () => (await request(to('POST checks'), SURVEY_TIMEOUT_MS)).checks,
    reloadResource: (id) => request(to('POST resources/{id}/reload', { path: { id } }), STANDBY_TIMEOUT_MS),
    compareFiles: () => request(ofRoot('files'), STANDBY_TIMEOUT_MS),
    pushFiles: (paths, revision) => request(ofRoot('files/push', { paths, revision }), STANDBY_TIMEOUT_MS),
  }) satisfies Partial<ApiClient>;

/**
 * Creates a client for one node's API. `reason` is recorded in the event log with each change. The client connects only
 * when a method is called and does not need to be closed.
 */
export function createApiClient(endpoint: Endpoint, reason = ''): ApiClient {
  const transport = createTransport(endpoint);
  const senders: Senders = {
    ...transport,
    ask: (request) => transport.request(request, QUESTION_TIMEOUT_MS),
    submit: (request) => transport.request(request, ACCEPTANCE_TIMEOUT_MS),
    change(request, wait) {
      const query = { ...(wait && { wait: 'settled', timeout: `${wait.timeoutMs}ms` }), reason: reason || undefined };
      const timeoutMs = wait ? wait.timeoutMs + ANSWER_GRACE_MS : ACCEPTANCE_TIMEOUT_MS;
      return transport.request(withQuery(request, query), timeoutMs);
    },
  };
  return {
    ...stateCalls(senders),
    ...configurationCalls(senders),
    ...commandCalls(senders),
    ...accessCalls(senders),
    ...nodeDataCalls(senders),
    handover: handoverCalls(senders),
    registry: registryCalls(senders),
  };
}

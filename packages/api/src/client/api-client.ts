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
  Recovery,
  Registry,
  RegistryEntry,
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
  TokenSummary,
} from '../http/schemas.ts';
import { askAllNodes } from './ask-all-nodes.ts';
import { messagesOfStream } from './event-stream.ts';
import { createTransport, type Endpoint, type RequestOptions, type Transport } from './transport.ts';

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
  /** Returns the agents installed on the node that serves the request. */
  agents(): Promise<InstalledAgents>;
  manualOf(agent: string): Promise<AgentManual>;
  /** Stores a secret on all online nodes. Never replaces one. */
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
  tokens(): Promise<TokenSummary[]>;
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

const waitQuery = (wait: Wait | null): Record<string, string> =>
  wait === null ? {} : { wait: 'settled', timeout: `${wait.timeoutMs}ms` };

/** Takes the list out of a response. */
const listIn = async <Item>(name: string, response: Promise<unknown>): Promise<Item[]> =>
  ((await response) as Record<string, unknown>)[name] as Item[];

const segment = encodeURIComponent;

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

const inspectionCalls = (
  question: <Answer>(method: string, path: string) => Promise<Answer>,
): Pick<ApiClient, 'examine' | 'agents' | 'manualOf' | 'testDevice' | 'testAlert' | 'attributes'> => ({
  examine: () => question('POST', '/api/v1/doctor'),
  agents: () => question('GET', '/api/v1/agents'),
  manualOf: (agent) => question('GET', `/api/v1/agents/${segment(agent)}`),
  testDevice: (device) => question('POST', `/api/v1/fence-devices/${segment(device)}/test`),
  testAlert: (alert) => question('POST', `/api/v1/alerts/${segment(alert)}/test`),
  attributes: () => listIn('attributes', question('GET', '/api/v1/attributes')),
});

const localNodeCalls = (transport: Transport, change: Change): Pick<ApiClient, 'leave' | 'announceRestart'> => ({
  leave: (stopServices, wait) => change('/api/v1/daemon/stop', { stopServices }, wait),
  announceRestart: (withinMs) =>
    transport.request('POST', '/api/v1/announce-restart', {
      body: { withinMs },
      timeoutMs: ANNOUNCEMENT_TIMEOUT_MS,
    }) as Promise<CommandAnswer>,
});

function ringCalls(transport: Transport): Pick<ApiClient, 'ring' | 'rotateKey' | 'reload' | 'expectVotes'> {
  const demand = <Answer>(method: string, path: string, body?: unknown): Promise<Answer> =>
    transport.request(method, path, { body, timeoutMs: RING_TIMEOUT_MS }) as Promise<Answer>;
  return {
    ring: () => transport.request('GET', '/api/v1/ring', {}) as ReturnType<ApiClient['ring']>,
    rotateKey: () => demand('POST', '/api/v1/ring/rotate-key'),
    reload: () => demand('POST', '/api/v1/ring/reload'),
    expectVotes: (votes) => demand('PUT', '/api/v1/ring/expected-votes', { votes }),
  };
}

type AccessCalls = Pick<
  ApiClient,
  'invite' | 'invitations' | 'withdrawInvitation' | 'join' | 'previewJoin' | 'tokens' | 'createToken' | 'revokeToken'
>;

/** The calls that grant access: invitations for hosts, and API tokens for clients. */
function accessCalls(transport: Transport): AccessCalls {
  /** Of a value, only the digest is sent, because proxies and logs record paths. */
  const revoke = async (list: string, given: string, secretOf: () => string): Promise<Revocation> => {
    const { hash } = await import('node:crypto');
    const reference = hasCredential(given) ? `sha256:${hash('sha256', secretOf())}` : segment(given);
    const options = { timeoutMs: ACCEPTANCE_TIMEOUT_MS };
    return (await transport.request('DELETE', `/api/v1/${list}/${reference}`, options)) as Revocation;
  };
  const post = <Answer>(path: string, body?: unknown): Promise<Answer> =>
    transport.request('POST', path, { body, timeoutMs: ACCEPTANCE_TIMEOUT_MS }) as Promise<Answer>;
  return {
    invite: (replaces) => post(`/api/v1/invitations${replaces === undefined ? '' : `?replaces=${segment(replaces)}`}`),
    invitations: () => listIn('invitations', transport.request('GET', '/api/v1/invitations', {})),
    withdrawInvitation: (given) => revoke('invitations', given, () => parseInvitation(given).secret),
    previewJoin: (newcomer) => post('/api/v1/join/preview', newcomer),
    join: (newcomer) => post('/api/v1/join', newcomer),
    tokens: () => listIn('tokens', transport.request('GET', '/api/v1/tokens', {})),
    createToken: (name, role, more) => post('/api/v1/tokens', { name, role, ...more }),
    revokeToken: (given) => revoke('tokens', given, () => given),
  };
}

type UserCalls = Pick<
  ApiClient,
  | 'users'
  | 'putUser'
  | 'addUser'
  | 'setRole'
  | 'removeUser'
  | 'endSessions'
  | 'createSignInCode'
  | 'signIn'
  | 'session'
  | 'signOut'
  | 'changePassword'
>;

function userCalls(transport: Transport, change: Change): UserCalls {
  const call = <Answer>(method: string, path: string, body?: unknown): Promise<Answer> =>
    transport.request(method, path, { body, timeoutMs: ACCEPTANCE_TIMEOUT_MS }) as Promise<Answer>;
  const pathOf = (name: string): string => `/api/v1/users/${segment(name)}`;
  return {
    users: () => listIn('users', call('GET', '/api/v1/users')),
    putUser: (name, password, role) => change(pathOf(name), { password, role }, null, 'PUT'),
    addUser: (name, password, role) => change(pathOf(name), { password, role, createOnly: true }, null, 'PUT'),
    setRole: (name, role) => change(pathOf(name), { role }, null, 'PUT'),
    removeUser: (name) => change(pathOf(name), undefined, null, 'DELETE'),
    endSessions: (name) => change(`${pathOf(name)}/sessions`, undefined, null, 'DELETE'),
    createSignInCode: (name) => call('POST', '/api/v1/session/codes', { name }),
    signIn: (by) => call('POST', '/api/v1/session', by),
    session: () => call('GET', '/api/v1/session'),
    signOut: async () => {
      await call('DELETE', '/api/v1/session');
    },
    changePassword: (passwords) => call('PUT', '/api/v1/session/password', passwords),
  };
}

type Change = (path: string, body: unknown, wait: Wait | null, method?: string) => Promise<CommandAnswer>;

const failoverTestCalls = (
  change: Change,
): Pick<ApiClient, 'measureFencing' | 'startFailoverTest' | 'reportFailoverTest'> => ({
  measureFencing: (node, device, wait) => change(`/api/v1/nodes/${segment(node)}/fence-measurement`, { device }, wait),
  startFailoverTest: (node, wait) => change(`/api/v1/nodes/${segment(node)}/failover-test`, undefined, wait),
  reportFailoverTest: (node, report) =>
    change(`/api/v1/nodes/${segment(node)}/failover-test/result`, report, null, 'PUT'),
});

/** These work only on the local socket. */
export interface HandoverCalls {
  /** Rejects if the step fails on a host. A node that does not answer is missing from the result. */
  step(step: HostStep, volumes?: readonly string[]): Promise<HostStepResults>;
  plan(document: string, base: number): Promise<ConfigurationPlan>;
  claim(resource: string, node: string): Promise<CommandAnswer>;
  /** Applies a configuration that ends or begins observing. */
  apply(document: string, base: number, wait: Wait | null): Promise<CommandAnswer>;
}

/** Longer than the manager waits for the hosts. */
const HOST_STEP_TIMEOUT_MS = 330_000;

function handoverCalls(transport: Transport, change: Change): HandoverCalls {
  const post = <Answer>(path: string, body: unknown): Promise<Answer> =>
    transport.request('POST', path, { body, timeoutMs: HOST_STEP_TIMEOUT_MS }) as Promise<Answer>;
  return {
    step: (step, volumes) => listIn('nodes', post('/api/v1/handover/steps', { step, volumes })),
    plan: (document, base) => post('/api/v1/handover/plan', { document, base }),
    claim: (resource, node) => change('/api/v1/handover/claims', { resource, node }, null),
    apply: (document, base, wait) => change('/api/v1/handover', { document, base }, wait),
  };
}

const AUDIT_PATH = '/api/v1/audit';

export interface AuditCalls {
  list(query: AuditQuery): Promise<AuditListing>;
  /** Works only on the local socket. */
  record(action: LocalAction): Promise<void>;
}

const auditCalls = (transport: Transport): AuditCalls => ({
  list: (query) => askAllNodes(transport, AUDIT_PATH, query),
  record: async (body) => void (await transport.request('POST', AUDIT_PATH, { body })),
});

const REGISTRY_PATH = '/api/v1/registry';
const registryPathOf = (key: string): string => `${REGISTRY_PATH}/${encodeURIComponent(key)}`;

/** The registry over REST, with the same interface as in the ring's client library. */
function registryCalls(transport: Transport): Registry {
  const call = (method: string, path: string, body?: unknown) =>
    transport.request(method, path, { body }) as Promise<RegistryEntry>;
  return {
    get: (key) => call('GET', registryPathOf(key)),
    set: (key, type, value) =>
      call('PUT', registryPathOf(key), {
        type,
        value: typeof value === 'bigint' ? String(value) : value,
      }) as ReturnType<Registry['set']>,
    increment: (key, by = 1) => call('POST', `${registryPathOf(key)}/increment`, { by }),
    delete: async (key) => void (await call('DELETE', registryPathOf(key))),
    list: (prefix = '') => listIn('entries', transport.request('GET', REGISTRY_PATH, { query: { prefix } })),
    async watch(prefix = '') {
      const closing = new AbortController();
      const response = transport.stream(REGISTRY_PATH, { prefix }, closing.signal);
      await response;
      return {
        close: () => closing.abort(),
        async *[Symbol.asyncIterator]() {
          for await (const { data } of messagesOfStream(response, closing.signal)) yield JSON.parse(data);
        },
      };
    },
  };
}

/** The calls for data that each node keeps outside the replicated state. */
const nodeDataCalls = (
  transport: Transport,
): Pick<ApiClient, 'registry' | 'audit' | 'resourceLog' | 'drbdLayouts' | 'backupParts'> => ({
  registry: registryCalls(transport),
  audit: auditCalls(transport),
  resourceLog: (id, query) => askAllNodes(transport, `/api/v1/resources/${encodeURIComponent(id)}/logs`, query),
  drbdLayouts: () => listIn('nodes', askAllNodes(transport, '/api/v1/drbd/layouts', {})),
  backupParts: () => askAllNodes(transport, '/api/v1/backup', {}),
});

const historyCalls = (
  ask: <Answer>(path: string, options?: RequestOptions) => Promise<Answer>,
  follow: (path: string, query: Record<string, string>, signal?: AbortSignal) => ReturnType<typeof messagesOfStream>,
): Pick<ApiClient, 'incidents' | 'incident' | 'events' | 'followEvents'> => ({
  incidents: (query) => listIn('incidents', ask('/api/v1/incidents', { query })),
  incident: (seq) => ask(`/api/v1/incidents/${seq}`),
  events: (after, filter) => ask('/api/v1/events', { query: { ...filter, after: String(after), format: 'json' } }),
  async *followEvents(after, signal, filter) {
    for await (const message of follow('/api/v1/events', { ...filter, after: String(after) }, signal)) {
      const value = JSON.parse(message.data) as unknown;
      if (message.event === 'missed') yield { type: 'missed', oldest: (value as { oldest: number }).oldest };
      else yield { type: 'entry', entry: value as JournalEntry };
    }
  },
});

/**
 * Creates a client for one node's API. `reason` is recorded in the event log with each change. The client connects only
 * when a method is called and does not need to be closed.
 */
export function createApiClient(endpoint: Endpoint, reason = ''): ApiClient {
  const transport = createTransport(endpoint);
  const ask = <Answer>(path: string, options: RequestOptions = {}): Promise<Answer> =>
    transport.request('GET', path, options) as Promise<Answer>;
  const change = (path: string, body: unknown, wait: Wait | null, method = 'POST'): Promise<CommandAnswer> =>
    transport.request(method, path, {
      body,
      query: { ...waitQuery(wait), ...(reason === '' ? {} : { reason }) },
      timeoutMs: wait === null ? ACCEPTANCE_TIMEOUT_MS : wait.timeoutMs + ANSWER_GRACE_MS,
    }) as Promise<CommandAnswer>;
  const question = <Answer>(method: string, path: string, body?: unknown): Promise<Answer> =>
    transport.request(method, path, { body, timeoutMs: QUESTION_TIMEOUT_MS }) as Promise<Answer>;
  const follow = (path: string, query: Record<string, string>, signal: AbortSignal | undefined) =>
    messagesOfStream(transport.stream(path, query, signal), signal);
  return {
    ...ringCalls(transport),
    handover: handoverCalls(transport, change),
    ...nodeDataCalls(transport),
    ...accessCalls(transport),
    ...userCalls(transport, change),
    status: () => ask('/api/v1/status', { timeoutMs: STATUS_TIMEOUT_MS }),
    async *followStatus(signal) {
      for await (const message of follow('/api/v1/status', {}, signal)) yield JSON.parse(message.data) as StatusView;
    },
    nodes: () => listIn('nodes', ask('/api/v1/nodes')),
    resources: () => listIn('resources', ask('/api/v1/resources')),
    ...historyCalls(ask, follow),
    configuration: () => ask('/api/v1/configuration'),
    configurationHistory: () => listIn('versions', ask('/api/v1/configuration/versions')),
    configurationAt: (version) => ask(`/api/v1/configuration/versions/${version}`),
    checkConfiguration: (document, origin) => question('POST', '/api/v1/configuration/check', { document, origin }),
    secrets: () => listIn('secrets', question('GET', '/api/v1/secrets')),
    setSecret: (name, value) => question('PUT', `/api/v1/secrets/${segment(name)}`, { value }),
    removeSecret: (name) => question('DELETE', `/api/v1/secrets/${segment(name)}`),
    planConfiguration: (change) => question('POST', '/api/v1/configuration/plan', change),
    validateWithAgents: (change) => question('POST', '/api/v1/configuration/validate-all', change),
    resourceDetails: (id) => question('GET', `/api/v1/resources/${segment(id)}`),
    why: (resource) => question('GET', `/api/v1/resources/${segment(resource)}/why`),
    whyNot: (resource, node, role) => {
      const query = new URLSearchParams({ node, ...(role === null ? {} : { role }) });
      return question('GET', `/api/v1/resources/${segment(resource)}/why-not?${query}`);
    },
    whatIf: (assume) => question('POST', '/api/v1/what-if', { assume }),
    simulate: (body) => question('POST', '/api/v1/simulate', body),
    configure: (body, wait) => change('/api/v1/configuration', body, wait, 'PUT'),
    standby: (nodes, stopServices, wait) => change('/api/v1/nodes/standby', { nodes, stopServices }, wait),
    unstandby: (nodes, wait) => change('/api/v1/nodes/unstandby', { nodes }, wait),
    fence: (node, confirm, wait) => change(`/api/v1/nodes/${segment(node)}/fence`, { confirm }, wait),
    powerOn: (node, device, wait) => change(`/api/v1/nodes/${segment(node)}/power-on`, { device }, wait),
    ...failoverTestCalls(change),
    recovery: () => ask('/api/v1/recovery'),
    ...inspectionCalls(question),
    useLocalData: (resources, confirm, wait) => change('/api/v1/recovery/local-data', { resources, confirm }, wait),
    promoteDatabase: (id, node, acceptDataLoss, wait) =>
      change(`/api/v1/databases/${encodeURIComponent(id)}/promote`, { node, acceptDataLoss }, wait),
    rebuildDatabase: (id, node) => change(`/api/v1/databases/${encodeURIComponent(id)}/rebuild`, { node }, null),
    recover: (confirm, wait) => change('/api/v1/recovery', { confirm }, wait),
    maintenance: (body, wait) => change('/api/v1/maintenance', body, wait),
    hold: (verb, resource, wait) => change(`/api/v1/resources/${segment(resource)}/${verb}`, undefined, wait),
    move: (resource, node, wait) => change(`/api/v1/resources/${segment(resource)}/move`, { node }, wait),
    acknowledge: (id) => change(`/api/v1/acknowledgments/${segment(id)}`, undefined, null),
    unacknowledge: (id) => change(`/api/v1/acknowledgments/${segment(id)}`, undefined, null, 'DELETE'),
    cleanup: (resource, node, wait, acceptDataLoss) => change(cleanupPath(resource), { node, acceptDataLoss }, wait),
    ...localNodeCalls(transport, change),
    certificate: () => ask('/api/v1/certificate'),
    setSiteCertificate: (site, scope) =>
      question(site === null ? 'DELETE' : 'PUT', `/api/v1/certificate?scope=${scope}`, site ?? undefined),
  };
}

const cleanupPath = (resource: string | null): string =>
  resource === null ? '/api/v1/cleanup' : `/api/v1/resources/${segment(resource)}/cleanup`;

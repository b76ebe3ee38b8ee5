/**
 * The typed client of the REST API: one method a route. Every refusal comes back as a `NyxError` with
 * the code, the sentence and the remedy that the server gave, and the HTTP status in `data.status`.
 *
 * It needs no server code and starts fast, because `nyxctl` begins with it.
 */
import type {
  AgentManual,
  ConfigurationChange,
  ConfigurationCheck,
  ConfigurationPlan,
  ConfigurationRevision,
  Examination,
  ExpectedVotesReport,
  InstalledAgents,
  JoiningNode,
  JournalEntry,
  NodeFiles,
  NodeStatus,
  Recovery,
  ResourceStatus,
  RevisionWithDocument,
  RingOperations,
  RingReport,
  Simulation,
  SimulationRequest,
  StatusView,
  TestReport,
  TicketState,
  User,
  WhatIfAnswer,
  WhyAnswer,
  WhyNotAnswer,
} from '@nyx/crm/contract';
import type {
  CertificateView,
  CommandAnswer,
  CreatedInvitation,
  CreatedSession,
  CreatedToken,
  CurrentConfiguration,
  EventList,
  FailoverTestReport,
  NotedAttribute,
  SessionView,
  SignInCode,
  TokenScope,
  TokenSummary,
} from '../schemas.ts';
import { followStream } from './event-stream.ts';
import { withCurrentNames } from './older-status.ts';
import { createTransport, type Endpoint, type RequestOptions, type Transport } from './transport.ts';

/** Whether a change is waited for: `null` returns once it is accepted. */
export interface Wait {
  readonly timeoutMs: number;
}

/** What a follower of the journal is told. `missed`: entries before `oldest` are no longer kept. */
export type FollowedEvent =
  | { readonly type: 'entry'; readonly entry: JournalEntry }
  | { readonly type: 'missed'; readonly oldest: number };

export interface ApiClient {
  status(): Promise<StatusView>;
  /** The status now and after each change, until `signal` aborts; throws when the connection ends. */
  followStatus(signal?: AbortSignal): AsyncIterable<StatusView>;
  nodes(): Promise<NodeStatus[]>;
  resources(): Promise<ResourceStatus[]>;
  events(after: number): Promise<EventList>;
  /** Entries after `after`, then each new one, until `signal` aborts; throws when the connection ends. */
  followEvents(after: number, signal?: AbortSignal): AsyncIterable<FollowedEvent>;
  configuration(): Promise<CurrentConfiguration>;
  checkConfiguration(document: string, origin: string): Promise<ConfigurationCheck>;
  /** What would happen if; changes nothing. */
  simulate(request: SimulationRequest): Promise<Simulation>;
  /** Why the resource is where it is. */
  why(resource: string): Promise<WhyAnswer>;
  /** Why the resource is not on the node, with `role` in that role. */
  whyNot(resource: string, node: string, role: 'Promoted' | null): Promise<WhyNotAnswer>;
  /** What would follow if the assumptions held. */
  whatIf(assume: readonly string[]): Promise<WhatIfAnswer>;
  /** The documents that were in force, the latest first. */
  configurationHistory(): Promise<ConfigurationRevision[]>;
  /** The document that was in force at a version. */
  configurationAt(version: number): Promise<RevisionWithDocument>;
  /** `base`: the version from which the document was made, where that is known. */
  configure(change: ConfigurationChange, wait: Wait | null): Promise<CommandAnswer>;
  /** What would follow from the change; it is not made. */
  planConfiguration(change: ConfigurationChange): Promise<ConfigurationPlan>;
  standby(nodes: readonly string[] | 'all', stopServices: boolean, wait: Wait | null): Promise<CommandAnswer>;
  unstandby(nodes: readonly string[] | 'all', wait: Wait | null): Promise<CommandAnswer>;
  fence(node: string, confirm: string, wait: Wait | null): Promise<CommandAnswer>;
  /** Switches the node off and on again, to see that others take over. */
  startFailoverTest(node: string, wait: Wait | null): Promise<CommandAnswer>;
  reportFailoverTest(node: string, report: FailoverTestReport): Promise<CommandAnswer>;
  /** What to know before {@link recover}; absent nodes are looked for on the network. */
  recovery(): Promise<Recovery>;
  /** Has every host of the cluster looked at. */
  examine(): Promise<Examination>;
  /** The agents of the node that is asked. */
  agents(): Promise<InstalledAgents>;
  manualOf(agent: string): Promise<AgentManual>;
  /** Has the device asked for the power of its targets; switches nothing. */
  testDevice(device: string): Promise<TestReport>;
  /** Has the node that is asked send a test message. */
  testAlert(alert: string): Promise<TestReport>;
  attributes(): Promise<NotedAttribute[]>;
  /** The entries that tell of outages, also those that the journal has dropped. */
  outages(): Promise<JournalEntry[]>;
  /** Says that these absent nodes are off. */
  recover(confirm: readonly string[], wait: Wait | null): Promise<CommandAnswer>;
  /** Leaves nodes and resources alone, or the cluster where none is named; or ends that. */
  maintenance(
    change: { readonly on: boolean; readonly nodes: readonly string[]; readonly resources: readonly string[] },
    wait: Wait | null,
  ): Promise<CommandAnswer>;
  /** Keeps the resource stopped, ends that, or stops and starts it. */
  hold(verb: 'stop' | 'start' | 'restart', resource: string, wait: Wait | null): Promise<CommandAnswer>;
  move(resource: string, node: string | null, wait: Wait | null): Promise<CommandAnswer>;
  /** `ticket` is one that a constraint is about. */
  ticket(ticket: string, state: TicketState, wait: Wait | null): Promise<CommandAnswer>;
  cleanup(resource: string | null, node: string | null, wait: Wait | null): Promise<CommandAnswer>;
  leave(stopServices: boolean, wait: Wait | null): Promise<CommandAnswer>;
  announceRestart(withinMs: number): Promise<CommandAnswer>;
  /** The ring of the node that is asked. */
  ring(): ReturnType<RingOperations['status']>;
  /** Replaces the cluster key on all nodes; takes as long as a minute. */
  rotateKey(): Promise<RingReport>;
  /** Has the node that is asked take over changed keys, nodes and links from its files. */
  reload(): Promise<RingReport>;
  expectVotes(votes: number): Promise<ExpectedVotesReport>;
  /** An invitation for `nyxctl join` on another host, valid for an hour. */
  invite(): Promise<CreatedInvitation>;
  /** Has the cluster take this host in. The token of the endpoint is the secret of an invitation. */
  join(newcomer: JoiningNode): Promise<NodeFiles>;
  certificate(): Promise<CertificateView>;
  tokens(): Promise<TokenSummary[]>;
  createToken(name: string, scope: TokenScope): Promise<CreatedToken>;
  revokeToken(name: string): Promise<void>;
  /** The users of the cluster. */
  users(): Promise<User[]>;
  /** Lets somebody sign in with this password from now on, and ends their sessions. */
  putUser(name: string, password: string, scope: TokenScope): Promise<CommandAnswer>;
  removeUser(name: string): Promise<CommandAnswer>;
  endSessions(name: string): Promise<CommandAnswer>;
  /** A code by which somebody signs in as that user at the node that is asked, once and within five minutes. */
  createSignInCode(name: string): Promise<SignInCode>;
  /** Signs in; the endpoint needs no token for that. */
  signIn(by: { readonly name: string; readonly password: string } | { readonly code: string }): Promise<CreatedSession>;
  /** Who the endpoint's token belongs to. */
  session(): Promise<SessionView>;
  /** Ends all sessions of the user whose session the endpoint's token is. */
  signOut(): Promise<void>;
  /** Changes that user's password; the answer has the only session that they have then. */
  changePassword(passwords: { readonly old: string; readonly new: string }): Promise<CreatedSession>;
}

const waitQuery = (wait: Wait | null): Record<string, string> =>
  wait === null ? {} : { wait: 'settled', timeout: `${wait.timeoutMs}ms` };

const segment = encodeURIComponent;

/** A manager that cannot say in this time how things are is as good as down. */
const STATUS_TIMEOUT_MS = 5_000;

/** How much longer than the server's own deadline the client waits for the answer that says so. */
const ANSWER_GRACE_MS = 5_000;
/** What depends on this answer is whether a service is moved: worth waiting for on a busy host. */
const ANNOUNCEMENT_TIMEOUT_MS = 30_000;
/** Longer than the ring itself lets any of this take, so that its own words arrive. */
const RING_TIMEOUT_MS = 75_000;

/** Where nothing is waited for but that a change is accepted: on a busy host that takes its time too. */
const ACCEPTANCE_TIMEOUT_MS = 120_000;
/** On a busy host an answer takes its time; the server may take more, and nobody waits for that. */
const QUESTION_TIMEOUT_MS = 60_000;

const inspectionCalls = (
  question: <Answer>(method: string, path: string) => Promise<Answer>,
): Pick<ApiClient, 'examine' | 'agents' | 'manualOf' | 'testDevice' | 'testAlert' | 'attributes' | 'outages'> => ({
  examine: () => question('POST', '/api/v1/doctor'),
  agents: () => question('GET', '/api/v1/agents'),
  manualOf: (agent) => question('GET', `/api/v1/agents/${segment(agent)}`),
  testDevice: (device) => question('POST', `/api/v1/fence-devices/${segment(device)}/test`),
  testAlert: (alert) => question('POST', `/api/v1/alerts/${segment(alert)}/test`),
  attributes: () => question('GET', '/api/v1/attributes'),
  outages: () => question('GET', '/api/v1/outages'),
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

type AccessCalls = Pick<ApiClient, 'invite' | 'join' | 'tokens' | 'createToken' | 'revokeToken'>;

/** Who is let in: hosts by invitations, clients by tokens. */
function accessCalls(transport: Transport): AccessCalls {
  const post = <Answer>(path: string, body?: unknown): Promise<Answer> =>
    transport.request('POST', path, { body, timeoutMs: ACCEPTANCE_TIMEOUT_MS }) as Promise<Answer>;
  return {
    invite: () => post('/api/v1/invitations'),
    join: (newcomer) => post('/api/v1/join', newcomer),
    tokens: () => transport.request('GET', '/api/v1/tokens', {}) as ReturnType<ApiClient['tokens']>,
    createToken: (name, scope) => post('/api/v1/tokens', { name, scope }),
    revokeToken: async (name) => {
      await transport.request('DELETE', `/api/v1/tokens/${segment(name)}`, {});
    },
  };
}

type UserCalls = Pick<
  ApiClient,
  | 'users'
  | 'putUser'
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
    users: () => call('GET', '/api/v1/users'),
    putUser: (name, password, scope) => change(pathOf(name), { password, scope }, null, 'PUT'),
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

const rehearsalCalls = (change: Change): Pick<ApiClient, 'rehearse' | 'reportRehearsal'> => ({
  startFailoverTest: (node, wait) => change(`/api/v1/nodes/${segment(node)}/failover-test`, undefined, wait),
  reportFailoverTest: (node, report) =>
    change(`/api/v1/nodes/${segment(node)}/failover-test/result`, report, null, 'PUT'),
});

/** A client of one node's API; `reason` is why it changes what it changes, for the journal. Nothing is connected until the first call; there is nothing to close. */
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
    followStream(transport, path, query, signal);
  return {
    ...ringCalls(transport),
    ...accessCalls(transport),
    ...userCalls(transport, change),
    status: () => ask<StatusView>('/api/v1/status', { timeoutMs: STATUS_TIMEOUT_MS }).then(withCurrentNames),
    async *followStatus(signal) {
      for await (const message of follow('/api/v1/status', {}, signal))
        yield withCurrentNames(JSON.parse(message.data));
    },
    nodes: () => ask('/api/v1/nodes'),
    resources: () => ask('/api/v1/resources'),
    events: (after) => ask('/api/v1/events', { query: { after: String(after), format: 'json' } }),
    async *followEvents(after, signal) {
      for await (const message of follow('/api/v1/events', { after: String(after) }, signal)) {
        const value = JSON.parse(message.data) as unknown;
        if (message.event === 'missed') yield { type: 'missed', oldest: (value as { oldest: number }).oldest };
        else yield { type: 'entry', entry: value as JournalEntry };
      }
    },
    configuration: () => ask('/api/v1/configuration'),
    configurationHistory: () => ask('/api/v1/configuration/versions'),
    configurationAt: (version) => ask(`/api/v1/configuration/versions/${version}`),
    checkConfiguration: (document, origin) => question('POST', '/api/v1/configuration/check', { document, origin }),
    planConfiguration: (change) => question('POST', '/api/v1/configuration/plan', change),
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
    ...rehearsalCalls(change),
    recovery: () => ask('/api/v1/recovery'),
    ...inspectionCalls(question),
    recover: (confirm, wait) => change('/api/v1/recovery', { confirm }, wait),
    maintenance: (body, wait) => change('/api/v1/maintenance', body, wait),
    hold: (verb, resource, wait) => change(`/api/v1/resources/${segment(resource)}/${verb}`, undefined, wait),
    move: (resource, node, wait) => change(`/api/v1/resources/${segment(resource)}/move`, { node }, wait),
    ticket: (ticket, state, wait) => change(`/api/v1/tickets/${segment(ticket)}`, { state }, wait),
    cleanup: (resource, node, wait) =>
      change(resource === null ? '/api/v1/cleanup' : `/api/v1/resources/${segment(resource)}/cleanup`, { node }, wait),
    leave: (stopServices, wait) => change('/api/v1/leave', { stopServices }, wait),
    announceRestart: (withinMs) =>
      transport.request('POST', '/api/v1/announce-restart', {
        body: { withinMs },
        timeoutMs: ANNOUNCEMENT_TIMEOUT_MS,
      }) as Promise<CommandAnswer>,
    certificate: () => ask('/api/v1/certificate'),
  };
}

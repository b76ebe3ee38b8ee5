/** Assembles the ring's components and runs the ring in this process. */

import { randomBytes, randomInt } from 'node:crypto';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import {
  type Incarnation,
  incarnation,
  type LogLevel,
  type MonotonicClock,
  type NodeId,
  NyxError,
  type Random,
} from '@nyx/foundation';
import { VERSION } from '@nyx/foundation/version';
import type { RingStatus } from '../contract.ts';
import { TWO_NODE_SELF_FENCING_PROBLEM } from '../core/guard/guard-terms.ts';
import { quorumAnsweredMs, type WatchdogFacts } from '../core/guard/watchdog-core.ts';
import { LinksCore } from '../core/links/links-core.ts';
import type { LinkedNode } from '../core/links/links-io.ts';
import { NodeCore, type NodeDelivery } from '../core/node.ts';
import { EXPECTED_VOTES_MAX } from '../core/quorum/expected-votes.ts';
import { quorumOptionsProblem, quorumVotes } from '../core/quorum/quorum.ts';
import { runtimeTree, statisticsTree } from '../core/registry/read-only-keys.ts';
import type { ReadOnlySources } from '../core/registry/registry-core.ts';
import { createMembershipCore } from '../core/ring/membership-core.ts';
import {
  type ClusterNode,
  DEFAULT_RING_LIMITS,
  type MembershipOptions,
  type QuorumOptions,
  RING_FORMAT,
} from '../core/ring/options.ts';
import type { SupervisionReport } from '../core/supervision/terms.ts';
import { withCanonicalAddresses } from './addresses.ts';
import { ClientServer } from './client-server.ts';
import { ClientService } from './client-service.ts';
import { linkGroups } from './group-sockets.ts';
import { LinkSockets } from './link-sockets.ts';
import { createNodeKeyring } from './node-keyring.ts';
import { QueryBudget } from './query-budget.ts';
import { RegistryService } from './registry-service.ts';
import { RingDriver } from './ring-driver.ts';
import {
  DEFAULT_RING_PORT,
  type MulticastOptions,
  type RingOptions,
  type RingQuorumOptions,
  type RunningRing,
} from './ring-options.ts';
import { type RememberedState, RingStore } from './ring-store.ts';
import { Supervision } from './supervision.ts';
import { checkTiming, ringTimingOf } from './timing-profiles.ts';
import { Watchdog } from './watchdog.ts';
import { WatchdogService } from './watchdog-service.ts';
import { WatchdogStore } from './watchdog-store.ts';

const SUPERVISION_LINES: Readonly<
  Record<SupervisionReport['type'], { readonly level: LogLevel; readonly words: string }>
> = {
  registered: { level: 'info', words: 'a process registered for supervision' },
  missed: { level: 'error', words: 'a supervised process has failed' },
  recovered: { level: 'info', words: 'a supervised process is responding again' },
  restarting: { level: 'warn', words: 'restarting a supervised process' },
  failed: { level: 'error', words: 'a supervised process has failed permanently' },
  withdrawn: { level: 'info', words: 'a process is no longer supervised' },
};

const INCARNATION_BOUND = 2 ** 47;
const monotonicClock: MonotonicClock = { nowMs: () => performance.now() };

/** The validated options and loaded state from which the components are built. */
interface RingSetup {
  readonly options: RingOptions;
  readonly self: LinkedNode;
  readonly nodes: readonly LinkedNode[];
  readonly incarnation: Incarnation;
  readonly port: number;
  readonly clock: MonotonicClock;
  readonly store: RingStore;
  readonly remembered: RememberedState;
}

/**
 * Starts a ring in this process and resolves once its sockets are open.
 *
 * A missing link address does not prevent startup. Throws a {@link NyxError}, with nothing left running, if the options
 * are invalid or the state directory or client socket is unusable.
 */
export async function startRing(options: RingOptions): Promise<RunningRing> {
  const ring = new Ring(prepareRing(options));
  await ring.open();
  return ring;
}

function prepareRing(options: RingOptions): RingSetup {
  checkTiming(options.timing);
  const settled = settleNodes(options);
  const store = new RingStore(options);
  return {
    options,
    ...settled,
    incarnation: incarnation(1 + (options.random ?? nodeRandom).below(INCARNATION_BOUND)),
    port: options.port ?? DEFAULT_RING_PORT,
    clock: options.clock ?? monotonicClock,
    store,
    remembered: store.load(),
  };
}

/** Validates the nodes, their addresses and the quorum options. Throws if any are invalid. */
function settleNodes(options: RingOptions): Pick<RingSetup, 'self' | 'nodes'> {
  checkQuorum(options);
  const nodes = withCanonicalAddresses(options.nodes);
  const self = nodes.find((node) => node.name === options.self);
  if (self) return { self, nodes };
  const names = nodes.map((node) => node.name);
  const message = `${options.self} is not a node of the cluster ${options.cluster}. Its nodes are ${names.join(', ')}.`;
  throw new NyxError('NYX_RING_SELF_UNKNOWN', message, { data: { self: options.self, nodes: names } });
}

const votersOf = ({ nodes, quorum }: RingOptions): readonly ClusterNode[] =>
  nodes.map(({ id, name }) => ({ id, name, votes: quorum.votes?.[name] ?? 1 }));

function checkQuorum(options: RingOptions): void {
  if (options.selfFencing && options.quorum.twoNode) {
    throw new NyxError('NYX_RING_QUORUM_IMPOSSIBLE', `Self-fencing cannot be used: ${TWO_NODE_SELF_FENCING_PROBLEM}.`);
  }
  const contradiction = quorumOptionsProblem(votersOf(options), quorumOptions(options));
  if (contradiction === null) return;
  throw new NyxError('NYX_RING_QUORUM_IMPOSSIBLE', `The quorum options are invalid: ${contradiction}.`);
}

const quorumOptions = ({ quorum }: RingOptions): QuorumOptions => ({
  twoNode: quorum.twoNode,
  waitForAll: quorum.waitForAll,
  expectedVotes: null,
});

function membershipOptions({ options, self, incarnation, remembered, store }: RingSetup): MembershipOptions {
  return {
    self: self.id,
    incarnation,
    nodes: votersOf(options),
    quorum: quorumOptions(options),
    timing: ringTimingOf(options.timing),
    limits: DEFAULT_RING_LIMITS,
    ...remembered,
    setVotes: store.loadVotes(),
    formats: { min: RING_FORMAT, max: RING_FORMAT },
  };
}

function buildCore(setup: RingSetup): NodeCore {
  const { options, self, nodes, clock } = setup;
  const links = new LinksCore(
    {
      self: self.id,
      incarnation: setup.incarnation,
      nodes,
      timing: options.timing,
      ringIntervals: ringTimingOf(options.timing),
      policy: options.linkPolicy ?? 'passive',
      settings: localSettings(options, nodes, setup.port),
    },
    createNodeKeyring(options.cluster, options.keys),
    options.random ?? nodeRandom,
    clock.nowMs(),
  );
  const ring = createMembershipCore(membershipOptions(setup));
  return new NodeCore(links, ring, options.timing.heartbeatIntervalMs, options.selfFencing ?? false);
}

class Ring implements RunningRing {
  readonly socketPath: string;
  readonly ended: Promise<'left' | 'closed'>;
  #setup: RingSetup;
  readonly #core: NodeCore;
  readonly #driver: RingDriver;
  readonly #sockets: LinkSockets;
  readonly #server: ClientServer;
  readonly #service: ClientService;
  readonly #queries = new QueryBudget(monotonicClock);
  readonly #registry: RegistryService;
  readonly #supervision: Supervision;
  readonly #watchdog: Watchdog;
  /** True if this node may be running a resource that must be active on only one node. */
  #isOccupied = true;
  readonly #end: (how: 'left' | 'closed') => void;
  readonly #hasLeft = Promise.withResolvers<void>();
  #isLeaving = false;
  #isEnded = false;

  constructor(setup: RingSetup) {
    const { options, self, clock } = setup;
    const ended = Promise.withResolvers<'left' | 'closed'>();
    this.ended = ended.promise;
    this.#end = ended.resolve;
    this.#setup = setup;
    this.socketPath = options.socketPath ?? join(options.runDirectory, 'ring.sock');
    this.#core = buildCore(setup);
    this.#sockets = new LinkSockets({
      port: setup.port,
      log: options.log,
      socketOptions: options.socketOptions,
      silenceMs: options.timing.suspicionTimeoutMs,
      onDatagram: (link, address, bytes, isMulticast) => this.#driver.takeDatagram(link, address, bytes, isMulticast),
      onLocalAddress: (link, problem) => this.#driver.step({ type: 'local-address', link, problem }),
      onFlooded: (link, peerAddress, isMulticast) =>
        this.#driver.step({ type: 'flooded', link, peerAddress, isMulticast }),
    });
    this.#driver = new RingDriver({
      core: this.#core,
      clock,
      log: options.log,
      store: setup.store,
      sockets: this.#sockets,
      onStep: options.onStep,
      onDelivery: (delivery) => this.#onDelivery(delivery),
      passesDatagram: options.passesDatagram,
    });
    this.#supervision = new Supervision({
      clock,
      findStarter: options.findStarter,
      ping: (client) => this.#service.ping(client),
      started: (client) => this.#service.checksStarted(client),
      report: (report) => this.#reportSupervision(report),
    });
    this.#watchdog = this.#buildWatchdog();
    const sources = registrySources(
      () => this.#setup,
      () => this.status(),
    );
    this.#registry = new RegistryService(sources, this.#queries);
    this.#service = this.#buildService(self.id);
    this.#server = new ClientServer(this.socketPath, this.#service);
  }

  async open(): Promise<void> {
    await this.#server.listen();
    this.#configureSockets();
    this.#driver.step({ type: 'start' });
    this.#watchdog.start();
  }

  status(): RingStatus {
    const { options, clock } = this.#setup;
    const [nowMs, hostClockMs] = [clock.nowMs(), Number(process.hrtime.bigint()) / 1e6];
    const links = this.#core.links.view(nowMs);
    const { drops, ...counted } = this.#core.ring.statistics();
    return {
      cluster: options.cluster,
      version: VERSION,
      membership: this.#core.ring.view(),
      state: this.#core.ring.state(),
      links: links.links,
      hostClockMs,
      timing: options.timing,
      suspicionTimeoutMs: links.suspicionTimeoutMs,
      stalls: links.stalls,
      groups: this.#core.ring.groups(),
      statistics: {
        gathers: counted.gathers,
        tokensReceived: counted.tokensReceived,
        framesDelivered: counted.framesDelivered,
        messagesDelivered: counted.messagesDelivered,
        datagramsSent: this.#driver.datagramsSent,
        datagramsReceived: this.#driver.datagramsReceived,
        sendErrors: Object.fromEntries(this.#sockets.sendErrors),
        clients: this.#service.views(),
        ...this.#service.counts(),
      },
      supervised: this.#supervision.view(),
      watchdog: this.#watchdog.view(),
      realtime: options.realtime,
      drops: { ...drops, ...links.drops },
      refusedPeers: [...links.refusedPeers, ...this.#peersKeptOutByDisk(links.links)],
      differingTimings: links.differingTimings,
      conflictingPeers: links.conflictingPeers,
      manager: options.manager(),
    };
  }

  /** Returns the reachable peers that cannot join because this node cannot reserve a ring sequence number. */
  #peersKeptOutByDisk(links: RingStatus['links']): RingStatus['refusedPeers'] {
    const reason = this.#setup.store.reservationProblem();
    if (reason === null) return [];
    return this.#core.ring
      .view()
      .absent.filter(({ name }) => links.some(({ peer, state }) => peer === name && state === 'up'))
      .map(({ name }) => ({ peer: name, reason, cause: 'ring-state-unwritable' }));
  }

  restartProblem(): Promise<string | null> {
    return this.#setup.store.restartProblem();
  }

  async leave(): Promise<void> {
    if (!this.#isLeaving && !this.#isEnded) {
      this.#isLeaving = true;
      this.#service.beginLeave();
      this.#driver.step({ type: 'leave-cluster' });
    }
    await this.#hasLeft.promise;
  }

  async close(): Promise<void> {
    this.#finish('closed');
  }

  async changeNodes(nodes: readonly LinkedNode[], quorum: RingQuorumOptions): Promise<void> {
    const { port, clock } = this.#setup;
    const options = { ...this.#setup.options, nodes, quorum };
    const settled = settleNodes(options);
    this.#setup = { ...this.#setup, ...settled, options };
    this.#registry.onReconfigured();
    const nowMs = clock.nowMs();
    const effects = this.#core.links.reconfigure(settled.nodes, localSettings(options, settled.nodes, port), nowMs);
    this.#driver.perform(this.#core.adopt(effects, nowMs));
    this.#driver.step({ type: 'nodes-changed', nodes: votersOf(options), quorum: quorumOptions(options) });
    this.#configureSockets();
  }

  changeTransport(multicast: MulticastOptions | null): void {
    this.#setup = { ...this.#setup, options: { ...this.#setup.options, multicast } };
    this.#registry.onReconfigured();
    this.#configureSockets();
  }

  #configureSockets(): void {
    if (this.#isEnded) return;
    const { options, self, nodes, port } = this.#setup;
    const groups = linkGroups(options, self.addresses, port);
    this.#core.links.setMulticastGroups(groups.map(({ address }) => address));
    this.#sockets.configure(self, nodes, groups);
  }

  replaceKeys(keys: readonly Uint8Array[]): void {
    const { options, clock } = this.#setup;
    const nowMs = clock.nowMs();
    const effects = this.#core.links.replaceKeyring(createNodeKeyring(options.cluster, keys), nowMs);
    this.#driver.perform(this.#core.adopt(effects, nowMs));
  }

  disconnectSupervised(name: string): void {
    this.#service.disconnectSupervised(name);
  }

  #buildService(self: NodeId): ClientService {
    return new ClientService({
      step: (event) => this.#driver.step(event),
      self: { node: self, incarnation: this.#setup.incarnation },
      membership: () => this.#core.ring.view(),
      status: () => this.status(),
      supervision: this.#supervision,
      registry: this.#registry,
      watchdog: new WatchdogService(this.#watchdog, (peer, enforceMs) =>
        this.#core.links.enforceSilence(peer, enforceMs, this.#setup.clock.nowMs()),
      ),
      budget: this.#queries,
      messageBytesMax: DEFAULT_RING_LIMITS.messageBytesMax,
      occupied: (occupied) => {
        this.#isOccupied = occupied;
      },
      expectVotes: (votes) => this.#expectVotes(votes),
      operator: this.#setup.options.operator,
      leaveCluster: () => this.leave(),
      connection: (number) => this.#server.connection(number),
      log: this.#setup.options.log,
    });
  }

  /** Proposes new expected votes. Throws `NYX_RING_QUORUM_IMPOSSIBLE` if the value is invalid. */
  #expectVotes(votes: number): void {
    const { options } = this.#setup;
    const contradiction =
      votes > EXPECTED_VOTES_MAX
        ? `the maximum is ${EXPECTED_VOTES_MAX}`
        : quorumOptionsProblem(votersOf(options), { ...quorumOptions(options), expectedVotes: votes });
    if (contradiction !== null) {
      throw new NyxError('NYX_RING_QUORUM_IMPOSSIBLE', `Cannot set the expected votes to ${votes}: ${contradiction}.`);
    }
    this.#driver.step({ type: 'expect-votes', votes });
  }

  #buildWatchdog(): Watchdog {
    const { options, clock, store } = this.#setup;
    return new Watchdog({
      device: options.watchdog ?? null,
      host: options.watchdogHost ?? null,
      store: new WatchdogStore(options),
      detectionMs: Math.ceil(this.#core.links.suspicionCapMs),
      hasBeenQuorate: store.loadQuorate(),
      clock,
      log: options.log,
      facts: () => this.#watchdogFacts(clock.nowMs()),
      publish: (guard) => this.#driver.step({ type: 'guard-changed', guard }),
      rememberQuorate: () => store.rememberQuorate(),
    });
  }

  #watchdogFacts(nowMs: number): WatchdogFacts {
    const { options, self, nodes } = this.#setup;
    const { configuration, quorum } = this.#core.ring.view();
    const members = configuration.members.map(({ node, name }) => ({
      votes: options.quorum.votes?.[name] ?? 1,
      answeredMs: node === self.id ? 0 : nowMs - this.#core.links.answeredSentAtMs(node),
    }));
    const { quorate, twoNode, expectedVotes } = quorum;
    return {
      unhealthy: this.#supervision.unhealthy,
      isOperational: this.#core.ring.state() === 'operational',
      quorate,
      twoNode,
      answeredMs: quorumAnsweredMs(members, quorumVotes(expectedVotes, twoNode)),
      peerAnsweredMs: nowMs - Math.max(...nodes.map(({ id }) => this.#core.links.answeredSentAtMs(id))),
      runsResources: this.#isOccupied,
    };
  }

  #onDelivery(delivery: NodeDelivery): void {
    switch (delivery.type) {
      case 'group':
        this.#service.deliverGroupEvent(delivery);
        break;
      case 'membership':
        this.#supervision.onQuorum(delivery.view.quorum.quorate);
        if (delivery.view.quorum.quorate) this.#watchdog.onQuorate();
        this.#service.deliverMembership(delivery.view);
        this.#registry.onMembership(delivery.view);
        break;
      case 'silence':
        this.#service.deliverSilence(delivery);
        break;
      case 'client-throttled':
        this.#server.connection(delivery.client)?.throttle(delivery.throttled);
        break;
      case 'left-cluster':
        this.#hasLeft.resolve();
        // Defer shutdown, so that the clients that requested the leave get their reply first.
        setImmediate(() => this.#finish('left'));
        break;
      case 'configuration':
        break;
    }
  }

  #reportSupervision(report: SupervisionReport): void {
    const { log, onSupervision } = this.#setup.options;
    const { type, ...fields } = report;
    const { level, words } = SUPERVISION_LINES[type];
    log.log(level, words, fields);
    onSupervision?.(report);
  }

  #finish(how: 'left' | 'closed'): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#hasLeft.resolve();
    this.#watchdog.end(how === 'left' || !this.#isOccupied);
    this.#driver.close();
    this.#supervision.close();
    this.#registry.close();
    this.#queries.close();
    this.#server.close();
    this.#end(how);
  }
}

/** Cryptographically secure random source from Node.js. */
const nodeRandom: Random = {
  bytes: (count) => new Uint8Array(randomBytes(count)),
  below: (bound) => (bound === 1 ? 0 : randomInt(bound)),
};

interface CurrentSetup {
  readonly options: RingOptions;
  readonly nodes: readonly LinkedNode[];
  readonly port: number;
  readonly clock: MonotonicClock;
}

/** Returns the tree under `config.`. Each setting is named explicitly, because the options contain the cluster keys. */
function configurationTree({ options, nodes, port }: CurrentSetup): object {
  const { votes, ...quorum } = options.quorum;
  return {
    cluster: options.cluster,
    nodes: new Map(nodes.map(({ name, id, addresses }) => [name, { id, links: addresses, votes: votes?.[name] ?? 1 }])),
    ports: { ring: port },
    linkPolicy: options.linkPolicy ?? 'passive',
    transport: options.multicast ? 'multicast' : 'unicast',
    multicast: options.multicast,
    timing: options.timing,
    quorum,
    watchdog: { selfFencing: options.selfFencing ?? false },
  };
}

/** Connects the registry's read-only keys to a running ring. */
function registrySources(setup: () => CurrentSetup, status: () => RingStatus): ReadOnlySources {
  const { clock } = setup();
  const startMs = clock.nowMs();
  return {
    config: () => configurationTree(setup()),
    runtime: () => runtimeTree(status().membership),
    stats: () => statisticsTree(status(), Math.round(clock.nowMs() - startMs)),
  };
}

/**
 * Returns the settings that must be identical on every node, formatted as in rejection messages. Nodes compare these
 * strings, so their format is part of the protocol.
 *
 * The cluster name is omitted because it is already part of key derivation, and the timing
 * because it may differ between nodes.
 */
function localSettings(
  options: RingOptions,
  nodes: readonly LinkedNode[],
  port: number,
): Readonly<Record<string, string>> {
  const settings: Record<string, string> = { port: String(port) };
  for (const { id, name, addresses } of nodes) settings[`nodes.${name}`] = `id ${id}, links ${addresses.join(' and ')}`;
  const { twoNode, waitForAll, votes } = options.quorum;
  settings['quorum.two-node'] = String(twoNode);
  settings['quorum.wait-for-all'] = String(waitForAll);
  for (const [name, count] of Object.entries(votes ?? {})) settings[`quorum.votes.${name}`] = String(count);
  settings['watchdog.self-fencing'] = String(options.selfFencing ?? false);
  return settings;
}

/**
 * A DRBD 8.4 volume on two hosts with `fencing resource-and-stonith`: the kernel's states, the resource agent, and the
 * fence-peer handler (decision 0050). It also performs the manager's review of the claim.
 *
 * A primary without its peer is frozen, and a promotion without the peer waits, until the claim is acknowledged. The
 * handler and `drbdsetup` are processes, so a host that cannot launch any neither claims nor releases.
 * A connected secondary that stops marks its own disk as outdated, and its primary continues without a freeze.
 *
 * If both disks have been written alone, they connect only while one is promoted, and that erases the writes of the other.
 */
import { replicatedDisks } from '@nyx/config';
import { findAttribute, type OperationInFlight, reviewClaim } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { type ManagedChecker, type OperatorRequest, refusalOf } from '../checkers/checker.ts';
import { DATA, type VolumeTerms } from './documents.ts';
import type { AgentEnding, AgentRun } from './host-agents.ts';
import type { ManagedCluster } from './managed-cluster.ts';
import type { ManagedHost } from './managed-host.ts';
import type { ManagerProcess } from './manager-process.ts';
import { thingOf } from './things.ts';

const ERASES_ONLY_WITH_CONSENT = 'DRBD erases only the acknowledged writes that an operator has given up';
const MOUNT = 'disk';
const REVIEW_MS = 1000;
const RESYNC_MS = 2000;
/** The agent updates the promotion score in each monitor. This is the interval for a secondary. */
const MONITOR_MS = 20_000;
/** The agent reports a refused promotion no sooner than this. */
const REFUSAL_MS = 15_000;

/** The state of a host's replica since the host's boot. */
class Replica {
  /** `Consistent` means that the disk has not seen its peer since it was attached. `null` while DRBD is down. */
  disk: 'UpToDate' | 'Consistent' | 'Inconsistent' | 'Outdated' | null = null;
  wasUpToDate = false;
  /** The manager that ran when the disk was last up to date. */
  seenBy: ManagerProcess | null = null;
  isPromoting = false;
  /** The manager that the handler called when I/O froze: `null` if it reached none, `undefined` unless I/O is frozen. */
  handlerCalls: ManagerProcess | null | undefined;
  /** The name under which the agent last ran. */
  resource = DATA;
  scoredMs = 0;
}

export class DrbdVolume implements ManagedChecker {
  readonly property = 'stale data is never promoted';
  evaluations = 0;
  isLinkBroken = false;
  /** If true, an operator's `recover` or `use-local-data` can let a second host write alone. */
  mayBeForced = false;
  readonly #cluster: ManagedCluster;
  readonly #replicas: Map<ManagedHost, Replica>;
  readonly #terms: VolumeTerms;
  /** The host that has written alone, until its peer has resynchronized. */
  #ahead: ManagedHost | null = null;
  /** The host that wrote alone before `#ahead` did, and still has those writes. */
  #passedOver: ManagedHost | null = null;
  /** The hosts whose lone writes an operator has given up, until they write again. */
  readonly #givenUp = new Set<ManagedHost>();
  #isForced = false;
  /** The host whose metadata says that its disk is outdated. */
  #outdated: ManagedHost | null = null;
  #connectedMs: number | null = null;
  readonly #requests = new WeakMap<ManagerProcess, OperatorRequest | null>();
  readonly #reports = new WeakMap<ManagerProcess, string>();
  #writes = 0;

  /** The first two hosts have the replicas. */
  constructor(cluster: ManagedCluster, terms: VolumeTerms) {
    this.#cluster = cluster;
    this.#replicas = new Map(cluster.hosts.slice(0, 2).map((host) => [host, new Replica()]));
    this.#terms = terms;
    cluster.scores.isSetByOthers = (thing) => thing === DATA;
  }

  get #isLinkUp(): boolean {
    const { queue, ring } = this.#cluster;
    const hosts = [...this.#replicas.keys()];
    if (this.isLinkBroken || hosts.some(({ frozenUntilMs }) => frozenUntilMs > queue.nowMs)) return false;
    if (!this.#terms.usesClusterLink) return true;
    return hosts.every((from) => hosts.every((to) => from === to || ring.network.passes(from.id, to.id)));
  }

  get #isConnected(): boolean {
    if (this.#passedOver !== null && this.#secondaries.length !== 1) return false;
    return this.#isLinkUp && [...this.#replicas.values()].every(({ disk }) => disk !== null);
  }

  get #secondaries(): readonly ManagedHost[] {
    return [...this.#replicas.keys()].filter(({ agents }) => !agents?.promoted.has(DATA));
  }

  /** The host whose acknowledged writes a connection would erase, although no operator has given them up. */
  get hostAtStake(): ManagedHost | undefined {
    return this.#passedOver && !this.#givenUp.has(this.#passedOver) ? this.#passedOver : undefined;
  }

  #peerOf(host: ManagedHost): ManagedHost | undefined {
    return [...this.#replicas.keys()].find((each) => each !== host);
  }

  #mayWrite(host: ManagedHost): boolean {
    return this.#isConnected || this.#ahead === host;
  }

  /** True if the resource is the volume and is mounted on the host. The kernel does not let it go down then. */
  isHeldOpen({ agents }: ManagedHost, resource: string): boolean {
    return thingOf(resource) === DATA && agents?.active.has(MOUNT) === true;
  }

  isFrozen(host: ManagedHost): boolean {
    return host.agents?.promoted.has(DATA) === true && !this.#mayWrite(host);
  }

  /**
   * True if the host can know that it has every acknowledged write, or can get them from a peer among `present`.
   * A disk that was up to date still counts after DRBD has restarted, unless the manager has restarted since.
   */
  isProvablyCurrent(host: ManagedHost, present: readonly ManagedHost[]): boolean {
    const replica = this.#replicas.get(host);
    const peer = this.#peerOf(host);
    if (!replica || !peer) return false;
    const isPeerInStandby = host.manager?.core.state.committed.attributes[peer.name]?.standby === true;
    const canStartPeer = peer.canLaunch && !isPeerInStandby;
    const canConnect = this.#isLinkUp && present.includes(peer) && (canStartPeer || this.#isConnected);
    // Only its holder releases a claim, and the other host cannot know whether the holder has written under it.
    if (this.#ahead === peer || claimantOn(host) === peer.name) return canConnect && peer.isFit;
    const isRemembered = replica.wasUpToDate && (replica.disk === 'UpToDate' || replica.seenBy === host.manager);
    return canConnect || isRemembered || this.#ahead === host || this.#terms.promotesConsistent;
  }

  /**
   * Returns how the volume holds up an agent. A promotion needs the claim, and a mount needs the promotion. A mounted
   * volume cannot be demoted or stopped, and a frozen one cannot be unmounted.
   */
  gateOf(host: ManagedHost, { resource, operation }: OperationInFlight): Pick<AgentRun, 'gate'> {
    const thing = thingOf(resource);
    if (thing === DATA && (operation === 'demote' || operation === 'stop'))
      return { gate: () => (this.isHeldOpen(host, resource) ? 'closed' : 'open') };
    if (thing === MOUNT && operation === 'start' && !host.agents?.promoted.has(DATA)) return { gate: () => 'fails' };
    if (thing === DATA && operation === 'promote') {
      // The agent keeps trying with an up-to-date disk, and gives up with any other once the handler has failed.
      const isRefused = (): boolean =>
        this.#replicas.get(host)?.disk !== 'UpToDate' && !(host.manager && this.#isAsking(host.manager));
      return {
        gate: (waitedMs) =>
          this.#mayWrite(host) ? 'open' : waitedMs >= REFUSAL_MS && isRefused() ? 'fails' : 'closed',
      };
    }
    const writes = thing === MOUNT && (operation === 'start' || operation === 'stop');
    return writes ? { gate: () => (this.isFrozen(host) ? 'closed' : 'open') } : {};
  }

  onPowerLoss(host: ManagedHost): void {
    if (this.#replicas.has(host)) this.#replicas.set(host, new Replica());
  }

  onActive(host: ManagedHost, resource: string, isActive: boolean): void {
    const replica = this.#replicas.get(host);
    if (resource !== DATA || !replica) return;
    const peer = this.#peerOf(host);
    const disconnectsGracefully = !isActive && host.agents?.isPowered && this.#isConnected;
    if (disconnectsGracefully && peer?.agents?.promoted.has(DATA) && this.#ahead !== host) {
      this.#outdated = host;
      this.#ahead = peer;
    }
    const attached = this.#outdated === host ? 'Outdated' : this.#passedOver === host ? 'UpToDate' : 'Consistent';
    replica.disk = isActive ? attached : null;
    this.#updateDisks();
  }

  onAgent(host: ManagedHost, { resource, operation }: OperationInFlight, ending: AgentEnding | null): void {
    const replica = this.#replicas.get(host);
    if (thingOf(resource) !== DATA || !replica) return;
    replica.resource = resource;
    if (operation === 'promote') replica.isPromoting = ending === null;
    if (ending?.status === 'done') this.#score(host, replica);
  }

  onAnswer(request: OperatorRequest): void {
    if (refusalOf(request) !== null) return;
    const { command } = request;
    const host = this.#cluster.host(request.host);
    if (this.mayBeForced) this.#noteConsent(host, command);
    if (command.type !== 'claim-promotion' || command.node !== host.name || !this.#needsClaim(host)) return;
    this.evaluations++;
    if (this.#ahead !== null && !this.#isForced)
      throw new Violation(this.property, `${host.name} may write alone, but ${this.#ahead.name} has done so`);
    this.#writeAlone(host);
  }

  #noteConsent(host: ManagedHost, command: OperatorRequest['command']): void {
    if (command.type === 'recover') this.#isForced = true;
    if (command.type === 'cleanup' && command.acceptDataLoss && command.resource === DATA && command.node !== null)
      this.#givenUp.add(this.#cluster.host(command.node));
    if (command.type !== 'use-local-data') return;
    for (const name of command.confirm) this.#givenUp.add(this.#cluster.host(name));
    this.#outdated = null;
    this.#writeAlone(host);
  }

  #writeAlone(host: ManagedHost): void {
    this.#cluster.say(`DRBD writes alone on ${host.name}`);
    if (this.#ahead !== host) this.#passedOver = this.#ahead;
    this.#ahead = host;
    this.#givenUp.delete(host);
    this.#updateDisks();
  }

  /** Does what `after-sb-1pri discard-secondary` does. */
  #resolveSplitBrain(): void {
    const [secondary] = this.#secondaries;
    if (!secondary || this.#passedOver === null || !this.#isConnected) return;
    this.evaluations++;
    if (!this.#givenUp.has(secondary))
      throw new Violation(ERASES_ONLY_WITH_CONSENT, `DRBD connects, and erases the writes of ${secondary.name}`);
    this.#ahead = this.#peerOf(secondary) ?? null;
    this.#passedOver = null;
  }

  onLook(): void {
    this.#updateDisks();
    for (const [host, replica] of this.#replicas) {
      if (!this.isFrozen(host)) replica.handlerCalls = undefined;
      else if (replica.handlerCalls === undefined) replica.handlerCalls = host.canLaunch ? host.manager : null;
      if (!host.manager?.core.configuration) continue;
      this.#report(host, host.manager, replica);
      if (!host.canLaunch || replica.disk === null) continue;
      if (this.#cluster.queue.nowMs - replica.scoredMs >= MONITOR_MS) this.#score(host, replica);
      this.#review(host, replica);
    }
  }

  #updateDisks(): void {
    const { nowMs } = this.#cluster.queue;
    this.#resolveSplitBrain();
    this.#connectedMs = this.#isConnected ? (this.#connectedMs ?? nowMs) : null;
    if (this.#connectedMs !== null && nowMs - this.#connectedMs >= RESYNC_MS) this.#ahead = null;
    if (this.#ahead === null) this.#outdated = null;
    for (const [host, replica] of this.#replicas) {
      if (replica.disk === 'UpToDate') replica.seenBy = host.manager;
      if (replica.disk === null || !this.#mayWrite(host)) continue;
      replica.disk = (this.#ahead ?? host) === host ? 'UpToDate' : 'Inconsistent';
      replica.wasUpToDate = replica.disk === 'UpToDate';
    }
  }

  #needsClaim(host: ManagedHost): boolean {
    return this.isFrozen(host) || (this.#replicas.get(host)?.isPromoting === true && !this.#mayWrite(host));
  }

  #isAsking(manager: ManagerProcess): boolean {
    return this.#requests.get(manager)?.answer === null;
  }

  /** As in the daemon, a host has one claim or release in flight at most. */
  #review(host: ManagedHost, replica: Replica): void {
    const { manager, name } = host;
    const cluster = this.#cluster;
    if (!manager || this.#isAsking(manager)) return;
    if (cluster.queue.nowMs - (this.#requests.get(manager)?.askedMs ?? 0) < REVIEW_MS) return;
    const { state, configuration } = manager.core;
    const disk = configuration && replicatedDisks(configuration).find((each) => each.name === DATA);
    if (!configuration || !disk) return;
    const isHandlerWaiting = this.#needsClaim(host) && (replica.isPromoting || replica.handlerCalls === manager);
    const command = isHandlerWaiting
      ? ({ type: 'claim-promotion', resource: disk.resource, node: name } as const)
      : reviewClaim({ state, configuration }, name, { disk, copy: this.#copyOn(host, replica), wasFrozen: true })
          ?.command;
    if (command) this.#requests.set(manager, cluster.ask(host, command));
  }

  #copyOn(host: ManagedHost, { disk }: Replica) {
    if (disk === null) return undefined;
    const peer = this.#peerOf(host);
    const peerDisk = this.#isConnected ? peer && this.#replicas.get(peer)?.disk : this.#ahead === host && 'Outdated';
    return {
      name: DATA,
      disk,
      ...(peerDisk && { peerDisk }),
      primary: host.agents?.promoted.has(DATA) === true,
      connection: this.#isConnected ? 'Connected' : 'Connecting',
      donePercent: null,
      differingKib: 0,
      frozen: this.isFrozen(host),
    };
  }

  #report(host: ManagedHost, manager: ManagerProcess, replica: Replica): void {
    const copy = this.#copyOn(host, replica);
    const report = copy
      ? `${copy.primary ? 'Primary' : 'Secondary'}, ${copy.disk}/${copy.peerDisk ?? 'DUnknown'}, ${copy.connection}${copy.frozen ? ' and frozen' : ''}`
      : 'down';
    if (this.#reports.get(manager) === report) return;
    this.#reports.set(manager, report);
    this.#cluster.say(`DRBD on ${host.name} is ${report}`);
    manager.take({ type: 'copies', copies: copy ? [copy] : [] });
  }

  #score({ name, manager, agents }: ManagedHost, replica: Replica): void {
    replica.scoredMs = this.#cluster.queue.nowMs;
    const scores = {
      UpToDate: this.#isConnected || agents?.promoted.has(DATA) ? '10000' : '1000',
      Inconsistent: this.#isConnected ? '10' : null,
      Outdated: null,
      Consistent: this.#terms.promotesConsistent ? '5' : null,
    };
    const value = replica.disk && scores[replica.disk];
    const change = {
      scope: 'transient',
      owner: name,
      name: `master-${replica.resource}`,
      value,
      delayMs: null,
    } as const;
    if (!manager || (findAttribute(manager.core.state.agentAttributes, change)?.value ?? null) === value) return;
    manager.take({ type: 'write-attributes', writeId: `drbd-${++this.#writes}`, changes: [change] });
  }
}

/** The holder of the committed claim that the host knows of. */
const claimantOn = ({ manager }: ManagedHost): string | null =>
  manager?.core.state.committed.overrides.find(({ kind }) => kind === 'promotion')?.node ?? null;

/**
 * Detects local network failures by combining the state of the heartbeat interfaces with probes of the client networks.
 *
 * Checks run every second and also on demand, because the result matters most at the moment when a peer is lost.
 */
import { isDeepStrictEqual } from 'node:util';
import type {
  AddressConflict,
  KernelAnswer,
  LocalNetworkFailure,
  NetworkEvidencePort,
  WatchedAddresses,
} from '@nyx/crm';
import { type Log, type MonotonicClock, t } from '@nyx/foundation';
import { openArpSocket } from '../kernel/arp-socket.ts';
import { ArpProber } from './arp-prober.ts';
import { ConflictWatch } from './conflict-watch.ts';
import { probeHost } from './host-answers.ts';
import { KernelProber } from './kernel-prober.ts';
import {
  describeInterfaceFault,
  type InterfaceFault,
  interfaceFault,
  interfaceFor,
  type OwnInterface,
  ownInterfaces,
} from './own-interfaces.ts';
import { ServiceNetwork } from './service-network.ts';

const CHECK_INTERVAL_MS = 1000;
const CHECK_TIMEOUT_MS = 180;
/** How long an on-demand result is reused. Losing one peer triggers several requests in quick succession. */
const CHECK_VALID_MS = 500;

export interface NetworkEvidenceOptions {
  /** The initial addresses for network monitoring. A call to `watch` replaces them. */
  readonly watched: WatchedAddresses;
  readonly clock: MonotonicClock;
  readonly log: Log;
}

export class NetworkEvidence implements NetworkEvidencePort {
  readonly #options: NetworkEvidenceOptions;
  readonly #survey: ArpProber | null;
  readonly #kernels: KernelProber;
  #watched: WatchedAddresses;
  #links: LinkInterfaces;
  readonly #listeners = new Set<(failure: LocalNetworkFailure | null) => void>();
  /**
   * The interface of each floating address, remembered because a failed interface may lose its addresses. An entry is
   * replaced only if the interface no longer exists, for example when an adapter returns under a new name.
   */
  readonly #interfaceOf = new Map<string, string>();
  #networks: ReadonlyMap<string, ServiceNetwork> = new Map();
  #reported: LocalNetworkFailure | null = null;
  #checkCount = 0;
  /**
   * Sequence number of the last network check whose result was reported. Used to discard the result of an older check
   * that finishes later.
   */
  #reportedCheck = 0;
  #quickCheck: Promise<LocalNetworkFailure | null> | null = null;

  private constructor(options: NetworkEvidenceOptions, survey: ArpProber | null) {
    this.#options = options;
    this.#survey = survey;
    this.#kernels = new KernelProber(options.clock, survey);
    this.#watched = options.watched;
    this.#links = new LinkInterfaces(options.watched.linkAddresses);
    void this.#checkPeriodically();
  }

  /** Starts monitoring. Never rejects. Without permission to use ARP, only the state of the interfaces is checked. */
  static async begin(options: NetworkEvidenceOptions): Promise<NetworkEvidence> {
    const socket = await openArpSocket();
    if (!socket.isAvailable)
      options.log.log('warn', 'ARP probes are unavailable, so some local network failures will not be detected', {
        reason: socket.reason,
      });
    return new NetworkEvidence(options, socket.isAvailable ? new ArpProber(socket.port, options.clock) : null);
  }

  get watched(): WatchedAddresses {
    return this.#watched;
  }

  watch(addresses: WatchedAddresses): void {
    // If the heartbeat link addresses changed, create a new interface monitor, because the old one still remembers the
    // interfaces of removed addresses.
    if (!isDeepStrictEqual(addresses.linkAddresses, this.#watched.linkAddresses)) {
      this.#links = new LinkInterfaces(addresses.linkAddresses);
    }
    this.#watched = addresses;
    this.#interfaceOf.clear();
  }

  impairment(): Promise<LocalNetworkFailure | null> {
    if (this.#quickCheck === null) {
      this.#quickCheck = this.#check(false);
      setTimeout(() => {
        this.#quickCheck = null;
      }, CHECK_VALID_MS).unref();
    }
    return this.#quickCheck;
  }

  onImpairment(listener: (failure: LocalNetworkFailure | null) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  watchConflicts(listener: (conflicts: readonly AddressConflict[]) => void): void {
    void openArpSocket().then((socket) =>
      socket.isAvailable ? new ConflictWatch(socket.port).run(() => this.#watched, listener) : undefined,
    );
  }

  kernelAnswer(addresses: readonly string[]): Promise<KernelAnswer> {
    return this.#kernels.answerOf(addresses);
  }

  answersOf(addresses: readonly string[]): Promise<string | null> {
    return probeHost(addresses, this.#survey);
  }

  async #checkPeriodically(): Promise<void> {
    void this.#kernels.learn(this.#watched.peerAddresses);
    await this.#check(true);
    setTimeout(() => void this.#checkPeriodically(), CHECK_INTERVAL_MS).unref();
  }

  async #check(whole: boolean): Promise<LocalNetworkFailure | null> {
    this.#checkCount += 1;
    const check = this.#checkCount;
    const interfaces = ownInterfaces();
    const links = this.#links.failure(interfaces);
    const { clock } = this.#options;
    const { peerAddresses } = this.#watched;
    const options = {
      survey: this.#survey,
      interfaces,
      peerAddresses,
      nowMs: clock.nowMs(),
      limitMs: CHECK_TIMEOUT_MS,
      whole,
      seeksPeer: links !== null && !links.isOwn,
    };
    const looks = await Promise.all(this.#serviceNetworks(interfaces).map((network) => network.check(options)));
    const failure = looks.find((each) => each.failure !== null)?.failure ?? null;
    const isLinkFailureLocal = links !== null && (links.isOwn || looks.some(({ peerHeard }) => peerHeard));
    const reason = failure ?? (isLinkFailureLocal ? links.reason : null);
    const told = reason === null ? null : { reason, affectsClients: failure !== null };
    if (check > this.#reportedCheck) {
      this.#reportedCheck = check;
      this.#report(told);
    }
    return told;
  }

  /**
   * Returns one network monitor for each interface that has floating IP addresses. An existing one is reused while its
   * addresses are unchanged.
   */
  #serviceNetworks(interfaces: readonly OwnInterface[]): readonly ServiceNetwork[] {
    for (const { address, interfaceName } of this.#watched.floating) {
      const known = this.#interfaceOf.get(address);
      if (known !== undefined && interfaceFault(known) !== 'gone') continue;
      const name = interfaceName ?? interfaceFor(address, interfaces)?.name;
      if (name !== undefined) this.#interfaceOf.set(address, name);
    }
    const names = new Set(this.#interfaceOf.values());
    const networks = [...names].map((name): [string, ServiceNetwork] => {
      const floating = [...this.#interfaceOf].flatMap(([address, on]) => (on === name ? [address] : []));
      const key = [name, ...floating].join(' ');
      return [key, this.#networks.get(key) ?? new ServiceNetwork(name, floating)];
    });
    this.#networks = new Map(networks);
    return [...this.#networks.values()];
  }

  #report(failure: LocalNetworkFailure | null): void {
    if (failure?.reason === this.#reported?.reason) return;
    this.#reported = failure;
    for (const listener of this.#listeners) listener(failure);
  }
}

/** Monitors the network interfaces of the heartbeat links, to detect that this node itself has lost all links. */
class LinkInterfaces {
  readonly #addresses: readonly string[];
  /** For each link address, the interface on which it was last seen. */
  readonly #names = new Map<string, string>();

  constructor(addresses: readonly string[]) {
    this.#addresses = addresses;
  }

  /**
   * Describes the failure if all link interfaces are down, and otherwise returns `null`. `isOwn` is true if the fault
   * is certainly local. Loss of carrier is not: a direct cable also loses carrier when the peer dies.
   */
  failure(interfaces: readonly OwnInterface[]): { readonly reason: string; readonly isOwn: boolean } | null {
    for (const address of this.#addresses) {
      const own = interfaces.find(({ addresses }) => addresses.some((each) => each.address === address));
      if (own) this.#names.set(address, own.name);
    }
    const names = [...new Set(this.#names.values())];
    const faults = names.flatMap((name): readonly (readonly [string, InterfaceFault])[] => {
      const fault = interfaceFault(name);
      return fault === null ? [] : [[name, fault]];
    });
    if (faults.length === 0 || faults.length < names.length) return null;
    const isOwn = faults.every(([, fault]) => fault !== 'no-carrier');
    const details = faults.map(([name, fault]) => describeInterfaceFault(name, fault));
    return { reason: t`all heartbeat links are down: ${details.join(', ')}`, isOwn };
  }
}

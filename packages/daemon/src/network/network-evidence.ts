/**
 * Detects local network failures by combining the state of the heartbeat interfaces with probes of the client networks.
 *
 * Checks run every second and also on demand, because the result matters most at the moment when a peer is lost.
 */
import { isDeepStrictEqual } from 'node:util';
import type { KernelAnswer, NetworkEvidencePort, NetworkTrouble, WatchedAddresses } from '@nyx/crm';
import type { Log, MonotonicClock } from '@nyx/foundation';
import { openArpSocket } from '../kernel/arp-socket.ts';
import { NeighbourSurvey } from './arp-prober.ts';
import { howHostAnswers } from './host-answers.ts';
import { KernelQuestions } from './kernel-prober.ts';
import { LinkInterfaces } from './link-interfaces.ts';
import { interfaceFor, interfaceTrouble, type OwnInterface, ownInterfaces } from './own-interfaces.ts';
import { ServiceNetwork } from './service-network.ts';

const LOOK_EVERY_MS = 1000;
const LOOK_LIMIT_MS = 180;
/** How long an on-demand result is reused. Losing one peer triggers several requests in quick succession. */
const LOOK_VALID_MS = 500;

export interface NetworkEvidenceOptions {
  /** The addresses to monitor until `watch` is called. */
  readonly watched: WatchedAddresses;
  readonly clock: MonotonicClock;
  readonly log: Log;
}

export class NetworkEvidence implements NetworkEvidencePort {
  readonly #options: NetworkEvidenceOptions;
  readonly #survey: NeighbourSurvey | null;
  readonly #kernels: KernelQuestions;
  #watched: WatchedAddresses;
  #links: LinkInterfaces;
  readonly #listeners = new Set<(trouble: NetworkTrouble | null) => void>();
  /**
   * The interface of each floating address, remembered because a failed interface may lose its addresses. An entry is
   * replaced only if the interface no longer exists, for example when an adapter returns under a new name.
   */
  readonly #interfaceOf = new Map<string, string>();
  #networks: ReadonlyMap<string, ServiceNetwork> = new Map();
  #told: NetworkTrouble | null = null;
  #lookCount = 0;
  /** Number of the last check that was reported. The result of an older check that finishes later is stale. */
  #toldLook = 0;
  #quickLook: Promise<NetworkTrouble | null> | null = null;

  private constructor(options: NetworkEvidenceOptions, survey: NeighbourSurvey | null) {
    this.#options = options;
    this.#survey = survey;
    this.#kernels = new KernelQuestions(options.clock, survey);
    this.#watched = options.watched;
    this.#links = new LinkInterfaces(options.watched.linkAddresses);
    void this.#lookOnAndOn();
  }

  /** Starts monitoring. Never rejects. Without permission to use ARP, only the state of the interfaces is checked. */
  static async begin(options: NetworkEvidenceOptions): Promise<NetworkEvidence> {
    const socket = await openArpSocket();
    if (!socket.isAvailable)
      options.log.log('warn', 'ARP probes are unavailable, so some local network failures will not be detected', {
        reason: socket.reason,
      });
    return new NetworkEvidence(options, socket.isAvailable ? new NeighbourSurvey(socket.port, options.clock) : null);
  }

  get watched(): WatchedAddresses {
    return this.#watched;
  }

  watch(addresses: WatchedAddresses): void {
    // Replace the monitor, because the old one remembers the interfaces of removed link addresses.
    if (!isDeepStrictEqual(addresses.linkAddresses, this.#watched.linkAddresses)) {
      this.#links = new LinkInterfaces(addresses.linkAddresses);
    }
    this.#watched = addresses;
    this.#interfaceOf.clear();
  }

  impairment(): Promise<NetworkTrouble | null> {
    if (this.#quickLook === null) {
      this.#quickLook = this.#look(false);
      setTimeout(() => {
        this.#quickLook = null;
      }, LOOK_VALID_MS).unref();
    }
    return this.#quickLook;
  }

  onImpairment(listener: (trouble: NetworkTrouble | null) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  kernelAnswer(addresses: readonly string[]): Promise<KernelAnswer> {
    return this.#kernels.answerOf(addresses);
  }

  answersOf(addresses: readonly string[]): Promise<string | null> {
    return howHostAnswers(addresses, this.#survey);
  }

  async #lookOnAndOn(): Promise<void> {
    void this.#kernels.learn(this.#watched.peerAddresses);
    await this.#look(true);
    setTimeout(() => void this.#lookOnAndOn(), LOOK_EVERY_MS).unref();
  }

  async #look(whole: boolean): Promise<NetworkTrouble | null> {
    this.#lookCount += 1;
    const look = this.#lookCount;
    const interfaces = ownInterfaces();
    const links = this.#links.trouble(interfaces);
    const { clock } = this.#options;
    const { peerAddresses } = this.#watched;
    const options = {
      survey: this.#survey,
      interfaces,
      peerAddresses,
      nowMs: clock.nowMs(),
      limitMs: LOOK_LIMIT_MS,
      whole,
      seeksPeer: links !== null && !links.isOwn,
    };
    const looks = await Promise.all(this.#serviceNetworks(interfaces).map((network) => network.look(options)));
    const trouble = looks.find((each) => each.trouble !== null)?.trouble ?? null;
    const isLinkTroubleOwn = links !== null && (links.isOwn || looks.some(({ peerHeard }) => peerHeard));
    const reason = trouble ?? (isLinkTroubleOwn ? links.reason : null);
    const told = reason === null ? null : { reason, affectsClients: trouble !== null };
    if (look > this.#toldLook) {
      this.#toldLook = look;
      this.#tell(told);
    }
    return told;
  }

  /**
   * Returns one monitor per interface that has floating addresses. A monitor is reused while its addresses are
   * unchanged.
   */
  #serviceNetworks(interfaces: readonly OwnInterface[]): readonly ServiceNetwork[] {
    for (const { address, interfaceName } of this.#watched.floating) {
      const known = this.#interfaceOf.get(address);
      if (known !== undefined && interfaceTrouble(known) !== 'is gone') continue;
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

  #tell(trouble: NetworkTrouble | null): void {
    if (trouble?.reason === this.#told?.reason) return;
    this.#told = trouble;
    for (const listener of this.#listeners) listener(trouble);
  }
}

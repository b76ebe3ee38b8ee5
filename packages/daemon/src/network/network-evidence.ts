/**
 * Whether this node's own networks are the broken ones: joins what its heartbeat interfaces and the networks of the service show.
 *
 * Looks every second, and at once when it is asked, because the moment in which a peer is lost is the one that counts.
 */
import { isDeepStrictEqual } from 'node:util';
import type { KernelAnswer, NetworkEvidencePort, NetworkTrouble, WatchedAddresses } from '@nyx/crm';
import type { Log, MonotonicClock } from '@nyx/foundation';
import { openArpSocket } from '../kernel/arp-socket.ts';
import { howHostAnswers } from './host-answers.ts';
import { KernelQuestions } from './kernel-questions.ts';
import { LinkInterfaces } from './link-interfaces.ts';
import { NeighbourSurvey } from './neighbour-survey.ts';
import { interfaceFor, interfaceTrouble, type OwnInterface, ownInterfaces } from './own-interfaces.ts';
import { ServiceNetwork } from './service-network.ts';

const LOOK_EVERY_MS = 1000;
const LOOK_LIMIT_MS = 180;
/** The loss of one peer is told several times in short order; one look serves them all. */
const LOOK_VALID_MS = 500;

export interface NetworkEvidenceOptions {
  /** What is watched until it is told otherwise. */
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
   * The interface of each floating address: it must be known when the interface has lost its addresses. Another one takes its place only once it
   * is gone, as an adapter that comes back under another name.
   */
  readonly #interfaceOf = new Map<string, string>();
  #networks: ReadonlyMap<string, ServiceNetwork> = new Map();
  #told: NetworkTrouble | null = null;
  #lookCount = 0;
  /** The number of the look that was told last: an older one that ends later says nothing about now. */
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

  /** Never rejects. Without the right to ask by ARP, the state of the interfaces is all the evidence. */
  static async begin(options: NetworkEvidenceOptions): Promise<NetworkEvidence> {
    const socket = await openArpSocket();
    if (!socket.isAvailable) options.log.log('warn', 'this node sees less of its networks', { reason: socket.reason });
    return new NetworkEvidence(options, socket.isAvailable ? new NeighbourSurvey(socket.port, options.clock) : null);
  }

  get watched(): WatchedAddresses {
    return this.#watched;
  }

  watch(addresses: WatchedAddresses): void {
    // It remembers where addresses were that are gone now.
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

  /** One for each interface with floating addresses, however many it has; kept while those stay the same. */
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

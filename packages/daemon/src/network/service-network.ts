/** Monitors one client network: checks this host's interface and probes other hosts on that network with ARP. */
import type { NeighbourSurvey } from './arp-prober.ts';
import { interfaceTrouble, neighboursOn, type OwnInterface } from './own-interfaces.ts';
import { type Asked, type HeardAnswer, Witnesses } from './ping-targets.ts';

export interface NetworkLook {
  /** The reason why clients cannot reach the service on this host, or `null`. */
  readonly trouble: string | null;
  /** True if a peer replied on this network. */
  readonly peerHeard: boolean;
}

/** Inputs and options for one network check. */
export interface LookOptions {
  /** The ARP prober, or `null` if this host cannot use ARP. */
  readonly survey: NeighbourSurvey | null;
  readonly interfaces: readonly OwnInterface[];
  readonly peerAddresses: readonly string[];
  readonly nowMs: number;
  readonly limitMs: number;
  /** If true, wait for all replies and update the ping targets. If false, stop at the first reply. */
  readonly whole: boolean;
  /** If true, wait for a reply from a peer, because the caller needs to know whether a peer is alive. */
  readonly seeksPeer: boolean;
}

/** An address reserved for documentation (RFC 5737). No host has it, so a reply reveals proxy ARP. */
export const ADDRESS_OF_NOBODY = '192.0.2.1';
const WITNESSES_MAX = 4;
const NO_TROUBLE: NetworkLook = { trouble: null, peerHeard: false };

export class ServiceNetwork {
  readonly #interfaceName: string;
  /** The floating addresses on this interface. */
  readonly #floating: readonly string[];
  readonly #witnesses = new Witnesses();
  #wasSeen = false;

  constructor(interfaceName: string, floating: readonly string[]) {
    this.#interfaceName = interfaceName;
    this.#floating = floating;
  }

  async look(options: LookOptions): Promise<NetworkLook> {
    const name = this.#interfaceName;
    const fault = interfaceTrouble(name);
    // An interface that has never existed is a configuration error, not a network failure.
    if (fault !== null && (this.#wasSeen || fault !== 'is gone')) {
      return { trouble: `${name}, the interface for ${this.#floating.join(', ')}, ${fault}`, peerHeard: false };
    }
    this.#wasSeen ||= fault === null;
    const on = options.interfaces.find((each) => each.name === name);
    return on && options.survey ? this.#ask(on, options.survey, options) : NO_TROUBLE;
  }

  async #ask(on: OwnInterface, survey: NeighbourSurvey, options: LookOptions): Promise<NetworkLook> {
    const { limitMs, whole, seeksPeer, nowMs } = options;
    const { asked, hosts } = this.#whomToAsk(on, survey, options);
    if (hosts.length === 0 && !whole && !seeksPeer) return NO_TROUBLE;
    const isOfPeer = ({ address }: HeardAnswer): boolean => asked.ofPeers.includes(address);
    const questions = [...hosts, ...asked.ofPeers, asked.ofNobody].map((address) => ({ on, address }));
    const answers = await survey.ask(questions, limitMs, (heard) => {
      if (whole) return false;
      const genuine = this.#witnesses.genuine(heard, asked);
      return seeksPeer ? genuine.some(isOfPeer) : genuine.length > 0;
    });
    const genuine = this.#witnesses.genuine(answers, asked);
    const silent = this.#witnesses.silent(genuine, asked, nowMs, whole);
    const where = `on ${on.name}, the interface for ${this.#floating.join(', ')}`;
    const trouble = silent.length === 0 ? null : `no host replies ${where} (probed: ${silent.join(', ')})`;
    return { trouble, peerHeard: genuine.some(isOfPeer) };
  }

  #whomToAsk(
    on: OwnInterface,
    survey: NeighbourSurvey,
    { interfaces, peerAddresses, whole }: LookOptions,
  ): { readonly asked: Asked; readonly hosts: readonly string[] } {
    const own = interfaces.flatMap(({ addresses }) => addresses.map(({ address }) => address));
    const { gateway, others } = neighboursOn(on.name);
    const ofPeers = [...peerAddresses, ...this.#floating].filter((address) => !own.includes(address));
    const candidates = whole ? [...(gateway === null ? [] : [gateway]), ...others, ...survey.speakersOn(on)] : [];
    const hosts = [...new Set([...this.#witnesses.addresses, ...candidates])]
      .filter((address) => !own.includes(address) && !ofPeers.includes(address))
      .slice(0, WITNESSES_MAX);
    return { asked: { ofPeers, ofNobody: ADDRESS_OF_NOBODY, gateway }, hosts };
  }
}

/** Monitors one client network: checks this host's interface and probes other hosts on that network with ARP. */

import { t } from '@nyx/foundation';
import type { ArpProber } from './arp-prober.ts';
import { describeInterfaceFault, interfaceFault, neighborsOn, type OwnInterface } from './own-interfaces.ts';
import { type ArpReply, PingTargets, type ProbedAddresses } from './ping-targets.ts';

export interface NetworkCheck {
  /** The reason why clients cannot reach the service on this host, or `null`. */
  readonly failure: string | null;
  /** True if a peer replied on this network. */
  readonly peerHeard: boolean;
}

/** Inputs and options for one network check. */
export interface NetworkCheckOptions {
  /** The ARP prober, or `null` if this host cannot use ARP. */
  readonly survey: ArpProber | null;
  readonly interfaces: readonly OwnInterface[];
  readonly peerAddresses: readonly string[];
  readonly nowMs: number;
  readonly limitMs: number;
  /**
   * If true, the network check waits for all ARP replies and updates the ping targets. If false, it stops at the first
   * reply.
   */
  readonly whole: boolean;
  /** If true, wait for a reply from a peer, because the caller needs to know whether a peer is alive. */
  readonly seeksPeer: boolean;
}

/** An address reserved for documentation (RFC 5737). No host has it, so a reply reveals proxy ARP. */
export const UNUSED_ADDRESS = '192.0.2.1';
const PING_TARGETS_MAX = 4;
const NO_FAILURE: NetworkCheck = { failure: null, peerHeard: false };

export class ServiceNetwork {
  readonly #interfaceName: string;
  /** The floating addresses on this interface. */
  readonly #floating: readonly string[];
  readonly #pingTargets = new PingTargets();
  #wasSeen = false;

  constructor(interfaceName: string, floating: readonly string[]) {
    this.#interfaceName = interfaceName;
    this.#floating = floating;
  }

  async check(options: NetworkCheckOptions): Promise<NetworkCheck> {
    const name = this.#interfaceName;
    const fault = interfaceFault(name);
    // Report an interface fault as a network failure, unless the interface is missing and has never been seen working.
    // That case is a configuration error.
    if (fault !== null && (this.#wasSeen || fault !== 'gone')) {
      const subject = t`${name}, the interface for ${this.#floating.join(', ')},`;
      return { failure: describeInterfaceFault(subject, fault), peerHeard: false };
    }
    this.#wasSeen ||= fault === null;
    const on = options.interfaces.find((each) => each.name === name);
    return on && options.survey ? this.#ask(on, options.survey, options) : NO_FAILURE;
  }

  async #ask(on: OwnInterface, survey: ArpProber, options: NetworkCheckOptions): Promise<NetworkCheck> {
    const { limitMs, whole, seeksPeer, nowMs } = options;
    const { asked, hosts } = this.#whomToAsk(on, survey, options);
    if (hosts.length === 0 && !whole && !seeksPeer) return NO_FAILURE;
    const isOfPeer = ({ address }: ArpReply): boolean => asked.ofPeers.includes(address);
    const questions = [...hosts, ...asked.ofPeers, asked.unused].map((address) => ({ on, address }));
    const answers = await survey.ask(questions, limitMs, (heard) => {
      if (whole) return false;
      const genuine = this.#pingTargets.genuine(heard, asked);
      return seeksPeer ? genuine.some(isOfPeer) : genuine.length > 0;
    });
    const genuine = this.#pingTargets.genuine(answers, asked);
    const silent = this.#pingTargets.silent(genuine, asked, nowMs, whole);
    const failure =
      silent.length === 0
        ? null
        : t`no host replies on ${on.name}, the interface for ${this.#floating.join(', ')} (probed: ${silent.join(', ')})`;
    return { failure, peerHeard: genuine.some(isOfPeer) };
  }

  #whomToAsk(
    on: OwnInterface,
    survey: ArpProber,
    { interfaces, peerAddresses, whole }: NetworkCheckOptions,
  ): { readonly asked: ProbedAddresses; readonly hosts: readonly string[] } {
    const own = interfaces.flatMap(({ addresses }) => addresses.map(({ address }) => address));
    const { gateway, others } = neighborsOn(on.name);
    const ofPeers = [...peerAddresses, ...this.#floating].filter((address) => !own.includes(address));
    const candidates = whole ? [...(gateway === null ? [] : [gateway]), ...others, ...survey.speakersOn(on)] : [];
    const hosts = [...new Set([...this.#pingTargets.addresses, ...candidates])]
      .filter((address) => !own.includes(address) && !ofPeers.includes(address))
      .slice(0, PING_TARGETS_MAX);
    return { asked: { ofPeers, unused: UNUSED_ADDRESS, gateway }, hosts };
  }
}

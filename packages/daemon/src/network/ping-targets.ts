/**
 * Decides from ARP replies whether this host has lost its connection to a network.
 *
 * The ping targets are the hosts that replied in the last check that had any reply. If all targets and all peers stop
 * replying at once, the local interface, cable or switch port has probably failed. If only one of several targets
 * stops, that host was probably powered off. A reply from a peer proves that the network works, but a missing one
 * proves nothing, because the peer may be dead.
 */

/** An ARP reply: an IP address and the MAC address that replied for it. */
export interface ArpReply {
  readonly address: string;
  readonly hardwareAddress: string;
}

/**
 * Addresses that a network check probes with ARP in addition to the ping targets: the peers' addresses, and an unused
 * address that reveals proxy ARP.
 */
export interface ProbedAddresses {
  /** Addresses that only a peer can have: its link addresses, and floating addresses that are not on this host. */
  readonly ofPeers: readonly string[];
  /** An unused address. A host that replies for it is doing proxy ARP. */
  readonly unused: string;
  readonly gateway: string | null;
}

/**
 * If the only ping target is not the gateway and stops replying, that counts as a local network failure for this long.
 * After that, the target is assumed to be powered off.
 */
const LONE_SILENCE_MS = 60_000;

export class PingTargets {
  #addresses: readonly string[] = [];
  /** MAC addresses of peers, and of hosts that do proxy ARP. */
  readonly #peers = new Set<string>();
  readonly #proxies = new Set<string>();
  #silentSinceMs: number | null = null;

  get addresses(): readonly string[] {
    return this.#addresses;
  }

  /** Filters out proxy ARP replies for the peers' addresses and for the unused address. */
  genuine(answers: readonly ArpReply[], { ofPeers, unused }: ProbedAddresses): readonly ArpReply[] {
    for (const { address, hardwareAddress } of answers) if (address === unused) this.#proxies.add(hardwareAddress);
    return answers.filter(
      ({ address, hardwareAddress }) =>
        address !== unused && !(ofPeers.includes(address) && this.#proxies.has(hardwareAddress)),
    );
  }

  /**
   * Evaluates the ARP replies of one network check. Returns the ping targets if no host replied, or an empty list if
   * the network works or no targets are known. The list of targets is updated only if `whole` is true, which means that
   * the check waited for all replies.
   */
  silent(answers: readonly ArpReply[], asked: ProbedAddresses, nowMs: number, whole: boolean): readonly string[] {
    if (answers.length > 0) {
      this.#silentSinceMs = null;
      if (whole) this.#learn(answers, asked);
      return [];
    }
    this.#silentSinceMs ??= nowMs;
    const isLone = this.#addresses.length === 1 && this.#addresses[0] !== asked.gateway;
    if (isLone && nowMs - this.#silentSinceMs > LONE_SILENCE_MS) this.#addresses = [];
    return this.#addresses;
  }

  #learn(answers: readonly ArpReply[], { ofPeers }: ProbedAddresses): void {
    for (const { address, hardwareAddress } of answers) if (ofPeers.includes(address)) this.#peers.add(hardwareAddress);
    // Match peers by MAC address, because a peer may have IP addresses that are not in the configuration.
    const others = answers.filter(({ hardwareAddress }) => !this.#peers.has(hardwareAddress));
    this.#addresses = others.map(({ address }) => address);
  }
}

/**
 * Detects other hosts that use a floating IPv4 address of this node, with the ARP probes of RFC 5227. A probe has no
 * sender address, so it changes no ARP cache, and Linux does not answer it by proxy.
 *
 * The watch has its own socket and timer, so it cannot delay or influence the checks on which a failover depends.
 */
import { isIPv4 } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { AddressConflict, WatchedAddresses } from '@nyx/crm';
import type { ArpSocket } from '../kernel/arp-socket.ts';
import { addressesOn, neighborsOn, type OwnInterface, ownHardwareAddresses, ownInterfaces } from './own-interfaces.ts';
import type { ArpReply } from './ping-targets.ts';
import { UNUSED_ADDRESS } from './service-network.ts';

const CHECK_INTERVAL_MS = 2000;
const REPLY_WAIT_MS = 200;
/** A conflict begins after this many checks in a row with a reply. A move of the address can cause a single one. */
const CHECKS_TO_BEGIN = 3;
/** It ends after this many without a reply. If the address has moved, its new node has reported the conflict by then. */
const CHECKS_TO_END = 5;

export class ConflictWatch {
  readonly #socket: ArpSocket;
  /** By floating address. `missed` counts the checks since the last reply. */
  readonly #suspects = new Map<string, { conflict: AddressConflict; seen: number; missed: number }>();

  constructor(socket: ArpSocket) {
    this.#socket = socket;
  }

  /** Checks until the process exits, and calls `listener` with all conflicts whenever they change. */
  async run(watched: () => WatchedAddresses, listener: (conflicts: readonly AddressConflict[]) => void): Promise<void> {
    for (let reported: readonly AddressConflict[] = []; ;) {
      await pause(CHECK_INTERVAL_MS, null, { ref: false });
      const found: AddressConflict[] = [];
      try {
        for (const on of ownInterfaces()) found.push(...(await this.#check(on, watched())));
      } catch {
        // The interfaces cannot be read while the process has no free file descriptor. That must not end the manager.
        continue;
      }
      const conflicts = this.#confirm(found);
      if (!isDeepStrictEqual(conflicts, reported)) listener(conflicts);
      reported = conflicts;
    }
  }

  async #check(on: OwnInterface, { floating, peerAddresses }: WatchedAddresses): Promise<readonly AddressConflict[]> {
    const held = addressesOn(on.name).filter((own) => floating.some((each) => each.address === own && !each.isCloned));
    const replies = held.length === 0 ? [] : await this.#ask(on, held, []);
    if (replies.length === 0) return [];
    // These replies are no conflict: proxy ARP, a fabric-fenced peer that keeps running, and another interface of this
    // host on the same network.
    const { gateway } = neighborsOn(on.name);
    const known = [...peerAddresses, ...(gateway === null ? [] : [gateway])].filter((each) => !held.includes(each));
    const exempt = (await this.#ask(on, [UNUSED_ADDRESS], known)).map(({ hardwareAddress }) => hardwareAddress);
    exempt.push(...ownHardwareAddresses());
    return held.flatMap((address) => {
      const all = replies.flatMap((reply) => (reply.address === address ? reply.hardwareAddress : []));
      const [hardwareAddress] = all.filter((each) => !exempt.includes(each)).sort();
      return hardwareAddress === undefined ? [] : { address, hardwareAddress, interfaceName: on.name };
    });
  }

  /**
   * Returns all replies for these addresses. `resolved` get an ordinary request, because a booting host gives its
   * address up if it sees a probe for it.
   */
  async #ask(on: OwnInterface, probed: readonly string[], resolved: readonly string[]): Promise<readonly ArpReply[]> {
    while (this.#socket.receive() !== null);
    const asked = [...probed, ...resolved.filter(isIPv4)];
    for (const address of asked) {
      const from = probed.includes(address) ? undefined : on.addresses[0]?.address;
      const sender = { address: from ?? '0.0.0.0', hardwareAddress: on.hardwareAddress };
      this.#socket.ask({ interfaceIndex: on.index, sender, address, hardwareAddress: null });
    }
    await pause(REPLY_WAIT_MS, null, { ref: false });
    const replies: ArpReply[] = [];
    for (let message = this.#socket.receive(); message !== null; message = this.#socket.receive()) {
      const { kind, interfaceIndex, sender } = message;
      if (kind === 'reply' && interfaceIndex === on.index && asked.includes(sender.address)) replies.push(sender);
    }
    return replies;
  }

  /** Counts the result of one check, and returns the lasting conflicts. */
  #confirm(found: readonly AddressConflict[]): readonly AddressConflict[] {
    for (const suspect of this.#suspects.values()) suspect.missed += 1;
    for (const conflict of found) {
      const seen = (this.#suspects.get(conflict.address)?.seen ?? 0) + 1;
      this.#suspects.set(conflict.address, { conflict, seen, missed: 0 });
    }
    for (const [address, { seen, missed }] of this.#suspects)
      if (missed >= (seen < CHECKS_TO_BEGIN ? 1 : CHECKS_TO_END)) this.#suspects.delete(address);
    return [...this.#suspects.values()].flatMap(({ conflict, seen }) => (seen < CHECKS_TO_BEGIN ? [] : conflict));
  }
}

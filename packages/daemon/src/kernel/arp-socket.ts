/**
 * Sends ARP requests and receives ARP messages over a packet socket (packet(7), RFC 826).
 *
 * A host answers ARP for its own addresses regardless of its firewall rules and of which programs are running. Linux
 * answers for any of its addresses on any of its interfaces.
 */
import { closeSync } from 'node:fs';
import { type Availability, available, errorText, unavailable } from './availability.ts';
import { type CLibrary, cLibrary } from './c-library.ts';

/** A received ARP message. MAC addresses use the format of `os.networkInterfaces`: `02:00:c0:a8:02:01`. */
export interface ArpMessage {
  readonly interfaceIndex: number;
  readonly kind: 'request' | 'reply';
  readonly sender: { readonly address: string; readonly hardwareAddress: string };
}

export interface ArpRequest {
  readonly interfaceIndex: number;
  readonly sender: { readonly address: string; readonly hardwareAddress: string };
  /** The IPv4 address to resolve. */
  readonly address: string;
  /** Destination MAC address, or `null` to broadcast the request. */
  readonly hardwareAddress: string | null;
}

/** A non-blocking ARP socket. */
export interface ArpSocket {
  /** Sends an ARP request. Send errors are ignored, so they look like an unanswered request. */
  ask(question: ArpRequest): void;
  /** Returns the next message received on any interface, or `null` if there is none. */
  receive(): ArpMessage | null;
  close(): void;
}

const AF_PACKET = 17;
const SOCK_DGRAM_CLOSED_ON_EXEC = 2 | 0o2000000;
const MSG_DONTWAIT = 0x40;
const ETH_P_ARP = 0x0806;
const ETHERNET = 1;
const HARDWARE_BYTES = 6;
const EVERYONE = 'ff:ff:ff:ff:ff:ff';
const ARP_BYTES = 28;
/** `struct sockaddr_ll`. */
const ADDRESS_BYTES = 20;
const REQUEST = 1;
const REPLY = 2;

const hardwareBytes = (address: string): number[] => address.split(':').map((byte) => Number.parseInt(byte, 16));
const addressBytes = (address: string): number[] => address.split('.').map(Number);
const hardwareText = (bytes: Uint8Array): string =>
  [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join(':');

/** Parses an ARP frame. Returns `null` unless it is a request or reply for IPv4 over Ethernet. */
function readMessage(frame: Buffer, interfaceIndex: number): ArpMessage | null {
  const isKnown = frame.length >= ARP_BYTES && frame.readUInt32BE(0) === 0x00010800 && frame.readUInt16BE(4) === 0x0604;
  const operation = isKnown ? frame.readUInt16BE(6) : 0;
  if (operation !== REQUEST && operation !== REPLY) return null;
  return {
    interfaceIndex,
    kind: operation === REPLY ? 'reply' : 'request',
    sender: { hardwareAddress: hardwareText(frame.subarray(8, 14)), address: frame.subarray(14, 18).join('.') },
  };
}

class PacketArpSocket implements ArpSocket {
  readonly #library: CLibrary;
  readonly #fd: number;

  constructor(library: CLibrary, fd: number) {
    this.#library = library;
    this.#fd = fd;
  }

  ask({ interfaceIndex, sender, address, hardwareAddress }: ArpRequest): void {
    const frame = Buffer.from([
      ...[0, ETHERNET, 0x08, 0x00, HARDWARE_BYTES, 4, 0, REQUEST],
      ...hardwareBytes(sender.hardwareAddress),
      ...addressBytes(sender.address),
      ...[0, 0, 0, 0, 0, 0],
      ...addressBytes(address),
    ]);
    const to = Buffer.alloc(ADDRESS_BYTES);
    to.writeUInt16LE(AF_PACKET, 0);
    to.writeUInt16BE(ETH_P_ARP, 2);
    to.writeInt32LE(interfaceIndex, 4);
    to.writeUInt8(HARDWARE_BYTES, 11);
    to.set(hardwareBytes(hardwareAddress ?? EVERYONE), 12);
    this.#library.sendto(this.#fd, frame, frame.length, MSG_DONTWAIT, to, to.length);
  }

  receive(): ArpMessage | null {
    const frame = Buffer.alloc(64);
    const from = Buffer.alloc(ADDRESS_BYTES);
    for (;;) {
      const flags = MSG_DONTWAIT;
      const length = Uint32Array.of(ADDRESS_BYTES);
      const byteCount = Number(this.#library.recvfrom(this.#fd, frame, frame.length, flags, from, length));
      if (byteCount < 0) return null;
      const message = readMessage(frame.subarray(0, byteCount), from.readInt32LE(4));
      if (message !== null) return message;
    }
  }

  close(): void {
    closeSync(this.#fd);
  }
}

/** Opens an ARP socket, or returns the reason why none is available. Never rejects. */
export async function openArpSocket(): Promise<Availability<ArpSocket>> {
  const consequence = 'other hosts cannot be probed with ARP';
  try {
    const library = await cLibrary();
    // The kernel expects the protocol number in network byte order.
    const protocol = ((ETH_P_ARP & 0xff) << 8) | (ETH_P_ARP >> 8);
    const fd = library.socket(AF_PACKET, SOCK_DGRAM_CLOSED_ON_EXEC, protocol);
    return fd < 0
      ? unavailable(`cannot open a packet socket (${library.lastError()}); ${consequence}`)
      : available(new PacketArpSocket(library, fd));
  } catch (error) {
    return unavailable(`cannot load the C library (${errorText(error)}); ${consequence}`);
  }
}

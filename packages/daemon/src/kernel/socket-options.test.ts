import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { closeSync, fstatSync, readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { assert } from '@nyx/foundation';
import { expect, it, onTestFinished, vi } from 'vitest';
import { cLibrary } from './c-library.ts';
import { openSocketOptions } from './socket-options.ts';

const [AF_INET, AF_INET6, SOCK_DGRAM, SOCK_RAW, UDP] = [2, 10, 2, 3, 17];
const CLOSED_PORT = 4;
const LOOPBACK = Buffer.concat([Uint8Array.of(AF_INET, 0, 0, CLOSED_PORT, 127, 0, 0, 1)], 16);

const library = await cLibrary();
const opened = await openSocketOptions();
assert(opened.isAvailable, 'the C library must be available');
const options = opened.port;

it('a datagram with a wrong checksum is dropped without a read', async ({ skip }) => {
  const raw = library.socket(AF_INET, SOCK_RAW, UDP);
  if (raw < 0) skip('sending a wrong checksum needs CAP_NET_RAW');
  onTestFinished(() => closeSync(raw));
  const fd = library.socket(AF_INET, SOCK_DGRAM, 0);
  onTestFinished(() => closeSync(fd));
  options.verifyChecksumsOnArrival(fd);
  const datagram = Buffer.alloc(200);
  const sendFrom = (sender: number) => library.sendto(sender, datagram, datagram.length, 0, LOOPBACK, LOOPBACK.length);
  // Sending binds the socket to a free port.
  sendFrom(fd);
  const row = new RegExp(`^ *\\d+: 0+:(\\w+) .* ${fstatSync(fd).ino} \\d+ \\w+ (\\d+)`, 'm');
  const readRow = () => row.exec(readFileSync('/proc/net/udp', 'utf8'));
  const [, port] = await vi.waitUntil(readRow, 30_000);
  // The UDP header: source port, destination port, length and checksum.
  datagram.write(`0000${port}00c8ffff`, 'hex');
  sendFrom(raw);
  const countDrops = () => Number(readRow()?.[2]);
  await expect.poll(countDrops).toBe(1);
});

it.for([
  ['udp4', AF_INET, '127.0.0.1'],
  ['udp6', AF_INET6, '::1'],
] as const)('a connected %s socket gets no ICMP errors', async ([type, family, address], { skip }) => {
  if (!networkInterfaces().lo?.some((each) => each.address === address)) skip(`this host does not have ${address}`);
  const connect = async () => {
    const fd = library.socket(family, SOCK_DGRAM, 0);
    const udp = createSocket(type).bind({ fd });
    onTestFinished(() => void udp.close());
    udp.connect(CLOSED_PORT, address);
    await once(udp, 'connect');
    return { fd, udp };
  };
  const [protectedSocket, plainSocket] = [await connect(), await connect()];
  options.ignoreIcmpErrors(protectedSocket.fd);
  const errors: Error[] = [];
  protectedSocket.udp.on('error', (error) => errors.push(error));
  for (let turn = 0; turn < 3; turn += 1) {
    for (const { udp } of [protectedSocket, plainSocket]) udp.send('x');
    await once(plainSocket.udp, 'error');
  }
  expect(errors).toEqual([]);
});

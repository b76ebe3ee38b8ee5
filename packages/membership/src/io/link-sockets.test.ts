import { pbkdf2Sync } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { nodeId, nodeName } from '@nyx/foundation';
import { expect, it, onTestFinished, vi } from 'vitest';
import { loopbackAddress } from '../../test/loopback-address.ts';
import { KeptLog, reached } from '../../test/real-rings.ts';
import { BudgetedSockets } from './budgeted-sockets.ts';
import { LinkSockets, type LinkSocketsOptions } from './link-sockets.ts';

const PORT = 15_505;
const [FORGED, AUTHENTIC] = [Uint8Array.of(0), Uint8Array.of(1)];
const addressOf = (index: number): string => loopbackAddress(index, 0);
const nodeOf = (index: number) => ({
  id: nodeId(index + 1),
  name: nodeName(`node-${index + 1}`),
  addresses: [addressOf(index)],
});

function open(index: number, peers: readonly number[], changes: Partial<LinkSocketsOptions> = {}) {
  const seen = { authentic: 0, forged: 0, flooded: new Set<string>(), problems: [] as (string | null)[] };
  const sockets = new LinkSockets({
    port: PORT,
    log: new KeptLog(),
    socketOptions: undefined,
    silenceMs: 600_000,
    onDatagram: (_link, _address, [isAuthentic]) => {
      seen[isAuthentic ? 'authentic' : 'forged'] += 1;
      return isAuthentic === 1;
    },
    onLocalAddress: (_link, problem) => seen.problems.push(problem),
    onFlooded: (_link, address) => seen.flooded.add(address),
    ...changes,
  });
  onTestFinished(() => sockets.close());
  const list = (others: readonly number[]) => sockets.configure(nodeOf(index), [index, ...others].map(nodeOf));
  list(peers);
  const send = (to: number, bytes: Uint8Array, count = 1): void => {
    for (let sent = 0; sent < count; sent += 1) sockets.send(0, addressOf(to), bytes);
  };
  const until = (isReached: () => boolean) => reached(isReached, () => seen);
  return { sockets, seen, list, send, until };
}

it.each([
  ['an unknown host', [1]],
  ["another peer's address", [1, 2]],
])('a datagram from an added peer does not wait behind a flood from %s', async (_, peers) => {
  const node = open(0, [2]);
  node.list(peers);
  open(2, []).send(0, FORGED, 3000);
  open(1, []).send(0, AUTHENTIC);
  await node.until(() => node.seen.authentic === 1);
  expect(node.seen.forged).toBeLessThan(3000);
});

it('a flooded peer socket is reported, and is read again after its pause', async () => {
  const [node, peer] = [open(0, [1]), open(1, [0])];
  await node.until(() => {
    peer.send(0, FORGED, 300);
    return node.seen.flooded.has(addressOf(1));
  });
  await node.until(() => {
    peer.send(0, AUTHENTIC);
    return node.seen.authentic > 0;
  });
});

it('slow handshakes with many peers are not reported as floods', async () => {
  const peers = [1, 2, 3, 4, 5, 6, 7, 8];
  let hellos = 0;
  const onDatagram = (): boolean => {
    pbkdf2Sync('key', 'salt', 2000, 32, 'sha256');
    hellos += 1;
    return false;
  };
  const node = open(0, peers, { onDatagram });
  for (const peer of peers) open(peer, []).send(0, FORGED, 4);
  await node.until(() => hellos === 4 * peers.length);
  expect([...node.seen.flooded]).toEqual([]);
});

it('sets the options of each socket, and no forged datagram makes it bind a working peer socket again', async () => {
  const recorded = () => ({ bindToInterface: vi.fn(), verifyChecksumsOnArrival: vi.fn(), ignoreIcmpErrors: vi.fn() });
  const [socketOptions, controlOptions] = [recorded(), recorded()];
  const [node, peer, stranger] = [open(0, [1], { socketOptions }), open(1, []), open(2, [])];
  expect(socketOptions.verifyChecksumsOnArrival).toHaveBeenCalledTimes(2);
  expect(socketOptions.ignoreIcmpErrors).toHaveBeenCalledTimes(1);
  peer.send(0, AUTHENTIC);
  await node.until(() => node.seen.authentic === 1);
  // The socket is bound when it opens, and for two seconds after the peer's first datagram.
  const bindingsMax = 6;
  // The control node has never heard from the peer, so the same datagrams make it bind again.
  open(3, [1], { socketOptions: controlOptions });
  await node.until(() => {
    for (const sender of [peer, stranger]) for (const to of [0, 3]) sender.send(to, FORGED);
    return controlOptions.bindToInterface.mock.calls.length > bindingsMax + 1;
  });
  expect(socketOptions.bindToInterface.mock.calls.length).toBeLessThanOrEqual(bindingsMax);
});

it('ICMP errors from a stopped peer lose no datagram after it has started', async () => {
  const node = open(0, [1]);
  node.send(1, AUTHENTIC, 3);
  const peer = open(1, [0]);
  node.send(1, FORGED);
  peer.send(0, AUTHENTIC);
  await node.until(() => node.seen.authentic === 1 && peer.seen.forged === 1);
  expect(node.sockets.sendErrors.size).toBe(0);
});

it('neither a second ring nor a socket with SO_REUSEADDR can share a port, and the log names its holder', async () => {
  const log = new KeptLog();
  const [first, second] = [open(0, [1]), open(0, [1], { log })];
  expect(second.seen.problems).toEqual([expect.stringContaining('in use by another process')]);
  await second.until(() => log.lines.some((line) => line.includes(`the process ${process.pid} (`)));
  const other = createSocket({ type: 'udp4', reuseAddr: true });
  await expect(once(other.bind(PORT, addressOf(0)), 'listening')).rejects.toThrow('EADDRINUSE');
  other.close();
  first.sockets.close();
  await second.until(() => second.seen.problems.at(-1) === null);
});

it('a socket that cannot be bound or connected throws at once, and leaves its port free', () => {
  const sockets = new BudgetedSockets(new KeptLog(), undefined);
  const request = { address: addressOf(0), port: PORT, onDatagram: () => true };
  expect(() => sockets.open({ ...request, address: 'ff02::1' })).toThrow(/^bind E/);
  // Connecting to the broadcast address needs a socket option.
  expect(() => sockets.open({ ...request, peerAddress: '255.255.255.255' })).toThrow(/^connect E/);
  expect(open(0, [1]).seen.problems).toEqual([]);
});

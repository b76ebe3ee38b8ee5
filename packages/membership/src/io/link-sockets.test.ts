import { createSocket } from 'node:dgram';
import { nodeId, nodeName } from '@nyx/foundation';
import { expect, it, onTestFinished } from 'vitest';
import { loopbackAddress } from '../../test/loopback-address.ts';
import { KeptLog, reached } from '../../test/real-rings.ts';
import { LinkSockets } from './link-sockets.ts';

const PORT = 15_505;
const [FORGED, AUTHENTIC] = [Uint8Array.of(0), Uint8Array.of(1)];
const addressOf = (index: number): string => loopbackAddress(index, 0);
const nodeOf = (index: number) => ({
  id: nodeId(index + 1),
  name: nodeName(`node-${index + 1}`),
  addresses: [addressOf(index)],
});

function open(index: number, peers: readonly number[]) {
  const seen = { authentic: 0, forged: 0, flooded: new Set<string>(), problems: [] as (string | null)[] };
  const sockets = new LinkSockets({
    port: PORT,
    log: new KeptLog(),
    bindToInterface: undefined,
    onDatagram: (_link, _address, [isAuthentic]) => {
      seen[isAuthentic ? 'authentic' : 'forged'] += 1;
      return isAuthentic === 1;
    },
    onLocalAddress: (_link, problem) => seen.problems.push(problem),
    onFlooded: (_link, address) => seen.flooded.add(address),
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

it('ICMP errors from a stopped peer lose no datagram after it has started', async () => {
  const node = open(0, [1]);
  node.send(1, AUTHENTIC, 3);
  const peer = open(1, [0]);
  node.send(1, FORGED);
  peer.send(0, AUTHENTIC);
  await node.until(() => node.seen.authentic === 1 && peer.seen.forged === 1);
  expect(node.sockets.sendErrors.size).toBe(0);
});

it('neither a second ring nor a socket with SO_REUSEADDR can share a port', async () => {
  const [first, second] = [open(0, [1]), open(0, [1])];
  expect(second.seen.problems).toEqual([expect.stringContaining('in use by another process')]);
  const other = createSocket({ type: 'udp4', reuseAddr: true });
  expect(() => other.bindSync({ address: addressOf(0), port: PORT })).toThrow('EADDRINUSE');
  other.close();
  first.sockets.close();
  await second.until(() => second.seen.problems.at(-1) === null);
});

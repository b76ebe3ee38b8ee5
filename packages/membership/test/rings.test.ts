import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdirSync, statSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { nodeId, nodeName } from '@nyx/foundation';
import { afterEach, describe, expect, it } from 'vitest';
import { encodePreamble, LENGTH_BYTES, writeLength } from '../src/client/frame-stream.ts';
import { type GroupEvent, type GroupHandle, ringConnections } from '../src/client/index.ts';
import { type DatagramInFlight, TIMING_PROFILES } from '../src/index.ts';
import { ClientFrame } from '../src/protocol/client.ts';
import { loopbackAddress } from './loopback-address.ts';
import { membersOf, RingFixture, type RingUnderTest, reached } from './real-rings.ts';

const fixtures: RingFixture[] = [];

function newFixture(nodeCount: number): RingFixture {
  const fixture = new RingFixture(nodeCount);
  fixtures.push(fixture);
  return fixture;
}

afterEach(async () => {
  for (const fixture of fixtures.splice(0)) await fixture.close();
});

async function formed(rings: readonly RingUnderTest[]): Promise<void> {
  await reached(
    () => rings.every((ring) => membersOf(ring).length === rings.length && ring.ring.status().state === 'operational'),
    () => rings.map((ring) => [ring.ring.status(), ring.log.lines]),
  );
}

/** Records a group's events, and its messages as strings. */
function keep(group: GroupHandle): {
  readonly events: GroupEvent[];
  readonly messages: string[];
  readonly ended: Promise<unknown>;
} {
  const kept = { events: [] as GroupEvent[], messages: [] as string[] };
  const read = async (): Promise<void> => {
    for await (const event of group.events) {
      kept.events.push(event);
      if (event.type === 'message') kept.messages.push(`${event.sender.node}:${Buffer.from(event.payload).toString()}`);
    }
  };
  return {
    ...kept,
    ended: read().then(
      () => 'left',
      (error: unknown) => error,
    ),
  };
}

const absentStates = ({ ring }: RingUnderTest): readonly string[] =>
  ring.status().membership.absent.map(({ name, state }) => `${name} ${state}`);

describe('rings over UDP', () => {
  it('form a three-node membership, agree on message order, and report lost and left members', async () => {
    const fixture = newFixture(3);
    const rings = await fixture.startAll();
    await formed(rings);
    const kept: (ReturnType<typeof keep> & { readonly group: GroupHandle })[] = [];
    for (const ring of rings) {
      const group = await (await ring.client()).join('orders');
      kept.push({ group, ...keep(group) });
    }
    const memberCounts = () =>
      kept.map(({ events }) => events.findLast((event) => event.type === 'configuration')?.members.length);
    await reached(() => memberCounts().every((count) => count === kept.length), memberCounts);
    const sending = kept.map(async ({ group }) => {
      for (let count = 0; count < 200; count += 1) await group.multicast(Buffer.from(`${count}`));
    });
    await Promise.all(sending);
    await reached(
      () => kept.every(({ messages }) => messages.length >= 200 * kept.length),
      () => kept.map(({ messages }) => messages.length),
    );
    for (const { messages } of kept) expect(messages).toEqual(kept[0]?.messages);

    const [first, second, third] = rings as [RingUnderTest, RingUnderTest, RingUnderTest];
    await third.ring.close();
    await reached(
      () => absentStates(first).includes('node-3 lost'),
      () => first.ring.status(),
    );
    await second.ring.leave();
    await expect(second.ring.ended).resolves.toBe('left');
    await reached(
      () => absentStates(first).includes('node-2 left'),
      () => first.ring.status(),
    );
    // Wait for the client too, because it sees a membership change slightly later than its node's ring process does.
    const gone = () => kept[0]?.events.flatMap((event) => (event.type === 'configuration' ? event.left : [])) ?? [];
    await reached(() => gone().length >= 2, gone);
    expect(gone().map(({ node, reason }) => `${node} ${reason}`)).toEqual(['3 node-down', '2 node-left']);
  });

  it('keep their membership when one link fails, and report the link as down', async () => {
    const fixture = newFixture(2);
    let isCut = false;
    const passesDatagram = ({ link }: DatagramInFlight): boolean => !isCut || link !== 0;
    const rings = await fixture.startAll({ passesDatagram });
    await formed(rings);
    const before = rings.map(({ ring }) => ring.status().membership.configuration.ring);
    isCut = true;
    const states = (): readonly (readonly string[])[] =>
      rings.map(({ ring }) => ring.status().links.map(({ state }) => state));
    await reached(() => states().every(([first]) => first === 'down'), states);
    const [one] = rings;
    const group = await (await one?.client())?.join('over the second link');
    await group?.multicast(Buffer.from('message'));
    isCut = false;
    await reached(
      () =>
        states()
          .flat()
          .every((state) => state === 'up'),
      states,
    );
    expect(rings.map(({ ring }) => ring.status().membership.configuration.ring)).toEqual(before);
  });

  it('reject a node with a different key and name both keys, while the other nodes form a ring', async () => {
    const fixture = newFixture(3);
    const rings = [
      await fixture.start(0),
      await fixture.start(1),
      await fixture.start(2, { keys: [new Uint8Array(32).fill(2)] }),
    ];
    await reached(
      () => rings.slice(0, 2).every((ring) => membersOf(ring).length === 2),
      () => rings.map(membersOf),
    );
    for (const [index, peer] of [
      [0, 'node-3'],
      [2, 'node-1'],
    ] as const) {
      const refusals = () => rings[index]?.ring.status().refusedPeers ?? [];
      await reached(() => refusals().some((refusal) => refusal.peer === peer), refusals);
      expect(refusals().find((refusal) => refusal.peer === peer)?.reason).toMatch(
        /^the peer uses cluster key [0-9a-f]{8}, but this node has [0-9a-f]{8}$/,
      );
    }
    const third = rings[2] as RingUnderTest;
    await reached(
      () => membersOf(third).join() === 'node-3',
      () => third.ring.status(),
    );
  });

  it('reject a node with different quorum settings and name both values on both sides', async () => {
    const fixture = newFixture(2);
    const rings = [await fixture.start(0), await fixture.start(1, { quorum: { twoNode: true, waitForAll: false } })];
    const reasons = (): readonly (string | undefined)[] =>
      rings.map(({ ring }) => ring.status().refusedPeers[0]?.reason);
    await reached(() => reasons().every((reason) => reason !== undefined), reasons);
    expect(reasons()).toEqual([
      'quorum.wait-for-all is true here and false on node-2',
      'quorum.wait-for-all is false here and true on node-1',
    ]);
  });

  it('name the disk as the reason if neither disk nor clock covers a ring with the peer', async () => {
    const fixture = newFixture(2);
    let behindMs = 3_600_000;
    // A directory in place of the temporary file makes every write fail, even for root.
    mkdirSync(join(fixture.directory, 'state-0', 'ring-sequence.new'), { recursive: true });
    const one = await fixture.start(0, { wallClock: { epochMs: () => Date.now() - behindMs } });
    const two = await fixture.start(1, { timing: TIMING_PROFILES['wide-area'] });
    const refusals = () => one.ring.status().refusedPeers;
    await reached(() => refusals().length > 0, refusals);
    expect(refusals()).toMatchObject([{ peer: 'node-2', cause: 'ring-state-unwritable' }]);
    behindMs = 0;
    await formed([one, two]);
    expect(refusals()).toEqual([]);
  });

  it('count invalid datagrams by reason and keep running', async () => {
    const fixture = newFixture(2);
    const rings = await fixture.startAll();
    await formed(rings);
    const stranger = createSocket('udp4');
    for (const bytes of [Buffer.from('x'), Buffer.alloc(60, 1), Buffer.alloc(2000, 255), Buffer.alloc(0)]) {
      stranger.send(bytes, 15_405, loopbackAddress(0, 0));
    }
    const [one] = rings as [RingUnderTest, RingUnderTest];
    await reached(
      () => (one.ring.status().drops['unlisted-address'] ?? 0) >= 4,
      () => one.ring.status().drops,
    );
    stranger.close();
    expect(one.ring.status().refusedPeers).toContainEqual({
      peer: '127.0.0.1',
      reason: "the sender's address is not in the node list",
      cause: 'unauthenticated',
    });
    expect(membersOf(one)).toHaveLength(2);
  });

  it('start and log a warning if a link address is missing', async () => {
    const fixture = newFixture(2);
    const nodes = [0, 1].map((index) => ({
      id: index + 1,
      name: `node-${index + 1}`,
      addresses: [loopbackAddress(index, 0), `192.0.2.${index + 1}`],
    })) as unknown as RingUnderTest['options']['nodes'];
    const rings = await fixture.startAll({ nodes });
    await formed(rings);
    expect(rings[0]?.log.lines).toContain(
      'warn: a link cannot be used: no interface of this host has the address 192.0.2.1',
    );
  });

  it('change their links at runtime and remain one ring', async () => {
    const fixture = newFixture(2);
    const rings = await fixture.startAll();
    await formed(rings);
    const before = rings.map(({ ring }) => ring.status().membership.configuration.ring);
    const nodes = (rings[0]?.options.nodes ?? []).map((node, index) => ({
      ...node,
      addresses: [loopbackAddress(index, 1), loopbackAddress(index, 2), loopbackAddress(index, 3)],
    }));
    // Both links get new addresses, so neither comes up until both nodes have been reconfigured.
    for (const { ring } of rings)
      await ring.changeNodes(
        nodes.map((node) => ({ ...node, addresses: node.addresses.slice(1) })),
        { twoNode: true, waitForAll: true },
      );
    const states = (): readonly (readonly string[])[] =>
      rings.map(({ ring }) => ring.status().links.map(({ state, localAddress }) => `${localAddress} ${state}`));
    await reached(
      () =>
        states()
          .flat()
          .every((state) => state.endsWith('up')),
      states,
    );
    expect(states()[0]).toEqual([`${loopbackAddress(0, 2)} up`, `${loopbackAddress(0, 3)} up`]);
    await formed(rings);
    expect(before.length).toBe(2);
    const alone = rings[0]?.ring.changeNodes(nodes.slice(0, 1), { twoNode: true, waitForAll: true });
    await expect(alone).rejects.toMatchObject({ code: 'NYX_RING_QUORUM_IMPOSSIBLE' });
  });

  it('grow from one node to three and shrink again at runtime without losing quorum', async () => {
    const fixture = newFixture(3);
    const all = [0, 1, 2].map((index) => ({
      id: nodeId(index + 1),
      name: nodeName(`node-${index + 1}`),
      addresses: [loopbackAddress(index, 0), loopbackAddress(index, 1)],
    }));
    const of = (count: number) => ({
      nodes: all.slice(0, count),
      quorum: { twoNode: count === 2, waitForAll: count === 2 },
    });
    const rings = [await fixture.start(0, of(1))];
    await formed(rings);
    const quorum = () => rings.map(({ ring }) => ring.status().membership.quorum);
    const wasQuorate: boolean[] = [];
    const views = (await rings[0]?.client())?.membership();
    const watching = (async () => {
      for await (const view of views ?? []) wasQuorate.push(view.quorum.quorate);
    })();
    for (const count of [2, 3]) {
      const { nodes, quorum: options } = of(count);
      for (const { ring } of rings) await ring.changeNodes(nodes, options);
      expect(absentStates(rings[0] as RingUnderTest)).toEqual([`node-${count} never-seen`]);
      rings.push(await fixture.start(count - 1, of(count)));
      await formed(rings);
      expect(quorum().map(({ expectedVotes }) => expectedVotes)).toEqual(rings.map(() => count));
    }
    await rings.pop()?.ring.leave();
    await formed(rings);
    const { nodes, quorum: options } = of(2);
    for (const { ring } of rings) await ring.changeNodes(nodes, options);
    expect(rings.map(absentStates)).toEqual([[], []]);
    expect(quorum()).toMatchObject(rings.map(() => ({ quorate: true, expectedVotes: 2, twoNode: true })));
    await rings[0]?.ring.leave();
    await watching.catch(() => {});
    expect(new Set(wasQuorate)).toEqual(new Set([true]));
  });

  it('readmit a restarted node with a new incarnation', async () => {
    const fixture = newFixture(2);
    const rings = await fixture.startAll();
    await formed(rings);
    const [one, two] = rings as [RingUnderTest, RingUnderTest];
    const former = two.ring.status().membership.self.incarnation;
    await two.ring.close();
    const again = await fixture.start(1);
    await formed([one, again]);
    const seen = one.ring.status().membership.configuration.members.find(({ name }) => name === 'node-2');
    expect(seen?.incarnation).toBe(again.ring.status().membership.self.incarnation);
    expect(seen?.incarnation).not.toBe(former);
  });
});

describe('the clients of a ring', () => {
  it('receive the current membership view first, then each change', async () => {
    const fixture = newFixture(2);
    const one = await fixture.start(0);
    const client = await one.client();
    const counts: number[] = [];
    const watching = (async () => {
      for await (const view of client.membership()) {
        counts.push(view.configuration.members.length);
        if (counts.at(-1) === 2) break;
      }
    })();
    await fixture.start(1);
    await watching;
    expect(counts.at(-1)).toBe(2);
    expect(counts.slice(0, -1).every((count) => count < 2)).toBe(true);
  });

  it('see wait-for-all apply again after a graceful leave but not a crash, and can cancel it', async () => {
    const fixture = newFixture(2);
    const [one, two] = (await fixture.startAll()) as [RingUnderTest, RingUnderTest];
    await formed([one, two]);
    await two.ring.leave();
    await one.ring.close();
    const quorum = ({ ring }: RingUnderTest) => ring.status().membership.quorum;
    const startedAlone = async (): Promise<RingUnderTest> => {
      const ring = await fixture.start(0);
      await formed([ring]);
      return ring;
    };
    const crashed = await startedAlone();
    expect(quorum(crashed)).toMatchObject({ quorate: true });
    await crashed.ring.leave();
    await crashed.ring.ended;
    const left = await startedAlone();
    expect(quorum(left)).toMatchObject({ quorate: false, waitingFor: ['node-2'] });
    await (await left.client()).endWaitForAll('node-2 is powered off');
    expect(quorum(left)).toMatchObject({ quorate: true, waitingFor: [] });
    expect(left.log.lines).toContain('warn: wait-for-all was canceled: quorum no longer waits for all nodes');
    await left.ring.close();
    expect(quorum(await startedAlone())).toMatchObject({ quorate: true });
  });

  it('can report a fenced node to all members', async () => {
    const fixture = newFixture(3);
    const rings = await fixture.startAll();
    await formed(rings);
    const [one, two, three] = rings as [RingUnderTest, RingUnderTest, RingUnderTest];
    const { node, incarnation } = three.ring.status().membership.self;
    await three.ring.close();
    await reached(
      () => absentStates(two).includes('node-3 lost'),
      () => two.ring.status(),
    );
    await (await one.client()).reportFenced(node, incarnation);
    await reached(
      () => absentStates(two).includes('node-3 fenced'),
      () => two.ring.status(),
    );
  });

  it('can set valid expected votes, which apply on all members and survive a restart', async () => {
    const fixture = newFixture(3);
    const rings = await fixture.startAll();
    await formed(rings);
    const [one, two, three] = rings as [RingUnderTest, RingUnderTest, RingUnderTest];
    const client = await one.client();
    await expect(client.expectVotes(2)).rejects.toMatchObject({
      code: 'NYX_RING_QUORUM_IMPOSSIBLE',
      message: expect.stringContaining('two partitions could both be quorate'),
    });
    await client.expectVotes(5);
    const expected = ({ ring }: RingUnderTest): number => ring.status().membership.quorum.expectedVotes;
    await reached(
      () => rings.every((each) => expected(each) === 5),
      () => rings.map(expected),
    );
    await two.ring.close();
    await reached(
      () => !three.ring.status().membership.quorum.quorate,
      () => three.ring.status().membership.quorum,
    );
    const again = await fixture.start(1);
    expect(expected(again)).toBe(5);
    await formed([one, three, again]);
    await reached(
      () => [one, three, again].every((each) => expected(each) === 5),
      () => [one, three, again].map(expected),
    );
  });

  it('get an error when the ring stops or is not running', async () => {
    const fixture = newFixture(1);
    const one = await fixture.start(0);
    const client = await one.client();
    const group = await client.join('g');
    const { ended } = keep(group);
    await one.ring.close();
    await expect(client.closed).resolves.toMatchObject({ code: 'NYX_RING_CONNECTION_LOST' });
    await expect(ended).resolves.toMatchObject({ code: 'NYX_RING_CONNECTION_LOST' });
    await expect(fixture.connect(one.ring.socketPath)).rejects.toMatchObject({ code: 'NYX_RING_UNREACHABLE' });
  });

  it('reconnect to a restarted ring with ringConnections', async () => {
    const fixture = newFixture(1);
    const first = await fixture.start(0);
    const ending = new AbortController();
    const clients: number[] = [];
    const incarnations = new Set<number>();
    for await (const ring of ringConnections({ socketPath: first.ring.socketPath, signal: ending.signal })) {
      const { self } = await ring.join('g');
      clients.push(self.client);
      incarnations.add(self.incarnation);
      if (incarnations.size === 2) ending.abort();
      else void first.ring.close().then(() => fixture.start(0));
    }
    expect(clients.length).toBe(2);
    expect(incarnations.size).toBe(2);
  });

  it('leave their groups when they call leave or close', async () => {
    const fixture = newFixture(1);
    const one = await fixture.start(0);
    const watcher = await (await one.client()).join('g');
    const { events } = keep(watcher);
    const leaving = await (await one.client()).join('g');
    await leaving.leave();
    const closing = await one.client();
    await closing.join('g');
    closing.close();
    const left = (): readonly string[] =>
      events.flatMap((event) => (event.type === 'configuration' ? event.left.map(({ reason }) => reason) : []));
    await reached(() => left().length === 2, left);
    expect(left()).toEqual(['leave', 'leave']);
  });

  it('leave cleanly even if they close while the ring is writing to them', async () => {
    const fixture = newFixture(1);
    const one = await fixture.start(0);
    const talker = await (await one.client()).join('g');
    const { events } = keep(talker);
    const CLOSINGS = 20;
    for (let count = 0; count < CLOSINGS; count += 1) {
      const closing = await one.client();
      const group = await closing.join('g');
      // Send many messages just before closing. The ring acknowledges them, so it writes to the socket before it reads
      // the client's disconnect message.
      for (let message = 0; message < count; message += 1) group.multicast(new Uint8Array(2 ** 14)).catch(() => {});
      closing.close();
      await closing.closed;
    }
    const left = (): readonly string[] =>
      events.flatMap((event) => (event.type === 'configuration' ? event.left.map(({ reason }) => reason) : []));
    await reached(() => left().length === CLOSINGS, left);
    expect(new Set(left())).toEqual(new Set(['leave']));
  });

  it('finish closing even if the ring never processes the disconnect', async () => {
    const fixture = newFixture(1);
    const one = await fixture.start(0);
    const path = `${one.ring.socketPath}.relayed`;
    const toRing = connect(one.ring.socketPath);
    const relay = createServer();
    await once(relay.listen(path), 'listening');
    const connecting = fixture.connect(path);
    const [toClient] = (await once(relay, 'connection')) as [Socket];
    toClient.pipe(toRing).pipe(toClient);
    const client = await connecting;
    toClient.unpipe(toRing);
    toRing.unpipe(toClient);
    client.close();
    await expect(client.closed).resolves.toMatchObject({ code: 'NYX_RING_CONNECTION_LOST' });
    for (const socket of [toClient, toRing]) socket.destroy();
    relay.close();
  });

  it('are disconnected as too slow if they do not read', async () => {
    const fixture = newFixture(1);
    const one = await fixture.start(0);
    const group = await (await one.client()).join('g');
    const { events } = keep(group);
    const deaf = connect(one.ring.socketPath);
    deaf.pause();
    deaf.write(encodePreamble(1, 1));
    const frame = ClientFrame.encode({ request: 1, body: { type: 'join-group', group: 'g' } });
    const length = new Uint8Array(LENGTH_BYTES);
    writeLength(length, 0, frame.length);
    deaf.write(Buffer.concat([length, frame]));
    const members = (): number => events.findLast((event) => event.type === 'configuration')?.members.length ?? 0;
    await reached(() => members() === 2, members);
    for (let count = 0; count < 80; count += 1) await group.multicast(new Uint8Array(2 ** 20));
    await reached(() => members() === 1, members);
    const last = events.findLast((event) => event.type === 'configuration');
    expect(last?.left.map(({ reason }) => reason)).toEqual(['too-slow']);
    expect(one.log.lines).toContain('warn: disconnected a client that was not reading its events');
    deaf.destroy();
  });

  it('can make the node leave the cluster gracefully', async () => {
    const fixture = newFixture(2);
    const rings = await fixture.startAll();
    await formed(rings);
    const [one, two] = rings as [RingUnderTest, RingUnderTest];
    await (await two.client()).leaveCluster();
    await expect(two.ring.ended).resolves.toBe('left');
    await reached(
      () => absentStates(one).includes('node-2 left'),
      () => one.ring.status(),
    );
  });

  it('get an error for invalid frames without affecting other clients', async () => {
    const fixture = newFixture(1);
    const one = await fixture.start(0);
    const answers: string[] = [];
    for (const bytes of [
      'GET / HTTP/1.1\r\n\r\n',
      'nyxr\x01\x01\xff\xff\xff\xff',
      'nyxr\x01\x01\x00\x00\x00\x02\xff\xff',
      'nyxr\x07\x09',
    ]) {
      answers.push(
        await new Promise<string>((resolve) => {
          const socket = connect(one.ring.socketPath);
          let answer = '';
          socket.on('data', (chunk) => {
            answer += chunk.toString('latin1');
          });
          socket.on('close', () => resolve(answer));
          socket.write(Buffer.from(bytes, 'latin1'));
        }),
      );
    }
    expect(answers[0]).toContain('NYX_RING_CLIENT_MALFORMED');
    expect(answers[1]).toContain('protocol frame that exceeds the size limit');
    expect(answers[2]).toContain('NYX_RING_CLIENT_MALFORMED');
    expect(answers[3]).toContain('supports protocol versions 7 to 9');
    expect((await (await one.client()).status()).cluster).toBe('test');
  });

  it('connect to a socket that only its owner can open', async () => {
    const fixture = newFixture(1);
    const one = await fixture.start(0);
    expect(statSync(one.ring.socketPath).mode & 0o777).toBe(0o600);
  });

  it('can be supervised, with reports for a missed heartbeat and for recovery', async () => {
    const fixture = newFixture(1);
    const reported: string[] = [];
    const one = await fixture.start(0, { onSupervision: ({ type, name }) => reported.push(`${type} ${name}`) });
    const client = await one.client();
    const supervised = await client.supervise({ name: 'worker', intervalMs: 60, recovery: 'report' });
    await supervised.start();
    await reached(
      () => reported.includes('missed worker'),
      () => reported,
    );
    supervised.beat();
    await reached(
      () => reported.includes('recovered worker'),
      () => reported,
    );
    client.close();
    await reached(
      () => reported.at(-1) === 'withdrawn worker',
      () => reported,
    );
    expect(reported.filter((line) => line === 'registered worker')).toHaveLength(1);
  });
});

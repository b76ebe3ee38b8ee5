/**
 * Fuzzes the client socket of a real single-node ring that runs in this process.
 *
 * Faulty clients run concurrently and send mutated frames, garbage, partial frames, excessive lengths, single bytes and
 * floods, or stop reading. After each round the ring must have dropped all state for them, and a correct client must
 * have received all of its messages in order.
 *
 * No frame may name an existing process, because the ring would kill it as requested.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import { nodeId, nodeName, silentLog } from '@nyx/foundation';
import { CLIENT_FORMAT, encodePreamble, FRAME_BYTES_MAX, writeLength } from '../src/client/frame-stream.ts';
import { connectRing, type GroupHandle, type RingClient } from '../src/client/index.ts';
import { ownPidNamespace } from '../src/client/pid-namespace.ts';
import { startRing } from '../src/io/start-ring.ts';
import { TIMING_PROFILES } from '../src/io/timing-profiles.ts';
import { ClientFrame, type RegistryOperation, type RequestBody } from '../src/protocol/client.ts';
import { type Chance, changed, otherBytes } from './mutation.ts';

const SIDE_BY_SIDE = 8;
const DEADLINE_MS = 60_000;
const GROWTH_MAX_MIB = 60;
/** Higher than any Linux PID, even after small mutations. */
const NO_PROCESS = 2 ** 23;
/** Number of fuzzing rounds that run as a warm-up before memory usage is measured. */
const WARM_ROUNDS = 10;
const HONEST_GROUP = 'honest';
const HONEST_MESSAGES = 20;

export interface ClientFuzzResult {
  readonly frames: number;
  readonly connections: number;
  readonly growthMiB: number;
  readonly clientsGone: Readonly<Record<string, number>>;
  readonly refusals: Readonly<Record<string, number>>;
  readonly failures: readonly string[];
}

type Ring = Awaited<ReturnType<typeof startRing>>;

/** A faulty client's connection. It discards everything that it receives and tolerates being disconnected. */
class Hostile {
  readonly socket: Socket;
  readonly #closed = Promise.withResolvers<void>();

  constructor(path: string) {
    this.socket = connect(path);
    this.socket.on('error', () => {});
    this.socket.on('close', () => this.#closed.resolve());
    this.socket.resume();
  }

  /** Writes bytes and resolves when they are accepted or the connection closes. */
  async write(bytes: Uint8Array): Promise<void> {
    if (!this.socket.writable) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    if (this.socket.write(bytes, () => resolve())) resolve();
    await Promise.race([promise, this.#closed.promise]);
  }

  /** Waits for the ring to close the connection. */
  async ended(): Promise<void> {
    await before(this.#closed.promise, 'the ring to disconnect a faulty client');
  }

  async end(chance: Chance): Promise<void> {
    if (chance.isOneIn(2)) this.socket.destroy();
    else this.socket.end();
    await this.ended();
  }
}

async function before<Value>(promise: Promise<Value>, what: string): Promise<Value> {
  const late = Promise.withResolvers<never>();
  const timer = setTimeout(() => late.reject(new Error(`timed out waiting for ${what}`)), DEADLINE_MS);
  try {
    return await Promise.race([promise, late.promise]);
  } finally {
    clearTimeout(timer);
  }
}

async function until(what: string, holds: () => boolean): Promise<void> {
  const endMs = performance.now() + DEADLINE_MS;
  while (!holds()) {
    if (performance.now() > endMs) throw new Error(`timed out waiting for ${what}`);
    await turn();
  }
}

const framed = (content: Uint8Array): Uint8Array => {
  const frame = new Uint8Array(4 + content.length);
  writeLength(frame, 0, content.length);
  frame.set(content, 4);
  return frame;
};

const preamble = (): Uint8Array => encodePreamble(CLIENT_FORMAT, CLIENT_FORMAT);
const encode = (body: RequestBody): Uint8Array => framed(ClientFrame.encode({ request: 0, body }));

/** Generates and counts the frames that faulty clients send. */
class Frames {
  count = 0;
  readonly #chance: Chance;

  constructor(chance: Chance) {
    this.#chance = chance;
  }

  /** Returns a random well-formed client request other than `leave-cluster`. */
  #right(): RequestBody {
    const chance = this.#chance;
    const group = `g${chance.below(4)}`;
    const ways: readonly (() => RequestBody)[] = [
      () => ({ type: 'watch-membership' }),
      () => ({ type: 'join-group', group }),
      () => ({ type: 'leave-group', group: chance.isOneIn(20) ? group : 'g9' }),
      () => ({ type: 'multicast', group, payload: chance.bytes(chance.below(2000)), safe: chance.isOneIn(3) }),
      () => ({ type: 'report-fenced', node: chance.below(4), incarnation: chance.below(5) }),
      () => this.#supervise(),
      () => ({ type: 'beat' }),
      () => ({ type: 'get-status' }),
      () => ({ type: 'start-checks' }),
      () => ({ type: 'stop-checks' }),
      () => ({ type: 'store-state', state: chance.bytes(chance.below(3000)) }),
      () => ({ type: 'mark-failed', reason: 'so' }),
      () => ({ type: 'registry', operation: this.#registryOperation() }),
      () => ({ type: 'report-occupied', occupied: chance.isOneIn(2) }),
      () => ({ type: 'reload-files' }),
      () => ({ type: 'rotate-key' }),
      () => ({ type: 'expect-votes', votes: chance.below(12) }),
      () => ({ type: 'end-wait-for-all', reason: 'so' }),
    ];
    return (ways[chance.below(ways.length)] ?? (() => ({ type: 'beat' })))();
  }

  #registryOperation(): RegistryOperation | null {
    const chance = this.#chance;
    const key = ['', 'app.a', 'app.b', 'stats.', 'config.cluster'][chance.below(5)] ?? '';
    const id = chance.below(2);
    const operations: readonly RegistryOperation[] = [
      { type: 'get', key },
      { type: 'set', key, value: { typeName: chance.isOneIn(2) ? 'u8' : 'str', text: String(chance.below(300)) } },
      { type: 'increment', key, by: chance.below(100) / 2 },
      { type: 'remove', key },
      { type: 'list', prefix: key, after: '' },
      { type: 'watch', id, prefix: key },
      { type: 'poll', id },
      { type: 'unwatch', id },
    ];
    return operations[chance.below(operations.length)] ?? null;
  }

  #supervise(): RequestBody {
    const chance = this.#chance;
    const recovery = chance.isOneIn(50) ? 'pray' : (['', 'quit', 'restart', 'report'][chance.below(4)] ?? '');
    const name = `p${chance.below(40)}`;
    const intervalMs = chance.isOneIn(50) ? 2 ** 32 - 1 : ([0, 1, 20, 5000][chance.below(4)] ?? 0);
    const processId = NO_PROCESS + chance.below(9);
    const [byPing, whileQuorate, vital] = [chance.isOneIn(2), chance.isOneIn(4), chance.isOneIn(2)];
    const pidNamespace = ownPidNamespace();
    return { type: 'supervise', name, intervalMs, processId, pidNamespace, byPing, recovery, whileQuorate, vital };
  }

  /** Returns the next length-prefixed frame. One in `faultyOneIn` frames is mutated. */
  next(faultyOneIn: number): Uint8Array {
    this.count += 1;
    const chance = this.#chance;
    const content = ClientFrame.encode({ request: chance.below(1000), body: this.#right() });
    if (!chance.isOneIn(faultyOneIn)) return framed(content);
    if (chance.isOneIn(8)) return otherBytes(chance, framed(content));
    const other = changed(chance, content, ClientFrame);
    return framed(isHarmless(other) ? other : content);
  }
}

/** True if the frame neither stops the ring nor names a process that may exist. */
function isHarmless(content: Uint8Array): boolean {
  try {
    const { body } = ClientFrame.decode(content);
    const processId = body?.type === 'supervise' ? body.processId : 0;
    return body?.type !== 'leave-cluster' && (processId === 0 || processId >= NO_PROCESS);
  } catch {
    return true;
  }
}

/** The behavior of one faulty client, from connect to disconnect. */
type Fault = (hostile: Hostile, frames: Frames, chance: Chance) => Promise<void>;

const garbage: Fault = async (hostile, frames, chance) => {
  frames.count += 1;
  const start = chance.isOneIn(2) ? preamble().subarray(0, chance.below(7)) : new Uint8Array(0);
  await hostile.write(Buffer.concat([start, chance.bytes(1 + chance.below(4000))]));
  await hostile.end(chance);
};

const otherFormats: Fault = async (hostile, frames, chance) => {
  frames.count += 1;
  await hostile.write(encodePreamble(2 + chance.below(9), 11 + chance.below(200)));
  await hostile.ended();
};

const conversation: Fault = async (hostile, frames, chance) => {
  await hostile.write(preamble());
  // Choose at random how often this client corrupts a frame. Most corrupt frames end the connection, so some clients
  // must corrupt only a few in order to exercise later protocol states.
  const faultyOneIn = [2, 10, 100, 1000][chance.below(4)] ?? 2;
  const joins = Array.from({ length: 4 }, (_, group) => encode({ type: 'join-group', group: `g${group}` }));
  const pieces = Array.from({ length: 1 + chance.below(300) }, () => frames.next(faultyOneIn));
  if (!chance.isOneIn(4)) pieces.unshift(...joins);
  const bytes = Buffer.concat(pieces);
  for (let at = 0; at < bytes.length && hostile.socket.writable;) {
    const length = chance.isOneIn(3) ? 1 + chance.below(8) : 1 + chance.below(8192);
    await hostile.write(bytes.subarray(at, at + length));
    at += length;
    if (chance.isOneIn(4)) await turn();
  }
  if (chance.isOneIn(2)) await hostile.write(encode({ type: 'disconnect' }));
  await hostile.end(chance);
};

const tooLong: Fault = async (hostile, frames, chance) => {
  frames.count += 1;
  const length = new Uint8Array(4);
  writeLength(length, 0, FRAME_BYTES_MAX + 1 + chance.below(2 ** 31));
  await hostile.write(Buffer.concat([preamble(), length]));
  await hostile.ended();
};

const neverWhole: Fault = async (hostile, frames, chance) => {
  frames.count += 1;
  const length = new Uint8Array(4);
  writeLength(length, 0, FRAME_BYTES_MAX - chance.below(1000));
  await hostile.write(Buffer.concat([preamble(), length, chance.bytes(chance.below(60_000))]));
  await hostile.end(chance);
};

const byteByByte: Fault = async (hostile, frames, chance) => {
  const bytes = Buffer.concat([preamble(), frames.next(3), frames.next(3), framed(chance.bytes(400))]);
  for (let at = 0; at < bytes.length && hostile.socket.writable; at += 1) {
    await hostile.write(bytes.subarray(at, at + 1));
    await turn();
  }
  await hostile.end(chance);
};

/** Floods its own group without reading, and expects the ring to throttle it. */
const flood: Fault = async (hostile, frames, chance) => {
  hostile.socket.pause();
  await hostile.write(Buffer.concat([preamble(), encode({ type: 'join-group', group: 'flood' })]));
  const message = encode({ type: 'multicast', group: 'flood', payload: chance.bytes(50_000), safe: false });
  let isHeldBack = false;
  for (let sent = 0; sent < 1000 && !isHeldBack && hostile.socket.writable; sent += 1) {
    frames.count += 1;
    isHeldBack = !(await Promise.race([hostile.write(message).then(() => true), turns(200)]));
  }
  if (!isHeldBack) throw new Error('a client that never read was not throttled');
  hostile.socket.destroy();
  await hostile.ended();
};

async function turns(count: number): Promise<false> {
  for (let each = 0; each < count; each += 1) await turn();
  return false;
}

/** Joins and leaves groups repeatedly. */
const restless: Fault = async (hostile, frames, chance) => {
  await hostile.write(preamble());
  for (let each = 0; each < 40; each += 1) {
    const pieces = Array.from({ length: 50 }, (_, number) => {
      const group = `r${each * 50 + number}`;
      const isBrief = chance.isOneIn(2);
      frames.count += isBrief ? 2 : 1;
      return Buffer.concat([
        encode({ type: 'join-group', group }),
        ...(isBrief ? [encode({ type: 'leave-group', group })] : []),
      ]);
    });
    await hostile.write(Buffer.concat(pieces));
  }
  await hostile.end(chance);
};

const FAULTS: readonly Fault[] = [
  ...Array.from({ length: 18 }, () => conversation),
  garbage,
  otherFormats,
  tooLong,
  neverWhole,
  byteByByte,
  restless,
  flood,
];

/** A correct client, which must receive all of its own messages in order. */
class Honest {
  readonly #client: RingClient;
  readonly #group: GroupHandle;
  #sent = 0;
  received = 0;
  failure: string | null = null;

  constructor(client: RingClient, group: GroupHandle) {
    this.#client = client;
    this.#group = group;
    void this.#read();
  }

  static async begin(path: string): Promise<Honest> {
    const client = await connectRing({ socketPath: path });
    return new Honest(client, await client.join(HONEST_GROUP));
  }

  async speak(count: number, bytes = 20): Promise<void> {
    const first = this.#sent;
    this.#sent += count;
    for (let number = first + 1; number <= first + count; number += 1) {
      await before(this.#group.multicast(Buffer.from(`${number}|`.padEnd(bytes, '.'))), 'the ring to accept a message');
    }
    await until('the messages of the honest client', () => this.failure !== null || this.received === this.#sent);
    if (this.failure !== null) throw new Error(this.failure);
  }

  close(): void {
    this.#client.close();
  }

  async #read(): Promise<void> {
    try {
      for await (const event of this.#group.events) {
        if (event.type !== 'message') continue;
        this.received += 1;
        const number = Number.parseInt(Buffer.from(event.payload).toString('latin1'), 10);
        if (number !== this.received)
          this.failure = `the honest client received message ${number} instead of ${this.received}`;
      }
    } catch (error) {
      this.failure = `the honest client was disconnected: ${String(error)}`;
    }
  }
}

/**
 * Runs a faulty client that joins the correct client's group and never reads. The ring must disconnect it, and the
 * correct client must not lose a message.
 */
async function sleeper(path: string, honest: Honest, ring: Ring): Promise<void> {
  const hostile = new Hostile(path);
  hostile.socket.pause();
  await hostile.write(Buffer.concat([preamble(), encode({ type: 'join-group', group: HONEST_GROUP })]));
  const slow = (): number => ring.status().statistics.clientsGone['too-slow'] ?? 0;
  const formerly = slow();
  await until('the sleeper to be a member', () =>
    ring.status().groups.some(({ group, members }) => group === HONEST_GROUP && members.length === 2),
  );
  for (let each = 0; each < 100 && slow() === formerly; each += 1) await honest.speak(1, 1024 * 1024);
  if (slow() === formerly) throw new Error('a client that never read was not disconnected');
  hostile.socket.destroy();
  await hostile.ended();
}

const memoryMiB = (): number => {
  globalThis.gc?.();
  const { heapUsed, external } = process.memoryUsage();
  return (heapUsed + external) / 2 ** 20;
};

async function startAlone(directory: string): Promise<Ring> {
  const node = (id: number) => ({
    id: nodeId(id),
    name: nodeName(`node-${id}`),
    addresses: [`127.9.${process.pid % 250}.${id}`],
  });
  const done = async () => ['done'];
  const ring = await startRing({
    cluster: 'fuzz',
    self: nodeName('node-1'),
    nodes: [node(1), node(2)],
    port: 26_405,
    keys: [new Uint8Array(32).fill(1)],
    timing: TIMING_PROFILES.fast,
    quorum: { twoNode: false, waitForAll: false },
    stateDirectory: join(directory, 'state'),
    runDirectory: join(directory, 'run'),
    log: silentLog,
    realtime: { active: false, reason: 'a test' },
    manager: () => ({ state: 'down', restarts: 0, reason: 'there is none' }),
    operator: {
      'reload-files': done,
      'check-restart': done,
      'running-settings': done,
      'rotate-key': () => Promise.reject(new Error('not today')),
    },
  });
  await until('a ring of one', () => ring.status().membership.configuration.members.length === 1);
  return ring;
}

/** Sends at least `framesWanted` frames from faulty clients. */
export async function fuzzClients(chance: Chance, framesWanted: number): Promise<ClientFuzzResult> {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-fuzz-'));
  const failures: string[] = [];
  const onFault = (error: unknown): void => {
    failures.push(`the ring process would have crashed: ${error instanceof Error ? error.stack : String(error)}`);
  };
  process.on('uncaughtException', onFault);
  process.on('unhandledRejection', onFault);
  const ring = await startAlone(directory);
  const frames = new Frames(chance);
  let connections = 0;
  let warmMiB = 0;
  try {
    const honest = await Honest.begin(ring.socketPath);
    if (framesWanted > 0) await sleeper(ring.socketPath, honest, ring);
    for (let round = 1; frames.count < framesWanted && failures.length === 0; round += 1) {
      const faults = Array.from({ length: SIDE_BY_SIDE }, () => FAULTS[chance.below(FAULTS.length)] ?? conversation);
      connections += faults.length;
      await Promise.all([
        ...faults.map((fault) => fault(new Hostile(ring.socketPath), frames, chance)),
        honest.speak(HONEST_MESSAGES),
      ]);
      await until('the ring to drop its state for the faulty clients', () => isForgotten(ring));
      if (round === WARM_ROUNDS) warmMiB = memoryMiB();
      if (round % 50 === 0)
        console.error(`round ${round}: ${frames.count} client frames, ${Math.round(memoryMiB())} MiB`);
    }
    honest.close();
  } catch (error) {
    onFault(error);
  }
  const growthMiB = warmMiB === 0 ? 0 : Math.round(memoryMiB() - warmMiB);
  if (growthMiB > GROWTH_MAX_MIB) failures.push(`memory grew by ${growthMiB} MiB during client fuzzing`);
  const { clientsGone, refusals } = ring.status().statistics;
  await ring.close();
  await turn();
  process.off('uncaughtException', onFault);
  process.off('unhandledRejection', onFault);
  rmSync(directory, { recursive: true, force: true });
  return { frames: frames.count, connections, growthMiB, clientsGone, refusals, failures };
}

const isForgotten = (ring: Ring): boolean => {
  const { groups, statistics } = ring.status();
  return statistics.clients.length === 1 && groups.length === 1;
};

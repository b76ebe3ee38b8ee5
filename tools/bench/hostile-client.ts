/**
 * `hostile-client.ts HOST`: attacks port 2224 of a lab node in several ways at once, without credentials. When its
 * standard input ends, it prints how many connections each attack made. HTTP/2 frames (RFC 9113) are written by hand.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect as connectTcp } from 'node:net';
import { Readable } from 'node:stream';
import { setTimeout as pause, setImmediate as yieldTurn } from 'node:timers/promises';
import { connect } from 'node:tls';

const TARGET = { host: process.argv[2] ?? '', port: 2224 };
const FRAME = { data: 0, headers: 1, reset: 3, settings: 4, continuation: 9, unknown: 0xee } as const;
const END_STREAM = 1;
const END_HEADERS = 4;
const FILLER = Buffer.alloc(16_000, ' ');
const SIGN_IN = { ':method': 'POST', ':path': '/api/v1/session' };

function frame(type: number, flags: number, stream: number, payload: Buffer | string): Buffer {
  const head = Buffer.from([0, 0, 0, type, flags, 0, 0, 0, 0]);
  head.writeUIntBE(payload.length, 0, 3);
  head.writeUInt32BE(stream, 5);
  return Buffer.concat([head, Buffer.from(payload)]);
}

/** Encodes literal fields without indexing (RFC 7541, 6.2.2), each shorter than 127 bytes. */
const fields = (all: Record<string, string>): string =>
  Object.entries(all)
    .map((pair) => `\0${pair.map((text) => String.fromCharCode(text.length) + text).join('')}`)
    .join('');

const request = (stream: number, headers: Record<string, string>, flags = END_HEADERS): Buffer =>
  frame(
    FRAME.headers,
    flags,
    stream,
    fields({ ':scheme': 'https', ':authority': 'x', ...headers, 'content-type': 'application/json' }),
  );

const withBadToken = (method: string) => ({
  ':method': method,
  ':path': '/api/v1/configuration',
  authorization: `Bearer nyx_${randomUUID()}`,
});

interface Attack {
  readonly connections: number;
  readonly pauseMs?: number;
  /** Sent once on each connection. */
  readonly opening?: Buffer;
  /** Returns the next frames. `stream` is an unused stream ID. */
  next(stream: number): readonly Buffer[];
}

const ATTACKS: Readonly<Record<string, Attack>> = {
  slow: { connections: 100, pauseMs: 1000, opening: request(1, SIGN_IN), next: () => [frame(FRAME.data, 0, 1, ' ')] },
  hugeBodies: {
    connections: 4,
    opening: request(1, withBadToken('PUT')),
    next: () => [frame(FRAME.data, 0, 1, FILLER)],
  },
  hugeHeaders: {
    connections: 2,
    opening: request(1, SIGN_IN, 0),
    next: () => [frame(FRAME.continuation, 0, 1, fields({ a: 'b'.repeat(120) }).repeat(100))],
  },
  fragmented: {
    connections: 4,
    opening: request(1, SIGN_IN),
    next: () => [frame(FRAME.data, 0, 1, ' '), frame(FRAME.unknown, 0, 0, FILLER)],
  },
  resets: {
    connections: 4,
    next: (stream) => [request(stream, withBadToken('GET')), frame(FRAME.reset, 0, stream, '\0\0\0\x08')],
  },
  badTokens: {
    connections: 4,
    pauseMs: 5,
    next: (stream) => [request(stream, withBadToken('GET'), END_HEADERS | END_STREAM)],
  },
  signIns: {
    connections: 4,
    pauseMs: 5,
    next: (stream) => [
      request(stream, SIGN_IN),
      frame(FRAME.data, END_STREAM, stream, JSON.stringify({ name: 'hacluster', password: randomUUID() })),
    ],
  },
};

async function* bytesOf({ opening, next, pauseMs }: Attack): AsyncGenerator<Buffer> {
  yield Buffer.concat([Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'), frame(FRAME.settings, 0, 0, '')]);
  if (opening) yield opening;
  for (let stream = 3; ; stream += 2) {
    yield Buffer.concat(next(stream));
    await (pauseMs === undefined ? yieldTurn() : pause(pauseMs));
  }
}

const counts: Record<string, number> = {};
const count = (name: string): void => {
  counts[name] = (counts[name] ?? 0) + 1;
};

async function repeat(name: string, attack: Attack): Promise<never> {
  for (;;) {
    const socket = connect({ ...TARGET, ALPNProtocols: ['h2'], rejectUnauthorized: false }, () => count(name));
    const source = Readable.from(bytesOf(attack));
    source.pipe(socket.on('error', () => {}).resume());
    await once(socket, 'close').catch(() => {});
    source.destroy();
    await pause(attack.pauseMs ?? 50);
  }
}

for (const [name, attack] of Object.entries(ATTACKS))
  for (let index = 0; index < attack.connections; index++) void repeat(name, attack);
// Idle connections come in bursts. A constant flood would evict the other attacks before they have any effect.
setInterval(() => {
  for (let index = 0; index < 400; index++)
    connectTcp(TARGET, () => count('idle'))
      .on('error', () => {})
      .resume();
}, 4000);
await once(process.stdin.resume(), 'end');
process.stdout.write(JSON.stringify(counts), () => process.exit(0));

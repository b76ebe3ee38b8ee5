/**
 * The Unix socket through which agents' Pacemaker-compatible commands reach the manager. The client is
 * `packages/daemon/programs/call-manager`.
 *
 * Each connection carries one call. Strings have a 32-bit big-endian length prefix. The request is one string that
 * contains these strings: format version, the calling agent's resource, command name, arguments. The response is the
 * exit code (32 bits), stdout and stderr.
 */

import { rm } from 'node:fs/promises';
import { createServer, type Server, type Socket } from 'node:net';
import { dirname } from 'node:path';
import { type Log, toEnglish } from '@nyx/foundation';
import { ensureOwnDirectory } from '@nyx/foundation/files';
import type { ProgramAnswer, ProgramCall } from '../agent-programs/program-call.ts';

const FORMAT = '1';
/** The maximum request size: 16 times Linux's limit for a single argument. */
const CALL_BYTES_MAX = 2 ** 21;
/** How long to wait for the request. A client sends it right after connecting. */
const REQUEST_TIMEOUT_MS = 5000;

export interface ProgramSocket {
  /** Aborts the calls in progress and removes the socket. Clients retry until a new manager listens. */
  close(): Promise<void>;
}

/** Listens on `path`, replacing any stale socket. The socket is accessible only to this user from the start. */
export async function listenForPrograms(
  path: string,
  answer: (call: ProgramCall) => Promise<ProgramAnswer>,
  log: Log,
): Promise<ProgramSocket> {
  await ensureOwnDirectory(dirname(path), 0o755);
  await rm(path, { force: true });
  const connections = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    connections.add(socket);
    socket.once('close', () => connections.delete(socket));
    // The client may have been killed. Just drop the connection.
    socket.on('error', () => socket.destroy());
    void serve(socket, answer, log);
  });
  await listening(server, path);
  return {
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        for (const socket of connections) socket.destroy();
      }),
  };
}

const listening = (server: Server, path: string): Promise<void> =>
  new Promise((resolve, reject) => {
    server.once('error', reject);
    // `listen` creates the socket file synchronously, so the temporary umask affects nothing else.
    const before = process.umask(0o177);
    try {
      server.listen(path, () => resolve());
    } finally {
      process.umask(before);
    }
  });

async function serve(socket: Socket, answer: (call: ProgramCall) => Promise<ProgramAnswer>, log: Log): Promise<void> {
  const call = await readCall(socket);
  if ('problem' in call) {
    log.log('warn', 'received a malformed request from an agent', { reason: call.problem });
    socket.destroy();
    return;
  }
  const { exitCode, stdout, stderr } = await answer(call);
  const code = Buffer.alloc(4);
  code.writeUInt32BE(exitCode);
  socket.end(Buffer.concat([code, withLength(stdout), withLength(stderr)]));
}

function withLength(text: string): Buffer {
  const bytes = Buffer.from(toEnglish(text), 'utf8');
  const length = Buffer.alloc(4);
  length.writeUInt32BE(bytes.length);
  return Buffer.concat([length, bytes]);
}

async function readCall(socket: Socket): Promise<ProgramCall | { readonly problem: string }> {
  socket.setTimeout(REQUEST_TIMEOUT_MS, () => socket.destroy());
  let received = Buffer.alloc(0);
  try {
    for await (const chunk of socket.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      received = Buffer.concat([received, chunk]);
      const expected = received.length < 4 ? 0 : received.readUInt32BE(0);
      if (expected > CALL_BYTES_MAX) return { problem: `the request is too large (${expected} bytes)` };
      if (received.length >= 4 && received.length - 4 >= expected) {
        socket.setTimeout(0);
        return callIn(received.subarray(4, 4 + expected));
      }
    }
  } catch (error) {
    return { problem: String(error) };
  }
  return { problem: 'the request is truncated' };
}

function callIn(bytes: Buffer): ProgramCall | { readonly problem: string } {
  const texts: string[] = [];
  for (let at = 0; at < bytes.length;) {
    const length = bytes.length - at < 4 ? Number.POSITIVE_INFINITY : bytes.readUInt32BE(at);
    if (at + 4 + length > bytes.length) return { problem: 'a string extends beyond the end of the request' };
    texts.push(bytes.toString('utf8', at + 4, at + 4 + length));
    at += 4 + length;
  }
  const [format, resource, program, ...words] = texts;
  if (format !== FORMAT)
    return { problem: `unsupported request format ${format}; this release supports format ${FORMAT}` };
  if (resource === undefined || program === undefined) return { problem: 'the request has no command name' };
  return { resource, program, words };
}

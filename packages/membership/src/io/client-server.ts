/** The Unix socket on which the ring serves local clients. Only the socket's owner can connect. */

import { lstatSync, unlinkSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { dirname } from 'node:path';
import { NyxError } from '@nyx/foundation';
import { ensureOwnDirectory } from '@nyx/foundation/files';
import { ClientConnection, type ConnectionOwner } from './client-connection.ts';

const SOCKET_MODE = 0o600;
const DIRECTORY_MODE = 0o755;

export class ClientServer {
  readonly #path: string;
  readonly #server: Server;
  readonly #connections = new Map<number, ClientConnection>();
  #lastNumber = 0;

  constructor(path: string, owner: ConnectionOwner) {
    this.#path = path;
    this.#server = createServer((socket) => {
      this.#lastNumber += 1;
      const connection = new ClientConnection(this.#lastNumber, socket, {
        onGreeted: (greeted) => owner.onGreeted(greeted),
        onRequest: (from, request) => owner.onRequest(from, request),
        onRead: (from) => owner.onRead(from),
        onRefused: (code) => owner.onRefused(code),
        onGone: (gone, reason) => {
          this.#connections.delete(gone.number);
          owner.onGone(gone, reason);
        },
      });
      this.#connections.set(connection.number, connection);
    });
  }

  /** Starts listening, replacing a stale socket file if there is one. Throws `NYX_RING_SOCKET_UNUSABLE`. */
  async listen(): Promise<void> {
    try {
      await ensureOwnDirectory(dirname(this.#path), DIRECTORY_MODE);
      await removeStale(this.#path);
      await this.#bind();
    } catch (cause) {
      if (cause instanceof NyxError) throw cause;
      throw new NyxError('NYX_RING_SOCKET_UNUSABLE', `Cannot open the socket ${this.#path}.`, {
        data: { path: this.#path, reason: (cause as NodeJS.ErrnoException).code ?? String(cause) },
        cause,
      });
    }
  }

  #bind(): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#server.once('error', reject);
    // Node.js binds synchronously, so the temporary umask gives the socket the right mode from the start and affects no
    // other file.
    const formerMask = process.umask(0o777 & ~SOCKET_MODE);
    this.#server.listen(this.#path, resolve);
    process.umask(formerMask);
    return promise;
  }

  connection(number: number): ClientConnection | undefined {
    return this.#connections.get(number);
  }

  /** Closes all connections and removes the socket. */
  close(): void {
    for (const connection of this.#connections.values()) connection.close();
    this.#server.close();
  }
}

/** Removes a stale socket file. Throws if another process is still listening on it. */
async function removeStale(path: string): Promise<void> {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (!stats) return;
  if (!stats.isSocket()) {
    throw new NyxError('NYX_RING_SOCKET_UNUSABLE', `${path} exists but is not a socket.`, { data: { path } });
  }
  const answers = await new Promise<boolean>((resolve) => {
    const probe = connect(path);
    probe.once('connect', () => {
      probe.destroy();
      resolve(true);
    });
    probe.once('error', () => resolve(false));
  });
  if (answers) {
    throw new NyxError('NYX_RING_SOCKET_UNUSABLE', `Another ring process is already listening on ${path}.`, {
      data: { path },
    });
  }
  unlinkSync(path);
}

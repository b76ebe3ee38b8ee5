/** The main function of the listener process: serves TLS on the addresses that the manager names. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { ConnectionSlots, endpointOf } from '@nyx/foundation/connections';
import type { TlsCertificate } from '../tls/certificate.ts';
import {
  type BindResult,
  CONTROL_SOCKET,
  formatReply,
  type ListenerSettings,
  REQUEST_SOCKET,
} from './control-protocol.ts';
import { Exchanges } from './exchanges.ts';
import type { Pages } from './pages.ts';
import { listenWithTls, type TlsServer } from './servers.ts';

/** The maximum number of connections on all addresses, including those that have not authenticated yet. */
const CONNECTIONS_MAX = 256;
const CONNECT_EVERY_MS = 200;

/** One TLS server for each address. They share all limits. */
export class TlsServers {
  readonly #slots = new ConnectionSlots<Socket>(CONNECTIONS_MAX, endpointOf);
  readonly #servers = new Map<string, TlsServer>();
  readonly #exchanges: Exchanges;
  #settings: ListenerSettings = null;

  constructor(socketPath: string, pages: Pages) {
    this.#exchanges = new Exchanges(socketPath, pages, this.#slots);
  }

  /** Closes and opens ports to match `settings`. Connections to an address that remains are not interrupted. */
  async apply(settings: ListenerSettings): Promise<readonly BindResult[]> {
    const before = this.#settings;
    this.#settings = settings;
    const obsolete = [...this.#servers].filter(
      ([host]) => settings?.port !== before?.port || !settings?.hosts.includes(host),
    );
    for (const [host] of obsolete) this.#servers.delete(host);
    await Promise.all(obsolete.map(([, server]) => server.close()));
    if (settings === null) return [];
    const { hosts, port, certificate } = settings;
    if (!isDeepStrictEqual(certificate, before?.certificate))
      for (const server of this.#servers.values()) server.renew(certificate);
    return Promise.all(hosts.map((host) => this.#servers.get(host)?.port ?? this.#bind(host, port, certificate)));
  }

  async #bind(host: string, port: number, certificate: TlsCertificate): Promise<BindResult> {
    try {
      const server = await listenWithTls({ host, port }, certificate, this.#slots, (request, response) => {
        void this.#exchanges.answer(request, response);
      });
      this.#servers.set(host, server);
      return server.port;
    } catch (error) {
      return (error as NodeJS.ErrnoException).code ?? 'EUNKNOWN';
    }
  }
}

/** Waits for the manager, which systemd may start later than the listener. */
async function connectToManager(path: string): Promise<Socket> {
  for (;;) {
    // The connection stays half open while the last responses are sent. Its end tells the manager that the port is free.
    const socket = connect({ path, allowHalfOpen: true });
    try {
      await once(socket, 'connect');
      return socket.on('error', () => {});
    } catch {
      await delay(CONNECT_EVERY_MS);
    }
  }
}

/** Serves the manager whose sockets are in `directory`. Settles when it disconnects; the process must then exit. */
export async function serveListener(directory: string, pages: Pages): Promise<void> {
  const servers = new TlsServers(join(directory, REQUEST_SOCKET), pages);
  const control = await connectToManager(join(directory, CONTROL_SOCKET));
  for await (const line of createInterface({ input: control }))
    control.write(formatReply(await servers.apply(JSON.parse(line) as ListenerSettings)));
  await servers.apply(null);
}

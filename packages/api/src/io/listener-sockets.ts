/** The two Unix sockets that the manager offers to the listener, with limits that hold if the listener is hostile. */

import type { RequestListener } from 'node:http';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { ensureOwnDirectory, shareWithGroup } from '@nyx/foundation/files';
import { IncomingMessage } from '../http/node-http.ts';
import { CONTROL_SOCKET, REQUEST_SOCKET } from '../listener/control-protocol.ts';
import { bindSocket, listenOnSocket, type RunningServer } from '../listener/servers.ts';

/** A listener needs one connection for each of its 256 requests, and more while aborted ones are being closed. */
const CONNECTIONS_MAX = 512;

const usedConnections = new WeakSet<Socket>();

/**
 * Closes a connection at its second request, because pipelining would queue any number of responses. A request handler
 * cannot do that: Node.js answers some requests without it, such as those with `Expect` or without `Host`.
 */
class SingleRequest extends IncomingMessage {
  constructor(connection: Socket) {
    super(connection);
    if (usedConnections.has(connection)) connection.destroy();
    usedConnections.add(connection);
  }
}

/** Creates the sockets. Only this user and the group `gid` can connect, and the group cannot change the directory. */
export async function openListenerSockets(
  directory: string,
  gid: number | null,
  handlers: { readonly request: RequestListener; readonly control: (socket: Socket) => void },
): Promise<RunningServer> {
  const share = async (name: string, mode: number): Promise<void> => {
    if (gid !== null) await shareWithGroup(join(directory, name), gid, mode);
  };
  await ensureOwnDirectory(directory);
  await share('.', 0o750);
  const requests = await listenOnSocket(
    join(directory, REQUEST_SOCKET),
    (request, response) => {
      // The parser still delivers the requests that it read before the connection was closed.
      if (!request.socket.destroyed) handlers.request(request, response);
    },
    { connectionsMax: CONNECTIONS_MAX, IncomingMessage: SingleRequest },
  );
  const control = createServer(handlers.control);
  const close = (): Promise<void> => {
    control.close();
    return requests.close();
  };
  try {
    await share(REQUEST_SOCKET, 0o660);
    await bindSocket(control, join(directory, CONTROL_SOCKET));
    await share(CONTROL_SOCKET, 0o660);
  } catch (error) {
    await close();
    throw error;
  }
  return { close };
}

/** The main function of the proxy thread: listens with TLS until the manager asks it to close. */
import type { Socket } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';
import { assert } from '@nyx/foundation';
import { listenWithTls } from '../io/listener.ts';
import { ConnectionSlots, endpointOf } from './connection-slots.ts';
import { Exchanges } from './exchanges.ts';
import type { MessageFromProxy, MessageToProxy, ProxyTask } from './messages.ts';
import { Pages } from './pages.ts';

/** The maximum number of connections, including those that have not authenticated yet. */
const CONNECTIONS_MAX = 256;

/** Accepts remote requests and forwards them to the manager that started this thread. */
export async function serveProxy(): Promise<void> {
  assert(parentPort !== null, 'the API proxy must run in a worker thread');
  const port = parentPort;
  const send = (message: MessageFromProxy): void => port.postMessage(message);
  const { bind, certificate, socketPath, consoleDirectory } = workerData as ProxyTask;
  const slots = new ConnectionSlots<Socket>(CONNECTIONS_MAX, endpointOf);
  const exchanges = new Exchanges(socketPath, new Pages(consoleDirectory), slots);
  try {
    const listener = await listenWithTls(bind, certificate, slots, (request, response) => {
      void exchanges.answer(request, response);
    });
    port.on('message', (message: MessageToProxy) => {
      if (message.type === 'close') {
        void listener.close().then(() => port.close());
        return;
      }
      if (message.type === 'certificate') {
        listener.renew(message.certificate);
        return;
      }
    });
    send({ type: 'listening', address: listener.address });
  } catch (error) {
    send({ type: 'not-listening', reason: (error as Error).message });
  }
}

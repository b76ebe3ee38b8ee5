/** The main function of the proxy thread: listens with TLS until the manager asks it to close. */
import type { Socket } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';
import { assert, type MonotonicClock, type WallClock } from '@nyx/foundation';
import { listenWithTls } from '../io/listener.ts';
import { ConnectionSlots, endpointOf } from './connection-slots.ts';
import { Exchanges } from './exchanges.ts';
import type { MessageFromProxy, MessageToProxy, ProxyTask } from './messages.ts';
import { Pages } from './pages.ts';
import { TokenGuard } from './token-guard.ts';

/** The maximum number of connections, including those that have not authenticated yet. */
const CONNECTIONS_MAX = 256;
/**
 * How often the proxy aborts the event streams of expired sessions. A stream can outlive its session by at most this
 * time.
 */
const OVER_CHECK_MS = 10_000;

/** Accepts remote requests and forwards them to the manager that started this thread. */
export async function serveProxy(clock: MonotonicClock, wallClock: WallClock): Promise<void> {
  assert(parentPort !== null, 'the API proxy must run in a worker thread');
  const port = parentPort;
  const send = (message: MessageFromProxy): void => port.postMessage(message);
  const { bind, certificate, socketPath, tokens, consoleDirectory } = workerData as ProxyTask;
  const slots = new ConnectionSlots<Socket>(CONNECTIONS_MAX, endpointOf);
  const guard = new TokenGuard(tokens, clock, wallClock);
  const exchanges = new Exchanges(socketPath, guard, new Pages(consoleDirectory), slots);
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
      guard.tokens = message.tokens;
      exchanges.endRevoked();
      send({ type: 'tokens-taken' });
    });
    setInterval(() => exchanges.endRevoked(), OVER_CHECK_MS).unref();
    send({ type: 'listening', address: listener.address });
  } catch (error) {
    send({ type: 'not-listening', reason: (error as Error).message });
  }
}

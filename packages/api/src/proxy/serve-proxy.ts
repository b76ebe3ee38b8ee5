/** The proxy's side of its thread: listens with TLS until it is told to close. */
import type { Socket } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';
import { assert, type MonotonicClock, type WallClock } from '@nyx/foundation';
import { listenWithTls } from '../io/listener.ts';
import { Exchanges } from './exchanges.ts';
import type { MessageFromProxy, MessageToProxy, ProxyTask } from './messages.ts';
import { Pages } from './pages.ts';
import { endpointOf, Seats } from './seats.ts';
import { TokenGuard } from './token-guard.ts';

/** Strangers can open connections before they show a token; this is how many are held in all. */
const SEATS = 256;
/** How long a session may go on reading after its end. */
const OVER_CHECK_MS = 10_000;

/** Takes what comes from elsewhere for the manager whose thread this is. */
export async function serveProxy(clock: MonotonicClock, wallClock: WallClock): Promise<void> {
  assert(parentPort !== null, 'the proxy is a thread of the manager');
  const port = parentPort;
  const tell = (message: MessageFromProxy): void => port.postMessage(message);
  const { bind, certificate, socketPath, tokens, consoleDirectory } = workerData as ProxyTask;
  const seats = new Seats<Socket>(SEATS, endpointOf);
  const guard = new TokenGuard(tokens, clock, wallClock);
  const exchanges = new Exchanges(socketPath, guard, new Pages(consoleDirectory), seats);
  try {
    const listener = await listenWithTls(bind, certificate, seats, (request, response) => {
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
      tell({ type: 'tokens-taken' });
    });
    setInterval(() => exchanges.endRevoked(), OVER_CHECK_MS).unref();
    tell({ type: 'listening', address: listener.address });
  } catch (error) {
    tell({ type: 'not-listening', reason: (error as Error).message });
  }
}

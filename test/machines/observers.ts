/**
 * Observes two machines from outside during a fault: collects their chat alerts, and checks whether both are ever
 * active at once.
 */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import type { Machine, Pair } from './machine.ts';

const POLL_INTERVAL_MS = 3000;

/** The request bodies of all chat messages received so far. */
export const chat: string[] = [];

export function listenToChat(port: number, address = '127.0.0.1'): void {
  const server = createServer((request, response) =>
    text(request).then(
      (body) => {
        chat.push(body);
        response.end('ok');
      },
      // The request was aborted because the sender lost power.
      () => {},
    ),
  );
  server.listen(port, address).unref();
}

const isActive = async (machine: Machine): Promise<boolean> =>
  (await machine.run(`grep -qs -e ro:Primary/ -e ${SERVICE_ADDRESS} /proc/drbd /proc/net/fib_trie`)).status === 0;

/**
 * Polls both machines until `fault` resolves. True if both were ever active at once, that is, DRBD primary or holding
 * the service address.
 */
export async function areBothActive([one, other]: Pair, fault: Promise<void>): Promise<boolean> {
  const over = fault.then(() => true);
  let areBoth = false;
  // Check the first machine again, so that a failover between the first two checks is not taken for an overlap.
  const look = async (): Promise<false> => {
    areBoth ||= (await isActive(one)) && (await isActive(other)) && (await isActive(one));
    return pause(POLL_INTERVAL_MS, false);
  };
  while (!(await Promise.race([over, look()])));
  return areBoth;
}

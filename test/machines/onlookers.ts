/** What is seen of two machines from outside while faults strike: what they send to the chat, and whether both are ever active. */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import type { Pair } from './two-machines.ts';
import type { VirtualMachine } from './virtual-machine.ts';

const LOOK_EVERY_MS = 3000;

/** The bodies of all messages so far. */
export const chat: string[] = [];

export function listenToChat(port: number): void {
  const server = createServer((request, response) =>
    text(request).then(
      (body) => {
        chat.push(body);
        response.end('ok');
      },
      // Its sender has lost its power.
      () => {},
    ),
  );
  server.listen(port, '127.0.0.1').unref();
}

const isActive = async (machine: VirtualMachine): Promise<boolean> =>
  (await machine.run(`grep -qs -e ro:Primary/ -e ${SERVICE_ADDRESS} /proc/drbd /proc/net/fib_trie`)).status === 0;

/** Whether both had the promoted copy or the address at one of the looks that were taken during `fault`. */
export async function areBothActive([one, other]: Pair, fault: Promise<void>): Promise<boolean> {
  const over = fault.then(() => true);
  let areBoth = false;
  // The third look tells two at once from a move between the first two.
  const look = async (): Promise<false> => {
    areBoth ||= (await isActive(one)) && (await isActive(other)) && (await isActive(one));
    return pause(LOOK_EVERY_MS, false);
  };
  while (!(await Promise.race([over, look()])));
  return areBoth;
}

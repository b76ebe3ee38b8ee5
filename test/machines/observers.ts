/**
 * Observes two machines from outside during a fault: collects their chat alerts, and checks whether both are ever
 * active at once.
 */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import type { Pair } from './machine.ts';
import type { Guest } from './user-mode/guest.ts';

const POLL_INTERVAL_MS = 500;

/** The request bodies of all chat messages received so far. */
export const chat: string[] = [];

/** The addresses whose messages are accepted but not recorded. */
export const ignoredSenders = new Set<string | undefined>();

export function listenToChat(port: number, address: string): void {
  const server = createServer((request, response) =>
    text(request).then(
      (body) => {
        if (!ignoredSenders.has(request.socket.remoteAddress)) chat.push(body);
        response.end('ok');
      },
      // The request was aborted because the sender lost power.
      () => {},
    ),
  );
  server.listen(port, address).unref();
}

const ADDRESS_CHANGE = new RegExp(`(Deleted )?\\d+: \\S+ +inet ${SERVICE_ADDRESS}/`, 'g');

/** Returns whether the guest is the DRBD primary, and whether it has the service address, according to its kernel. */
const activityOf = ({ consoleOutput }: Guest): readonly boolean[] => [
  consoleOutput
    .match(/role\( \w+ -> \w+/g)
    ?.at(-1)
    ?.endsWith('Primary') === true,
  consoleOutput.match(ADDRESS_CHANGE)?.at(-1)?.startsWith('Deleted') === false,
];

/**
 * Polls both guests until `fault` resolves. True if both were ever active at once, that is, DRBD primary or holding the
 * service address. One of them must run the service at the start.
 */
export async function areBothActive(guests: Pair<Guest>, fault: Promise<void>): Promise<boolean> {
  const over = fault.then(() => true);
  if (!guests.some((guest) => activityOf(guest).every(Boolean))) throw new Error('no console shows an active guest');
  let areBoth = false;
  do areBoth ||= guests.every((guest) => activityOf(guest).some(Boolean));
  while (!(await Promise.race([over, pause(POLL_INTERVAL_MS, false)])));
  return areBoth;
}

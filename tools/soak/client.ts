/**
 * A ring client process for the soak test. Arguments: the ring's socket path and the client's name.
 *
 * It continuously sends numbered messages, every third one with safe delivery, and prints all group events in delivery
 * order. If its ring process exits, it waits for a restart and begins a new session.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { type GroupEvent, type GroupHandle, ringConnections } from '@nyx/membership/client';

/** One line of a client's output. All members print the same string for the same configuration or message. */
export type ClientLine =
  | { readonly session: number }
  | { readonly session: number; readonly configuration: string }
  | { readonly session: number; readonly message: string };

const GROUP = 'soak';
const INTERVAL_MS = 40;

const [, , socketPath = '', name = ''] = process.argv;
let sent = 0;

const write = (line: ClientLine): void => {
  process.stdout.write(`${JSON.stringify(line)}\n`);
};

async function send({ multicast }: GroupHandle, isOver: () => boolean): Promise<void> {
  while (!isOver()) {
    sent += 1;
    const guarantee = sent % 3 === 0 ? 'safe' : 'agreed';
    // Every 50th message is large enough to be fragmented into several datagrams.
    const text = `${name}:${sent}|`.padEnd(sent % 50 === 0 ? 100_000 : 40, '.');
    await multicast(Buffer.from(text), guarantee).catch(() => {});
    await delay(INTERVAL_MS);
  }
}

function lineOf(session: number, event: GroupEvent): ClientLine {
  if (event.type === 'message') {
    const text = Buffer.from(event.payload).toString('latin1');
    return { session, message: text.slice(0, text.indexOf('|')) };
  }
  const members = event.members.map(({ node, incarnation, client }) => `${node}/${incarnation}/${client}`).join(' ');
  return { session, configuration: `${event.ring.seq}.${event.ring.representative} ${event.kind} ${members}` };
}

let session = 0;
for await (const ring of ringConnections({ socketPath })) {
  session += 1;
  const present = session;
  try {
    const group = await ring.join(GROUP);
    write({ session: present });
    let isOver = false;
    void ring.closed.then(() => {
      isOver = true;
    });
    void send(group, () => isOver);
    for await (const event of group.events) write(lineOf(present, event));
  } catch {
    // The ring process has exited. The next connection starts a new session.
  }
}

/** Tests the limits of the socket on which the manager takes the listener's requests. */
import { connect } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../../test/fixtures.ts';
import { REQUEST_SOCKET } from '../listener/control-protocol.ts';
import { openListenerSockets } from './listener-sockets.ts';

it.each(['Host: a', 'Host: a\r\nExpect: x', 'Host: a\r\nExpect: 100-continue', 'Accept: a'])(
  'answers at most one request on a connection, with the headers %j',
  async (headers) => {
    const directory = temporaryDirectory();
    const sockets = await openListenerSockets(directory.path, null, {
      request: (_, response) => response.end(),
      control: () => {},
    });
    onTestFinished(() => sockets.close().then(directory.remove));
    const client = connect(join(directory.path, REQUEST_SOCKET)).on('error', () => {});
    const received: unknown[] = [];
    client.on('data', (chunk) => received.push(chunk)).write(`GET / HTTP/1.1\r\n${headers}\r\n\r\n`.repeat(20));
    await new Promise((resolve) => client.once('close', resolve));
    expect([...received.join('').matchAll(/HTTP\/1.1 [2-5]/g)].length).toBeLessThanOrEqual(1);
  },
);

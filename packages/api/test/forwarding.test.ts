/** Tests which remote requests the listener forwards to the manager. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Pages } from '../src/listener/pages.ts';
import { TlsServers } from '../src/listener/serve-listener.ts';
import { NodeCertificates } from '../src/tls/certificate.ts';
import { CERTIFICATE_SOURCE, systemPorts, temporaryDirectory } from './fixtures.ts';
import { scriptedEquipment } from './scripted-equipment.ts';

let directory: ReturnType<typeof temporaryDirectory>;
let manager: Server;
/** The complete requests that the manager received. */
let heard: unknown[];
let servers: TlsServers;
beforeEach(async () => {
  directory = temporaryDirectory();
  heard = [];
  servers = new TlsServers(join(directory.path, 'api.sock'), new Pages(''));
  manager = createServer(async (request, response) => {
    const { method, url, headers } = request;
    if (url === '/caller') {
      const isValid = headers.authorization === 'Bearer nyx_valid';
      const answer = isValid
        ? { name: 'alice', isAdmin: false }
        : { code: 'NYX_API_UNAUTHENTICATED', detail: 'Unknown.' };
      response.writeHead(isValid ? 200 : 401).end(JSON.stringify(answer));
      return;
    }
    heard.push({ method, url, headers, body: await text(request) });
    response.end('done');
  });
  manager.listen(join(directory.path, 'api.sock'));
  await once(manager, 'listening');
});
afterEach(async () => {
  await servers.apply(null);
  manager.close();
  directory.remove();
});

/** Returns the listener's port. */
async function start(): Promise<number> {
  const place = { ...systemPorts, directory: directory.path, secrets: scriptedEquipment().secrets };
  const { tls } = await new NodeCertificates({ ...place, certificateSource: async () => CERTIFICATE_SOURCE }).load();
  const [port] = await servers.apply({ hosts: ['127.0.0.1'], port: 0, certificate: tls });
  return Number(port);
}

/** Sends `bytes` and returns the whole response. With `leave`, the client closes its side right after sending. */
async function answerTo(port: number, bytes: string, andThen: 'listen' | 'leave' = 'listen'): Promise<string> {
  const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false });
  socket.on('error', () => {});
  socket.write(bytes);
  if (andThen === 'leave') socket.end();
  return text(socket).catch(() => '');
}

const requestOf = (head: readonly string[], body = ''): string =>
  ['POST /api/v1/daemon/stop HTTP/1.1', 'Host: x', 'Connection: close', ...head, '', body].join('\r\n');

describe('the manager', () => {
  it('receives only complete, authenticated requests, with the true address of the client', async () => {
    const authorization = 'Authorization: Bearer nyx_valid';
    const port = await start();
    expect(await answerTo(port, requestOf([]))).toContain('401 Unauthorized');
    expect(await answerTo(port, requestOf(['Authorization: Bearer nyx_guess']))).toContain('401 Unauthorized');
    await answerTo(port, requestOf([authorization, 'Content-Length: 9'], 'half'), 'leave');
    await answerTo(port, requestOf([authorization]).replace('Connection: close', 'X: y').repeat(50));
    expect(heard).toEqual([]);

    const forged = ['Nyx-Client-Address: 192.0.2.1', 'Nyx-Caller: root', 'Cookie: large', 'Transfer-Encoding: chunked'];
    const answer = await answerTo(port, requestOf([authorization, ...forged], '2\r\n{}\r\n0\r\n\r\n'));
    expect(answer).toMatch(/^HTTP\/1.1 200 OK.*done/s);
    expect(heard).toEqual([
      {
        method: 'POST',
        url: '/api/v1/daemon/stop',
        headers: {
          host: 'localhost',
          connection: 'keep-alive',
          'content-length': '2',
          authorization: 'Bearer nyx_valid',
          'nyx-client-address': '127.0.0.1',
        },
        body: '{}',
      },
    ]);
  });
});

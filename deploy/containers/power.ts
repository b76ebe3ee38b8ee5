/**
 * The fence device for nodes that run in containers. It is the only program with access to the Docker socket.
 *
 * It proxies the part of the Docker API that `fence_docker` needs (status, kill and start), only for clients with the
 * cluster's certificate and only for the containers named on its command line. A compromised node can therefore power
 * off its peers, as with any fence device, but can do nothing else to the Docker host.
 */
import { readFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { createServer } from 'node:https';

const DOCKER_SOCKET = '/var/run/docker.sock';
const SHARED = '/etc/nyx/cluster';
const PORT = 2376;
const LIST = /^(?:\/v[\d.]+)?\/containers\/json(?:\?all=1)?$/;
const ONE = /^(?:\/v[\d.]+)?\/containers\/([\w.-]+)\/(json|kill|start)$/;

const names = process.argv.slice(2);
const certificate = readFileSync(`${SHARED}/power.pem`);

const isAllowed = (method: string, path: string): boolean => {
  if (LIST.test(path)) return method === 'GET';
  const [, name = '', what] = ONE.exec(path) ?? [];
  return names.includes(name) && method === (what === 'json' ? 'GET' : 'POST');
};

const askDocker = (method: string, path: string): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    request({ socketPath: DOCKER_SOCKET, method, path }, resolve).once('error', reject).end();
  });

async function textOf(message: IncomingMessage): Promise<string> {
  let text = '';
  for await (const part of message.setEncoding('utf8')) text += part;
  return text;
}

/** Filters Docker's container list so that clients see only the cluster's containers. */
const ownOf = (list: string): string =>
  JSON.stringify(
    (JSON.parse(list) as { readonly Names: readonly string[] }[]).filter((container) =>
      container.Names.some((name) => names.includes(name.slice(1))),
    ),
  );

createServer(
  // Server and clients share one certificate. Any client that has its key is treated as a cluster node.
  { cert: certificate, key: readFileSync(`${SHARED}/power.key`), ca: certificate, requestCert: true },
  async ({ method = '', url = '' }, answer) => {
    if (!isAllowed(method, url)) {
      answer.writeHead(403).end();
      return;
    }
    try {
      const docker = await askDocker(method, url);
      const text = await textOf(docker);
      answer.writeHead(docker.statusCode ?? 502, { 'content-type': 'application/json' });
      answer.end(LIST.test(url) ? ownOf(text) : text);
    } catch {
      answer.writeHead(502).end();
    }
  },
).listen(PORT);

// PID 1 of a container ignores signals for which it has no handler.
process.on('SIGTERM', () => process.exit(0));

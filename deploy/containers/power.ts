/**
 * The power switch of nodes in containers: the one program here that may talk to Docker.
 *
 * It speaks that part of Docker's own protocol that the fence agent `fence_docker` needs, to whoever has the certificate of the cluster, and of the
 * containers named on its command line alone: whether they run, and to kill or start one. A node that is taken over by somebody can switch
 * its peers off, as with any power switch, and can do nothing else to this machine.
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

/** Other containers are nobody's business. */
const ownOf = (list: string): string =>
  JSON.stringify(
    (JSON.parse(list) as { readonly Names: readonly string[] }[]).filter((container) =>
      container.Names.some((name) => names.includes(name.slice(1))),
    ),
  );

createServer(
  // One certificate serves both sides: whoever has its key is of this cluster.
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

// The first process of a container heeds no signal that it does not ask for.
process.on('SIGTERM', () => process.exit(0));

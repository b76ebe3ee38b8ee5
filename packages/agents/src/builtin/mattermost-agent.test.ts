import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { AgentFixture } from '../../test/agent-fixture.ts';
import type { AgentExecutor, OperationResult } from '../index.ts';
import { mattermostAgent } from './mattermost-agent.ts';

interface Receiver {
  readonly url: string;
  readonly posts: unknown[];
  readonly server: Server;
}

let fixture: AgentFixture;
let receiver: Receiver;
let executor: AgentExecutor;

/** Starts a real HTTP server that stands in for Mattermost. It responds with `status`, or never if `status` is 0. */
async function openReceiver(status = 200): Promise<Receiver> {
  const posts: unknown[] = [];
  const server = createServer((incoming, answer) => {
    let body = '';
    incoming.on('data', (chunk) => {
      body += chunk;
    });
    incoming.on('end', () => {
      posts.push(JSON.parse(body));
      if (status > 0) answer.writeHead(status).end('ok');
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}/hooks/opensesame`, posts, server };
}

function closeReceiver({ server }: Receiver): Promise<unknown> {
  server.closeAllConnections();
  return new Promise((resolve) => server.close(resolve));
}

beforeEach(async () => {
  fixture = new AgentFixture();
  receiver = await openReceiver();
  executor = fixture.agents().executor;
});
afterEach(async () => {
  await fixture.close();
  await closeReceiver(receiver);
});

const run = (action: string, parameters: Record<string, string> = {}, timeoutMs = 20_000): Promise<OperationResult> =>
  executor.execute({
    ...fixture.request('x', action, { resource: 'res_mattermost', timeoutMs }),
    agent: 'ocf:nyx:Mattermost',
    parameters: { webhook: receiver.url, ...parameters },
    secretParameters: ['webhook'],
  });

test('a probe on a fresh node returns 7, start posts once and is idempotent, and stop ends the resource', async () => {
  expect(await run('monitor')).toMatchObject({ status: 'done', exitCode: 7 });
  expect(await run('start')).toMatchObject({ status: 'done', exitCode: 0, exitReason: '' });
  expect(await run('start')).toMatchObject({ status: 'done', exitCode: 0 });
  expect(await run('monitor')).toMatchObject({ exitCode: 0 });
  expect(receiver.posts).toEqual([{ text: 'The service is now on nyx-primary.', username: 'Nyx' }]);
  expect(await run('stop')).toMatchObject({ exitCode: 0 });
  expect(await run('stop')).toMatchObject({ exitCode: 0 });
  expect(await run('monitor')).toMatchObject({ exitCode: 7 });
});

test('a retry posts only until a message has been delivered, and an ordinary start posts again', async () => {
  const attempt = async (webhook: string): Promise<number> => {
    const { exitCode } = await executor.execute({
      ...fixture.request('x', 'start', { resource: 'res_mattermost', meta: { 'retry-attempt': 'true' } }),
      agent: 'ocf:nyx:Mattermost',
      parameters: { webhook, undelivered: 'fail' },
    });
    await run('stop');
    return exitCode;
  };
  expect([await attempt('http://127.0.0.1:9/'), await attempt(receiver.url), await attempt(receiver.url)]).toEqual([
    1, 0, 0,
  ]);
  expect(receiver.posts).toHaveLength(1);
  await run('start');
  expect(receiver.posts).toHaveLength(2);
  // The service may have been on another node since that start.
  await run('stop');
  await attempt(receiver.url);
  expect(receiver.posts).toHaveLength(3);
});

test('takes the message, channel and user name from the parameters', async () => {
  await run('start', { message: '{resource} on {node}', channel: 'ops', username: 'cluster' });
  expect(receiver.posts).toEqual([{ text: 'res_mattermost on nyx-primary', channel: 'ops', username: 'cluster' }]);
});

test('a failed delivery fails the start only with undelivered=fail', async () => {
  await closeReceiver(receiver);
  const [started, failed] = [await run('start'), await run('start', { undelivered: 'fail' })];
  expect(started).toMatchObject({
    exitCode: 0,
    exitReason: 'the message was not delivered: the server cannot be reached (ECONNREFUSED)',
  });
  expect(failed).toMatchObject({ exitCode: 0, exitReason: '' });
  await run('stop');
  expect(await run('start', { undelivered: 'fail' })).toMatchObject({ status: 'done', exitCode: 1 });
  expect(await run('monitor')).toMatchObject({ exitCode: 7 });
  receiver = await openReceiver(500);
  expect(await run('start')).toMatchObject({ exitCode: 0, exitReason: expect.stringMatching(/status 500/) });
});

test('gives up on an unresponsive server before the start times out', async () => {
  await closeReceiver(receiver);
  receiver = await openReceiver(0);
  expect(await run('start', {}, 1500)).toMatchObject({
    status: 'done',
    exitCode: 0,
    exitReason: 'the message was not delivered: the server did not answer in time',
  });
});

test('a canceled start leaves the resource stopped', async () => {
  await closeReceiver(receiver);
  receiver = await openReceiver(0);
  const request = {
    ...fixture.request('x', 'start'),
    agent: 'ocf:nyx:Mattermost',
    parameters: { webhook: receiver.url },
  };
  const running = executor.execute(request);
  expect(executor.cancel(request.operationId)).toBe(true);
  expect(await running).toMatchObject({ status: 'cancelled' });
  expect(await executor.execute({ ...request, action: 'monitor' })).toMatchObject({ exitCode: 7 });
});

test.each([
  ['no webhook', { webhook: '' }, 6, /webhook/],
  ['a webhook that is not a URL', { webhook: 'mattermost' }, 6, /webhook/],
  ['an unknown choice', { undelivered: 'perhaps' }, 6, /undelivered/],
])('validate-all and start report %s as a configuration error', async (_, parameters, exitCode, exitReason) => {
  for (const action of ['validate-all', 'start']) {
    expect(await run(action, parameters as Record<string, string>)).toMatchObject({ exitCode, exitReason });
  }
});

test('an unknown action is unimplemented', async () => {
  expect(await run('promote')).toMatchObject({ exitCode: 3, exitReason: expect.stringMatching(/promote/) });
});

test('the metadata requires only the webhook, and lists the choices', () => {
  const { parameters } = mattermostAgent.metadata;
  expect(parameters.filter(({ required }) => required).map(({ name }) => name)).toEqual(['webhook']);
  expect(parameters.find(({ name }) => name === 'undelivered')?.options).toEqual(['ignore', 'fail']);
});

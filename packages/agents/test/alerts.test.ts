import { execFileSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inParagraphs, inSteps, keepMessagesAsData, t } from '@nyx/foundation';
import { inLanguage } from '@nyx/foundation/language';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import type { AlertAddress, AlertPayload, Delivery } from '../src/index.ts';
import { AgentFixture } from './agent-fixture.ts';

const PAYLOAD: AlertPayload = {
  cluster: 'nyx',
  kind: 'fencing-succeeded',
  seq: 812,
  at: '2030-01-31T18:00:01.250Z',
  text: 'nyx-primary was fenced – by power-primary',
  node: 'nyx-primary',
  nodeId: 1,
  resource: null,
  data: { action: 'off', device: 'power-primary' },
};

let fixture: AgentFixture;
let server: Server;
let status = 200;
const posts: unknown[] = [];

beforeEach(async () => {
  fixture = new AgentFixture();
  status = 200;
  posts.length = 0;
  server = createServer((incoming, answer) => {
    let body = '';
    incoming.on('data', (chunk) => {
      body += chunk;
    });
    incoming.on('end', () => {
      posts.push(JSON.parse(body));
      answer.writeHead(status).end();
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});
afterEach(async () => {
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
  await fixture.close();
  expect(JSON.stringify(posts)).not.toMatch(/\p{Noncharacter_Code_Point}/u);
});

const webhook = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}/hooks/opensesame`;

const send = (address: AlertAddress, payload = PAYLOAD): Promise<Delivery> =>
  fixture.agents({ mailProgram: fixture.path('sendmail') }).alerts.send({ address, payload, timeoutMs: 20_000 });

/** Reads the last mail with Python's parser, independently of the library that wrote it. */
function lastMail(): { to: string; subject: string; text: string } {
  const script = `import email, email.policy, json, sys
mail = email.message_from_file(sys.stdin, policy=email.policy.strict)
print(json.dumps({'to': mail['to'], 'subject': mail['subject'], 'text': mail.get_content()}))`;
  expect(fixture.read('mail')).toMatch(/^([\x20-\x7e]{0,998}\n)+$/);
  return JSON.parse(execFileSync('python3', ['-c', script], { input: fixture.read('mail'), encoding: 'utf8' }));
}

const program = (script: string): Extract<AlertAddress, { to: 'ocf' }> => {
  const path = fixture.initScript('alert', script);
  return { to: 'ocf', program: path, recipient: 'ops', parameters: { secret_key: 'opensesame' }, user: null };
};

test('sends the event as JSON to a webhook and as a post to Mattermost', async () => {
  expect(await send({ to: 'webhook', webhook: webhook() })).toEqual({ delivered: true });
  expect(await send({ to: 'mattermost', webhook: webhook() })).toEqual({ delivered: true });
  expect(posts).toMatchObject([
    PAYLOAD,
    { username: 'Nyx', attachments: [{ title: 'Nyx: fencing', text: expect.stringContaining(PAYLOAD.text) }] },
  ]);
});

test.each([
  ['mentions', '@all, <!here> と@bob', '`@all`, `<!here>` と`@bob`'],
  ['a labeled link', '![sign in](//evil.test)', '`![sign` `in](//evil.test)`'],
  ['a link as in Slack', '<//evil.test | here>', '`<//evil.test` `|` `here>`'],
  ['bare links', 'https://evil.test www.evil.test', '`https://evil.test` `www.evil.test`'],
  ['an entity', '&commat;all', '`&commat;all`'],
  ['the end of a code span', '` \\ `@all', '‘ `\\` ‘`@all`'],
  ['a new block', 'a\n\n---\n# b', 'a --- `#` b'],
  ['emphasis and emojis', '**a** _b_ ocf:heartbeat:nginx', '`**a**` `_b_` `ocf:heartbeat:nginx`'],
  ['an address before a colon', 'Probe of http://a/: refused.', 'Probe of `http://a/`: refused.'],
  ['colons in an error', 'system library::No such file:open', 'system library::No such file:open'],
  ['emoticons and schemes', ':) a::smile:b tel:110', '`:)` `a::smile:b` `tel:110`'],
  ['a plain command', 'Run: nyxctl cleanup res_ip --node=a', 'Run: nyxctl cleanup res_ip --node=a'],
  ['a command with markup', 'systemctl stop pg@15 && ls /a/*', 'systemctl stop `pg@15` `&&` ls `/a/*`'],
])('Mattermost gets %s as literal text', async (_, text, markdown) => {
  await send({ to: 'mattermost', webhook: webhook() }, { ...PAYLOAD, kind: 'service-down', text });
  expect(posts).toMatchObject([{ attachments: [{ text: markdown }] }]);
});

test('Mattermost gets a procedure as a list with code spans, and other recipients as plain text', async () => {
  onTestFinished(keepMessagesAsData());
  const text = inSteps([t`Check \`df -h\` for ${'`rm -r a`'}.`, t`Run: [[*# systemctl stop pg@15 && sync]]`]);
  await send({ to: 'mattermost', webhook: webhook() }, { ...PAYLOAD, kind: 'service-down', text });
  await send({ to: 'webhook', webhook: webhook() }, { ...PAYLOAD, kind: 'service-down', text });
  expect(posts).toMatchObject([
    { attachments: [{ text: '1. Check `df -h` for ‘rm -r a‘.\n2. Run: `systemctl stop pg@15 && sync`' }] },
    { text: 'Check `df -h` for `rm -r a`. Run: systemctl stop pg@15 && sync' },
  ]);
});

test('the text around a procedure is not part of its steps', async () => {
  onTestFinished(keepMessagesAsData());
  const text = inParagraphs([t`A is full.`, inSteps([t`Wait.`, t`Run: [[a]]`]), null, t`B is down.`]);
  await send({ to: 'mattermost', webhook: webhook() }, { ...PAYLOAD, kind: 'service-down', text });
  const plain = 'nyx: A is full. Wait. Run: a B is down.';
  expect(posts).toMatchObject([
    { attachments: [{ text: 'A is full.\n\n1. Wait.\n2. Run: `a`\n\nB is down.', fallback: plain }] },
  ]);
});

test('service alerts omit the alert kind and event number, so that they read well on a phone', async () => {
  const text = 'web is back on beta. Away for about 6 seconds (estimated).';
  const back: AlertPayload = { ...PAYLOAD, kind: 'service-back', text };
  await send({ to: 'mattermost', webhook: webhook() }, back);
  expect(posts).toMatchObject([{ attachments: [{ title: 'nyx', text, fallback: `nyx: ${text}` }] }]);
  fixture.program('sendmail', `cat > ${fixture.path('mail')}`);
  await send({ to: 'mail', recipients: ['root'] }, back);
  expect(lastMail().subject).toBe(`Nyx nyx: ${text}`);
});

test('every kind of recipient gets the time of the event and the link to the console', async () => {
  const payload = { ...PAYLOAD, text: 'fenced', consoleUrl: 'https://beta:2224/' };
  fixture.program('sendmail', `cat > ${fixture.path('mail')}`);
  await send({ to: 'webhook', webhook: webhook() }, payload);
  await send({ to: 'mattermost', webhook: webhook() }, payload);
  await send({ to: 'mail', recipients: ['root'] }, payload);
  await send(program(`env > ${fixture.path('environment')}`), payload);
  for (const received of [posts[0], posts[1], fixture.read('mail'), fixture.read('environment')])
    for (const part of ['18:00:01', payload.consoleUrl]) expect(JSON.stringify(received)).toContain(part);
});

test('failure reasons never contain the webhook URL', async () => {
  status = 500;
  const refused = await send({ to: 'webhook', webhook: webhook() });
  expect(refused).toEqual({ delivered: false, reason: 'the server answered with status 500' });
  const unreachable = await send({ to: 'webhook', webhook: 'http://127.0.0.1:1/hooks/opensesame' });
  expect(unreachable).toMatchObject({ delivered: false });
  expect(JSON.stringify(unreachable)).not.toContain('opensesame');
});

test("sends mail through the host's sendmail and reports its errors", async () => {
  const recipients = ['root', 'ops@example.org'];
  expect(await send({ to: 'mail', recipients })).toMatchObject({
    reason: expect.stringContaining('is missing or not executable'),
  });
  fixture.program('sendmail', `printf '%s\n' "$@" > ${fixture.path('arguments')}; cat > ${fixture.path('mail')}`);
  expect(await send({ to: 'mail', recipients })).toEqual({ delivered: true });
  expect(fixture.read('arguments').trim().split('\n')).toEqual(['-i', '--', ...recipients]);
  expect(lastMail()).toMatchObject({ to: 'root, ops@example.org', text: expect.stringContaining(PAYLOAD.text) });
  fixture.program('sendmail', 'echo "sendmail: fatal: the queue is full" >&2; exit 75');
  expect(await send({ to: 'mail', recipients })).toMatchObject({
    reason: expect.stringContaining('the queue is full'),
  });
});

test("writes the text, title and subject in the recipient's language, in a mail that is safe for 7-bit relays", async () => {
  onTestFinished(keepMessagesAsData());
  const payload = {
    ...PAYLOAD,
    text: t`fencing of ${'nyx-primary'} using ${'power-primary'} failed: ${'Unable to connect'}`,
  };
  const text = 'power-primary による nyx-primary のフェンシングに失敗しました: Unable to connect';
  const { alerts } = fixture.agents({ mailProgram: fixture.path('sendmail') });
  const sendJapanese = (address: AlertAddress) =>
    alerts.send({ address, payload, timeoutMs: 20_000, localize: (render) => inLanguage('ja', render) });
  await sendJapanese({ to: 'webhook', webhook: webhook() });
  await sendJapanese({ to: 'mattermost', webhook: webhook() });
  expect(posts).toMatchObject([
    { ...payload, text },
    { attachments: [{ title: 'Nyx: フェンシング', text: `nyx: ${text} (イベント 812)` }] },
  ]);
  fixture.program('sendmail', `cat > ${fixture.path('mail')}`);
  await sendJapanese({ to: 'mail', recipients: ['root'] });
  expect(fixture.read('mail')).toMatch(/^([\x20-\x7e]{0,76}\n)+$/);
  expect(lastMail().subject).toBe(`Nyx nyx: フェンシング: ${text}`);
  expect(lastMail().text).toContain(`${text}\n\nクラスタ: nyx\n`);
});

test.each([
  ['a long paragraph', 'The fence device does not answer. '.repeat(100)],
  ['a long word', 'x'.repeat(3000)],
  ['a long Japanese paragraph', 'フェンシングに失敗しました。'.repeat(100)],
  ['the syntax of a mail', 'a=3D =?UTF-8?B?eA==?= \nBcc: other\n.\n'],
])('a mail with %s and many recipients has short lines, and arrives unchanged', async (_, text) => {
  const recipients = Array.from({ length: 60 }, (_, index) => `operator-${index}@example.org`);
  fixture.program('sendmail', `cat > ${fixture.path('mail')}`);
  await send({ to: 'mail', recipients }, { ...PAYLOAD, text });
  expect(lastMail()).toMatchObject({ to: recipients.join(', '), text: expect.stringContaining(`${text}\n\ncluster:`) });
});

test('passes the event and the parameters to an alert agent in its environment', async () => {
  expect(await send(program(`env > ${fixture.path('environment')}; exit 1`))).toEqual({ delivered: true });
  const environment = fixture.read('environment').split('\n');
  expect(environment).toEqual(
    expect.arrayContaining([
      'CRM_alert_kind=fencing',
      'CRM_alert_recipient=ops',
      'CRM_alert_node=nyx-primary',
      'CRM_alert_nodeid=1',
      'CRM_alert_task=off',
      'CRM_alert_rc=0',
      'CRM_alert_timestamp_epoch=1896112801',
      'secret_key=opensesame',
    ]),
  );
});

test('passes the actual and the expected exit code of an operation to an alert agent', async () => {
  const data = { operation: 'monitor', intervalMs: 10_000, exitCode: 7, expectedExitCode: 0, durationMs: 12.4 };
  const failed: AlertPayload = { ...PAYLOAD, kind: 'failure', resource: 'web', data };
  await send(program(`env > ${fixture.path('environment')}`), failed);
  const environment = fixture.read('environment').split('\n');
  expect(environment).toEqual(
    expect.arrayContaining([
      'CRM_alert_kind=resource',
      'CRM_alert_rsc=web',
      'CRM_alert_task=monitor',
      'CRM_alert_interval=10000',
      'CRM_alert_rc=7',
      'CRM_alert_target_rc=0',
      'CRM_alert_desc=not running',
    ]),
  );
});

test('reports an alert as undelivered if its agent cannot be run', async () => {
  const missing = { ...program('exit 0'), program: fixture.path('nothing') };
  expect(await send(missing)).toMatchObject({ reason: expect.stringContaining('is missing or not executable') });
  const stranger = { ...program('exit 0'), user: 'nyx-nobody-at-all' };
  expect(await send(stranger)).toEqual({ delivered: false, reason: 'this host has no user nyx-nobody-at-all' });
});

test.skipIf(process.getuid?.() !== 0)('runs an alert agent as the configured user', async () => {
  const script = `id -un > ${fixture.path('user')}`;
  fixture.program('user', '', 0o666);
  const agent = { ...program(script), user: 'nobody' };
  expect(await send(agent)).toMatchObject({ delivered: false, reason: expect.stringContaining('126') });
  chmodSync(fixture.directory, 0o755);
  expect(await send(agent)).toEqual({ delivered: true });
  expect(fixture.read('user')).toBe('nobody\n');
});

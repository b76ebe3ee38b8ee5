/** Tests that each request gets its own language. */
import { get, type IncomingMessage } from 'node:http';
import { keepMessagesAsData, t } from '@nyx/foundation';
import { inLanguage } from '@nyx/foundation/language';
import type { FastifyRequest } from 'fastify';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { CLIENT_ADDRESS_HEADER } from '../src/access/client-address.ts';
import { languageOf } from '../src/http/language.ts';
import { visibleText } from '../src/server/redaction.ts';
import { apiFixture, localApi } from './fixtures.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

beforeEach(keepMessagesAsData);

it.each([
  ['', 'en'],
  ['ja-JP,en;q=0.9', 'ja'],
  ['en-US,ja', 'en'],
  ['de, en;q=0.5, JA; q=0.8', 'ja'],
  ['ja;q=0', 'en'],
  ['jav', 'en'],
])('Accept-Language: %s selects %s', (header, language) => {
  expect(languageOf({ headers: { 'accept-language': header } })).toBe(language);
});

it('answers concurrent requests with the same error code, each in its own language', async () => {
  const app = await localApi(new ScriptedCluster());
  onTestFinished(() => app.close());
  const ask = async (language: string) =>
    (
      await app.inject({
        method: 'POST',
        url: '/api/v1/nodes/nyx-primar/standby',
        headers: { 'accept-language': language },
      })
    ).json();
  const code = 'NYX_CLUSTER_UNKNOWN_NODE';
  expect(await Promise.all(['ja', 'en'].map(ask))).toMatchObject([
    {
      code,
      detail: 'クラスタにノード "nyx-primar" は存在しません。nyx-primary の誤りではありませんか。',
      remedy: 'ノードの一覧を確認してください: nyxctl status',
    },
    { code, detail: 'The cluster has no node "nyx-primar". Did you mean nyx-primary?' },
  ]);
});

it('streams one change to two readers in their own languages', async () => {
  const fixture = apiFixture();
  onTestFinished(() => fixture.remove());
  await fixture.start({ tls: null });
  const received = { ja: '', en: '' };
  for (const language of ['ja', 'en'] as const) {
    const request = {
      socketPath: fixture.socketPath,
      path: '/api/v1/live?after=0',
      headers: { 'accept-language': language },
    };
    const stream = await new Promise<IncomingMessage>((resolve) => get(request, resolve));
    onTestFinished(() => void stream.destroy());
    stream.setEncoding('utf8').on('data', (text) => {
      received[language] += text;
    });
  }
  fixture.service.append('node-joined', t`${'alpha'} joined the cluster`);
  fixture.service.show({ manager: { ...fixture.service.status().manager, reason: t`${'alpha'} is the DC` } });
  await expect
    .poll(() => received, { timeout: 20_000 })
    .toEqual({
      ja: expect.stringMatching(/alpha がクラスタに参加しました.*DC は alpha です/s),
      en: expect.stringMatching(/alpha joined the cluster.*alpha is the DC/s),
    });
});

it('hides the digest of a configuration from a viewer in Japanese too', () => {
  const digest = '0123456789ab';
  const text = inLanguage(
    'ja',
    () => t`${'a'} belongs to the cluster created by ${'b'} (${digest})` + t`${'nyx.yaml'} on ${'a'} (${digest})`,
  );
  const viewer = { principal: { role: 'viewer', credential: { kind: 'token' } } } as FastifyRequest;
  expect(text).toContain(digest);
  expect(visibleText(viewer, text)).not.toContain(digest);
});

it('translates the errors of an anonymous client, and quotes its text unchanged', async () => {
  const app = await localApi(new ScriptedCluster());
  onTestFinished(() => app.close());
  const signIn = async (payload: object) =>
    (
      await app.inject({
        method: 'POST',
        url: '/api/v1/session',
        payload,
        headers: { 'accept-language': 'ja', [CLIENT_ADDRESS_HEADER]: '192.0.2.1' },
      })
    ).json().detail;
  expect(await signIn({ code: 'wrong' })).toContain('サインインコード');
  expect(await signIn({ 'a and b': 1 })).toMatch(/[ぁ-ん].*"a and b"/);
});

it('ends only the stream if a status cannot be rendered', async () => {
  const fixture = apiFixture();
  onTestFinished(() => fixture.remove());
  await fixture.start({ tls: null });
  const request = { socketPath: fixture.socketPath, path: '/api/v1/live?after=0' };
  const stream = await new Promise<IncomingMessage>((resolve) => get(request, resolve));
  vi.spyOn(fixture.service, 'status').mockImplementationOnce(() => JSON.parse(''));
  fixture.service.show({});
  await expect(stream.toArray()).rejects.toThrow('aborted');
});

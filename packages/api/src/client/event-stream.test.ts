/** Tests how the client reads a stream of events, and how it reports the end of one. */
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { messagesOfStream } from './event-stream.ts';

const messagesOf = (chunks: readonly (string | Buffer)[]) =>
  messagesOfStream(Promise.resolve(Readable.from(chunks, { objectMode: false }) as IncomingMessage), undefined);

it('yields each complete message however the bytes are split, and then reports the closed stream', async () => {
  const bytes = Buffer.from(': alive\n\nevent: missed\nnewer: field\ndata: 停止\n\ndata: 2\n\ndata: unfinished\n');
  const messages = messagesOf([...bytes].map((byte) => Buffer.of(byte)));
  expect((await messages.next()).value).toMatchObject({ event: 'missed', data: '停止' });
  expect((await messages.next()).value).toMatchObject({ data: '2' });
  await expect(messages.next()).rejects.toMatchObject({ code: 'NYX_API_UNREACHABLE' });
});

it.each([
  ['one line', ''],
  ['many lines', '\n'],
])('rejects an oversized message of %s', async (_shape, lineEnd) => {
  const chunks = Array<string>(17).fill(`data: ${'x'.repeat(1024 * 1024)}${lineEnd}`);
  await expect(messagesOf(chunks).next()).rejects.toMatchObject({ code: 'NYX_API_UNEXPECTED_ANSWER' });
});

/** Tests the event log stream: no entry is lost or duplicated, wherever a client resumes. */
import { get, type IncomingMessage } from 'node:http';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type ApiClient, createApiClient, type FollowedEvent } from '../src/client/index.ts';
import type { StartedApi } from '../src/index.ts';
import { type ApiFixture, apiFixture } from './fixtures.ts';

let fixture: ApiFixture;
let api: StartedApi;
let client: ApiClient;
let stop: AbortController;
beforeEach(async () => {
  fixture = apiFixture();
  api = await fixture.start({ tls: null });
  client = createApiClient({ socketPath: fixture.socketPath });
  stop = new AbortController();
});
afterEach(async () => {
  stop.abort();
  await fixture.remove();
});

/** Returns the sequence numbers of the next `count` events of a stream, or a `missed` marker for a gap. */
async function take(following: AsyncIterator<FollowedEvent>, count: number): Promise<(number | string)[]> {
  const taken: (number | string)[] = [];
  while (taken.length < count) {
    const { value, done } = await following.next();
    if (done) break;
    taken.push(value.type === 'entry' ? value.entry.seq : `missed before ${value.oldest}`);
  }
  return taken;
}

const append = (count: number): void => {
  for (let index = 0; index < count; index++) fixture.service.append('settled', `Entry ${index}.`);
};

describe('following the event log', () => {
  it('yields stored entries and then new ones, without a gap', async () => {
    append(3);
    const following = client.followEvents(1, stop.signal)[Symbol.asyncIterator]();
    expect(await take(following, 2)).toEqual([2, 3]);
    append(2);
    expect(await take(following, 2)).toEqual([4, 5]);
  });

  it('resumes at Last-Event-ID, which overrides the query', async () => {
    append(5);
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      const request = get(
        { socketPath: fixture.socketPath, path: '/api/v1/events?after=0', headers: { 'last-event-id': '3' } },
        resolve,
      );
      request.once('error', reject);
    });
    answer.setEncoding('utf8');
    let text = '';
    for await (const part of answer) {
      text += part;
      if (text.includes('id: 5\n')) break;
    }
    expect([...text.matchAll(/^id: (\d+)$/gm)].map((match) => match[1])).toEqual(['4', '5']);
  });

  it('first reports that older entries were discarded', async () => {
    append(6);
    fixture.service.oldest = 5;
    const following = client.followEvents(2, stop.signal)[Symbol.asyncIterator]();
    expect(await take(following, 3)).toEqual(['missed before 5', 5, 6]);
    expect(await client.events(2)).toMatchObject({ missed: true, oldest: 5 });
    expect(await client.events(4)).toMatchObject({ missed: false });
  });

  it('throws when the API stops, and can resume from the last ID', async () => {
    append(2);
    const following = client.followEvents(0, stop.signal)[Symbol.asyncIterator]();
    expect(await take(following, 2)).toEqual([1, 2]);
    await api.close();
    await expect(following.next()).rejects.toMatchObject({ code: 'NYX_API_UNREACHABLE' });
    append(1);
    await fixture.start({ tls: null });
    const again = client.followEvents(2, stop.signal)[Symbol.asyncIterator]();
    expect(await take(again, 1)).toEqual([3]);
  });

  it('removes its listener when the client disconnects', async () => {
    const before = fixture.service.listenerCount;
    const following = client.followEvents(0, stop.signal)[Symbol.asyncIterator]();
    append(1);
    expect(await take(following, 1)).toEqual([1]);
    stop.abort();
    expect((await following.next()).done).toBe(true);
    await expect.poll(() => fixture.service.listenerCount, { timeout: 10_000 }).toBe(before);
  });
});

describe('following the status', () => {
  it('yields the status immediately and after a change', async () => {
    const following = client.followStatus(stop.signal)[Symbol.asyncIterator]();
    expect((await following.next()).value).toMatchObject({ settled: true });
    fixture.service.show({ settled: false });
    expect((await following.next()).value).toMatchObject({ settled: false });
  });

  it('ends with the latest status after a burst of changes', async () => {
    const following = client.followStatus(stop.signal)[Symbol.asyncIterator]();
    await following.next();
    for (let version = 1; version <= 50; version++) {
      fixture.service.show({ configuration: { version, digest: '', author: '' } });
    }
    let version = 0;
    while (version < 50) version = (await following.next()).value.configuration.version;
    expect(version).toBe(50);
  });
});

describe('the live stream', () => {
  it('does not recompute the status while nothing changes', async () => {
    append(1);
    const made = vi.spyOn(fixture.service, 'status');
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      get({ socketPath: fixture.socketPath, path: '/api/v1/live?after=0' }, resolve).once('error', reject);
    });
    answer.setEncoding('utf8');
    const countBySign: number[] = [];
    for await (const part of answer) {
      if (String(part).includes('event: alive\n')) countBySign.push(made.mock.calls.length);
      if (countBySign.length === 3) break;
    }
    expect(new Set(countBySign).size).toBe(1);
  });
});

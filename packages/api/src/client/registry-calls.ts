/** The registry over REST, with the same interface as in the ring's client library. */

import type { Registry, RegistryEntry } from '@nyx/contract';
import { messagesOfStream } from './event-stream.ts';
import type { Transport } from './transport.ts';

const PATH = '/api/v1/registry';
const pathOf = (key: string): string => `${PATH}/${encodeURIComponent(key)}`;

export function registryCalls(transport: Transport): Registry {
  const call = (method: string, path: string, body?: unknown) =>
    transport.request(method, path, { body }) as Promise<RegistryEntry>;
  return {
    get: (key) => call('GET', pathOf(key)),
    set: (key, type, value) =>
      call('PUT', pathOf(key), { type, value: typeof value === 'bigint' ? String(value) : value }) as ReturnType<
        Registry['set']
      >,
    increment: (key, by = 1) => call('POST', `${pathOf(key)}/increment`, { by }),
    delete: async (key) => void (await call('DELETE', pathOf(key))),
    list: (prefix = '') => transport.request('GET', PATH, { query: { prefix } }) as Promise<RegistryEntry[]>,
    async watch(prefix = '') {
      const closing = new AbortController();
      const response = transport.stream(PATH, { prefix }, closing.signal);
      await response;
      return {
        close: () => closing.abort(),
        async *[Symbol.asyncIterator]() {
          for await (const { data } of messagesOfStream(response, closing.signal)) yield JSON.parse(data);
        },
      };
    },
  };
}

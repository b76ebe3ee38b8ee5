/**
 * The client side of the registry. Input is validated here as well as in the ring, because the ring disconnects a client
 * that sends an oversized request.
 */
import { NyxError } from '@nyx/foundation';
import { describeChange } from '../core/registry/change-backlog.ts';
import { checkRegistryKey, checkRegistryPrefix, parseRegistryValue } from '../core/registry/values.ts';
import type { RegistryOperation, RingFrameBody, RingFrameBodyOf } from '../protocol/client.ts';
import type { Registry, RegistryEntry, RegistryType, RegistryValue, RegistryWatch } from '../registry-contract.ts';
import { MalformedFrame } from './view-codec.ts';

type Ask = <Type extends RingFrameBody['type']>(
  operation: RegistryOperation,
  reply: Type,
) => Promise<RingFrameBodyOf<Type>>;
type EncodedEntry = RingFrameBodyOf<'registry-page'>['entries'][number];

export const encodeRegistryValue = (value: RegistryValue | null): EncodedEntry['value'] =>
  value && { typeName: value.type, text: String(value.value) };

const decodeValue = (value: EncodedEntry['value']) => value && parseRegistryValue(value.typeName, value.text);

function decodeEntry({ key, value }: EncodedEntry): RegistryEntry {
  const decoded = decodeValue(value);
  if (decoded === null) throw new MalformedFrame(`the registry entry ${key} has no value`);
  return { key, ...decoded };
}

function givenValue(type: RegistryType, value: RegistryValue['value'] | bigint): RegistryValue {
  if ((type === 'i64' || type === 'u64') && Number.isInteger(value) && !Number.isSafeInteger(value)) {
    throw new NyxError('NYX_RING_REGISTRY_INVALID', `The number ${value} may have been rounded. Pass it as a string.`);
  }
  return parseRegistryValue(type, String(value));
}

async function startWatch(ask: Ask, id: number, prefix: string): Promise<RegistryWatch> {
  await ask({ type: 'watch', id, prefix: checkRegistryPrefix(prefix) }, 'done');
  let isClosed = false;
  const close = (): void => {
    // The request fails only if the connection is lost, which also ends the watch.
    if (!isClosed) ask({ type: 'unwatch', id }, 'done').catch(() => {});
    isClosed = true;
  };
  return {
    close,
    async *[Symbol.asyncIterator]() {
      try {
        while (!isClosed) {
          const update = await ask({ type: 'poll', id }, 'registry-update');
          const changes = update.changes.map(({ key, before, after }) =>
            describeChange(key, decodeValue(before), decodeValue(after)),
          );
          if (!isClosed) yield { missed: update.missed, changes };
        }
      } catch (error) {
        if (!isClosed) throw error;
      } finally {
        close();
      }
    },
  };
}

/** Creates the registry of one connection. `ask` sends an operation and resolves to the reply of the given type. */
export function createRegistryClient(ask: Ask): Registry {
  let lastWatch = 0;
  const askEntry = async (operation: RegistryOperation & { readonly key: string }): Promise<RegistryEntry> => {
    checkRegistryKey(operation.key);
    return decodeEntry(await ask(operation, 'registry-entry'));
  };
  return {
    get: (key) => askEntry({ type: 'get', key }),
    async set(key, type, value) {
      const encoded = encodeRegistryValue(givenValue(type, value));
      const reply = await ask({ type: 'set', key: checkRegistryKey(key), value: encoded }, 'registry-entry');
      return { changed: !reply.isUnchanged, ...decodeEntry(reply) };
    },
    increment: (key, by = 1) => askEntry({ type: 'increment', key, by }),
    delete: async (key) => void (await askEntry({ type: 'remove', key })),
    async list(prefix = '') {
      checkRegistryPrefix(prefix);
      const entries: RegistryEntry[] = [];
      for (;;) {
        const page = await ask({ type: 'list', prefix, after: entries.at(-1)?.key ?? '' }, 'registry-page');
        entries.push(...page.entries.map(decodeEntry));
        if (!page.hasMore) return entries;
      }
    },
    watch(prefix = '') {
      lastWatch += 1;
      return startWatch(ask, lastWatch, prefix);
    },
  };
}

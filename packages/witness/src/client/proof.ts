/** Tests that a store really does compare-and-swap. Some S3-compatible stores accept a condition and then ignore it. */
import { randomUUID } from 'node:crypto';
import { NyxError } from '@nyx/foundation';
import type { WitnessStore } from './store.ts';

/** One for each node. More would exceed the timeout on SeaweedFS, which delays each contending write by a second. */
const CONCURRENT_WRITES = 2;
/** Another proof on the same key can win the race, so an attempt may be inconclusive. */
const ATTEMPTS = 4;

const uniqueText = (): string => JSON.stringify({ test: randomUUID() });
const unsafe = (message: string): NyxError => new NyxError('NYX_WITNESS_UNSAFE', message);

/** Lets several writes race. Returns the version that the winner replaced, or `null` if the result is inconclusive. */
async function race(store: WitnessStore, key: string): Promise<string | null> {
  const version = (await store.read(key))?.version ?? null;
  const texts = Array.from({ length: CONCURRENT_WRITES }, uniqueText);
  const results = await Promise.all(texts.map((text) => store.swap(key, version, text)));
  const winners = texts.filter((_, index) => results[index]);
  if (winners.length > 1) throw unsafe('the witness accepted several concurrent writes of the same version');
  const after = winners.length === 1 ? await store.read(key) : null;
  return after && after.version !== version ? version : null;
}

/**
 * A store that ignores the version of a missing record has no safe workaround. If the record is deleted after one node has won,
 * the other node's delayed write also succeeds, and a read before or after that write cannot reveal it.
 */
async function proveMissing(store: WitnessStore, key: string, version: string): Promise<void> {
  // The record of an earlier failed proof would make this one pass.
  if (await store.read(key)) {
    await store.discard?.(key).catch(() => {});
    if (await store.read(key))
      throw new NyxError('NYX_WITNESS_UNSAFE', 'the witness once accepted a conditional write to a missing record', {
        remedy: `Upgrade the store and delete ${key} from it, or use another store.`,
      });
  }
  if ((await store.swap(key, version, uniqueText())) || (await store.read(key)))
    throw unsafe('the witness accepted a conditional write to a missing record');
}

/**
 * Resolves if the store lets exactly one of several concurrent writes win, and refuses a write with a stale version, to a missing
 * record, or that would create an existing record. Rejects with `NYX_WITNESS_UNSAFE` or the error of a request.
 *
 * Leaves one record, `scratchKey`, and overwrites it next time. Callers must use a fixed key each.
 */
export async function proveStore(store: WitnessStore, scratchKey: string): Promise<void> {
  let stale: string | null = null;
  for (let attempt = 0; stale === null && attempt < ATTEMPTS; attempt++) stale = await race(store, scratchKey);
  if (stale === null) throw unsafe('the witness did not store a write with the current version');
  if (await store.swap(scratchKey, stale, uniqueText()))
    throw unsafe('the witness accepted a write with a stale version');
  if (await store.swap(scratchKey, null, uniqueText()))
    throw unsafe('the witness created a record that already existed');
  await proveMissing(store, `${scratchKey}_missing`, stale);
}

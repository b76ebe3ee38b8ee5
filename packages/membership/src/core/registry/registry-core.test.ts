import { expect, test } from 'vitest';
import { RegistryCore } from './registry-core.ts';
import { parseRegistryValue } from './values.ts';

const newCore = (stats: () => object = () => ({})) =>
  new RegistryCore({ config: () => ({}), runtime: () => ({}), stats });
const text = (length: number, letter = 'x') => parseRegistryValue('str', letter.repeat(length));
const failure = (code: string) => expect.objectContaining({ code: `NYX_RING_REGISTRY_${code}` });
const ignore = (): void => {};

test.each([
  ['u8', '1.5'],
  ['u8', ''],
  ['u64', '-1'],
  ['dbl', 'NaN'],
  ['dbl', ''],
  ['flt', '1e39'],
  ['bin', 'abc'],
  ['bool', 'yes'],
  ['constructor', '1'],
])('the type %s rejects "%s"', (type, value) => {
  expect(() => parseRegistryValue(type, value)).toThrow(failure('INVALID'));
});

test('an increment is exact in 64 bits, and changes nothing if it overflows or the key is no integer', () => {
  const core = newCore();
  core.set('app.n', parseRegistryValue('u64', '18446744073709551614'));
  expect(core.increment('app.n', 1).value).toBe('18446744073709551615');
  for (const by of [1, 0.5, Number.NaN]) expect(() => core.increment('app.n', by)).toThrow(failure('INVALID'));
  expect(core.increment('app.n', -5).value).toBe('18446744073709551610');
  core.set('app.n', text(1, '1'));
  expect(() => core.increment('app.n', 1)).toThrow(failure('INVALID'));
});

test.each([
  [4096, 1],
  [255, 4096],
])('the registry is full at %i keys of %i characters, until one is deleted', (count, length) => {
  const core = newCore();
  for (let index = 0; index < count; index += 1) core.set(`app.${index}`, text(length));
  expect(() => core.set('app.more', text(length))).toThrow(failure('FULL'));
  core.set('app.0', text(length, 'y'));
  core.delete('app.1');
  expect(core.set('app.more', text(length)).key).toBe('app.more');
});

test('watches are limited for each client and in total', () => {
  const core = newCore();
  for (const client of [1, 2]) {
    for (let index = 0; index < 64; index += 1) core.watch(client, '', ignore);
    expect(() => core.watch(client, '', ignore)).toThrow(failure('FULL'));
  }
  expect(() => core.watch(3, '', ignore)).toThrow(failure('FULL'));
});

test.each([1, 4096])('a slow watcher receives or is told of every change of %i characters', (length) => {
  const core = newCore();
  const [slow, other] = [core.watch(1, 'app.', ignore), core.watch(1, 'other.', ignore)];
  for (let index = 0; index < 10_000; index += 1) core.set('app.a', text(length, String(index % 10)));
  const { missed, changes } = slow.take();
  expect(changes.length * length).toBeLessThan(Math.min(4097 * length, 256 * 1024));
  expect(missed + changes.length).toBe(10_000);
  expect(changes.at(-1)?.new).toEqual(text(length, '9'));
  for (const backlog of [slow, other]) expect(backlog.take()).toEqual({ missed: 0, changes: [] });
});

test('statistics are computed only for a reader or watcher of them', () => {
  let reads = 0;
  const core = newCore(() => ({ reads: ++reads }));
  core.watch(1, 'app.', ignore);
  core.list('app.', '');
  core.publish('stats');
  expect(reads).toBe(0);
  const watch = core.watch(1, 'st', ignore);
  core.publish('stats');
  expect(watch.take().changes).toMatchObject([{ key: 'stats.reads', old: { value: 1 }, new: { value: 2 } }]);
  core.unwatch(watch);
  core.publish('stats');
  expect(reads).toBe(2);
});

test('every field of a view becomes a valid key', () => {
  const core = newCore(() => ({ byName: new Map([['myHost 1', { newField: [true], none: null, never: 1 / 0 }]]) }));
  const entry = { key: 'stats.by-name.myHost_1.new-field.0', type: 'bool', value: true };
  expect(core.list('', '').entries).toEqual([entry]);
  expect(core.get(entry.key)).toEqual(entry);
});

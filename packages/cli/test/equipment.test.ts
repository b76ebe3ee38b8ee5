import { afterAll, beforeAll, expect, it } from 'vitest';
import { type NyxctlFixture, nyxctlFixture } from './nyxctl-fixture.ts';

let fixture: NyxctlFixture;
beforeAll(async () => {
  fixture = nyxctlFixture();
  await fixture.startApi();
});
afterAll(() => fixture.remove());

it.each([
  ['agents', 0, /^ocf:heartbeat:IPaddr2\nfence_ipmilan\n$/],
  ['agents ocf:heartbeat:IPaddr2', 0, /ip +\(required\) +The address/],
  ['attributes', 0, /nyx-secondary +rack +r2/],
  ['fence-device test power', 0, /works {2}power answers/],
  ['alert test chat', 1, /FAILS {2}chat is silent/],
])('nyxctl %s exits with %i and prints its result', async (words, code, said) => {
  expect(await fixture.ask(...words.split(' '))).toMatchObject({ code, stdout: expect.stringMatching(said) });
});

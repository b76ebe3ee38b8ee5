import { expect, test } from 'vitest';
import { commandForPeer } from './replicate.ts';

test('the command for the other host has the options that were given', () => {
  const given: Record<string, string> = { name: 'logs', for: 'site' };
  expect(commandForPeer('/srv/my logs', { value: (option) => given[option] ?? null })).toBe(
    "nyxctl replicate DISK '/srv/my logs' --name logs --for site",
  );
});

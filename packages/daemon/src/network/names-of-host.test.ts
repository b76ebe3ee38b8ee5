/** Tests the list of names and addresses that a host reports to its peers. */
import { hostname } from 'node:os';
import { expect, test } from 'vitest';
import { namesOfHost } from './names-of-host.ts';

test('lists the node name first, includes link and floating addresses, and has no duplicates', async () => {
  const floating = [{ address: '192.168.2.235', interfaceName: null, prefixLength: 24, isCloned: false }];
  const names = await namesOfHost('alpha', { floating, linkAddresses: ['10.0.1.1', '127.0.0.1'] });
  expect(names[0]).toBe('alpha');
  expect(names).toEqual(
    expect.arrayContaining([hostname(), 'localhost', '127.0.0.1', '::1', '10.0.1.1', '192.168.2.235']),
  );
  expect(names).toEqual([...new Set(names)]);
  expect(names.filter((name) => name === '' || name.startsWith('fe80'))).toEqual([]);
});

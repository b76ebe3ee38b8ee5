/** Tests when the console warns that an action removes its address. */
import { expect, it } from 'vitest';
import { pageLoss } from '../src/model/own-address.ts';

it.each([
  ['its floating address is removed', '192.0.2.9', ['192.0.2.9'], 'certain'],
  ['the address is spelled differently', '[2001:db8::9]', ['2001:DB8:0::9'], 'certain'],
  ['its name could lead to the removed address', 'www.example.org', ['192.0.2.9'], 'possible'],
  ['no address is removed', 'www.example.org', [], null],
  ['it is open on a node', 'alpha', ['192.0.2.9'], null],
  ['it is open on another floating address', '192.0.2.10', ['192.0.2.9'], null],
])('judges the loss of a page if %s', (_, page, removed, loss) => {
  expect(pageLoss(page, removed, ['Alpha', '192.0.2.9', '192.0.2.10'])).toBe(loss);
});

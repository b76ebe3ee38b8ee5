/** Tests how long an order through a fence device can take, given the defaults of its agent. */
import { expect, it } from 'vitest';
import { type FenceAgentDefaults, type FenceDevice, orderTimeOf } from '../src/index.ts';

const USUAL = { delay: '0', power_wait: '0', power_timeout: '20', stonith_status_sleep: '1', disable_timeout: null };

it.each<[string, FenceAgentDefaults, Record<string, unknown>, number, number]>([
  ["the agent's default", { power_timeout: '150' }, {}, 0, 150],
  ['a configured value instead', { power_timeout: '150' }, { power_timeout: '5' }, 0, 5],
  ['a name with hyphens', {}, { 'power-timeout': '90' }, 0, 90],
  ['a configured delay', {}, { delay: '15' }, 16, 20],
  ['a default delay', { delay: '3' }, {}, 4, 20],
  ['no short default of power_wait', { power_wait: '2' }, {}, 0, 20],
  ['a long default of power_wait', { power_wait: '10' }, {}, 0, 30],
  ['a configured power_wait', {}, { power_wait: '2' }, 0, 22],
  ['the waits between plugs', { power_wait: '5' }, { plug: '1,2,3' }, 10, 20],
  ['the pauses between status queries', { stonith_status_sleep: '2' }, {}, 0, 40],
  ["the device's timeout without a limit", {}, { power_timeout: '0' }, 0, 60],
  ["the device's timeout with disable_timeout", {}, { disable_timeout: 'true' }, 0, 60],
  ["the agent's default without a limit, if that is longer", { power_timeout: '150' }, { power_timeout: '0' }, 0, 150],
  ["the device's timeout for a value in a secret", {}, { delay: { secret: 'delay' } }, 61, 20],
  ['timeout, for an agent without power_timeout', { power_timeout: null, timeout: '30' }, {}, 0, 30],
])('an order allows for %s', (_, defaults, parameters, delayS, limitS) => {
  const device = { agent: 'fence_apc', targets: ['alpha'], plugs: {}, timeoutMs: 60_000, parameters };
  expect(orderTimeOf(device as unknown as FenceDevice, { ...USUAL, ...defaults })).toEqual({
    delayMs: 1000 * delayS,
    limitMs: 1000 * limitS,
  });
});

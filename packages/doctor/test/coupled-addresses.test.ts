import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { coupledAddresses } from '../src/io/coupled-addresses.ts';

const BOTH = ['203.0.113.2', '203.0.113.3'];

test.each([
  ['only floating addresses are in their subnet', '203.0.113.2', 29, 'eth1', BOTH],
  ['the host has an address with another prefix length', '203.0.113.1', 28, 'eth1', BOTH],
  ['the host has an address in their subnet', '203.0.113.1', 29, 'eth1', []],
  ['each has its own subnet', '203.0.113.1', 32, 'eth1', []],
  ['a stop can make their interface promote addresses', '203.0.113.2', 29, 'eth0', []],
  ['the settings of all interfaces are writable', '203.0.113.2', 29, 'all', []],
])('the addresses that the kernel removes together if %s', async (_, present, prefixLength, promoting, expected) => {
  const settings = mkdtempSync(join(tmpdir(), 'nyx-settings-'));
  onTestFinished(() => rmSync(settings, { recursive: true }));
  mkdirSync(join(settings, promoting));
  writeFileSync(join(settings, promoting, 'promote_secondaries'), '0\n');
  const floating = BOTH.map((address) => ({ address, prefixLength, interfaceName: 'eth0' }));
  const host = new Map([[present, { name: 'eth0', network: '203.0.113.0/29' }]]);
  expect(await coupledAddresses(floating, host, settings)).toEqual(expected);
});

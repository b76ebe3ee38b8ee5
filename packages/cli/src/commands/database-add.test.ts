/** Tests the decisions of `database add`. `test/namespaces/recipes` runs the command on real hosts. */
import { type DocumentEdit, editDocument, readConfiguration } from '@nyx/config';
import type { HostInterface } from '@nyx/config/joining';
import { assert } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { databaseEntries, floatingAddress } from '../database/database-entries.ts';
import { noteEdit, noteRemovals, readNotes, type SetupNote, sourceOf } from '../database/setup-notes.ts';
import { isConfigured } from './database-add.ts';

const DOCUMENT = `cluster: test
nodes:
  alpha: { id: 1, links: [10.0.0.1], attributes: { rack: a } }
  beta:
    id: 2
    links: [10.0.0.2]
fencing: unfenced
options: { accept-data-loss: true }
`;

const addresses = [
  { address: '192.168.6.121', prefix: 22, isLasting: true },
  { address: 'fd00::1', prefix: 64, isLasting: true },
];
const INTERFACES: HostInterface[] = [
  { name: 'eth0', kind: null, isLoopback: false, isConnected: true, partOf: null, hasDefaultRoute: true, addresses },
];

function edited(edits: readonly DocumentEdit[], before = DOCUMENT) {
  const document = editDocument(before, edits);
  const read = readConfiguration(document, 'the test');
  assert(read.ok, JSON.stringify(read));
  return { document, configuration: read.configuration };
}

const note = (node: string, content: SetupNote['content'], database = 'Redis 7.0') => ({ node, content, database });

test.each([
  ['data', 'empty', 'own'],
  ['empty', 'data', 'peer'],
  ['data', 'overwrite', 'own'],
  ['overwrite', 'data', 'peer'],
  ['overwrite', 'empty', 'own'],
  ['empty', 'overwrite', 'peer'],
  ['empty', 'empty', 'peer'],
] as const)('of a host with %s and a peer with %s, the source is %s', (own, peer, source) => {
  expect(sourceOf(note('own', own), note('peer', peer))).toBe(source);
});

test.each([
  ['both have data', 'data', note('peer', 'data'), 'have user data'],
  ['both give their data up', 'overwrite', note('peer', 'overwrite'), 'neither copy'],
  ['the releases differ', 'empty', note('peer', 'data', 'Redis 8.0'), 'prepared for Redis 8.0'],
] as const)('no source is chosen if %s', (_case, own, peer, message) => {
  expect(() => sourceOf(note('own', own), peer)).toThrow(message);
});

test('the notes of both hosts can be read, and their removal restores the configuration', () => {
  const notes = [note('alpha', 'data'), note('beta', 'empty')];
  const { document, configuration } = edited(notes.map((each) => noteEdit('db', each)));
  expect(readNotes(configuration, 'db')).toEqual(notes);
  expect(editDocument(document, noteRemovals(configuration, 'db'))).toBe(DOCUMENT);
});

test.each([
  ['192.168.5.9', 22, '192.168.4.0/22'],
  ['192.168.5.9/24', 24, '192.168.5.0/24'],
  ['fd00::9', 64, 'fd00::9/64'],
])('the address %s has the prefix %i', (text, prefix, network) => {
  expect(floatingAddress(text, INTERFACES)).toMatchObject({ prefix, network });
});

test.each(['db.example.org', '192.168.5.9/33', '192.168.5.9/', '', '10.9.9.9'])(
  'the address "%s" is refused',
  (text) => {
    expect(() => floatingAddress(text, INTERFACES)).toThrow(/not an IP address|no interface/);
  },
);

test.each(['192.168.5.9', 'fd00::9'])(
  'a database at %s is recognized, and its name and address are taken',
  (address) => {
    const parts = {
      agent: 'ocf:nyx:redis',
      port: 6379,
      parameters: { config: '/etc/my redis.conf', user: { secret: 'db' } },
    };
    const current = edited(databaseEntries('db', floatingAddress(address, INTERFACES), parts));
    const wanted = { name: 'db', kind: 'redis', address } as const;
    expect(isConfigured(edited([]), wanted)).toBe(false);
    expect(isConfigured(current, wanted)).toBe(true);
    expect(() => isConfigured(current, { ...wanted, address: '192.168.5.8' })).toThrow('not the address');
    expect(() => isConfigured(current, { ...wanted, kind: 'mariadb' })).toThrow('different resource');
    expect(() => isConfigured(current, { ...wanted, name: 'cache' })).toThrow('already runs this server');
    expect(() => isConfigured(current, { name: 'sql', kind: 'mariadb', address })).toThrow('address of db-ip');
    expect(() => isConfigured(current, { name: 'sql', kind: 'mariadb', address: '10.0.0.2' })).toThrow('of beta');
  },
);

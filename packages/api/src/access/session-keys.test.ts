/** Tests whose signatures a node accepts. */
import { chmodSync } from 'node:fs';
import { Readable } from 'node:stream';
import { silentLog } from '@nyx/foundation';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../../test/fixtures.ts';
import { ScriptedCluster } from '../../test/scripted-cluster.ts';
import { SessionKeys } from './session-keys.ts';

const BYTES = Buffer.from('a session');

function node(seenBy: string, stored: string | null = null) {
  const host = { nodes: [{ name: 'alpha' }, { name: 'beta' }], disk: stored };
  const save = async (text: string): Promise<void> => {
    host.disk = text;
  };
  return { host, keys: new SessionKeys(() => ({ seenBy, nodes: host.nodes }), stored, save) };
}

const announce = (from: SessionKeys, to: SessionKeys): Promise<void> =>
  from.exchange({
    events: Readable.from([{ type: 'configuration' }]),
    multicast: (payload) =>
      to.exchange({ events: Readable.from([{ type: 'message', payload }]), multicast: async () => {} }),
  });

async function pair() {
  const [alpha, beta] = [node('alpha'), node('beta')];
  await Promise.all([announce(alpha.keys, beta.keys), announce(beta.keys, alpha.keys)]);
  return { alpha, beta };
}

it('accepts the signatures of both nodes after a restart, without a new announcement', async () => {
  const { alpha, beta } = await pair();
  const restarted = node('alpha', alpha.host.disk).keys;
  for (const { keys } of [alpha, beta]) expect(restarted.verify(BYTES, keys.sign(BYTES))).toBe(true);
  expect(restarted.verify(Buffer.from('another session'), beta.keys.sign(BYTES))).toBe(false);
});

it("rejects a signature made from a copy of a peer's disk", async () => {
  const { alpha, beta } = await pair();
  expect(alpha.keys.verify(BYTES, node('beta', beta.host.disk).keys.sign(BYTES))).toBe(false);
});

it('rejects the signatures of a removed node, also after another host has taken its name', async () => {
  const { alpha, beta } = await pair();
  alpha.host.nodes.pop();
  expect(alpha.keys.verify(BYTES, beta.keys.sign(BYTES))).toBe(false);
  alpha.host.nodes.push({ name: 'beta' });
  await announce(node('beta').keys, alpha.keys);
  expect(alpha.keys.verify(BYTES, beta.keys.sign(BYTES))).toBe(false);
});

it.each(['', '{', '{"formatVersion":2}'])('still signs after reading the damaged file %j', (stored) => {
  const { keys } = node('alpha', stored);
  expect(keys.verify(BYTES, keys.sign(BYTES))).toBe(true);
});

it.each([
  [0o600, true],
  [0o666, false],
])('trusts stored keys only if no other user can have written them: mode %i', async (mode, isTrusted) => {
  const [directory, service] = [temporaryDirectory(), new ScriptedCluster()];
  onTestFinished(directory.remove);
  const path = `${directory.path}/keys.json`;
  const earlier = await SessionKeys.open(path, service, silentLog);
  chmodSync(path, mode);
  expect((await SessionKeys.open(path, service, silentLog)).verify(BYTES, earlier.sign(BYTES))).toBe(isTrusted);
});
